package display

// This file names a model with its constants.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/census"
	"github.com/mcheck/mcheck/internal/model/entries"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Constant is a constant of a model and its value: an int, a name or a bool.
type Constant struct {
	Name  string
	Value any

	off   bool   // it selects nothing, so a title omits it
	words string // replaces "Name = Value" in a title; may be empty
}

// Constants lists the constants of an entry in the order of its parameters, or of its TLA+ configuration.
func Constants(e *catalog.Entry, c catalog.Constants) []Constant {
	var out []Constant
	if files := tlafiles.Of(e); files != nil {
		for _, c := range files.Constants {
			out = append(out, Constant{Name: c.Name, Value: c.Value})
		}
	}
	for _, p := range entries.Stated(e, c) {
		v := c.Int(p.Name)
		off := isOff(e, p, v) || boundsNothing(e, c, p)
		out = append(out, Constant{Name: p.Name, Value: p.Value(v), off: off, words: nodesInWords(e, c, p)})
	}
	return out
}

// Omitted names the parameters of an entry that a title omits.
func Omitted(e *catalog.Entry, c catalog.Constants) (names []string) {
	stated := Constants(e, c)
	for _, p := range e.Params {
		if !slices.ContainsFunc(stated, func(s Constant) bool { return s.Name == p.Name && !s.off }) {
			names = append(names, p.Name)
		}
	}
	return names
}

// isOff reports whether p is a switch, or selects the form for liveness, and is off as it is by default.
func isOff(e *catalog.Entry, p catalog.Param, value int) bool {
	selectsForm := e.Liveness != nil && slices.Contains(e.Liveness.Form, p.Name)
	return (p.Switch || selectsForm) && p.Default == 0 && value == 0
}

// boundsNothing reports whether p is a positive bound that the selected form for liveness does not have, as that of
// Paxos has none on ballots.
func boundsNothing(e *catalog.Entry, c catalog.Constants, p catalog.Param) bool {
	if !p.Bound || c.Values[p.Name] == 0 || e.Liveness == nil || e.Module() == nil {
		return false
	}
	selected := func(name string) bool { return c.Values[name] != 0 }
	if !slices.ContainsFunc(e.Liveness.Form, selected) {
		return false
	}
	module, _ := e.Module().For(c, nil)
	constant, mapped := module.Constants[p.Name]
	return mapped && constant == catalog.Unread()
}

// nodesInWords returns the number of all nodes, as in "3 generals", if p counts only some of them, and otherwise "".
func nodesInWords(e *catalog.Entry, c catalog.Constants, p catalog.Param) string {
	if !census.IsSurplus(e, p) {
		return ""
	}
	p.Counts = cmp.Or(p.Counts[strings.LastIndex(p.Counts, " ")+1:], "node") // the noun without its adjective
	return counted(p, c.Values[p.Name]+census.Plus(e, c))
}

// FullTitle is Title with every constant as a name and a value. It is for files that programs read.
func FullTitle(r Run) string {
	r.Constants = Convert(r.Constants, func(c Constant) Constant { return Constant{Name: c.Name, Value: c.Value} })
	return r.Title()
}

// Title names the model with its constants, and its bug if it has one. It omits switches that are off.
func (r Run) Title() string {
	r.Constants = slices.DeleteFunc(slices.Clone(r.Constants), func(c Constant) bool { return c.off })
	title := r.Result.Model
	joint := " with"
	if len(r.Constants) > 0 {
		title += " with " + r.constants()
		joint = ", and"
	} else if r.Result.Size != "" {
		title += " with " + r.Result.Size
	}
	if r.Bug != "" {
		title += joint + " the bug " + r.Bug
	}
	return title
}

func (r Run) constants() string {
	var parts []string
	for _, c := range r.Constants {
		parts = append(parts, cmp.Or(c.words, fmt.Sprintf("%s = %v", c.Name, c.Value)))
	}
	return strings.Join(parts, ", ")
}

// meanings explains those constants of a title whose names do not explain themselves.
func (r Run) meanings() (texts []string) {
	if r.entry == nil || r.posed.hasOwnForm() { // the assumptions of that form say what its constants mean
		return nil
	}
	params := r.entry.Params
	for _, c := range r.Constants {
		k := slices.IndexFunc(params, func(p catalog.Param) bool { return p.Name == c.Name && p.Means != "" })
		// A fault that is not allowed limits only a claim about all runs.
		unused := k >= 0 && params[k].Bound && c.Value == 0 && (r.Result.Verdict != explorer.Holds || r.posed != nil)
		if k >= 0 && !c.off && c.words == "" && !unused {
			texts = append(texts, c.Name+" is "+params[k].Means)
		}
	}
	return texts
}

// model writes what was checked, below a headline that does not say it.
func (p *Printer) model(run Run) {
	if run.laterSearches() != nil {
		p.Entry("searched", run.searchedSizes()...)
	} else {
		p.Entry("model", run.Title())
	}
	p.meanings(run)
}

// laterSearches returns the flags of the larger sizes at which a question has the same answer.
func (r Run) laterSearches() []string {
	if r.posed == nil || r.Result.Verdict == explorer.Incomplete || r.posed.basis.Depends() {
		return nil
	}
	return r.furtherSizes(true)
}

// searchedSizes names the largest size at which a question was answered, as its headline does, and then any finished
// size that this one does not include.
func (r Run) searchedSizes() []string {
	widest, largest := r.widest(), r
	largest.Constants = Constants(r.entry, catalog.Constants{Values: widest, Bug: r.values.Bug})
	var others []string
	for _, size := range r.largerSizes() {
		exceeds := func(p catalog.Param) bool { return size.Values[p.Name] > widest[p.Name] }
		if size.Finished && slices.ContainsFunc(r.entry.Params, exceeds) {
			others = append(others, "with "+r.flagsOf(size.Values))
		}
	}
	if others == nil {
		return []string{largest.Title()}
	}
	return []string{largest.Title(), "the answer is the same " + series(others, "and")}
}

// firstSize continues the count of states of a question, if a larger size than that of the count was searched too.
func (r Run) firstSize() string {
	if r.laterSearches() == nil {
		return ""
	}
	widest, first := r.widest(), r
	first.Constants = slices.DeleteFunc(slices.Clone(r.Constants), func(c Constant) bool {
		return widest[c.Name] == r.values.Values[c.Name]
	})
	if len(first.Constants) == 0 {
		return ""
	}
	return " in the first search, at " + first.constants()
}

func (p *Printer) meanings(run Run) { p.Entry("constants", run.meanings()...) }
