package report

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/internal/show/pdf"
)

// answer composes the report of a question: what was asked and assumed, the answer, and the run that shows it.
func (d *document) answer(ctx context.Context, q *display.Posed) {
	short, why := display.Answer(d.run)
	scoped, proved := display.ScopedAnswer(d.run), display.ProofOf(d.run)
	if o := display.OutlookOf(d.run); o != nil {
		d.outlook(ctx, q, o)
		d.Subtitle = "Model: " + d.modelTitle()
		d.entitleAnswer(q, scoped)
		return
	}
	if proved != nil {
		var claim string
		scoped, claim = q.Proved()
		summary, grounds := d.grounds(q, proved)
		d.add("question", "Question and answer", d.asked(q, scoped, claim+". "+summary)...)
		d.add("why", "Why", grounds...)
		checked := doc.Para(doc.Styled(doc.Proved, "Proof:"), doc.Plain(" "+why+". No tool checks the words above."))
		d.add("checked", "What was checked", slices.Insert(d.qualifications(q), 0, doc.Block(checked))...)
	} else {
		d.add("question", "Question and answer",
			slices.Concat(d.asked(q, short, why), d.network(ctx), d.qualifications(q))...)
	}
	v := d.violation
	if v != nil && v.Kind != explorer.Reached && q.Story == nil {
		d.counterexample(ctx)
	} else {
		if q.LaterCut != nil {
			d.laterPartition(q)
		}
		if q.Story != nil {
			d.replayedStory(q)
		} else if v != nil {
			d.way(v)
		}
		if q.Other != nil && q.LaterCut == nil {
			d.add("why", "Another past", d.spaceTime(q.Other, figure.Blame(d.run, q.Other), capital(period(q.OtherPast())))...)
		}
		d.add("simplified", "What the model leaves out", d.simplifications(q)...)
		d.conclude("again", d.verdict())
		if proved != nil {
			d.detail("proof", "What the solver proved", derivation(proved)...)
		} else if d.run.Result.Solution == nil {
			if q.Story == nil { // these have the model's names
				d.traces(ctx)
			}
			d.detail("ledger", "Scope and assumptions", d.ledger())
		}
	}
	isOnlyReason := display.Universal(d.run) && d.writtenReasons().HasTopics() // so even a short report needs it
	if proved == nil && q.Story == nil && (!d.subject.Short || isOnlyReason) {
		d.insertRules(q)
	}
	d.Subtitle = "Model: " + d.modelTitle()
	if b := d.run.Result.Basis; b != nil && b.Sizes != nil && !b.Depends() { // the title may have larger constants
		d.Subtitle = "First searched: " + d.modelTitle()
	}
	if proved != nil { // the constants of the search do not limit the answer
		d.Subtitle = "Proved with an SMT solver"
	}
	d.entitleAnswer(q, scoped)
}

// entitleAnswer makes the answer the title. If that is too long, a shorter form is, and the subtitle has it in full.
func (d *document) entitleAnswer(q *display.Posed, scoped string) {
	const mostLines = 3
	subject := cmp.Or(d.subject.Entry.Title, d.subject.Entry.Name)
	if d.run.Bug != "" { // otherwise the title would blame the protocol itself
		subject += " with a bug"
	}
	title := func(asks, answer string) string {
		if display.IsUnrefuted(d.run) && asks != "" { // "No violation was found" would read as a "no"
			answer = "yes, as far as checked: " + answer
		}
		return subject + ": " + asks + capital(answer)
	}
	asks := "can this happen? "
	switch {
	case q.Replayed(), q.Asks() == nil, q.LaterCut != nil: // the answer is clear without the question
		asks = ""
	case q.NamedProperties() != "":
		asks = "does it satisfy " + q.NamedProperties() + "? "
	case len(q.Question.Invariants) > 0:
		asks = "is this true? "
	}
	d.Title = title(asks, scoped)
	if q.Commits != nil && len(q.Question.Reach)+len(q.Question.Invariants) == 0 { // "Yes" would answer them all
		d.Title = subject + ": these logs can occur; who can win, and what can be committed"
	}
	if strings.TrimSpace(d.subject.Title) != "" {
		d.Title, d.Subtitle = d.subject.Title, d.Title+". "+d.Subtitle
	} else if pdf.TitleLines(d.Title) > mostLines {
		d.Subtitle = capital(period(scoped)) + " " + d.Subtitle
		for _, shorter := range display.ShorterAnswers(d.run) {
			if d.Title = title(asks, shorter); pdf.TitleLines(d.Title) <= mostLines {
				break
			}
		}
	}
}

