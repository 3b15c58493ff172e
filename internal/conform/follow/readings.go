package follow

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// This file checks how a valid behaviour reads the keys of a log: which it ignores, and whether a key shows the state
// before or after the step.

// reading is the set of states that a logged value may show.
type reading uint8

const (
	after reading = 1 << iota
	before
	arrival // before the node adopted the term of the message, which is a step of its own in the model
	either  = after | before | arrival
)

// field is a key of one kind of event, or all of its keys if the name is empty. One logging statement writes them, so
// they have one reading in the whole log. The zero field stands for all fields.
type field struct {
	kind *Kind
	name string
}

// field returns the field whose reading a logged value has. A model that knows the logging statements of its program
// allows for one in the middle of a step.
func (g *locals) field(line *Line, fact Fact) field {
	if g.perKey {
		return field{line.Kinds[0], fact.Name}
	}
	return field{kind: line.Kinds[0]}
}

// reading returns the readings of a logged value that agree with a step that matches its line. The node may have been
// in any of the given states when the message arrived.
func (g *locals) reading(m *move, line *Line, fact Fact, arrived []*local) (r reading) {
	inMessage := func(fields map[string]string) bool {
		value, ok := fields[fact.Name]
		return ok && g.same(fact.Value, value)
	}
	if inMessage(g.received(m)) || slices.ContainsFunc(m.sent, func(id int) bool { return inMessage(g.fieldsOf(id)) }) ||
		slices.ContainsFunc(line.Facts, func(f Fact) bool { return f.Name == fact.Name && f != fact }) { // both are logged
		return either
	}
	shows := func(l *local) bool { return g.shows(m, l, fact) }
	if !slices.ContainsFunc(m.states(), shows) { // it is not compared
		return either
	}
	if slices.ContainsFunc(arrived, shows) {
		r |= arrival
	}
	if shows(m.from) {
		r |= before
	}
	if shows(m.to) {
		r |= after
	}
	return r
}

// matches reports whether a step has the values of a line, under the readings that are fixed.
func (g *locals) matches(m *move, kind *Kind, line *Line) bool {
	if !g.fits(m, kind.Facts) || !g.fits(m, line.Facts) {
		return false
	}
	return g.readings == nil || !slices.ContainsFunc(line.Facts, func(fact Fact) bool {
		fixed := cmp.Or(g.readings[g.field(line, fact)], g.readings[field{}], either)
		return g.reading(m, line, fact, append(slices.Clip(m.from.from[m.received]), m.from))&fixed == 0
	})
}

// arrivals returns, for each logged step of the behaviour, the states that its node may have been in when the message
// arrived. If the node has just adopted the term of a message of this type, that is not the state before the step:
// it would have logged the other message as well.
func (r *Result) arrivals() map[*step][]*local {
	var steps []*step
	for p := r.at; p != nil && p.step != nil; p = p.before {
		steps = append(steps, p.step)
	}
	f, all, previous, gaps := r.f, map[*step][]*local{}, map[int]*step{}, map[*Line]*gap{}
	for _, l := range f.lanes {
		for _, g := range l.gaps {
			gaps[g.line] = g
		}
	}
	for _, s := range slices.Backward(steps) {
		last := previous[s.from.node]
		if previous[s.from.node] = s; s.line == nil {
			continue
		}
		all[s] = slices.DeleteFunc(slices.Clone(s.from.from[s.received]), func(l *local) bool {
			return !slices.Contains(gaps[s.line].in, l)
		})
		if last == nil || last.line != nil || last.received < 0 || s.received < 0 ||
			f.fieldsOf(last.received)["type"] != f.fieldsOf(s.received)["type"] {
			all[s] = append(all[s], s.from)
		}
	}
	return all
}

// logged returns the steps of the behaviour that lines record, in order.
func (r *Result) logged() (steps []*step) {
	for p := r.at; p != nil; p = p.before {
		if p.step != nil && p.step.line != nil {
			steps = append(steps, p.step)
		}
	}
	slices.Reverse(steps)
	return steps
}

