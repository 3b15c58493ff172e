package found_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/spec"
)

type counter struct{ N int }

// The predicates of subject.
const (
	leads = iota
	voted
)

func subject(checked *induct.Result) *found.Subject {
	p := &infer.Problem{
		Sorts:      []infer.Sort{{Name: "Server", Size: 3}, {Name: "Term", Size: 2, Ordered: true}},
		Predicates: []infer.Predicate{{Name: "Leads", Params: []int{0}}, {Name: "Voted", Params: []int{0, 0}}},
	}
	view := spec.Model[counter]{}.Untyped().View
	return &found.Subject{
		Problem: p, Properties: []string{"Safe"}, Larger: "--nodes 4",
		TLA:     func(infer.Lemma) string { return "TRUE" },
		Word:    func(pred int) string { return p.Predicates[pred].Name },
		View:    func(s infer.State) machine.Value { return view(reflect.ValueOf(&counter{s.(int)}).Elem()) },
		Checked: func() *induct.Result { return checked },
	}
}

func atom(pred int, args ...int) infer.Literal { return infer.Literal{Pred: pred, Args: args} }

func not(x infer.Literal) infer.Literal { x.Not = true; return x }

func list(all ...infer.Literal) []infer.Literal { return all }

// ifLeads is a lemma about a leader i that may quantify over a server j.
func ifLeads(then ...infer.Literal) infer.Lemma {
	return infer.Lemma{Vars: []int{0, 0}, Universal: 1, If: list(atom(leads, 0)), Then: then}
}

func TestWords(t *testing.T) {
	over := func(kind infer.Kind, body ...infer.Literal) infer.Literal {
		return infer.Literal{Kind: kind, Var: 1, Body: body}
	}
	const leader = "for every server i, if Leads(i), then "
	vote, same := atom(voted, 1, 0), infer.Literal{Kind: infer.Equal, Args: []int{0, 1}}
	for _, tt := range []struct {
		lemma          infer.Lemma
		name, sentence string
	}{
		{ifLeads(atom(voted, 0, 0)), "LeadsImpliesVoted", leader + "Voted(i, i)"},
		{ifLeads(not(atom(voted, 0, 0))), "LeadsExcludesVoted", leader + "not Voted(i, i)"},
		{ifLeads(), "NotLeads", "for every server i, not Leads(i)"},
		{ifLeads(over(infer.Exists, vote, atom(leads, 1))), "LeadsImpliesVotedLeads",
			leader + "(for some server j, Voted(j, i) and Leads(j))"},
		{ifLeads(not(over(infer.Exists, vote))), "LeadsImpliesNoVoted",
			leader + "(there is no server j such that Voted(j, i))"},
		{ifLeads(over(infer.Forall, vote, atom(leads, 1))), "LeadsImpliesVotedLeads",
			leader + "(for every server j, Voted(j, i) or Leads(j))"},
		{ifLeads(over(infer.Forall, not(atom(leads, 1)), vote)), "LeadsImpliesNotLeadsVoted",
			leader + "(for every server j with Leads(j), Voted(j, i))"},
		{ifLeads(not(over(infer.Forall, vote))), "LeadsImpliesNoVoted",
			leader + "(it is false that for every server j, Voted(j, i))"},
		{ifLeads(over(infer.Majority, vote)), "LeadsImpliesMajorityVoted",
			leader + "(for a majority of choices of server j, Voted(j, i))"},
		{infer.Lemma{Vars: []int{0, 0}, Universal: 2, If: list(atom(leads, 0), atom(leads, 1)), Then: list(same)},
			"LeadsUnique", "for every server i and server j, if Leads(i) and Leads(j), then i = j"},
		{infer.Lemma{Vars: []int{1, 1}, Universal: 2, If: list(infer.Literal{Kind: infer.Less, Args: []int{0, 1}})},
			"Lemma1", "for every term t and term u, t >= u"},
	} {
		s := subject(nil)
		if name, text := s.Names([]infer.Lemma{tt.lemma})[0], s.Sentence(tt.lemma); name != tt.name || text != tt.sentence {
			t.Errorf("got %s: %s; expected %s: %s", name, text, tt.name, tt.sentence)
		}
	}
}

func TestNamesAreDistinct(t *testing.T) {
	s := subject(nil)
	s.Properties = []string{"NotLeads"}
	if got := s.Names([]infer.Lemma{ifLeads(), ifLeads()}); !slices.Equal(got, []string{"NotLeads2", "NotLeads3"}) {
		t.Errorf("unexpected names %v", got)
	}
}

