// Package rowtext reads a run as exercises print it: a row for each process, and arrows.
//
//	Exercise 3
//	P1: a b c
//	P2: d, e
//	a -> e
//
// It separates the run from the prose around it by two rules, and leaves the meaning of the words to its callers:
//
//   - A line that holds an operation or a value is never skipped. The caller reads it, or rejects it.
//   - A row that takes no part, and is named unlike the others, is a heading or is rejected. It is never a node.
package rowtext

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/safe"
)

// MaxBytes limits the size of a text.
const MaxBytes = 64 << 10

// Notation recognizes the lines of a run.
type Notation struct {
	Example string // a line in the expected form
	Message string // a line for one message, if the notation has such lines beside its rows
	// Holds reports whether an operation or a value occurs anywhere in a text.
	Holds func(text string) bool
	// Begins reports whether a text can be what follows the name of a row.
	Begins func(text string) bool
	// Within returns the start and the end of a whole run within a sentence, or nil. It may be nil.
	Within func(text string) []int
	// Directs reports whether a text, which has single spaces, is a directive such as "heal". It may be nil.
	Directs func(text string) bool
	// Columns allows a column for each node, below a line of names.
	Columns  bool
	TabWidth int // 8 if it is 0
}

// Kind is the form of a line.
type Kind int

// The forms.
const (
	Other Kind = iota // such as "x = 0" or "Timeout(s1)"
	Row               // "NAME: WORDS"
	Arrow             // "WORDS -> WORDS"
)

// Sheet is a text that has been read.
type Sheet struct {
	Title      string // joins the remarks before the run
	Lines      []Line // of the run; empty only if it has directives
	Directives []Line // of the run too; the Text of each is what Notation.Directs has accepted
	Remarks    []Line // the prose that is skipped, which may be a part of a line
	unread     []Line // words that are skipped too, but are never a reason to reject the text
	example    string
}

// Line is a line of a sheet. A line with several arrows, as in "a -> b, c -> d" or "a -> b -> c", yields one for each.
type Line struct {
	Number int // from 1
	Kind   Kind
	Name   string // of a Row
	// Whole is the line with spaces in place of its label, and without a remark at its end. Dashes, bars, quotes and
	// spaces are ASCII.
	Whole    string
	Text     string // follows the name of a Row; otherwise it is Whole
	Column   int    // of Text, in characters from 0
	Words    []Word // of Text
	From, To []Word // of an Arrow; neither is empty
	Label    string // a bullet, a number or a part such as "(a)"
	Headed   bool   // a heading such as "Example 2:" precedes it on its line
	Bare     bool   // it is a Row without a colon
	Cell     bool   // it is a cell of a column, and Name is the column's
	Comment  bool   // it is a remark that begins with "#"
	IsTitle  bool   // it is a remark that precedes the run
	Framed   bool   // it was taken for a row of a table, so Whole lacks its bars

	typed string // Whole with its own characters and tabs
	tab   int    // the distance between tab stops
}

// LineError is an error about a line.
type LineError struct {
	Number int
	Reason string
}

func (e *LineError) Error() string { return fmt.Sprintf("line %d: %s", e.Number, e.Reason) }

// Errorf returns an error that names the line.
func (l Line) Errorf(format string, args ...any) error {
	return &LineError{l.Number, safe.Line(fmt.Sprintf(format, args...))}
}

// Unreadable returns the error for a line that is neither a part of the run nor safe to skip.
func (s *Sheet) Unreadable(l Line) error {
	return l.Errorf("cannot read %.50q: expected a line such as %q; %s", strings.TrimSpace(l.Whole), s.example, Advice)
}

// Advice ends an error about words that may be prose. Their line may hold a step too, which a comment would hide.
const Advice = "move any prose to a line of its own that begins with #"

// Typed returns a word as the line has it, with its spaces. If the word was rewritten further, it returns all of Text.
func (l Line) Typed(word string) string {
	var characters []string
	for _, r := range strings.ReplaceAll(word, " ", "") {
		characters = append(characters, regexp.QuoteMeta(string(r)))
	}
	return cmp.Or(Pattern(strings.Join(characters, " *"))().FindString(l.Text), strings.TrimSpace(l.Text))
}

// Of returns the lines of one kind.
func (s *Sheet) Of(kind Kind) []Line {
	return slices.DeleteFunc(slices.Clone(s.Lines), func(l Line) bool { return l.Kind != kind })
}

// Rows returns the rows, or an error if two have the same name. It leaves out cells.
func (s *Sheet) Rows() ([]Line, error) {
	rows := slices.DeleteFunc(s.Of(Row), func(l Line) bool { return l.Cell })
	first := map[string]int{}
	for _, row := range rows {
		name := strings.ToLower(row.Name)
		if number, seen := first[name]; seen {
			const text = "%s already has a row on line %d: expected one exercise, with one row such as %q for each"
			return nil, row.Errorf(text, row.Name, number, s.example)
		}
		first[name] = row.Number
	}
	return rows, nil
}

// Load returns the content of a file as UTF-8 with plain line ends, which is the form to store.
func Load(r io.Reader) (string, error) {
	content, err := io.ReadAll(io.LimitReader(input.UTF8(r), MaxBytes+1))
	if err != nil {
		return "", err
	}
	if len(content) > MaxBytes {
		return "", fmt.Errorf("the text is too long: expected at most %d KiB", MaxBytes>>10)
	}
	text := lineEnds.Replace(string(content))
	for k, line := range strings.Split(text, "\n") {
		if !utf8.ValidString(line) || strings.ContainsFunc(line, isControl) {
			return "", Line{Number: k + 1}.Errorf("invalid character: expected plain text, saved as UTF-8")
		}
	}
	return text, nil
}

func isControl(r rune) bool { return unicode.IsControl(r) && r != '\t' }

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\f", "\n", "\u2028", "\n", "\x1a", "")

// Pattern compiles an expression on its first use, so that other commands start no slower.
func Pattern(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

// Read reads a text.
func Read(text string, n Notation) (*Sheet, error) {
	text, err := Load(strings.NewReader(text))
	if err != nil {
		return nil, err
	}
	r := &reader{Notation: n, Sheet: Sheet{example: n.Example}}
	for _, l := range r.layOut(text) {
		if err := r.add(l); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(r.checkColumns(), r.settleIdleRows()); err != nil {
		return nil, err
	}
	isEmpty := len(r.Lines)+len(r.Directives) == 0
	if isEmpty && len(r.Remarks) > 0 {
		return nil, r.Remarks[0].Errorf("no run found from here on: expected a line such as %q", n.Example)
	}
	if isEmpty {
		return nil, fmt.Errorf("no run found: expected a line such as %q", n.Example)
	}
	r.entitle()
	return &r.Sheet, r.splitLines()
}

// splitLines finds the words and the arrows.
func (r *reader) splitLines() error {
	var all []Line
	for _, l := range r.Lines {
		var err error
		if l.Words, err = Split(l.Text, l.Column); err != nil {
			return l.Errorf("%v: expected a line such as %q", err, r.Example)
		}
		lines := []Line{l}
		if l.Kind == Other && slices.ContainsFunc(l.Words, Word.IsArrow) {
			// An arrow that lacks an end may only fill the line.
			if arrows, err := l.Arrows(); err == nil {
				lines = arrows
			}
		}
		all = append(all, lines...)
	}
	r.Lines = all
	return nil
}
