package report

// This file verifies the answer to whether a situation, such as Raft's given logs, can occur.

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
)

// findings compares what two questions conclude from a situation. These sentences are the only record of that, so
// rewording them needs a new asking.Method. The releases that stored no method stored no findings either.
func (d *comparison) findings(claimed, found any) {
	recorded := at(claimed, "method") != nil || at(claimed, "findings") != nil
	if recorded && at(claimed, "situation") != nil {
		d.fields("result.question", claimed, found, "findings", "commits")
	}
}

// searchedForSituation reports whether an earlier release answered by a search because its planner failed. Today's
// planner may succeed, which would give other counts.
func (c *claim) searchedForSituation(q asking.Question) bool {
	planned := at(c.result, "question", "phases") != nil || at(c.result, "question", "impossible") != nil
	return q.Method == asking.Assigned && q.Occurs() && !planned
}

// withoutPlanner returns an entry that leaves its situations to the search.
func withoutPlanner(e *catalog.Entry) *catalog.Entry {
	if e.Questions == nil || e.Questions.Notation == nil {
		return e
	}
	entry, questions, notation := *e, *e.Questions, *e.Questions.Notation
	notation.Read = func(text string, given map[string]int, assumed bool) (*catalog.Situation, error) {
		s, err := e.Questions.Notation.Read(text, given, assumed)
		if err != nil {
			return nil, err
		}
		unsolved := *s
		unsolved.Solve = nil
		return &unsolved, nil
	}
	questions.Notation = &notation
	entry.Questions = &questions
	return &entry
}
