package display_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/spec"
)

// terminal is a writer that wants colour.
type terminal struct{ strings.Builder }

func (*terminal) Color() bool { return true }

type note struct{ Text string }

// written checks a model that has text in every name, value and message. One step violates its invariant.
func written(t *testing.T, text string) display.Run {
	t.Helper()
	write := func(s *note, v string) bool { s.Text = v; return true }
	r, err := explorer.Check(t.Context(), spec.Model[note]{
		Name: "m" + text, Init: spec.Only(note{}),
		Actions: []spec.Action[note]{spec.ForAll("Write"+text, spec.Only("v"+text), write).Cites("rule" + text)},
		Properties: []spec.Property[note]{spec.Invariant("Empty"+text, func(s *note) error {
			if s.Text != "" {
				return errors.New("got" + text)
			}
			return nil
		}).Doc("doc" + text)},
	}, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r.Warnings, r.Ledger.Notes = []string{"w" + text}, reservation.Notes{{Text: "n" + text}}
	return display.Run{Result: r, Bug: "b" + text, Next: []display.Command{{Line: "mcheck" + text}}}
}

var colors = regexp.MustCompile("\x1b\\[[0-9;]+m")

func TestUntrustedTextStaysText(t *testing.T) {
	run := written(t, "\x1b[2J\x1b]0;title\a\r\nHOLDS: forged\x00\u009b\u202e\xff")
	v := run.Result.Violation()
	for name, write := range map[string]func(*terminal) error{
		"text":      func(w *terminal) error { return display.Text(w, run) },
		"ledger":    func(w *terminal) error { return display.FullText(w, run) },
		"behaviour": func(w *terminal) error { return display.Behaviour(w, v) },
		"trace DOT": func(w *terminal) error { return display.TraceDOT(w, run, v) },
		"sequence":  func(w *terminal) error { return figure.Whole(v, figure.Options{}).DOT(w) },
	} {
		var out terminal
		if err := write(&out); err != nil {
			t.Fatal(err)
		}
		text := colors.ReplaceAllString(out.String(), "")
		if safe.Text(text) != text || strings.Contains(text, "\nHOLDS") || !strings.Contains(text, `\x1b[2J`) {
			t.Errorf("%s: control characters or a forged line in %q", name, text)
		}
	}
}

func TestColor(t *testing.T) {
	run := written(t, strings.Repeat(" long", 30)) // the new value is wrapped
	var (
		pipe strings.Builder
		tty  terminal
	)
	if err := errors.Join(display.Text(&pipe, run), display.Text(&tty, run)); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(pipe.String(), "\x1b") {
		t.Errorf("a pipe got escapes: %q", pipe.String())
	}
	if plain := colors.ReplaceAllString(tty.String(), ""); plain != pipe.String() {
		t.Errorf("colour changed the text:\n%s\nexpected:\n%s", plain, &pipe)
	}
	for _, want := range []string{
		"\x1b[1;31mVIOLATED\x1b[0m: ", "-> \x1b[36mv long", "long\x1b[0m\n         \x1b[36mlong",
	} {
		if !strings.Contains(tty.String(), want) {
			t.Errorf("%q is missing from %q", want, tty.String())
		}
	}
}

func TestFlagsStayTogether(t *testing.T) {
	const flags = "--nodes 3 --exact --log 1"
	for width := len(flags); width < len(flags)+len("found with "); width++ {
		if got := display.Lines("found with "+flags, width); len(got) != 2 || got[1] != flags {
			t.Errorf("width %d: got %q", width, got)
		}
	}
}

func TestCommandsAreNotWrapped(t *testing.T) {
	line := "mcheck" + strings.Repeat(" --flag value", 20) + " > steps.json"
	var out strings.Builder
	p := display.NewPrinter(&out)
	p.Next([]display.Command{{Line: line, Tells: "description"}})
	if want := "  next           " + line + "\n"; out.String() != want {
		t.Errorf("got %q, expected %q", out.String(), want)
	}
}
