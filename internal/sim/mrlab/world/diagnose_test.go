package world

import (
	"testing"

	"github.com/mcheck/mcheck/internal/sim/mrlab"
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
	if got := w.judgeExit(c).property; got != mrlab.LateWorker {
		t.Errorf("got %s, want %s", got, mrlab.LateWorker)
	}
}
