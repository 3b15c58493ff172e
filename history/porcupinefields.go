package history

import (
	"fmt"
	"regexp"
	"slices"
)

// reviewVersions returns an error if only some of Porcupine's operations have a Version, as with omitempty.
func reviewVersions(events []event) error {
	some := slices.ContainsFunc(events, func(e event) bool {
		return e.versioned || e.whole && e.F == "put" && e.Type == refused
	})
	if k := slices.IndexFunc(events, func(e event) bool { return e.whole && !e.versioned }); some && k >= 0 {
		const text = "line %d: the %s has no Version in its Input; write one in every operation, even if it is 0"
		return fmt.Errorf(text, events[k].line, events[k].F)
	}
	return nil
}

// reviewZeros finds the 0 or -1 that stands for a missing number. It is nil where an omitted Found says so. With
// deletes or dequeues, and nothing that marks a missing value, it is an error, since no initial value could explain it.
func reviewZeros(events []event) error {
	marked := slices.ContainsFunc(events, func(e event) bool { return observes(e.F) && e.found })
	var deletes, explained bool
	var first *event
	written := map[string]bool{}
	for k := range events {
		e := &events[k]
		if !e.whole {
			continue
		}
		value := string(encode(e.Value))
		deletes = deletes || e.F == "dequeue"
		switch zero := value == "0" || value == "-1"; {
		case e.F == "delete":
			deletes = true
		case !observes(e.F):
			explained = explained || !overwrites(e.F) && e.F != "enqueue"
			if e.Type == "invoke" && zero {
				written[value] = true
			}
		case e.Type != "ok":
		case value == "0" && marked && !e.found:
			e.Value = nil
		case e.Value == nil:
			explained = true
		case zero && first == nil:
			first = e
		}
	}
	if first == nil || !deletes || marked || explained || written[string(encode(first.Value))] {
		return nil
	}
	const text = `line %d: the %s returns %s, which nothing writes; for a missing value, write null or "Found": false`
	return fmt.Errorf(text, first.line, first.F, encode(first.Value))
}

// overwrites reports whether an operation replaces the value of a register.
func overwrites(name string) bool { return name == "put" || name == "write" || name == "w" }

// reviewEmpty finds a read whose correctness depends on the difference between an empty value and a missing key.
// Registers do not make that difference, so a lost write or a deleted key that reappears would pass.
func reviewEmpty(events []event) error {
	var marked, missed, registers bool
	emptied := map[string]bool{} // by key
	for k := range events {
		e := &events[k]
		marked = marked || readNames[e.F] && e.found
		missed = missed || readNames[e.F] && e.Type == "ok" && e.absent
		registers = registers || overwrites(e.F) || e.F == "delete" || e.F == "get"
		if e.whole && e.Type == "invoke" && overwrites(e.F) && (e.Value == nil || e.Value == "") {
			emptied[string(encode(e.Key))] = true
		}
	}
	for k := range events {
		var problem string
		switch e := &events[k]; {
		case !e.whole || e.Type != "ok" || !readNames[e.F]:
			continue
		case e.Value == "" && (e.found || missed), e.Value == nil && e.found && registers:
			problem = "finds its key with an empty value"
		case e.Value == nil && (e.absent || marked) && emptied[string(encode(e.Key))]:
			problem = "misses a key to which an empty value is written"
		default:
			continue
		}
		const text = `line %d: the %s %s, but a register does not tell empty from missing; record empty values as "empty"`
		return fmt.Errorf(text, events[k].line, events[k].F, problem)
	}
	return nil
}

// assumedNulls returns notes about null outputs that count as responses, although they might stand for timeouts.
func assumedNulls(events []event) (notes []string) {
	null := func(e event) bool { return e.whole && e.Type == "ok" && !e.boxed && !e.absent && e.Value == nil }
	if slices.ContainsFunc(events, func(e event) bool { return null(e) && observes(e.F) }) {
		notes = append(notes, "a read whose Output is null counts as finding no value; for a timeout, omit Return")
	}
	if slices.ContainsFunc(events, func(e event) bool { return null(e) && !observes(e.F) }) {
		notes = append(notes, "an update whose Output is always null counts as successful; for a timeout, omit Return")
	}
	return notes
}

