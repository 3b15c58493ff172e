package follow

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Result is what a model says of a log.
type Result struct {
	Lines     int      // the lines that tell of steps
	Explained int      // how many of these a behaviour explains, from the first one on
	Steps     []Step   // the behaviour that explains them
	Refusal   *Refusal // why the next line is not possible, or may not be if Undecided is set; nil if all lines are explained
	Undecided string   // why the search does not know whether the next line is possible; empty if it knows
	// Late, if it is not 0, says that the next line may be possible if the log is out of order by so many lines or
	// more: not all such orders were tried.
	Late int
	// Stopped reports that a time limit or the caller's context ended the search. Undecided is set then, and Refusal
	// holds no more than the first line that was not validated.
	Stopped bool

	// ignored are the lines about messages that had no effect, each with the reason, the last one first.
	ignored []*Refusal
	jointly []*Line // the lines that the rejected one contradicts, if it is valid for its node alone
	f       *follower
	at      *place // the state of the model after Steps
}

// actionsOf lists the names of a model's actions, and of those by which a node crashes.
func actionsOf(model spec.Checkable) (names, crash []string, err error) {
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, nil, err
	}
	for _, a := range m.Actions {
		if names = append(names, a.Name); isCrash(a) {
			crash = append(crash, a.Name)
		}
	}
	return names, crash, nil
}

func isCrash(a machine.ActionInfo) bool {
	return slices.Contains([]machine.EventKind{machine.Crash, machine.Recover, machine.Restart}, a.Environment)
}

// explain explains a log by the steps of a model, as far as there is an explanation under an assumption.
func explain(model spec.Checkable, log *Log, names *Names, assumed assumption) (*Result, error) {
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	r, err := followApart(m, log, names, assumed)
	if err != nil || r.Refusal == nil || r.Stopped || len(names.others) == 0 || names.cast != nil {
		return r, err
	}
	own := &Names{Count: names.Count, kinds: true} // the log may call the nodes what the model does, such as server
	if as, err := followApart(m, log, own, assumed); err == nil && (as.Stopped || as.Explained > r.Explained) {
		*names = *own
		return as, nil
	}
	return r, nil
}

// followApart follows the nodes of a model one by one, or all at once if they depend on each other by more than
// messages.
func followApart(m *machine.Machine, log *Log, names *Names, assumed assumption) (*Result, error) {
	r, err := follow(m, log, names, true, assumed)
	if errors.Is(err, machine.NetworkReadError) || errors.Is(err, machine.ErrNotLocal) {
		r, err = follow(m, log, names, false, assumed)
	}
	return r, err
}

func follow(m *machine.Machine, log *Log, names *Names, apart bool, assumed assumption) (r *Result, err error) {
	f := &follower{assumption: assumed, refusing: map[string]string{}}
	defer func() {
		cause := recover()
		if s, ok := cause.(stopped); ok {
			r = f.undecided(log, s)
		} else if cause != nil {
			failed, ok := cause.(error)
			if !ok {
				failed = fmt.Errorf("%v", cause)
			}
			if err = failed; m.Interpreted == nil {
				err = fmt.Errorf("model %s panicked: %w", m.Name, failed)
			}
		}
	}()
	f.locals = newLocals(m, log, names, apart, assumed.told)
	starts := false
	f.s.Initial(func([]byte) { starts = true })
	if !starts {
		return nil, fmt.Errorf("model %s has no initial state", m.Name)
	}
	for _, line := range log.Lines {
		if f.part(line) < 0 {
			nodes := names.Text(strings.Join(f.nodes, ", "))
			if line.Node == "" {
				return nil, fmt.Errorf("line %d: no node is specified; expected one of %s", line.Number, nodes)
			}
			return nil, fmt.Errorf("line %d: unknown node %q; expected one of %s", line.Number, line.Node, nodes)
		}
	}
	return f.explain(log.Lines), nil
}

// explain explains as many lines as it can.
func (f *follower) explain(lines []*Line) *Result {
	r := &Result{Lines: len(lines)}
	f.closed = false
	order, refused := f.apart(lines)
	if f.told == nothing && f.limit() != "" {
		r.Undecided = f.limit() // all that is asked is whether the refusal is sure
		return r
	}
	if refused != nil && !f.s.Local {
		if order, refused = f.another(lines, order, refused); refused != nil {
			r.Late = f.later
		}
	}
	f.closed = true
	cut := f.cut // the joint search uses only the states that were found so far
	if refused != nil {
		r.Undecided = f.limit()
		if f.s.Local {
			order = slices.DeleteFunc(order, func(l *Line) bool { return l.Number > refused.Number })
		}
	}
	at, stuck := f.together(order)
	if stuck != nil {
		n := f.first(order)
		refused, r.jointly = order[n], order[:n]
		if f.together(order[:n+1]); cmp.Or(f.limit(), cut) != "" {
			r.Undecided = "the lines of each node are valid, but could not be validated jointly: " + cmp.Or(f.limit(), cut)
		}
		order = order[:n]
		at, _ = f.together(order)
	}
	r.f, r.at = f, at[0]
	r.Steps = f.steps(r.at)
	if r.Explained = len(order); refused != nil {
		if !f.s.Local { // it may take lines that come after it to explain those before it
			r.Explained = slices.Index(lines, refused)
		}
		sent := func(m int) bool { return slices.ContainsFunc(at, func(p *place) bool { return p.sent.has(m) }) }
		var in []*local
		for _, p := range f.filled(at, f.part(refused)) {
			in = append(in, p.at[f.part(refused)])
		}
		r.Refusal = f.refuse(in, sent, refused)
		if r.Undecided == "" && f.told != nothing {
			f.outside = f.outOfRange(lines, r, in)
		}
	}
	for p := r.at; p != nil; p = p.before {
		if s := p.step; s != nil && s.ignored && s.received >= 0 { // or else it is told again
			r.ignored = append(r.ignored, f.refuse([]*local{s.from}, func(m int) bool { return m == s.received }, s.line))
		}
	}
	return r
}

// together returns the places after some lines, each of which is possible for its node by itself, and the first line
// that is not possible together with those before it, or nil.
func (f *follower) together(lines []*Line) (at []*place, stuck *Line) {
	f.look(lines)
	for _, f.wide = range []bool{false, true} {
		f.cut = ""
		if at, stuck = f.follow(lines); stuck == nil {
			break
		}
	}
	return at, stuck
}

// first returns the position of the first line that is not possible together with those before it. There must be one.
// A line that only comes too early in the log may seem to be one, and is passed over.
func (f *follower) first(lines []*Line) int {
	wrong := func(n int) bool { _, stuck := f.together(lines[:n+1]); return stuck != nil }
	for from := 0; ; {
		n := from + sort.Search(len(lines)-1-from, func(k int) bool { return wrong(from + k) })
		later := min(n+window, len(lines))
		f.look(nil)
		if _, stuck := f.follow(lines[:later]); stuck == lines[n] {
			return n
		}
		for from = n + 1; from < later && wrong(from); from++ {
		}
		if from == later {
			return n
		}
	}
}

// limit says which limit kept the search from finding all explanations, or returns "".
func (f *follower) limit() string {
	if f.excess != "" {
		return f.excess + " exceeds the capacity of the model"
	}
	if f.cut == "" && f.thinned {
		return "too many messages"
	}
	return f.cut
}