// insertRules puts the rules for the variables of a question, and the arguments about them, after the run that answers
// it, or else after the answer.
func (d *document) insertRules(q *display.Posed) {
	sections := slices.DeleteFunc([]doc.Section{
		{ID: "rules", Title: rulesTitle, Blocks: d.rules(q)},
		{ID: "argued", Title: "What follows from the rules (argued, not proved)", Blocks: d.arguments(q)},
	}, func(s doc.Section) bool { return s.Blocks == nil })
	after := max(0, slices.IndexFunc(d.Sections, func(s doc.Section) bool { return s.ID == "why" }))
	d.Sections = slices.Insert(d.Sections, after+1, sections...)
}

const rulesTitle = "The rules for the variables of the question"

// valuer is the model of a question about a Go model.
type valuer interface {
	Values(*explorer.Behaviour) (string, error)
	OfSteps(property string) bool
}

// decidingValues states the values that answer the question at the end of a run, or returns "".
func (d *document) decidingValues(v *explorer.Behaviour) string {
	q := display.QuestionOf(d.run)
	if q == nil || !v.Asked || q.Question.Occurs() {
		return ""
	}
	model, err := search.Make(d.subject.Entry, d.subject.Constants)
	d.check(err)
	questioned, _ := model.(entries.Questioned)
	m, ok := questioned.Checkable.(valuer)
	if !ok {
		return ""
	}
	values, err := m.Values(v)
	if err != nil || values == "" { // the property's own message is still true
		return ""
	}
	values = enumerated(strings.Split(values, "\n"))
	text := "at the end, " + values
	if m.OfSteps(v.Property) {
		text = "in the last step, " + values + " (with a prime: after it; without: before it)"
	}
	if v.Kind == explorer.Reached {
		return text + ". That is what the question asks for"
	}
	return text + ". So the claim is false"
}

// modelTitle names the model and its constants, except options that are off: "proposers = 0" would mislead.
func (d *document) modelTitle() string {
	off := map[string]bool{}
	for _, p := range d.subject.Entry.Params {
		isOption := p.Default == 0 && p.Choices == nil && p.Counts == ""
		off[p.Name] = isOption && d.subject.Constants.Values[p.Name] == 0
	}
	run := d.run
	run.Constants = slices.DeleteFunc(slices.Clone(run.Constants), func(c display.Constant) bool { return off[c.Name] })
	return run.Title()
}

