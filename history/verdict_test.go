package history_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/mcheck/mcheck/history"
)

// TestVerdicts: small histories whose verdict follows from the definitions.
func TestVerdicts(t *testing.T) {
	for _, test := range []struct {
		name, spec  string
		consistency history.Consistency
		history     string
		want        history.Verdict
	}{
		{"two transactions write the value that is there already", "kv", history.Snapshot, `
			{:process 0, :type :invoke, :f :txn, :value [[:w l 0]]}
			{:process 0, :type :ok, :f :txn, :value [[:w l 0]]}
			{:process 1, :type :invoke, :f :txn, :value [[:r x nil] [:w l 0] [:w y 1]]}
			{:process 2, :type :invoke, :f :txn, :value [[:r y nil] [:w l 0] [:w x 1]]}
			{:process 1, :type :ok, :f :txn, :value [[:r x nil] [:w l 0] [:w y 1]]}
			{:process 2, :type :ok, :f :txn, :value [[:r y nil] [:w l 0] [:w x 1]]}`, history.Violated},
		{"numbers that are equal, and written in different ways", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "value": [1.0, 1e2]}
			{"process": 0, "type": "ok", "f": "write"}
			{"process": 0, "type": "invoke", "f": "read"}
			{"process": 0, "type": "ok", "f": "read", "value": [1, 100]}`, history.Holds},
		{"a number that is read as a string from a list", "list", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "append", "value": 1}
			{"process": 0, "type": "ok", "f": "append"}
			{"process": 0, "type": "invoke", "f": "append", "value": "2"}
			{"process": 0, "type": "ok", "f": "append"}
			{"process": 0, "type": "invoke", "f": "append", "value": "null"}
			{"process": 0, "type": "ok", "f": "append"}
			{"process": 0, "type": "invoke", "f": "read"}
			{"process": 0, "type": "ok", "f": "read", "value": ["1", 2.0, "null"]}`, history.Violated},
		{"a string that is no number", "list", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "append", "value": "01"}
			{"process": 0, "type": "ok", "f": "append"}
			{"process": 0, "type": "invoke", "f": "read"}
			{"process": 0, "type": "ok", "f": "read", "value": [1]}`, history.Violated},
		{"integers that are not equal, but would be as floating-point numbers", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "value": 9007199254740993}
			{"process": 0, "type": "ok", "f": "write"}
			{"process": 0, "type": "invoke", "f": "read"}
			{"process": 0, "type": "ok", "f": "read", "value": 9007199254740992}`, history.Violated},
		{"a refused transaction of which one step was possible, and one not", "register", history.Linearizable, `
			{:process 0, :type :invoke, :f :txn, :value [[:cas x [nil 1]] [:cas y [2 3]]]}
			{:process 0, :type :refused, :f :txn, :value [[:cas x [nil 1]] [:cas y [2 3]]]}`, history.Holds},
		{"a refused transaction that was possible", "register", history.Linearizable, `
			{:process 0, :type :invoke, :f :txn, :value [[:cas x [nil 1]] [:cas x [1 3]]]}
			{:process 0, :type :refused, :f :txn, :value [[:cas x [nil 1]] [:cas x [1 3]]]}`, history.Violated},
		{"clients that agree in the end, on a write that was not the last", "register", history.Eventual,
			lines("write 1", "write 2", "read -> nil", "read -> 1", "read -> 1", "read -> 1"), history.Holds},
		{"clients that do not agree in the end", "register", history.Eventual,
			lines("write 1", "write 2", "read -> 1", "read -> 2"), history.Violated},
		{"clients that agree on an old state", "register", history.Eventual,
			lines("write 1", "read -> nil", "read -> nil"), history.Violated},
		{"a client that asks in other words when it knows", "register", history.Eventual, `
			{:process 0, :type :invoke, :f :write, :value 1}
			{:process 0, :type :ok, :f :write, :value 1}
			{:process 1, :type :invoke, :f :read}
			{:process 1, :type :ok, :f :read, :value nil}
			{:process 1, :type :invoke, :f :get}
			{:process 1, :type :ok, :f :get, :value 1}`, history.Holds},
		{"an element that was lost", "set", history.Eventual, lines("add 1", "add 2", "add 3", "read -> [1 3]", "read -> [3 1]"), history.Violated},
		{"appended in another order", "list", history.Eventual, lines("append 1", "append 2", "append 3", "read -> [3 1 2]"), history.Holds},
		{"clients that disagree while a write may take effect", "register", history.Eventual,
			lines("write 1") + "{:process 7, :type :invoke, :f :write, :value 2}\n" + lines("read -> 2", "read -> 1"), history.Unknown},
		{"no question after the last write", "register", history.Eventual, lines("write 1", "read -> nil", "write 2"), history.Unknown},
		{"a value that only a refused operation would have written", "register", history.Causal, `
			{:process 0, :type :invoke, :f :write, :value 1}
			{:process 0, :type :ok, :f :write, :value 1}
			{:process 1, :type :invoke, :f :cas, :value [1 2]}
			{:process 1, :type :refused, :f :cas, :value [1 2]}
			{:process 2, :type :invoke, :f :read}
			{:process 2, :type :ok, :f :read, :value 2}`, history.Violated},
		{"the same, refused when its client had gone on", "register", history.Sequential, `
			{:process 0, :type :invoke, :f :write, :value 1}
			{:process 0, :type :ok, :f :write, :value 1}
			{:process 1, :type :invoke, :f :cas, :value [1 2], :call 1}
			{:process 1, :type :invoke, :f :read, :call 2}
			{:process 1, :type :refused, :f :cas, :value [1 2], :call 1}
			{:process 1, :type :ok, :f :read, :value 2, :call 2}`, history.Violated},
		{"the files of two clients, joined", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "value": 1, "time": 10}
			{"process": 0, "type": "ok", "f": "write", "value": 1, "time": 20}
			{"process": 0, "type": "invoke", "f": "write", "value": 2, "time": 50}
			{"process": 0, "type": "ok", "f": "write", "value": 2, "time": 60}
			{"process": 1, "type": "invoke", "f": "read", "value": null, "time": 20}
			{"process": 1, "type": "ok", "f": "read", "value": null, "time": 30}
			{"process": 1, "type": "invoke", "f": "read", "value": null, "time": 30}
			{"process": 1, "type": "ok", "f": "read", "value": 1, "time": 50}`, history.Holds},
		{"operations of two clients at one time, which each register allows by itself", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1, "time": 5}
			{"process": 0, "type": "ok", "f": "write", "key": "x", "time": 5}
			{"process": 0, "type": "invoke", "f": "read", "key": "y", "time": 5}
			{"process": 0, "type": "ok", "f": "read", "key": "y", "value": null, "time": 5}
			{"process": 1, "type": "invoke", "f": "write", "key": "y", "value": 1, "time": 5}
			{"process": 1, "type": "ok", "f": "write", "key": "y", "time": 5}
			{"process": 1, "type": "invoke", "f": "read", "key": "x", "time": 5}
			{"process": 1, "type": "ok", "f": "read", "key": "x", "value": null, "time": 5}
			{"process": 2, "type": "invoke", "f": "read", "key": "x", "time": 1}
			{"process": 2, "type": "ok", "f": "read", "key": "x", "value": null, "time": 2}`, history.Violated},
		{"an answer that came at the time at which its client went on", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "value": 1, "call": 1, "time": 3}
			{"process": 0, "type": "invoke", "f": "read", "call": 2, "time": 5}
			{"process": 0, "type": "ok", "f": "write", "call": 1, "time": 5}
			{"process": 0, "type": "ok", "f": "read", "value": null, "call": 2, "time": 5}
			{"process": 1, "type": "invoke", "f": "read", "time": 1}
			{"process": 1, "type": "ok", "f": "read", "value": null, "time": 2}`, history.Holds},
		{"a late answer that came before a later call, at the same time", "register", history.Linearizable, `
			{"process": 1, "type": "invoke", "f": "read", "time": 8}
			{"process": 1, "type": "ok", "f": "read", "value": 1, "time": 9}
			{"process": 0, "type": "invoke", "f": "write", "value": 1, "call": 1, "time": 1}
			{"process": 0, "type": "invoke", "f": "read", "call": 2, "time": 2}
			{"process": 0, "type": "ok", "f": "read", "value": null, "call": 2, "time": 3}
			{"process": 0, "type": "ok", "f": "write", "call": 1, "time": 5}
			{"process": 0, "type": "invoke", "f": "read", "call": 3, "time": 5}
			{"process": 0, "type": "ok", "f": "read", "value": null, "call": 3, "time": 6}`, history.Violated},
		{"a late answer before a call to another register, which each register allows by itself", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1, "call": 1, "time": 1}
			{"process": 0, "type": "invoke", "f": "read", "key": "z", "call": 2, "time": 2}
			{"process": 0, "type": "ok", "f": "read", "key": "z", "value": null, "call": 2, "time": 3}
			{"process": 0, "type": "ok", "f": "write", "key": "x", "call": 1, "time": 5}
			{"process": 0, "type": "invoke", "f": "read", "key": "y", "call": 3, "time": 5}
			{"process": 0, "type": "ok", "f": "read", "key": "y", "value": null, "call": 3, "time": 6}
			{"process": 1, "type": "invoke", "f": "write", "key": "y", "value": 1, "time": 5}
			{"process": 1, "type": "ok", "f": "write", "key": "y", "time": 5}
			{"process": 1, "type": "invoke", "f": "read", "key": "x", "time": 5}
			{"process": 1, "type": "ok", "f": "read", "key": "x", "value": null, "time": 6}`, history.Violated},
		{"a compare-and-set that failed for another reason than the value", "register", history.Linearizable,
			"INFO jepsen.util - 0 :invoke :write 1\nINFO jepsen.util - 0 :ok :write 1\n" +
				"INFO jepsen.util - 1 :invoke :cas [1 2]\nINFO jepsen.util - 1 :fail :cas [1 2] \"no leader\"\n", history.Holds},
		{"a compare-and-set that failed without an error, and so had no effect", "register", history.Linearizable,
			"INFO jepsen.util - 0 :invoke :write 1\nINFO jepsen.util - 0 :ok :write 1\n" +
				"INFO jepsen.util - 1 :invoke :cas [1 2]\nINFO jepsen.util - 1 :fail :cas [1 2]\n", history.Holds},
		{"the output of a test around the events, and a last line that is cut off", "register", history.Linearizable, `=== RUN TestKV
			{"process": 0, "type": "invoke", "f": "write", "value": 1}
			{"process": 0, "type": "ok", "f": "write", "value": 1}
			--- FAIL: TestKV (3.2s)
			{"process": 1, "type": "invoke", "f": "read", "value": null}
			{"process": 1, "type": "ok", "f": "read", "value": null}
			{"process": 1, "type": "inv`, history.Violated},
		{"events after other text with brackets", "register", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "write", "value": 1}
			s1 {term 3} {"process": 0, "type": "ok", "f": "write", "value": 1}
			s1 {term 3} {"process": 1, "type": "invoke", "f": "read", "value": null}
			s1 {term 3} {"process": 1, "type": "ok", "f": "read", "value": null}`, history.Violated},
		{"maps without commas", "register", history.Linearizable, `
			{:type :invoke :process 0 :f :write :value 1}
			{:type :ok :process 0 :f :write :value 1}`, history.Holds},
		{"a last line without a newline", "register", history.Linearizable,
			"0 :invoke :write 12\n0 :ok :write 12\n1 :invoke :read nil\n1 :ok :read 1", history.Violated},
		{"a put that replaces what another has written, and one that is refused for it", "versions", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "get", "key": "x"}
			{"process": 0, "type": "ok", "f": "get", "key": "x", "value": null}
			{"process": 0, "type": "invoke", "f": "put", "key": "x", "value": ["a", 0]}
			{"process": 0, "type": "ok", "f": "put", "key": "x"}
			{"process": 1, "type": "invoke", "f": "put", "key": "x", "value": ["b", 0]}
			{"process": 1, "type": "refused", "f": "put", "key": "x"}
			{"process": 1, "type": "invoke", "f": "get", "key": "x"}
			{"process": 1, "type": "ok", "f": "get", "key": "x", "value": ["a", 1]}`, history.Holds},
		{"two puts that replace the same version", "versions", history.Linearizable, `
			{"process": 0, "type": "invoke", "f": "put", "key": "x", "value": ["a", 0]}
			{"process": 1, "type": "invoke", "f": "put", "key": "x", "value": ["b", 0]}
			{"process": 0, "type": "ok", "f": "put", "key": "x"}
			{"process": 1, "type": "ok", "f": "put", "key": "x"}`, history.Violated},
		{"no answer", "register", history.Linearizable, `{"process": 0, "type": "invoke", "f": "read"}`, history.Unknown},
	} {
		t.Run(test.name, func(t *testing.T) {
			specs := history.Specifications()
			s := specs[slices.IndexFunc(specs, func(s history.Specification) bool { return s.Name == test.spec })]
			r, err := history.Check(t.Context(), s, read(t, test.history), history.Options{Consistency: test.consistency})
			if err != nil || r.Verdict != test.want {
				t.Errorf("%+v, %v, want %s", r, err, test.want)
			}
		})
	}
}

