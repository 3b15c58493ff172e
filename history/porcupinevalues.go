package history

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// alphabet is a set of kinds of character.
type alphabet uint8

// alphabetOf returns the kinds of character in the JSON of a value. Quotes tell a text from a number.
func alphabetOf(value []byte) (a alphabet) {
	for _, c := range string(value) {
		switch {
		case unicode.IsLetter(c) || unicode.IsDigit(c):
			a |= 1
		case c == '"':
			a |= 2
		case c == ' ':
			a |= 4
		default:
			a |= 8
		}
	}
	return a
}

var sentinel = regexp.MustCompile(`(?i)^(0|-1|false)$|time.?d?.?out|deadline|error|^"err\b|fail|unknown|unavailable|` +
	`not.?(found|leader)|^"(\W|\\u00..)*(nil|null|none|missing|empty|absent)(\W|\\u00..)*"$`)

// reviewSentinels finds a read of what looks like an error or a mark for a missing value, such as "timeout" or -1,
// or is unlike all written values. Where values are removed, a 0 needs Found even if it was written.
func reviewSentinels(events []event) error {
	known := map[string]bool{}
	removes, sums := false, false
	var usual alphabet
	for k := range events {
		if e := &events[k]; e.whole && e.Type == "invoke" {
			value := encode(written(e))
			known[string(value)] = true
			usual |= alphabetOf(value)
			removes = removes || e.F == "delete" || e.F == "dequeue"
			sums = sums || e.F == "add" || e.F == "append" && sentinel.Match(value)
		}
	}
	known["0"] = true
	for _, e := range answers(events) {
		if !observes(e.F) || sums || e.reply.found {
			continue
		}
		value := encode(e.Value)
		_, isList := e.Value.([]any)
		unusual := !isList && !isZero(e.Value) && alphabetOf(value)&^usual != 0
		unusual = unusual || removes && !e.versioned && isBlank(e.Value)
		if !unusual && !sentinel.Match(value) || known[string(value)] && (!removes || !isPlaceholder(e.Value)) {
			continue
		}
		const text = `line %d: the %s returns %.60s, which may not be a value; ` +
			`write "Found": false for a missing value, and an error in Err`
		return fmt.Errorf(text, e.line, e.F, value)
	}
	return nil
}

// reviewCompared finds a cas that expects a zero value, if the file does not show whether a missing key has that value.
func reviewCompared(events []event) error {
	marked := marksMissing(events)
	removes := slices.ContainsFunc(events, func(e event) bool { return e.F == "delete" })
	distinct := slices.ContainsFunc(events, func(e event) bool {
		return readNames[e.F] && (e.reply.found || e.reply.absent)
	})
	for call, from := range comparisons(events) {
		if from == "" && distinct {
			const text = `line %d: the cas expects "", but a register does not tell empty from missing; ` +
				`write null for a missing value, and record empty values as "empty"`
			return fmt.Errorf(text, call.line)
		}
		if from != "" && removes && !marked && (isZero(from) || isBlank(from)) {
			const text = `line %d: the cas expects %.60s, which may stand for a deleted value; ` +
				`write null for a missing value, and Found in the Output of each read`
			return fmt.Errorf(text, call.line, encode(from))
		}
	}
	return nil
}

// reviewBytes finds appends to values in base64, which is how Go writes a []byte. Padded texts cannot be joined.
func reviewBytes(events []event) error {
	var appended *event
	padded := false
	for k := range events {
		e := &events[k]
		text, isText := written(e).(string)
		if !e.whole || e.Type != "invoke" || !isText {
			continue
		}
		if _, err := base64.StdEncoding.Strict().DecodeString(text); err != nil {
			return nil // the values are not base64
		}
		padded = padded || strings.HasSuffix(text, "=")
		if e.F == "append" {
			appended = cmp.Or(appended, e)
		}
	}
	if appended == nil || !padded {
		return nil
	}
	const text = "line %d: the append seems to have a []byte in base64; record all values as strings, or in hexadecimal"
	return fmt.Errorf(text, appended.line)
}
