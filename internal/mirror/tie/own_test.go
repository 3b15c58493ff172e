package tie_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

const uncompared = "incomplete, uncompared"

// solved returns the toy's proof as a solver would.
func solved(e *catalog.Entry) []tie.Proof {
	return []tie.Proof{{Declared: allsizes.Declared(e)[0], Result: &allsizes.Result{
		Module: "ToyProof", Verdict: allsizes.Proved, Sizes: allsizes.AllSizes,
		Lemmas: []string{"TypeOK"}, Properties: []string{"Ordered"}, Free: []string{"Nodes", "Crashes"},
	}}}
}

// slipsLate is right in all steps but the third.
func slipsLate(name string) toyEdit {
	return ticks(name, 0, func(s *tally) {
		if s.N == 3 {
			s.Last = 0
		}
	})
}

func TestOwnVerdicts(t *testing.T) {
	type texts = []string
	bounded := func(m *toy, _ constants) {
		m.Actions[0] = m.Actions[0].(*spec.Action0[tally]).Bound("few", func(s *tally) bool { return s.N < 1 })
	}
	for name, test := range map[string]struct {
		edits        []toyEdit
		module, want texts
	}{
		"same": {want: texts{
			"agree", "`toy`, in all 4 states and 375 random steps", // a walk costs its three steps and one more
			"[That the Go model agrees with module ToyProof is tested, not proved; the largest instances were " +
				"`toy --nodes 4`, `toy --crashes 10`.]",
		}},
		"unsafe":         {edits(overtakes), nil, texts{"differ, violates Ordered", "Ordered in `toy`: bad.\n"}},
		"unsafe if even": {edits(when("nodes", 4, overtakes)), nil, texts{"differ, violates Ordered", "`toy --nodes 4`"}},
		"unsafe at a high bound": {
			edits(when("crashes", 10, overtakes)), nil, texts{"differ, violates Ordered", "`toy --crashes 10`"},
		},
		"unsafe with a switch and a bound": {
			edits(when("fast", 1, when("crashes", 1, overtakes))), texts{"Fast = FALSE", "Fast = TRUE"},
			texts{"differ, violates Ordered", "`toy --crashes 1 --fast=true`"},
		},
		"unsafe in another form": {edits(when("fast", 1, overtakes)), nil, texts{"agree", "!--fast"}},
		"unproved property":      {edits(small), nil, texts{"agree", "violates Small in `toy`: bad.]"}},
		"unsafe behind an unproved property": {
			edits(small, ticks("Tick", 0, func(s *tally) { s.Last *= 2 })), nil,
			texts{"differ, violates Ordered", "violates Small"},
		},
		"deadlock":       {edits(deadlocks), nil, texts{"agree", "a deadlock in `toy`.]"}},
		"idle action":    {edits(resets(9)), nil, texts{"agree", "or changed nothing: Reset."}},
		"further action": {edits(resets(1)), nil, texts{"differ, undisputed", "takes the step Reset"}},
		"weaker guard":   {edits(longer), nil, texts{"differ", "the model has the step Tick"}},
		"stronger guard": {edits(shorter), nil, texts{"differ, undisputed", "the module has the step Tick"}},
		"bound in Go":    {edits(bounded), nil, texts{"agree", "`toy`, in 1,500 random steps", "!never ran"}},
		"other name":     {nil, texts{"Tick", "Step"}, texts{"agree", "`toy`, in 2,250 random steps", "!never ran"}},
		"other name, weaker guard": {
			edits(longer), texts{"Tick", "Step"}, texts{"differ", "how: After 3 steps, the Go model takes the step Tick"},
		},
		"other name, disabled": {
			nil, texts{"Tick", "Step", "n < Nodes", "n < 0"}, texts{"differ", "how: In an initial state, the Go model"},
		},
		"other name, other value": {edits(slipsLate("Step")), nil, texts{"differ, undisputed", "how: After 2 steps"}},
		"other value":             {edits(slipsLate("Tick")), nil, texts{uncompared, "in `toy`, last differs after Tick"}},
		"other variable":          {nil, texts{"last", "prior"}, texts{uncompared, "no value for the field `last`"}},
		"converted":               {nil, texts{"last", "prior", "Next ==", "GoLast == prior\nNext =="}, texts{"agree"}},
		"failing conversion": {
			nil, texts{"Next ==", "GoLast == <<>>[n]\nNext =="}, texts{uncompared, "cannot be converted"},
		},
		"failing module": {nil, texts{"last' = n", "last' = <<>>[n]"}, texts{uncompared, "in `toy`, "}},
		"failing model":  {edits(ticks("Tick", 0, func(*tally) { panic("torn") })), nil, texts{uncompared, "in `toy`, "}},
		"broken proof":   {nil, texts{"Inv ==", "Inv == Missing /\\"}, texts{uncompared, "Missing"}},
		"assumption of the module": {
			nil, texts{"Next ==", "ASSUME Nodes < 4\nNext =="}, texts{"agree", "does not cover `toy --nodes 4`."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, tie.Own(t.Context(), tla.Load, solved(toyEntry(test.module, test.edits...)), ""), test.want...)
		})
	}
}

func TestModelWithoutParametersHasNoLargestInstance(t *testing.T) {
	e := toyEntry(nil)
	sized, build := constants{Values: map[string]int{"nodes": 3}}, e.New
	e.Params, e.TLA.Constants = nil, nil
	e.New = func(constants) (spec.Checkable, error) { return build(sized) }
	expect(t, tie.Own(t.Context(), tla.Load, solved(e), ""), "agree", "is tested, not proved.]", "!largest")
}

