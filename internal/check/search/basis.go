package search

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// Unrefuted names the goals of a question that an exhaustive search has not reached, and the invariants that it has not
// seen violated. Unlike a run that was found, such an answer may change with larger bounds.
func Unrefuted(q asking.Question, r *explorer.Result) []string {
	if !r.Ledger.Exhausted || r.Witness != nil {
		return nil
	}
	var names []string
	for _, name := range q.Properties() {
		reached := func(w explorer.Witness) bool { return w.Name == name && w.Found }
		violated := func(v *explorer.Behaviour) bool { return v.Property == name && len(v.Trace) > 0 }
		if !slices.ContainsFunc(r.Ledger.Witnesses, reached) && !slices.ContainsFunc(r.Violations, violated) {
			names = append(names, name)
		}
	}
	return names
}

// addBasis marks what belongs to the question in a result, and withdraws a claim about all runs if its starting state
// does not support one.
func addBasis(r *explorer.Result, q asking.Question, model catalog.Checkable) {
	for _, v := range r.Behaviours() {
		v.Asked = q.Adds(v.Property)
	}
	for k, w := range r.Ledger.Witnesses {
		r.Ledger.Witnesses[k].Asked = q.Adds(w.Name)
	}
	questioned, _ := model.(entries.Questioned)
	m, ok := questioned.Checkable.(answer.Model)
	if !ok || q.Method == asking.Assigned {
		return
	}
	b := &answer.Basis{Start: m.Start()}
	r.Basis = b
	unrefuted := Unrefuted(q, r)
	for _, name := range unrefuted {
		b.Unchanged = append(b.Unchanged, m.Unchanged(name)...)
		b.OutOfRange = append(b.OutOfRange, m.OutOfRange(name)...)
	}
	slices.Sort(b.Unchanged)
	b.Unchanged = slices.Compact(b.Unchanged)
	if DependsOnStart(q, r) {
		WithdrawUnsupported(r)
	}
}

// DependsOnStart reports whether a result is a claim about all runs, which needs room after a state that can occur.
func DependsOnStart(q asking.Question, r *explorer.Result) bool {
	isImpossibleStory := q.Story != "" && r.Solution != nil && !r.Solution.Bounded
	return Unrefuted(q, r) != nil && !hasRun(r) && !isImpossibleStory
}

// WithdrawUnsupported withdraws a claim about all runs if the basis of a result does not support it.
func WithdrawUnsupported(r *explorer.Result) {
	switch b := r.Basis; {
	case b.Start.Origin == answer.Unconfirmed:
		r.Reason = "no run to the given state was found, so that state may lack messages that would change the answer"
	case b.Start.Full != "":
		r.Reason = "the starting state uses up the model's limit on --" + b.Start.Full +
			", and one more could change the answer"
	default:
		WithdrawOutOfRange(r)
		return
	}
	r.Verdict, r.Violations = explorer.Incomplete, nil
}

func hasRun(r *explorer.Result) bool {
	return slices.ContainsFunc(r.Violations, func(v *explorer.Behaviour) bool { return len(v.Trace) > 0 })
}

// WithdrawOutOfRange withdraws a claim about all runs if the basis of a result has a number that leaves it open.
func WithdrawOutOfRange(r *explorer.Result) {
	k := slices.IndexFunc(r.Basis.OutOfRange, answer.Number.Undecides)
	if k < 0 || hasRun(r) {
		return
	}
	n := r.Basis.OutOfRange[k]
	r.Reason = fmt.Sprintf("the question needs %s to reach %d, ", n.Of, n.Named)
	switch {
	case n.Limit > 0:
		r.Reason += fmt.Sprintf("which is beyond the model's limit of --%s %d", n.Bound, n.Limit)
	case n.Missing:
		r.Reason += "but the model has no such index"
	default:
		r.Reason += fmt.Sprintf("and the search with a larger --%s did not finish; set it to search further", n.Bound)
	}
	r.Verdict, r.Violations = explorer.Incomplete, nil
}
