package counters_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

var seeds = flag.Int("seeds", 150, "the number of random models")

type token int

// registers is the state of a random model.
type registers struct {
	X     [3]token
	Phase uint8
}

type predicate = func(*registers) bool

type rule struct {
	guard, bound predicate
	update       func(*registers)
}

// program is a random model. The reference runs it directly, with real values and without the engine.
type program struct {
	cap       int
	rules     []rule
	groups    [][]int // of rules, each with a fairness condition
	strong    []bool
	invariant predicate // or nil
	goal      predicate // is true infinitely often; if it is nil, rule 0 is taken infinitely often
}

// generator draws parts of a program. With misuse, some do more than compare and increment.
type generator struct {
	*rand.Rand
	misuse bool
}

func (g generator) predicate() predicate {
	a, phase, k := g.IntN(3), uint8(g.IntN(2)), token(1+g.IntN(30))
	b := (a + 1 + g.IntN(2)) % 3
	all := []predicate{
		func(*registers) bool { return true },
		func(s *registers) bool { return s.Phase == phase },
		func(s *registers) bool { return s.Phase == phase },
		func(s *registers) bool { return s.X[a] == s.X[b] },
		func(s *registers) bool { return s.X[a] < s.X[b] },
		func(s *registers) bool { return s.X[a] >= s.X[b] },
		func(s *registers) bool { return s.X[a] != s.X[b]+1 },
		func(s *registers) bool { return s.X[a] == 0 || s.Phase == phase },
	}
	if g.misuse && g.IntN(3) == 0 {
		all = []predicate{
			func(s *registers) bool { return s.X[a] < k },
			func(s *registers) bool { return s.X[a] > k },
			func(s *registers) bool { return s.X[a] == k },
			func(s *registers) bool { return s.X[a] != k },
			func(s *registers) bool { return s.X[a]%3 != 2 },
			func(s *registers) bool { return s.X[a]-s.X[b] < k },
			func(s *registers) bool { return s.X[a] <= 2*s.X[b] },
		}
	}
	return all[g.IntN(len(all))]
}

func (g generator) update() func(*registers) {
	a, b, flip, k := g.IntN(3), g.IntN(3), uint8(g.IntN(2)), token(g.IntN(30))
	all := []func(*registers){
		func(s *registers) { s.X[a] = slices.Max(s.X[:]) + 1 },
		func(s *registers) { s.X[a] = slices.Max(s.X[:]) + 1 },
		func(s *registers) { s.X[a] = s.X[b] },
		func(s *registers) { s.X[a] = max(s.X[a], s.X[b]) },
		func(s *registers) { s.X[a]++ },
		func(s *registers) { s.X[a] = 0 },
		func(*registers) {},
	}
	if g.misuse && g.IntN(4) == 0 {
		all = []func(*registers){
			func(s *registers) { s.X[a] = k },
			func(s *registers) { s.X[a]-- },
			func(s *registers) { s.X[a] /= 2 },
			func(s *registers) { s.X[a] = (s.X[b] + 1) % (k + 1) },
			func(s *registers) { s.Phase = uint8(s.X[a] & 1) },
		}
	}
	update := all[g.IntN(len(all))]
	return func(s *registers) { update(s); s.Phase ^= flip }
}

func (g generator) program() *program {
	p := &program{cap: 1 + g.IntN(3)}
	for k := range 2 + g.IntN(2) {
		r := rule{guard: g.predicate(), update: g.update(), bound: func(*registers) bool { return true }}
		if g.IntN(6) == 0 {
			r.bound = g.predicate()
		}
		p.rules = append(p.rules, r)
		if n := len(p.groups); n > 0 && g.IntN(3) == 0 {
			p.groups[n-1] = append(p.groups[n-1], k)
		} else if g.IntN(6) > 0 {
			p.groups, p.strong = append(p.groups, []int{k}), append(p.strong, g.IntN(3) == 0)
		}
	}
	if a, b := g.predicate(), g.predicate(); g.IntN(3) == 0 {
		p.invariant = func(s *registers) bool { return a(s) || b(s) }
	}
	if g.IntN(4) > 0 {
		p.goal = g.predicate()
	}
	return p
}

func (p *program) model() spec.Model[registers] {
	m := spec.Model[registers]{
		Name: "random", Init: spec.Only(registers{}), AllowDeadlock: true,
		Counters: []spec.Counter{spec.NewCounter[token](p.cap)},
	}
	for k, r := range p.rules {
		m.Actions = append(m.Actions, spec.Do(strconv.Itoa(k), func(s *registers) bool {
			enabled := r.guard(s)
			if enabled {
				r.update(s)
			}
			return enabled
		}).Bound("bound", r.bound))
	}
	for k, group := range p.groups {
		var names []string
		for _, r := range group {
			names = append(names, strconv.Itoa(r))
		}
		if m.Fairness = append(m.Fairness, spec.WF(names...)); p.strong[k] {
			m.Fairness[k] = spec.SF(names...)
		}
	}
	goal := spec.Taken[registers]("0")
	if p.goal != nil {
		goal = spec.Pred("goal", p.goal)
	}
	m.Properties = append(m.Properties, spec.Temporal("Live", spec.Box(spec.Diamond(goal))))
	if p.invariant != nil {
		m.Properties = append(m.Properties, invariant(p.invariant))
	}
	return m
}

