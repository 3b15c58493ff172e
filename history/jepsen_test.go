package history

import (
	"fmt"
	"strings"
	"testing"
)

// ednEvents expands lines such as "0 invoke write 1" to EDN maps.
func ednEvents(lines ...string) string {
	var b strings.Builder
	for _, line := range lines {
		f := strings.SplitN(line, " ", 4)
		fmt.Fprintf(&b, "{:process %s, :type :%s, :f :%s, :value %s}\n", f[0], f[1], f[2], f[3])
	}
	return b.String()
}

// done returns the events of an operation of client 0 that overlaps no other.
func done(f, input, answer string) string {
	return ednEvents("0 invoke "+f+" "+input, "0 ok "+f+" "+answer)
}

func TestJepsenConventions(t *testing.T) {
	write := func(v string) string { return done("write", v, v) }
	read := func(v string) string { return done("read", "nil", v) }
	queued := done("enqueue", "1", "1") + done("enqueue", "2", "2") + done("enqueue", "3", "3")
	for name, test := range map[string]struct {
		text, spec string // the specification must be inferred
		want       Verdict
	}{
		"number read as string": {write("7") + read(`"7"`), "register", Violated},
		"nested string":         {write("7") + write(`{:a "7"}`) + read(`{:a "7"}`), "register", Holds},
		"nested number":         {write("7") + write(`{:a "7"}`) + read(`{:a 7}`), "register", Violated},
		"appended digits": {
			done("append", `"1"`, "nil") + done("append", `"2"`, "nil") + read(`"12"`), "register", Holds},
		"string in a set":    {done("add", "7", "7") + read(`#{"7"}`), "set", Violated},
		"keys of two types":  {write("[7 1]") + done("read", `["7" nil]`, `["7" nil]`), "kv", Holds},
		"unordered set":      {write("7") + write("#{1 #{3 2} 10}") + read("#{#{2 3} 10 1}"), "register", Holds},
		"read with a value":  {write("8") + done("read", "3", "8"), "register", Holds},
		"independent locks":  {done("acquire", "[a nil]", "[a nil]") + done("acquire", "[b nil]", "nil"), "lock", Holds},
		"independent sets":   {done("add", "[3 1]", "[3 1]") + done("read", "[3 nil]", "[3 #{}]"), "set", Violated},
		"drain":              {queued + done("drain", "nil", "[1 2 3]"), "queue", Holds},
		"drain out of order": {queued + done("drain", "nil", "[1 3 2]"), "queue", Violated},
		"drain with a loss":  {queued + done("drain", "nil", "[1 2]"), "queue", Violated},
		"concurrent drains": {
			queued + ednEvents("1 invoke drain nil") + done("drain", "nil", "[1 3]") + ednEvents("1 ok drain [2]"),
			"queue", Holds},
		"crashed drain":           {queued + ednEvents("1 invoke drain nil") + done("drain", "nil", "[3]"), "queue", Holds},
		"transaction, any f":      {write("[[:append x 1]]") + done("read", "[[:r x]]", "[[:r x []]]"), "list", Violated},
		"transaction, no f":       {strings.ReplaceAll(write("[[:w x 1] [:r x 1]]"), ":f :write,", ""), "kv", Holds},
		"transaction, no process": {"{:type :ok, :value [[:append x 1] [:r x []]]}", "list", Violated},
		"independent txns": {
			write("[1 [[:w x 1]]]") + done("txn", "[2 [[:r x nil]]]", "[2 [[:r x nil]]]"), "kv", Holds},
		"completions overlap": {ednEvents("0 ok write 1", "1 ok read nil"), "register", Holds},
		"completions in turn": {ednEvents("0 ok write 1", "0 ok read nil"), "register", Violated},
		"unused EDN": {
			write("1") + ednEvents(`:nemesis info x [##NaN ##-Inf #"\d" #'a/b 1/2 \( n1 :ok :up {"a" #{}}]`,
				":monitor info x nil") + `{"n1" 3}` + "\n" + read("2"), "register", Violated},
		"vectors": {
			"[[0 :invoke :write 1]\n[0 :ok :write 1]\n[0 :invoke :read nil]\n[0 :ok :read 2]]", "register", Violated},
	} {
		operations := mustRead(t, test.text)
		s, err := Infer(operations)
		if err != nil || s.Name != test.spec {
			t.Errorf("%s: specification %q, %v; expected %s", name, s.Name, err, test.spec)
			continue
		}
		if r, err := Check(t.Context(), s, operations, Options{}); err != nil || r.Verdict != test.want {
			t.Errorf("%s: %+v, %v; expected %s", name, r, err, test.want)
		}
	}
	for _, text := range []string{
		done("put", `["a" 0]`, "nil"), done("remove", "1", "1") + read("1"), done("x", "1", "1"),
	} {
		if s, err := Infer(mustRead(t, text)); err == nil {
			t.Errorf("inferred %s from\n%s", s.Name, text)
		}
	}
}

