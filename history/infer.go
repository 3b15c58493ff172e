package history

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// usage summarises the operations of a history.
type usage struct {
	names          map[string]bool
	lists, scalars bool // whether some read returns a list, and whether one returns another value than nil
	keys           bool
	plainWrites    bool // whether some write has another argument than a pair
}

var readNames = map[string]bool{"r": true, "read": true, "get": true}

func usageOf(operations []Operation) usage {
	u := usage{names: map[string]bool{}}
	for _, o := range operations {
		for _, s := range o.Steps {
			u.names[s.Name], u.keys = true, u.keys || s.Key != ""
			if readNames[s.Name] && !isNull(s.Answer) {
				u.lists, u.scalars = u.lists || s.Answer[0] == '[', u.scalars || s.Answer[0] != '['
			} else if !u.plainWrites && (s.Name == "put" || s.Name == "write" || s.Name == "w") {
				_, _, isPair := pairOf(s.Input)
				u.plainWrites = !isPair
			}
		}
	}
	return u
}

// only reports whether all operations have one of the names.
func (u usage) only(names ...string) bool {
	for name := range u.names {
		if !slices.Contains(names, name) {
			return false
		}
	}
	return true
}

// list returns the names of the operations, for a message.
func (u usage) list() string { return strings.Join(slices.Sorted(maps.Keys(u.names)), ", ") }

// Infer returns the one of Specifications that the operations belong to. It fails if none fits, or several do.
func Infer(operations []Operation) (Specification, error) {
	inputless := map[string]bool{"dequeue": true, "drain": true, "acquire": true, "release": true, "delete": true}
	maps.Copy(inputless, readNames)
	keyed := hasIndependentKeys(operations, inputless, true)
	if len(operations) > 0 && (!keyed || allPairs(operations[0].failed)) {
		operations = withFailed(operations)
	}
	if keyed {
		operations, _ = PerKey(operations) // all arguments are pairs
	}
	name, u := "", usageOf(operations)
	observes := slices.ContainsFunc(slices.Collect(maps.Keys(u.names)), func(n string) bool { return inputless[n] })
	writes := u.names["w"] || u.names["write"] || u.names["put"]
	switch {
	case u.only("get", "put") && slices.ContainsFunc(operations, func(o Operation) bool { return o.versioned }):
		name = "versions"
	case !keyed && observes && allPairs(operations), writes && !u.plainWrites && !u.keys:
		const text = "cannot infer the specification from the operations (%s): a pair may be one value or a key and a value"
		return Specification{}, fmt.Errorf(text, u.list())
	case u.only("r", "read", "get") && !u.lists:
		name = "register"
	case u.only("broadcast", "read") && !u.scalars && (u.names["broadcast"] || hasFinal(operations)):
		name = "broadcast"
	case u.only("r", "read", "get"):
	case u.only("generate"):
		name = "unique-id"
	case u.only("add", "read") && u.scalars && !u.lists:
		name = "counter"
	case u.only("enqueue", "dequeue", "drain"):
		name = "queue"
	case u.only("acquire", "release"):
		name = "lock"
	case u.only("add", "remove", "read") && !u.scalars:
		name = "set"
	case u.only("append", "r", "read") && !u.scalars:
		name = "list"
	case u.only("get", "put") && !u.plainWrites: // a pair may be a value, a key and a value, or a value and a version
	case u.only("r", "read", "get", "w", "write", "put", "cas", "append", "delete") && !(u.lists && u.names["append"]):
		name = "register"
	}
	if name == "register" && u.keys {
		name = "kv"
	}
	for _, s := range Specifications() {
		if s.Name == name {
			return s, nil
		}
	}
	return Specification{}, fmt.Errorf("cannot infer the specification from the operations (%s)", u.list())
}

// WithInitial returns a specification of registers that start with a value, written in EDN or JSON.
func (s Specification) WithInitial(value string) (Specification, error) {
	if s.builtIn() != "register" {
		return s, fmt.Errorf("specification %s takes no initial value; only register and kv do", s.Name)
	}
	first := json.RawMessage(value)
	if !json.Valid(first) {
		v, rest, err := readEDN(value)
		if err != nil || strings.TrimSpace(rest) != "" {
			return s, fmt.Errorf("invalid initial value %q; expected one EDN or JSON value, such as 0", value)
		}
		first = encode(v)
	}
	s.initial = new(literalOf(first))
	return s, nil
}

// The search for an initial value is only a hint, so it is kept short.
const (
	maxInitialValues = 5
	maxInitialSearch = 5 * time.Second
)

// FindInitial looks for an initial value of the registers with which a history that has a violation holds.
// It returns the value as JSON, or "" if it finds none.
func FindInitial(ctx context.Context, s Specification, operations []Operation, violation *Result) string {
	if s.builtIn() != "register" || violation.Conflict == nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, maxInitialSearch)
	defer cancel()
	// The initial value can resolve the conflict only if one of its operations observes that value.
	var tried []string
	if s.initial == nil {
		tried = append(tried, "null")
	}
	for _, o := range violation.Conflict.Operations {
		for _, step := range o.Steps {
			observed, _, _ := pairOf(step.Input)
			if step.Name != "cas" {
				observed = step.Answer
			}
			value := string(observed)
			if !readNames[step.Name] && step.Name != "cas" || value == "" || slices.Contains(tried, value) {
				continue
			}
			if tried = append(tried, value); len(tried) > maxInitialValues || ctx.Err() != nil {
				return ""
			}
			s.initial = new(literalOf(observed))
			r, err := checkHistory(ctx, s, operations, Options{Consistency: violation.Consistency}, false)
			if err == nil && r.Verdict == Holds {
				return value
			}
		}
	}
	return ""
}