// mixed returns the first field that the behaviour does not read in one way, and a sentence that says where, or "".
func (r *Result) mixed() (field, string) {
	left, since, arrivals := map[field]reading{}, map[field]string{}, r.arrivals()
	for _, s := range r.logged() {
		for _, fact := range s.line.Facts {
			key, is := r.f.field(s.line, fact), r.f.reading(s.move, s.line, fact, arrivals[s])
			was := cmp.Or(left[key], either)
			if s.ignored || was&is == was {
				continue
			}
			this := fmt.Sprintf("%s of %s in line %d would have to show %s", fact.Name, key.kind.Action, s.line.Number, is)
			if was&is == 0 {
				return key, strings.TrimPrefix(since[key]+", but "+this, ", but ")
			}
			left[key], since[key] = was&is, this
		}
	}
	return field{}, ""
}

func (r reading) String() string {
	switch {
	case r == 0:
		return "an earlier state"
	case r == arrival:
		return "the state before the node adopts the term of the message"
	case r&arrival == 0 && r&before != 0:
		return "the state after the node adopts the term of the message"
	case r&before == 0:
		return "the state after the step"
	}
	return "the state before the step"
}

func (a *Answer) valid() bool { return a.Refusal == nil && a.Undecided == "" }

// mostReadings limits the searches for a behaviour with one reading of each field.
const mostReadings = 40

// rereader repeats the search of a valid log with stricter readings.
type rereader struct {
	search func(*Log) (*Answer, error)
	tries  int
}

// reread returns an answer that also compares keys in another letter case and has one reading of each field. If there
// is none, it makes a undecided.
func reread(a *Answer, e *catalog.Entry, given map[string]int, c catalog.Constants, crash []string) (*Answer, error) {
	if !a.f.crashes { // a search with them is large, and would be repeated for each reading
		crash = nil
	}
	r := &rereader{search: func(log *Log) (*Answer, error) {
		log.refill()
		return searched(e, log, given, c, crash)
	}}
	if log, keys := a.respelt(); keys != "" {
		b, err := r.search(log)
		if err != nil {
			return nil, err
		}
		if !b.valid() {
			why := b.Undecided
			if why == "" {
				why = fmt.Sprintf("line %d is invalid: %s", b.Refusal.Line.Number, b.Names.Text(b.Refusal.Why))
			}
			a.Undecided, a.doubted = fmt.Sprintf("if %s, then %s", keys, why), true
			return a, nil
		}
		a = b
	}
	b, reason, err := r.consistent(a)
	if b != nil || err != nil {
		return b, err
	}
	a.Undecided, a.doubted = reason, true
	return a, nil
}

// consistent returns a valid answer with one reading of each field, or else why it has found none.
func (r *rereader) consistent(a *Answer) (*Answer, string, error) {
	key, reason := a.mixed()
	if reason == "" {
		return a, "", nil
	}
	if a.Log.readings[key] != 0 {
		return nil, reason, nil
	}
	keys := []field{key}
	other := func(l *Line) bool { return l.Kinds[0] != key.kind }
	if a.Log.readings == nil && slices.ContainsFunc(a.Log.Lines, other) { // most programs log all values at the same point
		keys = []field{{}, key}
	}
	for _, key := range keys {
		for _, is := range []reading{after, before, arrival} {
			r.tries++
			if r.tries > mostReadings {
				return nil, reason, nil
			}
			log := *a.Log
			log.readings = map[field]reading{key: is}
			maps.Copy(log.readings, a.Log.readings)
			b, err := r.search(&log)
			if err != nil {
				return nil, "", err
			}
			if b.Stopped {
				return nil, reason + ", and the search for another reading stopped: " + b.Undecided, nil
			}
			if !b.valid() {
				continue
			}
			if b, _, err = r.consistent(b); b != nil || err != nil {
				return b, "", err
			}
		}
	}
	return nil, reason, nil
}

