package history_test

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/spec"
)

func read(t *testing.T, text string) []history.Operation {
	t.Helper()
	operations, _, err := history.Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return operations
}

// lines makes a history of operations one after the other, such as "enqueue 1" and "dequeue -> 1".
func lines(operations ...string) string {
	var b strings.Builder
	for k, o := range operations {
		o, answer, _ := strings.Cut(o, " -> ")
		f, value, _ := strings.Cut(o, " ")
		for _, event := range []string{"invoke", "ok"} {
			if event == "ok" && answer != "" {
				value = answer
			}
			fmt.Fprintf(&b, "{:process %d, :type :%s, :f :%s, :value %s}\n", k%3, event, f, map[bool]string{true: "nil", false: value}[value == ""])
		}
	}
	return b.String()
}

func TestSpecifications(t *testing.T) {
	var many []string // of a queue, all in order
	for k := range 200 {
		many = append(many, fmt.Sprint("enqueue ", k), fmt.Sprint("dequeue -> ", k))
	}
	for _, test := range []struct {
		spec     string
		history  []string
		conflict []string // nil if there is none
	}{
		{"queue", many, nil},
		{"queue", slices.Concat(many, []string{"enqueue 7", "dequeue -> 7", "dequeue -> 7"})[2*8:], []string{"dequeue -> 7", "dequeue -> 7"}},
		{"queue", []string{"enqueue 1", "enqueue 2", "enqueue 3", "dequeue -> 2"}, []string{"enqueue 1", "dequeue -> 2"}},
		{"queue", []string{"enqueue 1", "dequeue -> 1", "dequeue -> nil"}, nil},
		{"list", []string{"append 1", "append 2", "read -> [1 2]"}, nil},
		{"list", []string{"append 1", "append 2", "read -> [2 1]"}, []string{"append 2", "read -> [2,1]"}},
		{"set", []string{"add 2", "add 1", "add 2", "read -> #{1 2}", "remove 1", "read -> (2)"}, nil},
		{"set", []string{"add 2", "remove 2", "add 3", "read -> #{2 3}"}, []string{"remove 2", "read -> [2,3]"}},
		{"lock", []string{"acquire", "release", "acquire"}, nil},
		{"lock", []string{"acquire", "release", "acquire", "acquire"}, []string{"acquire -> nil", "acquire -> nil"}},
	} {
		t.Run(test.spec, func(t *testing.T) {
			specs := history.Specifications()
			s := specs[slices.IndexFunc(specs, func(s history.Specification) bool { return s.Name == test.spec })]
			r, err := history.Check(t.Context(), s, read(t, lines(test.history...)), history.Options{Timeout: time.Minute})
			if err != nil {
				t.Fatal(err)
			}
			var conflict []string
			if r.Conflict != nil {
				for _, o := range r.Conflict.Operations {
					conflict = append(conflict, o.String())
				}
			}
			if r.Verdict == history.Unknown || !slices.Equal(conflict, test.conflict) {
				t.Errorf("%s, want the conflict %q, not %q", r.Verdict, test.conflict, conflict)
			}
		})
	}
}

// An operation without an answer may have taken effect at any time, or never.
func TestAmbiguous(t *testing.T) {
	const write = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :info, :f :write, :value 1}\n"
	read0, read1 := lines("read -> nil"), lines("read -> 1")
	for _, test := range []struct {
		history string
		want    history.Verdict
	}{
		{write + read0, history.Holds},
		{write + read1, history.Holds},
		{write + read0 + read0 + read1 + read1, history.Holds},
		{write + read1 + read0, history.Violated},
		{read1 + write, history.Violated},
		{strings.ReplaceAll(write, "info", "fail") + read1, history.Violated},
	} {
		r, err := history.Check(t.Context(), history.Of(history.Register()), read(t, test.history), history.Options{})
		if err != nil || r.Verdict != test.want {
			t.Errorf("%v, %v, want %s of\n%s", r.Verdict, err, test.want, test.history)
		}
	}
}

type growing struct{ Seen []int }

// puzzle is a specification for which a search has to try all orders.
func puzzle(slow func()) history.Specification {
	return history.Of(spec.Model[growing]{
		Name: "puzzle", Init: spec.Only(growing{}),
		Actions: []spec.Action[growing]{
			spec.ForAll("add", spec.Only(1), func(g *growing, n int) bool {
				slow()
				g.Seen = append(g.Seen, n)
				return true
			}),
			spec.Do("never", func(*growing) bool { return false }),
		},
	})
}

