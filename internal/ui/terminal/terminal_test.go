package terminal

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

type state struct{ N int8 }

// several is a model with two initial states, a step that changes nothing, and the states 1 to 7.
var several = catalog.Single(spec.Model[state]{
	Name: "several", Init: spec.Only(state{1}, state{2}),
	Actions: []spec.Action[state]{
		spec.Do("Stay", func(*state) bool { return true }),
		spec.Do("Grow", func(s *state) bool { return s.N < 6 && add(s, 2) }),
		spec.Do("Shrink", func(s *state) bool { return s.N > 1 && add(s, -1) }),
	},
	Properties: []spec.Property[state]{
		spec.Invariant("Small", func(s *state) error {
			if s.N > 5 {
				return fmt.Errorf("n = %d", s.N)
			}
			return nil
		}),
		spec.Reachable("Nine", func(s *state) bool { return s.N == 9 }),
	},
})

func add(s *state, n int8) bool { s.N += n; return true }

// open shows the beginning of a model, and returns what types keys and waits for what they look for.
func open(t *testing.T, r explore.Request) (*screen, func(keys ...string)) {
	t.Helper()
	service := explore.NewService([]catalog.Entry{raft.Protocol, several})
	s, err := newScreen(t.Context(), service, r, func(r explore.Request) string { return "path " + r.Path })
	if err != nil {
		t.Fatal(err)
	}
	return s, func(keys ...string) {
		for _, k := range keys {
			s.press(t.Context(), k)
			if s.search != nil {
				s.finish(<-s.search.found)
			}
		}
	}
}

func shown(s *screen, columns, rows int) string {
	var out strings.Builder
	for _, l := range s.draw(columns, rows) {
		row := ""
		for _, part := range l {
			row += part.text
		}
		out.WriteString(strings.TrimRight(row, " ") + "\n")
	}
	return out.String()
}

// TestScreenGolden: a user looks for two leaders in a term, and goes back to the vote that was wrong.
func TestScreenGolden(t *testing.T) {
	s, press := open(t, explore.Request{Model: "raft", Bug: "double-vote"})
	press("f", "/", "E", "l", "e", "c", "t", "Enter")
	if last := s.view.Steps[len(s.view.Steps)-1]; len(s.view.Steps) != 11 || len(last.Violated) != 1 {
		t.Fatalf("%d steps, and the last is %+v", len(s.view.Steps), last)
	}
	press("Left", "Left", "Left", "Left", "Left")
	for _, size := range [][2]int{{100, 50}, {80, 24}} {
		name := fmt.Sprintf("testdata/double-vote-%dx%d.txt", size[0], size[1])
		golden.Compare(t, name, shown(s, size[0], size[1]))
	}
}

