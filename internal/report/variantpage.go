package report

// This file writes the first page of the report on an edit that holds. It is the only account of the result on that
// page: what is new, three answers with their reasons and sizes, and the assumptions. Later pages have the searches.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// The labels of the three answers.
const (
	isItSafe       = "Is it safe?"
	doesItProgress = "Does it make progress?"
	doesProofApply = "Does the proof still apply?"
)

// answerPage has what is known of an edit that no search has found unsafe.
type answerPage struct {
	*document
	found   *inherit.Assessment
	answers *search.Answers // nil if the check has none, as for selected properties
}

func (d *document) answerPage(found *inherit.Assessment) answerPage {
	p := answerPage{document: d, answers: found.Answers()}
	p.found = found.InWords(p.model)
	return p
}

// blocks returns all that the first page says after the changed lines.
func (p answerPage) blocks(ctx context.Context, edit *display.Edit) []doc.Block {
	p.found = p.found.WithSmallestBreak(ctx)
	blocks := slices.Concat(p.novelty(ctx, edit), p.safety(), []doc.Block{p.progress(), p.proof()}, p.assumptions(edit))
	for _, w := range p.warnings() {
		blocks = append(blocks, labelled("Warning:", period(w)))
	}
	return blocks
}

// title returns the result in a few words. The reservations follow it; see setTitle.
func (p answerPage) title() string {
	const longest = 45 // a longer size is left to the answer on safety
	if p.subject.moduleDifference() != "" {
		return "the Go model and its TLA+ specification differ"
	}
	if p.found.Answer == inherit.Proved {
		return p.provedTitle(p.found)
	}
	size := display.SettingInWords(p.subject.Entry, p.subject.Constants, display.Run{})
	if size == "" || len(size) > longest || strings.Contains(size, "=") {
		size = " in a small system"
	}
	// The title has room for one "but", and a reservation about the protocol says more than one about its proof.
	if p.found.Answer == inherit.ProofBreaks && p.found.Blocks == nil && p.titleReservations() == "" {
		return "no violation" + size + ", but the proof needs repair"
	}
	return "no violation" + size + butBlocks(p.found)
}

// paragraph returns a label in bold and those of the sentences that are not empty. Text between backquotes is code.
func paragraph(label string, texts ...string) doc.Block {
	texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	return doc.Para(doc.Styled(doc.Bold, label), doc.WithCode(" "+strings.Join(texts, " ")))
}

// where words the size of a further search. Only the answer on safety spells out the size of the report.
func (p answerPage) where(c catalog.Constants) string {
	if maps.Equal(c.Values, p.subject.Constants.Values) {
		return "at the same size"
	}
	return "in " + p.sizeInWords(c)
}

// model is where for a sentence that needs a noun.
func (p answerPage) model(c catalog.Constants) string {
	if maps.Equal(c.Values, p.subject.Constants.Values) {
		return "the model of the same size"
	}
	return p.sizeInWords(c)
}

// novelty says how the steps of the variant differ from those of the original.
func (p answerPage) novelty(ctx context.Context, edit *display.Edit) []doc.Block {
	f := edit.Effect
	var texts []string
	const mostDescribed = 3
	examples := tellingExamples(f)
	described := min(len(examples), mostDescribed)
	for _, x := range examples[:described] {
		texts = append(texts, edit.Novelty(x, variant.CircumstancesOf(ctx, p.subject.Entry, f.Constants, x)))
	}
	if len(examples) > described {
		action := func(x variant.Example) string { return cmp.Or(x.Action, "the initial states") }
		texts = append(texts, "The edit also changes "+enumerated(display.Convert(examples[described:], action))+".")
	}
	switch {
	case f.Kind == variant.Incomparable:
		texts = append(texts, "mcheck could not compare the steps with those of the original: "+period(f.Reason))
	case f.Counts != nil:
		texts = append(texts, fmt.Sprintf("The variant reaches %s and the original %s, but mcheck has not found the "+
			"step that differs.", display.Count(f.Counts.Copy, "state"), display.Count(f.Counts.Original, "state")))
	}
	if f.NewFields != nil {
		texts = append(texts, "The edit adds "+enumerated(f.NewFields)+" to the state.")
	}
	if f.Redefined != nil {
		texts = append(texts, "The edit changes the meaning of "+enumerated(f.Redefined)+
			", and perhaps of other properties that share code with the rules.")
	}
	if edit.Twins != nil && !edit.Unedited {
		texts = append(texts, "The edit was not made in "+enumerated(edit.Twins)+
			", which another form of the protocol uses.")
	}
	if texts == nil {
		return nil
	}
	return []doc.Block{labelled("What is new.", strings.Join(texts, " "))}
}

