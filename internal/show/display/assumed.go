package display

// This file describes the fairness that a verdict assumes.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

// assumedFairness names the fairness conditions on which a temporal property that holds may depend.
func assumedFairness(l *explorer.Ledger) []string {
	if !slices.ContainsFunc(l.Temporal, func(t explorer.TemporalStatus) bool { return t.Verdict == explorer.Holds }) {
		return nil
	}
	return effectiveFairness(l)
}

// effectiveFairness names the fairness conditions whose actions are ever enabled.
func effectiveFairness(l *explorer.Ledger) (names []string) {
	for _, f := range l.Fairness {
		if f.Enabled {
			names = append(names, f.Name)
		}
	}
	return names
}

// exactFairness lists the assumed conditions as the model writes them.
func exactFairness(l *explorer.Ledger) []string {
	names := assumedFairness(l)
	for k, name := range names {
		if f := fairProcesses(l, name); f != nil {
			names[k] += ", that is, " + noProcessStops(f)
		}
	}
	if len(names) > 0 {
		names[0] = "assumes " + names[0]
	}
	return names
}

// plainFairness says in words what the assumed conditions are about, and leaves their exact form to the ledger. The
// conditions of a TLA+ module are formulas that its reader has written, so they are quoted.
func plainFairness(run Run) []string {
	r := run.Result
	conditions := assumedFairness(&r.Ledger)
	if len(conditions) == 0 {
		return nil
	}
	if isModule(r) {
		return []string{strings.Join(exactFairness(&r.Ledger), ", ")}
	}
	if run.entry == nil { // a test has no flags
		return append(assumptions(&r.Ledger, conditions), "exactly: "+strings.Join(conditions, ", "))
	}
	if builtin.Is(run.entry) {
		return []string{"assumes that the protocol's own steps are not postponed forever; --ledger lists them"}
	}
	return append(assumptions(&r.Ledger, conditions), "--ledger has the exact conditions")
}

// assumptions puts one or more fairness conditions of a Go model into words.
func assumptions(l *explorer.Ledger, conditions []string) []string {
	var clauses, weak, strong, stopping []string
	for _, condition := range conditions {
		kind, actions, _ := strings.Cut(strings.TrimSuffix(condition, ")"), "(") // see spec.Fairness.String
		isIt := func(f explorer.FairnessStatus) bool { return f.Name == condition }
		status := l.Fairness[slices.IndexFunc(l.Fairness, isIt)]
		switch f := fairProcesses(l, condition); {
		case status.Stops != nil:
			stopping = union(stopping, status.Stops...)
		case f != nil:
			clauses = union(clauses, noProcessStops(f))
		case actions == "":
			clauses = union(clauses, "no process stops while it can take a step")
		case actions == "Next":
			clauses = union(clauses, "the system does not stop while it can take a step")
		case strings.HasPrefix(kind, "SF"):
			strong = union(strong, strings.Split(actions, ", ")...)
		default:
			weak = union(weak, strings.Split(actions, ", ")...)
		}
	}
	if weak != nil {
		clauses = append(clauses, notPostponed(weak))
	}
	if strong != nil {
		clauses = append(clauses, notPostponed(strong)+", even if possible only now and then")
	}
	if stopping != nil {
		clauses = append(clauses, series(stopping, "and")+" may happen any number of times, but not forever")
	}
	clauses[0] = "assumes that " + clauses[0]
	return clauses
}

// fairProcesses returns the details of a condition about processes, or nil for other conditions.
func fairProcesses(l *explorer.Ledger, condition string) *explorer.FairProcesses {
	k := slices.IndexFunc(l.FairProcesses, func(f explorer.FairProcesses) bool { return f.Conjunct == condition })
	if k < 0 {
		return nil
	}
	return &l.FairProcesses[k]
}

// noProcessStops names what Fair has assumed. It lists all actions, since any of them may be an optional one, which the
// author has not meant to be fair.
func noProcessStops(f *explorer.FairProcesses) string {
	step := "a step of " + series(f.Actions, "or")
	switch {
	case f.Processes == nil:
		return "the system, as one process, does not stop while it can take " + step
	case f.Nameless:
		return "no process stops while it can take " + step + " (processes: " + shortSeries(f.Processes) +
			", and one for all steps that name none)"
	}
	return "no process stops while it can take " + step + " (processes: " + shortSeries(f.Processes) + ")"
}

func notPostponed(actions []string) string {
	return "steps of " + shortSeries(actions) + " are not postponed forever"
}

// union appends the texts that a list lacks.
func union(list []string, texts ...string) []string {
	for _, text := range texts {
		if !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}
