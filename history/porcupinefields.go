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

// reviewZeros finds the 0 that Go writes for a missing number. It is nil where an omitted Found says so. With deletes
// and nothing that marks a missing key it is an error, since no initial value could explain it.
func reviewZeros(events []event) error {
	marked := slices.ContainsFunc(events, func(e event) bool { return observes(e.F) && e.found })
	var deletes, explained bool
	var first *event
	for k := range events {
		e := &events[k]
		if !e.whole {
			continue
		}
		switch zero := string(encode(e.Value)) == "0"; {
		case e.F == "delete":
			deletes = true
		case !observes(e.F):
			explained = explained || e.Type == "invoke" && zero || !overwrites(e.F)
		case e.Type != "ok":
		case zero && marked && !e.found:
			e.Value = nil
		case e.Value == nil:
			explained = true
		case zero && first == nil:
			first = e
		}
	}
	if first == nil || !deletes || marked || explained {
		return nil
	}
	const text = `line %d: the %s returns 0, which nothing writes; for a missing key, write null or "Found": false`
	return fmt.Errorf(text, first.line, first.F)
}

// overwrites reports whether an operation replaces the value of a register.
func overwrites(name string) bool { return name == "put" || name == "write" || name == "w" }

// reviewEmpty finds a read whose correctness depends on the difference between an empty value and a missing key.
// Registers do not make that difference, so a lost write or a deleted key that reappears would pass.
func reviewEmpty(events []event) error {
	var marked, registers bool
	emptied := map[string]bool{} // by key
	for k := range events {
		e := &events[k]
		marked = marked || readNames[e.F] && e.found
		registers = registers || overwrites(e.F) || e.F == "delete"
		if e.whole && e.Type == "invoke" && overwrites(e.F) && (e.Value == nil || e.Value == "") {
			emptied[string(encode(e.Key))] = true
		}
	}
	for k := range events {
		var problem string
		switch e := &events[k]; {
		case !e.whole || e.Type != "ok" || !readNames[e.F]:
			continue
		case e.found && (e.Value == "" || e.Value == nil && registers):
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
	boxed := slices.ContainsFunc(events, func(e event) bool { return e.boxed })
	if boxed && slices.ContainsFunc(events, func(e event) bool { return null(e) && !observes(e.F) }) {
		notes = append(notes, "an update whose Output is always null counts as successful; for a timeout, omit Return")
	}
	return notes
}

// uncheckedFields returns notes about the fields of Porcupine's outputs that are accepted but not checked.
func uncheckedFields(events []event) (notes []string) {
	if k := slices.IndexFunc(events, func(e event) bool { return e.found && !observes(e.F) }); k >= 0 {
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
