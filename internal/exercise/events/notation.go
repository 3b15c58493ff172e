package events

// This file recognizes the lines of a diagram.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const example = "P1: a send(m) recv(n)"

var (
	// content matches a transfer, a checkpoint, a setting, and a clock's first value in words.
	content = rowtext.Pattern(`(?i)\b(s|r|` + sendVerbs + `|` + recvVerbs + `)\(|:.*\[\w+\]|=|` +
		`:.*\w \(` + anyVerb + ` m\d|` +
		`\b(start|initial|begin)[^.?]*\b[1-9]\d*\b|\bfirst\b[^.?]*\b0\b`)
	shortName = rowtext.Pattern(`^(\pL{1,3}'*|\pL*[\d_^][\w.'^]*|\[.*\])$`)
	// line matches dashes and arrows that only draw the line of a process.
	line     = rowtext.Pattern(`-{2,}>?|(^|\s)-(\s|$)|\.{3}|…`)
	listName = rowtext.Pattern(`(?i)^(processes|events|messages|arrows)$`)
	fullStop = rowtext.Pattern(`\)\.$`)
	token    = rowtext.Pattern(`[\pL\pN_']+`)
	verb     = rowtext.Pattern(`(?i)\b(sen[dt]|receiv|recv|deliver|arriv|messages?\b|(multi|broad)cast)`)
)

func notation(text string, settings []string) rowtext.Notation {
	var linked []string // the ends of arrows, which are events however they are named
	for l := range strings.Lines(text) {
		if rowtext.HasArrow(l) && len(linked) < 4*maxArrows {
			linked = append(linked, token().FindAllString(l, MaxEvents)...)
		}
	}
	isLong := func(word string) bool { return !shortName().MatchString(word) && !isTransfer(word) }
	isLinked := func(word string) bool { return len(word) > 3 && slices.Contains(linked, word) }
	return rowtext.Notation{
		Example: example,
		Message: "m1: a -> b",
		Holds: func(text string) bool {
			name, _, isRow := strings.Cut(strings.ToLower(strings.TrimSpace(text)), ":")
			return rowtext.HasArrow(text) || content().MatchString(text) || isRow && slices.Contains(settings, name)
		},
		Begins: func(text string) bool {
			first, _, _ := strings.Cut(text, ";") // other rows may follow
			words := eventsIn(first)
			return len(words) > 0 && (!slices.ContainsFunc(words, isLong) || isLinked(words[0]) || isTransfer(words[0]))
		},
	}
}

// eventsIn returns the words of a row.
func eventsIn(text string) (names []string) {
	text = fullStop().ReplaceAllString(text, ")")
	words, _ := rowtext.Split(line().ReplaceAllString(shortened(text), " "), 0) // rowtext.Read rejects an open bracket
	for _, w := range words {
		if !w.IsArrow() {
			names = append(names, w.Text)
		}
	}
	return names
}

// isProcess tells the row "P1: a -> b" from the message "m1: a -> b", whose events are listed in other rows.
func (r *reader) isProcess(l rowtext.Line) bool {
	if l.Kind != rowtext.Row || listName().MatchString(l.Name) {
		return false
	}
	if !rowtext.HasArrow(shortened(l.Text)) {
		return true
	}
	var names, listed []string
	for _, other := range r.sheet.Of(rowtext.Row) {
		isRead := slices.Contains(r.d.ProcessNames(), other.Name)
		if isRead || !rowtext.HasArrow(other.Text) {
			names = append(names, other.Name)
			listed = append(listed, eventsIn(other.Text)...)
		}
	}
	refers := func(word string) bool { return rowtext.Find(listed, word) >= 0 }
	alike := func(name string) bool { return rowtext.Alike(name, l.Name) }
	// Several rows may have recv(m).
	words := slices.DeleteFunc(eventsIn(l.Text), transfer().MatchString)
	return !slices.ContainsFunc(words, refers) && (names == nil || slices.ContainsFunc(names, alike))
}

// describesMessage reports whether a remark may give a message in words.
func (r *reader) describesMessage(l rowtext.Line) bool {
	words := token().FindAllString(l.Whole, -1)
	named := 0
	for _, e := range r.d.Events {
		if slices.Contains(words, e.Label) {
			named++
		}
	}
	isList := l.Kind == rowtext.Row && listName().MatchString(l.Name)
	isQuestion := strings.HasSuffix(l.Whole, "?")
	return (isList || verb().MatchString(l.Whole)) && (named > 1 && !isQuestion || len(r.d.Messages) == 0)
}
