package infer

import (
	"context"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

// An election has, for each of n servers, its vote for each candidate, and whether it leads. A state is a bit mask.
type election struct {
	n         int
	voteTwice bool
}

func (e election) vote(voter, candidate int) uint64 { return 1 << (voter*e.n + candidate) }
func (e election) leads(server int) uint64          { return 1 << (e.n*e.n + server) }
func (e election) bits() int                        { return e.n*e.n + e.n }

func (e election) next(state State, yield func(string, State)) {
	s := state.(uint64)
	for i := range e.n {
		cast, received := 0, 0
		for j := range e.n {
			cast += bits.OnesCount64(s & e.vote(i, j))
			received += bits.OnesCount64(s & e.vote(j, i))
		}
		for j := 0; j < e.n && (cast == 0 || e.voteTwice); j++ {
			yield(fmt.Sprintf("Vote(%d, %d)", i, j), s|e.vote(i, j))
		}
		if 2*received > e.n {
			yield(fmt.Sprintf("Lead(%d)", i), s|e.leads(i))
		}
	}
}

func (e election) problem() *Problem {
	return &Problem{
		Sorts: []Sort{{Name: "s", Size: e.n, Majorities: true}},
		Predicates: []Predicate{
			{Name: "leads", Params: []int{0}, Holds: func(s State, a []int) bool { return s.(uint64)&e.leads(a[0]) != 0 }},
			{
				Name: "vote", Params: []int{0, 0}, Digest: func(s State) uint64 { return s.(uint64) % e.leads(0) },
				Holds: func(s State, a []int) bool { return s.(uint64)&e.vote(a[0], a[1]) != 0 },
			},
		},
		Initial: []State{uint64(0)}, Next: e.next, Key: func(s State) uint64 { return s.(uint64) },
		Violated: func(s State) string {
			if bits.OnesCount64(s.(uint64)/e.leads(0)) > 1 {
				return "OneLeader"
			}
			return ""
		},
		Mutate: func(s State, r *rand.Rand) State { return s.(uint64) ^ 1<<r.IntN(e.bits()) },
	}
}

func satisfies(p *Problem, lemmas []Lemma, s State) bool {
	return p.Violated(s) == "" && !slices.ContainsFunc(lemmas, func(l Lemma) bool { return !l.Holds(p, s) })
}

// escaping returns the first state that is a counterexample to induction, by trying all.
func (e election) escaping(lemmas []Lemma) (from []State) {
	p := e.problem()
	for s := uint64(0); s < 1<<e.bits() && from == nil; s++ {
		if satisfies(p, lemmas, s) {
			p.Next(s, func(_ string, to State) {
				if !satisfies(p, lemmas, to) {
					from = []State{s}
				}
			})
		}
	}
	return from
}

func find(t *testing.T, p *Problem, opts Options, outcome Outcome) *Result {
	t.Helper()
	r, err := Find(t.Context(), p, opts)
	if err != nil || r.Outcome != outcome {
		t.Fatalf("got %+v, %v; expected the outcome %s", r, err, outcome)
	}
	return r
}

func isStep(p *Problem, from State, label string, to State) (found bool) {
	p.Next(from, func(l string, s State) { found = found || l == label && s == to })
	return found
}

func TestFoundLemmasAreInductiveAndNecessary(t *testing.T) {
	e := election{n: 3}
	for seed := range uint64(4) {
		p, opts := e.problem(), Options{Seed: seed, Samples: 4000}
		p.Larger = election{n: 4}.problem()
		r := find(t, p, opts, Found)
		if from := e.escaping(r.Lemmas); from != nil || !satisfies(p, r.Lemmas, p.Initial[0]) {
			t.Errorf("seed %d: the lemmas are not inductive: %v", seed, from)
		}
		if len(r.Lemmas) != 2 || r.Exhaustive || !r.Complete || r.Larger.Counterexample != nil || r.Larger.Sampled == 0 {
			t.Errorf("seed %d: got %+v and %+v", seed, r, r.Larger)
		}
		for k, c := range r.Removes {
			others := slices.Delete(slices.Clone(r.Lemmas), k, k+1)
			if !satisfies(p, others, c.From) || r.Lemmas[k].Holds(p, c.From) || satisfies(p, others, c.To) ||
				!isStep(p, c.From, c.Label, c.To) || c.Property == "" && r.Lemmas[c.Lemma].Holds(p, c.To) {
				t.Errorf("seed %d: %s does not remove %+v", seed, r.Lemmas[k].Format(p), c)
			}
		}
		if again := find(t, p, opts, Found); !reflect.DeepEqual(r, again) {
			t.Errorf("seed %d gives different results", seed)
		}
	}
}

func TestTheCheckerSuppliesWhatSamplingMisses(t *testing.T) {
	e := election{n: 3}
	p := e.problem()
	p.Mutate = func(State, *rand.Rand) State { return nil }
	p.Confirm = func(_ context.Context, lemmas []Lemma) (Confirmation, error) {
		from := e.escaping(lemmas)
		return Confirmation{From: from, Exhaustive: from == nil}, nil
	}
	if r := find(t, p, Options{Samples: 1}, Found); !r.Exhaustive || e.escaping(r.Lemmas) != nil {
		t.Errorf("got %+v", r)
	}
	p.Confirm = func(context.Context, []Lemma) (Confirmation, error) { return Confirmation{From: p.Initial}, nil }
	if r, err := Find(t.Context(), p, Options{Samples: 1}); err == nil {
		t.Errorf("got %+v, although the checker rejects every result", r)
	}
}

func TestABugGivesATrace(t *testing.T) {
	p := election{n: 3, voteTwice: true}.problem()
	for _, limit := range []int{0, 200} { // with 200, random walks must find it
		r := find(t, p, Options{MaxReachable: limit}, Unsafe)
		if r.Violated != "OneLeader" || r.Lemmas != nil || r.Trace[0].State != p.Initial[0] ||
			p.Violated(r.Trace[len(r.Trace)-1].State) == "" || limit == 0 && len(r.Trace) != 7 {
			t.Errorf("got %+v", r)
		}
		for k, step := range r.Trace[1:] {
			if !isStep(p, r.Trace[k].State, step.Label, step.State) {
				t.Errorf("step %d is not one of the model", k+1)
			}
		}
	}
}

func TestFewReachableStatesDoNotGiveFalseLemmas(t *testing.T) {
	e := election{n: 3}
	for seed := range uint64(4) {
		r, err := Find(t.Context(), e.problem(), Options{Seed: seed, MaxReachable: 4, Samples: 4000})
		if err != nil || r.Complete || r.Outcome == Found && e.escaping(r.Lemmas) != nil {
			t.Errorf("seed %d: got %+v, %v", seed, r, err)
		}
	}
}

func TestMissingPredicatesGiveTheOpenCounterexample(t *testing.T) {
	p := election{n: 3}.problem()
	p.Predicates = p.Predicates[:1]
	c := find(t, p, Options{}, Stuck).Open
	if p.Violated(c.From) != "" || c.Property != "OneLeader" || !isStep(p, c.From, c.Label, c.To) {
		t.Errorf("got %+v", c)
	}
}

func TestTheNextSizeIsTried(t *testing.T) {
	p := election{n: 1}.problem() // one server needs no lemma
	p.Larger = election{n: 3}.problem()
	if r := find(t, p, Options{Samples: 4000}, Found); len(r.Lemmas) > 0 || r.Larger.Counterexample == nil {
		t.Errorf("got %+v and %+v", r, r.Larger)
	}
	p.Larger = election{n: 2, voteTwice: true}.problem()
	if trial := find(t, p, Options{Samples: 4000}, Found).Larger; trial.Violated != "OneLeader" {
		t.Errorf("got %+v", trial)
	}
}

func TestACancelledSearchFindsNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := Find(ctx, election{n: 3}.problem(), Options{Progress: func(int, int) { cancel() }})
	if err != nil || r.Outcome != Stopped {
		t.Errorf("got %+v, %v", r, err)
	}
}

