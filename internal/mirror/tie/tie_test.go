package tie_test

import (
	"archive/zip"
	"bytes"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// The original counts up to a limit, and reports each number. It has two forms, each with a proof.
type counter struct{ N, Report uint8 }

type extended struct{ N, Report, Extra uint8 }

var unedited = map[string]string{
	"actions.go": "package main\n",
	"tla/Count.tla": `---- MODULE Count ----
EXTENDS Integers
CONSTANTS Limit, Other
VARIABLES n, msg
Init == n = 0 /\ msg = 0
Tick == n < Limit /\ n' = n + 1 /\ msg' = n
====
`,
	"tla/Count.cfg":      "INIT Init\nNEXT Tick\nCONSTANTS\n  Limit = 2\n  Other = FALSE\n",
	"tla/CountProof.cfg": "CONSTANT Other = FALSE\n",
	"tla/OtherProof.cfg": "CONSTANT Other = TRUE\n",
}

func entryOf[S any](tick func(s *S, c catalog.Constants) bool) catalog.Entry {
	return catalog.Entry{
		Name:   "count",
		Params: []catalog.Param{{Name: "limit", Min: 2, Max: 30, Default: 2}, {Name: "other", Switch: true}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			var zero S
			return spec.Model[S]{
				Name: "count", Init: spec.Only(zero), AllowDeadlock: true,
				Actions: []spec.Action[S]{spec.Do("Tick", func(s *S) bool { return tick(s, c) })},
			}, nil
		},
	}
}

// copyWith returns a copy whose first form runs edit after each step, and whose module has the replacements.
func copyWith(t *testing.T, edit func(*extended), replacements ...string) *catalog.Entry {
	t.Helper()
	from := entryOf(func(s *counter, c catalog.Constants) bool {
		if int(s.N) >= c.Int("limit") {
			return false
		}
		*s = counter{N: s.N + 1, Report: s.N}
		return true
	})
	from.TLA = &catalog.TLAModule{
		Module: "Count", Fields: map[string]string{"Report": "msg"},
		Constants: map[string]catalog.TLAConstant{"limit": catalog.AsValue("Limit"), "other": catalog.AsValue("Other")},
		Proofs:    map[string]catalog.TLAProof{"CountProof": {Walks: []map[string]int{{"limit": 29}}}},
	}
	e := entryOf(func(s *extended, c catalog.Constants) bool {
		if int(s.N) >= c.Int("limit") {
			return false
		}
		s.N, s.Report = s.N+1, s.N
		if !c.Bool("other") {
			edit(s)
		}
		return true
	})
	e.Original = &from
	e.Sources = editedFiles(t, unedited, append(replacements, "package main", "package main\nvar edited int"))
	e, err := fork.Adopt(e, func(variant.Changed) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	return &e
}

func editedFiles(t *testing.T, files map[string]string, replacements []string) fstest.MapFS {
	t.Helper()
	before, after := fstest.MapFS{}, fstest.MapFS{}
	for name, text := range files {
		before[name] = &fstest.MapFile{Data: []byte(text)}
		after[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(replacements...).Replace(text))}
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	if err := archive.AddFS(before); err != nil {
		t.Fatal(err)
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	after["unedited.zip"] = &fstest.MapFile{Data: packed.Bytes()}
	return after
}

func check(t *testing.T, e *catalog.Entry) *tie.Result {
	t.Helper()
	r, err := tie.Copy(t.Context(), tla.Load, e, allsizes.Declared(e), nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const rule, zeroExtra = "msg' = n", "\nGoExtra == 0"

func reportsNext(s *extended) { s.Report++ }

func TestVerdicts(t *testing.T) {
	remembers := func(s *extended) { s.Extra = s.N }
	variable := []string{"n, msg", "n, msg, extra", "msg = 0", `msg = 0 /\ extra = 0`, rule, rule + ` /\ extra' = n'`}
	for _, test := range []struct {
		name    string
		edit    func(*extended)
		module  []string
		verdict mirror.Verdict
		says    string
	}{
		{"same edit", reportsNext, []string{rule, "msg' = n + 1" + zeroExtra}, mirror.Agree, ""},
		{"new variable", remembers, variable, mirror.Agree, ""},
		{"defined field", remembers, []string{rule, rule + "\nGoExtra == n"}, mirror.Agree, ""},
		{"only Go", reportsNext, nil, mirror.Differ, "its TLA+ module was not"},
		{"other guard", reportsNext, []string{"n < Limit", "n <= Limit"}, mirror.Differ, "the module has the step Tick"},
		{"late slip", reportsNext, []string{rule, "msg' = (n + 1) % 25"}, mirror.Differ, "Go:   25\n    TLA+: 0"},
		{"omitted field", remembers, []string{rule, rule + " + 0"}, mirror.Incomplete, "define `GoExtra == ...`"},
		{"omitted idle field", reportsNext, []string{rule, "msg' = n + 1"}, mirror.Incomplete, "the field `extra`"},
		{"no effect", func(*extended) {}, []string{rule, rule + zeroExtra}, mirror.Incomplete, "step was found"},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := check(t, copyWith(t, test.edit, test.module...))
			if r.Verdict != test.verdict || !strings.Contains(r.Reason+r.Detail, test.says) {
				t.Fatalf("%s: %s\n%s\nwant %s with %q", r.Verdict, r.Reason, r.Detail, test.verdict, test.says)
			}
			var proofs []string // never that of the form without the edit
			if r.Verdict == mirror.Agree {
				proofs = []string{"CountProof"}
			}
			if got := allsizes.Modules(r.Proofs); !slices.Equal(got, proofs) || (r.Sizes == nil) != (proofs == nil) {
				t.Errorf("proofs %v at %v, want %v", got, r.Sizes, proofs)
			}
		})
	}
}

func TestSizes(t *testing.T) {
	sizes := check(t, copyWith(t, reportsNext, rule, "msg' = n + 1"+zeroExtra)).Sizes
	if len(sizes) != 2 {
		t.Fatalf("sizes %+v, want two", sizes)
	}
	if s := sizes[0]; s.Constants.Int("limit") != 2 || !s.Exhausted || s.States != 3 {
		t.Errorf("%+v, want all 3 states up to the limit 2", s)
	}
	if s := sizes[1]; s.Flags != "--limit 29" || s.Exhausted || s.Steps == 0 || s.Steps%29 != 0 {
		t.Errorf("%+v, want whole walks up to the limit 29", s)
	}
}

func TestHowTheSidesDiffer(t *testing.T) {
	for want, module := range map[string][]string{
		"the module has the step Tick":                     {"n < Limit", "n <= Limit"},
		"After 24 steps, the Go model takes the step Tick": {rule, "msg' = (n + 1) % 25"},
	} {
		if got := check(t, copyWith(t, reportsNext, module...)).How; !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
