package smt

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A solver instantiates a universal quantifier where a term matches a pattern. Its own patterns fail on nested
// quantifiers and on variables that occur only in comparisons, such as the ballots below a ballot. This file rewrites a
// formula to an equisatisfiable one with patterns. A variable that no term covers matches every witness of an
// existential quantifier: those are marked with a predicate that occurs nowhere else, and may be read as true.

// node is a parsed term. A quantifier has vars and one argument.
type node struct {
	op   string
	vars []leaf
	args []*node
}

func (n *node) term() term {
	args := make([]term, len(n.args))
	for i, a := range n.args {
		args[i] = a.term()
	}
	if n.vars != nil {
		return quantified(n.op, n.vars, args[0])
	}
	if n.op == "" {
		return "(" + app("", args...)[2:]
	}
	return app(n.op, args...)
}

// parser reads terms, and gives every bound variable a name of its own.
type parser struct {
	tokens []string
	serial int
}

func (p *parser) next() string {
	token := p.tokens[0]
	p.tokens = p.tokens[1:]
	return token
}

func (p *parser) parse(x term) *node {
	p.tokens = strings.Fields(strings.NewReplacer("(", " ( ", ")", " ) ").Replace(string(x)))
	return p.node(map[string]string{})
}

func (p *parser) node(names map[string]string) *node {
	if token := p.next(); token != "(" {
		if name, isBound := names[token]; isBound {
			token = name
		}
		return &node{op: token}
	}
	n := &node{}
	if p.tokens[0] != "(" {
		n.op = p.next()
	}
	if n.op == "exists" || n.op == "forall" {
		names = maps.Clone(names)
		for p.next(); p.next() == "("; p.next() {
			p.serial++
			name, own := p.next(), "?"+strconv.Itoa(p.serial)+"?"
			names[name], n.vars = own, append(n.vars, leaf{term(own), p.next()})
		}
	}
	for p.tokens[0] != ")" {
		n.args = append(n.args, p.node(names))
	}
	p.next()
	return n
}

var duals = map[string]string{"and": "or", "or": "and", "exists": "forall", "forall": "exists"}

// normal returns n, or its negation, with negations moved inwards and neighbouring quantifiers of a kind merged.
func (n *node) normal(negated bool) *node {
	op := n.op
	switch {
	case op == "not":
		return n.args[0].normal(!negated)
	case op == "forall" && n.args[0].op == "!" && !negated:
		n.args[0].args[0] = n.args[0].args[0].normal(false)
		return n
	case duals[op] == "" || n.args[0].op == "!":
		if negated {
			return &node{op: "not", args: []*node{n}}
		}
		return n
	case negated:
		op = duals[op]
	}
	out := &node{op: op, vars: slices.Clone(n.vars)}
	for _, a := range n.args {
		if a = a.normal(negated); a.op == op && a.vars == nil {
			out.args = append(out.args, a.args...)
		} else {
			out.args = append(out.args, a)
		}
	}
	if out.vars != nil {
		out.args[0] = absorb(out, out.args[0])
	}
	return out
}

// absorb moves to q the variables of the quantifiers of its kind among the disjuncts of a universal quantifier's body,
// or the conjuncts of an existential one's.
func absorb(q, n *node) *node {
	switch {
	case n.op == q.op && n.args[0].op != "!":
		q.vars = append(q.vars, n.vars...)
		return n.args[0]
	case n.op == "or" && q.op == "forall" || n.op == "and" && q.op == "exists":
		for i, a := range n.args {
			n.args[i] = absorb(q, a)
		}
	}
	return n
}

func (t *translator) marked(v leaf) term { return t.call("mark!"+v.sort, []leaf{v}, boolSort) }

// guide writes a formula in normal form with patterns and marks.
func (t *translator) guide(n *node) term {
	if duals[n.op] == "" {
		return n.term()
	}
	if own := n.args[0]; own.op == "!" { // an axiom that has its pattern
		return quantified(n.op, n.vars, app("!", t.guide(own.args[0]), ":pattern", own.args[2].term()))
	}
	args := make([]term, len(n.args))
	for i, a := range n.args {
		args[i] = t.guide(a)
	}
	vars := occurring(n.vars, args[0])
	switch {
	case n.vars == nil:
		return app(n.op, args...)
	case len(vars) == 0:
		return args[0]
	case n.op == "exists":
		for _, v := range vars {
			args = append(args, t.marked(v))
		}
		return quantified(n.op, vars, app("and", args...))
	}
	for _, p := range t.patterns(vars, n.args[0]) {
		args = append(args, ":pattern", p)
	}
	return quantified(n.op, vars, app("!", args...))
}

// patterns returns lists of terms of a body, each of which mentions all the variables.
func (t *translator) patterns(vars []leaf, body *node) (list []term) {
	var candidates []term
	var visit func(n *node, inner []leaf) (matchable bool)
	visit = func(n *node, inner []leaf) bool {
		if len(n.args) == 0 {
			return !slices.ContainsFunc(inner, func(v leaf) bool { return string(v.term) == n.op })
		}
		matchable, before := t.symbols[n.op] != nil, len(candidates)
		for _, a := range n.args {
			matchable = visit(a, slices.Concat(inner, n.vars)) && matchable
		}
		if !matchable {
			return false
		}
		x := n.term()
		covered := len(occurring(vars, x))
		if covered > 0 && !slices.Contains(candidates, x) &&
			!slices.ContainsFunc(candidates[before:], func(y term) bool { return len(occurring(vars, y)) == covered }) {
			candidates = append(candidates, x)
		}
		return true
	}
	visit(body, nil)
	count := func(x term) int { return len(occurring(vars, x)) }
	slices.SortStableFunc(candidates, func(a, b term) int { return count(b) - count(a) })
	marks := make([]term, len(vars))
	for i, v := range vars {
		marks[i] = t.marked(v)
	}
	for i, first := range slices.Concat(candidates, marks[:1]) {
		whole := count(first) == len(vars)
		if i > 0 && !whole && (i >= 4 || i == len(candidates) || count(candidates[0]) == len(vars)) {
			break
		}
		parts := []string{string(first)}
		for _, x := range slices.Concat(candidates, marks) {
			if sofar := term(strings.Join(parts, " ")); count(sofar+x) > count(sofar) {
				parts = append(parts, string(x))
			}
		}
		slices.Sort(parts)
		if p := term("(" + strings.Join(parts, " ") + ")"); !slices.Contains(list, p) {
			list = append(list, p)
		}
	}
	return list
}
