package pluscal

// This file finds the places that pcal.trans translates wrongly. The translation here is the same, so that mcheck and
// TLC agree about a file. Unless mcheck runs in place of TLC, it refuses such an algorithm,
// or compares the verdict with that of a correct translation.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
)

// pitfall is such a place, with what goes wrong there and the remedy.
type pitfall struct {
	fault
	ofFairness bool
	ofTailCall bool // options.repair translates it correctly
}

// capture returns the fault of a with statement in a macro, if an argument replaces its variable.
func capture(s *stmt, by map[string]expr) *fault {
	if s.captured != nil || s.kind != "with" || by[s.name] == nil || joined(by[s.name]) == s.name {
		return s.captured
	}
	var used []token
	walk(s.blocks[0], func(inner *stmt) {
		all := slices.Clone(inner.exprs)
		for _, t := range inner.targets {
			all = append(all, t.sub, t.val)
		}
		for _, e := range all {
			used = append(used, e.flat()...)
		}
	})
	if !slices.ContainsFunc(used, func(t token) bool { return t.text == s.name }) {
		return nil
	}
	return faultAt(s.pos, "replaces the %s of this with statement by the argument for a macro's parameter %[1]s; "+
		"rename one of the two", s.name)
}

func callsIn(u *unit) (calls []*stmt) {
	walk(u.body, func(s *stmt) {
		if strings.HasPrefix(s.kind, "call") {
			calls = append(calls, s)
		}
	})
	return calls
}

// reached returns a call of each procedure that the given calls lead to, directly or not.
func (a *algorithm) reached(calls []*stmt) (first []*stmt) {
	seen := map[string]bool{}
	for ; len(calls) > 0; calls = calls[1:] {
		if to := a.procedure(calls[0].name); to != nil && !seen[to.name] {
			seen[to.name], first = true, append(first, calls[0])
			calls = append(calls, callsIn(to)...)
		}
	}
	return first
}

// findPitfalls runs before calls are rewritten.
func (a *algorithm) findPitfalls(units []*unit) {
	add := func(f *fault, kind pitfall) {
		if f == nil {
			return
		}
		if kind.fault = *f; !slices.Contains(a.pitfalls, kind) {
			a.pitfalls = append(a.pitfalls, kind)
		}
	}
	for _, u := range units {
		walk(u.body, func(s *stmt) { add(s.captured, pitfall{}) })
	}
	for _, u := range a.processes {
		fair := a.option != "nof" && (u.fairness != "" || among(a.option, "wf sf"))
		for _, call := range a.reached(callsIn(u)) {
			if fair && call.calledAt != "" && !slices.Contains(u.calls, call.name) {
				add(faultAt(call.pos, "gives process %s no fairness in procedure %s, because a macro calls it; "+
					"move the call out of the macro", u.name, call.name), pitfall{ofFairness: true})
			}
		}
	}
	isTail := func(s *stmt) bool { return s.kind == "callReturn" }
	for _, u := range a.procedures {
		// Only an earlier call of the same procedure that is still to continue needs its parameters back.
		nested := a.reached(slices.DeleteFunc(callsIn(u), isTail))
		recursive := slices.ContainsFunc(nested, func(s *stmt) bool { return s.name == u.name })
		for _, call := range callsIn(u) {
			if recursive && !a.repair && u.params != nil && isTail(call) && call.name != u.name {
				add(faultAt(call.pos, "does not restore the parameters of the recursive procedure %s after this "+
					"call and return; give the return a label", u.name), pitfall{ofTailCall: true})
			}
		}
	}
}

// Pitfalls returns an error for each place that is translated wrongly. Fairness matters only to properties.
func (a Algorithm) Pitfalls(properties bool) (all []*source.Error) {
	for _, p := range a.pitfalls {
		if properties || !p.ofFairness {
			all = append(all, source.Errorf(p.pos.in(a.File),
				"the verdict may be wrong: like pcal.trans, the translation %s", p.message))
		}
	}
	return all
}

// Repairable reports whether the algorithm has pitfalls, and Reader.Repair would remove all of them.
func (a Algorithm) Repairable(properties bool) bool {
	stays := func(p pitfall) bool { return !p.ofTailCall && (properties || !p.ofFairness) }
	return a.Pitfalls(properties) != nil && !slices.ContainsFunc(a.pitfalls, stays)
}

// pitfallsOf returns those of an algorithm whose translation is in its file. That shows whether the translator's
// command line made the processes fair.
func pitfallsOf(tokens []token, o options, translation string) []pitfall {
	stated := slices.ContainsFunc(tokens, func(t token) bool { return t.text == "fair" })
	if !stated && fairness.MatchString(strings.ReplaceAll(translation, "WF_vars(Next)", "")) {
		o.option = "wf"
	}
	a, err := parse(tokens, o)
	if err != nil {
		return nil
	}
	return a.pitfalls
}

// Pitfalls returns those of a file with a translation, for whatever may be checked later.
func Pitfalls(file *source.File) ([]*source.Error, error) {
	var r Reader
	if _, err := r.Parse(file); err != nil || r.Algorithms == nil {
		return nil, err
	}
	return r.Algorithms[0].Pitfalls(true), nil
}
