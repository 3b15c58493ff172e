package unnamed_test

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/unnamed"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/spec"
)

type store struct {
	Last  Kind
	Count map[Kind]int
	Seen  map[Kind]bool
}

// storeModel can only erase, and only once.
func storeModel(p spec.Property[store]) spec.Model[store] {
	workers := spec.NewDomain[Worker](1)
	apply := func(s *store, _ Worker, k Kind) bool {
		if k == s.Last || k == Put {
			return false
		}
		s.Last, s.Count[k], s.Seen[k] = k, 1, true
		return true
	}
	m := spec.Model[store]{
		Name: "store", Domains: []spec.AnyDomain{workers}, AllowDeadlock: true,
		Init: spec.Only(store{Count: map[Kind]int{}, Seen: map[Kind]bool{}}),
		Actions: []spec.Action[store]{
			spec.ForAllIn2("Apply", slices.Collect(workers.All()), []Kind{Put, Erase}, apply),
		},
		Fairness:   []spec.Fairness{spec.WFEach("Apply")},
		Properties: []spec.Property[store]{p},
	}
	unnamed.Learn(m.Untyped(), nil, "")
	return m
}

func TestNamesAreOnlyShown(t *testing.T) {
	erasing := spec.Pred("erasing", func(s *store) bool { return s.Last == Erase })
	model := storeModel(spec.Temporal("Ends", spec.LeadsTo(erasing, spec.Not(erasing))))
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Liveness: true})
	if err != nil {
		t.Fatal(err)
	}
	v := r.Violation()
	step := v.Trace[1]
	stored, err := json.Marshal(step.State)
	if err != nil {
		t.Fatal(err)
	}
	quorum := spec.SubsetOf(slices.Collect(spec.NewDomain[Worker](2).All())...)
	for _, c := range [][2]string{
		{step.Name(), "Apply(worker1, Erase)"},
		{step.Label, "Apply({{1}}, 1)"},
		{step.Process, "worker1"},
		{step.State.String(), "[last: Erase, count: [Erase: 1], seen: {Erase}]"},
		{step.State.Plain().String(), "[last: 1, count: [1: 1], seen: [1: true]]"},
		{string(stored), `{"last":1,"count":{"1":1},"seen":{"1":true}}`},
		{v.Message, `from state 1 on, "erasing" stays true forever`},
		{v.Lasso.Fair[0].Condition, "WF(Apply(worker1, Erase))"},
		{codec.SprintNamed(quorum), "{worker1, worker2}"},
		{codec.SprintMessage(struct{ Kind Kind }{Erase}, "", ""), "Erase"},
		{codec.SprintNamed(Leader), "leader"}, // a String method decides
		{codec.SprintNamed(First), "1"},       // no enumeration
		{codec.SprintNamed(Kind(7)), "7"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %s, want %s", c[0], c[1])
		}
	}
}

func TestPrintedStepsCanBeFollowed(t *testing.T) {
	model := storeModel(spec.Invariant("Kept", func(s *store) error {
		if s.Last == Erase {
			return errors.New("erased")
		}
		return nil
	}))
	for _, step := range []string{"Apply({{1}}, 1)", "Apply(worker1, 1)", "Apply(worker1, Erase)", "Apply(*,Erase)"} {
		var opts explorer.CheckOptions
		opts.From = []string{step}
		if r, err := explorer.Check(t.Context(), model, opts); err != nil || r.Verdict != explorer.Violated {
			t.Errorf("from %s: %v", step, err)
		}
	}
}

func TestSources(t *testing.T) {
	type (
		imported int
		edited   int
	)
	declare := func(of, name string) *fstest.MapFile {
		text := "package unnamed_test; type " + of + " int; const " + name + " " + of + " = iota"
		return &fstest.MapFile{Data: []byte(text)}
	}
	home := t.TempDir()
	err := os.CopyFS(home, fstest.MapFS{
		"go.mod":      {Data: []byte("module example.com/m\n")},
		"m.go":        {Data: []byte(`package m; import _ "example.com/m/sub"`)},
		"broken.go":   {Data: []byte("not Go")},
		"sub/sub.go":  declare("imported", "Far"),
		"disk/new.go": declare("edited", "Later"),
	})
	if err != nil {
		t.Fatal(err)
	}
	unnamed.Learn(spec.Model[imported]{}.Untyped(), nil, home)
	unnamed.Learn(spec.Model[edited]{}.Untyped(), fstest.MapFS{"m.go": declare("edited", "Compiled")}, home+"/disk")
	if got := codec.Shown(imported(0)) + " " + codec.Shown(edited(0)); got != "Far Compiled" {
		t.Errorf("got %s", got)
	}
}
