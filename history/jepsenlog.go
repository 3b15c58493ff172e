package history

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
)

// logEvent is an event in a Jepsen log, such as "INFO  jepsen.util - 1  :invoke  :read  nil".
type logEvent struct {
	process, kind, function string
	rest                    string // of the line: the value, and possibly an error
}

// isLog reports whether text is a Jepsen log. In a file that starts with an event as a map, what looks like a line of
// a log is part of a value.
func isLog(text string) bool {
	start := strings.TrimLeft(text, between)
	for strings.HasPrefix(start, ";") {
		_, start, _ = strings.Cut(start, "\n")
		start = strings.TrimLeft(start, between)
	}
	if beginsMap.MatchString(start) {
		v, _, _ := readMap(start)
		if e, _ := eventOf(v); e != nil {
			return false
		}
	}
	_, found := findLogEvent(text)
	return found
}

// findLogEvent returns the first event in text. It runs on the whole of every history to detect the format,
// for which a regular expression is too slow.
func findLogEvent(text string) (logEvent, bool) {
	var process, kind string
	for text != "" {
		var function string
		function, text = nextField(text)
		isKind := kind == ":invoke" || kind == ":ok" || kind == ":fail" || kind == ":info"
		if isKind && isProcess(process) && len(function) > 1 && function[0] == ':' {
			rest, _, _ := strings.Cut(strings.TrimLeft(text, " \t"), "\n")
			return logEvent{strings.TrimPrefix(process, ":"), kind[1:], function[1:], rest}, true
		}
		process, kind = kind, function
	}
	return logEvent{}, false
}

func isProcess(field string) bool {
	return field == ":"+nemesis || field != "" && field[0] != ':' && !strings.Contains(field, "{")
}

// nextField splits text after its first field. Fields are separated by ASCII white space.
func nextField(text string) (field, rest string) {
	isSpace := func(c byte) bool { return c == ' ' || c == '\t' || c == '\n' || c == '\f' || c == '\r' }
	start := 0
	for start < len(text) && isSpace(text[start]) {
		start++
	}
	end := start
	for end < len(text) && !isSpace(text[end]) {
		end++
	}
	return text[start:end], text[end:]
}

// resemblesEvent reports whether a line that is no event seems to be a misspelt or incomplete one. Maps are not
// examined, because Jepsen prints operations as maps in its analysis.
func resemblesEvent(line string, clients map[string]bool) bool {
	line, _, _ = strings.Cut(line, "{")
	fields := append(strings.Fields(line), "", "")
	for k := range len(fields) - 2 {
		process, kind := strings.TrimLeft(fields[k], "[("), fields[k+1]
		if !clients[process] && !isInteger(process) || k > 0 && strings.HasPrefix(fields[k-1], ":") {
			continue
		}
		name, isKeyword := strings.CutPrefix(strings.ToLower(strings.TrimRight(kind, ",")), ":")
		isKind := slices.Contains([]string{"invoke", "ok", "fail", "info"}, name)
		hasFunction := strings.HasPrefix(fields[k+2], ":")
		if isKeyword && (isKind || hasFunction) || isKind && hasFunction || k == 0 && (isKeyword || isKind) {
			return true
		}
	}
	return false
}

// readLog reads the events of a Jepsen log, and skips lines that do not resemble one.
func readLog(ctx context.Context, text string) (events []event, notes []string, err error) {
	line, allHaveValues, clients := 0, true, map[string]bool{}
	var others []skippedLine
	for here := range strings.Lines(text) {
		if line++; ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
		found, ok := findLogEvent(here)
		if !ok {
			if resemblesEvent(here, clients) {
				const text = "line %d: malformed event; expected a process, then :invoke, :ok, :fail or :info, then :function"
				return nil, nil, fmt.Errorf(text, line)
			}
			if strings.TrimLeft(here, between) != "" {
				others = append(others, skippedLine{line, here})
			}
			continue
		}
		process := strings.TrimLeft(found.process, "[(:") // Knossos also has events as vectors
		if process == nemesis {
			events = append(events, event{Process: nemesis, Type: found.kind, line: line})
			continue
		}
		value, _, err := readEDN(found.rest)
		noValue := errors.Is(err, io.EOF)
		incomplete := noValue && allHaveValues || !noValue && err != nil && !input.IsLimit(err)
		if incomplete && !strings.HasSuffix(here, "\n") {
			const text = "line %d: the last event has no complete value; remove the line if the file is truncated"
			return nil, nil, fmt.Errorf(text, line)
		}
		allHaveValues = allHaveValues && !noValue
		if err != nil && !noValue {
			return nil, nil, fmt.Errorf("line %d: %w", line, err)
		}
		clients[process] = true
		prefix, _, _ := strings.Cut(here, ":"+found.kind)
		events = append(events, event{
			Process: process, Type: found.kind, F: found.function, Value: value, line: line, hints: prefixHints(prefix),
		})
	}
	notes, err = reviewSkipped(others, likeEventOfLog(clients))
	return events, notes, err
}