func TestTimeSpellings(t *testing.T) {
	history := func(format string) string { // the lines are not in time order
		var b strings.Builder
		for k, second := range []int{5, 6, 1, 2} {
			fmt.Fprintf(&b, `{"process": %d, "type": %q, "f": %q, "time": %q}`+"\n",
				k/2, []string{"invoke", "ok"}[k%2], []string{"read", "write"}[k/2], fmt.Sprintf(format, second))
		}
		return b.String()
	}
	for _, format := range []string{
		"%d", "1.%de3", "2026-03-01T10:00:0%dZ", "2026-03-01 10:00:0%d+00:00", "2026-03-01T10:00:00.00000000%d",
		"2026-03-01 10:00:00,%d", "2026/03/01 10:00:0%d", "2026-03-01 10:00:0%d.5 +0100 CET m=+0.1", "10:00:0%d.25",
		"2026-03-01 10:00:0%d UTC", "2026-03-01T10:00:0%d-05", "2026-03-01T10:00:0%d+01:00[Europe/Paris]",
		"Sun, 01 Mar 2026 10:00:0%d GMT", "20260301T10000%dZ",
	} {
		if o := mustRead(t, history(format)); o[0].Steps[0].Name != "write" || o[0].Return >= o[1].Call {
			t.Errorf("%s: the write does not precede the read: %v", format, o)
		}
	}
	for want, text := range map[string]string{
		"line 1: cannot read the time \"01/": history("01/03/2026 10:00:0%d"),
		"line 1: cannot read the time \"20":  history("2026-03-01 10:00:0%d CST"),
		"line 2: the time \"2026":            strings.Replace(history("2026-03-01T10:00:0%dZ"), "6Z", "6", 1),
		"line 3: the time \"00:":             strings.Replace(history("23:59:5%d"), "23:59:51", "00:00:01", 1),
		"line 1: invalid character":          `[{"process": 0, "type": "invoke", "f": "write", "value": NaN}]`,
		"line 2: the last event has no":      "0 :invoke :read nil\n0 :ok :read",
	} {
		if _, _, err := Read(strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("error %v; expected %s", err, want)
		}
	}
}

func TestInitialValue(t *testing.T) {
	for text, want := range map[string]string{
		done("read", "nil", "0") + done("cas", "[0 3]", "[0 3]"):    "0",
		done("cas", `["0" 3]`, "nil"):                               `"0"`,
		inSequence("[:r x 0] [:w y 1]", "[:r y 1] [:r z 0]"):        "0",
		done("write", "1", "1") + done("read", "nil", "0"):          "",
		done("read", "nil", "0") + done("read", "nil", "[1 2 3 4]"): "",
	} {
		s, operations := Of(Register()), mustRead(t, text)
		r, err := Check(t.Context(), s, operations, Options{})
		if err != nil || r.Verdict != Violated {
			t.Fatalf("%+v, %v; expected a violation in\n%s", r, err, text)
		}
		if got := FindInitial(t.Context(), s, operations, r); got != want {
			t.Errorf("initial value %q; expected %q for\n%s", got, want, text)
		}
		if want == "" {
			continue
		}
		if s, err = s.WithInitial(want); err != nil {
			t.Fatal(err)
		}
		if r, err := Check(t.Context(), s, operations, Options{}); err != nil || r.Verdict != Holds {
			t.Errorf("%+v, %v; expected that it holds with %s:\n%s", r, err, want, text)
		}
	}
	if _, err := Of(Queue()).WithInitial("0"); err == nil {
		t.Error("a queue accepts an initial value")
	}
}
