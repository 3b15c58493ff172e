package pluscal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// rewrite makes the changes that the translator makes to the tree before it computes the checksum.
func (a *algorithm) rewrite() {
	units := slices.Concat(a.processes, a.procedures, []*unit{&a.unit})
	for _, u := range units {
		a.addLabels(u, u.body, "it is the first of its process, procedure or algorithm", false, nil)
		findLabels(u.body)
	}
	a.checkNames(units)
	a.rename()
	if a.processes != nil {
		a.closeCalls()
	}
	a.findPitfalls(units)
	for _, u := range units {
		j := &jumps{algorithm: a, of: u}
		if slices.Contains(a.procedures, u) {
			j.groups(u.body, "Error")
		} else {
			j.groups(u.body, "Done")
		}
	}
}

func walk(body []*stmt, visit func(*stmt)) {
	for _, s := range body {
		visit(s)
		for _, b := range s.blocks {
			walk(b, visit)
		}
	}
}

func names(lists ...[]binding) (all []string) {
	for _, b := range slices.Concat(lists...) {
		all = append(all, b.name)
	}
	return all
}

// findLabels sets split, and reports whether the statements have a label.
func findLabels(body []*stmt) (found bool) {
	for _, s := range body {
		inside := false
		for _, b := range s.blocks {
			inside = findLabels(b) || inside
		}
		for _, b := range s.blocks {
			if inside || s.kind == "while" {
				s.split = append(s.split, nextLabel(b, 0))
			}
		}
		found = found || inside || s.label != ""
	}
	return found
}

// nextLabel returns the position of the first labelled statement at or after a position, or the end.
func nextLabel(body []*stmt, from int) int {
	for from < len(body) && body[from].label == "" {
		from++
	}
	return from
}

// The classes of names, in the order in which they are renamed.
const (
	ofGlobal = iota
	ofLabel
	ofProcedure
	ofProcess
	ofProcessVariable
	ofProcedureVariable
	ofParameter
)

// rename makes all names distinct, by adding more and more of the name of their process or procedure.
func (a *algorithm) rename() {
	type symbol struct {
		class       int
		name, scope string
	}
	var symbols []symbol
	uses, renamed := map[string]int{}, map[symbol]string{}
	declare := func(class int, scope string, names ...string) {
		for _, name := range names {
			symbols = append(symbols, symbol{class, name, scope})
			uses[name]++
		}
	}
	each := func(visit func(u *unit, scope string, class, ofVariable int)) {
		for _, u := range a.procedures {
			visit(u, u.name, ofProcedure, ofProcedureVariable)
		}
		for _, u := range a.processes {
			visit(u, u.name, ofProcess, ofProcessVariable)
		}
		visit(&a.unit, "", ofGlobal, ofGlobal)
	}
	declare(ofGlobal, "", "pc")
	if a.procedures != nil {
		declare(ofGlobal, "", "stack")
	}
	each(func(u *unit, scope string, class, ofVariable int) {
		declare(class, "", scope)
		declare(ofVariable, scope, names(u.vars)...)
		declare(ofParameter, scope, names(u.params)...)
		walk(u.body, func(s *stmt) { declare(ofLabel, scope, strings.Fields(s.label)...) })
	})
	sorting.StableFunc(symbols, func(x, y symbol) int { return x.class - y.class })
	for _, s := range symbols {
		name, suffix := s.name, "_"+s.scope
		for k := 0; s.class != ofGlobal && uses[name] > 1; k++ {
			if k == len(suffix) {
				suffix += fmt.Sprint(s.class)
			}
			uses[name]--
			name += suffix[k : k+1]
			uses[name]++
			renamed[s] = name
		}
	}
	each(func(u *unit, scope string, class, ofVariable int) {
		fix := func(name *string, class int, scope string) {
			*name = cmp.Or(renamed[symbol{class, *name, scope}], *name)
		}
		by := map[string]expr{}
		for s, name := range renamed {
			if s.scope == scope && (s.class == ofVariable || s.class == ofParameter) {
				by[s.name] = written(name)
			}
		}
		bindings := func(list []binding) {
			for k := range list {
				b := &list[k]
				fix(&b.name, ofVariable, scope)
				fix(&b.name, ofParameter, scope)
				b.sub, b.val = b.sub.substitute(by), b.val.substitute(by)
			}
		}
		bindings(u.vars)
		bindings(u.params)
		walk(u.body, func(s *stmt) {
			fix(&s.label, ofLabel, scope)
			if s.kind == "goto" {
				fix(&s.name, ofLabel, scope)
			} else if s.kind != "with" {
				fix(&s.name, ofProcedure, "")
			}
			bindings(s.targets)
			for k, e := range s.exprs {
				s.exprs[k] = e.substitute(by)
			}
		})
		for _, list := range [][]string{u.plus, u.minus} {
			for k := range list {
				fix(&list[k], ofLabel, scope)
			}
		}
		fix(&u.name, class, "")
	})
}

