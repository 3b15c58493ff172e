package terminal

import (
	"fmt"
	"strings"

	"github.com/mattn/go-runewidth"

	"github.com/mcheck/mcheck/internal/show/display"
)

// style says what a text is, for the terminal to show it in its way.
type style uint8

const (
	plain style = iota
	minor
	heading
	strong
	chosen
	changed
	good
	wrong
	alarm
)

type span struct {
	text  string
	style style
}

// line is a row of the screen.
type line []span

func text(s string) line { return line{{s, plain}} }

// cellsOf measures text as the screen does. It ignores the locale, in which some symbols would count as wide.
var cellsOf = &runewidth.Condition{StrictEmojiNeutral: true}

func width(s string) int { return cellsOf.StringWidth(s) }

// pad fills text with spaces up to a width.
func pad(s string, to int) string { return cellsOf.FillRight(s, to) }

func (l line) width() (sum int) {
	for _, s := range l {
		sum += width(s.text)
	}
	return sum
}

// cut escapes the control characters of a line and shortens it to a width. Every line passes through it.
func (l line) cut(to int) line {
	var out line
	for _, s := range l {
		s.text = display.OneLine(s.text)
		if n := width(s.text); n > to {
			const more = "..."
			return append(out, span{cellsOf.Truncate(s.text, to, more[:min(to, len(more))]), s.style})
		}
		out, to = append(out, s), to-width(s.text)
	}
	return out
}

// wrap breaks text into lines that begin with the given number of spaces.
func wrap(s string, style style, indent, columns int) []line {
	var out []line
	for _, l := range display.Lines(s, max(1, columns-indent)) {
		out = append(out, line{{strings.Repeat(" ", indent), plain}, {l, style}})
	}
	return out
}

// flow puts words side by side, as many as a line has room for.
func flow(words []span, indent, columns int) []line {
	out := []line{{{strings.Repeat(" ", indent), plain}}}
	used := indent
	for k, w := range words {
		if k < len(words)-1 {
			w.text += ","
		}
		if used > indent && used+1+width(w.text) > columns {
			out, used = append(out, line{{strings.Repeat(" ", indent), plain}}), indent
		}
		for n, part := range display.Lines(w.text, max(1, columns-indent-1)) {
			if n > 0 {
				out, used = append(out, line{{strings.Repeat(" ", indent), plain}}), indent
			}
			last := &out[len(out)-1]
			*last, used = append(*last, span{" " + part, w.style}), used+1+width(part)
		}
	}
	return out
}

// section is a part of the screen: a heading, and lines of which some are left out if there is not room for all.
type section struct {
	lines       []line
	first, last int    // the lines after the heading that are seen before others
	least       int    // the lines that it has before others have more
	rows        int    // that it is given
	hint        string // how to see what is left out
}

// share divides the rows of a screen among sections, in the order of their importance: first what each needs at least. It
// returns how many are left.
func share(rows int, sections ...*section) int {
	for _, all := range []bool{false, true} {
		for _, s := range sections {
			want := len(s.lines)
			if !all {
				want = min(want, s.least)
			}
			more := min(rows, want-s.rows)
			s.rows, rows = s.rows+more, rows-more
		}
	}
	return rows
}

// visible returns the lines that there is room for.
func (s *section) visible() []line {
	if s.rows >= len(s.lines) {
		return s.lines
	}
	if s.rows == 0 {
		return nil
	}
	head, lines, room := s.lines[:1], s.lines[1:], s.rows-1
	from := min(max(0, (s.first+s.last-room)/2), len(lines)-room)
	if s.last-s.first > room {
		from = s.first
	}
	out := append([]line{}, lines[from:from+room]...)
	if before := from; before > 0 && from < s.first {
		out[0] = line{{fmt.Sprintf("   ... %d earlier", before+1), minor}}
	}
	if after := len(lines) - from - room; after > 0 && from+room > s.last {
		out[room-1] = line{{fmt.Sprintf("   ... %d more%s", after+1, s.hint), minor}}
	}
	return append(head[:1:1], out...)
}