// tellingExamples returns one example for each changed action, with the added steps first.
func tellingExamples(f *variant.Effect) (chosen []variant.Example) {
	if f.Alias != nil && !f.Seen() {
		return []variant.Example{*f.Alias}
	}
	for _, kind := range []variant.Kind{variant.Adds, variant.Removes} {
		for _, x := range f.Examples {
			sameAction := func(other variant.Example) bool { return other.Action == x.Action }
			if x.Kind == kind && !slices.ContainsFunc(chosen, sameAction) {
				chosen = append(chosen, x)
			}
		}
	}
	return chosen
}

// reservations divides those of the verdict between the answers on safety and on progress. It leaves out the ones that
// an answer states in its own words. A kind that it does not know counts against safety, so none is lost.
func (p answerPage) reservations() (safety, progress reservation.List) {
	for _, x := range display.Reservations(p.run) {
		switch x.Kind {
		case reservation.ProofNeedsRepair, reservation.ProgressUndecided, reservation.EditBlocks,
			reservation.ProgressUnchecked, reservation.OnlySafety:
		case reservation.LivelockBeyondBounds:
			progress = append(progress, x)
		default:
			safety = append(safety, x)
		}
	}
	return safety, progress
}

// safety gives the first answer, with the guarantees that were checked.
func (p answerPage) safety() []doc.Block {
	size := display.ConstantsInWords(p.subject.Entry, p.subject.Constants, display.Run{})
	lead := "No violation was found" + size + "."
	doubts, _ := p.reservations()
	switch {
	case doubts == nil && p.found.Answer == inherit.Proved:
		lead = "Yes. No search found a violation" + size + ", and a solver covers the other sizes."
	case doubts != nil:
		lead = "No violation was found" + size + display.But(", ", doubts) + "."
		if doubts.Has(reservation.NoProperty) {
			lead = "That is undecided, because no property was checked" + display.But(", ", doubts) + "."
		}
	case p.answers != nil && p.answers.Safety.Outcome != search.Yes:
		lead = "No violation was found" + size + ", but safety is " + period(p.answers.Safety.Text(p.where))
	}
	searched := "mcheck searched all " + display.Count(p.run.Result.Distinct, "distinct state") + " of the variant"
	if n := len(p.run.Result.Ledger.From); n > 0 {
		searched += " after " + display.Count(uint64(n), "given step")
	}
	if f := p.found.Edit.Effect; f.Kind == variant.Adds {
		searched += ", including those that the new steps lead to"
	}
	guarantees := p.guarantees()
	if guarantees == nil {
		return append([]doc.Block{paragraph(isItSafe, lead, p.sameRuns(), searched+".")}, p.otherSizes()...)
	}
	return append([]doc.Block{
		paragraph(isItSafe, lead, p.sameRuns(), searched+", and no run breaks these guarantees:"), doc.Bullets(guarantees),
	}, p.otherSizes()...)
}

// otherSizes says how far the other searches for safety have gone.
func (p answerPage) otherSizes() []doc.Block {
	searched := display.SearchedOf(p.run)
	finished, cutOff := searched.Count()
	if finished+cutOff < 2 || p.found.Answer == inherit.Proved {
		return nil
	}
	text := "In all, mcheck searched " + display.Count(finished, "size") + " completely" + searched.Largest() + "."
	if cutOff > 0 {
		text += " It cut off the search of " + display.Count(cutOff, "larger size") + "."
	}
	return []doc.Block{sentence("%s The edit may still be unsafe at any size that was not searched completely.", text)}
}

// sameRuns gives the reason why an edit is safe that needs no step of its own. It is empty for any other edit.
func (p answerPage) sameRuns() string {
	f := p.found.Edit.Effect
	compared := "in every state"
	if !f.Exhaustive {
		compared = "in a sample of " + display.Count(uint64(f.States), "state")
	}
	switch {
	case f.Redefined != nil || f.Counts != nil || f.Kind == variant.Adds || f.Kind == variant.Incomparable:
		return ""
	case f.NewFields != nil:
		return "Apart from the new fields, the variant does nothing that the original cannot do " + compared + "."
	case f.Kind == variant.Removes:
		return capital(compared) + ", the edit only removes steps, and a protocol that can do less has no new way to " +
			"break a guarantee."
	case f.Alias != nil:
		return "The new step leads to no new state: " + compared + ", the original can get the same result by " +
			"another step, such as one in which " + f.Alias.Sentence + "."
	}
	return ""
}