func invariant[S any](holds func(*S) bool) spec.Property[S] {
	return spec.Invariant("Safe", func(s *S) error {
		if !holds(s) {
			return fmt.Errorf("it is false in %v", *s)
		}
		return nil
	})
}

// stutter stands for a stuttering step in a list of rules.
const stutter = -1

// next applies a rule, and says whether its bound allows that.
func (p *program) next(s registers, k int) (to registers, allowed bool) {
	if to = s; k == stutter || !p.rules[k].guard(&s) {
		return s, k == stutter
	}
	p.rules[k].update(&to)
	return to, p.rules[k].bound(&s)
}

// starves reports whether repeating the loop from s is possible, fair, and never meets the goal. The constants of a
// program are small, so what is true in turns 100 to 112 stays true.
func (p *program) starves(s registers, loop []int) bool {
	n := len(p.groups)
	taken, enabled, disabled := make([]bool, n), make([]bool, n), make([]bool, n)
	for i := range 112 * len(loop) {
		from, allowed := s, false
		if s, allowed = p.next(from, loop[i%len(loop)]); !allowed {
			return false
		}
		if i < 100*len(loop) {
			continue
		}
		if first, _ := p.next(from, 0); p.goal == nil && s != from && first == s || p.goal != nil && p.goal(&from) {
			return false
		}
		for g, group := range p.groups {
			possible := false
			for _, k := range group {
				to, _ := p.next(from, k)
				possible, taken[g] = possible || to != from, taken[g] || to != from && to == s
			}
			enabled[g], disabled[g] = enabled[g] || possible, disabled[g] || !possible
		}
	}
	for g := range n {
		if !taken[g] && enabled[g] && (p.strong[g] || !disabled[g]) {
			return false
		}
	}
	return true
}

// violation looks for an unsafe state among the first reachable ones, and for a short loop that starves.
func (p *program) violation() string {
	loops := [][]int{{}}
	for k := 0; len(loops[k]) < 3; k++ {
		for r := range p.rules {
			loops = append(loops, append(slices.Clone(loops[k]), r))
		}
	}
	loops[0] = []int{stutter}
	states, seen := []registers{{}}, map[registers]bool{{}: true}
	for k := 0; k < min(len(states), 3000); k++ {
		s := states[k]
		if p.invariant != nil && !p.invariant(&s) {
			return fmt.Sprint("the unsafe state ", s)
		}
		for i, loop := range loops {
			if (i == 0 || k < 12) && p.starves(s, loop) {
				return fmt.Sprint("the loop ", loop, " from ", s)
			}
		}
		for r := range p.rules {
			if to, allowed := p.next(s, r); allowed && !seen[to] {
				states, seen[to] = append(states, to), true
			}
		}
	}
	return ""
}

// genuine checks a counterexample, and the values that it shows, against the program.
func (p *program) genuine(v *explorer.Behaviour) error {
	ruleOf := func(step explorer.Step) int {
		if k, err := strconv.Atoi(step.Action); err == nil {
			return k
		}
		return stutter
	}
	states, rules := []registers{{}}, []int(nil)
	for k, step := range v.Trace[1:] {
		s, allowed := p.next(states[k], ruleOf(step))
		want := fmt.Sprintf("[x: [%d, %d, %d], phase: %d]", s.X[0], s.X[1], s.X[2], s.Phase)
		if !allowed || step.State.String() != want {
			return fmt.Errorf("step %d shows %v; expected %s (allowed: %t)", k+1, step.State, want, allowed)
		}
		states, rules = append(states, s), append(rules, ruleOf(step))
	}
	if v.Lasso == nil {
		if last := states[len(states)-1]; p.invariant(&last) {
			return fmt.Errorf("%v is safe", last)
		}
		return nil
	}
	loop := append(rules[v.Lasso.Loop:], stutter)
	if v.Lasso.Back != nil {
		loop[len(loop)-1] = ruleOf(*v.Lasso.Back)
	}
	if !p.starves(states[v.Lasso.Loop], loop) {
		return fmt.Errorf("the loop %v from %v is no violation", loop, states[v.Lasso.Loop])
	}
	return nil
}

// TestRandomModels compares verdicts with runs on real values. Half of the models misuse their counter.
func TestRandomModels(t *testing.T) {
	slowtest.Skip(t)
	outcomes := map[string]int{}
	for seed := range uint64(*seeds) {
		p := generator{rand.New(rand.NewPCG(seed, 41)), seed%2 == 1}.program()
		r := check(t, p.model())
		outcome := string(r.Verdict)
		switch v := r.Violation(); {
		case r.Verdict == explorer.Holds:
			if found := p.violation(); found != "" {
				t.Errorf("seed %d: HOLDS, but there is %s", seed, found)
			}
		case v != nil:
			if err := p.genuine(v); err != nil {
				t.Errorf("seed %d: %v", seed, err)
			}
			if outcome = string(v.Kind); v.Lasso != nil && v.Lasso.Turns > 0 {
				outcome = "growing lasso"
			}
		}
		outcomes[outcome]++
	}
	t.Log(outcomes)
	for _, outcome := range []string{"holds", "incomplete", "safety", "liveness", "growing lasso"} {
		if outcomes[outcome] < *seeds/50 {
			t.Errorf("only %d models had the outcome %q", outcomes[outcome], outcome)
		}
	}
}
