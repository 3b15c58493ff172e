package display

// This file says in sentences what is new about the steps of an edit, for the first page of its report.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Novelty says how the step of an example differs from what the original does.
func (e *Edit) Novelty(x variant.Example, around variant.Circumstances) string {
	sentence, here, there := decisiveDifference(around.State, around.Occasions)
	when := ""
	if around.Previous != "" {
		when = " This can happen right after " + around.Previous + "."
	}
	differs, agrees := condition(around, e.code)
	required := prerequisite(around, e.code)
	switch {
	case x.Action == "":
		return "The variant has other initial states than the original."
	case x.Kind == variant.Removes && here != "":
		return "The variant loses a step of " + x.Action + ". In the original, " + x.Sentence + " in a state in which " +
			here + ". The variant cannot take that step there, but still can if " + there + "."
	case x.Kind == variant.Removes && differs != "":
		return "The variant loses a step of " + x.Action + ". In the original, " + x.Sentence + " even if " + differs +
			". The variant takes that step only if " + agrees + "."
	case x.Kind == variant.Removes:
		return "The variant loses steps of " + x.Action + ", such as one in which " + x.Sentence + "." +
			required
	case x.Step.Instead != nil && differs != "":
		return "The action " + x.Action + " has another result if " + differs + ": " + e.otherResult(*x.Step) + "."
	case x.Step.Instead != nil:
		return "The action " + x.Action + " has another result: " + e.otherResult(*x.Step) + "." + required
	case here != "" && x.Kind == variant.Adds:
		return "In the original, " + sentence + " if " + there + ". The variant also takes this step (" + x.Action +
			") in a state in which " + here + ", where the original cannot." + when
	case differs != "" && x.Kind == variant.Adds:
		return "The original takes the step " + x.Action + " only if " + agrees + "; for example, " +
			around.Alike[0].Sentence + ". The variant also takes it in some states in which " + differs + "." + when
	case around.Detour != nil && x.Kind == variant.Adds:
		return "The variant can take a step earlier than the original: " + e.addedStep(*x.Step) + "." + required + when +
			" From the same state, the original takes that step only after " + detour(around.Detour) + "."
	}
	return "The variant has a step that the original lacks: " + e.addedStep(*x.Step) + "." + required + when
}

// detour words a shortest run that the original needs before it can take a step.
func detour(steps []string) string {
	const most = 4
	switch n := len(steps); {
	case n == 1:
		return "another one, for example after " + steps[0]
	case n > most:
		return "at least " + Count(uint64(n), "other step") + ", for example ending when " + steps[n-1]
	}
	return "at least " + Count(uint64(len(steps)), "other step") + ", such as these: " + strings.Join(steps, "; ")
}

// otherResult contrasts a step with the one that the original takes in the same state. It quotes the original's
// sentence separately only if that is not true of both steps.
func (e *Edit) otherResult(s variant.Changed) string {
	const inOriginal = ". In the same state of the original, "
	usual := s.Instead.Sentence
	same := s
	same.Own = usual
	// A copy replaces a sentence that hides its edit by a list of changes, which is no sentence of its own.
	sameSentence := strings.HasPrefix(s.Own, usual) || s.Unsent == "" && s.Own == e.addedStep(same)
	renamed := s
	if e.rename != nil {
		renamed.Node = e.rename(s.Node)
	}
	clauses := departures(renamed)
	if s.Own != "" && !sameSentence { // both start in one state, so the copy's sentence reflects its other result
		if clauses != nil { // that sentence was written for the original, and may leave out what is new
			return "in the variant, " + s.Own + ", but " + shortList(clauses) + inOriginal + usual
		}
		return "in the variant, " + s.Own + inOriginal + usual
	}
	text := e.addedStep(s)
	if further, only := strings.CutPrefix(text, usual+", and also "); only {
		return "as in the original, " + usual + ", but the variant also " + further
	}
	if strings.Contains(text, usual) {
		return text
	}
	if sameSentence && clauses != nil {
		return usual + ", but " + shortList(clauses)
	}
	return text + inOriginal + usual
}