// TestLateAnswer: an answer belongs to its call, even if the client has gone on since.
func TestLateAnswer(t *testing.T) {
	var file bytes.Buffer
	clients := history.NewRecorder(&file)
	first := clients.Call(0, "put", "x", "a")
	clients.Call(0, "put", "x", "b") // has no answer
	first.Return(nil)
	clients.Call(1, "get", "x", nil).Return("a") // a violation if b were there for certain
	operations, err := clients.Operations()
	if err != nil {
		t.Fatal(err)
	}
	for _, operations := range [][]history.Operation{operations, read(t, file.String())} {
		if got := fmt.Sprint(&operations[0], &operations[1]); got != "put x a put x b -> ?" {
			t.Errorf("%s, want an answer to the first", got)
		}
		for _, c := range history.Consistencies {
			r, err := history.Check(t.Context(), history.Of(history.Register()), operations, history.Options{Consistency: c})
			if err != nil || r.Verdict != history.Holds {
				t.Errorf("%s: %+v, %v, want that it holds", c, r, err)
			}
		}
	}
}

// TestJoined: the files of two recorders can be joined, although the first ends before the second begins.
func TestJoined(t *testing.T) {
	var files [2]bytes.Buffer
	first, second := history.NewRecorder(&files[0]), history.NewRecorder(&files[1])
	second.Call(1, "put", "x", "a").Return(nil)
	time.Sleep(time.Microsecond)
	first.Call(0, "get", "x", nil).Return("a")
	r, err := history.Check(t.Context(), history.Of(history.Register()), read(t, files[0].String()+files[1].String()), history.Options{})
	if err != nil || r.Verdict != history.Holds {
		t.Errorf("%+v, %v, want that it holds", r, err)
	}
}

