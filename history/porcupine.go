package history

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strings"
)

// record holds the fields of a Go struct that was written as JSON, by their names in lower case and without "_".
type record map[string]any

func recordOf(v any) record {
	fields, ok := v.(map[string]any)
	if !ok {
		return nil
	}
	r := record{}
	for name, value := range fields {
		r[plainName(name)] = value
	}
	return r
}

// take removes the first of the fields that is present, and returns its value.
func (r record) take(names ...string) any {
	for _, name := range names {
		if v, ok := r[name]; ok {
			delete(r, name)
			return v
		}
	}
	return nil
}

// isZero reports whether a value is what Go writes for a field that was not set.
func isZero(v any) bool {
	return slices.Contains([]string{"null", "0", `""`}, string(encode(v)))
}

// rejectRest returns an error if a field is left that is not empty or 0. It might change the verdict.
func (r record) rejectRest(of, expected string) error {
	for _, name := range slices.Sorted(maps.Keys(r)) {
		if !isZero(r[name]) {
			return fmt.Errorf("unsupported field %q in %s; expected %s", name, of, expected)
		}
	}
	return nil
}

// isPorcupine reports whether a map has the fields of a porcupine.Operation, and not those of an event.
func isPorcupine(v any) bool {
	if fields, _ := v.(map[string]any); fields["process"] != nil || fields["type"] != nil {
		return false
	}
	r := recordOf(v)
	_, hasInput := r["input"]
	return hasInput && r["call"] != nil
}

// porcupineCodes are the operations of the key-value model in Porcupine's tests and in MIT's labs.
var porcupineCodes = map[string]string{"0": "get", "1": "put", "2": "append"}

// redisNames are other names of operations.
var redisNames = map[string]string{"set": "put", "del": "delete"}

// checkCode returns an error if the values of an operation show that the program numbers its operations differently.
func checkCode(code any, name string, input, output any) error {
	var misfit string
	switch {
	case name == "get" && !isZero(input):
		misfit = "its Input has a Value"
	case name == "put" && isZero(input) && !isZero(output):
		misfit = "only its Output has a Value"
	case name == "append" && isZero(input):
		misfit = "its Input has no Value"
	default:
		return nil
	}
	return fmt.Errorf(`the code %v means %s in Porcupine's tests, but %s; write Op as a name, such as "delete"`,
		code, name, misfit)
}

var (
	errorName  = regexp.MustCompile(`^Err[A-Z]\w*$`)
	missingKey = regexp.MustCompile(`(?i)^(err_?)?(no.?(such.)?key|(key.?)?not.?found|key does not exist)$`)
	noError    = regexp.MustCompile(`(?i)^((err_?)?(ok|none|nil|success)|<nil>|no.?err(or)?)$`)
)

// isSuccess reports whether the error of an operation says that there was none.
func isSuccess(failure any) bool {
	text, _ := failure.(string)
	return isZero(failure) || failure == false || noError.MatchString(text)
}

// isNever reports whether a time is as large as those that programs write for an operation that did not return.
func isNever(t *big.Float) bool { return t.Cmp(new(big.Float).SetInt64(math.MaxInt64/2)) >= 0 }

// porcupineEvents returns the invocation and the response of the n-th porcupine.Operation of a file.
func porcupineEvents(v any, n, line int) ([]event, error) {
	r := recordOf(v)
	output, start, finish := r.take("output"), r.take("call"), r.take("return")
	in, out := recordOf(r.take("input")), recordOf(output)
	client := cmp.Or(r.take("clientid", "client"), any(json.Number("0")))
	r.take("metadata") // Porcupine's models do not see it either
	op := in.take("op", "operation", "optype", "type", "kind", "method")
	name, _ := op.(string)
	if name = cmp.Or(strings.ToLower(name), porcupineCodes[fmt.Sprint(op)]); name == "" {
		return nil, errors.New("unsupported Input; expected an object whose Op is a name, or 0 (get), 1 (put) or 2 (append)")
	}
	name = cmp.Or(redisNames[name], name)
	call := event{
		Process: client, Type: "invoke", F: name, Key: in.take("key"),
		Value: in.take("value", "val"), Call: n, line: line, time: number(start), whole: true,
	}
	response := call
	response.Type, response.Value, response.time = "ok", output, number(finish)
	if out != nil {
		value, present := out["value"]
		response.bare, response.absent = len(out) == 0, present && value == nil
		response.Value, response.boxed = out.take("value", "val"), true
	}
	if _, named := op.(string); !named {
		response.coded = true
		if err := checkCode(op, name, call.Value, response.Value); err != nil {
			return nil, err
		}
	}
	version, versioned := in.take("version"), out.take("version")
	if version != nil {
		call.Value, call.versioned, response.versioned = []any{call.Value, version}, true, true
	}
	response.stamped = !isZero(versioned)
	failure := out.take("err", "error")
	if text, _ := response.Value.(string); out == nil && errorName.MatchString(text) {
		failure, response.Value = text, nil
	}
	if text, _ := failure.(string); missingKey.MatchString(text) {
		failure, response.Value = "ErrNoKey", nil // not the zero value of its Go type
		response.absent = true
		if name == "delete" && version == nil || name == "put" && !isZero(version) {
			// It has only observed that there is no value.
			name, call.F, response.F = "get", "get", "get"
		}
	}
	result := response.Value
	if version != nil && readNames[name] {
		response.Value = []any{response.Value, cmp.Or(versioned, any(json.Number("0")))}
	}
	// For a cas, the field might say whether it took effect. It is left over, and so is an error.
	if name != "cas" {
		found := out.take("exists", "found")
		response.found = found == true
		if found == false && observes(name) {
			if !isUnset(result) {
				return nil, fmt.Errorf(valueNotFound, name, encode(result))
			}
			response.Value, response.absent = nil, true
		}
	}
	switch {
	case isSuccess(failure) || failure == "ErrNoKey" && readNames[name]:
	case failure == "ErrVersion" || failure == "ErrNoKey" && version != nil:
		response.Type = refused
	default:
		response.Type, response.failure = "info", string(encode(failure))
	}
	if out.take("unknown") == true {
		response.Type = "info"
	}
	switch end := response.time; {
	case call.time == nil || end == nil && finish != nil:
		return nil, errors.New("invalid Call or Return; expected numbers")
	case end == nil || end.Sign() < 0 && call.time.Sign() >= 0 || isNever(end) && !isNever(call.time):
		response.Type, response.time = "info", call.time
	case end.Cmp(call.time) < 0:
		return nil, fmt.Errorf("the operation's Return (%v) precedes its Call (%v)", finish, start)
	}
	return []event{call, response}, cmp.Or(
		r.rejectRest("an operation", "ClientId, Input, Call, Output, Return and Metadata"),
		in.rejectRest("Input", "Op, Key, Value and Version"), out.rejectRest("Output", "Value, Version, Found and Err"))
}

