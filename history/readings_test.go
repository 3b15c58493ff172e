package history

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
)

// logged returns operations as JSON lines. Each is "client f argument answer", then the further fields of its
// invocation, and then those of its response if they differ.
func logged(operations ...string) (text string) {
	for _, o := range operations {
		w := strings.Fields(o)
		const line = `{"process":%s,"type":%q,"f":%q,"value":%s,%s}` + "\n"
		text += fmt.Sprintf(line, w[0], "invoke", w[1], w[2], w[4]) + fmt.Sprintf(line, w[0], "ok", w[1], w[3], w[len(w)-1])
	}
	return text
}

func TestEventsInAnotherFormAreRefused(t *testing.T) {
	writes := logged(`0 write 1 1 "node":1`, `0 write 2 2 "node":1`)
	var tests [][2]string
	for _, line := range []string{
		`{"Process":2,"Type":"ok","F":"read","Value":1}`, `{'process': 2, 'type': 'ok', 'f': 'peek', 'value': 1}`,
		`process=2 type=ok f=read value=1`, `{Process:2 Type:ok F:read Value:1}`, `{2 ok read 1}`, `2,ok,read,1`,
		`2 :ok :read 1`, `{"client":2,"event":"return","op":"read","result":1}`, `client=2 op=read result=1`,
		strings.Join(strings.Split(`{"process":2,"type":"ok","f":"read","value":1}`, ""), "\x00"),
	} {
		tests = append(tests, [2]string{writes + line + "\n", "line 5 looks like an event"})
	}
	for _, line := range []string{
		"=== RUN   TestRead", "ok  \texample.com/kv\t0.1s", "INFO starting the read loop",
		`{"level":"info","msg":"read failed"}`,
		`{"read": 5, "write": 2}`,
		`// {"process":2,"type":"ok","f":"read","value":1}`,
	} {
		tests = append(tests, [2]string{writes + line + "\n", "holds; skipped lines that are not events: 1"})
	}
	const log = "0 :invoke :write 1\n0 :ok :write 1\n"
	expectOutcomes(t, Linearizable, append(tests,
		[2]string{log + `{"process":0,"type":"ok","f":"read","value":2}` + "\n", "line 3 looks like an event"},
		[2]string{log + "{:process 7 :type :ok :f :read :value 2}\n", "line 3 looks like an event"},
		[2]string{log + "{:process 0 :type :ok :f :write :value 1}\n", "holds; skipped lines that are not events: 1"},
	))
}

func TestAVerdictHoldsForEveryReading(t *testing.T) {
	// Two values are written, and then another client reads one of them.
	history := func(read int, marks ...string) string {
		return logged("0 write 1 1 "+marks[0], "0 write 2 2 "+marks[1], fmt.Sprint("1 read null ", read, " ", marks[2]))
	}
	field := func(read int, name string, a, b, c any) string {
		mark := func(v any) string { return fmt.Sprintf("%q:%#v", name, v) }
		return history(read, mark(a), mark(b), mark(c))
	}
	const needsKey, hides = `the history is consistent if the field "path" is a key`, "the history has a violation if "
	const response = `{"process":%d,"type":"ok","f":"%s","value":%d,"%s":%d}` + "\n"
	responses := func(name string, first, second int) string {
		return fmt.Sprintf(response+response, 0, "write", 1, name, first, 1, "read", 1, name, second)
	}
	expectOutcomes(t, Linearizable, [][2]string{
		{field(1, "path", "/a", "/b", "/a"), needsKey},
		{field(2, "path", "/a", "/b", "/a"), hides + `the field "path" is a key`},
		{field(2, "slot", 1, 2, 1), hides + `the field "slot" is a key`},
		{"noise\n" + field(2, "path", "/a", "/b", "/a"), hides + `the field "path" is a key`},
		{history(2, `"key":"x","table":"a"`, `"key":"x","table":"b"`, `"key":"x","table":"a"`), hides + `the field "table"`},
		{field(2, "path", "/a", "/b", "/b"), "holds"},
		{field(1, "path", "/a", "/a", "/a"), "violated"},
		{field(2, "request", "a", "b", "c"), "holds"},
		{field(2, "node", "n1", "n2", "n1"), "holds"},
		{logged(`0 write 1 1 "n":1`, `0 write 2 2 "n":2`, `0 write 3 3 "n":3`, `1 read null 3 "n":1`), "holds"},
		{history(2, `"index":0,"host":"a" "index":1`, `"index":2,"host":"a" "index":3`,
			`"index":4,"host":"b" "index":5`), "holds"},

		{field(1, "time", 5, 5, 5), "unknown; events of different clients with equal times"},
		{field(2, "time", 5, 5, 5), "holds; events of different clients with equal times"},
		{field(3, "time", 5, 5, 5), "violated; events of different clients with equal times"},

		{history(2, `"a":1 "b":2`, `"a":7 "b":8`, `"a":4 "b":5`), hides + `an operation lasts from its field "a"`},
		{history(1, `"a":1 "b":2`, `"a":7 "b":8`, `"a":4 "b":5`), "the history is consistent if an operation lasts"},
		{history(2, `"a":1 "b":2`, `"a":3 "b":4`, `"a":5 "b":6`), "holds"},
		{responses("began", 10, 20), `line 1: the history has no invocations, and "began" would be ignored`},
		{responses("node", 1, 2), "holds; the history has no invocations"},
	})
}

// Twice the operations may take about twice the memory, where a bit for each later operation would take four times.
func TestAnEarlyTimeoutKeepsTheSearchLinear(t *testing.T) {
	allocated := func(n int) uint64 {
		spans := []span{{call: "never", to: Never}}
		for k := range n {
			spans = append(spans, span{from: 2*k + 1, to: 2*k + 2})
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		v := findOrder(spans, 0, func() bool { return false }, func(state, call any) any {
			if call != nil {
				return nil
			}
			return state
		})
		runtime.ReadMemStats(&after)
		if v != Violated {
			t.Fatalf("got %v, although one span is impossible", v)
		}
		return after.TotalAlloc - before.TotalAlloc
	}
	if short, long := allocated(20_000), allocated(40_000); long > 5*short/2 {
		t.Errorf("%d bytes for 20,000 operations, and %d for 40,000", short, long)
	}
}

// A field that is the same in all events changes no verdict.
func TestAConstantFieldIsHarmless(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 193))
	for range 100 {
		var with, without []string
		for range 5 {
			v := r.IntN(2)
			o := fmt.Sprint(r.IntN(2), []string{fmt.Sprint(" write ", v), " read null"}[r.IntN(2)], " ", v)
			with, without = append(with, o+` "shard":7`), append(without, o+` "node":7`)
		}
		if got, want := outcome(t, logged(with...), Linearizable), outcome(t, logged(without...), Linearizable); got != want {
			t.Fatalf("%s\ngot %q, want %q", logged(with...), got, want)
		}
	}
}
