package explore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// finding is the result of a search: see View.Answer, View.Refuted and View.Violates.
type finding struct {
	answer, violates    string
	refuted, incomplete bool
}

// find looks for the shortest behaviour that violates the property of a request or shows its witness, and takes its
// steps, or those of its path if there is none. The walk and the request get the constants of that behaviour.
func (s *Service) find(ctx context.Context, r *Request, w *walk) (finding, error) {
	property, asPrinted := r.Find, r.Find == AsPrinted
	if asPrinted {
		property = Anything
	}
	for _, p := range w.declared {
		if w.shownName(p.Name) == r.Find {
			property = p.Name
		}
	}
	if property == explorer.AssertProperty && w.machine.Interpreted != nil {
		property = Anything // assertions are always checked, and may be in any property
	}
	// A temporal property may need another form of the model, as it does on the command line.
	at, chosen := w.constants, w.chosen(*r)
	request := search.Request{Options: explorer.CheckOptions{Properties: []string{property}}, Fixed: chosen}
	if err := w.known(property); err != nil && !search.NewPlan(w.entry, at, request).Has(property) {
		return finding{}, err
	}
	var opts explorer.CheckOptions
	switch isWitness := w.properties(func(k machine.Kind) bool { return k == machine.KindReachable })[property]; {
	case isWitness:
		opts.Show = property
	case property != Anything:
		opts.Properties = []string{property}
	default: // a mistake may show in temporal properties only
		opts.Liveness = w.properties(machine.Kind.Temporal)[w.violates()] || w.entry.Liveness.Stops(at.Values)
	}
	run, decided, err := s.decide(ctx, w.entry, at, chosen, opts)
	if err != nil {
		return finding{}, err
	}
	run = display.WithModuleQuestion(run)
	posed := display.QuestionOf(run)
	answers := posed != nil && posed.Question.Properties() != nil &&
		(property == Anything || posed.Question.Adds(w.shownName(property)))
	all := run.Result.Behaviours()
	if len(all) == 0 || len(all[0].Trace) == 0 { // or the time is over, which is an answer, too
		missed := finding{answer: w.nothing(run, w.shownName(property)), refuted: run.Result.Verdict == explorer.Violated}
		if answers {
			missed.answer = answerInWords(run)
		}
		return missed, w.follow(context.WithoutCancel(ctx), r.Path)
	}
	found := all[0]
	if decided.Entry != nil { // the partition on the page would forbid its steps
		unshown := finding{answer: Found(found) + " To see the run, remove the partition: " + search.BeforePartition + "."}
		unshown.refuted = true
		return unshown, w.follow(context.WithoutCancel(ctx), r.Path)
	}
	if asPrinted {
		if run, found, err = printed(ctx, run, decided, found); err != nil {
			return finding{}, err
		}
	}
	out := finding{answer: Found(found), refuted: found.Kind != explorer.Reached}
	if decided.Hangs() {
		out.answer = "The edit can hang, but no safety property failed. " + out.answer
	}
	if _, at := display.SubjectOf(run); !maps.Equal(at.Values, w.constants.Values) {
		*r = w.moved(*r, at)
		of, err := s.subject(*r)
		if err != nil {
			return finding{}, err
		}
		staged := w.staged
		w.walks = s.walks(of)
		w.staged = staged
		out.answer += " The run needs other constants: " + run.Title() + "."
	}
	if answers {
		out.answer = answerInWords(run)
	}
	path, err := behaviour.NewGuide(w.machine).Along(found.Trace)
	if err != nil {
		return finding{}, err
	}
	if found.Kind == explorer.Safety {
		out.violates = found.Property
	}
	if l := adequacy.Lesson(w.entry, w.constants.Bug); property == Anything && l != nil && l.Steps == nil &&
		l.Property != "" && l.Property != found.Property {
		out.answer += " To see what a client would notice, find a violation of " + l.Property + "."
	}
	return out, w.along(path)
}

// FindAnswer returns the value of Request.Find that answers the question of an entry. It is empty if there is none.
func FindAnswer(e *catalog.Entry) string {
	switch asked := catalog.AskedOf(e); {
	case asked == nil || asked.Question.Properties() == nil:
		return ""
	case asked.Question.HasOneGoal():
		return asking.Goal
	}
	return Anything
}

