package play

// This file says how a possible story ends.

import (
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/exercise/partition"
)

// resultTeller is a state that says what a run has produced, such as a snapshot.
type resultTeller interface{ StoryResults() []string }

// addResults reports the results that all ways of a possible story share.
func (a *Account) addResults(s *stage, declared catalog.Stories) {
	o := &a.Outcome
	o.Findings = append(o.Findings, a.shared(func(way int) []string {
		if teller, ok := reflect.NewAt(s.model.State, a.Ends[way]).Interface().(resultTeller); ok {
			return teller.StoryResults()
		}
		return nil
	})...)
	if declared.Outcome != nil {
		a.Results = a.shared(func(way int) []string { return declared.Outcome(s.constants, a.moments(s, way)) })
	}
}

// shared returns the sentences that are told of every way, in the story's names.
func (a *Account) shared(tell func(way int) []string) []string {
	sentences := slices.Clone(tell(0))
	for way := 1; way < len(a.Traces) && len(sentences) > 0; way++ {
		told := tell(way)
		sentences = filter(sentences, func(sentence string) bool { return slices.Contains(told, sentence) })
	}
	for k, sentence := range sentences {
		sentences[k] = a.Script.ToUser(sentence)
	}
	return sentences
}

func (a *Account) moments(s *stage, way int) (all []catalog.Moment) {
	var cut partition.Partition
	in := s.machine.NewInterpreter()
	for k, e := range a.Outcome.Ways[way] {
		if e.Cut != nil {
			cut = *e.Cut
		}
		state := reflect.NewAt(s.model.State, in.Decode([]byte(e.After.Key())))
		step := a.Traces[way][k]
		moment := catalog.Moment{State: state.Interface(), Sides: cut.Sides, Sentence: step.Sentence, Event: step.Event}
		moment.Received = step.Received
		if !cut.Whole() {
			moment.Broken = cut.Separates
		}
		if step.Picture != nil {
			moment.Picture = *step.Picture
		}
		all = append(all, moment)
	}
	return all
}

// conventions records which of the rules for what a story leaves unsaid a run has needed.
type conventions struct {
	prompt           []string // the actions
	sends, broadcast bool
}

// conventions states those that some run has needed.
func (p *player) conventions(runs []run) (notes []string) {
	add := func(applies bool, text string) {
		if applies && text != "" {
			notes = append(notes, text)
		}
	}
	prompt := filter(p.declared.Prompt, func(action string) bool {
		return slices.ContainsFunc(runs, func(r run) bool { return slices.Contains(r.needed.prompt, action) })
	})
	sends := p.declared.Sends != nil && slices.ContainsFunc(runs, func(r run) bool { return r.needed.sends })
	add(len(prompt) > 0, "a node takes these steps as soon as it can: "+strings.Join(prompt, ", "))
	add(sends, "a request is sent just before it arrives")
	add(slices.ContainsFunc(runs, func(r run) bool { return r.needed.broadcast }),
		"the same request to several nodes is sent to all at once")
	switch {
	case p.declared.Sends != nil:
		add(sends, p.declared.Convention)
	case p.declared.Cumulative != "":
		add(slices.ContainsFunc(p.cues, cue.isArrow), p.declared.Convention)
	default:
		add(true, p.declared.Convention)
	}
	return notes
}
