package history

// This file refuses what would be lost on the way into a history. If two different values became equal, or an answer
// were dropped, a stale read could pass the check.

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/input"
)

// checkText returns an error if a field of an event has bytes that are not UTF-8. JSON replaces all of those with one
// character, so that character is refused too: the program that wrote the file may have replaced them already.
func (e *event) checkText() error {
	parts := [...]any{e.Process, e.Call, e.Key, e.Value}
	if e.Type != "invoke" && e.Type != "ok" {
		parts[3] = nil // it is not used, and may be the text of an error
	}
	if k := slices.IndexFunc(parts[:], isGarbled); k >= 0 {
		const text = "the %s of %s has an invalid character; expected UTF-8, and binary data as []byte or in hexadecimal"
		return fmt.Errorf(text, [...]string{"process", "call", "key", "value"}[k], e.F)
	}
	return nil
}

func isGarbled(v any) bool {
	switch v := v.(type) {
	case string:
		return strings.ContainsRune(v, utf8.RuneError)
	case json.RawMessage: // an element of a set
		if !isInteger(v) {
			element, _ := decode(v)
			return isGarbled(element)
		}
	case []any:
		return slices.ContainsFunc(v, isGarbled)
	case map[string]any:
		for name, part := range v {
			if isGarbled(name) || isGarbled(part) {
				return true
			}
		}
	}
	return false
}

// knownFields are the fields of an event that have a meaning. Others are allowed, since Jepsen writes many.
var knownFields = []string{
	"process", "type", "f", "key", "value", "call", "index", "time", "final?", "recorder", input.FormatKey,
}

// misspelt returns the field with data that an unknown field resembles, or "".
func misspelt(field string) string {
	for _, known := range []string{"key", "value", "call"} {
		if strings.EqualFold(field, known) {
			return known
		}
	}
	if strings.EqualFold(field, "k") { // without it, all keys would be one object
		return "key"
	}
	return ""
}

// noteFields records which fields of an event are not read.
func (e *event) noteFields(fields map[string]any) error {
	_, e.hasValue = fields["value"]
	for _, field := range slices.Sorted(maps.Keys(fields)) {
		if slices.Contains(knownFields, field) || fields["process"] == nemesis {
			continue
		}
		if known := misspelt(field); known != "" && fields[known] == nil {
			return fmt.Errorf("the field %q would be ignored; rename it to %q", field, known)
		}
		e.unread, e.ignored = append(e.unread, field), e.ignored.with(field, fields[field])
	}
	return nil
}

// rejectRenamedValues finds an event that lacks its value, and has a field that no event with a value has.
func rejectRenamedValues(events []event) error {
	besideValue := map[string]bool{}
	for k := range events {
		for _, field := range events[k].unread {
			besideValue[field] = besideValue[field] || events[k].hasValue
		}
	}
	for k := range events {
		e := &events[k]
		_, isUpdate := resultless[e.F]
		needsArgument := e.Type == "invoke" && !readNames[e.F] && !argumentless[e.F]
		needsAnswer := e.Type == "ok" && !isUpdate && e.F != "cas"
		suspects := slices.DeleteFunc(e.unread, func(field string) bool { return besideValue[field] })
		if !e.hasValue && (needsArgument || needsAnswer) && len(suspects) > 0 {
			const text = `line %d: the %s has no field "value", and %.80q would be ignored; ` +
				"rename the field that has the value, or add a value of null"
			return fmt.Errorf(text, e.line, e.F, strings.Join(suspects, ", "))
		}
	}
	return nil
}

// rejectIgnoredAnswers finds an answer to an action that has none. A response may still repeat the argument, as
// Jepsen's do, or acknowledge it.
func (s *Specification) rejectIgnoredAnswers(operations []Operation) error {
	answerless := map[string]bool{}
	for _, a := range s.model.Actions {
		answerless[a.Name] = !slices.ContainsFunc(a.Types(), func(t reflect.Type) bool {
			return reflect.PointerTo(t).Implements(reflect.TypeFor[observer]())
		})
	}
	for k := range operations {
		o := &operations[k]
		for _, step := range o.Steps {
			isEcho := string(step.Answer) == string(step.Input)
			if isEcho || isNull(step.Answer) || o.Refused || !answerless[step.Name] {
				continue
			}
			answer, _ := decode(step.Answer)
			// Porcupine's Output has a Value for all operations, so its 0 is no answer. The search reports false.
			acknowledges := isSuccess(answer) && (o.whole || string(step.Answer) != "0") ||
				answer == true || string(step.Answer) == "{}"
			if !acknowledges && literalOf(step.Answer) != literalOf(step.Input) {
				const text = "client %s: %s has no answer in specification %s, so %.60s in event %d would be ignored; " +
					"record nil, or declare the operation with history.Call"
				return fmt.Errorf(text, o.Client, step.Name, s.Name, step.Answer, o.answered+1)
			}
		}
	}
	return nil
}

// checkKept compares a JSON value with what a Go type has kept of it. Package json rounds an integer that it reads
// into a float, and cuts or fills a list that it reads into an array.
func checkKept(given, kept any) (err error) {
	switch kept := kept.(type) {
	case json.Number:
		if n, ok := given.(json.Number); ok && isInteger(strings.TrimPrefix(string(n), "-")) && alike(n) != alike(kept) {
			return fmt.Errorf("%.60s would be rounded; give it an integer type in the specification", n)
		}
	case []any:
		list, ok := given.([]any)
		if ok && len(list) != len(kept) {
			return fmt.Errorf("expected a list of %d elements", len(kept))
		}
		for k := 0; k < len(list) && err == nil; k++ {
			err = checkKept(list[k], kept[k])
		}
	case map[string]any:
		fields, parts := recordOf(given), recordOf(kept)
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			if err := checkKept(fields[name], parts[name]); err != nil {
				return err
			}
		}
	}
	return err
}
