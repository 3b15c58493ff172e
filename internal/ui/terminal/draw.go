package terminal

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/ui/explore"
)

// small is the number of rows below which the title has only one.
const small = 20

// draw returns the lines of a screen of the given size.
func (s *screen) draw(columns, rows int) []line {
	top := wrap(s.view.Title, strong, 0, columns)
	if rows < small {
		top = []line{{{s.view.Title, strong}}}
	}
	bottom := s.bottom(columns)
	rest := max(0, rows-len(top)-len(bottom))
	var middle []line
	switch s.page {
	case help:
		middle = s.scroll(explain(columns), rest)
	case whole:
		middle = s.scroll(slices.Concat(s.state(columns), s.messages(columns)), rest)
	default:
		middle = s.sections(columns, rest)
	}
	for len(middle) < rest {
		middle = append(middle, nil)
	}
	lines := slices.Concat(top, middle[:rest], bottom)
	for k := range lines {
		lines[k] = lines[k].cut(columns)
	}
	return lines[max(0, len(lines)-rows):]
}

// sections shows the state, how it came about, and what can be chosen.
func (s *screen) sections(columns, rows int) []line {
	found := s.found(columns)
	state := &section{lines: s.state(columns), least: 5, hint: " (press s)"}
	messages := &section{lines: s.messages(columns), least: 1, hint: " (press s)"}
	taken := s.taken(columns)
	choice := s.choice(columns)
	choice.least = max(6, (rows-len(found))/3)
	spare := share(rows-len(found), state, choice, taken, messages)
	var lines []line
	for _, part := range [][]line{found, state.visible(), messages.visible(), taken.visible(), choice.visible()} {
		if spare > 0 && len(part) > 0 {
			lines, spare = append(lines, nil), spare-1
		}
		lines = append(lines, part...)
	}
	return lines
}

// found shows the answer of the last search, and what is wrong with the trail, even if the user has gone back from
// there.
func (s *screen) found(columns int) []line {
	answer := s.answer
	var lines []line
	violated := slices.IndexFunc(s.trail, func(t explore.Step) bool { return len(t.Violated) > 0 })
	if violated >= 0 {
		for _, v := range s.trail[violated].Violated {
			message := fmt.Sprintf("%s is violated in state %d: %s.", v.Property, violated, v.Message)
			lines = append(lines, wrap(message, alarm, 0, columns)...)
			if v.Property == s.violates {
				answer.text = ""
			}
		}
		if k := slices.IndexFunc(s.trail, func(t explore.Step) bool { return t.Wrong != "" }); k >= 0 {
			message := fmt.Sprintf("Step %d is the faulty step: it %s.", k, s.trail[k].Wrong)
			lines = append(lines, wrap(message, wrong, 0, columns)...)
		}
	}
	if answer.text != "" {
		lines = slices.Concat(wrap(answer.text, answer.style, 0, columns), lines)
	}
	return lines
}

// taken shows the trail, the step that has led to the state in full.
func (s *screen) taken(columns int) *section {
	if len(s.trail) == 0 {
		return &section{}
	}
	out := &section{lines: []line{{{"Trace", heading}}}, least: 3}
	at := len(s.view.Steps) - 1
	for k, step := range s.trail {
		r := describe(step, s.before(k))
		if k == 0 {
			r.label, r.text = "initial state", ""
		}
		mark := fmt.Sprintf("%4d  ", k)
		if k == at {
			mark = fmt.Sprintf(">%3d  ", k)
			out.first = len(out.lines) - 1
		}
		out.lines = append(out.lines, r.lines(mark, k == at && k > 0, k > at, 0, columns)...)
		if k == at {
			out.last = len(out.lines) - 1
		}
	}
	return out
}

