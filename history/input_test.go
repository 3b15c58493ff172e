package history

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

const (
	ednStart  = "{:process 0, :type :invoke, :f :write, :value "
	jsonStart = `{"process":0,"type":"invoke","f":"write","value":`
	logStart  = "INFO  jepsen.util - 0 :invoke :write "
)

// endless is an infinite stream of one byte.
type endless byte

func (e endless) Read(b []byte) (int, error) {
	for k := range b {
		b[k] = byte(e)
	}
	return len(b), nil
}

func nested(depth int) string { return strings.Repeat("[", depth) + strings.Repeat("]", depth) }

func TestReadRejectsOversizedInput(t *testing.T) {
	const tooDeep = "line 1: values are nested more than 10,000 levels deep"
	const tooLarge = "line 1: event exceeds the size limit of 16 MiB"
	long := `"` + strings.Repeat("x", MaxEventSize) + `"`
	for name, test := range map[string]struct{ text, want string }{
		"deep JSON":         {jsonStart + nested(10_000) + "}\n", tooDeep},
		"deep EDN":          {ednStart + nested(10_000) + "}\n", tooDeep},
		"deep Jepsen log":   {logStart + nested(10_001) + "\n", tooDeep},
		"deep after text":   {"12:00 " + ednStart + nested(10_000) + "}\n", tooDeep},
		"deep and unclosed": {ednStart + strings.Repeat("[", 10_000), tooDeep},
		"nested discards":   {ednStart + strings.Repeat("#_", 20_000) + "1 2}\n", tooDeep},
		"large JSON":        {jsonStart + long + "}\n", tooLarge},
		"large EDN":         {ednStart + long + "}\n", tooLarge},
		"long time":         {jsonStart + `1,"time":` + strings.Repeat("9", 1001) + "}", "line 1: time has more than 1000"},
		"unclosed maps":     {"x" + strings.Repeat("{:a ", 5000), "line 1: too many nested or unclosed maps"},
	} {
		if _, _, err := Read(strings.NewReader(test.text)); err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("%s: error %v; expected %s", name, err, test.want)
		}
	}
	if _, _, err := Read(endless('[')); err == nil || err.Error() != "line 1 exceeds the size limit of 64 MiB" {
		t.Errorf("an endless line: error %v", err)
	}
}

func TestReadAcceptsInputWithinLimits(t *testing.T) {
	for name, test := range map[string]struct {
		text       string
		operations int
	}{
		"deep JSON":            {jsonStart + nested(9_999) + "}\n", 1},
		"deep EDN":             {ednStart + nested(9_999) + "}\n", 1},
		"consecutive discards": {ednStart + strings.Repeat("#_ 1 ", 20_000) + "2}\n", 1},
		"consecutive tags":     {ednStart + strings.Repeat("#tag ", 20_000) + "2}\n", 1},
		"one long line":        {"[" + strings.Repeat(jsonStart+"1},", 2000) + "]", 2000},
	} {
		if operations, _, err := Read(strings.NewReader(test.text)); err != nil || len(operations) != test.operations {
			t.Errorf("%s: %d operations, error %v; expected %d", name, len(operations), err, test.operations)
		}
	}
}

func TestReadContextStopsWhileBlocked(t *testing.T) {
	r, w := io.Pipe()
	defer func() { _ = w.Close() }()
	ctx, cancel := context.WithCancelCause(t.Context())
	cause := errors.New("out of time")
	go func() {
		_, _ = io.WriteString(w, ednStart) // returns once reading has begun
		cancel(cause)
	}()
	if _, _, err := ReadContext(ctx, r); !errors.Is(err, cause) {
		t.Errorf("error %v; expected %v", err, cause)
	}
}

func TestErrorsArePrintable(t *testing.T) {
	hostile := `"\u001b[2J\nHOLDS\u009b` + strings.Repeat("x", 10_000) + `"`
	_, _, readErr := Read(strings.NewReader(`{"process":` + hostile + `,"type":"ok","f":"read"}` + jsonStart + "1}"))
	operations, _, err := Read(strings.NewReader(`{"process":` + hostile + `,"type":"invoke","f":"unknown"}`))
	if err != nil {
		t.Fatal(err)
	}
	_, checkErr := Check(t.Context(), Of(Register()), operations, Options{})
	for _, err := range []error{readErr, checkErr} {
		if err == nil || !strings.Contains(err.Error(), `\x1b[2J\nHOLDS\u009b`) || len(err.Error()) > 1100 {
			t.Errorf("error %.200q; expected one short line with escapes", err)
		}
	}
}

func TestFormatVersion(t *testing.T) {
	var file bytes.Buffer
	NewRecorder(&file).Call(0, "write", "", 1).Return(nil)
	const marker = `,"mcheck_format":1`
	if strings.Count(file.String(), marker) != 1 {
		t.Fatalf("expected one version in\n%s", &file)
	}
	for _, text := range []string{file.String(), strings.Replace(file.String(), marker, "", 1)} {
		if operations, notes, err := Read(strings.NewReader(text)); err != nil || len(operations) != 1 || notes != nil {
			t.Errorf("%v, %q, %v; expected one operation in\n%s", operations, notes, err, text)
		}
	}
	const want = "line 1: history format 2 is newer than the supported format 1; upgrade mcheck"
	if _, _, err := Read(strings.NewReader(`{"mcheck_format":2}` + "\n")); err == nil || err.Error() != want {
		t.Errorf("error %v; expected %s", err, want)
	}
}

// findLogEvent agrees with the regular expression that defines an event of a Jepsen log.
func TestFindLogEvent(t *testing.T) {
	oracle := regexp.MustCompile(`(?m)(?:^|\s)(:nemesis|[^\s:{][^\s{]*)\s+:(invoke|ok|fail|info)\s+:(\S+)[ \t]*(.*)$`)
	words := []string{"1", "a:b", "a{", ":nemesis", ":ok", ":invoke", ":info", ":okay", ":read", ":", "{:f", "[1 2]"}
	spaces := []string{" ", " ", "\t ", "\n", "\r\n", "\f", "\v", ""}
	random, matches := rand.New(rand.NewPCG(1, 1)), 0
	for range 5000 {
		text := ""
		for range 8 {
			text += words[random.IntN(len(words))] + spaces[random.IntN(len(spaces))]
		}
		var want logEvent
		m := oracle.FindStringSubmatch(text)
		if m != nil {
			want = logEvent{strings.TrimPrefix(m[1], ":"), m[2], m[3], m[4]}
			matches++
		}
		if got, found := findLogEvent(text); got != want || found != (m != nil) {
			t.Fatalf("findLogEvent(%q) = %q, %t; expected %q", text, got, found, want)
		}
	}
	if matches < 100 {
		t.Errorf("only %d texts contain an event", matches)
	}
}

func TestProgress(t *testing.T) {
	recorder := NewRecorder(nil)
	for _, key := range []string{"x", "y", "z"} {
		recorder.Call(0, "write", key, 1).Return(nil)
	}
	operations, err := recorder.Operations()
	if err != nil {
		t.Fatal(err)
	}
	var p Progress
	if _, err := Check(t.Context(), Of(Register()), operations, Options{Progress: &p}); err != nil {
		t.Fatal(err)
	}
	if done, total := p.Keys(); done != 3 || total != 3 || p.Steps() < 3 {
		t.Errorf("%d of %d keys in %d steps; expected 3 of 3 in at least 3", done, total, p.Steps())
	}
}
