package follow

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// This file finds out whether a rejection is due to the size of the model rather than to the protocol. README.md has
// the reasoning.

// mostRounds limits how often the constants of a log are raised.
const mostRounds = 8

// searchBeyondBounds is like search, but it raises the constants while that validates more lines. If the size of the
// model may still be the reason for a rejection, it sets a.limited.
func (a *Answer) searchBeyondBounds(e *catalog.Entry, given map[string]int, crash []string) error {
	for round := 0; ; round++ {
		narrow := a.Constants
		if err := a.search(e, given, crash); err != nil || !a.rejected() || a.Log.readings != nil || a.provisional() {
			return err
		}
		if a.limited = a.f.outside; a.limited != "" {
			return nil
		}
		var wider *catalog.Constants
		if a.limited = a.sizeMatters(e, given, a.assumed); a.limited != "" && e.Log != nil {
			wider = a.widen(e, given, narrow)
		} else if a.limited == "" && a.Lines <= mostLeftOut {
			a.Sure = a.sizeMatters(e, given, assumption{constants: a.assumed.constants, told: nothing, crashes: true}) == ""
		}
		if ctx := a.Log.limits.ctx; ctx.Err() != nil {
			a.Result, a.Sure = a.f.undecided(a.Log, stopped{limit.Reason(ctx)}), false
			return nil
		}
		if wider == nil || round == mostRounds {
			return nil
		}
		a.Result, a.Constants = nil, *wider
	}
}

// probe searches a log with its own amount of work and without changing the answer. It returns nil if there is no model
// with the assumed constants.
func (a *Answer) probe(e *catalog.Entry, of *Log, assumed assumption, work int) *Result {
	log, names := *of, *a.Names
	if log.limits.work = nil; work > 0 {
		log.limits.work = &work
	}
	r, err := (&Answer{Log: &log, Names: &names}).by(e, a.Constants.Bug, assumed)
	if err != nil {
		return nil
	}
	return r
}

// confirmedBy reports whether a probe was complete, and did not get past the rejected line.
func (a *Answer) confirmedBy(r *Result) bool {
	return r != nil && r.Undecided == "" && r.Refusal != nil && r.Refusal.Line.Number <= a.Refusal.Line.Number &&
		(r.Late == 0 || r.f.told != nothing)
}

// passedBy reports whether a probe got past the rejected line.
func (a *Answer) passedBy(r *Result) bool {
	return r != nil && !r.Stopped && (r.Refusal == nil && r.Undecided == "" || r.Explained > a.Explained)
}

// widen returns greater constants with which more of the log is valid, or nil, for an entry that takes its constants
// from the log. It raises one at a time, and leaves the others narrow.
func (a *Answer) widen(e *catalog.Entry, given map[string]int, narrow catalog.Constants) *catalog.Constants {
	reached := a.raised(e, a.f.constants)
	for _, name := range slices.Sorted(maps.Keys(e.Log.Greatest)) {
		if _, fixed := given[name]; fixed {
			continue
		}
		from, b := reached.Int(name), e.Log.Batch
		if b != nil && slices.Contains(e.Log.Greatest[name], b.Index+"+1") && a.Refusal.Line.fact(b.Index) == "" {
			from += max(0, a.Refusal.Line.count(b.Count)-1)
		}
		for _, room := range []int{1, spare} {
			more := assumption{constants: narrow.With(name, from+room), told: a.f.told}
			if from+room <= mostRaft && a.passedBy(a.probe(e, a.Log, more, probeWork)) {
				return &more.constants
			}
		}
	}
	return nil
}

// probeWork is the work for a search at other constants.
const probeWork = 1_000_000

