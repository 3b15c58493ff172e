package terminal

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/spec"
)

// TestTextStaysText checks that a model's text adds neither control characters nor rows to the screen.
func TestTextStaysText(t *testing.T) {
	const text = "\x1b[2J\nforged\u202e"
	type note struct{ Text string }
	write := func(s *note, v string) bool { s.Text += v; return true }
	entry := catalog.Single(spec.Model[note]{
		Name: "m" + text, Init: spec.Only(note{}),
		Actions:    []spec.Action[note]{spec.ForAll("Write"+text, spec.Only("a"+text, "b"+text), write)},
		Properties: []spec.Property[note]{spec.Reachable("W"+text, func(*note) bool { return true }).Doc(text)},
	})
	service := explore.NewService([]catalog.Entry{entry})
	s, err := newScreen(t.Context(), service, explore.Request{Model: entry.Name}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"Enter", "Enter", "s", "Esc", "f"} {
		s.press(t.Context(), key)
		for _, rows := range []int{15, 40} {
			got := shown(s, 100, rows)
			if safe.Text(got) != got || strings.Count(got, "\n") != rows || !strings.Contains(got, `\x1b[2J`) {
				t.Errorf("after %s: %q", key, got)
			}
		}
	}
}
