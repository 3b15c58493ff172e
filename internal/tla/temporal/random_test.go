package temporal_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// This file generates small specifications together with their meaning, which follows the definitions of TLA+ and
// uses nothing of the product.

type state struct{ x, y int }

func (s state) String() string { return fmt.Sprintf("<<%d, %d>>", s.x, s.y) }

// universe holds every state that an action may lead to.
var universe = []state{{0, 0}, {1, 0}, {2, 0}, {0, 1}, {1, 1}, {2, 1}}

// lasso is a behaviour whose states from loop on repeat forever.
type lasso struct {
	states []state
	loop   int
}

func (l lasso) after(k int) int {
	if k+1 == len(l.states) {
		return l.loop
	}
	return k + 1
}

type action struct {
	text string
	is   func(s, t state) bool
}

type subscript struct {
	text    string
	changes func(s, t state) bool
}

var subscripts = []subscript{
	{"vars", func(s, t state) bool { return s != t }},
	{"<<y, x>>", func(s, t state) bool { return s != t }},
	{"x", func(s, t state) bool { return s.x != t.x }},
	{"(x + y)", func(s, t state) bool { return s.x+s.y != t.x+t.y }},
}

// formula is true or false at each position of a lasso.
type formula struct {
	text string
	at   func(l lasso, k int) bool
}

func not(f formula) formula {
	return formula{"~(" + f.text + ")", func(l lasso, k int) bool { return !f.at(l, k) }}
}

func always(f formula) formula {
	return formula{"[](" + f.text + ")", func(l lasso, k int) bool {
		for j := min(k, l.loop); j < len(l.states); j++ {
			if !f.at(l, j) {
				return false
			}
		}
		return true
	}}
}

func eventually(f formula) formula { return formula{"<>(" + f.text + ")", not(always(not(f))).at} }

