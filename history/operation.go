package history

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Operation is something that a client asked for, and what it was told.
type Operation struct {
	Client string
	// Steps has one element, or those of a transaction, which take effect at once.
	Steps []Step
	// Call and Return are positions in the history, or times of one clock, from 0 on. An operation with a smaller Return
	// than another's Call came before it. If they are equal, the two overlap, unless one client had both: it called the one that
	// is listed later when it had the answer of the other. Return is Never if the client had no answer.
	Call, Return int
	// Refused says that the answer was a refusal: the operation was not possible, such as a comparison that
	// fails.
	Refused bool

	// The places of both events among all that were read: they tell what came first at the same time. Of operations that were not
	// read they are 0.
	called, answered int

	final       bool        // it is marked as a read after the system has come to rest
	whole       bool        // it was read as one of Porcupine's operations
	versioned   bool        // the Input of that operation has a Version
	doubtful    bool        // its Output has no field that would show a failure
	maybe       int         // the position of its response if that is ErrMaybe, which is no answer; otherwise 0
	blank       bool        // it observes a Go zero value, which may be the initial one
	zeroed      bool        // its register starts at 0
	transaction bool        // it was read as a transaction, even if it has one step
	tied        bool        // the lines of its file are in the order of their times, of which some are equal
	remarks     *remarks    // nil unless its invocation has ignored fields
	part        int         // from 1, its position among the operations that one drain was expanded to; may be shared
	readsSet    bool        // the response is an EDN set of several elements, whose order means nothing
	pairsSet    bool        // the response is a pair whose second element is such a set
	failed      []Operation // the operations of the same history that had no effect; they explain aborted reads
}

// Never is the Return of an operation without an answer.
const Never = math.MaxInt

// Step is one access to one object.
type Step struct {
	Name   string          // of the specification's action
	Key    string          // of the object; empty if there is only one
	Input  json.RawMessage // what the client asked with; null if nothing
	Answer json.RawMessage // null if nothing, or if there was no answer
}

// Answered reports whether the client had an answer.
func (o *Operation) Answered() bool { return o.Return != Never }

// precedes reports whether a client had the answer to an operation when it called another, which is listed later.
func (o *Operation) precedes(later *Operation) bool {
	if o.sameDrain(later) {
		return o.part < later.part
	}
	return o.Return < later.Call || o.Return == later.Call && o.answered <= later.called
}

// earlierPart reports whether both operations are parts of one drain, and o comes first.
func (o *Operation) earlierPart(later *Operation) bool {
	return o.sameDrain(later) && o.part < later.part
}

func (o *Operation) sameDrain(other *Operation) bool {
	return o.part > 0 && other.part > 0 && o.Call == other.Call && o.Return == other.Return && o.called == other.called
}

// valid returns an error if an operation cannot have been.
func (o *Operation) valid() error {
	switch {
	case o.Call < 0:
		return fmt.Errorf("client %s: operation %s: Call is %d; expected at least 0", o.Client, o, o.Call)
	case o.Return < o.Call:
		return fmt.Errorf("client %s: operation %s: Return (%d) precedes Call (%d)", o.Client, o, o.Return, o.Call)
	}
	return nil
}

// String returns the operation as a person would write it down, such as "get x -> 3".
func (o *Operation) String() string {
	parts := make([]string, len(o.Steps))
	for k, s := range o.Steps {
		parts[k] = s.text(o.Answered() && !o.Refused)
	}
	text := strings.Join(parts, ", ")
	switch {
	case o.Refused:
		text += " -> refused"
	case !o.Answered():
		text += " -> ?"
	}
	return text
}

func (s *Step) text(answered bool) string {
	words := []string{s.Name}
	if s.Key != "" {
		words = append(words, s.Key)
	}
	input := string(literalOf(s.Input))
	if input != "" {
		words = append(words, input)
	}
	if answer := string(literalOf(s.Answer)); answered && answer != "" && !bytes.Equal(s.Answer, s.Input) {
		words = append(words, "->", answer)
	} else if answered && input == "" {
		words = append(words, "-> nil")
	}
	return strings.Join(words, " ")
}

// plain returns a JSON value without the quotes of a string; nothing if it is null.
func plain(value json.RawMessage) string {
	if isInteger(value) {
		return string(value)
	}
	if text, ok := simpleString(value); ok {
		return text
	}
	var v Value
	if err := json.Unmarshal(value, &v); err != nil {
		return ""
	}
	return string(v)
}

// PerKey returns the operations of a history in which each argument is a pair of a key and a value, as those of
// Jepsen's independent keys. The specification is then one of what a single key holds.
func PerKey(operations []Operation) ([]Operation, error) {
	out := slices.Clone(operations)
	var keys keyNames
	for k := range out {
		o := &out[k]
		if len(o.Steps) != 1 || o.Steps[0].Key != "" {
			continue
		}
		s := o.Steps[0]
		key, input, ok := s.keyed(s.Input)
		if !ok {
			return nil, fmt.Errorf("operation %s: expected a key and a value, such as [%q, 3]", o, "x")
		}
		s.Input = input
		if same, answer, ok := s.keyed(s.Answer); ok && plain(same) == plain(key) {
			s.Answer, o.readsSet = answer, o.pairsSet
		}
		o.Steps = []Step{s}
		keys.set(&o.Steps[0].Key, key)
	}
	keys.disambiguate()
	return out, nil
}