// TestTouching: files that were joined give the same verdict in any order, also if a client called at the very time of another's
// answer. Where the lines are known to be in order, that is a violation.
func TestTouching(t *testing.T) {
	const (
		write = `{"process": 0, "type": "invoke", "f": "write", "value": 1, "time": 1}
			{"process": 0, "type": "ok", "f": "write", "value": 1, "time": 5}
			`
		read0 = `{"process": 1, "type": "invoke", "f": "read", "value": null, "time": 5}
			{"process": 1, "type": "ok", "f": "read", "value": null, "time": 6}
			`
	)
	with := func(text string, fields ...string) string {
		for _, field := range fields {
			text = strings.Replace(text, `{"process"`, `{`+field+`, "process"`, 1)
		}
		return text
	}
	const a, b = `"recorder": "a"`, `"recorder": "b"`
	for _, test := range []struct {
		name, history string
		want          history.Verdict
	}{
		{"joined, or in order with a coarse clock", write + read0, history.Unknown},
		{"joined in the other order", read0 + write, history.Holds},
		{"two recorders", with(write+read0, a, a, b, b), history.Holds},
		{"one recorder", with(write+read0, a, a, a, a), history.Violated},
		{"an index that begins again", with(write+read0, `"index": 0`, `"index": 1`, `"index": 0`, `"index": 1`), history.Holds},
		{"an index", with(write+read0, `"index": 0`, `"index": 1`, `"index": 3`, `"index": 4`), history.Violated},
		{"no times", regexp.MustCompile(`, "time": \d`).ReplaceAllString(write+read0, ""), history.Violated},
	} {
		t.Run(test.name, func(t *testing.T) {
			r, err := history.Check(t.Context(), history.Of(history.Register()), read(t, test.history), history.Options{})
			if err != nil || r.Verdict != test.want {
				t.Errorf("%+v, %v, want %s of\n%s", r, err, test.want, test.history)
			}
		})
	}
}

