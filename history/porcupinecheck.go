package history

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// checkRecorded is checkHistory with the conventions of Porcupine's operations. Their initial state
// is in the user's model, so a violation counts only if no likely initial value explains it.
func checkRecorded(ctx context.Context, s Specification, operations []Operation, o Options) (*Result, error) {
	if err := rejectIgnoredArguments(s, operations); err != nil {
		return nil, err
	}
	guessed := s.initial == nil && s.builtIn() == "register"
	s = s.withRecordedInitial(operations)
	r, err := checkHistory(ctx, s, operations, o, true)
	switch {
	case err != nil || r.Verdict == Unknown:
		return r, err
	case r.Verdict == Holds:
		return confirmMaybe(ctx, s, operations, o, r)
	}
	if slices.ContainsFunc(r.Conflict.Operations, func(o Operation) bool { return o.doubtful }) {
		r.Note = `an Output without Err counts as a response; a failed call must be recorded with "Err": "timeout"`
	}
	if unknown, err := missingAsZero(ctx, s, operations, o); unknown != nil || err != nil || !guessed {
		return cmp.Or(unknown, r), err
	}
	unknown, err := otherInitial(ctx, s, operations, o, r)
	return cmp.Or(unknown, r), err
}

// withRecordedInitial lets registers start at 0 if the way in which the operations were recorded implies that.
func (s Specification) withRecordedInitial(operations []Operation) Specification {
	zeroed := slices.ContainsFunc(operations, func(o Operation) bool { return o.zeroed })
	if zeroed && s.initial == nil && s.builtIn() == "register" {
		s.initial = new(literalOf([]byte("0")))
	}
	return s
}

// argumentless are the updates that take no argument in any built-in specification.
var argumentless = map[string]bool{
	"delete": true, "acquire": true, "release": true, "dequeue": true, "drain": true, "generate": true,
}

// rejectIgnoredArguments returns an error if a built-in specification would ignore the Value of an update. The user's
// model may depend on it, as on the owner of a lock or the value that a conditional delete expects.
func rejectIgnoredArguments(s Specification, operations []Operation) error {
	if s.builtIn() == "" {
		return nil
	}
	for k := range operations {
		o := &operations[k]
		if len(o.Steps) != 1 || !argumentless[o.Steps[0].Name] || o.versioned {
			continue
		}
		var value any
		if err := json.Unmarshal(o.Steps[0].Input, &value); err == nil && (isZero(value) || isBlank(value)) {
			continue
		}
		const text = "client %s: the %s has the Value %.60s in its Input, but takes no argument; " +
			"remove it if your model ignores it, or else write your own specification"
		return fmt.Errorf(text, o.Client, o.Steps[0].Name, o.Steps[0].Input)
	}
	return nil
}

// missingAsZero returns Unknown if a cas expects a Go zero value, and a violation may disappear when a missing key
// has that value, as in a model that compares with the entry of a map. Otherwise it returns nil.
func missingAsZero(ctx context.Context, s Specification, all []Operation, o Options) (*Result, error) {
	zero := expectedZero(all)
	if zero == nil || s.builtIn() != "register" {
		return nil, nil
	}
	if s.initialValue() == literalOf(zero) {
		s.initial = new(literalOf(null))
	}
	merged := slices.Clone(all)
	for k := range merged {
		merged[k].Steps = slices.Clone(merged[k].Steps)
		for i := range merged[k].Steps {
			merged[k].Steps[i].erase(literalOf(zero))
		}
	}
	r, err := checkHistory(ctx, s, merged, o, false)
	if err != nil || r.Verdict == Violated {
		return nil, err
	}
	const text = "the history may be %[1]s if a cas finds %.60[2]s in a missing key; " +
		"write null where it expects a missing value, and record a stored %.60[2]s as another value"
	r.Verdict, r.Limit = Unknown, fmt.Sprintf(text, r.Consistency, zero)
	return r, nil
}

