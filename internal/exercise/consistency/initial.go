package consistency

// This file reads the initial values of a history.

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const atFirst = `\b(initial\w*|(start|begin)\w* (at|as|with|out)|at (first|the (start|beginning)))\b`

var (
	lead       = pattern(`^\s*(init(ial(ly)?)?|assume|start)\b( values?| state)?[,:]?`)
	assignment = pattern(`^(?:and\s+)?((?:` + word + `\s*:?=\s*)*` + word + `)\s*:?=\s*(` + literal + `)`)
	label      = pattern(`^(\pL{4,}|\p{Han}+)( \pL{2,})?$`)
	finally    = pattern(`\b(final|end|result|outcome|output|answer|after|expected)`)
	keyName    = pattern(word)
	initially  = pattern(atFirst)
	valueForm  = pattern(`\pL\w*\s*:?=\s*\S|` + atFirst + `[^.?]*\b(\d+|zero)\b|\b(\d+|zero)\b[^.?:]*` + atFirst)
	// padding matches the words that a sentence about initial values may have. Any other might change its meaning.
	padding = pattern(`^([():]|(assume|suppose|that|all|both|every|each|the|an?|shared|variables?|values?|registers?|` +
		`keys?|locations?|memory|objects?|data|items?|of|and|are|is|ha(s|ve)|holds?|set|to|at|as|with|out|first|in|` +
		`initial\w*|start\w*|begin\w*|be|state|equals?|we)\b)`)
	number      = pattern(`^(-?\d+|zero|nil|null)\b`)
	sentenceEnd = pattern(`[.?]\s+|\.$`)

	wholeSentence = pattern(`.+?([.?]\s+|$)`)
)

func hasValue(text string) bool { return valueForm().MatchString(text) }

// isInitial reports whether a line gives values, and no operation.
func isInitial(l rowtext.Line) bool {
	return !l.Cell && hasValue(l.Whole) && !hasOperation(l.Whole) && !beginsWithOperation(l.Text)
}

func withoutLead(l rowtext.Line) string {
	return strings.TrimSpace(lead().ReplaceAllString(l.Text, ""))
}

// isAssignments reports whether a line is like "x = 0, y = 0", possibly after a word such as "initially".
func isAssignments(l rowtext.Line) bool {
	s := scanner{withoutLead(l)}
	found := 0
	for s.more() && s.take(assignment) != nil {
		found++
	}
	return found > 0 && s.rest == "" && (l.Kind != rowtext.Row || label().MatchString(l.Name))
}

// checkLabel rejects assignments whose label, in any language, may make them final values or a client's writes.
func checkLabel(sheet *rowtext.Sheet, l rowtext.Line, belowRows bool) error {
	words := l.Name
	for _, remark := range sheet.Remarks {
		if remark.Number == l.Number && remark.Headed {
			words += " " + remark.Whole
		}
	}
	isClient := slices.ContainsFunc(sheet.Of(rowtext.Row), func(row rowtext.Line) bool {
		return l.Name != "" && hasOperation(row.Text) && rowtext.Alike(row.Name, l.Name)
	})
	saysInitial := lead().MatchString(words) || initially().MatchString(words+l.Text)
	if words != "" && !saysInitial && (belowRows || isClient || finally().MatchString(words)) {
		return l.Errorf(`it is ambiguous whether these are initial values: if so, write only "x = 0, y = 0"; ` +
			`otherwise write operations, as in "P1: W(x)1 R(x)1"`)
	}
	return nil
}

