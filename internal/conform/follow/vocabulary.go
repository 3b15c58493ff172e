package follow

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
)

// vocabulary is a compiled catalog.Consensus. Its zero value recognises nothing.
type vocabulary struct {
	catalog.Consensus
	relevant, voting, snapshots  expression
	checkedEvents, victoryEvents expression
	unread                       []hint
	keys                         map[string]string // by their folded spelling
}

type hint struct {
	records       string
	match, unless expression
}

// newVocabulary compiles the vocabulary of a model's logs, which may be nil.
func newVocabulary(log *catalog.Log) (*vocabulary, error) {
	if log == nil || log.Consensus == nil {
		return &vocabulary{}, nil
	}
	var failure error
	allowance := maxExpandedSize
	parse := func(text string) (e expression) {
		if text != "" && failure == nil {
			e, failure = compile(text, &allowance)
		}
		return e
	}
	c := log.Consensus
	v := &vocabulary{
		Consensus: *c, relevant: parse(c.Relevant), voting: parse(c.Voting), snapshots: parse(c.Snapshots),
		checkedEvents: parse(c.CheckedEvents), victoryEvents: parse(c.VictoryEvents), keys: map[string]string{},
	}
	for _, h := range c.Unread {
		v.unread = append(v.unread, hint{h.Records, parse(h.Match), parse(h.Unless)})
	}
	for _, name := range slices.Concat([]string{"event", "node"}, c.Fields, c.Variables) {
		v.keys[fold(name)] = name
	}
	if failure != nil {
		return nil, fmt.Errorf("the model's description of its logs: %w", failure)
	}
	return v, nil
}

// mayRecord returns what an unread line may record that the audit would check, or "".
func (v *vocabulary) mayRecord(s subject) string {
	for _, h := range v.unread {
		if h.match.matches(s) && !h.unless.matches(s) {
			return h.records
		}
	}
	return ""
}

// action returns the action whose steps a kind of statement records, or "".
func (v *vocabulary) action(kind string) string {
	return map[string]string{statesCandidate: v.Candidacy, statesVote: v.Vote, statesLeader: v.Victory}[kind]
}
