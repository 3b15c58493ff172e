package allsizes

import (
	"cmp"
	"context"
	"strings"
)

// WhyNot says in a clause why a call of Module has proved nothing. It returns "" if the verdict is Proved.
func WhyNot(ctx context.Context, r *Result, err error) string {
	switch {
	case err == nil && r.Verdict == Proved:
		return ""
	case ctx.Err() != nil:
		return "the solver did not finish in time"
	case err != nil:
		first, _, _ := strings.Cut(err.Error(), "\n")
		return first
	case r.Violation != nil:
		return "a lemma is false in a reachable state; prove --all-sizes shows it"
	case r.Undefined() != nil:
		return cmp.Or(r.Undefined().Operation, r.Undefined().Lemma) + " may have no value"
	case r.History != nil && r.History.Fault != "":
		return r.History.Fault
	case r.Uncovered != nil:
		return "the proof does not cover the configured instance: " + strings.Join(r.Uncovered, "; ")
	}
	for _, status := range []Status{Refuted, Unknown} {
		for _, o := range r.Obligations {
			if o.Status == Refuted && o.Kind == Initial {
				return "the solver refutes that " + o.Statement()
			} else if o.Status == Refuted {
				return "the solver refutes that " + o.Statement() + ", possibly from an unreachable state"
			} else if o.Status == status && r.Consistent != Refuted {
				return "the solver did not decide whether " + o.Statement()
			}
		}
	}
	return "the solver found no initial state that satisfies the assumptions"
}
