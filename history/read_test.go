package history

import (
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"
)

// The values of the notation, and what they are as JSON.
func TestEDN(t *testing.T) {
	for text, want := range map[string]string{
		`nil`:                                 `null`,
		`[1 -2.5, 3N +4 1e3]`:                 `[1,-2.5,3,4,1e3]`,
		`(:a b/c "d\n\"e\"" \f \newline)`:     `["a","b/c","d\n\"e\"","f","newline"]`,
		`{:x [true], "y" #{1} 3 {}}`:          `{"3":{},"x":[true],"y":[1]}`,
		"; a comment\n#_ (left out) #a/b [1]": `[1]`,
		`"two
lines"`: `"two\nlines"`,
	} {
		e := edn{text: text}
		v, err := e.value()
		got, _ := json.Marshal(v)
		if err != nil || string(got) != want {
			t.Errorf("%s is %s, %v, want %s", text, got, err, want)
		}
		if v, err := e.value(); !errors.Is(err, io.EOF) {
			t.Errorf("%s is followed by %v, %v", text, v, err)
		}
	}
	for _, text := range []string{`(`, `)`, `[1}`, `{:a}`, `"a`, `#_`, strings.Repeat("(", 1_000_000)} {
		if v, err := (&edn{text: text}).value(); err == nil {
			t.Errorf("%.10s is %v, want an error", text, v)
		}
	}
}

// What cannot be a history is refused, with the line or the event that is wrong.
func TestReadErrors(t *testing.T) {
	const write = `{"process": 0, "type": "invoke", "f": "write", "value": 1}` + "\n"
	with := func(field string) string { return strings.Replace(write, "}", ", "+field+"}", 1) }
	for text, want := range map[string]string{
		write + `{"type": "ok", "f": "write"}`:        "line 2: event has no process field; expected process, type",
		write + `{"process": 0, "type" "ok"}`:         "line 2: invalid character '\"' after object key",
		write + "{\"process\": 0, \"type\"\n" + write: "line 2: invalid character '{' after object key",
		with(`"time": 7`) + with(`"time": 5`) + write: "line 3: event has no time field",
		with(`"time": 7`) + write + with(`"time": 5`): "line 2: event has no time field",
		strings.Repeat(with(`"call": 1`), 2):          "line 2: client 0: duplicate call number 1; use distinct client names",
		strings.Replace(write, "invoke", "INVOKE", 1): `line 1: invalid type "INVOKE"; expected invoke, ok, fail`,
		"[]":               "the history is empty",
		"PASS\nok kv 0.1s": "no events found; expected EDN or JSON maps",
		strings.Replace(write, "invoke", "ok", 1) + write: "line 1: client 0: response to write without a pending",
	} {
		if o, _, err := Read(strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%v, %v, want %s of\n%s", o, err, want, text)
		}
	}
}

// An event in a comment has not happened.
func TestComments(t *testing.T) {
	const write = "{:process 0, :type :invoke, :f :write, :value 1}\n"
	for _, text := range []string{write + ";" + write, "; " + write + write, write + "#_" + write} {
		if o, notes, err := Read(strings.NewReader(text)); err != nil || len(o) != 1 || notes != nil {
			t.Errorf("%v, %q, %v, want one operation of\n%s", o, notes, err, text)
		}
	}
}

// FuzzRead: no file makes the reader panic.
func FuzzRead(f *testing.F) {
	f.Add("{:process 0, :type :invoke, :f :txn, :value [[:r x nil] [:append y 1]]}\n{:process 0, :type :ok, :f :txn, :value [[:r x [1]] [:append y 1]]}")
	f.Add(`[{"process":1,"type":"invoke","f":"cas","value":[1,2]}, {"process":1,"type":"refused","f":"cas"}]`)
	f.Add("INFO  jepsen.util - 0\t:invoke\t:write\t4\nINFO  jepsen.util - 0\t:fail\t:write\t:timed-out")
	f.Fuzz(func(t *testing.T, text string) {
		operations, _, err := Read(strings.NewReader(text))
		if err != nil {
			return
		}
		for _, o := range operations {
			_ = o.String()
		}
		if _, err := PerKey(operations); err == nil {
			_, _ = Check(t.Context(), Of(Register()), operations, Options{Timeout: 1e8})
		}
	})
}
