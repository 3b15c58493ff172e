package history

// This file decides about the lines that a reader cannot take for events. Most are noise, such as what a test prints.
// But one client may write its events in another form, and its stale read must not be skipped with the noise.

import (
	"fmt"
	"regexp"
	"strings"
)

// A skippedLine is a line, or a map, that is no event.
type skippedLine struct {
	number int
	text   string
}

var (
	// anyProcess and anyType match the fields of an event in any notation.
	anyProcess = regexp.MustCompile(`(?i)\bprocess(?:\W{0,2}[:=]|\s+\d)`)
	anyType    = regexp.MustCompile(`(?i)\btype\W{1,8}(?:invoke|ok)\b`)
	ednProcess = regexp.MustCompile(`:process\s+(\d+)`)
	// eventWord matches the types that a log does not also use as its levels.
	eventWord = regexp.MustCompile(`(?i)\b(?:invoke|ok)\b`)
	anyWord   = regexp.MustCompile(`[\w-]+`)
	// fieldValue matches a word that is the whole value of a field, as in "op": "read", op=read and :op :read.
	fieldValue = regexp.MustCompile(`["']([\w-]+)["']\s*[,}\]]|(?:\w[=:]|\s:)([\w-]+)(?:[\s,}\]]|$)`)
)

// reviewSkipped refuses the first line that resembles an event, or else returns a note that counts the lines.
func reviewSkipped(lines []skippedLine, resembles func(text string) bool) (notes []string, err error) {
	for _, l := range lines {
		if resembles(strings.ReplaceAll(l.text, "\x00", "")) { // a part of the file may be in UTF-16
			const text = "line %d looks like an event, but cannot be read as one; " +
				"write it with the fields, the notation and the encoding of the others, or remove it"
			return nil, fmt.Errorf(text, l.number)
		}
	}
	if len(lines) == 0 {
		return nil, nil
	}
	return []string{fmt.Sprintf("skipped lines that are not events: %d", len(lines))}, nil
}

// likeEvents returns a test of whether a text has the fields of an event, or names an operation as an event would.
func likeEvents(events []event) func(text string) bool {
	names := map[string]bool{"read": true, "get": true}
	for k := range events {
		if events[k].Process != nemesis {
			names[strings.ToLower(events[k].F)] = true
		}
	}
	return func(text string) bool {
		if len(events) == 0 { // the file has another format, for which there is a better message
			return false
		}
		for _, m := range fieldValue.FindAllStringSubmatch(text, -1) {
			if names[strings.ToLower(m[1]+m[2])] {
				return true
			}
		}
		namesOperation := false
		for _, word := range anyWord.FindAllString(text, -1) {
			namesOperation = namesOperation || names[strings.ToLower(word)]
		}
		return namesOperation && eventWord.MatchString(text) || anyProcess.MatchString(text) && anyType.MatchString(text)
	}
}

// likeEventOfLog returns such a test for a Jepsen log, whose analysis repeats the events of its clients in EDN.
func likeEventOfLog(clients map[string]bool) func(text string) bool {
	return func(text string) bool {
		if !anyType.MatchString(text) {
			return false
		}
		if m := ednProcess.FindStringSubmatch(text); m != nil {
			return !clients[m[1]]
		}
		return anyProcess.MatchString(text)
	}
}
