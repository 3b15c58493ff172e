package terminal

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/ui/explore"
)

// list is a list to choose from.
type list struct {
	rows   []row
	at     int    // the selected one, among those that match
	filter string // what a row must contain
	typing bool   // keys are for the filter
}

// row is a step, or what can be looked for.
type row struct {
	path  string // to the state after a step, or what explore.Request.Find is to be
	label string
	text  string // that explains the label: what a step changes
	// hidden is the label of a step that is shown by its sentence. The filter matches it, and the notes show it.
	hidden string
	marks  []span // what must be seen without selecting the row
	notes  []span // what else there is to say, a line each
}

// describe makes the row of a step. It leaves out what was violated or reached before it.
func describe(s, before explore.Step) row {
	name := cmp.Or(s.Named, s.Label)
	r := row{path: s.Path, label: short(name), text: s.Changes}
	if s.Sentence != "" {
		r.label, r.hidden = s.Sentence, name
	}
	if s.Wrong != "" {
		r.marks = append(r.marks, span{"faulty step", wrong})
		r.notes = append(r.notes, span{"This is the faulty step: it " + s.Wrong + ".", wrong})
	}
	for _, v := range s.Violated {
		if !slices.ContainsFunc(before.Violated, func(b explore.Violation) bool { return b.Property == v.Property }) {
			r.marks = append(r.marks, span{"violates " + v.Property, wrong})
			r.notes = append(r.notes, span{v.Property + " is violated: " + v.Message + ".", wrong})
		}
	}
	for _, name := range s.Shown {
		if !slices.Contains(before.Shown, name) {
			r.marks = append(r.marks, span{"reaches " + name, good})
		}
	}
	if s.Excluded {
		r.notes = append(r.notes, span{"A constraint of the model excludes the resulting state.", minor})
	}
	if s.Rule != "" {
		r.notes = append(r.notes, span{s.Rule, minor})
	}
	if r.hidden != "" {
		r.notes = append(r.notes, span{r.hidden, minor})
	}
	return r
}

// short leaves out of a label what the action's name says already: HandleVote(Vote s1->s2) handles a Vote.
func short(label string) string {
	action, arguments, _ := strings.Cut(label, "(")
	if first, rest, more := strings.Cut(arguments, " "); more && strings.HasSuffix(action, first) {
		return action + "(" + rest
	}
	return label
}

// matching lists the rows that contain the filter, whatever the case.
func (l *list) matching() []row {
	var rows []row
	for _, r := range l.rows {
		text := r.label + " " + r.hidden + " " + r.text
		if strings.Contains(strings.ToLower(text), strings.ToLower(l.filter)) {
			rows = append(rows, r)
		}
	}
	return rows
}

func (l *list) selected() *row {
	if rows := l.matching(); l.at < len(rows) {
		return &rows[l.at]
	}
	return nil
}

// press moves in the list, or types its filter. It returns false if the key is for something else.
func (l *list) press(key string) bool {
	last := max(0, len(l.matching())-1)
	switch {
	case key == "Up":
		l.at = max(0, l.at-1)
	case key == "Down":
		l.at = min(last, l.at+1)
	case key == "PgUp":
		l.at = max(0, l.at-10)
	case key == "PgDn":
		l.at = min(last, l.at+10)
	case key == "/" && !l.typing:
		l.typing = true
	case key == "Esc" && (l.typing || l.filter != ""):
		l.filter, l.typing, l.at = "", false, 0
	case l.typing && key == "Backspace":
		_, n := utf8.DecodeLastRuneInString(l.filter)
		l.filter, l.at = l.filter[:len(l.filter)-n], 0
	case l.typing && utf8.RuneCountInString(key) == 1:
		l.filter, l.at = l.filter+key, 0
	default:
		return false
	}
	return true
}
