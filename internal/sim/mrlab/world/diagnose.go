package world

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/mcheck/mcheck/internal/sim/mrlab"
)

// What decides whether a run fails is the output, how processes end, and whether calls of Map and Reduce overlap.
// What is known of attempts and files serves to explain a failure.

// A flaw is a finding, or a doubt that becomes one if the output is wrong.
type flaw struct {
	property, text string
	blamed         []int // events whose source is quoted
	shown          []int // further events of the story
	reduced        int   // the call of Reduce that had wrong values; nothing later explains them
}

// doubt returns why the contents of a file may be wrong, or nil.
func (f *file) doubt(name string) *flaw {
	for _, h := range slices.Backward(f.writers) {
		a, first := h.attempt, f.writers[0]
		d := &flaw{property: mrlab.WholeFiles, blamed: []int{h.created}, shown: []int{first.changed, h.changed, f.changed}}
		switch {
		case a.by != first.attempt.by:
			if h.late() {
				d.property = mrlab.LateWorker
			}
			d.text = fmt.Sprintf("both %s and %s wrote to %s", first.attempt.by.name, a.by.name, name)
		case h.closed || a.reported != 0:
			continue
		case h.late() && h.truncated:
			d.property = mrlab.LateWorker
			d.text = fmt.Sprintf("the late %s began to write %s again", a.by.name, name)
		default:
			d.text = fmt.Sprintf("%s had not finished writing %s", a.by.name, name)
		}
		return d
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
	if d := f.doubt(name); d == nil && len(f.writers) > 0 {
		a.reads = append(a.reads, read{name, string(f.data), f.writers[0].attempt, a.lastRead, f.changed})
	} else if d != nil && a.badInput == nil {
		d.text, d.shown = d.text+", and "+p.name+" read it", append(d.shown, a.lastRead)
		a.badInput = d
	}
}

// noteMissing records that p has failed to use a file.
func (p *process) noteMissing(name, at string, err error) {
	if !errors.Is(err, syscall.ENOENT) {
		return
	}
	w, event := p.w, p.record("does not find %s", name)
	ours := slices.ContainsFunc([]string{w.dir, "/tmp", "/var/tmp"}, func(dir string) bool {
		return strings.HasPrefix(at, dir+"/")
	})
	if !ours && name != "" && (w.files[path.Dir(at)] == nil || !strings.HasPrefix(path.Base(at), "mr-")) {
		w.foreign = cmp.Or(w.foreign, name)
	}
	a := p.attempt
	if a == nil {
		return
	}
	a.lastRead, a.missing = event, at
	if gone, ok := w.removed[at]; ok && a.badInput == nil {
		a.badInput = gone.explain(w, name)
		a.badInput.text += ", and " + p.name + " needed it"
		a.badInput.shown = []int{event}
	}
}

func (r removal) explain(w *world, name string) *flaw {
	f := &flaw{property: mrlab.Output, blamed: []int{r.event}}
	f.text = fmt.Sprintf("%s removed %s", w.events[r.event].by.name, name)
	if r.late {
		f.property = mrlab.LateWorker
	}
	return f
}

// outputs returns the names of the files that the course's tests take for the output.
func (w *world) outputs() (names []string) {
	pattern := "mr-out*"
	if w.lab.Socket {
		pattern = "mr-out-[0-9]"
	}
	for _, at := range w.below(w.dir) {
		if is, _ := path.Match(pattern, at[len(w.dir)+1:]); is && w.files[at].mode.IsRegular() {
			names = append(names, path.Base(at))
		}
	}
	return names
}

// difference describes the first difference from a sequential run. It returns its key, the file that has or lacks the
// line, and the line if there is one.
func (w *world) difference() (text, key, name, line string) {
	seen := map[string]string{}
	for _, name := range w.outputs() {
		for line := range strings.SplitSeq(string(w.files[w.dir+"/"+name].data), "\n") {
			key, _, _ := strings.Cut(line, " ")
			switch want := expected[key]; {
			case line == "":
				continue
			case want == "":
				text = fmt.Sprintf("%s has the line %.60q, which a sequential run does not write", name, line)
			case line != want:
				text = fmt.Sprintf("%s has the line %.60q instead of %q", name, line, want)
			case seen[key] == name:
				text = fmt.Sprintf("%s has the line %q twice", name, line)
			case seen[key] != "":
				text = fmt.Sprintf("both %s and %s have the line %q", seen[key], name, line)
				if w.files[w.dir+"/"+seen[key]].doubt("") != nil {
					name = seen[key]
				}
			}
			if seen[key] = name; text != "" {
				return text, key, name, line
			}
		}
	}
	for _, key := range keys() {
		if seen[key] == "" {
			return fmt.Sprintf("the output lacks the line %q", expected[key]), key, fmt.Sprint("mr-out-", partition(key)), ""
		}
	}
	return "", "", "", ""
}

// judgeOutput compares the output with that of a sequential run.
func (w *world) judgeOutput(when string) *flaw {
	text, key, name, line := w.difference()
	if text == "" {
		return nil
	}
	f := w.cause(key, name, line)
	if f.property == mrlab.Output && w.plan.Shrunk {
		w.blameLateReport(f)
	}
	if f.text != "" {
		text += "; " + f.text
	}
	f.text, f.shown = when+", "+text, append(f.shown, w.done, w.processes[0].exit)
	return f
}

// blameLateReport explains a finding by the report of a late worker. That needs a run in which each fault matters.
func (w *world) blameLateReport(f *flaw) {
	for _, s := range w.faults {
		if a := s.attempt; a.late() && a.reported != 0 && (f.reduced == 0 || a.reported < f.reduced) {
			call := w.events[a.reported]
			f.property, f.blamed = mrlab.LateWorker, append([]int{call.reply}, f.blamed...)
			f.text = strings.TrimPrefix(f.text+"; ", "; ") + fmt.Sprintf("the late %s called %s", a.by.name, call.method)
			return
		}
	}
}

// cause looks for the reason why a file has a wrong line for a key, or none.
func (w *world) cause(key, name, line string) *flaw {
	at := w.dir + "/" + name
	f, uses := w.files[at], w.uses[reduceTask(key)]
	if gone, ok := w.removed[at]; f == nil && ok {
		return gone.explain(w, name)
	}
	if f == nil || len(f.writers) == 0 {
		if len(uses) == 0 {
			return &flaw{property: mrlab.Output, text: "no worker has run " + reduceTask(key)}
		}
		last := uses[len(uses)-1].event
		return &flaw{property: mrlab.Output, text: "there is no " + name, blamed: []int{last}}
	}
	h := f.writers[len(f.writers)-1]
	reducer := use{attempt: h.attempt}
	for _, u := range uses {
		if key+" "+u.result == line && line != expected[key] {
			reducer = u
		}
	}
	d := f.doubt(name)
	if d != nil && reducer.event == 0 {
		return d
	}
	a := reducer.attempt
	if d = cmp.Or(w.unmapped(key, line, a), readTwice(key, line, a, w.inputs), a.badInput); d == nil {
		d = &flaw{property: mrlab.Output, blamed: []int{cmp.Or(reducer.event, h.changed)}}
		if h.late() {
			d.property, d.blamed = mrlab.LateWorker, []int{f.changed}
			d.text = fmt.Sprintf("the late %s wrote %s", h.attempt.by.name, name)
		} else if reducer.event != 0 {
			d.text = a.by.name + " passed these values to Reduce"
		}
	}
	d.shown, d.reduced = append(d.shown, reducer.event, f.changed), reducer.event
	return d
}

// unmapped returns a finding if a line lacks the values of an input that was still being mapped when an attempt read.
func (w *world) unmapped(key, line string, a *attempt) *flaw {
	for i, name := range inputNames {
		missing := strings.Count(line, name) < strings.Count(expected[key], name)
		if end := w.mapped[name]; missing && a.lastRead != 0 && (end == 0 || end > a.lastRead) {
			f := &flaw{property: mrlab.MapsFirst, blamed: []int{a.assigned}, shown: []int{a.lastRead}}
			f.text = fmt.Sprintf("%s read the input of its reduce task before any worker had finished %s",
				a.by.name, mapTask(w.inputs[i]))
			if uses := w.uses[mapTask(w.inputs[i])]; len(uses) > 0 {
				f.shown = append(f.shown, uses[0].event)
			}
			return f
		}
	}
	return nil
}

// readTwice returns a finding if a line has too many values of an input, and an attempt has read two runs of its task.
func readTwice(key, line string, a *attempt, inputs []string) *flaw {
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
			f := &flaw{property: mrlab.Output, blamed: []int{s.event}, shown: []int{r.changed, s.changed, r.event}}
			f.text = fmt.Sprintf("%s read the results of two runs of %s: %s of %s and %s of %s",
				a.by.name, task, r.name, r.writer.by.name, s.name, s.writer.by.name)
			if s.writer.late() && s.writer.fault < s.changed {
				f.property = mrlab.LateWorker
			}
			return f
		}
	}
	return nil
}

