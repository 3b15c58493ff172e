package history

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// Size limits of Read, in bytes. In addition, values may be nested at most 10,000 levels deep.
const (
	MaxFileSize  = 1 << 30
	MaxLineSize  = 64 << 20 // one line may hold a list of all events
	MaxEventSize = 16 << 20
)

// maxTimeDigits is the longest time or index. Parsing a number takes time quadratic in its length.
const maxTimeDigits = 1000

// formatVersion is the version that a Recorder writes in its first event. A history without one has version 1.
const formatVersion = 1

// Read reads a history in any of these formats, which it tells by the content: maps with process, type, f and
// value as Jepsen, Maelstrom and Porcupine's tests have them, in Clojure's notation or as JSON, one after the
// other or in one list; the lines that Jepsen logs; or Porcupine's Operation as JSON.
// Operations are in the order of their calls. The notes say what
// a reader of the verdict should know: which lines were passed over, and whether the events were put in order.
func Read(r io.Reader) (operations []Operation, notes []string, err error) {
	operations, notes, err = readHistory(context.Background(), r)
	return operations, notes, input.Printable(err)
}

// ReadContext is like Read, but returns the cause of ctx promptly when ctx is done, even if r is blocked.
func ReadContext(ctx context.Context, r io.Reader) (operations []Operation, notes []string, err error) {
	type history struct {
		operations []Operation
		notes      []string
	}
	h, err := limit.Await(ctx, 0, func() (h history, err error) {
		h.operations, h.notes, err = readHistory(ctx, r)
		return h, err
	})
	if errors.Is(err, limit.ErrAbandoned) {
		err = context.Cause(ctx)
	}
	return h.operations, h.notes, input.Printable(err)
}

func readHistory(ctx context.Context, r io.Reader) (operations []Operation, notes []string, err error) {
	text, err := input.Limits{File: MaxFileSize, Line: MaxLineSize}.ReadAll(ctx, input.UTF8(r))
	if err != nil {
		return nil, nil, err
	}
	if strings.TrimLeft(text, between) == "" {
		return nil, nil, errors.New("the history is empty")
	}
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n")
	}
	if operations, ok := readStream(ctx, text); ok {
		return operations, nil, nil
	}
	return readEvents(ctx, text)
}

// readEvents reads a history of any form.
func readEvents(ctx context.Context, text string) (operations []Operation, notes []string, err error) {
	var events []event
	if isLog(text) {
		events, notes, err = readLog(ctx, text)
	} else {
		events, notes, err = readMaps(ctx, text)
	}
	if err == nil && len(events) == 0 {
		err = errors.New("no events found; expected EDN or JSON maps with process, type, f and value, or a Jepsen log")
	}
	if err = cmp.Or(err, rejectRenamedValues(events)); err != nil {
		return nil, nil, err
	}
	note, err := arrange(events)
	if err != nil {
		return nil, nil, err
	}
	if note != "" {
		notes = append(notes, note)
	}
	if completionsOnly(events) {
		if err := rejectDurations(events); err != nil {
			return nil, nil, err
		}
		notes = append(notes, "the history has no invocations; "+
			"each operation may have started at any time after the previous response of its client")
	}
	operations, err = pair(events)
	return operations, notes, err
}

// event is a call, or what became of one.
type event struct {
	Process any    `json:"process"`
	Type    string `json:"type"`
	F       string `json:"f"`
	Key     any    `json:"key,omitempty"`
	Value   any    `json:"value"`
	Call    any    `json:"call,omitempty"` // tells the client's calls apart, if it goes on before it has an answer
	Time    int64  `json:"time,omitempty"` // in nanoseconds, where a Recorder writes it

	Recorder string `json:"recorder,omitempty"`      // the name of the one that wrote it
	Format   int    `json:"mcheck_format,omitempty"` // set in the first event of a Recorder

	line  int        // of the file, from 1
	index *big.Float // nil if unknown, as the time
	stamp any        // the time as it is written
	time  *big.Float
	hints []hint // if it has no time
	at    int    // its position in the history
	final bool   // see Operation
	nanos int64  // its time, if it has an index and an integer time as Jepsen's events do; otherwise at most 0
	whole bool   // it is half of an operation that the file has as one map

	versioned bool // its Input has a Version
	reply     reply

	hasValue bool     // it is a map with the field value, which may be null
	unread   []string // the unknown fields of that map
	ignored  ignored  // their values
	tied     bool     // see Operation
}