// asked states the question, its assumptions and the answer.
func (d *document) asked(q *display.Posed, short, why string) (blocks []doc.Block) {
	state := func(label string, parts []display.Caveat) {
		text := doc.Styled(doc.Bold, label)
		for _, p := range parts {
			text = append(text, doc.Span{Text: " " + capital(p.Label)})
			if p.Text != "" {
				text = append(text, doc.Span{Text: " "}, doc.Span{Text: p.Text, Style: doc.Mono})
			}
			if !strings.HasSuffix(p.Label, "?") {
				text = append(text, doc.Span{Text: "."})
			}
		}
		if parts != nil {
			blocks = append(blocks, doc.Para(text))
		}
	}
	state("Question.", q.Asks())
	if q.Question.Progress {
		blocks = append(blocks, labelled("Question.", "Is progress certain under the partition?"))
	}
	if q.Story == nil && q.Reading() != q.Situation { // a story has a section for this
		blocks = append(blocks, labelled("Read:", period(q.Reading())))
	}
	for _, def := range q.Terms {
		blocks = append(blocks, doc.Para(doc.WithCode("`"+def.Head+"` means: "+period(def.Doc))))
	}
	state("Assumptions.", q.Assumes())
	if bug := d.bug(); bug.Name != "" {
		blocks = append(blocks, labelled("Changed rule.", capital(period(cmp.Or(bug.Doc, bug.Name)))))
	}
	if q.AnsweredByOutcome() {
		return append(blocks, labelled("Answer.", capital(short)+", and this follows from it:"), doc.Bullets(q.Outcome()))
	}
	blocks = append(blocks, labelled("Answer.", capital(short)+": "+period(why)))
	if why := display.PartitionCause(d.run, nil); why != "" {
		blocks = append(blocks, labelled("Why.", why))
	}
	if len(q.Outcome()) > 0 {
		blocks = append(blocks, labelled(capital(q.FindingsLabel())+":", ""), doc.Bullets(q.Outcome()))
	}
	if q.Commits != nil {
		blocks = append(blocks, labelled("Commitment:", ""), doc.Bullets(q.Commits))
	}
	return blocks
}

// qualifications states what else a reader needs to understand the answer.
func (d *document) qualifications(q *display.Posed) (blocks []doc.Block) {
	if display.Universal(d.run) && q.Concerned != nil {
		blocks = append(blocks, d.departures(q.Concerned))
	} else if q.Added != nil {
		blocks = append(blocks, d.departures(q.Added))
	}
	for _, c := range display.Qualifications(d.run) {
		blocks = append(blocks, labelled(capital(c.Label)+":", period(c.Text)))
	}
	if q.Start != nil {
		const width = 400
		blocks = append(blocks, d.drawn("assumed", "The starting state.", figure.State([]explorer.Step{*q.Start}, width))...)
	}
	if q.Remark != "" {
		blocks = append(blocks, sentence("%s", q.Remark))
	}
	return blocks
}

// declaredSimplifications returns those of the model at the report's constants.
func (d *document) declaredSimplifications() []catalog.Simplification {
	return entries.Simplifications(d.subject.Entry, d.subject.Constants)
}

// simplifications lists those that do not stand beside the answer, if it is a claim about all runs of the model.
func (d *document) simplifications(q *display.Posed) []doc.Block {
	var texts []string
	for _, s := range d.declaredSimplifications() {
		if !slices.Contains(q.Concerned, s.Text) {
			texts = append(texts, s.Text)
		}
	}
	if texts == nil || !display.Universal(d.run) {
		return nil
	}
	if d.subject.Constants.Bug != "" {
		return []doc.Block{d.departures(texts)}
	}
	return []doc.Block{sentence("%s", sentences(texts))}
}

func sentences(texts []string) string { return strings.Join(display.Convert(texts, period), " ") }

// way tells and draws the run that reaches the goal.
func (d *document) way(v *explorer.Behaviour) {
	const mostDrawn = 60 // steps of a solution; its phases tell a longer one better
	o := figure.Blame(d.run, v)
	var blocks []doc.Block
	solution := d.run.Result.Solution
	o.Narrated = solution == nil
	states := d.panels(v, o)
	if solution != nil {
		for _, p := range solution.Phases {
			blocks = append(blocks, labelled(capital(p.Name)+".", p.Says))
		}
	} else {
		shown := pictured{Ordered: lesson.Ordered{Run: d.run, Behaviour: v}, options: o, values: d.decidingValues(v)}
		blocks = shown.narrative(states != nil)
	}
	d.add("why", "How it can happen", slices.Concat(blocks, states)...)
	if solution != nil && (len(v.Trace) > mostDrawn || d.subject.Short) {
		return
	}
	if diagram := d.spaceTime(v, o, "Each node has a line."); diagram != nil {
		d.add("messages", "The run, step by step", diagram...)
		d.Sections[len(d.Sections)-1].Detail = d.subject.Short && states != nil
	}
}
