package report

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/display"
)

// plain returns a copy of a behaviour whose message suits a reader who knows neither Go nor temporal logic. The
// reference sections and the evidence keep the original.
func (d *document) plain(v *explorer.Behaviour) *explorer.Behaviour {
	shown := *v
	switch {
	case d.subject.Entry == nil: // the run of a lab has no model, and its own wording
	case tlafiles.Of(d.subject.Entry) != nil: // the reader knows TLA+, and Claim is only the comment on the definition
		if shown.Claim = ""; v.Kind == explorer.Deadlock {
			shown.Message = "no action is enabled"
		}
	case v.Kind == explorer.Deadlock && v.Hang == "":
		shown.Message = "no node can take a step"
	case v.Lasso != nil && !v.Lasso.Bounded && d.subject.Entry.Failures[v.Property] != "":
		shown.Message = d.subject.Entry.Failures[v.Property]
	case v.Kind == explorer.Liveness && v.Claim != "" && d.quotesFormula(v):
		shown.Message = v.Property + " is false for this run"
	case v.Kind == explorer.Liveness && display.IsOwn(d.subject.Entry):
		shown.Message = d.quotingPhrases(v.Message)
	}
	return &shown
}

// quotingPhrases quotes the names of predicates that have several words, where a message says when they are true.
func (d *document) quotingPhrases(message string) string {
	m, err := compile(d.subject.Entry, d.subject.Constants, "")
	if d.check(err); err != nil {
		return message
	}
	clauses := strings.Split(message, ", but ")
	for k, text := range clauses {
		for _, atom := range m.Atoms {
			rest, named := strings.CutPrefix(text, atom.Name)
			isSubject := named && (strings.HasPrefix(rest, " is true in ") || strings.HasPrefix(rest, " is never true"))
			if isSubject && strings.Contains(atom.Name, " ") {
				clauses[k] = "“" + atom.Name + "”" + rest
			}
		}
	}
	return strings.Join(clauses, ", but ")
}

// quotesFormula reports whether the message of a liveness violation contains the formula of its property.
func (d *document) quotesFormula(v *explorer.Behaviour) bool {
	m, err := compile(d.subject.Entry, d.subject.Constants, "")
	if d.check(err); err != nil {
		return false
	}
	return slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool {
		return p.Name == v.Property && p.Formula != nil && strings.Contains(v.Message, m.FormulaOf(p))
	})
}

// advice matches the end of a note, from the first clause that names a part of the Go API or addresses the
// author of the model.
var advice = regexp.MustCompile(`[.;] [^.;]*(?:\b(?:Model|spec)\.[A-Z]|If this is your model).*`)

// withoutAdvice returns a run whose notes lack the advice to the author of the model. It also omits the optional
// properties, such as lemmas, which the checks of the proof may cover.
func withoutAdvice(run display.Run) display.Run {
	result := *run.Result
	result.Ledger.Notes = nil
	if e, _ := display.SubjectOf(run); e != nil && e.Proof != nil && tlafiles.Of(e) == nil {
		result.Ledger.Unchecked = nil
	}
	for _, note := range run.Result.Ledger.Notes {
		result.Ledger.Notes.Add(note.Topic, advice.ReplaceAllString(note.Text, ""))
	}
	run.Result = &result
	return run
}

// paperPart matches a text that begins by citing a figure or table of a paper, which could be taken for one of the
// report. A number such as 4.2 is that of a book or a dissertation.
var paperPart = regexp.MustCompile(`^(?i:figure|table)s? \d+(?:$|[^.\d])`)

// ofPaper returns the words that say whose figure or table a text cites, or "" if it cites none.
func ofPaper(text string) string {
	if paperPart.MatchString(text) {
		return " of the protocol's paper"
	}
	return ""
}
