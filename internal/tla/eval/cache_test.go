package eval_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// generator writes random formulas over three variables with values in 0..2, together with their meaning in Go.
type generator struct {
	*rand.Rand
	names int
}

// world gives values to variables, and to bound identifiers and parameters.
type world struct {
	cur, next [3]int
	bound     map[string]int
}

func (w world) with(name string, n int) world {
	bound := map[string]int{name: n}
	for k, v := range w.bound {
		bound[k] = v
	}
	w.bound = bound
	return w
}

// term is an integer expression, or a formula whose value is 0 or 1.
type term struct {
	text string
	at   func(world) int
}

func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (g *generator) name() string {
	g.names++
	return fmt.Sprint("n", g.names)
}

func variable(i int, primed bool) term {
	if primed {
		return term{"xyz"[i:i+1] + "'", func(w world) int { return w.next[i] }}
	}
	return term{"xyz"[i : i+1], func(w world) int { return w.cur[i] }}
}

func bound(name string) term { return term{name, func(w world) int { return w.bound[name] }} }

// number returns an expression with a value in 0..2, built from atoms.
func (g *generator) number(depth int, atoms []term) term {
	if depth == 0 {
		if n := g.IntN(12); n < 3 {
			return term{fmt.Sprint(n), func(world) int { return n }}
		}
		return atoms[g.IntN(len(atoms))]
	}
	a, n := g.number(g.IntN(depth), atoms), g.name()
	inside := append(slices.Clone(atoms), bound(n), bound(n))
	switch g.IntN(5) {
	case 0:
		b := g.number(depth-1, inside)
		return term{fmt.Sprintf("(LET %s == %s IN %s)", n, a.text, b.text),
			func(w world) int { return b.at(w.with(n, a.at(w))) }}
	case 1:
		p := g.condition(depth-1, inside)
		return term{fmt.Sprintf(`(Cardinality({%s \in 0..2 : %s}) %% 3)`, n, p.text),
			func(w world) int { return (p.at(w.with(n, 0)) + p.at(w.with(n, 1)) + p.at(w.with(n, 2))) % 3 }}
	case 2:
		b, f := g.number(depth-1, inside), g.name()
		text := "(LET RECURSIVE %[1]s(_) %[1]s(%[2]s) == IF %[2]s < 0 THEN 0 ELSE (%[1]s(%[2]s - 1) + %[3]s) %% 3 " +
			"IN %[1]s(%[4]s))"
		return term{fmt.Sprintf(text, f, n, b.text, a.text), func(w world) (sum int) {
			for i := range a.at(w) + 1 {
				sum += b.at(w.with(n, i))
			}
			return sum % 3
		}}
	case 3:
		b := g.number(depth-1, inside)
		return term{fmt.Sprintf(`[%s \in 0..2 |-> %s][%s]`, n, b.text, a.text),
			func(w world) int { return b.at(w.with(n, a.at(w))) }}
	}
	b := g.number(depth-1, atoms)
	return term{fmt.Sprintf("((%s + %s) %% 3)", a.text, b.text), func(w world) int { return (a.at(w) + b.at(w)) % 3 }}
}

func (g *generator) condition(depth int, atoms []term) term {
	if depth == 0 || g.IntN(4) == 0 {
		a, b := g.number(depth, atoms), g.number(0, atoms)
		return term{fmt.Sprintf("(%s <= %s)", a.text, b.text), func(w world) int { return bit(a.at(w) <= b.at(w)) }}
	}
	if g.IntN(3) == 0 {
		p, q := g.condition(depth-1, atoms), g.condition(depth-1, atoms)
		return term{fmt.Sprintf(`(%s \/ %s)`, p.text, q.text), func(w world) int { return p.at(w) | q.at(w) }}
	}
	n := g.name()
	inside := append(slices.Clone(atoms), bound(n), bound(n))
	p, q, exists := g.condition(0, inside), g.condition(depth-1, inside), g.IntN(2) == 0
	text := `(\A %s \in 0..3 : %s => %[1]s = 3 \/ %[3]s)`
	if exists {
		text = `(\E %s \in 0..3 : %s /\ %[1]s # 3 /\ %[3]s)`
	}
	return term{fmt.Sprintf(text, n, p.text, q.text), func(w world) int {
		for i := range 3 {
			if w := w.with(n, i); p.at(w) == 1 && q.at(w) == bit(exists) {
				return bit(exists)
			}
		}
		return bit(!exists)
	}}
}

