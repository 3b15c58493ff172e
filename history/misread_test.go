package history

import (
	"fmt"
	"strings"
	"testing"
)

// outcome returns the verdict under the inferred specification, or the error, followed by the notes.
func outcome(t *testing.T, text string, c Consistency) string {
	t.Helper()
	operations, notes, err := Read(strings.NewReader(text))
	if err != nil {
		return err.Error()
	}
	s, err := Infer(operations)
	if err != nil {
		return err.Error()
	}
	r, err := Check(t.Context(), s, operations, Options{Consistency: c})
	if err != nil {
		return err.Error()
	}
	word := map[Verdict]string{Holds: "holds", Violated: "violated", Unknown: "unknown"}[r.Verdict]
	return strings.Join(append([]string{word}, notes...), "; ")
}

// expectOutcomes checks the start of the outcome of each history. A verdict alone must have no notes.
func expectOutcomes(t *testing.T, c Consistency, tests [][2]string) {
	t.Helper()
	for _, test := range tests {
		got, want := outcome(t, test[0], c), test[1]
		if !strings.HasPrefix(got, want) || !strings.Contains(want, " ") && got != want {
			t.Errorf("%s\ngot %q; expected %q", test[0], got, want)
		}
	}
}

// staleRead returns a read of nil and then a write, each line formatted with its event and its mark.
// It holds in line order, and is violated if the write comes first.
func staleRead(format string, marks ...any) (text string) {
	for k, e := range []string{
		`"process":1,"type":"invoke","f":"read"`, `"process":1,"type":"ok","f":"read"`,
		`"process":0,"type":"invoke","f":"write","value":1`, `"process":0,"type":"ok","f":"write","value":1`,
	} {
		text += fmt.Sprintf(format+"\n", e, marks[k])
	}
	return text
}

func TestOrderIsNotDiscarded(t *testing.T) {
	field := func(name string, marks ...any) string { return staleRead(`{%s,"`+name+`":%v}`, marks...) }
	zones := func(zone string) string {
		return staleRead(`{%s,"time":"2026-03-01 %s"}`, "09:00:03 UTC", "09:00:04 UTC", "10:00:01 "+zone, "10:00:02 "+zone)
	}
	const log = "2026-03-01 10:00:0%d,000 INFO jepsen.util - %s\n"
	expectOutcomes(t, Linearizable, [][2]string{
		{field("timestamp", 3, 4, 1, 2), "line 3: timestamp is less than in line 2"},
		{field("Time_ns", 3, 4, 1, 2), "line 3: Time_ns is less"},
		{field("seq", 3, 4, 1, 2), "line 3: seq is less"},
		{staleRead(`{%s,"seen":"2026-03-01T10:00:0%dZ"}`, 3, 4, 1, 2), "line 3: seen is less"},
		{field("timestamp", 1, 2, 2, 3), "holds"},
		{field("timeout", 3, 3, 1, 1), "holds"},
		{field("elapsed", 3, 4, 1, 2), "the history has a violation if an operation lasts"},
		{field("seq", 2, 2, 1, 1), "holds"},
		{field("ts", 1, 2, `"noon"`, 4), "line 3: cannot read the time"},
		{field("index", 2, 3, 0, 1), "violated; events were sorted by index"},
		{field("index", 0, 1, 0, 1), "holds; events are in line order; ignored index"},
		{field("index", `2,"time":1`, `3,"time":1`, `0,"time":1`, `1,"time":1`), "violated; events were sorted by index"},
		{field("index", `2,"time":1`, `3,"time":2`, `0,"time":3`, `1,"time":4`), "holds"},
		{staleRead("2026/03/01 10:00:0%[2]d {%[1]s}", 3, 4, 1, 2), "violated; events were sorted by the timestamps"},
		{staleRead("[2026-03-01T10:00:0%[2]dZ] {%[1]s}", 3, 4, 1, 2), "violated; events were sorted by the timestamps"},
		{staleRead("2026/03/01 10:00:0%[2]d {%[1]s}", 1, 1, 1, 2), "holds"},
		{staleRead("I0301 10:00:0%[2]d.5 {%[1]s}", 3, 4, 1, 2), "line 3: the timestamp before the event is less"},
		{fmt.Sprintf(strings.Repeat(log, 4), 3, "1 :invoke :read nil", 4, "1 :ok :read nil",
			1, "0 :invoke :write 1", 2, "0 :ok :write 1"), "violated; events were sorted by the timestamps"},
		{zones("GMT +0100"), "violated; events were sorted by time"},
		{zones("UTC+01:00"), "violated; events were sorted by time"},
		{zones("+0100 +01"), "violated; events were sorted by time"},
		{zones("+0000 UTC"), "holds"},
		{zones("GMT +1"), "line 3: cannot read the time"},
		{zones("Z +0100"), "line 3: cannot read the time"},
		{zones("UTC CET"), "line 3: cannot read the time"},
	})
}

