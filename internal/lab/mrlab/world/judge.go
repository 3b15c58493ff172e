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

	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

// A flaw is a symptom that a run has shown: in the output, in how processes end, or in whether calls of Map and Reduce
// overlap. Its property and its text come from this file, and state only what was recorded. A guess decides neither.
type flaw struct {
	property, text string
	blamed         []int // events whose source is quoted
	shown          []int // further events of the story
	guess          guess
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
				text = fmt.Sprintf("%s has the line %s, which a sequential run does not write", name, excerpt(line))
			case line != want:
				text = fmt.Sprintf("%s has the line %s instead of %q", name, excerpt(line), want)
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

// excerpt quotes a line, and shows if it is cut.
func excerpt(line string) string {
	if len([]rune(line)) > 60 {
		return fmt.Sprintf("%.60q...", line)
	}
	return fmt.Sprintf("%q", line)
}

// judgeOutput compares the output with that of a sequential run.
func (w *world) judgeOutput(when string) *flaw {
	text, key, name, line := w.difference()
	if text == "" {
		return nil
	}
	f := &flaw{property: mrlab.Output, text: when + ", " + text, shown: []int{w.done, w.processes[0].exit}}
	last := 0 // the last event that has to do with the line
	if uses := w.uses[reduceTask(key)]; len(uses) > 0 {
		last = uses[len(uses)-1].event
	} else if expected[key] != "" {
		f.text += "; no worker has run " + reduceTask(key)
	}
	if out := w.files[w.dir+"/"+name]; out != nil {
		last, f.shown = out.changed, append(f.shown, out.changed)
	} else {
		f.text += "; there is no " + name
	}
	reducer := w.wrongReduce(key, line)
	if reducer.event != 0 {
		f.text += "; " + reducer.attempt.by.name + " passed these values to Reduce"
	}
	f.shown, f.guess = append(f.shown, reducer.event), w.guessOutput(key, name, line, reducer)
	if len(f.guess.blamed) == 0 {
		f.blamed = []int{cmp.Or(reducer.event, last)}
	}
	return f
}

// wrongReduce returns the last call of Reduce whose result is in a wrong line, if there is one.
func (w *world) wrongReduce(key, line string) use {
	for _, u := range slices.Backward(w.uses[reduceTask(key)]) {
		if key+" "+u.result == line && line != expected[key] {
			return u
		}
	}
	return use{}
}

// judgeExit judges the moment at which the coordinator has ended.
func (w *world) judgeExit(c *process) *flaw {
	output := w.judgeOutput("when the coordinator exits")
	_, key, _, line := w.difference()
	incomplete := output != nil && strings.HasPrefix(expected[key], line)
	if survived := !c.panics && (!c.failed || !incomplete); survived {
		return output
	}
	f := &flaw{property: mrlab.Survival, text: "the coordinator " + w.events[c.exit].text, blamed: []int{c.exit}}
	if !c.panics { // it may end in this way on purpose, so the output is part of the symptom
		f.text, f.shown = f.text+"; "+output.text, output.shown
		if output.guess.late {
			f.guess = output.guess
		}
	}
	if calls := w.unansweredBy(c); len(calls) > 0 {
		f.shown = append(f.shown, calls[len(calls)-1])
	}
	return f
}

// unansweredBy returns the calls that a process has received and not answered, in order.
func (w *world) unansweredBy(p *process) []int {
	calls := slices.Sorted(maps.Keys(w.unanswered))
	return slices.DeleteFunc(calls, func(call int) bool { return w.unanswered[call] != p })
}

// longAgo reports whether an event is too old for the end of the run to have merely cut off what follows it.
func (w *world) longAgo(event int) bool { return time.Since(w.begin)-w.events[event].at > patience/2 }

// judgeEndless describes a job whose coordinator has not ended.
func (w *world) judgeEndless() *flaw {
	f := &flaw{property: mrlab.Termination}
	f.text = fmt.Sprintf("Done has not returned true %v after the last fault and the last new task", patience)
	workers := w.processes[1:]
	running := slices.ContainsFunc(workers, func(p *process) bool { return p.exit == 0 })
	switch wrong, _, _, _ := w.difference(); {
	case wrong == "":
		f.text += ", although the output is complete"
		f.blamed = []int{w.recordDone("has not returned true from Done")}
	case len(w.uses) == 0:
		f.text += "; no worker has called Map"
	case !running && !w.plan.Restart:
		f.text += "; all workers have exited, and " + wrong
	}
	if calls := w.unansweredBy(w.processes[0]); len(calls) > 0 && w.longAgo(calls[0]) {
		e := w.events[calls[0]]
		f.text += fmt.Sprintf("; the coordinator has not answered %s of %s", e.method, e.by.name)
		f.shown = calls[:1]
		if w.telling {
			w.dump = goroutines()
		}
	}
	w.noteHolders()
	for _, p := range slices.Backward(workers) { // what the workers have come to
		if p.gaveUp() {
			f.text += "; " + p.name + " " + w.events[p.exit].text
			f.blamed = append(f.blamed, p.exit)
			return f
		}
		if p.silent() {
			f.text += "; " + p.name + " has stopped calling the coordinator"
			f.shown = append(f.shown, p.answer)
			return f
		}
	}
	last := w.processes[len(w.processes)-1]
	f.shown = append(f.shown, last.answer, last.exit)
	f.guess = w.guessLostTask()
	if twice := w.guessCountedTwice(); twice != nil && f.guess.text == "" && len(w.holders) == 0 {
		f.guess = *twice
	}
	return f
}

// noteHolders records where the locks were taken for which running processes have long been waiting.
func (w *world) noteHolders() {
	for _, wait := range w.net.LockWaits(patience / 2) {
		if p := w.byNode[wait.Holder.Node]; p != nil && p.exit == 0 {
			w.holders = append(w.holders, mrlab.Step{
				Process: p.name, Text: "has taken a lock here, and not released it", Site: w.site(event{stack: wait.Holder.Stack}),
			})
		}
	}
}

// gaveUp reports whether a process has failed by itself.
func (p *process) gaveUp() bool {
	return p.failed && !slices.ContainsFunc(p.w.faults, func(s suffered) bool { return s.event == p.exit })
}

// silent reports whether a worker that is still running has long had neither a call in progress nor a new one.
func (p *process) silent() bool {
	for i, e := range slices.Backward(p.w.events) {
		if e.by == p && e.method != "" {
			return p.exit == 0 && p.w.unanswered[i] == nil && p.w.longAgo(max(i, e.reply))
		}
	}
	return false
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
	if a := p.attempt; a != nil {
		a.lastRead, a.missed, a.missing = event, event, at
		a.suspectRemoval(name, at)
	}
}

// judgeWorkers looks for a worker that has failed right after it missed a file that an unfinished map task wrote later.
// The output does not show that, because its task is reassigned. After a stall, a worker has another reason to give up.
func (w *world) judgeWorkers() *flaw {
	for _, p := range w.processes[1:] {
		a := p.attempt
		if !p.failed || a == nil || a.task != "" || a.fault != 0 || w.files[a.missing] == nil ||
			slices.ContainsFunc(w.events[a.missed+1:p.exit], func(e event) bool { return e.by == p }) {
			continue
		}
		for _, h := range w.files[a.missing].writers {
			i := slices.IndexFunc(w.inputs, func(input string) bool { return mapTask(input) == h.attempt.task })
			if i < 0 || w.mapped[inputNames[i]] < p.exit {
				continue
			}
			f := &flaw{property: mrlab.WorkerSurvival, blamed: []int{p.exit}}
			f.text = fmt.Sprintf("%s %s, and then %s; %s, which runs %s, writes that file",
				p.name, w.events[a.missed].text, w.events[p.exit].text, h.attempt.by.name, h.attempt.task)
			f.shown = []int{w.uses[h.attempt.task][0].event, a.missed, w.files[a.missing].changed}
			f.guess = guessEarlyReduce(a, h.attempt.task)
			return f
		}
	}
	return nil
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
		f.text = fmt.Sprintf("no two of %d workers run %s at the same time, although each call takes at least %v",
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
		if len(first) > 0 {
			w.noteEarlyExit(f, first[len(first)-1].event)
		}
		return f
	}
	return nil
}

// noteEarlyExit adds to a finding a worker that had ended before the event that begins the last task of a kind.
func (w *world) noteEarlyExit(f *flaw, last int) {
	for _, p := range w.processes[1:] {
		if p.exit != 0 && p.exit < last {
			f.text += "; before the last of these tasks begins, " + p.name + " " + w.events[p.exit].text
			f.blamed, f.shown = []int{p.exit}, append(f.shown, p.answer)
			return
		}
	}
}