// action returns a formula that assigns the variables from first on.
func (g *generator) action(first int, atoms []term) term {
	if first == 3 {
		if g.IntN(3) > 0 {
			return term{"TRUE", func(world) int { return 1 }}
		}
		return g.condition(1, atoms)
	}
	v, primed := variable(first, false), variable(first, true)
	keep := term{"UNCHANGED " + v.text, func(w world) int { return bit(v.at(w) == primed.at(w)) }}
	assign := func(atoms []term) term {
		e := g.number(g.IntN(3), atoms)
		return term{primed.text + " = " + e.text, func(w world) int { return bit(primed.at(w) == e.at(w)) }}
	}
	and := func(a, b term) term {
		return term{"(" + a.text + ` /\ ` + b.text + ")", func(w world) int { return a.at(w) & b.at(w) }}
	}
	var head term
	switch g.IntN(7) {
	case 0:
		head = and(g.condition(2, atoms), assign(atoms))
	case 1:
		head = and(assign(atoms), keep)
	case 2:
		head = and(keep, assign(atoms))
	case 3:
		n := g.name()
		inside := append(slices.Clone(atoms), bound(n))
		body := and(g.condition(1, inside), assign(inside))
		head = term{fmt.Sprintf(`(\E %s \in 0..2 : %s)`, n, body.text),
			func(w world) int { return body.at(w.with(n, 0)) | body.at(w.with(n, 1)) | body.at(w.with(n, 2)) }}
	case 4:
		a := assign(atoms)
		head = term{"(" + a.text + ` \/ ` + keep.text + ")", func(w world) int { return a.at(w) | keep.at(w) }}
	default:
		head = keep
	}
	if g.IntN(3) == 0 {
		atoms = append(slices.Clone(atoms), primed)
	}
	return and(head, g.action(first+1, atoms))
}

// With and without caches, random actions have the same successors, and those are the ones that their meaning gives.
func TestRandomActions(t *testing.T) {
	state := func(i int) [3]int { return [3]int{i / 9, i / 3 % 3, i % 3} }
	values := func(s [3]int) eval.State { return ints(int64(s[0]), int64(s[1]), int64(s[2])) }
	for seed := range uint64(100) {
		g := &generator{Rand: rand.New(rand.NewPCG(seed, 39))}
		atoms := []term{variable(g.IntN(3), false), variable(g.IntN(3), false)}
		next, inv := g.action(0, atoms), g.condition(3, atoms)
		text := "VARIABLES x, y, z\nNext == " + next.text + "\nInv == " + inv.text + "\nCan == ENABLED Next"
		cached, plain := load(t, text, eval.Options{Table: value.NewTable()}), load(t, text, eval.Options{NoCache: true})
		a, b, invariant, can := cached.actions(), plain.actions(), cached.expr("Inv"), cached.expr("Can")
		for _, i := range g.Perm(27) {
			cur := values(state(i))
			got, err := cached.successors(a, cur)
			cached.must(err)
			uncached, err := plain.successors(b, cur)
			plain.must(err)
			var want []string
			for j := range 27 {
				if next.at(world{cur: state(i), next: state(j)}) == 1 {
					want = append(want, show(values(state(j))))
				}
			}
			holds, err := cached.Holds(invariant, cur, nil)
			cached.must(err)
			enabled, err := cached.Holds(can, cur, nil)
			cached.must(err)
			if got != uncached || !slices.Equal(slices.Compact(strings.Fields(got)), want) ||
				bit(holds) != inv.at(world{cur: state(i)}) || enabled != (want != nil) {
				t.Fatalf("seed %d, state %s:\n%s\ncached %s\nuncached %s\nwant %s\nInv %v, Can %v",
					seed, show(cur), text, got, uncached, want, holds, enabled)
			}
		}
	}
}