// judgeEarlyReduce looks for a worker that has given up for lack of a file that an unfinished map task wrote later. The
// output does not show that, because its task is reassigned. After a stall, a worker has another reason to give up.
func (w *world) judgeEarlyReduce() *flaw {
	for _, p := range w.processes[1:] {
		a := p.attempt
		if !p.failed || a == nil || a.task != "" || a.fault != 0 || w.files[a.missing] == nil {
			continue
		}
		for _, h := range w.files[a.missing].writers {
			for i, name := range inputNames {
				task := mapTask(w.inputs[i])
				if h.attempt.task == task && w.mapped[name] > p.exit {
					text := fmt.Sprintf("%s needed %s before any worker had finished %s, which writes it",
						p.name, path.Base(a.missing), task)
					shown := []int{w.uses[task][0].event, a.lastRead, p.exit}
					return &flaw{property: mrlab.MapsFirst, text: text, blamed: []int{a.assigned}, shown: shown}
				}
			}
		}
	}
	return nil
}

// judgeExit judges the moment at which the coordinator has ended.
func (w *world) judgeExit(c *process) *flaw {
	f := w.judgeOutput("when the coordinator exits")
	// A coordinator that gives up explains an incomplete output, but not wrong values or what a late worker did.
	_, key, _, line := w.difference()
	if c.panics || c.failed && f != nil && f.property != mrlab.LateWorker && strings.HasPrefix(expected[key], line) {
		f = &flaw{property: mrlab.Survival, text: "the coordinator " + w.events[c.exit].text, blamed: []int{c.exit}}
		for call, server := range w.unanswered {
			if server == c && (f.shown == nil || call > f.shown[0]) {
				f.shown = []int{call}
			}
		}
	}
	return f
}

