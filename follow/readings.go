package follow

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// This file checks how a valid behaviour reads the keys of a log: which it ignores, and whether a key shows the state
// before or after the step.

// reading is the set of states that a logged value may show.
type reading uint8

const (
	before reading = 1 << iota
	after
	either = before | after
)

// field is a key of one kind of event. One logging statement writes it, so it has one reading in the whole log. The
// zero field stands for all fields.
type field struct {
	kind *Kind
	name string
}

// reading returns the readings of a logged value that agree with a step that matches its line.
func (g *locals) reading(m *move, line *Line, fact Fact) (r reading) {
	inMessage := func(fields map[string]string) bool {
		value, ok := fields[fact.Name]
		return ok && g.same(fact.Value, value)
	}
	if inMessage(g.received(m)) || slices.ContainsFunc(m.sent, func(id int) bool { return inMessage(g.fieldsOf(id)) }) ||
		slices.ContainsFunc(line.Facts, func(f Fact) bool { return f.Name == fact.Name && f != fact }) { // both are logged
		return either
	}
	shows := func(l *local) bool { return g.shows(m, l, fact) }
	if shows(m.from) || slices.ContainsFunc(m.from.from[m.received], shows) {
		r |= before
	}
	if shows(m.to) {
		r |= after
	}
	return cmp.Or(r, either)
}

// matches reports whether a step has the values of a line, under the readings that are fixed.
func (g *locals) matches(m *move, kind *Kind, line *Line) bool {
	if !g.fits(m, kind.Facts) || !g.fits(m, line.Facts) {
		return false
	}
	return g.readings == nil || !slices.ContainsFunc(line.Facts, func(fact Fact) bool {
		return g.reading(m, line, fact)&cmp.Or(g.readings[field{line.Kinds[0], fact.Name}], g.readings[field{}], either) == 0
	})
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

// mixed returns the first field that the behaviour reads both ways, and a sentence that says where, or "".
func (r *Result) mixed() (field, string) {
	first := map[field][either]int{} // the first line that allows only this reading
	for _, s := range r.logged() {
		for _, fact := range s.line.Facts {
			key, is := field{s.line.Kinds[0], fact.Name}, r.f.reading(s.move, s.line, fact)
			if is == either || s.ignored {
				continue
			}
			lines := first[key]
			lines[is] = cmp.Or(lines[is], s.line.Number)
			if first[key] = lines; lines[before] > 0 && lines[after] > 0 {
				const text = "%s of %s would have to show the state before the step in line %d, but after it in line %d"
				return key, fmt.Sprintf(text, key.name, key.kind.Action, lines[before], lines[after])
			}
		}
	}
	return field{}, ""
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

// consistent returns a valid answer with one reading of each field, or else the reason why it has found none.
func (r *rereader) consistent(a *Answer) (*Answer, string, error) {
	key, reason := a.mixed()
	if reason == "" {
		return a, "", nil
	}
	keys := []field{key}
	if a.Log.readings == nil { // most programs log all values at the same point
		keys = []field{{}, key}
	}
	for _, key := range keys {
		for _, is := range []reading{after, before} {
			if r.tries++; r.tries > mostReadings {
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
			if b, reason, err = r.consistent(b); b != nil || err != nil {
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
	if len(spelling) == 0 {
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
	return a.Log.with(lines), strings.Join(slices.Sorted(maps.Keys(clauses)), " and ")
}

// addAssumptions records the unlogged steps of a behaviour, and the keys of JSON and mapped lines that neither it nor
// the audit has compared.
func (e *Evidence) addAssumptions(r *Result, audit *audit) {
	for _, s := range r.Steps {
		if action, _, _ := strings.Cut(s.Label, "("); s.Line == nil {
			e.Assumed[action]++
		}
	}
	stated := map[int]bool{}
	for _, s := range audit.checked {
		stated[s.line.Number] = true
	}
	for _, s := range r.logged() {
		action := r.f.m.Actions[s.action].Name
		ignore := func(key string) {
			if s.line.explicit() && !slices.Contains(e.Ignored[key], action) {
				e.Ignored[key] = append(e.Ignored[key], action)
			}
		}
		if s.line.Node != "" && s.node == "" && !slices.Contains(r.f.unowned(s.move), s.line.Node) {
			ignore("node")
		}
		for _, fact := range s.line.Facts[:len(s.line.Facts)-s.line.guessedFacts] {
			if !r.f.compared(s, fact.Name) && (fact.Name != "term" || !stated[s.line.Number]) {
				ignore(fact.Name)
			}
		}
	}
}
