package consistency

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mattn/go-runewidth"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

var (
	openingBar = pattern(`^[|\[]<?[-\s]*`)
	closingBar = pattern(`^[-\s]*>?[|\]]`)
	sharedBar  = pattern(`^[-\s]*\pL`)
	openEnd    = pattern(`^[-\s]*(>|\.\.+|…)$`)
	subscript  = pattern(`^[a-z]+_?(\d+) *[(\[]`)
	nextClient = pattern(`^(\pL+\d*)\s*:`)
)

// readHistory reads rows of operations. If initial is not empty, it is the first value of keys that have no other.
func readHistory(sheet *rowtext.Sheet, initial string) (*history, error) {
	if _, err := sheet.Rows(); err != nil {
		return nil, err
	}
	h := &history{}
	oneRegister := slices.ContainsFunc(sheet.Lines, func(l rowtext.Line) bool {
		return keylessRead().MatchString(l.Text)
	})
	given := map[int]string{}
	var rows, sentences []rowtext.Line
	for _, l := range distinct(sheet.Lines) {
		var err error
		switch {
		case isAssignments(l):
			if err := checkLabel(sheet, l, len(rows) > 0); err != nil {
				return nil, err
			}
			err = h.readInitial(withoutLead(l), given)
		case isInitial(l):
			sentences = append(sentences, l)
		case l.Kind == rowtext.Row:
			rows = append(rows, l)
			err = h.readRow(l.Name, l, oneRegister)
		case openingBar().MatchString(strings.TrimSpace(l.Text)):
			if len(rows) > 0 {
				if err := sheet.Continues(rows[len(rows)-1], l); err != nil {
					return nil, err
				}
			}
			rows = append(rows, l)
			err = h.readRow(h.unnamedClient(sheet, l), l, oneRegister)
		default:
			const text = `cannot read %.50q: expected a line such as "P1: W(x)1 R(x)1", ` +
				`or a schedule such as "r1(x) w2(x)"; %s`
			return nil, l.Errorf(text, strings.TrimSpace(l.Whole), rowtext.Advice)
		}
		if err != nil {
			return nil, l.Errorf("%v", err)
		}
	}
	if err := rowtext.Aligned(rows); err != nil && h.timed {
		return nil, err
	}
	if len(h.operations) == 0 {
		return nil, sheet.Lines[0].Errorf(`no operations found; expected rows such as "P1: W(x)1 R(x)1"`)
	}
	if h.mixesClients() {
		return nil, rows[0].Errorf(`row %.30s seems to have several clients; expected a row for each, `+
			`or a schedule such as "r1(x) w2(x)" or "r1[x=0] w2[x=1]"`, h.clients[0])
	}
	if err := h.readSentences(sheet, sentences, given, initial); err != nil {
		return nil, err
	}
	h.setInitial(given, initial)
	return h, nil
}

// distinct returns the lines without the repetitions for their arrows.
func distinct(lines []rowtext.Line) []rowtext.Line {
	return slices.CompactFunc(slices.Clone(lines), func(a, b rowtext.Line) bool { return a.Number == b.Number && !a.Cell })
}

// unnamedClient names a row of bars that has no name.
func (h *history) unnamedClient(sheet *rowtext.Sheet, l rowtext.Line) string {
	if len(sheet.Of(rowtext.Row)) > 0 {
		return fmt.Sprint("line ", l.Number)
	}
	return fmt.Sprintf("C%d", len(h.clients)+1)
}

// mixesClients reports whether the only row is like "H: w1(x)1 r2(x)0", where the subscripts are the clients.
func (h *history) mixesClients() bool {
	subscripts := map[string]bool{}
	for _, o := range h.operations {
		if m := subscript().FindStringSubmatch(o.text); m != nil {
			subscripts[m[1]] = true
		}
	}
	return len(h.clients) == 1 && len(subscripts) > 1
}

func (h *history) readRow(client string, l rowtext.Line, oneRegister bool) error {
	if slices.Contains(h.clients, client) && !l.Cell {
		return fmt.Errorf(`%s already has a row; expected one exercise, with one row such as "P1: W(x)1" for each`, client)
	}
	if !slices.Contains(h.clients, client) {
		h.clients = append(h.clients, client)
	}
	if len(h.clients) > maxClients {
		return fmt.Errorf("too many clients; expected at most %d", maxClients)
	}
	for s := (scanner{l.Text}); s.more(); {
		if m := nextClient().FindStringSubmatch(s.rest); m != nil && !h.timed && rowtext.Alike(m[1], client) {
			l.Text = s.rest[len(m[0]):]
			return h.readRow(m[1], l, oneRegister)
		}
		from := columnOf(l, s)
		timed := s.take(openingBar) != nil
		o, key, err := s.operation(oneRegister)
		if err != nil {
			return err
		}
		if len(h.operations) > 0 && timed != h.timed {
			return fmt.Errorf("%s: expected bars around all operations or around none", o.text)
		}
		if timed && l.Cell {
			return fmt.Errorf(`%s: expected bars only in rows, as in "P1: |-W(x)1-|"`, o.text)
		}
		h.timed = timed
		if timed {
			o.from = from
			if o.to, err = endOf(&o, l, &s); err != nil {
				return err
			}
		}
		o.client = slices.Index(h.clients, client)
		o.key = intern(&h.keys, key)
		if err := h.add(o); err != nil {
			return err
		}
	}
	return nil
}

// screen measures characters. It ignores the locale, so that a file has the same verdict everywhere.
var screen = &runewidth.Condition{StrictEmojiNeutral: true}

func columnOf(l rowtext.Line, s scanner) int {
	return l.OnScreen(l.Column+utf8.RuneCountInString(l.Text)-utf8.RuneCountInString(s.rest), screen.RuneWidth)
}

// endOf consumes the end of an operation's bar, and returns its column.
func endOf(o *operation, l rowtext.Line, s *scanner) (int, error) {
	if stores := o.kind == writes || o.kind == appends; stores && s.take(openEnd) != nil {
		return never, nil
	}
	if s.take(closingBar) == nil {
		return 0, fmt.Errorf(`%s has no closing bar; expected "|", or "..." after a last write without a response`, o.text)
	}
	column := columnOf(l, *s) - 1
	if sharedBar().MatchString(s.rest) {
		s.rest = "|" + s.rest
	}
	return column, nil
}

func (h *history) add(o operation) error {
	switch {
	case len(h.operations) == maxOperations:
		return fmt.Errorf("too many operations; expected at most %d, or a recorded history in JSON", maxOperations)
	case o.blank && h.blanks().size() == maxBlanks:
		return fmt.Errorf("too many unknown responses; expected at most %d", maxBlanks)
	case len(h.keys) > 1 && slices.Contains(h.keys, unnamed):
		return fmt.Errorf("%s: expected a key in all operations, as in W(x)1, or no key in the file", o.text)
	}
	h.operations = append(h.operations, o)
	return nil
}
