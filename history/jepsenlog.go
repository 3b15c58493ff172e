package history

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/input"
)

// logEvent is an event in a Jepsen log, such as "INFO  jepsen.util - 1  :invoke  :read  nil".
type logEvent struct {
	process, kind, function string
	rest                    string // of the line: the value, and possibly an error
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

// readLog reads the events of a Jepsen log, and skips all other lines.
func readLog(ctx context.Context, text string) (events []event, notes []string, err error) {
	line := 0
	for here := range strings.Lines(text) {
		if line++; ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
		found, ok := findLogEvent(here)
		if !ok {
			continue
		}
		if !strings.HasSuffix(here, "\n") { // 1 may be the beginning of 12
			notes = append(notes, "skipped the last line, which has no final newline and may be truncated")
			break
		}
		value, rest, err := readEDN(found.rest)
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, nil, fmt.Errorf("line %d: %w", line, err)
		}
		_, _, err = readEDN(rest)
		if input.IsLimit(err) {
			return nil, nil, fmt.Errorf("line %d: %w", line, err)
		}
		e := event{Process: found.process, Type: found.kind, F: found.function, Value: value, line: line}
		if _, isPair := value.([]any); e.Type == "fail" && e.F == "cas" && isPair && errors.Is(err, io.EOF) {
			e.Type = refused // no error follows the value, so the comparison failed
		}
		events = append(events, e)
	}
	return events, notes, nil
}
