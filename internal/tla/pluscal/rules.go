package pluscal

// This file has the rules on labels and names.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
)

// addLabels adds the labels that the language requires. It takes and returns the variables that the current step has
// assigned. It takes the reason, if any, why the first statement needs a label, and returns that for the statement
// after the block.
func (a *algorithm) addLabels(u *unit, body []*stmt, needed string, inWith bool, before []string) ([]string, string) {
	assigned, labelled := before, ""
	label := func(s *stmt, why string) {
		a.rule(!inWith || s.label == "", s.labelAt, "a with statement cannot contain a label")
		a.rule(!inWith, s.labelAt, "this statement needs a label, because %s, but a with statement cannot contain one", why)
		if s.label == "" && (a.unlabelled == nil || s.labelAt.start < a.unlabelled.pos.start) {
			a.unlabelled = faultAt(s.labelAt, "this statement needs a label, because %s", why)
		}
		for s.label == "" {
			a.added++
			if name := fmt.Sprint(a.root, a.added); !a.labels[name] {
				s.label = name
			}
		}
		assigned, labelled = nil, "a label"
	}
	labelIfAgain := func(s *stmt, earlier, writes []string) {
		if k := slices.IndexFunc(writes, func(v string) bool { return slices.Contains(earlier, v) }); k >= 0 {
			label(s, "its step has already assigned "+writes[k])
		}
	}
	for _, s := range body {
		if s.kind == "while" {
			label(s, "it is a while loop")
		} else if s.label != "" || needed != "" {
			label(s, needed)
		}
		needed = ""
		var writes []string
		switch s.kind {
		case "if", "either":
			var all []string
			for _, b := range s.blocks {
				after, needs := a.addLabels(u, b, "", inWith, assigned)
				all = append(all, after...)
				if needs != "" {
					needed = "it follows an " + s.kind + " that contains a label, goto, call or return"
				}
			}
			slices.Sort(all)
			assigned = slices.Compact(all)
		case "while":
			a.addLabels(u, s.blocks[0], "", false, nil)
		case "with":
			if inWith {
				assigned, needed = a.addLabels(u, s.blocks[0], "", true, before)
			} else {
				assigned, needed = a.addLabels(u, s.blocks[0], "", true, nil)
				labelIfAgain(s, before, assigned)
			}
			if needed != "" {
				needed = "it follows a with that contains a goto, call or return"
			}
		case "goto":
			needed = "it follows a goto"
		case "call", "callGoto", "callReturn", "return":
			needed, writes = "it follows a call or a return", []string{"stack"}
			for _, p := range a.procedures {
				if s.name == u.name || s.kind == "return" || s.kind == "callReturn" {
					writes = append(writes, names(p.params, p.vars)...)
				}
			}
		default:
			writes = names(s.targets)
		}
		labelIfAgain(s, assigned, writes)
		assigned = slices.Concat(assigned, writes)
	}
	return assigned, labelled + needed
}

// mayAddLabels reports whether missing labels are no error.
func (a *algorithm) mayAddLabels() bool { return a.label || a.processes == nil && len(a.labels) == 0 }

// checkNames checks that names are declared once, and that jumps have a target.
func (a *algorithm) checkNames(units []*unit) {
	declared := map[[3]string]bool{}
	declare := func(kind, scope, name string, pos span) {
		a.rule(!declared[[3]string{kind, scope, name}], pos, "there is already a %s %s", kind, name)
		declared[[3]string{kind, scope, name}] = true
	}
	for k, u := range units {
		scope, isProcedure := fmt.Sprint(k), slices.Contains(a.procedures, u)
		if isProcedure {
			declare("procedure", "", u.name, u.pos)
		} else if u != &a.unit {
			declare("process", "", u.name, u.pos)
		}
		for _, b := range slices.Concat(u.params, u.vars) {
			declare("variable", scope, b.name, b.pos)
		}
		labels := []string{"Done"}
		walk(u.body, func(s *stmt) {
			if s.label != "" {
				declare("label", scope, s.label, s.labelAt)
				labels = append(labels, s.label)
			}
		})
		walk(u.body, func(s *stmt) {
			target := s.after
			if s.kind == "goto" {
				target = s.name
			}
			if target != "" && !slices.Contains(labels, target) {
				a.rule(false, s.pos, "%s has no label %s%s", u.name, target, source.Suggest(target, labels))
			}
			a.rule(isProcedure || !strings.HasSuffix(strings.ToLower(s.kind), "return"), s.pos,
				"return is allowed only in a procedure; to end a process, write goto Done")
		})
	}
}

// checkTargets checks the variables of an assignment, which are sorted, given those that its step has assigned.
func (g *generator) checkTargets(s *stmt, changed changes) {
	for k, t := range s.targets {
		pos := t.pos
		if pos == (span{}) {
			pos = g.step.pos
		}
		if t.name != "pc" && !slices.Contains(g.variables, t.name) {
			g.rule(false, pos, "%s is assigned, but is not a variable of the algorithm%s",
				t.name, source.Suggest(t.name, g.variables))
		}
		g.rule(!changed[t.name], pos, "step %s assigns %s twice; put a label between the assignments", g.step.label, t.name)
		if k > 0 && s.targets[k-1].name == t.name {
			g.rule(t.sub != nil && s.targets[k-1].sub != nil, pos, "this statement assigns %s twice", t.name)
		}
	}
}