// choice shows the list that the user chooses from, the selected row in full.
func (s *screen) choice(columns int) *section {
	l := s.list()
	rows := l.matching()
	title := fmt.Sprintf("Enabled steps: %d", len(l.rows)+s.view.More)
	if idle := len(s.view.Next) - len(l.rows); idle > 0 {
		title += fmt.Sprintf(", plus %d without effect", idle)
	}
	if s.view.More > 0 {
		title += fmt.Sprintf("; the last %d are not listed", s.view.More)
	}
	switch {
	case s.page == goal:
		title = "Find the shortest trace to"
	case len(s.view.Steps) == 0:
		title = fmt.Sprintf("Choose one of %d initial states", len(s.view.Next)+s.view.More)
	}
	out := &section{lines: []line{{{title, heading}}}}
	if l.typing || l.filter != "" {
		out.lines[0] = append(out.lines[0], span{fmt.Sprintf("  %d match /%s", len(rows), l.filter), strong})
	}
	tab := 0
	for _, r := range rows {
		tab = min(max(tab, width(r.label)), columns/3)
	}
	for k, r := range rows {
		mark := "   "
		if k == l.at {
			mark = " > "
			out.first = len(out.lines) - 1
		}
		out.lines = append(out.lines, r.lines(mark, k == l.at, false, tab, columns)...)
		if k == l.at {
			out.last = len(out.lines) - 1
			out.lines[out.first+1][1].style = chosen
		}
	}
	if s.page == choose {
		if s.view.End != "" {
			out.lines = append(out.lines, wrap(s.view.End, strong, 3, columns)...)
		}
		if len(s.view.Refused) > 0 {
			out.lines = append(out.lines, line{{"   Excluded by a bound: " + strings.Join(s.view.Refused, ", "), minor}})
		}
	}
	return out
}

// lines shows a row after a mark: in one line, or in full. The text begins at the tab, unless the label is longer.
func (r row) lines(mark string, full, faint bool, tab, columns int) []line {
	usual := plain
	if faint {
		usual = minor
	}
	if !full {
		l := line{{mark + pad(r.label, tab), usual}}
		if len(r.marks) > 0 {
			var marks line
			for _, m := range r.marks {
				marks = append(marks, span{"  ", plain}, m)
			}
			l = append(l.cut(max(columns/2, columns-marks.width())), marks...)
		}
		return []line{append(l, span{"  " + r.text, minor})}
	}
	out := wrap(r.label, strong, len(mark), columns)
	out[0][0].text = mark
	if r.text != "" {
		out = append(out, wrap(r.text, plain, len(mark)+2, columns)...)
	}
	for _, n := range r.notes {
		out = append(out, wrap(n.text, n.style, len(mark)+2, columns)...)
	}
	return out
}

// scroll shows a text from the row that the user has moved to.
func (s *screen) scroll(lines []line, rows int) []line {
	s.top = min(max(0, s.top), max(0, len(lines)-rows))
	return lines[s.top:min(len(lines), s.top+rows)]
}

// bottom has what the user must know now, and the keys.
func (s *screen) bottom(columns int) []line {
	var lines []line
	keys := "↑↓ choose  Enter take step  ← back  → forward  f find  / filter  ? help  q quit"
	switch {
	case s.search != nil:
		elapsed := time.Since(s.search.began).Truncate(time.Second)
		lines = wrap(fmt.Sprintf("Searching for %s: %v", s.search.goal, elapsed), strong, 0, columns)
		keys = "Esc stop the search"
	case s.page == help || s.page == whole:
		keys = "↑↓ scroll  any other key: back"
	case s.list().typing:
		keys = "Type to filter  ↑↓ choose  Enter select  Esc clear the filter"
	case s.page == goal:
		keys = "↑↓ choose  Enter search  / filter  Esc back"
	}
	if s.notice != "" {
		lines = wrap(s.notice, strong, 0, columns)
	}
	return append(lines, text(keys))
}

// helpText explains the keys and the signs.
const helpText = `Run the model one step at a time and see how each step changes the state.

↑ ↓ PgUp PgDn  select a step and preview its changes and violations
Enter          take the selected step
←, Backspace   go back one step
→              go forward one step in the trace
Home, End      go to the first or last state of the trace
f              find the shortest trace to a violation or a witness
/              filter the steps
s              show the whole state
c              show the command that reopens this state
q              quit and print that command

* marks values that the last step changed and messages that it sent.
> marks the current state and the selected step.
The faulty step is the first one that the correct protocol cannot take.
`

func explain(columns int) []line {
	var out []line
	for l := range strings.Lines(helpText) {
		out = append(out, wrap(strings.TrimSpace(l), plain, 0, columns)...)
	}
	return out
}
