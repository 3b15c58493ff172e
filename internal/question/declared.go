package question

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
)

// inheriting returns a copy's entry with the declarations that only its original has, because an earlier release wrote
// the copy. It leaves out those that run the original's code.
func inheriting(e *catalog.Entry) *catalog.Entry {
	declares := func(p catalog.Param) bool { return p.Bound || p.Counts != "" }
	if e.Original == nil || slices.ContainsFunc(e.Params, declares) {
		return e
	}
	out := *e
	out.Params, out.Simplifications = slices.Clone(e.Params), e.Original.Simplifications
	for _, theirs := range e.Original.Params {
		if k := slices.IndexFunc(e.Params, func(p catalog.Param) bool { return p.Name == theirs.Name }); k >= 0 {
			out.Params[k].Bound, out.Params[k].Counts = theirs.Bound, theirs.Counts
		}
	}
	if theirs := e.Original.Questions; theirs != nil {
		out.Questions = new(*cmp.Or(e.Questions, &catalog.Questions{}))
		out.Questions.Unimplied, out.Questions.Rounds = theirs.Unimplied, theirs.Rounds
		out.Questions.Stories = theirs.Stories
	}
	return &out
}

// attributed returns the simplifications of an entry. Those of a copy describe its original, which an edit may change.
func attributed(e *catalog.Entry) []catalog.Simplification {
	if e.Original == nil {
		return e.Simplifications
	}
	all := slices.Clone(e.Simplifications)
	for k := range all {
		all[k].Text = "In the original: " + all[k].Text
	}
	return all
}

// recording returns the entry whose models write the history and the senders that a question reads.
func recording(e *catalog.Entry, q asking.Question) *catalog.Entry {
	e = breakingLinks(withSenders(e, q), q)
	if q.Method == asking.Assigned || e.Questions == nil || e.Questions.History == nil {
		return e
	}
	v := vocabulary{help: *e.Questions}
	text := strings.Join(slices.Concat(q.Reach, q.Invariants, q.Given), " ")
	names := identifier.FindAllString(v.definitionsFor(text)+text, -1)
	history := e.Questions.History
	if !slices.ContainsFunc(history.Variables, func(name string) bool { return slices.Contains(names, name) }) {
		return e
	}
	out := *e
	out.New, out.Correct = history.New, nil
	out.Questions = new(*e.Questions)
	if implied := e.Questions.Implied; implied != nil {
		out.Questions.Implied = func(c catalog.Constants) []string { return slices.Concat(implied(c), history.Implied) }
	}
	return &out
}

// originalOf returns the original of a copy, with the copy's definitions, so that it understands the same questions.
func originalOf(e *catalog.Entry) *catalog.Entry {
	original := *e.Original.Stable()
	own := original.Questions
	original.Questions = e.Questions
	if own != nil && e.Questions != nil {
		original.Questions = new(*e.Questions)
		if e.Questions.History != nil {
			original.Questions.History = own.History
		}
		if e.Questions.Links != nil {
			original.Questions.Links = own.Links
		}
	}
	return &original
}