func binary(f formula, op string, g formula) formula {
	text := "(" + f.text + ") " + op + " (" + g.text + ")"
	if op == "~>" {
		return formula{text, always(binary(f, "=>", eventually(g))).at}
	}
	return formula{text, func(l lasso, k int) bool {
		switch p := f.at(l, k); op {
		case `/\`:
			return p && g.at(l, k)
		case `\/`:
			return p || g.at(l, k)
		case "=>":
			return !p || g.at(l, k)
		default:
			return p == g.at(l, k)
		}
	}}
}

func ofState(text string, is func(state) bool) formula {
	return formula{text, func(l lasso, k int) bool { return is(l.states[k]) }}
}

func ofStep(text string, is func(s, t state) bool) formula {
	return formula{text, func(l lasso, k int) bool { return is(l.states[k], l.states[l.after(k)]) }}
}

func fairness(text string, strong bool, enabled, taken formula) formula {
	premise := eventually(always(enabled))
	if strong {
		premise = always(eventually(enabled))
	}
	return formula{text, binary(premise, "=>", always(eventually(taken))).at}
}

// sample is a specification with a property.
type sample struct {
	*rand.Rand
	states   []state
	initial  []state
	actions  []action // the first two make up Next
	abstract [][2]int // the steps of z in module Abstract, where z is x + y
	excluded state    // by the constraint
	assumed  []formula
	property formula
	defs     []string
}

func pick[T any](r *sample, from ...T) T { return from[r.IntN(len(from))] }

func set[T any](elements []T) string {
	var texts []string
	for _, e := range elements {
		texts = append(texts, fmt.Sprint(e))
	}
	return "{" + strings.Join(texts, ", ") + "}"
}

func newSample(seed uint64) *sample {
	r := &sample{Rand: rand.New(rand.NewPCG(seed, 39)), excluded: state{9, 9}}
	for _, k := range r.Perm(len(universe))[:3+r.IntN(2)] {
		r.states = append(r.states, universe[k])
	}
	if r.initial = r.states[:1+r.IntN(2)]; r.IntN(4) == 0 {
		r.excluded = r.states[2]
	}
	for _, name := range []string{"A", "B", "C"} {
		r.define(name)
	}
	a, b, from, to := r.actions[0], r.actions[1], r.IntN(3), r.IntN(3)
	r.actions = append(r.actions,
		action{"Next", func(s, t state) bool { return a.is(s, t) || b.is(s, t) }},
		action{`A /\ x' >= x`, func(s, t state) bool { return a.is(s, t) && t.x >= s.x }},
		action{ // y' is not determined
			fmt.Sprintf(`x = %d /\ x' = %d`, from, to), func(s, t state) bool { return s.x == from && t.x == to },
		})
	for range 4 {
		r.abstract = append(r.abstract, [2]int{r.IntN(4), r.IntN(4)})
	}
	for range r.IntN(4) {
		r.assumed = append(r.assumed, r.assumption())
	}
	if r.property = r.common(); r.IntN(2) == 0 {
		r.property = not(not(r.temporal(2))) // the negations keep it from being split into safety properties
	}
	return r
}

func (r *sample) define(name string) {
	var steps [][2]state
	var texts []string
	for range 1 + r.IntN(4) {
		s, t := pick(r, r.states...), pick(r, r.states...)
		steps, texts = append(steps, [2]state{s, t}), append(texts, fmt.Sprintf("<<%v, %v>>", s, t))
	}
	r.defs = append(r.defs,
		fmt.Sprintf(`%s == \E p \in %s : vars = p[1] /\ x' = p[2][1] /\ y' = p[2][2]`, name, set(texts)))
	r.actions = append(r.actions, action{name, func(s, t state) bool { return slices.Contains(steps, [2]state{s, t}) }})
}

func (r *sample) predicate() formula {
	some := []state{pick(r, r.states...), pick(r, r.states...)}
	return ofState(`vars \in `+set(some), func(s state) bool { return slices.Contains(some, s) })
}

// angle returns an action and a subscript.
func (r *sample) angle() (action, subscript) {
	a := pick(r, r.actions...)
	if strings.HasPrefix(a.text, "x") {
		return a, subscripts[2]
	}
	return a, pick(r, subscripts...)
}

func fair(strong bool, a action, v subscript) formula {
	taken := func(s, t state) bool { return a.is(s, t) && v.changes(s, t) }
	enabled := func(s state) bool { return slices.ContainsFunc(universe, func(t state) bool { return taken(s, t) }) }
	text := map[bool]string{false: "WF_", true: "SF_"}[strong] + v.text + "(" + a.text + ")"
	return fairness(text, strong, ofState("", enabled), ofStep("", taken))
}

func (r *sample) fair() formula {
	a, v := r.angle()
	return fair(r.IntN(3) == 0, a, v)
}

// mapped returns the fairness of module Abstract.
func (r *sample) mapped() formula {
	step := func(from, to int) bool { return from != to && slices.Contains(r.abstract, [2]int{from, to}) }
	enabled := ofState("", func(s state) bool {
		return slices.ContainsFunc([]int{0, 1, 2, 3}, func(to int) bool { return step(s.x+s.y, to) })
	})
	name := pick(r, "I!Weak", "I!Strong")
	return fairness(name, name == "I!Strong", enabled, ofStep("", func(s, t state) bool { return step(s.x+s.y, t.x+t.y) }))
}

// quantified returns \A or \E over the values of x.
func (r *sample) quantified(op string, body func(i int, name string) formula) formula {
	name := fmt.Sprint("i", r.Uint32())
	text := map[string]string{`/\`: `\A `, `\/`: `\E `}[op] + name + ` \in 0..2 : ` + body(0, name).text
	return formula{"(" + text + ")", binary(body(0, name), op, binary(body(1, name), op, body(2, name))).at}
}

func (r *sample) assumption() formula {
	switch r.IntN(10) {
	case 0:
		return r.recurrence()
	case 1:
		a, strong := pick(r, r.actions[:4]...), r.IntN(2) == 0
		return r.quantified(`/\`, func(i int, name string) formula {
			only := action{a.text + ` /\ x' = ` + name, func(s, t state) bool { return a.is(s, t) && t.x == i }}
			return fair(strong, only, subscripts[0])
		})
	case 2:
		return binary(r.predicate(), "~>", r.predicate())
	case 3, 4:
		return fair(r.IntN(2) == 0, pick(r, r.actions[0], r.actions[1], r.actions[3]), subscripts[0])
	}
	return r.fair()
}

