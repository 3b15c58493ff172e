package history

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// checkRecorded is checkHistory with the conventions of Porcupine's operations, if these are such.
func checkRecorded(ctx context.Context, s Specification, operations []Operation, o Options) (*Result, error) {
	zeroed := func(o Operation) bool { return o.zeroed }
	if s.initial == nil && s.builtIn() == "register" && slices.ContainsFunc(operations, zeroed) {
		s.initial = new(literalOf([]byte("0")))
	}
	start := time.Now()
	r, err := checkHistory(ctx, s, operations, o, true)
	if err != nil || r.Verdict != Violated {
		return r, err
	}
	if o.Timeout > 0 {
		o.Timeout = max(o.Timeout-time.Since(start), 1)
	}
	return confirm(ctx, s, operations, o, r)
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