func TestOwnSizes(t *testing.T) {
	type (
		entry  = catalog.Entry
		result = allsizes.Result
	)
	assumes := []string{"Inv ==", "ASSUME Nodes = 3 /\\ Crashes < 5\nInv =="}
	for want, change := range map[string]func(*entry, *result){
		"()(--nodes 2)(--nodes 4)(--crashes 1)(--nodes 5)(--nodes 6)(--crashes 10)": func(e *entry, _ *result) {
			e.Params[0].Max = 9
		},
		"(--fast=false)(--nodes 2 --fast=false)(--nodes 4 --fast=false)(--crashes 1 --fast=false)": func(
			e *entry, _ *result,
		) {
			e.Params[1].Max, e.Params[2].Default = 1, 1
		},
		"()(--crashes 1)(--crashes 4)": func(_ *entry, r *result) { r.Given = []string{"Nodes = 3"} },
		"()":                           func(_ *entry, r *result) { r.Sizes = allsizes.OneSize },
	} {
		e := toyEntry(assumes)
		proofs := solved(e)
		change(e, proofs[0].Result)
		r := tie.Own(t.Context(), tla.Load, proofs, "")
		if got := flagsOf(r); got != want {
			t.Errorf("got %s, want %s; %s", got, want, r.Reason)
		}
		if proofs[0].Result.Given != nil {
			expect(t, r, "agree", "does not cover `toy --nodes 2`, `toy --nodes 4`.")
		}
	}
}

func TestOwnProofOfSomethingElse(t *testing.T) {
	renamed := solved(toyEntry(nil, small))
	renamed[0].Result.Properties = []string{"Safe"} // any property of the Go model may stand for it
	expect(t, tie.Own(t.Context(), tla.Load, renamed, ""), "differ, undisputed, violates Small")

	e := toyEntry(nil)
	e.TLA.Proofs = map[string]catalog.TLAProof{"ToyProof": {About: func(constants) bool { return false }}}
	expect(t, tie.Own(t.Context(), tla.Load, solved(e), ""), uncompared, "no size that module ToyProof covers")

	e = toyEntry(nil)
	e.TLA.Files.(fstest.MapFS)["ToyProof.tla"].Data = []byte(strings.Replace(toyFiles["Toy.tla"], "Toy", "ToyProof", 1))
	expect(t, tie.Own(t.Context(), tla.Load, solved(e), ""), uncompared, "does not extend it")
}

func TestCancelledChecksProveNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	expect(t, tie.Own(ctx, tla.Load, solved(toyEntry(nil)), ""), "incomplete", "did not finish")
	e := copyCase{}.entry(t)
	r, err := tie.Copy(ctx, tla.Load, e, allsizes.Declared(e), nil)
	if err != nil {
		t.Fatal(err)
	}
	expect(t, r, "incomplete", "did not finish")
	if got := (*tie.Result)(nil).Findings(); got != nil {
		t.Errorf("no result has the findings %q", got)
	}
}

func TestMapOfBooleansIsASet(t *testing.T) {
	type marks struct {
		N    int
		Last map[int]bool
	}
	for set, want := range map[string]string{"{n}": "agree", `last \cup {n}`: uncompared, "{}": uncompared} {
		e := toyEntry([]string{"last = 0", "last = {}", "last' = n", "last' = " + set, "last <= n", "n >= 0"})
		e.New = func(c constants) (spec.Checkable, error) {
			tick := spec.Do("Tick", func(s *marks) bool {
				if s.N >= c.Int("nodes") {
					return false
				}
				*s = marks{N: s.N + 1, Last: map[int]bool{s.N - 1: false, s.N: true}}
				return true
			})
			return spec.Model[marks]{
				Name: "toy", Init: spec.Only(marks{}), AllowDeadlock: true, Actions: []spec.Action[marks]{tick},
			}, nil
		}
		expect(t, tie.Own(t.Context(), tla.Load, solved(e), ""), want)
	}
}

func TestFields(t *testing.T) {
	for name, test := range map[string]struct {
		entry               *catalog.Entry
		differs, uncompared bool
	}{
		"same":      {toyEntry(nil), false, false},
		"disabled":  {toyEntry(nil, longer), true, false},
		"familiar":  {toyEntry(nil, slipsLate("Tick")), true, false},
		"converted": {toyEntry([]string{"Next ==", "GoLast == n\nNext =="}), true, false},
		"number":    {toyEntry(nil, catchesUp), true, false},
		"encoded":   {toyEntry([]string{"last = 0", `last = "none"`}), false, true},
	} {
		at := variant.Defaults(test.entry)
		w := tie.Fields(t.Context(), variant.Build(test.entry, at), func() (*lockstep.Module, error) {
			return lockstep.Load(tla.Load, test.entry, at)
		})
		if (w.Difference != "") != test.differs || (w.Uncompared != "") != test.uncompared {
			t.Errorf("%s: got %+v", name, w)
		}
	}
	w := tie.Fields(t.Context(), nil, func() (*lockstep.Module, error) { return nil, errors.New("first\nsecond") })
	if w.Uncompared != "first" {
		t.Errorf("without a module: got %+v", w)
	}
}
