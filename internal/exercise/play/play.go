// Package play replays a story on a model. It reads stories of arrows itself, and leaves rows to the model's reader.
package play

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/spec"
)

// Account is a story that has been replayed.
type Account struct {
	Title   string
	Ignored string // the prose that a headline must name
	// Stepless reports that the story only changes the network, so that its partition precedes the first step.
	Stepless bool
	Script   *story.Script
	Outcome  story.Outcome
	// Traces has the steps of each way, in the model's names. A refusal is a step without an action.
	Traces [][]explorer.Step
	Ends   []unsafe.Pointer // their last states
	Hidden []string         // the variables that are not worth showing
	// Results says what has happened, in the words of catalog.Stories.Outcome. Unlike findings, these sentences are never
	// compared with those of a stored report.
	Results []string
	// Stops reports that the nodes of Down take no step after the story either. That needs a spec.Network, in which every
	// step belongs to one node.
	Stops bool
	// Kept has the nodes that are down in the model's state at the end, and whose restart Script.Excluded forbids.
	Kept   []string
	Legend string // explains the values in the last state; it may be empty
	// Network is what the story's partitions cut. It is nil if there are none.
	Network *partition.Network

	doubtful bool // the story cannot happen, but speaks of a timeout that may be wrong
}

// Of returns the story of a model that answers a question, or nil.
func Of(model catalog.Checkable) *Account {
	questioned, _ := model.(entries.Questioned)
	if m, ok := questioned.Checkable.(interface{ Story() *Account }); ok {
		return m.Story()
	}
	return nil
}

// Replay replays the story of a question on the model of e at some constants.
func Replay(e *catalog.Entry, c catalog.Constants, model catalog.Checkable, q asking.Question) (*Account, error) {
	sheet, script, err := readRows(e, q, c.Values)
	if err != nil {
		return nil, err
	}
	s, err := newStage(model, c)
	if err != nil {
		return nil, err
	}
	if partition.In(q) {
		if s.network, err = s.networkFor(e, q); err != nil {
			return nil, err
		}
	} else if NeedsSenders(q) {
		if s.ends, err = partition.Ends(s.model); err != nil {
			return nil, err
		}
	}
	stories := declaredFor(e, c, q)
	if script == nil {
		start, err := situation(e, q, c.Values)
		if err != nil {
			return nil, err
		}
		if sheet, script, err = readArrows(q, s, stories, start); err != nil {
			return nil, err
		}
	}
	if err := partition.CheckSides(sheet, script.Nodes); err != nil {
		return nil, err
	}
	a := &Account{Title: sheet.Title, Stepless: len(sheet.Lines) == 0, Script: script, Hidden: s.hidden()}
	a.Stops, a.Network = s.model.Network != nil, s.network
	a.Ignored = sheet.Ignored(slices.Concat(script.Nodes, s.aliases())...)
	if a.Outcome, err = script.Play(s.initial); err != nil {
		return nil, cmp.Or(s.err, err)
	}
	in := s.machine.NewInterpreter()
	for _, way := range a.Outcome.Ways {
		a.Traces = append(a.Traces, traceOf(way))
		a.Ends = append(a.Ends, in.Decode([]byte(way.End().Key())))
	}
	a.addIgnored()
	a.addEnding(s, stories)
	if a.doubtful = s.doubtful; a.Outcome.Impossible == "" {
		a.addResults(s, stories)
		a.addLate(&player{stage: s, declared: stories})
	}
	if stories.Reasons != nil && (a.Outcome.Impossible == "" || isTextbook(q)) {
		a.Outcome.Reasons = a.shared(func(way int) []string { return stories.Reasons(c, a.moments(s, way)) })
	}
	if !isCorrect(e, c) {
		a.Outcome.Reasons = nil
	}
	a.addViolations()
	return a, s.err
}

func declared(e *catalog.Entry) catalog.Stories {
	if e.Questions == nil || e.Questions.Stories == nil {
		return catalog.Stories{}
	}
	return *e.Questions.Stories
}

func isTextbook(q asking.Question) bool { return q.Method >= asking.Textbook }

// isCorrect reports whether a model has the rules of its protocol, of which declared reasons speak.
func isCorrect(e *catalog.Entry, c catalog.Constants) bool { return c.Bug == "" && e.Original == nil }

// declaredFor returns the declarations that apply to a question. A stored one keeps the reading of its method.
func declaredFor(e *catalog.Entry, c catalog.Constants, q asking.Question) catalog.Stories {
	s := declared(e)
	if !isCorrect(e, c) {
		s.Obstacle, s.Reasons, s.IfLost = nil, nil, nil
	}
	if s.Arrivals == nil && e.Original != nil { // an earlier release wrote the copy
		s.Arrivals = declared(e.Original).Arrivals
	}
	if q.Method < asking.Literal {
		s.Outdated = nil
	}
	isPartial := func(c partition.Change) bool { return partition.MayBePartial(c.Text) }
	if partition.Outdated(e) && slices.ContainsFunc(partition.Changes(q), isPartial) {
		s.Outcome = nil // it would take a network without sides for a whole one
	}
	if !isTextbook(q) {
		s.Omitted, s.Synonyms, s.Implicit, s.Tallied, s.Done, s.StaysDown = nil, nil, nil, nil, nil, false
	}
	return s
}