// Found says what a search has found.
func Found(b *explorer.Behaviour) string {
	if b.Lasso != nil {
		return fmt.Sprintf("%s: %s. %s.", display.Headline(b), display.Repeats(b), b.Message)
	}
	return fmt.Sprintf("%s: %s.", display.Headline(b), b.Message)
}

// violates names the property that the model's bug is said to violate, if there is a bug.
func (s *subject) violates() string {
	for _, b := range s.entry.Bugs {
		if b.Name == s.constants.Bug {
			return b.Violates
		}
	}
	return ""
}

// nothing reports that a search has found no trace, with the caveats of that result.
func (w *walk) nothing(run display.Run, property string) string {
	r := run.Result
	answer := verdict(run, property) + meaning(run)
	for _, warning := range r.Warnings {
		answer += " Warning: " + warning + "."
	}
	if property != Anything || r.Verdict != explorer.Holds {
		return answer
	}
	if names := unchecked(r); len(names) > 0 {
		answer += " Not checked unless selected: " + strings.Join(names, ", ") + "."
	}
	if given := w.given(); w.constants.Bug != "" && len(given) > 0 {
		answer += " The bug appears with other values of " + strings.Join(slices.Sorted(maps.Keys(given)), ", ") + "."
	}
	return answer
}

// meaning continues a verdict that holds with what was shown, what can still happen, and what is assumed.
func meaning(run display.Run) (text string) {
	claims := display.ClaimsOf(run)
	if shown := claims.Guarantees(); shown != nil {
		text = " Shown: " + strings.Join(shown, "; ") + "."
	}
	for _, limit := range claims.Limits() {
		text += " " + limit.Label + ": " + limit.Text
	}
	return text
}

// unchecked names the properties that a search has left out.
func unchecked(r *explorer.Result) []string {
	names := slices.Clone(r.Ledger.Unchecked)
	for _, t := range r.Ledger.Temporal {
		if t.Verdict == "" {
			names = append(names, t.Name)
		}
	}
	return names
}

// verdict describes the result of a search that has found no trace.
func verdict(run display.Run, property string) string {
	r := run.Result
	states := display.Count(r.Distinct, "distinct state")
	scope := states + " explored"
	if len(run.Constants) > 0 {
		scope += " in " + run.Title()
	}
	but := display.But(", ", display.Reservations(run).Unrequested()) // the sentence names what was sought
	switch {
	case r.Verdict == explorer.Incomplete && r.SearchVerdict != "":
		return fmt.Sprintf("Undecided: %s (%s).%s", r.Reason, scope, remedies(run))
	case r.Verdict == explorer.Incomplete:
		return fmt.Sprintf("Not found in %s: the search is incomplete (%s)%s.", states, r.Reason, but)
	case r.Solution != nil:
		return "No: " + r.Solution.Impossible + "."
	case r.Verdict == explorer.NotShown:
		return fmt.Sprintf("No reachable state satisfies %s (%s)%s.", property, scope, but)
	case r.Verdict == explorer.Violated: // a required witness is unreachable
		return display.Headline(r.Violation()) + "."
	case display.ProgressOf(run) != nil:
		return fmt.Sprintf("Holds: %s. Progress assumes: %s.",
			display.BothClaims(run), strings.Join(display.ProgressAssumptions(run), "; "))
	case property != Anything && display.Premises(run) != nil:
		return fmt.Sprintf("%s holds (%s)%s. It assumes: %s.",
			property, scope, but, strings.Join(display.Premises(run), "; "))
	case property != Anything:
		return fmt.Sprintf("%s holds (%s)%s.", property, scope, but)
	}
	return fmt.Sprintf("No violation in any reachable state (%s)%s.", scope, display.Reservation(run))
}

// remedies continues a verdict with the advice of its reservations.
func remedies(run display.Run) (text string) {
	for _, x := range display.Reservations(run) {
		if x.Advice != "" {
			text += " Advice: " + x.Advice + "."
		}
	}
	return text
}