// expectedZero returns the first Go zero value, other than a missing one, that a cas expects. It is nil if none does.
func expectedZero(all []Operation) json.RawMessage {
	for k := range all {
		if len(all[k].Steps) != 1 || all[k].Steps[0].Name != "cas" {
			continue
		}
		from := all[k].Steps[0].observed()
		value, err := decode(from)
		if err == nil && value != nil && value != "" && (isZero(value) || isBlank(value)) {
			return from
		}
	}
	return nil
}

// erase replaces a value with null in a step on a register.
func (s *Step) erase(value literal) {
	erased := func(v json.RawMessage) json.RawMessage {
		if literalOf(v) == value {
			return null
		}
		return v
	}
	if from, to, ok := pairOf(s.Input); ok && s.Name == "cas" {
		s.Input = fmt.Appendf(nil, "[%s,%s]", erased(from), erased(to))
		return
	}
	s.Input, s.Answer = erased(s.Input), erased(s.Answer)
}

// otherInitial returns Unknown if a violation may disappear with registers that start at nil, at a value in the
// conflict, or at a Go zero value that was observed. Otherwise it returns nil.
func otherInitial(ctx context.Context, s Specification, all []Operation, o Options, r *Result) (*Result, error) {
	tried := map[literal]bool{s.initialValue(): true}
	values := []json.RawMessage{null}
	for _, op := range r.Conflict.Operations {
		values = append(values, op.Steps[0].observed())
	}
	if at := slices.IndexFunc(all, func(o Operation) bool { return o.blank }); at >= 0 {
		values = append(values, all[at].Steps[0].observed())
	}
	for _, value := range values {
		if value == nil || tried[literalOf(value)] {
			continue
		}
		s.initial = new(literalOf(value))
		tried[*s.initial] = true
		other, err := checkHistory(ctx, s, all, o, false)
		if err != nil {
			return nil, err
		}
		if other.Verdict != Violated {
			const text = "the history may be %s if registers start at %.60s; give the initial value with --initial, " +
				"even if it is nil"
			other.Verdict, other.Limit = Unknown, fmt.Sprintf(text, r.Consistency, value)
			return other, nil
		}
	}
	return nil, nil
}

// observed returns the value that a read has found, or that a cas expects. It is nil for other steps.
func (s *Step) observed() json.RawMessage {
	if readNames[s.Name] {
		return s.Answer
	}
	if from, _, ok := pairOf(s.Input); ok && s.Name == "cas" {
		return from
	}
	return nil
}

// confirmMaybe checks a linearizable history again with ErrMaybe as MIT's lab has it: the put was applied or
// refused before it returned. Other programs return ErrMaybe for a timeout, so a difference makes the verdict Unknown.
func confirmMaybe(ctx context.Context, s Specification, all []Operation, o Options, holds *Result) (*Result, error) {
	maybe := func(o Operation) bool { return o.maybe > 0 }
	if s.builtIn() != "versions" || holds.Consistency != Linearizable || !slices.ContainsFunc(all, maybe) {
		return holds, nil
	}
	const attempt = "attempt"
	model := Versions()
	try := func(v *Versioned, put Versioned) bool {
		v.replace(put)
		return true
	}
	model.Actions = append(model.Actions, spec.ForAll(attempt, spec.Only(Versioned{}), try))
	settled := slices.Clone(all)
	for k := range settled {
		if put := &settled[k]; maybe(*put) {
			put.Steps = slices.Clone(put.Steps)
			put.Steps[0].Name, put.Return = attempt, put.maybe
		}
	}
	r, err := checkHistory(ctx, Of(model), settled, o, false)
	if err != nil {
		return nil, err
	}
	switch r.Verdict {
	case Violated:
		holds.Verdict = Unknown
		holds.Limit = `the history is not linearizable if each put with ErrMaybe was applied or refused before its Return, ` +
			`as MIT's lab requires; write "Err": "timeout" for a put that may take effect later or be lost`
	case Unknown:
		holds.Verdict, holds.Limit = Unknown, r.Limit
	}
	return holds, nil
}