// concurrent are n operations at the same time, and one after them that is impossible.
func concurrent(n int) string {
	var b strings.Builder
	for _, event := range []string{"invoke", "ok"} {
		for k := range n {
			fmt.Fprintf(&b, "{:process %d, :type :%s, :f :add, :value %d}\n", k, event, k)
		}
	}
	return b.String() + lines("never")
}

func TestLimits(t *testing.T) {
	operations := read(t, concurrent(12))
	for _, test := range []struct {
		name  string
		o     history.Options
		slow  func()
		limit string
	}{
		{"time", history.Options{Timeout: 300 * time.Millisecond}, func() {}, "the time limit of 300ms was reached"},
		{"memory", history.Options{Memory: 64 << 20}, func() {}, "the memory limit of 64 MiB was reached"},
		{"a specification that hangs", history.Options{Timeout: 300 * time.Millisecond}, func() { select {} },
			"the time limit of 300ms was reached"},
	} {
		t.Run(test.name, func(t *testing.T) {
			begin := time.Now()
			r, err := history.Check(t.Context(), puzzle(test.slow), operations, test.o)
			if err != nil || r.Verdict != history.Unknown || r.Limit != test.limit {
				t.Errorf("%+v, %v, want the limit %q", r, err, test.limit)
			}
			if took := time.Since(begin); test.o.Timeout > 0 && took > 5*time.Second {
				t.Errorf("took %v", took)
			}
		})
	}
}

// A clock that stands still lets everything overlap, but the order of the lines is tried first.
func TestCoarseClock(t *testing.T) {
	var file strings.Builder
	note := func(client int, event, f string, value any) {
		fmt.Fprintf(&file, "{:process %d, :type :%s, :f :%s, :value %v, :time 5}\n", client, event, f, value)
	}
	for round := range 100 {
		for _, event := range []string{"invoke", "ok"} {
			for client := range 5 {
				note(client, event, "write", 5*round+client)
			}
		}
		note(5+round%5, "invoke", "read", "nil")
		note(5+round%5, "ok", "read", 5*round+round%5)
	}
	r, err := history.Check(t.Context(), history.Of(history.Register()), read(t, file.String()), history.Options{Timeout: 20 * time.Second})
	if err != nil || r.Verdict != history.Holds {
		t.Errorf("%+v, %v, want that it holds", r, err)
	}
}

// A violation that was found before the limit is still one if there was no time to look for a short conflict.
func TestViolationBeforeLimit(t *testing.T) {
	var steps atomic.Int32
	hangs := puzzle(func() {
		if steps.Add(1) > 1 { // the verdict needs one
			select {}
		}
	})
	r, err := history.Check(t.Context(), hangs, read(t, concurrent(1)), history.Options{Timeout: 300 * time.Millisecond})
	if err != nil || r.Verdict != history.Violated || !r.Conflict.Longer {
		t.Errorf("%+v, %v, want a violation that may have a shorter conflict", r, err)
	}
}

// A queue can have any number of states. Few of them matter to six operations, and a search that asks about all must not make more.
func TestConflictOfQueue(t *testing.T) {
	r, err := history.Check(t.Context(), history.Of(history.Queue()), read(t, `
		{:process 0, :type :invoke, :f :dequeue}
		{:process 1, :type :invoke, :f :enqueue, :value 1}
		{:process 1, :type :ok, :f :enqueue}
		{:process 1, :type :invoke, :f :enqueue, :value a}
		{:process 2, :type :invoke, :f :dequeue}
		{:process 2, :type :ok, :f :dequeue, :value 1}
		{:process 2, :type :invoke, :f :enqueue, :value b}
		{:process 2, :type :ok, :f :enqueue}
		{:process 0, :type :ok, :f :dequeue, :value 1}
		{:process 0, :type :invoke, :f :dequeue}
		{:process 0, :type :ok, :f :dequeue, :value b}`), history.Options{Consistency: history.Snapshot, Timeout: 20 * time.Second})
	if err != nil || r.Verdict != history.Violated || r.Conflict.Longer || len(r.Conflict.Operations) != 2 {
		t.Errorf("%+v, %v, want that two operations contradict each other", r, err)
	}
}

func TestPanic(t *testing.T) {
	_, err := history.Check(t.Context(), puzzle(func() { panic("out of order") }), read(t, concurrent(2)), history.Options{})
	if err == nil || err.Error() != "specification puzzle panicked: out of order" {
		t.Errorf("%v, want the panic", err)
	}
}