// The search evaluates cubes on columns of bits; users get lemmas, which are evaluated as formulas.
func TestCubesAgreeWithTheirLemmas(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	p := election{n: 3}.problem()
	p.Sorts = append(p.Sorts, Sort{Name: "q", Size: 4, Ordered: true}, Sort{Name: "v", Size: 2, Majorities: true})
	p.Predicates = append(p.Predicates,
		Predicate{Name: "in", Params: []int{0, 1}, Static: true, Holds: func(_ State, a []int) bool { return a[0] != a[1] }},
		Predicate{Name: "p", Params: []int{1, 2, 0}, Holds: func(s State, a []int) bool {
			return s.(uint64)>>(20+6*a[0]+3*a[1]+a[2])&1 != 0
		}})
	in := newInstance(p, features(p))
	states := in.table(nil)
	for round := range 400 {
		if round < 130 { // columns must survive the growth of the table
			states.add(r.Uint64() & (r.Uint64() | uint64(-(round & 1))))
		}
		c := &cube{}
		for range 1 + r.IntN(2) {
			l := literal{feature: r.IntN(len(in.features)) >> r.IntN(2), not: r.IntN(2) == 0}
			for _, sort := range in.features[l.feature].params {
				v := slices.Index(c.vars, sort)
				if v < 0 || len(c.vars) < 3 && r.IntN(2) == 0 {
					was := v
					if v = c.newVar(sort); was >= 0 {
						c.compare[v][was] = []outcomes{unequal, less, greater, less | equal, greater | equal}[r.IntN(5)]
					}
				}
				l.args = append(l.args, v)
			}
			c.literals = append(c.literals, l)
		}
		lemma, excluded := c.lemma(in.features), states.excluded(c)
		for k, s := range states.states {
			if lemma.Holds(p, s) == excluded.has(k) {
				t.Fatalf("%s disagrees with its cube in the state %b", lemma.Format(p), s)
			}
		}
	}
}
