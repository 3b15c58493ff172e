package tie_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// copyCase is a copy of the toy.
type copyCase struct {
	both, edits []toyEdit // of the original too, and only of the copy
	module      []string
	files       map[string]string // further ones
	declare     func(*catalog.TLAModule)
	want        []string
}

func (c copyCase) entry(t *testing.T) *catalog.Entry {
	t.Helper()
	files := map[string]string{"actions.go": "package main\n"}
	for name, text := range toyFiles {
		files["tla/"+name] = text
	}
	maps.Copy(files, c.files)
	if c.edits != nil {
		c.module = append(slices.Clip(c.module), "package main", "package main\nvar edited int")
	}
	e := toyEntry(nil, slices.Concat(c.both, c.edits)...)
	e.TLA, e.Original, e.Sources = nil, toyEntry(nil, c.both...), editedFiles(t, files, c.module)
	if c.declare != nil {
		c.declare(e.Original.TLA)
	}
	adopted, err := fork.Adopt(*e, func(variant.Changed) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	return &adopted
}

func runCopies(t *testing.T, cases map[string]copyCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { expect(t, check(t, c.entry(t)), c.want...) })
	}
}

var fastProof = map[string]string{"tla/ToyProof.cfg": strings.Replace(toyConfig, "FALSE", "TRUE", 1)}

func lastIs(expression string) []string { return []string{"last' = n", "last' = " + expression} }

func proofWith(p catalog.TLAProof) func(*catalog.TLAModule) {
	return func(m *catalog.TLAModule) { m.Proofs = map[string]catalog.TLAProof{"ToyProof": p} }
}

func TestCopyVerdicts(t *testing.T) {
	const places = "that it uses: Tick (tla/Toy.tla:6)."
	behind := never("Behind", func(s *tally) bool { return s.N > 0 && s.Last == s.N })
	runCopies(t, map[string]copyCase{
		"unedited": {want: []string{"agree", "[`toy --nodes 2`, in all 3 states `toy`, in 375 random steps"}},
		"same edit": {
			edits: edits(catchesUp, resets(9)), module: lastIs("n + 1"),
			want: []string{"agree", "instances were `toy --nodes 4`.", "changed nothing: Reset.]"},
		},
		"declared walks": {
			edits: edits(catchesUp), module: lastIs("n + 1"),
			declare: proofWith(catalog.TLAProof{Walks: []map[string]int{{"nodes": 3}, {"nodes": 99}}}),
			want:    []string{"agree", "`toy`, in 2,250 random steps", "!99"},
		},
		"only at a declared size": {
			edits: edits(when("crashes", 7, catchesUp)), module: lastIs("IF Crashes = 7 THEN n + 1 ELSE n"),
			declare: proofWith(catalog.TLAProof{Walks: []map[string]int{{"crashes": 7}}}),
			want:    []string{"agree", "`toy --nodes 2 --crashes 7`, in all 3 states"},
		},
		"only the module": {module: lastIs("n + 1"), want: []string{"differ", "Toy.tla was edited, but the Go model"}},
		"only Go":         {edits: edits(catchesUp), want: []string{"differ", places}},
		"another form": {
			edits: edits(when("fast", 1, catchesUp)), want: []string{"incomplete", "have no such proof.\n"},
		},
		"other value": {
			edits: edits(catchesUp), module: lastIs("n - 1"),
			want: []string{"differ", "how: After 1 step, last is 1 in Go and -1 in TLA+.", places},
		},
		"other value if even": {
			edits: edits(catchesUp), module: lastIs("IF Nodes = 4 THEN n ELSE n + 1"),
			want: []string{"differ", "differ in `toy --nodes 4`", "how: In an initial state"},
		},
		"other initial state": {
			edits: edits(catchesUp), module: append(lastIs("n + 1"), "last = 0", "last = 2 - Nodes"),
			want: []string{"differ", "how: The module lacks an initial state"},
		},
		"further action": {edits: edits(resets(1)), module: lastIs("n + 0"), want: []string{"differ", "Reset"}},
		"failing conversion": {
			edits: edits(catchesUp), module: lastIs("n + 1\nGoLast == <<>>[n]"),
			want: []string{"incomplete", "cannot be converted", "!" + places},
		},
		"unsafe": {
			edits: edits(overtakes), module: lastIs("n + 2"), want: []string{"differ, violates Ordered", "!" + places},
		},
		"unsafe, and the module fails later": {
			edits: edits(overtakes), module: lastIs("<<2, 3>>[n + 1]"), want: []string{"differ, violates Ordered"},
		},
		"unproved promise": {
			both: edits(behind), edits: edits(catchesUp), module: lastIs("n + 1"),
			want: []string{"differ, undisputed, violates Behind"},
		},
		"violation of the original too": {
			both: edits(when("fast", 1, small)), edits: edits(when("fast", 1, catchesUp)), module: lastIs("n + 1"),
			files: fastProof, want: []string{"agree", "violates Small in `toy --fast=true`"},
		},
		"late edit": {
			edits: edits(slipsLate("Tick")), module: lastIs("IF n = 2 THEN 0 ELSE n"),
			want: []string{"agree", "[`toy`, in all 4 states", "!--nodes 2"},
		},
		"two proofs": {
			edits: edits(catchesUp), module: lastIs("n + 1"), files: map[string]string{"tla/TwinProof.cfg": toyConfig},
			want: []string{"agree", "module ToyProof and module TwinProof"},
		},
	})
}