// departures says what a step does or omits, compared with the original's. It is nil if they share no change.
func departures(s variant.Changed) []string {
	did, should := Changes(s.Before, s.After), Changes(s.Before, s.Instead.After)
	extra := onlyIn(did, should)
	if len(extra) == len(did) {
		return nil
	}
	without := func(all, some []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(m string) bool { return slices.Contains(some, m) })
	}
	unsent := without(s.Instead.Sent, s.Sent)
	s.Sent = without(s.Sent, s.Instead.Sent)
	clauses := doing(s, extra)
	if len(unsent) > 0 {
		clauses = append(clauses, "does not send "+series(unsent, "or"))
	}
	for _, c := range onlyIn(should, did) {
		replaced := slices.ContainsFunc(did, func(o Change) bool { return o.Path == c.Path })
		if !replaced && (len(unsent) == 0 || !inNetwork(s, c)) {
			clauses = append(clauses, ownedBy(s.Node, c.undone()))
		}
	}
	return clauses
}

// Statements returns what the named properties of a model say at some constants.
func Statements(e *catalog.Entry, at catalog.Constants, names []string) []Statement {
	var c Claims
	c.addProperties(Run{entry: e, values: at, Selected: true}, names)
	return c.Shown
}

// decisiveDifference words the few facts that tell a state from the most similar occasion, as they are here in the
// state and there in the occasion, whose sentence it also returns. All are empty if too much differs.
func decisiveDifference(before machine.Value, others []variant.Occasion) (sentence, here, there string) {
	const mostFacts = 2
	var nearest variant.Occasion
	var changes []Change
	differing := map[string]int{} // by path, the number of occasions that differ there
	for _, o := range others {
		all := Changes(before, o.State)
		for _, c := range onePerPath(all) {
			differing[c.Path]++
		}
		if len(all) > 0 && (changes == nil || len(all) < len(changes)) {
			nearest, changes = o, all
		}
	}
	changes = onePerPath(changes)
	// A value that some occasion shares with the state, such as that of a counter, is unlikely to be the obstacle.
	isShared := func(c Change) bool { return differing[c.Path] < len(others) }
	if unshared := slices.DeleteFunc(slices.Clone(changes), isShared); len(unshared) > 0 {
		changes = unshared
	}
	if len(changes) == 0 || len(changes) > mostFacts {
		return "", "", ""
	}
	var ours, theirs []string
	for _, c := range changes {
		from, to := c.facts(before, nearest.State)
		ours, theirs = append(ours, c.subject()+from), append(theirs, c.subject()+to)
	}
	return nearest.Sentence, series(ours, "and"), series(theirs, "and")
}

// onePerPath keeps the first of the changes of each set.
func onePerPath(changes []Change) []Change {
	return slices.CompactFunc(slices.Clone(changes), func(a, b Change) bool { return a.Path == b.Path })
}

// facts returns what is true of the changed part in each of two states, without its name.
func (c Change) facts(before, after machine.Value) (from, to string) {
	const longest = 40
	if c.Op == Replaced {
		return " is " + nested(c.From), " is " + nested(c.To)
	}
	// A guard is more often about a whole set, such as a quorum, than about the element in which two states differ.
	was, is := partAt(before, c.Path), partAt(after, c.Path)
	switch {
	case was != "" && is != "" && max(len(was), len(is)) <= longest:
		return " is " + was, " is " + is
	case c.Op == Added:
		return " lacks " + nested(c.To), " contains " + nested(c.To)
	}
	return " contains " + nested(c.From), " lacks " + nested(c.From)
}

// partAt words the part of a state that the path of a change names, or returns "".
func partAt(v machine.Value, path string) string {
	for _, name := range strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(".[]", r) }) {
		var found bool
		if v, found = v.At(name); !found {
			return ""
		}
	}
	return nested(v)
}