// recurrence returns a formula []<>F or <>[]F.
func (r *sample) recurrence() formula {
	a, v := r.angle()
	angle := ofStep("<<"+a.text+">>_"+v.text, func(s, t state) bool { return a.is(s, t) && v.changes(s, t) })
	square := ofStep("["+a.text+"]_"+v.text, func(s, t state) bool { return a.is(s, t) || !v.changes(s, t) })
	return pick(r,
		always(eventually(r.predicate())), eventually(always(r.predicate())),
		formula{"[]<>" + angle.text, always(eventually(angle)).at},
		formula{"<>[]" + square.text, eventually(always(square)).at})
}

// common returns a liveness property of a form that TLC checks.
func (r *sample) common() formula {
	goal := r.predicate()
	each := r.quantified(pick(r, `/\`, `\/`), func(i int, name string) formula {
		return binary(ofState("x = "+name, func(s state) bool { return s.x == i }), "~>", goal)
	})
	return pick(r, eventually(goal), binary(r.predicate(), "~>", goal), r.recurrence(), r.fair(), r.mapped(), each,
		binary(r.fair(), "=>", r.recurrence()))
}

func (r *sample) temporal(depth int) formula {
	if depth == 0 {
		a, v := r.angle()
		square := ofStep("", func(s, t state) bool { return a.is(s, t) || !v.changes(s, t) })
		angle := ofStep("", func(s, t state) bool { return a.is(s, t) && v.changes(s, t) })
		return pick(r, r.common(), r.common(), always(r.predicate()),
			formula{"[][" + a.text + "]_" + v.text, always(square).at},
			formula{"<><<" + a.text + ">>_" + v.text, eventually(angle).at})
	}
	f, g, p := r.temporal(r.IntN(depth)), r.temporal(depth-1), r.predicate()
	conditional := binary(binary(p, `/\`, f), `\/`, binary(not(p), `/\`, g))
	conditional.text = "IF " + p.text + " THEN (" + f.text + ") ELSE (" + g.text + ")"
	op := pick(r, `/\`, `\/`, "=>", "<=>", "~>")
	return pick(r, not(g), always(g), eventually(g), binary(f, op, g), binary(p, op, g), conditional)
}

// files returns the modules and the configuration.
func (r *sample) files() map[string]string {
	spec := "Init /\\ [][Next]_vars"
	for _, f := range r.assumed {
		spec += ` /\ (` + f.text + ")"
	}
	var steps []string
	for _, s := range r.abstract {
		steps = append(steps, fmt.Sprintf(`(z = %d /\ z' = %d)`, s[0], s[1]))
	}
	return map[string]string{
		"Abstract.tla": module("Abstract", "VARIABLE z", "Step == "+strings.Join(steps, ` \/ `),
			"Weak == WF_z(Step)", "Strong == SF_z(Step)"),
		"M.tla": module("M", "VARIABLES x, y", "vars == <<x, y>>", "I == INSTANCE Abstract WITH z <- x + y",
			strings.Join(r.defs, "\n"), `Next == A \/ B`, `Init == \E p \in `+set(r.initial)+` : x = p[1] /\ y = p[2]`,
			fmt.Sprint("Within == vars # ", r.excluded), "Spec == "+spec, "P == "+r.property.text),
		"M.cfg": "SPECIFICATION Spec\nPROPERTY P\nCONSTRAINT Within\nCHECK_DEADLOCK FALSE\n",
	}
}

func (r *sample) step(s, t state) bool { return s == t || r.actions[3].is(s, t) && t != r.excluded }

// allows reports whether a lasso is a behaviour of the specification within the constraint.
func (r *sample) allows(l lasso) bool {
	for k, s := range l.states {
		if !r.step(s, l.states[l.after(k)]) {
			return false
		}
	}
	return slices.Contains(r.initial, l.states[0]) &&
		!slices.ContainsFunc(r.assumed, func(f formula) bool { return !f.at(l, 0) })
}

// search tries all lassos of at most n states.
func (r *sample) search(n int) (allowed, violated bool) {
	var walk func(states []state)
	walk = func(states []state) {
		for loop := range states {
			if l := (lasso{states, loop}); !violated && r.allows(l) {
				allowed, violated = true, !r.property.at(l, 0)
			}
		}
		for _, t := range r.states {
			if len(states) < n && !violated && r.step(states[len(states)-1], t) {
				walk(append(states, t))
			}
		}
	}
	for _, s := range r.initial {
		walk([]state{s})
	}
	return allowed, violated
}