// readSentences reads lines such as "All variables are initially 0", once the keys are known.
func (h *history) readSentences(sheet *rowtext.Sheet, lines []rowtext.Line, given map[int]string, flag string) error {
	const expected = `expected initial values on a line such as "x = 0, y = 0"`
	const inComment = "the comment seems to give initial values; " + expected
	for _, l := range lines {
		if l.Label == "##" { // a heading may be about more than this exercise
			return l.Errorf(inComment)
		}
		for _, sentence := range sentenceEnd().Split(l.Whole, -1) {
			if !hasValue(sentence) {
				continue
			}
			assignments := h.assignmentsIn(sentence)
			if assignments == "" {
				return l.Errorf("cannot read %.50q: %s; %s", strings.TrimSpace(sentence), expected, rowtext.Advice)
			}
			if err := h.readInitial(assignments, given); err != nil {
				return l.Errorf("%v", err)
			}
		}
	}
	for _, l := range sheet.Remarks { // a heading in Markdown looks like a comment
		if hasValue(l.Whole) && initially().MatchString(l.Whole) && len(given) == 0 && flag == "" {
			return l.Errorf(inComment)
		}
	}
	return nil
}

// ignoreBesideValues records the other sentences of a line that gives initial values.
func ignoreBesideValues(sheet *rowtext.Sheet) {
	for _, l := range sheet.Lines {
		if !isInitial(l) {
			continue
		}
		for _, sentence := range wholeSentence().FindAllString(l.Whole, -1) {
			if !hasValue(sentence) {
				sheet.Ignore(l, sentence)
			}
		}
	}
}

// assignmentsIn rewrites a sentence about initial values as assignments. It returns "" if that is not all it says.
func (h *history) assignmentsIn(sentence string) string {
	var assignments, keys, values []string
	for s := (scanner{sentence}); s.more(); {
		name := keyName().FindString(s.rest)
		if m := s.take(assignment); m != nil {
			assignments = append(assignments, m[0])
		} else if strings.HasPrefix(s.rest, name) && rowtext.Find(h.keys, name) >= 0 {
			keys = append(keys, name)
			s.rest = s.rest[len(name):]
		} else if m := s.take(number); m != nil {
			values = append(values, strings.Replace(strings.ToLower(m[0]), "zero", "0", 1))
		} else if s.take(padding) == nil {
			return ""
		}
	}
	switch {
	case !initially().MatchString(sentence):
		return ""
	case keys == nil && values == nil:
		return strings.Join(assignments, ", ")
	case assignments != nil || len(values) != 1 || slices.Contains(h.keys, unnamed):
		return ""
	case keys == nil:
		keys = h.keys
	}
	return strings.Join(keys, " = ") + " = " + values[0]
}

func (h *history) readInitial(text string, given map[int]string) error {
	for s := (scanner{text}); s.more(); {
		m := s.take(assignment)
		if m == nil || strings.HasPrefix(m[2], "?") || len(m[2]) > maxText {
			return errors.New(`expected initial values such as "x = 0, y = 0"`)
		}
		for _, name := range keyName().FindAllString(m[1], -1) {
			key := intern(&h.keys, name)
			if _, twice := given[key]; twice {
				return fmt.Errorf("%.30s has two initial values", name)
			}
			if key >= maxOperations {
				return fmt.Errorf("too many keys; expected at most %d", maxOperations)
			}
			given[key] = valueOf(m[2])
		}
	}
	return nil
}

// setInitial gives each key its initial value. Exercises often leave it unsaid that this is 0.
func (h *history) setInitial(given map[int]string, fallback string) {
	read := func(key int, value string) bool {
		return slices.ContainsFunc(h.operations, func(o operation) bool {
			found := o.kind == reads && o.response == value || o.kind == swaps && o.response == "true" && o.expected == value
			return o.key == key && found
		})
	}
	zero := false
	for key := range h.keys {
		written := slices.ContainsFunc(h.operations, func(o operation) bool { return o.key == key && o.value == "0" })
		_, isGiven := given[key]
		zero = zero || !isGiven && !written && read(key, "0")
	}
	for key := range h.keys {
		value, isGiven := given[key]
		switch {
		case isGiven:
		case fallback != "":
			value = valueOf(fallback)
		default:
			h.assumed = append(h.assumed, key)
			if zero && !read(key, "") {
				value = "0"
			}
		}
		h.initial = append(h.initial, value)
	}
}