func TestEventsAreNotDiscarded(t *testing.T) {
	const log = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n"
	const write = `x.go:1: {"process":0,"type":"invoke","f":"write","value":1}`
	const written = write + "\n" + `x.go:1: {"process":0,"type":"ok","f":"write","value":1}` + "\n"
	tests := [][2]string{
		{log + "INFO 5 tests ok\n{:process 1 :type :ok}\n:index 4 :type :ok\n", "holds; skipped lines"},
		{written + `x.go:1: {"process":1,"type":"ok","f":"read","value":None}` + "\n", "line 3: invalid character"},
		{written + `x.go:1: {"process":1,"type":"ok","f":"re`, "holds; skipped the last line"},
		{write + write + "\n", "line 1: several events"},
	}
	for _, line := range []string{"1 :OK :read 2", "INFO - 1 :okay :read 2", "1 ok :read 2", "1 :ok read 2", "1 :o"} {
		tests = append(tests, [2]string{log + line + "\n", "line 4: malformed event"})
	}
	expectOutcomes(t, Linearizable, tests)
}

func TestPairsAreNotMisread(t *testing.T) {
	responses := func(lines ...string) string {
		for k := range lines {
			lines[k] = "0 ok " + lines[k]
		}
		return ednEvents(lines...)
	}
	const holds, violated = "holds; the history has no invocations", "violated; the history has no invocations"
	const ambiguous = "cannot infer the specification"
	writes := done("write", "[1 5]", "[1 5]") + done("write", "[2 6]", "[2 6]")
	expectOutcomes(t, Linearizable, [][2]string{
		{responses("write [:x 1]", "write [:y 2]", "cas [:y [2 3]]", "read [:x 1]"), holds},
		{responses("write [:x 1]", "write [:y 2]", "cas [:y [2 3]]", "read [:y 2]"), violated},
		{responses("add [:x 1]", "add [:y 2]", "read [:x #{1}]"), holds},
		{responses("append [:x 1]", "append [:y 2]", "read [:x [1]]"), holds},
		{responses("enqueue [:x 1]", "enqueue [:y 2]", "dequeue [:y 2]"), ambiguous},
		{responses("write 1", "cas [1 [2 3]]", "read [2 3]"), holds},
		{writes + done("read", "[1 0]", "[1 5]") + done("cas", "[1 [5 7]]", "nil"), "holds"},
		{writes + done("read", "nil", "[1 5]") + done("cas", "[1 [5 7]]", "nil"), ambiguous},
		{done("cas", "[nil 1]", "nil") + done("read", "nil", "1"), "holds"},
	})
}

func TestNumbersCompareByValue(t *testing.T) {
	same := func(a, b string) string { return done("write", a, a) + done("read", "nil", b) }
	expectOutcomes(t, Linearizable, [][2]string{
		{same("1000000000000000000000", "1e21"), "holds"},
		{same("1000000000000000000001", "1e21"), "violated"},
		{same("9007199254740993", "9007199254740993.0"), "holds"},
		{same("9007199254740992", "9007199254740993.0"), "violated"},
		{same("0", "-0.0"), "holds"},
		{same("-0", "0"), "holds"},
		{same("0.5", "5e-1"), "holds"},
	})
}

func TestSetsInResponsesHaveNoOrder(t *testing.T) {
	queued := done("enqueue", "3", "3") + done("enqueue", "1", "1") + done("enqueue", "2", "2")
	keyed := done("enqueue", "[k 2]", "nil") + done("enqueue", "[k 1]", "nil")
	const needsOrder = "client 0: the response in event"
	expectOutcomes(t, Linearizable, [][2]string{
		{queued + done("drain", "nil", "#{1 2 3}"), "holds"},
		{queued + done("drain", "nil", "#{1 3}"), "violated"},
		{queued + done("drain", "nil", "#{1 2 3 4}"), "violated"},
		{queued + done("drain", "nil", "[1 2 3]"), "violated"},
		{keyed + done("drain", "[k nil]", "[k #{1 2}]"), "holds"},
		{done("append", "2", "2") + done("append", "1", "1") + done("read", "nil", "#{1 2}"), needsOrder},
		{done("txn", "[[:append k 2] [:append k 1] [:r k nil]]", "[[:append k 2] [:append k 1] [:r k #{1 2}]]"), needsOrder},
	})
	expectOutcomes(t, Sequential, [][2]string{{queued + done("drain", "nil", "#{1 2 3}"), needsOrder}})
}