func (a *algorithm) procedure(name string) *unit {
	k := slices.IndexFunc(a.procedures, func(p *unit) bool { return p.name == name })
	if k < 0 {
		return nil
	}
	return a.procedures[k]
}

// closeCalls adds the procedures that are called indirectly.
func (a *algorithm) closeCalls() {
	extend := func(u *unit) {
		for k := 0; k < len(u.calls); k++ {
			c := a.procedure(u.calls[k])
			for _, p := range a.procedures {
				if c != nil && slices.Contains(c.calls, p.name) && !slices.Contains(u.calls, p.name) {
					u.calls = append(u.calls, p.name)
				}
			}
		}
	}
	for _, u := range a.procedures {
		extend(u)
		u.calls = slices.DeleteFunc(u.calls, func(name string) bool { return a.procedure(name) == nil })
		slices.SortFunc(u.calls, func(x, y string) int {
			return slices.Index(a.procedures, a.procedure(x)) - slices.Index(a.procedures, a.procedure(y))
		})
	}
	for _, u := range a.processes {
		extend(u)
	}
}

// jumps turns the control flow of a unit into assignments. The translator does that on a copy of the statements of a
// step, but in place in the blocks inside them.
type jumps struct {
	*algorithm
	of          *unit
	unreachable bool // no code is generated, which leaves assignments in their order
}

// groups rewrites statements of which the first has a label. They are followed by the label next.
func (j *jumps) groups(body []*stmt, next string) {
	for len(body) > 0 {
		n := nextLabel(body, 1)
		code, out := body[:n], &step{label: body[0].label, pos: body[0].labelAt}
		body = body[n:]
		if !j.unreachable {
			j.of.steps = append(j.of.steps, out)
		}
		loop, after := code[0], labelOr(body, next)
		if loop.kind != "while" {
			out.body = j.closed(code, after)
			continue
		}
		out.body = j.branch(loop, 0, loop.label)
		if test := joined(loop.exprs[0]); test == "TRUE" || test == "(TRUE)" {
			(&jumps{j.algorithm, j.of, true}).last(code[1:], after)
		} else {
			out.body = []*stmt{{kind: "if", exprs: loop.exprs, blocks: [][]*stmt{out.body, j.closed(code[1:], after)}}}
		}
	}
}

func labelOr(body []*stmt, next string) string {
	if len(body) > 0 {
		return body[0].label
	}
	return next
}

func joined(e expr) (text string) {
	for _, t := range e.flat() {
		text += t.text
	}
	return text
}

func (j *jumps) sortTargets(body []*stmt) {
	if j.unreachable {
		return
	}
	for _, s := range body {
		sorting.StableFunc(s.targets, func(x, y binding) int { return strings.Compare(x.name, y.name) })
		for _, b := range s.blocks {
			if s.split == nil { // branch takes care of the others
				j.sortTargets(b)
			}
		}
	}
}