// judgeEndless explains why the coordinator has not ended.
func (w *world) judgeEndless() *flaw {
	c := w.processes[0]
	f := &flaw{property: mrlab.Termination}
	f.text = fmt.Sprintf("Done has not returned true %v after the last fault and the last new task", patience)
	if w.telling {
		w.dump = goroutines()
	}
	for _, call := range slices.Sorted(maps.Keys(w.unanswered)) {
		if e := w.events[call]; w.unanswered[call] == c && time.Since(w.begin)-e.at > patience/2 {
			f.text += fmt.Sprintf("; the coordinator has not answered %s of %s", e.method, e.by.name)
			f.shown = append(f.shown, call)
			return f
		}
	}
	w.dump = ""
	running := slices.ContainsFunc(w.processes[1:], func(p *process) bool { return p.exit == 0 })
	switch wrong, _, _, _ := w.difference(); {
	case w.lostTask(f):
	case len(w.uses) == 0 && len(w.faults) == 0:
		f.text += "; no worker has called Map"
	case wrong == "":
		f.text += ", although the output is complete"
		f.blamed = []int{w.recordDone("has not returned true from Done")}
	case !running && !w.plan.Restart:
		f.text += "; all workers have exited, and " + wrong
	}
	for _, p := range slices.Backward(w.processes[1:]) { // what the workers have come to
		if p.gaveUp() {
			f.blamed = append(f.blamed, p.exit)
			return f
		}
	}
	last := w.processes[len(w.processes)-1]
	f.shown = append(f.shown, last.answer, last.exit)
	return f
}

// gaveUp reports whether a process has failed by itself.
func (p *process) gaveUp() bool {
	return p.failed && !slices.ContainsFunc(p.w.faults, func(s suffered) bool { return s.event == p.exit })
}

// lostTask reports whether the task of a crashed worker was not run again, and if so adds that to a finding.
func (w *world) lostTask(f *flaw) bool {
	tasks := make([]string, 0, len(w.inputs)+len(expected))
	for _, input := range w.inputs {
		tasks = append(tasks, mapTask(input))
	}
	for _, key := range keys() {
		tasks = append(tasks, reduceTask(key))
	}
	never := slices.IndexFunc(tasks, func(task string) bool { return len(w.uses[task]) == 0 })
	if slices.ContainsFunc(w.processes[1:], (*process).gaveUp) {
		never = -1 // the task may have gone to a worker that failed before it called Map or Reduce
	}
	for _, s := range slices.Backward(w.faults) {
		a, text := s.attempt, ""
		again := func(u use) bool { return u.event > s.event || u.attempt.reported != 0 }
		switch {
		case a.by.exit != s.event:
		case a.task == "" && never >= 0:
			text = fmt.Sprintf("%s crashed at the start of a task, and no worker runs %s", a.by.name, tasks[never])
		case a.task != "" && !slices.ContainsFunc(w.uses[a.task], again):
			text = fmt.Sprintf("%s crashed in the task with %s, and no other worker runs that", a.by.name, a.task)
		}
		if text != "" {
			f.property, f.text, f.blamed = mrlab.Reassignment, text+"; "+f.text, []int{a.assigned}
			return true
		}
	}
	return false
}

// judgeParallelism judges a run without faults whose tasks are slow enough for idle workers to join in.
func (w *world) judgeParallelism() *flaw {
	if len(w.faults) > 0 || w.plan.Work < slowWork || w.plan.Workers < 2 {
		return nil
	}
	for _, op := range []string{opMap, opReduce} {
		if w.overlap[op] {
			continue
		}
		f := &flaw{property: mrlab.Parallelism}
		f.text = fmt.Sprintf("no two of %d workers ever run %s at the same time, although each call takes at least %v",
			w.plan.Workers, op, w.plan.Work/2)
		var first []use
		for task, uses := range w.uses {
			if strings.HasPrefix(task, op) && uses[0].attempt.task == task {
				first = append(first, uses[0])
			}
		}
		slices.SortFunc(first, func(a, b use) int { return a.event - b.event })
		for _, u := range first[:min(len(first), 2)] {
			f.blamed, f.shown = []int{u.attempt.assigned}, append(f.shown, u.event, u.attempt.reported)
		}
		return f
	}
	return nil
}