// TestClockStandsStill: what one recorder wrote is in order, even if all of it has the same time.
func TestClockStandsStill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var file bytes.Buffer
		clients := history.NewRecorder(&file)
		clients.Call(0, "put", "x", "a").Return(nil)
		clients.Call(1, "get", "x", nil).Return(nil)
		r, err := history.Check(t.Context(), history.Of(history.Register()), read(t, file.String()), history.Options{})
		if err != nil || r.Verdict != history.Violated {
			t.Errorf("%+v, %v, want a violation of\n%s", r, err, file.String())
		}
	})
}

// TestTimes: operations of Go code may have any times of one clock. Those that touch overlap, as for Porcupine.
func TestTimes(t *testing.T) {
	operation := func(client, name, value string, call, end int) history.Operation {
		s := history.Step{Name: name, Input: json.RawMessage(value)}
		if name == "read" {
			s = history.Step{Name: name, Answer: json.RawMessage(value)}
		}
		return history.Operation{Client: client, Steps: []history.Step{s}, Call: call, Return: end}
	}
	for _, test := range []struct {
		name        string
		consistency history.Consistency
		operations  []history.Operation
		want        string // a verdict, or an error
	}{
		{"a read that begins when a write ends", history.Linearizable,
			[]history.Operation{operation("0", "write", "1", 3, 5), operation("1", "read", "null", 5, 5)}, "holds"},
		{"a read that begins later", history.Linearizable,
			[]history.Operation{operation("1", "read", "null", 6, 6), operation("0", "write", "1", 3, 5)}, "violated"},
		{"a client that calls when it has its answer", history.Sequential,
			[]history.Operation{operation("0", "write", "1", 3, 5), operation("0", "read", "null", 5, 5)}, "violated"},
		{"a client that calls when it has its answer, in real time", history.Linearizable,
			[]history.Operation{operation("0", "write", "1", 5, 5), operation("0", "read", "null", 5, 5)}, "violated"},
		{"two clients that do so at the same time", history.Linearizable,
			[]history.Operation{operation("0", "write", "1", 5, 5), operation("1", "read", "null", 5, 5), operation("0", "write", "2", 5, 5), operation("1", "read", "2", 5, 5)}, "holds"},
		{"a call before the beginning", history.Linearizable,
			[]history.Operation{operation("0", "write", "1", -1, 5)},
			"client 0: operation write 1: Call is -1; expected at least 0"},
		{"an end before the call", history.Linearizable,
			[]history.Operation{operation("0", "write", "1", 5, 3)},
			"client 0: operation write 1: Return (3) precedes Call (5)"},
	} {
		t.Run(test.name, func(t *testing.T) {
			r, err := history.Check(t.Context(), history.Of(history.Register()), test.operations, history.Options{Consistency: test.consistency})
			if err == nil && string(r.Verdict) != test.want || err != nil && err.Error() != test.want {
				t.Errorf("%+v, %v, want %s", r, err, test.want)
			}
		})
	}
}