// addIgnored adds to the skipped prose the lines that the replay has skipped.
func (a *Account) addIgnored() {
	quotes := filter(append([]string{a.Ignored}, a.Script.Ignored...), func(quote string) bool { return quote != "" })
	a.Ignored = text.Series(quotes, "and")
}

// addEnding records what depends on the last state alone.
func (a *Account) addEnding(s *stage, declared catalog.Stories) {
	end := a.Outcome.Ways[0].End().(*position)
	if declared.NeedsLegend == nil || declared.NeedsLegend(end.state()) {
		a.Legend = declared.Legend
	}
	var restarts []string
	a.Kept, restarts = keptDown(s, declared, end)
	a.Script.Excluded = append(a.Script.Excluded, restarts...)
}

// situation returns the one in which the story begins, or nil.
func situation(e *catalog.Entry, q asking.Question, given map[string]int) (*catalog.Situation, error) {
	if q.Situation == "" {
		return nil, nil
	}
	return e.Questions.Notation.Read(q.Situation, given, true)
}

// Sheet separates a story about e from its prose, and rejects a line of prose that holds a step. It needs no model, so
// it does not know steps without arguments.
func Sheet(e *catalog.Entry, q asking.Question) (*rowtext.Sheet, error) {
	reader, hasRows := declared(e).Rows.(*story.Reader)
	notation := arrowNotation(nil, isTextbook(q))
	if hasRows {
		notation = reader.Notation
		notation.Directs = partition.IsChange
	}
	sheet, err := rowtext.Read(q.Story, notation)
	if err != nil {
		return nil, err
	}
	for _, l := range sheet.Lines {
		if hasRows && l.Kind != rowtext.Row || !hasRows && (l.Kind == rowtext.Row || rowtext.IsHeading(l.Whole)) {
			return nil, sheet.Unreadable(l)
		}
	}
	if hasRows && isTextbook(q) {
		return sheet, checkRemarks(sheet, fmt.Sprintf("%q", reader.Example()))
	}
	return sheet, nil
}

// readRows returns nothing if the model's stories have arrows.
func readRows(e *catalog.Entry, q asking.Question, given map[string]int) (*rowtext.Sheet, *story.Script, error) {
	reader, ok := declared(e).Rows.(*story.Reader)
	if !ok {
		return nil, nil, nil
	}
	sheet, err := Sheet(e, q)
	if err != nil {
		return nil, nil, err
	}
	changes := partition.Changes(q)
	if err := partition.Check(changes, sheet); err != nil {
		return nil, nil, err
	}
	script, err := reader.Read(sheet, changes, slices.Concat(q.Reach, q.Invariants, q.Only, q.Never), given)
	return sheet, script, err
}

func traceOf(way story.Way) (trace []explorer.Step) {
	var tallied []spec.Envelope
	for _, e := range way {
		step := *e.After.(*position).step()
		if e.Tallied {
			tallied = append(tallied, *e.Refused)
		} else if tallied != nil { // a picture would draw their arrival twice
			step.Received = without(slices.Clone(step.Received), tallied)
		}
		if e.Refused != nil {
			step = explorer.Step{
				Node: e.Refused.To, Sentence: e.Sentence, Received: []spec.Envelope{*e.Refused},
				State: step.State, InFlight: step.InFlight, Picture: step.Picture,
			}
		}
		if e.Cut != nil {
			step = explorer.Step{Sentence: e.Cut.Sentence(), State: step.State, InFlight: step.InFlight, Picture: step.Picture}
		}
		if e.Idle != "" {
			step = explorer.Step{Node: e.Idle, State: step.State, InFlight: step.InFlight, Picture: step.Picture}
		}
		if e.Sentence != "" {
			step.Sentence, step.Event = e.Sentence, e.Kind
		}
		trace = append(trace, MarkDown(step, e.Down))
	}
	return trace
}

// addViolations reports the safety properties that the story breaks, as it may with a bug or an edit.
func (a *Account) addViolations() {
	o := &a.Outcome
	messages, ways := map[string]string{}, map[string]int{}
	for _, way := range o.Ways {
		violated := map[string]string{}
		for _, e := range slices.Backward(way) {
			maps.Copy(violated, e.After.(*position).place.Violated)
		}
		for name, message := range violated {
			messages[name] = cmp.Or(messages[name], message)
			ways[name]++
		}
	}
	for _, name := range slices.Sorted(maps.Keys(messages)) {
		verb := "violates"
		if ways[name] < len(o.Ways) {
			verb = "can violate"
		}
		o.Findings = append(o.Findings, fmt.Sprintf("the story %s %s: %s", verb, name, a.Script.ToUser(messages[name])))
		o.Facts[verb] = append(o.Facts[verb], name)
	}
}