// progress gives the second answer.
func (p answerPage) progress() doc.Block {
	_, doubts := p.reservations()
	live := p.found.Live
	if p.answers != nil {
		live = p.answers.Progress.At
	}
	switch {
	case p.found.Blocks != nil:
		return paragraph(doesItProgress, "No.", p.found.Blocking())
	case p.answers != nil && p.answers.Progress.Outcome != search.Yes:
		return paragraph(doesItProgress, capital(period(p.answers.Progress.Text(p.where))))
	case live == nil || display.Reservations(p.run).Has(reservation.ProgressUndecided):
		return paragraph(doesItProgress, "That is undecided, because no search has settled it for this report.")
	}
	e := p.subject.Entry
	premises := search.PremisesOf(e, *live)
	conditions := append(slices.Clone(premises.Assumes), "no step of the protocol is postponed forever")
	namedBySize := e.Liveness.Stops(live.Values) && !maps.Equal(live.Values, p.subject.Constants.Values)
	if premises.Failures != "" && !namedBySize {
		conditions = slices.Insert(conditions, 0, premises.Failures)
	}
	return paragraph(doesItProgress, "Yes, "+p.where(*live)+display.But(", ", doubts)+".",
		"mcheck searched for a run that gets stuck or loops forever without reaching its goal, and found none"+
			p.goals(*live)+".",
		"This assumes "+enumerated(display.Convert(conditions, func(c string) string { return "that " + c }))+".")
}

// goals continues a sentence with what the temporal properties that hold at a size say.
func (p answerPage) goals(at catalog.Constants) string {
	names := p.found.Temporal
	if names == nil {
		names = display.HeldTemporal(p.run)
	}
	texts := inWordsAndName(display.Statements(p.subject.Entry, at, names))
	if texts == nil {
		return ""
	}
	return ": " + strings.Join(texts, ", and ")
}

// proof gives the third answer.
func (p answerPage) proof() doc.Block {
	return paragraph(doesProofApply, p.stateOfProof(), strings.TrimSpace(p.found.Additions()))
}

func (p answerPage) stateOfProof() string {
	const otherSizes = " Other sizes still need an argument."
	e, found := p.subject.Entry, p.found
	switch {
	case found.Answer == inherit.Proved:
		return p.solverAnswer()
	case found.Answer == inherit.ProofBreaks && found.Broken.Mapping:
		return "No, it needs repair. The proof matches each step with a step of a simpler model (" +
			found.Broken.Property + "), and that fails for the variant " + p.where(found.Broken.Constants) + "." + otherSizes
	case found.Answer == inherit.ProofBreaks:
		return "No, it needs repair. " + capital(period(found.Broken.Sentence())) + " Only the proof relies on that " +
			"statement, so its failure does not show that the variant is unsafe." + otherSizes
	case p.answers != nil && p.answers.Proof.Outcome == search.No:
		return "No, it " + period(p.answers.Proof.Text(p.where)) + otherSizes
	case e.Proof == nil:
		return "The model has no written proof." + otherSizes
	case !inherit.Applies(e):
		return "The author has written another proof, which follows. mcheck tests its statements, not its reasoning."
	case variant.Unedited(e):
		return "Yes, because the rules are those of the original."
	case found.Answer == inherit.OnlyRemoves:
		return "Yes for safety, if the edit adds no step at any size, because every run of the variant is then a run " +
			"that the proof covers. mcheck found no added step in samples of sizes with " +
			inherit.Extent(e, found.RemovedAt()) + ". For other sizes, that must be read from the changed lines."
	case found.Answer == inherit.LemmasHold:
		return p.testedLemmas()
	case found.SameResults():
		return "mcheck has not tested its lemmas, because it found no step with a new result to test them on. They carry " +
			"over to other sizes if the original can match the new step there too, which still needs an argument."
	}
	return "That is undecided, because " + p.whyUntested() + "." + otherSizes
}

// solverAnswer is the third answer if a solver has proved the variant's specification.
func (p answerPage) solverAnswer() string {
	var names []string
	lead, scopes := "Yes.", ""
	for _, r := range p.solvedVariant() {
		names = including(names, slices.Concat(r.Properties, r.ActionProperties)...)
		if r.Scope != "" {
			scopes += " " + r.Module + " covers " + period(r.Scope)
		}
		if r.Repair != nil {
			lead = "Yes, after mcheck has repaired its lemmas."
		}
	}
	return lead + " An SMT solver proves " + strings.Join(names, ", ") + " by induction, for the variant's TLA+ " +
		"specification." + scopes + " " + strings.Join(p.granted().Findings(), " ")
}

