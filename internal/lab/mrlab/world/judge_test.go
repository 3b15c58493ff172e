package world

import (
	"reflect"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

func TestRepeatedTaskIsNotLate(t *testing.T) {
	const reported, changed = 5, 9
	for assigned, want := range map[int]bool{reported - 1: true, reported + 1: false} {
		w, task := newWorld(Lab{}, mrlab.Plan{}), reduceTask("fox")
		first := &attempt{task: task, assigned: 1, reported: reported}
		second := &attempt{by: &process{w: w}, task: task, assigned: assigned}
		w.uses[task] = []use{{attempt: first}, {attempt: second}}
		if got := (&OsFile{attempt: second, changed: changed}).late(); got != want {
			t.Errorf("assigned at %d, reported by another at %d: late is %v", assigned, reported, got)
		}
	}
}

func TestFailedCoordinatorExplainsOnlyIncompleteOutput(t *testing.T) {
	for output, want := range map[string]string{
		"":                  mrlab.Survival,
		expected["fox"][:6]: mrlab.Survival,
		"fox 1 oak\n":       mrlab.Output,
	} {
		w := newWorld(Lab{}, mrlab.Plan{})
		c := &process{w: w, failed: true}
		w.processes, c.exit = []*process{c}, c.record("calls log.Fatal")
		w.files[w.dir+"/mr-out-2"] = &file{data: []byte(output)}
		if got := w.judgeExit(c).property; got != want {
			t.Errorf("output %q: got %s, want %s", output, got, want)
		}
	}
}

func TestFailedCoordinatorDoesNotHideALateWorker(t *testing.T) {
	w := newWorld(Lab{}, mrlab.Plan{})
	c, late := &process{w: w, failed: true}, &process{w: w}
	w.processes, c.exit = []*process{c, late}, c.record("calls log.Fatal")
	_, _, missing, _ := w.difference()
	w.removed[w.dir+"/"+missing] = removal{event: late.record("removes it"), late: true}
	if f := w.judgeExit(c); !strings.Contains(f.text, "the output lacks") || !strings.Contains(f.guess.text, "removed") {
		t.Errorf("got %s; possible cause: %s", f.text, f.guess.text)
	}
}

func TestReducerReadsTwoRunsOfAMapTask(t *testing.T) {
	for _, writesLate := range []bool{false, true} {
		w := newWorld(Lab{}, mrlab.Plan{Shrunk: true})
		worker := func(name, task string) *process {
			p := &process{w: w, name: name}
			w.processes, p.working().task = append(w.processes, p), task
			return p
		}
		write := func(p *process, name, data string, closed bool) {
			f := &file{data: []byte(data)}
			(&OsFile{file: f, closed: closed}).change(p, "writes to")
			w.files[w.dir+"/"+name] = f
		}
		const fir = "Map of pg-fir.txt"
		slow, fast := worker("w1", fir), worker("w2", fir)
		crashed, reducer := worker("w3", reduceTask("fox")), worker("w4", reduceTask("fox"))
		write(slow, "a", "fox fir", true)
		slow.attempt.fault, slow.attempt.stalled = slow.record("stalls"), timeout
		w.faults = []suffered{{slow.attempt.fault, slow.attempt}}
		write(fast, "b", "fox fir", true)
		if writesLate {
			write(slow, "a", "fox fir", true)
		}
		write(crashed, "unrelated", "", false)
		for _, name := range []string{"unrelated", "a", "b"} {
			reducer.noteRead(name, w.files[w.dir+"/"+name])
		}
		result := expected["fox"][len("fox "):] + ",fir"
		w.uses[reduceTask("fox")] = []use{{reducer.attempt, reducer.record("reduces"), result}}
		write(reducer, "mr-out-2", "fox "+result, true)
		slow.attempt.reported = slow.record("reports")
		if f := w.judgeOutput(""); f.property != mrlab.Output || !strings.Contains(f.guess.text, "two runs of "+fir) {
			t.Errorf("got %s: %s; possible cause: %s", f.property, f.text, f.guess.text)
		}
	}
}

func TestFailingWorkersAreNoLostTask(t *testing.T) {
	for _, task := range []string{"", reduceTask("fox")} {
		for _, fails := range []bool{false, true} {
			w := newWorld(Lab{}, mrlab.Plan{})
			crashed, other := &process{w: w, failed: true}, &process{w: w, failed: fails}
			w.processes, crashed.working().task = []*process{{w: w}, crashed, other}, task
			crashed.exit, other.exit = crashed.record("crashes"), other.record("ends")
			w.faults = []suffered{{crashed.exit, crashed.attempt}}
			if f := w.judgeEndless(); f.property != mrlab.Termination || (f.guess.text == "") != fails {
				t.Errorf("task %q, another worker fails: %v; got %s, possible cause: %s", task, fails, f.property, f.guess.text)
			}
		}
	}
}

func TestStoryShowsNoListAsEmpty(t *testing.T) {
	if got := format(reflect.ValueOf([]string{"a"}), 1); got != "[1 item]" {
		t.Errorf("got %s", got)
	}
}
