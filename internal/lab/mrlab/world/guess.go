package world

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A guess is a possible cause of a flaw. The record cannot prove one: it does not say what a message means, where a
// task begins or ends, or what a worker has done with a file. So a guess is worded with "may", is printed apart from
// the finding, and decides no verdict. The zero value is no guess.
type guess struct {
	text   string
	blamed []int // events whose source is quoted
	shown  []int // further events of the story
	late   bool  // it is about a late worker
}

// doubt guesses why the contents of a file are wrong, or returns nil.
func (f *file) doubt(name string) *guess {
	for _, h := range slices.Backward(f.writers) {
		a, first := h.attempt, f.writers[0]
		g := &guess{blamed: []int{h.created}, shown: []int{first.changed, h.changed, f.changed}, late: h.late()}
		switch {
		case a.by != first.attempt.by:
			g.text = fmt.Sprintf("%s and %s may have mixed their writes to %s", first.attempt.by.name, a.by.name, name)
		case h.closed || a.reported != 0:
			continue
		case g.late && h.truncated:
			g.text = fmt.Sprintf("%s may have been late, and begun to write %s again", a.by.name, name)
		default:
			g.text, g.late = fmt.Sprintf("%s may not have finished writing %s", a.by.name, name), false
		}
		return g
	}
	return nil
}

// A read is what an attempt has found in a complete file that one worker wrote.
type read struct {
	name, data     string
	writer         *attempt
	event, changed int
}

// noteRead records that p opens a file for reading.
func (p *process) noteRead(name string, f *file) {
	a := p.attempt
	a.lastRead = p.record("opens %s", name)
	if g := f.doubt(name); g == nil && len(f.writers) > 0 {
		a.reads = append(a.reads, read{name, string(f.data), f.writers[0].attempt, a.lastRead, f.changed})
	} else if g != nil && a.badInput == nil {
		g.text, g.shown = g.text+" before "+p.name+" opened it", append(g.shown, a.lastRead)
		a.badInput = g
	}
}

// suspectRemoval takes note if a file that the attempt has just missed was removed.
func (a *attempt) suspectRemoval(name, at string) {
	if gone, ok := a.by.w.removed[at]; ok && a.badInput == nil {
		a.badInput = gone.guess(a.by.w, name)
		a.badInput.shown = []int{a.missed}
	}
}

func (r removal) guess(w *world, name string) *guess {
	text := fmt.Sprintf("%s may have removed %s while it was still needed", w.events[r.event].by.name, name)
	return &guess{text: text, blamed: []int{r.event}, late: r.late}
}

// guessOutput guesses why a file has a wrong line for a key, or none. Reducer has returned the line, if any has.
func (w *world) guessOutput(key, name, line string, reducer use) guess {
	return *cmp.Or(w.guessFromFiles(key, name, line, reducer), w.guessLateReport(reducer), &guess{})
}

func (w *world) guessFromFiles(key, name, line string, reducer use) *guess {
	at := w.dir + "/" + name
	f := w.files[at]
	if gone, ok := w.removed[at]; f == nil && ok {
		return gone.guess(w, name)
	}
	if f == nil || len(f.writers) == 0 {
		return nil
	}
	if g := f.doubt(name); g != nil && reducer.event == 0 {
		return g
	}
	h := f.writers[len(f.writers)-1]
	a := cmp.Or(reducer.attempt, h.attempt)
	g := cmp.Or(w.unmapped(key, line, a), readTwice(key, line, a, w.inputs), a.badInput)
	if g == nil && h.late() {
		text := fmt.Sprintf("%s may have been late when it wrote %s", h.attempt.by.name, name)
		return &guess{text: text, blamed: []int{f.changed}, late: true}
	}
	return g
}