// compared reports whether the search has compared a key of a line with a value of its step.
func (f *follower) compared(s *step, name string) bool {
	return f.known(s.move, name) || f.isBatch(s.line) && name == f.batch.Count ||
		slices.ContainsFunc(s.sent, func(id int) bool { _, ok := f.fieldsOf(id)[name]; return ok })
}

// respelt returns the log in which ignored keys that differ from a name of the model only by letter case have that
// name, and a clause that lists them, or "".
func (a *Answer) respelt() (*Log, string) {
	var names []string
	for _, v := range a.f.m.Variables {
		names = append(names, v)
		if _, own, ok := strings.Cut(v, "]."); ok {
			names = append(names, own)
		}
	}
	spelling, clauses := map[field]string{}, map[string]bool{}
	for _, s := range a.logged() {
		for _, fact := range s.line.Facts {
			for _, key := range a.f.nestedKeys(s.move, fact) {
				if key.respelt != "" {
					clauses[fmt.Sprintf("the key %q means %q", key.path, key.respelt)] = true
				}
			}
			if a.f.compared(s, fact.Name) {
				continue
			}
			own := slices.AppendSeq(slices.Clip(names), maps.Keys(a.f.received(s.move)))
			for _, id := range s.sent {
				own = slices.AppendSeq(own, maps.Keys(a.f.fieldsOf(id)))
			}
			for _, name := range own {
				if strings.EqualFold(name, fact.Name) && s.line.fact(name) == "" && a.f.compared(s, name) {
					spelling[field{s.line.Kinds[0], fact.Name}] = name
					clauses[fmt.Sprintf("the key %q means %q", fact.Name, name)] = true
				}
			}
		}
	}
	if len(clauses) == 0 {
		return nil, ""
	}
	var lines []*Line
	for _, l := range a.Log.Lines {
		line := *l
		line.Facts = slices.Clone(l.Facts)
		for k, fact := range l.Facts {
			line.Facts[k].Name = cmp.Or(spelling[field{l.Kinds[0], fact.Name}], fact.Name)
		}
		lines = append(lines, &line)
	}
	log := a.Log.with(lines)
	log.anyCase = true
	return log, strings.Join(slices.Sorted(maps.Keys(clauses)), " and ")
}

// addAssumptions records the unlogged steps of a behaviour, and the keys of JSON and mapped lines that neither it nor
// the audit has compared.
func (e *Evidence) addAssumptions(r *Result, audit *audit) {
	for _, s := range r.Steps {
		if action, _, _ := strings.Cut(s.Label, "("); s.Line == nil {
			e.Assumed[action]++
		}
	}
	if c := r.f.names.cast; c != nil {
		e.Nodes = slices.Compact(slices.Sorted(slices.Values(append(e.Nodes, c.describe()...))))
	}
	stated := map[int]bool{}
	for _, s := range audit.checked {
		stated[s.line.Number] = true
	}
	earliest := math.MaxInt
	for _, s := range slices.Backward(r.logged()) {
		if s.line.Number > earliest && !r.f.s.Local {
			e.Reordered++
		}
		earliest = min(earliest, s.line.Number)
	}
	for _, s := range r.logged() {
		action := r.f.m.Actions[s.action].Name
		ignore := func(key string) {
			respelt := strings.Contains(r.Undecided, fmt.Sprintf("the key %q means", key)) // it was compared
			if s.line.explicit() && !respelt && !slices.Contains(e.Ignored[key], action) {
				e.Ignored[key] = append(e.Ignored[key], action)
			}
		}
		if s.line.Node != "" && s.node == "" && !slices.Contains(r.f.unowned(s.move), s.line.Node) {
			ignore("node")
		}
		for _, fact := range s.line.Facts {
			_, variable := r.f.variable(s.from, fact.Name, s.node)
			compared := r.f.compared(s, fact.Name) && (variable || !isStructure(fact.Value)) && !r.f.numbered[fact.Name]
			if !compared && (fact.Name != "term" || !stated[s.line.Number]) {
				ignore(fact.Name)
			}
			for _, key := range r.f.nestedKeys(s.move, fact) {
				if !key.known {
					ignore(key.path)
				}
			}
		}
	}
}
