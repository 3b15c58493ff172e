package follow_test

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/trace"
)

func fixture(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Files from before format versions load as they did, and so do files of version 1. TestText covers election.log.
func TestSupportedVersions(t *testing.T) {
	var current strings.Builder
	trace.To(&current)
	trace.Event("Timeout", "node", 0)
	trace.To(nil)
	text, patterns := fixture(t, "unversioned/text.log"), fixture(t, "unversioned/patterns.map")
	for _, test := range []struct {
		log, patterns string
		lines         int
	}{
		{fixture(t, "unversioned/trace.log"), "", 4},
		{current.String(), "", 1},
		{text, patterns, 2},
		{text, "# mcheck_format: 1\n" + patterns, 2},
	} {
		p, err := follow.ParsePatterns(test.patterns)
		if err != nil {
			t.Fatal(err)
		}
		a, err := follow.Explain(&raft.Protocol, strings.NewReader(test.log), p, nil, "")
		if err != nil || a.Refusal != nil || a.Explained != test.lines || !a.Log.OneProgram {
			t.Errorf("%+v, %v; expected %d valid lines of one program in\n%s", a, err, test.lines, test.log)
		}
	}
}

func TestRejectedLogs(t *testing.T) {
	for log, want := range map[string]string{
		"\n" + strings.Repeat("x", follow.MaxLineSize+1): "line 2 exceeds the size limit of 1 MiB",
		`{"a":` + strings.Repeat("[", 10_000):            "line 1: values are nested more than 10,000 levels deep",
		`{"program":"p","mcheck_format":2}`:              "line 1: trace log format 2 is newer than the supported format 1",
		`{"program":"p","mcheck_format":0}`:              `line 1: invalid trace log format "0"; expected 1`,
	} {
		if _, err := follow.Read(strings.NewReader(log), nil, nil); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.40q: error %v; expected %s", log, err, want)
		}
	}
}

func TestRejectedMapFiles(t *testing.T) {
	for text, want := range map[string]string{
		strings.Repeat("#", follow.MaxMapSize+1):              "file exceeds the size limit of 1 MiB",
		strings.Repeat("a{1000}", 1100):                       "repetitions exceeds the size limit of 1 MiB",
		strings.Repeat("(", 1001) + strings.Repeat(")", 1001): "line 1: error parsing regexp: expression nests too deeply",
		"# mcheck_format: 2\n( in a future syntax":            "line 1: map file format 2 is newer than the supported",
		"\x1b( => Timeout":                                    "`\\x1b(`",
	} {
		_, err := follow.ParsePatterns(text)
		if err == nil || !strings.Contains(err.Error(), want) || len(err.Error()) > 1100 {
			t.Errorf("%.40q: error %v; expected %s", text, err, want)
		}
	}
}

func TestStopWhileBlocked(t *testing.T) {
	r, w := io.Pipe()
	defer func() { _ = w.Close() }()
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		_, _ = io.WriteString(w, "S0 starting election\n") // returns once reading has begun
		cancel()
	}()
	a, err := follow.ExplainContext(ctx, &raft.Protocol, r, nil, nil, "")
	if err != nil || !a.Stopped || a.Undecided != "interrupted" {
		t.Errorf("%+v, %v; expected an interrupted answer", a, err)
	}
}

// Whichever search a limit ends, the answer is undecided, or a rejection that admits which bugs were not tried.
func TestStopInEachSearch(t *testing.T) {
	slowtest.Skip(t)
	// The third election cannot start in term 1 or lead to it.
	log := `{"program":"p"}` + strings.Repeat("\n"+`{"event":"Timeout","node":0,"currentTerm":1}`, 3)
	undecided, partial := 0, 0
	for last := 1; ; last++ {
		ctx, cancel := context.WithCancelCause(t.Context())
		entry, built := *raft.Protocol.ForLog(), 0
		build := entry.New
		entry.New = func(c catalog.Constants) (spec.Checkable, error) {
			if built++; built == last {
				cancel(errors.New("out of time"))
			}
			return build(c)
		}
		a, err := follow.ExplainContext(ctx, &entry, strings.NewReader(log), nil, nil, "")
		stopped := ctx.Err() != nil
		cancel(nil)
		switch {
		case err != nil:
			t.Fatal(err)
		case !stopped:
			t.Fatalf("%d undecided and %d partial answers; expected both kinds", undecided, partial)
		case a.Stopped && strings.HasPrefix(a.Undecided, "out of time") && partial == 0:
			undecided++
		case a.Undecided == "" && a.Refusal.Line.Number == 4 && strings.HasPrefix(a.BugsUnchecked, "out of time"):
			if partial++; partial == 2 && undecided > 1 {
				return
			}
		default:
			t.Fatalf("stopped at model %d: %+v, %+v", last, a, a.Result)
		}
	}
}