// observes reports whether an operation returns a value that may be missing.
func observes(name string) bool { return readNames[name] || name == "dequeue" }

// resultless are the operations for which no built-in specification has a result.
var resultless = []string{"put", "write", "w", "append", "delete", "add", "remove", "enqueue"}

// reviewReads finds a file in which no read of Porcupine has a result, probably because the results are not in Output.
func reviewReads(events []event) (notes []string, err error) {
	for k := range events {
		switch e := &events[k]; {
		case !e.whole || e.Type != "ok" || !readNames[e.F]:
		case e.Value != nil && e.Value != true:
			return nil, nil
		case !isZero(events[k-1].Value):
			const text = "line %d: the %s has a Value in its Input, and no read has one in its Output; write the result there"
			err = cmp.Or(err, fmt.Errorf(text, e.line, e.F))
		case e.bare:
			notes = []string{"reads whose Output is {} count as returning nil; Go does not write unexported fields"}
		}
	}
	return notes, err
}

// maxFailuresShown is the number of different unknown errors that a note quotes.
const maxFailuresShown = 5

// reviewOutputs finds the operations of Porcupine that lack a response: their Output is null, where that of others with
// the same name is an object, "" or an acknowledgement. The notes say what the verdict assumes.
func reviewOutputs(events []event) (notes []string, err error) {
	boxed := map[string]bool{}
	for k := range events {
		e := &events[k]
		boxed[e.F] = boxed[e.F] || e.boxed || e.whole && e.Type == "ok" &&
			(readNames[e.F] && e.Value == "" || slices.Contains(resultless, e.F) && e.Value != nil)
	}
	var missing []*event
	failures := map[string]bool{}
	failed := 0
	for k := range events {
		switch e := &events[k]; {
		case e.failure != "":
			failures[fmt.Sprintf("%.60s", e.failure)] = true
			failed++
		case !e.whole || e.Type != "ok":
		case e.Value == nil && !e.boxed && boxed[e.F]:
			e.Type, missing = "info", append(missing, e)
		case slices.Contains(resultless, e.F) &&
			!isSuccess(e.Value) && e.Value != true && string(encode(e.Value)) != string(encode(events[k-1].Value)):
			const text = "line %d: the %s returns %.60s, which cannot be checked; write an error in Err, or remove the value"
			return nil, fmt.Errorf(text, e.line, e.F, encode(e.Value))
		}
	}
	if missing != nil {
		notes = append(notes, fmt.Sprintf("operations whose Output is null count as having no response: %d", len(missing)))
	}
	if failed > 0 {
		const text = "operations with an unknown error, such as %s, count as having no response: %d"
		shown := slices.Sorted(maps.Keys(failures))[:min(len(failures), maxFailuresShown)]
		notes = append(notes, fmt.Sprintf(text, strings.Join(shown, " or "), failed))
	}
	if slices.ContainsFunc(events, func(e event) bool { return e.coded && !readNames[e.F] }) {
		notes = append(notes, "Op is taken to be 0 for get, 1 for put and 2 for append; otherwise write it as a name")
	}
	unread, err := reviewReads(events)
	err = cmp.Or(err, reviewVersions(events), reviewZeros(events), reviewErrorValues(events), reviewEmpty(events),
		reviewOmittedFound(events), reviewObjects(events))
	assumed := slices.Concat(assumedNulls(events), assumedAcknowledgements(events))
	return slices.Concat(notes, unread, uncheckedFields(events), assumed), err
}

// arrangeWhole orders the events of Porcupine's operations. As there, equal times overlap even within one client.
func arrangeWhole(events []event) error {
	if k := slices.IndexFunc(events, func(e event) bool { return !e.whole }); k >= 0 {
		return fmt.Errorf("line %d: an event among Porcupine's operations; use one format", events[k].line)
	}
	rank := map[bool]int{true: 0, false: 1}
	slices.SortStableFunc(events, func(a, b event) int { return rank[a.Type == "invoke"] - rank[b.Type == "invoke"] })
	sortByTime(events)
	return nil
}