// unrecorded is the type of the last event of a Recorder that has refused a value. Its value says why.
const unrecorded = "unrecorded"

// refused is the type of events that say that an operation was not possible, where others say fail.
const refused = "refused"

// anonymous is the process of transactions that have none, as in some of Elle's examples.
const anonymous = "nil"

// between are characters around the maps of a history: also those of lists that they are in.
const between = "[](), \t\r\n"

var (
	beginsMap  = regexp.MustCompile(`^(?:#[\w./-]+\s*)?\{[\s,]*[":]`)
	beginsJSON = regexp.MustCompile(`^\{\s*"`)
	// beginsEDN matches a map whose first key is a string that no colon follows.
	beginsEDN = regexp.MustCompile(`^\{\s*"[^"\\]*"[ \t]+[^:\s]`)
)

// readMaps reads events that are maps. Other lines are passed over, such as those that a test prints, and a last one that
// was cut off.
func readMaps(ctx context.Context, text string) (events []event, notes []string, err error) {
	var others []skippedLine
	line := 1
	for rest := text; ; {
		if ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
		begin := strings.TrimLeft(rest, between)
		line += strings.Count(rest[:len(rest)-len(begin)], "\n")
		if rest = begin; rest == "" {
			break
		}
		var v any
		var prefix, after string
		if beginsMap.MatchString(rest) {
			v, after, err = readMap(rest)
			if err != nil && !input.IsLimit(err) && isTruncated(rest) {
				notes = append(notes, "skipped the last line, which is truncated")
				break
			}
			if errors.Is(err, io.EOF) { // after what is left out by #_
				break
			}
		} else {
			var here string
			here, after, _ = strings.Cut(rest, "\n")
			if here[0] != ';' && !strings.HasPrefix(here, "//") { // not a comment
				v, prefix, err = onlyMapWithin(here)
			}
			if errors.As(err, new(brokenEvent)) && isTruncated(rest) {
				notes = append(notes, "skipped the last line, which is truncated")
				break
			}
		}
		var e *event
		var both []event
		if err == nil && isPorcupine(v) {
			both, err = porcupineEvents(v, len(events)/2, line)
		} else if err == nil {
			e, err = eventOf(v)
		}
		switch {
		case err != nil:
			return nil, nil, fmt.Errorf("line %d: %w", line, err)
		case both != nil:
			events = append(events, both...)
		case e != nil:
			e.line, e.hints = line, append(e.hints, prefixHints(prefix)...)
			events = append(events, *e)
		case rest[0] == ';':
		case strings.HasPrefix(rest, "//"): // it may be an event that its author has left out
			others = append(others, skippedLine{number: line})
		default:
			others = append(others, skippedLine{line, rest[:len(rest)-len(after)]})
		}
		line += strings.Count(rest[:len(rest)-len(after)], "\n")
		rest = after
	}
	if slices.ContainsFunc(events, func(e event) bool { return e.whole }) && (len(others) > 0 || !isOneList(text)) {
		return nil, nil, errors.New("expected Porcupine's operations of one test as a complete JSON array, or one " +
			"object per line, without comments or other text")
	}
	counted, err := reviewSkipped(others, likeEvents(events))
	if err != nil {
		return nil, nil, err
	}
	assumed, err := reviewWhole(events)
	return events, slices.Concat(notes, counted, assumed), err
}

// isTruncated reports whether text is the last line of a file and lacks its closing brace.
func isTruncated(text string) bool {
	return !strings.Contains(strings.TrimSpace(text), "\n") && !strings.HasSuffix(strings.TrimRight(text, between), "}")
}

// readMap reads the EDN or JSON map at the start of text. The rest is the text that it did not examine.
func readMap(text string) (v any, rest string, err error) {
	if !beginsJSON.MatchString(text) || beginsEDN.MatchString(text) {
		return readEDN(text)
	}
	source := strings.NewReader(text[:min(len(text), MaxEventSize)])
	d := json.NewDecoder(source)
	d.UseNumber()
	if err = d.Decode(&v); err == nil {
		return v, text[d.InputOffset():], nil
	}
	examined := int(source.Size()) - source.Len()
	if tooDeep := input.CheckDepth(text[:examined], input.MaxDepth); tooDeep != nil {
		err = tooDeep
	} else if errors.Is(err, io.ErrUnexpectedEOF) && len(text) > MaxEventSize {
		err = input.TooLarge("event", MaxEventSize)
	}
	return nil, text[examined:], err
}