// TestKeys: each sequence of keys leads to a state, and the screen says what it has to.
func TestKeys(t *testing.T) {
	for _, c := range []struct {
		keys string // with spaces between
		at   string // the values of n so far, and those that the user has gone back from
		want []string
	}{
		{"", "", []string{"Choose one of 2 initial states", " > Init\n     n = 1"}},
		{"Down Enter", "2", []string{"State 0 of 0", "Enabled steps: 2, plus 1 without effect", " > Grow\n     n 2 -> 4"}},
		{"Enter Enter Enter", "1 3 5", []string{"State 2 of 2", "*n = 5", "Small is violated: n = 7."}},
		{"Enter Enter Enter Enter", "1 3 5 7", []string{"Small is violated in state 3: n = 7."}},
		{"Enter Enter Enter Enter Left Backspace", "1 3 | 5 7",
			[]string{"State 1 of 3", "Small is violated in state 3", " > Grow"}},
		{"Enter Enter Enter Left Left Right", "1 3 | 5", nil},
		{"Enter Enter Enter Home End", "1 3 5", nil},
		{"Enter Enter Enter Left Left Left Enter", "1 | 3 5", nil},
		{"Enter Enter Enter Left Down Enter", "1 3 2", []string{"State 2 of 2"}},
		{"Enter Enter / s h r Enter", "1 3 2", nil},
		{"Enter Enter / x Enter Esc Enter", "1 3 5", nil},
		{"f Enter", "2 4 6", []string{"Small is violated in state 2: n = 6."}},
		{"f Enter f Down Down Enter", "2 4 6",
			[]string{"satisfies Nine (7 distinct states explored)", "Small is violated in state 2"}},
		{"Enter Enter f Down Down Enter", "1 3", []string{"satisfies Nine (7 distinct states explored)"}},
		{"Enter f Esc Enter ? q s q c", "1 3", []string{"path 0.1-"}},
	} {
		s, press := open(t, explore.Request{Model: "several"})
		press(strings.Fields(c.keys)...)
		var at []string
		for k, step := range s.trail {
			if k == len(s.view.Steps) {
				at = append(at, "|")
			}
			at = append(at, step.Changes[strings.LastIndex(step.Changes, " ")+1:])
		}
		screen := shown(s, 100, 50)
		if got := strings.Join(at, " "); got != c.at || s.over {
			t.Errorf("%s: the states are %s, want %s:\n%s", c.keys, got, c.at, screen)
		}
		for _, want := range c.want {
			if !strings.Contains(screen, want) {
				t.Errorf("%s: want %q in\n%s", c.keys, want, screen)
			}
		}
	}
}

// TestStop: a search that is stopped leaves everything as it was.
func TestStop(t *testing.T) {
	s, press := open(t, explore.Request{Model: "several", Path: "0"})
	s.find(t.Context(), explore.Anything)
	if got := shown(s, 80, 24); !strings.Contains(got, "any violation") || !strings.Contains(got, "Esc") {
		t.Errorf("a search is not seen:\n%s", got)
	}
	s.press(t.Context(), "Enter") // is not meant for what the search will find
	s.press(t.Context(), "Esc")
	if s.search != nil || len(s.view.Steps) != 1 {
		t.Errorf("%d steps, and the search is %v", len(s.view.Steps), s.search)
	}
	if press("q"); !s.over {
		t.Error("q does not quit")
	}
}

// TestSizes: every page fits every screen, however small.
func TestSizes(t *testing.T) {
	s, press := open(t, explore.Request{Model: "raft", Bug: "double-vote", Path: "0.0.0.1.2.5"})
	for _, key := range []string{"Esc", "f", "Esc", "?", "Esc", "s", "Esc", "c"} {
		press(key)
		for columns := 0; columns < 120; columns += 7 {
			for rows := range 55 {
				lines := s.draw(columns, rows)
				if len(lines) > rows {
					t.Fatalf("after %s: %d lines on a screen of %d", key, len(lines), rows)
				}
				for _, l := range lines {
					if l.width() > columns {
						t.Fatalf("after %s: a line of %d on a screen of %d columns: %v", key, l.width(), columns, l)
					}
				}
			}
		}
	}
}

// TestFilterFindsAnyStep: also where there are more steps than anybody would read through.
func TestFilterFindsAnyStep(t *testing.T) {
	many := catalog.Single(spec.Model[state]{
		Name: "many", Init: spec.Only(state{}),
		Actions: []spec.Action[state]{spec.ForAll("Jump", spec.Range(1, 2000), func(s *state, n int) bool { s.N = int8(n % 100); return true })},
	})
	s, err := newScreen(t.Context(), explore.NewService([]catalog.Entry{many}), explore.Request{Model: "many"}, func(explore.Request) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range strings.Split("/1987", "") {
		s.press(t.Context(), key)
	}
	if found := shown(s, 100, 50); !strings.Contains(found, "1 match /1987") || !strings.Contains(found, "Jump(1987)") {
		t.Errorf("want Jump(1987) in\n%s", found)
	}
}