// sizeMatters returns the reason why the rejected line may be valid without the bounds of the model or with greater
// constants, or "".
func (a *Answer) sizeMatters(e *catalog.Entry, given map[string]int, assumed assumption) string {
	if a.Log.basic {
		return a.raftBounds(e, assumed)
	}
	lifted := assumed
	lifted.unbounded = true
	unbounded := a.probe(e, a.Log, lifted, a.Log.allowance())
	if !a.confirmedBy(unbounded) {
		bounds := slices.Compact(slices.Sorted(maps.Values(a.f.refusing)))
		return "the model's bound " + cmp.Or(strings.Join(bounds, " or "), "on unlogged steps") + " stopped the search"
	}
	if e.Log != nil {
		return ""
	}
	if a.f.m.Interpreted != nil {
		model, _ := e.New(assumed.constants) // the search has made it before
		if module, ok := model.(resizable); ok {
			return a.constantsMatter(module, unbounded.f, lifted)
		}
	}
	open, nodes := "", cmp.Or(e.Nodes.Param, "nodes")
	for _, c := range greater(e, assumed.constants, given) {
		more, flags, distance := assumed, "", 0
		more.constants = c
		for _, p := range e.Params {
			if c.Int(p.Name) != assumed.constants.Int(p.Name) {
				flags += " " + p.Flag(c.Int(p.Name))
				distance += c.Int(p.Name) - assumed.constants.Int(p.Name)
			}
		}
		r := a.probe(e, a.Log, more, probeWork)
		if a.passedBy(r) {
			return "the log may be larger than the model: the line is valid with" + flags
		}
		if c.Values[nodes] != assumed.constants.Values[nodes] && a.enoughNodes() {
			continue
		}
		if r != nil && distance == 1 && assumed.told != nothing && !a.confirmedBy(r) {
			open = cmp.Or(open, "the log may be larger than the model: the search did not finish with"+flags)
		}
	}
	return open
}

// enoughNodes reports whether the model has as many nodes as the log shows. Each line of the rejected action that names
// no node may be of another one.
func (a *Answer) enoughNodes() bool {
	rejected, nameless := a.Refusal.Line, 0
	for _, l := range a.Log.Lines {
		if l.Node == "" && l.Number <= rejected.Number && l.Kinds[0].Action == rejected.Kinds[0].Action {
			nameless++
		}
	}
	return max(a.Names.Count, nameless) <= len(a.Names.nodes)
}

// greater lists constants in which one number that is not given is greater, or all of them are.
func greater(e *catalog.Entry, from catalog.Constants, given map[string]int) (list []catalog.Constants) {
	add := func(c catalog.Constants) {
		same := func(other catalog.Constants) bool { return maps.Equal(c.Values, other.Values) }
		if !same(from) && !slices.ContainsFunc(list, same) {
			list = append(list, c)
		}
	}
	for _, more := range []int{1, spare, 16} {
		all := from
		for _, p := range e.Params {
			isSize := !p.Switch && p.Choices == nil && !p.Optional
			if _, fixed := given[p.Name]; !fixed && isSize && from.Int(p.Name) < p.Max {
				value := min(from.Int(p.Name)+more, p.Max)
				add(from.With(p.Name, value))
				all = all.With(p.Name, value)
			}
		}
		add(all)
	}
	return list
}

// outOfRange returns the reason why a rejection may be due to a node or a value that the model does not have, or "".
// The node of the rejected line may be in any of the given states.
func (f *follower) outOfRange(lines []*Line, r *Result, in []*local) string {
	line := r.Refusal.Line
	for _, l := range lines {
		values := []string{l.Node}
		for _, fact := range l.Facts {
			if l == line || f.batch == nil {
				values = append(values, fact.Value)
			}
		}
		if k := slices.IndexFunc(values, f.missingNode); k >= 0 {
			return fmt.Sprintf("line %d names %.60s, which the model does not have", l.Number, values[k])
		}
	}
	if f.s.Local {
		return ""
	}
	if line.Node != "" && !f.hasNode(line, in[0]) {
		return fmt.Sprintf("line %d names the node %.60s, which the model does not have", line.Number, line.Node)
	}
	for _, kind := range line.Kinds {
		if fact, ok := f.missingArgument(in, f.action(kind), line); ok {
			return fmt.Sprintf("%s = %.60s is outside the range of %s in the model", fact.Name, fact.Value, kind.Action)
		}
	}
	for action, info := range f.m.Actions {
		if n := f.usedUp(in, action, r); n > 0 {
			return fmt.Sprintf("the log may be larger than the model: all %d instances of %s are used up", n, info.Name)
		}
	}
	return ""
}