// guessLateReport suspects the report of a late worker, unless it follows the wrong call of Reduce. That needs a run in
// which each fault matters.
func (w *world) guessLateReport(reducer use) *guess {
	for _, s := range w.faults {
		a := s.attempt
		if w.plan.Shrunk && a.late() && a.reported != 0 && (reducer.event == 0 || a.reported < reducer.event) {
			call := w.events[a.reported]
			text := fmt.Sprintf("a late call of %s by %s may have misled the coordinator", call.method, a.by.name)
			return cmp.Or(w.guessCountedTwice(), &guess{text: text, blamed: []int{cmp.Or(call.reply, a.reported)}, late: true})
		}
	}
	return nil
}

// guessCountedTwice suspects a task after which both a late worker and another one have called the coordinator. That
// needs a run in which each fault matters.
func (w *world) guessCountedTwice() *guess {
	for _, s := range w.faults {
		a := s.attempt
		if !w.plan.Shrunk || !a.late() || a.reported == 0 {
			continue
		}
		for _, u := range w.uses[a.task] {
			other := u.attempt
			second := max(a.reported, other.reported)
			inTime := w.done == 0 || second < w.done
			if other.by != a.by && other.reported != 0 && inTime {
				text := fmt.Sprintf("the task with %s may have been counted twice: both %s, which was late, and %s report it",
					a.task, a.by.name, other.by.name)
				handler := cmp.Or(w.events[second].reply, second)
				return &guess{text: text, blamed: []int{handler}, shown: []int{a.reported, other.reported}, late: true}
			}
		}
	}
	return nil
}

// unmapped has a guess if a line lacks the values of an input that was still being mapped when an attempt read.
func (w *world) unmapped(key, line string, a *attempt) *guess {
	for i, name := range inputNames {
		missing := strings.Count(line, name) < strings.Count(expected[key], name)
		if end := w.mapped[name]; missing && a.lastRead != 0 && (end == 0 || end > a.lastRead) {
			g := guessEarlyReduce(a, mapTask(w.inputs[i]))
			if twice := w.guessCountedTwice(); twice != nil {
				g.text += "; " + twice.text
			}
			return &g
		}
	}
	return nil
}

// guessEarlyReduce suspects an attempt of being a reduce task that has overtaken a map task.
func guessEarlyReduce(a *attempt, task string) guess {
	g := guess{blamed: []int{a.assigned}, shown: []int{a.lastRead}}
	g.text = fmt.Sprintf("%s may have begun a reduce task before any worker had finished %s", a.by.name, task)
	if uses := a.by.w.uses[task]; len(uses) > 0 {
		g.shown = append(g.shown, uses[0].event)
	}
	return g
}

// readTwice has a guess if a line has too many values of an input, and an attempt has read two runs of its task.
func readTwice(key, line string, a *attempt, inputs []string) *guess {
	for i, name := range inputNames {
		task := mapTask(inputs[i])
		runs := slices.DeleteFunc(slices.Clone(a.reads), func(r read) bool {
			return r.writer.task != task || !strings.Contains(r.data, key)
		})
		slices.SortStableFunc(runs, func(r, s read) int { return r.changed - s.changed })
		if len(runs) == 0 || strings.Count(line, name) <= strings.Count(expected[key], name) {
			continue
		}
		if r, s := runs[0], runs[len(runs)-1]; r.writer != s.writer {
			g := &guess{blamed: []int{s.event}, shown: []int{r.changed, s.changed, r.event}}
			g.text = fmt.Sprintf("%s may have read the results of two runs of %s: %s of %s and %s of %s",
				a.by.name, task, r.name, r.writer.by.name, s.name, s.writer.by.name)
			return g
		}
	}
	return nil
}

// guessLostTask suspects that the task of a crashed worker was not handed out again, if nobody has run it since.
func (w *world) guessLostTask() guess {
	unrun := len(w.uses) < len(w.inputs)+len(expected)
	for _, s := range slices.Backward(w.faults) {
		a := s.attempt
		again := func(u use) bool { return u.event > s.event || u.attempt.reported != 0 }
		if a.by.exit == s.event && (a.task != "" || unrun) && !slices.ContainsFunc(w.uses[a.task], again) {
			text := fmt.Sprintf("the task in which %s crashed may never be given to another worker", a.by.name)
			return guess{text: text, blamed: []int{a.assigned}}
		}
	}
	return guess{}
}
