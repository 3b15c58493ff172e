package counters_test

import (
	"iter"
	"math"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

func check(t *testing.T, m spec.Checkable) *explorer.Result {
	t.Helper()
	opts := explorer.CheckOptions{Liveness: true, Options: explorer.Options{Workers: 1}}
	r, err := explorer.Check(t.Context(), m, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

type clock struct {
	Now, Seen token
	Done      bool
}

type actions = []spec.Action[clock]

func when(name string, guard func(*clock) bool, update func(*clock)) *spec.Action0[clock] {
	return spec.Do(name, func(s *clock) bool {
		enabled := guard(s)
		if enabled {
			update(s)
		}
		return enabled
	})
}

func always(*clock) bool { return true }

func tick(guard func(*clock) bool) *spec.Action0[clock] {
	return when("Tick", guard, func(s *clock) { s.Now++ })
}

func finish(guard func(*clock) bool) *spec.Action0[clock] {
	return when("Finish", guard, func(s *clock) { s.Done = true })
}

// ticking returns a model in which the clock ticks forever, and Finish is fair.
func ticking() spec.Model[clock] {
	return spec.Model[clock]{
		Name: "clock", Init: spec.Only(clock{}), Counters: []spec.Counter{spec.NewCounter[token](2)},
		Actions:    actions{tick(always), finish(always)},
		Fairness:   []spec.Fairness{spec.WF("Tick"), spec.WF("Finish")},
		Properties: []spec.Property[clock]{spec.Eventually("Done", func(s *clock) bool { return s.Done })},
	}
}

func TestVerdicts(t *testing.T) {
	type model = spec.Model[clock]
	finishing := func(guard func(*clock) bool) func(*model) {
		return func(m *model) { m.Actions[1] = finish(guard) }
	}
	with := func(a spec.Action[clock]) func(*model) { return func(m *model) { m.Actions = append(m.Actions, a) } }
	safe := func(holds func(*clock) bool) func(*model) {
		return func(m *model) { m.Properties = []spec.Property[clock]{invariant(holds)} }
	}
	now := func(s *clock) iter.Seq[token] { return spec.Only(s.Now) }
	for _, c := range []struct {
		name    string
		change  func(*model)
		verdict explorer.Verdict
		reason  string
	}{
		{"exact", func(*model) {}, explorer.Holds, ""},
		{"a constant up to the cap", finishing(func(s *clock) bool { return s.Now >= 2 }), explorer.Holds, ""},
		{"a step that only widens a gap satisfies fairness", func(m *model) {
			m.Fairness = []spec.Fairness{spec.WF("Tick", "Finish")}
		}, explorer.Violated, ""},
		{"a threshold within the replay", finishing(func(s *clock) bool { return s.Now > 100 }),
			explorer.Incomplete, "it is not fair to WF(Finish)"},
		{"a threshold beyond the replay", finishing(func(s *clock) bool { return s.Now > 100_000 }),
			explorer.Incomplete, "more turns of the loop"},
		{"a loop that is fair only with other steps than those shown", func(m *model) {
			halve := when("Halve", func(s *clock) bool { return s.Now > 27 }, func(s *clock) { s.Now /= 2 })
			m.Actions, m.Fairness = actions{halve, tick(always)}, []spec.Fairness{spec.WF("Halve"), spec.WF("Tick")}
		}, explorer.Incomplete, "it is not fair to WF(Halve)"},
		{"a bound on the counter", func(m *model) {
			m.Actions = actions{tick(always).Bound("now < 9", func(s *clock) bool { return s.Now < 9 }), finish(always)}
			m.Fairness = m.Fairness[:1]
		}, explorer.Incomplete, `the bound "now < 9" excludes Tick`},
		{"a constraint on the counter", func(m *model) {
			m.Constraints = []spec.Constraint[clock]{{Name: "small", Holds: func(s *clock) bool { return s.Now < 9 }}}
		}, explorer.Incomplete, `the constraint "small" has another result for Tick`},
		{"a gap that narrows", with(when("Follow", func(s *clock) bool { return s.Seen < s.Now },
			func(s *clock) { s.Seen++ })), explorer.Incomplete, "Follow leads to another state when a gap in token is 3"},
		{"a sentinel", with(when("Mark", always, func(s *clock) { s.Seen = math.MaxInt32 })),
			explorer.Incomplete, "Mark sets a token to 2147483647"},
		{"an index", with(when("Look", func(s *clock) bool { return make([]bool, 6)[s.Now] }, func(*clock) {})),
			explorer.Incomplete, "Look fails (runtime error: index out of range"},
		{"one value", safe(func(s *clock) bool { return s.Now != 777 }), explorer.Incomplete, "is 777 instead of 2"},
		{"a large threshold", safe(func(s *clock) bool { return s.Now < 1e6 }), explorer.Incomplete, "property Safe"},
		{"a parameter", with(spec.ForEach("Note", now, func(s *clock, t token) bool { s.Seen = t; return true })),
			explorer.Holds, ""},
		{"fairness for each value", func(m *model) {
			with(spec.ForEach("Note", now, func(s *clock, t token) bool { s.Seen = t; return true }))(m)
			m.Fairness = append(m.Fairness, spec.WFEach("Note"))
		}, explorer.Incomplete, "counts for another fairness condition"},
		{"an unreachable witness", func(m *model) {
			m.Properties = append(m.Properties, spec.Reachable("Late", func(s *clock) bool { return s.Now == 7 }))
		}, explorer.Incomplete, "property Late"},
		{"a violation with capped gaps only", func(m *model) {
			m.Actions = actions{
				when("Jump", func(s *clock) bool { return s.Now == 0 }, func(s *clock) { s.Now = 5 }),
				finish(func(s *clock) bool { return s.Now == 2 }),
			}
			m.Fairness, m.AllowDeadlock = nil, true
			safe(func(s *clock) bool { return !s.Done })(m)
		}, explorer.Incomplete, "step 2 of the trace for Safe does not replay"},
		{"a panic with capped gaps only", func(m *model) {
			m.Actions[0] = when("Tick", func(s *clock) bool { return 1/(s.Now-2) == 0 }, func(s *clock) { s.Now = 5 })
		}, explorer.Incomplete, "the failure does not replay"},
	} {
		m := ticking()
		c.change(&m)
		if r := check(t, m); r.Verdict != c.verdict || !strings.Contains(r.Reason, c.reason) {
			t.Errorf("%s: %s (%s); expected %s (%s)", c.name, r.Verdict, r.Reason, c.verdict, c.reason)
		}
	}
}

// The terminal suggests NewCounter if the ledger has no counter.
func TestUndeclaredCounterIsRecorded(t *testing.T) {
	m := ticking()
	m.Counters = nil
	m.Actions = actions{
		tick(always).Bound("now < 3", func(s *clock) bool { return s.Now < 3 }),
		finish(func(s *clock) bool { return s.Now < s.Seen }),
	}
	if r := check(t, m); r.Verdict != explorer.Incomplete || r.Ledger.Counters {
		t.Errorf("%s (%s); expected no verdict, and no counter in the ledger", r.Verdict, r.Reason)
	}
	if r := check(t, ticking()); !r.Ledger.Counters {
		t.Error("the ledger omits a declared counter")
	}
}

func TestSafetyTraceHasRealValues(t *testing.T) {
	m := ticking()
	m.Init = spec.Only(clock{Now: 40, Seen: 39})
	m.Properties = append(m.Properties, invariant(func(s *clock) bool { return s.Now < s.Seen+2 }))
	v := check(t, m).Violation()
	if v == nil || v.Message != "it is false in {41 39 false}" {
		t.Errorf("violation %+v; expected one at 41", v)
	}
}

func TestMinimalFairness(t *testing.T) {
	m := ticking()
	m.Actions[1] = finish(func(s *clock) bool { return s.Now > 0 })
	m.Actions = append(m.Actions, when("Sync", always, func(s *clock) { s.Seen = s.Now }))
	m.Fairness = append(m.Fairness, spec.SF("Sync"))
	needs, err := explorer.MinimalFairness(t.Context(), m, "Done", explorer.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	if len(needs.Minimal) != 1 || strings.Join(needs.Minimal[0].Conjuncts, " ") != "WF(Tick) WF(Finish)" {
		t.Fatalf("minimal sets %+v; expected WF(Tick) and WF(Finish)", needs.Minimal)
	}
	if l := needs.Minimal[0].Without[1].Violation.Lasso; l.Turns < 3 || l.Raised == 0 {
		t.Errorf("lasso without WF(Finish): %+v; expected the clock to tick forever", l)
	}
}

type client struct{ spec.Index }

type write struct{ Token token }

func (write) Ends() (from, to any) { return "client", "disk" }

type lease struct {
	Token, Fence token
	Read         spec.Fn[client, token, [2]token]
	Waiting      spec.Subset[client]
	Net          spec.MessageBag[write]
}

// leasing returns a model in which clients take a lease by compare-and-swap, and write with its token.
func leasing(clients int) spec.Model[lease] {
	d := spec.NewDomain[client](clients)
	get := func(s *lease, c client) bool {
		if s.Waiting.Has(c) {
			return false
		}
		s.Waiting.Add(c)
		*s.Read.At(c) = s.Token
		return true
	}
	put := func(s *lease, c client) bool {
		if !s.Waiting.Has(c) {
			return false
		}
		if s.Read.Get(c) == s.Token {
			s.Token++
			s.Net.Send(write{s.Token})
			s.Waiting.Remove(c)
		}
		*s.Read.At(c) = s.Token
		return true
	}
	served := func(c client) spec.Formula[lease] {
		return spec.Box(spec.Diamond(spec.Pred("served", func(s *lease) bool { return !s.Waiting.Has(c) })))
	}
	return spec.Model[lease]{
		Name: "lease", Domains: []spec.AnyDomain{d}, Symmetry: []spec.AnyDomain{d}, Init: spec.Only(lease{}),
		Counters: []spec.Counter{spec.NewCounter[token](1)},
		Actions: []spec.Action[lease]{
			spec.ForAll("Get", d.All(), get),
			spec.ForAll("Put", d.All(), put).Bound("messages", func(s *lease, _ client) bool { return s.Net.Len() < 2 }),
			spec.Receive("Apply", func(s *lease) spec.Channel[write] { return &s.Net }, func(s *lease, w write) bool {
				s.Fence = max(s.Fence, w.Token)
				return true
			}),
		},
		Fairness: []spec.Fairness{spec.WFEach("Get"), spec.WFEach("Put"), spec.WF("Apply")},
		Properties: []spec.Property[lease]{
			invariant(func(s *lease) bool { return s.Fence <= s.Token }),
			spec.Temporal("Served", spec.And(spec.Each(d.All(), served)...)),
		},
	}
}

func TestLeaseStarves(t *testing.T) {
	slowtest.Skip(t)
	if r := check(t, leasing(1)).AsSearched(); r.Verdict != explorer.Holds {
		t.Errorf("one client: %s (%s); expected holds", r.Verdict, r.Reason)
	}
	r, err := explorer.Check(t.Context(), leasing(2), explorer.CheckOptions{Options: explorer.Options{Workers: 2}})
	if err != nil || r.Verdict != explorer.Holds || len(r.Ledger.Symmetry) == 0 {
		t.Errorf("safety: %+v, %v; expected holds with symmetry", r, err)
	}
	v := check(t, leasing(2)).Violation()
	if v == nil || v.Lasso.Ranks != "token" || v.Lasso.Raised < 1 || v.Lasso.Turns < 3 {
		t.Fatalf("two clients: %+v; expected a lasso in which tokens grow", v)
	}
	m, err := explorer.Compile(leasing(2), explorer.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var labels []string
	for _, step := range v.Trace {
		labels = append(labels, step.Label)
	}
	guide := behaviour.NewGuide(m)
	path, _, err := guide.Follow(labels[1:], nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := guide.Returns(path, v.Lasso.Loop, v.Lasso.Back.Label); err != nil {
		t.Errorf("the lasso does not replay: %v", err)
	}
	if _, err := guide.Returns(path, 0, v.Lasso.Back.Label); err == nil {
		t.Error("the lasso replays with the wrong loop")
	}
}