// missingNode reports whether a name is numbered like the nodes of the model, but is not one of them.
func (f *follower) missingNode(name string) bool {
	found := numbered.FindStringSubmatch(name)
	if found == nil || found[1] == "" || f.names.cast != nil || slices.Contains(f.names.nodes, f.names.in(name)) {
		return false
	}
	return slices.ContainsFunc(f.names.nodes, func(node string) bool {
		return strings.EqualFold(strings.TrimRight(node, "0123456789"), found[1])
	})
}

// hasNode reports whether the model has the node of a line, or does not say which nodes take the line's action.
func (f *follower) hasNode(line *Line, at *local) bool {
	node, action := f.names.in(line.Node), f.action(line.Kinds[0])
	if f.m.Interpreted != nil || slices.Contains(f.names.nodes, node) {
		return true
	}
	for _, l := range f.all[0] {
		if slices.ContainsFunc(slices.Concat(l.moves, l.sends), func(m *move) bool {
			return m.node == node || slices.Contains(f.unowned(m), line.Node) || m.action == action && f.mayTake(line, m)
		}) {
			return true
		}
	}
	return len(f.names.nodes) == 0 && !f.byArgument(&move{from: at, action: action})
}

// missingArgument returns a logged value that the steps of an action take from an argument, but that none of them has.
func (f *follower) missingArgument(in []*local, action int, line *Line) (missing Fact, ok bool) {
	if f.m.Actions[action].Handler {
		return missing, false
	}
	for _, fact := range line.Facts {
		chosen, offered := false, false
		for _, l := range in {
			steps, echoes := 0, 0
			for _, m := range slices.Concat(l.moves, l.sends) {
				if m.action != action || !f.mayTake(line, m) {
					continue
				}
				not, args := f.misfits(m, []Fact{fact}), arguments(m.label)
				offered = offered || len(not) == 0 || slices.Contains(args, fact.Value)
				steps++
				if len(not) > 0 && slices.ContainsFunc(args, func(arg string) bool {
					return arg != m.node && slices.Contains(not[0].has, arg)
				}) {
					echoes++
				}
			}
			// The constants of a module are enlarged later, so a value that equals an argument by chance need not count.
			chosen = chosen || echoes > 0 && (echoes == steps || f.m.Interpreted == nil)
		}
		if !chosen || offered {
			continue
		}
		_, disabled := f.instances(in[0], action)
		if !slices.ContainsFunc(disabled, func(label string) bool { return slices.Contains(arguments(label), fact.Value) }) {
			return fact, true
		}
	}
	return missing, false
}

// usedUp returns the number of instances of an action if the behaviour has taken them all, none is enabled any more,
// and the log may need one more: the rejected line names none of them, or the log does not record the action and its
// arguments are not nodes. Otherwise it returns 0.
func (f *follower) usedUp(in []*local, action int, r *Result) int {
	info, line := f.m.Actions[action], r.Refusal.Line
	rejected := slices.ContainsFunc(line.Kinds, func(k *Kind) bool { return k.Action == info.Name })
	taken := map[string]bool{}
	for _, s := range r.Steps {
		if strings.HasPrefix(s.Label, info.Name+"(") && rejected == (s.Line != nil) { // missing lines prove no size
			taken[s.Label] = true
		}
	}
	if info.Handler || len(taken) == 0 {
		return 0
	}
	enabled, disabled := f.instances(r.at.at[0], action)
	for _, label := range disabled {
		named := slices.ContainsFunc(arguments(label), func(arg string) bool {
			if !rejected {
				return slices.Contains(f.names.nodes, arg) || f.isLogNode(arg)
			}
			return arg == f.names.in(line.Node) || slices.ContainsFunc(line.Facts, func(x Fact) bool { return x.Value == arg })
		})
		if named || !taken[label] {
			return 0
		}
	}
	again := func(l *local) bool {
		return slices.ContainsFunc(l.moves, func(m *move) bool { return m.action == action })
	}
	if len(enabled) > 0 || rejected && slices.ContainsFunc(in, again) {
		return 0
	}
	return len(disabled)
}
