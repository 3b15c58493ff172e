package history

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/mcheck/mcheck/spec"
)

// checkRecorded is checkHistory with the conventions of Porcupine's operations, if these are such.
func checkRecorded(ctx context.Context, s Specification, operations []Operation, o Options) (*Result, error) {
	zeroed := func(o Operation) bool { return o.zeroed }
	if s.initial == nil && s.builtIn() == "register" && slices.ContainsFunc(operations, zeroed) {
		return checkFromZero(ctx, s, operations, o)
	}
	start := time.Now()
	r, err := checkHistory(ctx, s, operations, o, true)
	if err != nil || r.Verdict == Unknown {
		return r, err
	}
	at := slices.IndexFunc(operations, func(o Operation) bool { return o.blank })
	if at >= 0 && r.Verdict == Violated && s.initial == nil && s.builtIn() == "register" {
		const text = "the history is not %s if registers start at nil, but client %s's %s has a Go zero value; " +
			"give the initial value with --initial, even if it is nil"
		r.Verdict, r.Conflict, r.Anomaly = Unknown, nil, nil
		r.Limit = fmt.Sprintf(text, r.Consistency, operations[at].Client, &operations[at])
		return r, nil
	}
	if o.Timeout > 0 {
		o.Timeout = max(o.Timeout-time.Since(start), 1)
	}
	if r.Verdict == Holds {
		return confirmMaybe(ctx, s, operations, o, r)
	}
	return confirm(ctx, s, operations, o, r)
}

// checkFromZero checks registers that are taken to start at 0. They may start without a value instead, which could
// explain a refused cas. If the violation depends on the difference, the verdict is Unknown.
func checkFromZero(ctx context.Context, s Specification, operations []Operation, o Options) (*Result, error) {
	start := time.Now()
	s.initial = new(literalOf([]byte("0")))
	r, err := checkRecorded(ctx, s, operations, o)
	isRefused := func(o Operation) bool { return o.Refused }
	if err != nil || r.Verdict != Violated || !slices.ContainsFunc(operations, isRefused) {
		return r, err
	}
	if o.Timeout > 0 {
		o.Timeout = max(o.Timeout-time.Since(start), 1)
	}
	s.initial = new(literalOf([]byte("null")))
	fromNil, err := checkRecorded(ctx, s, operations, o)
	if err != nil {
		return nil, err
	}
	if fromNil.Verdict != Violated {
		const text = "the history is not %s if registers start at 0; give the initial value with --initial, even if it is nil"
		r.Verdict, r.Conflict, r.Anomaly, r.Limit = Unknown, nil, nil, fmt.Sprintf(text, r.Consistency)
	}
	return r, nil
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

// confirm checks a history with a violation again, without the responses that may stand for timeouts.
// If the violation depends on them, the verdict is Unknown.
func confirm(ctx context.Context, s Specification, all []Operation, o Options, violation *Result) (*Result, error) {
	doubtful := func(o Operation) bool { return o.doubtful }
	at := slices.IndexFunc(all, doubtful)
	if at < 0 {
		return violation, nil
	}
	example := all[at]
	if at := slices.IndexFunc(violation.Conflict.Operations, doubtful); at >= 0 {
		example = violation.Conflict.Operations[at]
	}
	certain := slices.Clone(all)
	for k := range certain {
		if certain[k].doubtful {
			certain[k].Return, certain[k].Refused = Never, false
		}
	}
	r, err := checkHistory(ctx, s, certain, o, true)
	if err != nil || r.Verdict == Violated {
		return r, err
	}
	const text = `the history is not %s unless an empty Output, such as that of client %s's %s, stands for an error; ` +
		`add "Err": "" to each Output that does not, and "Err": "timeout" to the others`
	r.Verdict, r.Limit = Unknown, fmt.Sprintf(text, r.Consistency, example.Client, &example)
	return r, nil
}
