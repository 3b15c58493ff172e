package search

// This file has the further searches that tell the author of a Go model what is behind a violation.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// The limits of these searches: the verdict is known, and the user is waiting for it.
const adviceStates, adviceRounds = 50_000, 8

// isOwnCheck reports whether e checks the properties of a user's Go model, which no test of ours vouches for.
func isOwnCheck(e *catalog.Entry) bool {
	return !builtin.OrCopy(e) && tlafiles.Of(e) == nil && catalog.AskedOf(e) == nil
}

// Advise fits the advice in a result to what the Go model declares.
func Advise(ctx context.Context, m *machine.Model, r *explorer.Result) {
	for _, v := range r.Violations {
		if v.Kind == explorer.Deadlock && v.Hang == "" && m.Terminal != nil && m.Interpreted == nil {
			v.Message = "no action is enabled, and Terminal is false"
			if m.MayRunForever { // the model has not set Terminal itself
				v.Message = "no action is enabled, and a process is not done"
			}
		}
		if v.Lasso == nil || r.Distinct > adviceStates {
			continue
		}
		every := func(explorer.Starved) bool { return true }
		if added := sufficientFairness(ctx, *m, v, every, adviceStates); len(added) > 1 { // the verdict names the first
			r.Ledger.Notes.Add(reservation.Explanation,
				v.Property+" holds if all of this fairness is added: "+declarations(added))
		}
	}
}

// declarations returns the Go that declares some conditions.
func declarations(conditions []machine.Fairness) string {
	var names []string
	for _, f := range conditions {
		names = append(names, f.Name)
	}
	return strings.Join(names, ", ")
}

// sufficientFairness rules out one lasso after the other, by fairness for eligible actions. It returns the conditions
// that it has added if the property then holds, and otherwise nil.
func sufficientFairness(
	ctx context.Context, m machine.Model, v *explorer.Behaviour, eligible func(explorer.Starved) bool, states uint64,
) (added []machine.Fairness) {
	opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: states}, Properties: []string{v.Property}}
	m.IgnoreDeadlock()
	for range adviceRounds {
		if v == nil || v.Lasso == nil {
			break
		}
		k := slices.IndexFunc(v.Lasso.Starved, eligible)
		if k < 0 {
			break
		}
		f := FairnessFor(v.Lasso.Starved[k])
		m.Fairness = append(slices.Clip(m.Fairness), f)
		added = append(added, f)
		r, err := explorer.Check(ctx, new(m), opts)
		if err != nil {
			break
		}
		if r = r.AsSearched(); r.Verdict == explorer.Holds {
			return added
		}
		v = r.Violation()
	}
	return nil
}

// FairnessFor returns the condition that rules out a starvation. Its name is the Go that declares it.
func FairnessFor(s explorer.Starved) machine.Fairness {
	f := machine.Fairness{Strong: !s.Always, Each: s.Label != "", Actions: []string{s.Action}}
	condition := "WF"
	if f.Strong {
		condition = "SF"
	}
	if f.Each {
		condition += "Each"
	}
	f.Name = fmt.Sprintf("spec.%s(%q)", condition, s.Action)
	return f
}