func TestOnlyClearedSizesAreNotSearched(t *testing.T) {
	e := copyCase{edits: edits(overtakes), module: lastIs("n + 2")}.entry(t)
	for nodes, want := range map[int]string{3: "agree", 2: "differ, violates Ordered"} {
		r, err := tie.Copy(t.Context(), tla.Load, e, allsizes.Declared(e), []constants{
			variant.Defaults(e).With("nodes", nodes),
		})
		if err != nil {
			t.Fatal(err)
		}
		expect(t, r, want)
	}

	// A plain check does not begin in the form that this proof is about.
	e = copyCase{
		edits: edits(when("fast", 1, overtakes)), module: lastIs("n + 2"),
		files: fastProof,
	}.entry(t)
	r, err := tie.Copy(t.Context(), tla.Load, e, allsizes.Declared(e), []constants{variant.Defaults(e)})
	if err != nil {
		t.Fatal(err)
	}
	expect(t, r, "differ, violates Ordered", "--fast")
}

// linked is a copy whose proof assumes that every step satisfies a rule.
func linked(restated, rule string, want ...string) copyCase {
	link := "EXTENDS Toy\nLinkSpec == Init /\\ [][Next]_<<n, last>>\nSameTheorem == Ordered\n" +
		"Refines == [][" + rule + "]_<<n, last>>"
	return copyCase{
		edits: edits(catchesUp), module: lastIs("n + 1"), want: want,
		declare: proofWith(catalog.TLAProof{Restated: restated, Link: link}),
	}
}

func TestLinks(t *testing.T) {
	unedited := linked("Rules", "n' > n", "agree", "also obeys")
	unedited.edits, unedited.module = nil, nil
	untouched := linked("", "n' < n", "agree", "!obeys")
	untouched.edits, untouched.module = nil, nil
	runCopies(t, map[string]copyCase{
		"obeys":            linked("Rules", "n' > n", "agree", "where the module also obeys the rules of Rules"),
		"breaks":           linked("Rules", "last' = n", "differ", "does not obey those in `toy --nodes 2`"),
		"breaks if larger": linked("Rules", "n' < 3", "differ", "does not obey those in `toy`"),
		"edited root":      linked("", "last' = n", "differ", "tla/Toy.tla changes a rule"),
		"unedited":         unedited,
		"unedited root":    untouched,
	})
}

// redefined is a copy in which Ordered also forbids a lead of seven, and Fresh is gone, at one number of nodes.
func redefined(nodes int, module []string, want ...string) copyCase {
	states := func(m *toy, _ constants) {
		m.Induction = &spec.Induction[tally]{States: []spec.Variable[tally]{
			spec.Choose("n", slices.Values([]int{0, 7}), func(s *tally, n int) { s.N = n }),
		}}
	}
	stricter := func(m *toy, c constants) {
		m.Properties = nil
		never("Ordered", func(s *tally) bool { return s.Last > s.N || s.N == s.Last+7 })(m, c)
	}
	instance := catalog.TLAInstance{Constants: "Nodes = 3 Crashes = 0 Fast = FALSE", State: func(s any) string {
		return fmt.Sprintf(`n = %d /\ last = 0`, s.(*tally).N)
	}}
	return copyCase{
		both:  edits(states, never("Fresh", func(*tally) bool { return false })),
		edits: edits(when("nodes", nodes, stricter)), module: module, want: want,
		declare: func(m *catalog.TLAModule) { m.Instances = map[string]catalog.TLAInstance{"ToyProof": instance} },
	}
}

