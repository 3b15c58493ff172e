package infer

import (
	"fmt"
	"slices"
	"strings"
)

// A Lemma says: for all values of the first Universal variables, if all of If hold, then one of Then holds. An empty
// If is true and an empty Then is false.
type Lemma struct {
	Vars      []int // the sort of each variable; those from Universal on are bound by a literal
	Universal int
	If, Then  []Literal
}

// A Kind is the form of a literal.
type Kind uint8

// The kinds of literal.
const (
	Atom     Kind = iota // Predicates[Pred] holds of the variables Args
	Equal                // Args[0] = Args[1]
	Less                 // Args[0] < Args[1], in an ordered sort
	Exists               // for some value of Var, all of Body hold
	Forall               // for every value of Var, one of Body holds
	Majority             // for more than half of the values of Var, all of Body hold
)

// A Literal is a formula about the variables of a lemma, or its negation.
type Literal struct {
	Kind Kind
	Not  bool
	Pred int
	Args []int // positions in Lemma.Vars
	Var  int   // position in Lemma.Vars
	Body []Literal
}

// Holds evaluates the lemma in a state. It calls only the predicates that Predicates lists, and is safe for
// concurrent use if they are.
func (l Lemma) Holds(p *Problem, s State) bool { return l.Witness(p, s) == nil }

// Witness returns values of the universal variables for which the lemma is false in s, or nil if it holds.
func (l Lemma) Witness(p *Problem, s State) []int {
	buffer := make([]int, len(l.Vars)+maxParams)
	e := evaluation{p, s, l.Vars, buffer[:len(l.Vars)], buffer[len(l.Vars):]}
	env := e.env[:l.Universal]
	for _, sort := range l.Vars[:l.Universal] {
		if p.Sorts[sort].Size == 0 {
			return nil
		}
	}
	for {
		if e.all(l.If) && !e.some(l.Then) {
			return env
		}
		if !advance(env, l.Vars, p.Sorts) {
			return nil
		}
	}
}

const maxParams = 8

// advance steps to the next tuple of elements of the given sorts, and reports whether there is one.
func advance(tuple, of []int, sorts []Sort) bool {
	for k := len(tuple) - 1; k >= 0; k-- {
		if tuple[k]++; tuple[k] < sorts[of[k]].Size {
			return true
		}
		tuple[k] = 0
	}
	return false
}

type evaluation struct {
	p               *Problem
	s               State
	vars, env, args []int
}

func (e *evaluation) all(body []Literal) bool {
	for k := range body {
		if !e.holds(&body[k]) {
			return false
		}
	}
	return true
}

func (e *evaluation) some(body []Literal) bool {
	for k := range body {
		if e.holds(&body[k]) {
			return true
		}
	}
	return false
}

func (e *evaluation) holds(x *Literal) bool {
	switch x.Kind {
	case Atom:
		for k, v := range x.Args {
			e.args[k] = e.env[v]
		}
		return e.p.Predicates[x.Pred].Holds(e.s, e.args[:len(x.Args)]) != x.Not
	case Equal:
		return (e.env[x.Args[0]] == e.env[x.Args[1]]) != x.Not
	case Less:
		return (e.env[x.Args[0]] < e.env[x.Args[1]]) != x.Not
	}
	size, count := e.p.Sorts[e.vars[x.Var]].Size, 0
	for e.env[x.Var] = 0; e.env[x.Var] < size; e.env[x.Var]++ {
		if x.Kind == Forall && e.some(x.Body) || x.Kind != Forall && e.all(x.Body) {
			count++
		}
	}
	return (count >= threshold(x.Kind, size)) != x.Not
}

// threshold returns for how many of size values the body of a quantifier must hold.
func threshold(kind Kind, size int) int {
	switch kind {
	case Forall:
		return size
	case Majority:
		return size/2 + 1
	}
	return 1
}

// Predicates returns the positions of the predicates that the lemma mentions, in ascending order.
func (l Lemma) Predicates() []int {
	var used []int
	visit(slices.Concat(l.If, l.Then), func(x *Literal) {
		if x.Kind == Atom {
			used = append(used, x.Pred)
		}
	})
	slices.Sort(used)
	return slices.Compact(used)
}

func visit(body []Literal, f func(*Literal)) {
	for k := range body {
		f(&body[k])
		visit(body[k].Body, f)
	}
}

// Format writes the lemma in a neutral notation, for tests and debugging.
func (l Lemma) Format(p *Problem) string {
	name := func(v int) string { return fmt.Sprint(p.Sorts[l.Vars[v]].Name, v) }
	var list func(body []Literal, separator string) string
	list = func(body []Literal, separator string) string {
		var parts []string
		for _, x := range body {
			var args []string
			for _, v := range x.Args {
				args = append(args, name(v))
			}
			var text string
			switch x.Kind {
			case Atom:
				text = p.Predicates[x.Pred].Name + "(" + strings.Join(args, ",") + ")"
			case Equal:
				text = "(" + args[0] + "=" + args[1] + ")"
			case Less:
				text = "(" + args[0] + "<" + args[1] + ")"
			case Exists:
				text = "(some " + name(x.Var) + ": " + list(x.Body, " & ") + ")"
			case Forall:
				text = "(all " + name(x.Var) + ": " + list(x.Body, " | ") + ")"
			case Majority:
				text = "(most " + name(x.Var) + ": " + list(x.Body, " & ") + ")"
			}
			if x.Not {
				text = "!" + text
			}
			parts = append(parts, text)
		}
		return strings.Join(parts, separator)
	}
	return list(l.If, " & ") + " => " + list(l.Then, " | ")
}