// testedLemmas is the third answer if no tested statement of the original's proof is false.
func (p answerPage) testedLemmas() string {
	tested := 0
	for _, c := range p.found.Claims {
		if c.Holding != nil {
			tested++
		}
	}
	lead, whose := "Yes, as far as mcheck can test it.", ""
	if names := p.found.Redefined(); names != nil {
		lead = "Only if " + enumerated(names) + ", whose meaning the edit changes, can still serve in it."
	}
	if len(variant.Of(p.subject.Entry).In(variant.Proof)) > 0 {
		whose = ", with the author's changes,"
	}
	share, others := "each", ""
	if tested < len(p.found.Claims) {
		share = strconv.Itoa(tested)
		others = " The rest are about versions of the protocol that the edit was not seen to change, or have no test " +
			"for a variant."
	}
	return fmt.Sprintf("%s mcheck tested statements from %s of the proof's %d lemmas and theorems%s, and all are true "+
		"of the variant. The tests used %s.%s mcheck does not check the reasoning, so the proof covers other "+
		"sizes only if that reasoning does not rely on the changed lines, and covers any added step.",
		lead, share, len(p.found.Claims), whose, p.found.Largest(p.found.TestedAt()), others)
}

// whyUntested says in a clause why the checks of the original's proof have given no answer.
func (p answerPage) whyUntested() string {
	checked := p.checked()
	switch {
	case p.found.Stopped != "":
		return "the checks were stopped early"
	case checked == nil:
		return "the checks of its lemmas were not run for this report"
	case len(checked.Defects) > 0:
		return "the written proof has a defect: " + checked.Defects[0]
	case len(checked.Rows) == 0:
		return "mcheck found no changed step at the sizes at which it tests the lemmas"
	case slices.ContainsFunc(checked.Rows, func(r proof.Row) bool { return r.Verdict == proof.Incomplete }):
		return "some tests of its lemmas did not finish (`report --proof all` sets no limit on states)"
	}
	return "not all of its lemmas were tested"
}

// assumptions states what the answers take for granted, and what they do not cover.
func (p answerPage) assumptions(edit *display.Edit) []doc.Block {
	blocks := p.limitsOfClaims()
	if len(edit.Abstracted) > 0 {
		blocks = append(blocks, labelled("Not modelled:", period(strings.Join(edit.Abstracted, "; "))))
	}
	if len(edit.Lacking) > 0 {
		blocks = append(blocks, labelled("Not checked:", enumerated(edit.Lacking)+", which only a newer copy has."))
	}
	if p.subject.Short { // otherwise the section about the search has them
		for _, note := range p.run.Result.Ledger.Notes.Texts() {
			blocks = append(blocks, labelled("Note:", period(note)))
		}
	}
	return blocks
}

// limitsOfClaims has the facts of the verdict's lines on what can still happen, the assumptions and the network.
func (p answerPage) limitsOfClaims() (blocks []doc.Block) {
	claims := display.ClaimsOf(p.run)
	if claims == nil {
		return nil
	}
	if len(claims.CanHappen) > 0 {
		blocks = append(blocks, labelled("Can still happen:", strings.Join(inWordsAndName(claims.CanHappen), "; ")+"."))
	}
	p.assumed = claims.Assumes
	texts := slices.Clone(claims.Assumes)
	if claims.Network != "" { // the answer on progress has assumed more of it
		texts = append(texts, "For safety, "+period(claims.Network))
	}
	if len(texts) > 0 { // the edit may be meant to lift one
		blocks = append(blocks, labelled("Assumptions.", "These come from the original model. "+strings.Join(texts, " ")))
	}
	return blocks
}

// warnings returns those of the searches for safety and for progress.
func (p answerPage) warnings() []string {
	all := slices.Clone(p.run.Result.Warnings)
	if live := display.ProgressOf(p.run); live != nil {
		all = including(all, live.Result.Warnings...)
	}
	return all
}

// guarantees says what each safety property that holds promises, apart from those that only support the others.
func (p answerPage) guarantees() []string {
	claims := display.ClaimsOf(display.WithoutProgress(p.run))
	if claims == nil {
		return nil
	}
	isTemporal := func(s display.Statement) bool { return slices.Contains(display.HeldTemporal(p.run), s.Name) }
	return inWordsAndName(slices.DeleteFunc(claims.Shown, isTemporal))
}

// inWordsAndName returns what each property says, followed by its name.
func inWordsAndName(properties []display.Statement) (texts []string) {
	for _, s := range properties {
		if s.Text == "" {
			texts = append(texts, s.Name+" holds")
		} else {
			texts = append(texts, s.Text+" ("+s.Name+")")
		}
	}
	return texts
}