// branch rewrites a block that may have labels, and returns its statements before the first label.
func (j *jumps) branch(s *stmt, k int, next string) []*stmt {
	first, rest := s.blocks[k][:s.split[k]], s.blocks[k][s.split[k]:]
	j.groups(rest, next)
	return j.closed(first, labelOr(rest, next))
}

// closed returns a copy of some statements in which every path ends with a jump.
func (j *jumps) closed(body []*stmt, next string) []*stmt {
	j.sortTargets(body)
	body, open := j.last(body, next)
	if open {
		body = append(body, jump(next))
	}
	return body
}

// last returns a copy of some statements in which the last one is rewritten, and whether they still lack a jump.
func (j *jumps) last(body []*stmt, next string) (out []*stmt, open bool) {
	if len(body) == 0 {
		return nil, true
	}
	s, out := body[len(body)-1], slices.Clone(body[:len(body)-1])
	switch {
	case s.split != nil:
		plain := &stmt{kind: s.kind, exprs: s.exprs, name: s.name, in: s.in, pos: s.pos}
		for k, b := range s.blocks {
			first := j.branch(s, k, next)
			plain.blocks = append(plain.blocks, first)
			if s.split[k] > 0 { // an empty block is replaced, not changed
				s.blocks[k], s.split[k] = slices.Concat(first, b[s.split[k]:]), len(first)
			}
		}
		return append(out, plain), false
	case s.blocks != nil:
		lacks := make([]bool, len(s.blocks))
		for k, b := range s.blocks {
			s.blocks[k], lacks[k] = j.last(b, next)
		}
		open = !slices.Contains(lacks, false)
		for k := range s.blocks {
			if lacks[k] && !open {
				s.blocks[k] = append(s.blocks[k], jump(next))
			}
		}
		return append(out, s), open
	case s.kind == "goto":
		return append(out, jump(s.name)), false
	case s.kind == "return":
		for _, name := range append([]string{"pc"}, names(j.of.vars, j.of.params)...) {
			out = append(out, assign(restored(name)))
			out[len(out)-1].pos = s.pos
		}
		return append(out, assign(framed("stack", "Tail(stack)"))), false
	case strings.HasPrefix(s.kind, "call"):
		return append(out, j.call(s, cmp.Or(s.after, next))...), false
	}
	return append(out, s), true
}

func assign(targets ...binding) *stmt { return &stmt{kind: ":=", targets: targets} }
func jump(label string) *stmt         { return assign(binding{name: "pc", val: written(`"` + label + `"`)}) }
func restored(name string) binding    { return framed(name, "Head(stack)."+name) }
func framed(name, val string) binding { return binding{name: name, val: written(val), ofStack: true} }

func (j *jumps) call(s *stmt, next string) []*stmt {
	to := j.procedure(s.name)
	require(to != nil, s.pos, "there is no procedure %s", s.name)
	require(len(to.params) == len(s.exprs), s.pos, wrongArguments, s.name, len(to.params), len(s.exprs))
	var targets []binding
	pc, below, tail := `"`+next+`"`, "stack", s.kind == "callReturn"
	if tail {
		pc, below = "Head(stack).pc", "Tail(stack)"
	}
	if !tail || to != j.of {
		frame := `<<[procedure |-> "` + to.name + "\",\npc |-> " + pc
		for _, name := range names(to.vars, to.params) {
			frame += ",\n" + name + " |-> " + name
		}
		targets = append(targets, framed("stack", frame+"]>>\n\\o "+below))
		for _, name := range names(j.of.vars) {
			if tail {
				targets = append(targets, restored(name))
			}
		}
		for _, name := range names(j.of.params) {
			if tail && j.repair {
				targets = append(targets, restored(name))
			}
		}
	}
	for k, p := range to.params {
		targets = append(targets, binding{name: p.name, val: s.exprs[k]})
	}
	out := []*stmt{assign(targets...)}
	out[0].pos = s.pos
	j.sortTargets(out)
	for _, v := range to.vars {
		out = append(out, assign(v))
	}
	return append(out, jump(to.body[0].label))
}