// uncheckedFields returns notes about the fields of Porcupine's outputs that are accepted but not checked.
func uncheckedFields(events []event) (notes []string) {
	found := func(e event) bool { return e.found && !observes(e.F) || e.whole && e.F == "delete" && e.Value == true }
	if k := slices.IndexFunc(events, found); k >= 0 {
		notes = append(notes, fmt.Sprintf("whether an update such as %s found its key is not checked", events[k].F))
	}
	if k := slices.IndexFunc(events, func(e event) bool { return e.stamped && !(e.versioned && readNames[e.F]) }); k >= 0 {
		notes = append(notes, fmt.Sprintf("the Version in the Output of a %s is not checked", events[k].F))
	}
	return notes
}

var errorWords = regexp.MustCompile(
	`(?i)time.?d?.?out|deadline|error|^err\b|fail|unknown|unavailable|not.?(found|leader)`)

// reviewErrorValues finds a read that returns what looks like an error, if no such value was written.
func reviewErrorValues(events []event) error {
	written := func(e event) bool {
		text, _ := e.Value.(string)
		return e.Type == "invoke" && errorWords.MatchString(text)
	}
	for k := range events {
		e := &events[k]
		if text, _ := e.Value.(string); !e.whole || e.Type != "ok" || !observes(e.F) || !errorWords.MatchString(text) {
			continue
		}
		if slices.ContainsFunc(events, written) {
			return nil
		}
		return fmt.Errorf("line %d: the %s returns %.60s, which nobody wrote; if that is an error, write it in Err",
			e.line, e.F, encode(e.Value))
	}
	return nil
}

const valueNotFound = "the %s returns %.60s, but Found is not true; correct one of the two"

// isUnset reports whether a result is what Go writes for a value that was not set, or the usual -1.
func isUnset(v any) bool { return isZero(v) || v == false || string(encode(v)) == "-1" }

// reviewOmittedFound finds a read that has a value but no Found, although others have one, as with omitempty.
func reviewOmittedFound(events []event) error {
	if !slices.ContainsFunc(events, func(e event) bool { return observes(e.F) && e.found }) {
		return nil
	}
	for k := range events {
		e := &events[k]
		if e.whole && e.Type == "ok" && observes(e.F) && !e.found && !e.versioned && !isUnset(e.Value) {
			return fmt.Errorf("line %d: "+valueNotFound, e.line, e.F, encode(e.Value))
		}
	}
	return nil
}

// assumedAcknowledgements returns a note about an update with an empty result, where others of its name return "OK" or
// their value. It may have failed.
func assumedAcknowledgements(events []event) []string {
	acknowledged := map[string]any{}
	update := func(e *event) bool { return e.whole && e.Type == "ok" && slices.Contains(resultless, e.F) }
	for k := range events {
		if e := &events[k]; update(e) && !isZero(e.Value) {
			acknowledged[e.F] = e.Value
		}
	}
	for k := range events {
		e := &events[k]
		if !update(e) || acknowledged[e.F] == nil || !isZero(e.Value) {
			continue
		}
		if e.F == "delete" || !isZero(events[k-1].Value) { // otherwise it may return the value that it wrote
			const text = "a %s that returns %s counts as successful, like one that returns %.60s; write an error in Err"
			return []string{fmt.Sprintf(text, e.F, encode(e.Value), encode(acknowledged[e.F]))}
		}
	}
	return nil
}

// reviewObjects finds a read whose Output is an object that is not a wrapper of the result: it is a Go error among
// plain results, or a stored struct that has a field called Value.
func reviewObjects(events []event) error {
	var plain, structs bool
	for k := range events {
		e := &events[k]
		plain = plain || e.whole && e.Type == "ok" && observes(e.F) && !e.boxed && e.Value != nil
		structs = structs || e.whole && e.Type == "invoke" && recordOf(e.Value).take("value", "val") != nil
	}
	for k := range events {
		e := &events[k]
		if e.Type != "ok" || !e.boxed || !observes(e.F) {
			continue
		}
		if plain && e.bare || structs && !e.versioned && e.Value != nil && recordOf(e.Value) == nil {
			const text = "line %d: the Output of the %s is ambiguous; write every result in Value, and every error in Err"
			return fmt.Errorf(text, e.line, e.F)
		}
	}
	return nil
}