// brokenEvent is the syntax error of a map that follows other text and has the fields of an event.
type brokenEvent struct{ error }

// eventFields matches the start of a map with a process and the type of an event, in either order.
var eventFields = regexp.MustCompile(`^\{[^{]*(?:` + processField + `.*` + typeField + `|` +
	typeField + `.*` + processField + `)`)

const (
	processField = `[":]process\b`
	typeField    = `[":]type[":\s]+(?:invoke|ok|fail|info|refused)\b`
)

// onlyMapWithin returns the event in a line that starts with other text, such as a timestamp, and that text.
// The event is nil if there is none.
func onlyMapWithin(line string) (v any, prefix string, err error) {
	v, prefix, rest, err := mapWithin(line)
	if v == nil {
		return nil, "", err
	}
	if second, _, _, _ := mapWithin(rest); second != nil {
		return nil, "", errors.New("several events follow other text; write one event per line")
	}
	return v, prefix, nil
}

// mapWithin returns the first event in a line, or nil, and the text before and after it.
func mapWithin(line string) (v any, prefix, rest string, err error) {
	// Nested maps are scanned once for each level. Bound the total, which is quadratic otherwise.
	allowance := 1<<20 + 16*len(line)
	var broken error
	examined := false
	for at, c := range line {
		if c != '{' || !beginsMap.MatchString(line[at:]) {
			continue
		}
		v, rest, err := readMap(line[at:])
		if input.IsLimit(err) {
			return nil, "", "", err
		}
		if err == nil {
			if e, err := eventOf(v); e != nil || err != nil || isPorcupine(v) {
				return v, line[:at], rest, nil
			}
		} else if !examined {
			if examined = true; eventFields.MatchString(line[at:]) {
				broken = brokenEvent{err}
			}
		}
		if allowance -= len(line) - at - len(rest); allowance < 0 {
			return nil, "", "", input.LimitError("too many nested or unclosed maps that are not events")
		}
	}
	return nil, "", "", broken
}

// eventOf returns the event that a map is, nil if it is about something else.
func eventOf(v any) (*event, error) {
	fields, _ := v.(map[string]any)
	if version, ok := fields[input.FormatKey]; ok {
		if err := input.CheckVersion("history", fmt.Sprint(version), formatVersion); err != nil {
			return nil, err
		}
	}
	if fields["process"] == nil && fields["type"] != nil && isTransaction(fields["value"]) {
		fields["process"] = anonymous
	}
	if fields["f"] == nil && fields["type"] != nil && fields["process"] != nil {
		_, _, isList := transactionOf(fields["value"])
		if isList || fields["value"] == nil && (fields["type"] == "info" || fields["type"] == "fail") {
			fields["f"] = "txn"
		}
	}
	var missing []string
	for _, field := range []string{"process", "type", "f"} {
		if fields[field] == nil && fields["process"] != nemesis {
			missing = append(missing, field)
		}
	}
	switch len(missing) {
	case 0:
	case 1:
		return nil, fmt.Errorf("event has no %s field; expected process, type, f and value", missing[0])
	default:
		return nil, nil
	}
	for _, field := range []string{"index", "time"} {
		if n, ok := fields[field].(json.Number); ok && len(n) > maxTimeDigits {
			return nil, input.LimitError(fmt.Sprintf("%s has more than %d digits", field, maxTimeDigits))
		}
	}
	e := &event{
		Process: fields["process"], Type: fmt.Sprint(fields["type"]), F: fmt.Sprint(fields["f"]),
		Key: fields["key"], Value: fields["value"], Call: fields["call"],
		index: number(fields["index"]), stamp: fields["time"], final: fields["final?"] == true,
	}
	if e.stamp == nil {
		e.hints = fieldHints(fields)
	}
	if e.Type == unrecorded {
		return nil, fmt.Errorf("%v", e.Value)
	}
	e.Recorder, _ = fields["recorder"].(string)
	return e, e.noteFields(fields)
}