func TestMeaningsOfProperties(t *testing.T) {
	stricter := func(nodes int) []string {
		return []string{"last <= n", fmt.Sprintf(`last <= n /\ (Nodes = %d => n # last + 7)`, nodes)}
	}
	noInstance := redefined(3, stricter(3), "incomplete", "which cannot be compared with module ToyProof")
	noInstance.declare = nil
	dropped := redefined(3, lastIs("n + 0"), "agree")
	dropped.edits = edits(func(m *toy, _ constants) { m.Properties = m.Properties[:1] })
	runCopies(t, map[string]copyCase{
		"alike":                 redefined(3, stricter(3), "agree"),
		"only in Go":            redefined(3, lastIs("n + 0"), "differ", "Ordered has another meaning"),
		"alike, elsewhere":      redefined(4, stricter(4), "agree"),
		"only in Go, elsewhere": redefined(4, lastIs("n + 0"), "incomplete", "in `toy --nodes 4`, but no definition"),
		"no instance":           noInstance,
		"unproved one dropped":  dropped,
	})
}

func TestErrorsAreNoVerdicts(t *testing.T) {
	for name, c := range map[string]copyCase{
		"syntax":        {edits: edits(catchesUp), module: lastIs("(")},
		"first step":    {edits: edits(catchesUp), module: lastIs("<<>>[n]")},
		"only in walks": {edits: edits(catchesUp), module: lastIs("<<1, 2>>[n + 1]")},
		"link's syntax": linked("Rules", "("),
		"link's value":  linked("Rules", "<<>>[n']"),
		"proof":         redefined(3, append(lastIs("n + 0"), "Inv ==", "Inv == (")),
	} {
		e := c.entry(t)
		if r, err := tie.Copy(t.Context(), tla.Load, e, allsizes.Declared(e), nil); err == nil {
			t.Errorf("%s: got %+v, want an error", name, r)
		}
	}

	e, failure := copyCase{}.entry(t), errors.New("no model")
	load := func(string, tla.Options) (*catalog.Entry, error) {
		return &catalog.Entry{New: func(constants) (spec.Checkable, error) { return nil, failure }}, nil
	}
	if _, err := tie.Copy(t.Context(), load, e, allsizes.Declared(e), nil); !errors.Is(err, failure) {
		t.Errorf("got %v, want %v", err, failure)
	}
}

func TestAlong(t *testing.T) {
	trace := []explorer.Step{{}, {Label: "Tick"}}
	same := copyCase{edits: edits(catchesUp), module: lastIs("n + 1")}.entry(t)
	other := copyCase{edits: edits(catchesUp)}.entry(t)
	at := variant.Defaults(same)
	expect(t, tie.Along(t.Context(), tla.Load, other, at, trace), "differ", "takes the step Tick")
	for name, r := range map[string]*tie.Result{
		"same":         tie.Along(t.Context(), tla.Load, same, at, trace),
		"no loader":    tie.Along(t.Context(), nil, other, at, trace),
		"no trace":     tie.Along(t.Context(), tla.Load, other, at, nil),
		"another form": tie.Along(t.Context(), tla.Load, other, at.With("fast", 1), trace),
	} {
		if r != nil {
			t.Errorf("%s: got %+v", name, r)
		}
	}
}

func TestOperators(t *testing.T) {
	c := copyCase{
		files: map[string]string{
			"tla/Fast.tla": "Tick == TRUE\n", "tla/ToyLive.tla": "Rule == TRUE\n",
			"tla/Wrap.tla": "Rule == R!Rule\n", "tla/Base.tla": "\nRule(x) == TRUE\n",
		},
		declare: func(m *catalog.TLAModule) {
			m.Rules = map[string][]string{"Tick": {"Rule"}}
			m.Form = func(c constants) *catalog.TLAModule {
				if c.Bool("fast") {
					return &catalog.TLAModule{Module: "Fast"}
				}
				return nil
			}
		},
	}
	for want, edit := range map[string]toyEdit{
		"Rule (tla/Base.tla:2), Tick (tla/Toy.tla:6)": catchesUp,
		"Tick (tla/Fast.tla:1)":                       when("fast", 1, catchesUp),
	} {
		c.edits = edits(edit)
		if got := strings.Join(tie.Operators(t.Context(), c.entry(t)), ", "); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