func text(t *testing.T, r *found.Report) string {
	t.Helper()
	var b strings.Builder
	if err := r.Text(&b); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestVerdicts(t *testing.T) {
	lemmas, step := []infer.Lemma{ifLeads()}, &infer.Counterexample{From: 1, To: 2, Label: "Add", Property: "Safe"}
	trace := []infer.Step{{State: 0}, {Label: "Add", State: 1}}
	confirmed := func(next *infer.Trial) infer.Result {
		return infer.Result{Outcome: infer.Found, Lemmas: lemmas, Exhaustive: true, Larger: next}
	}
	proved := induct.Result{Verdict: induct.Proved, Satisfying: 7, Steps: 9}
	bounded, derived := proved, proved
	bounded.Within = []string{"few"}
	derived.Within, derived.Source = []string{"few"}, "TypeOK"
	derived.Coverage = []machine.Coverage{{Field: "n", Values: "0..2", Seen: true}, {Field: "flag", Values: "both"}}
	for name, tt := range map[string]struct {
		result  infer.Result
		checked induct.Result
		verdict found.Verdict
		want    string
	}{
		"confirmed":   {confirmed(nil), proved, found.Proved, "7 states and 9 steps PROVED: found an inductive invariant"},
		"bounded":     {confirmed(nil), bounded, found.Incomplete, "nothing shows that these bounds suffice"},
		"values seen": {confirmed(nil), derived, found.Proved, "limited to n: 0..2 bounds"},
		"constraints": {confirmed(nil), derived, found.Proved, "covers only the states within the constraints few"},
		"sampled": {infer.Result{Outcome: infer.Found, Lemmas: lemmas}, induct.Result{Reason: "too many"},
			found.Incomplete, "tested only on samples (too many), so nothing is proved about Safe"},
		"stopped": {infer.Result{Outcome: infer.Stopped, Lemmas: lemmas}, proved, found.Incomplete, "was stopped"},
		"stuck": {infer.Result{Outcome: infer.Stuck, Open: step}, proved,
			found.Incomplete, "from which a step violates Safe: n = 1 Add"},
		"unsafe": {infer.Result{Outcome: infer.Unsafe, Violated: "Safe", Trace: trace}, proved,
			found.Violated, "VIOLATED: Safe is false after 1 step, so"},
		"next size unsafe": {confirmed(&infer.Trial{Violated: "Safe", Trace: trace}), proved,
			found.Violated, "Safe is false after 1 step at a larger size (--nodes 4)"},
		"next size not intended": {confirmed(&infer.Trial{Violated: "Safe", Trace: trace}), proved,
			found.Proved, "warning: Safe is violated with --nodes 4"},
		"next size fails": {confirmed(&infer.Trial{Violated: "no panics", Trace: trace, Skipped: "it panics"}), proved,
			found.Proved, "next size not tried: it panics"},
		"next size not inductive": {confirmed(&infer.Trial{Counterexample: step}), proved,
			found.Proved, "warning: the invariant is not inductive at the next size: --nodes 4"},
	} {
		t.Run(name, func(t *testing.T) {
			s := subject(&tt.checked)
			s.Intended = func() bool { return name != "next size not intended" }
			r := s.Report(&tt.result)
			out := text(t, r)
			if r.Verdict != tt.verdict || !strings.Contains(out, tt.want) ||
				strings.Contains(out, "PROVED") != (tt.verdict == found.Proved) {
				t.Errorf("%s; expected %s, and %q in: %s", r.Verdict, tt.verdict, tt.want, out)
			}
			if r.Verdict == found.Violated && (len(r.Lemmas) > 0 || len(r.Trace) != 2) {
				t.Errorf("expected a trace and no lemmas: %+v", r)
			}
			if encoded, err := json.Marshal(r); err != nil || strings.Contains(string(encoded), `"lemmas":null`) {
				t.Errorf("unexpected JSON %s, %v", encoded, err)
			}
		})
	}
}

func TestScope(t *testing.T) {
	s := subject(&induct.Result{Verdict: induct.Proved})
	s.Messages = &found.Messages{All: 72, Ambient: 60}
	r := s.Report(&infer.Result{Outcome: infer.Found, Exhaustive: true})
	r.Unproved = []string{"Grows"}
	r.Searches = []found.Search{
		{States: 5, Complete: true}, {Constants: "--nodes 4", States: 6}, {Constants: "--faulty 2", Violated: "Safe"},
	}
	for _, want := range []string{
		"this size: none in all 5 reachable states", "--nodes 4: none in the first 6 reachable states",
		"warning: Safe is violated with --faulty 2", "every set of 72 type-correct messages", "the 60 that no lemma",
		"not proved Grows",
	} {
		if out := text(t, r); !strings.Contains(out, want) {
			t.Errorf("expected %q in: %s", want, out)
		}
	}
}

func TestDefinitions(t *testing.T) {
	r := subject(&induct.Result{Verdict: induct.Proved}).Report(
		&infer.Result{Outcome: infer.Found, Exhaustive: true, Lemmas: []infer.Lemma{ifLeads()}})
	const want = `\* for every server i, not Leads(i)
NotLeads ==
    TRUE

FoundInvariant ==
    /\ Safe
    /\ NotLeads
`
	if got := r.Definitions(); got != want {
		t.Errorf("got\n%s\nexpected\n%s", got, want)
	}
	r.TLAUnchecked, r.Verdict = true, found.Incomplete
	got := r.Definitions()
	if !strings.HasPrefix(got, `\* UNCHECKED`) || !strings.HasSuffix(got, `\* `+found.Unconfirmed+"\n\n"+want) {
		t.Errorf("expected two labels in\n%s", got)
	}
}
