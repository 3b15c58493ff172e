package search

// This file keeps the account of the sizes at which the safety of an edit was searched.

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Searched lists sizes, each once, in the order of their first searches. Each is Held, Unfinished or Excluded.
type Searched []*Size

// record adds a search, if it says something about the promises of an edit.
func (q *inquiry) record(e *catalog.Entry, r *Result) {
	if r.Result == nil || !isEdit(e, r.Constants) || InProgressForm(e, r.Constants) || len(r.Options.From) > 0 {
		return
	}
	switch s := &q.searched; {
	case !r.checksSafety():
	case LacksEdit(e, r.Constants) != "":
		q.lacking = append(q.lacking, r.Constants)
	case r.Verdict == explorer.Holds:
		s.note(&Size{Constants: r.Constants, Status: Held, States: r.Distinct})
	case r.Verdict == explorer.Incomplete && r.Options.MaxStates > 0 && r.Distinct >= r.Options.MaxStates:
		s.note(&Size{Constants: r.Constants, Status: Unfinished, States: r.Options.MaxStates})
	}
}

// note adds a size, or replaces an entry that says less about it.
func (s *Searched) note(size *Size) {
	k := slices.IndexFunc(*s, func(o *Size) bool { return maps.Equal(o.Constants.Values, size.Constants.Values) })
	if k < 0 {
		*s = append(*s, size)
	} else if was := (*s)[k]; was.Status == Unfinished && (size.Status != Unfinished || size.States > was.States) {
		(*s)[k] = size
	}
}

// With returns the sizes of both lists.
func (s Searched) With(other Searched) Searched {
	all := slices.Clone(s)
	for _, size := range other {
		all.note(size)
	}
	return all
}

// Covers reports whether a finished search had all runs of a size. That is so if they differ only in larger bounds.
func (s Searched) Covers(e *catalog.Entry, at catalog.Constants) bool {
	return slices.ContainsFunc(s, func(done *Size) bool {
		lacksRuns := func(p catalog.Param) bool {
			ours, theirs := at.Int(p.Name), done.Constants.Int(p.Name)
			return ours > theirs || ours < theirs && !p.Bound
		}
		return done.Status == Held && !slices.ContainsFunc(e.Params, lacksRuns)
	})
}

// largestLike returns the size with the most states among the smaller ones that hold with the failures of at, or nil.
func (s Searched) largestLike(e *catalog.Entry, at catalog.Constants) (largest *catalog.Constants) {
	var most uint64
	for _, size := range s {
		sameCluster := size.Constants.Values[variant.Nodes(e)] == at.Values[variant.Nodes(e)]
		isAlike := sameCluster && sameFailures(e, size.Constants, at) && adequacy.Within(e, size.Constants, at)
		if size.Status == Held && isAlike && size.States > most {
			largest, most = &size.Constants, size.States
		}
	}
	return largest
}
