package display

// This file says at which sizes the safety of an edit was searched, and which of those searches were cut off.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// searchedSize is one size. Its exported fields are those of the JSON result.
type searchedSize struct {
	Params   Params        `json:"params"`
	Status   search.Status `json:"status"`
	Distinct uint64        `json:"distinct"`
	Detail   string        `json:"detail,omitempty"`

	at    catalog.Constants
	flags string
}

// Searched has the sizes of the searches for the safety of an edit.
type Searched struct {
	entry *catalog.Entry
	sizes []searchedSize
}

// NewSearched describes the sizes. It leaves out a search that was cut off, if a finished one had all its runs.
func NewSearched(e *catalog.Entry, all search.Searched) Searched {
	described := Searched{entry: e}
	for _, s := range all {
		if s.Status != search.Unfinished || !all.Covers(e, s.Constants) {
			flags := cmp.Or(search.Flags(e, variant.Given(e, s.Constants)), "the default size")
			size := searchedSize{Constants(e, s.Constants), s.Status, s.States, s.Detail, s.Constants, flags}
			described.sizes = append(described.sizes, size)
		}
	}
	return described
}

// SetSearched records the sizes in a run.
func SetSearched(r *Run, e *catalog.Entry, all search.Searched) { r.searched = NewSearched(e, all) }

// SearchedOf returns what SetSearched has recorded.
func SearchedOf(r Run) Searched { return r.searched }

// with returns the sizes that have a status.
func (s Searched) with(status search.Status) []searchedSize {
	return slices.DeleteFunc(slices.Clone(s.sizes), func(size searchedSize) bool { return size.Status != status })
}

// largest returns the greatest value of a constant in a finished search. One with a single node says too little.
// It returns 0 for a setting with which the original can fail, such as a wrong timeout, since no value of it is safe.
func (s Searched) largest(p catalog.Param) (most int) {
	isChanged := func(size searchedSize) bool { return size.at.Int(p.Name) != p.Default }
	isSetting := !p.Bound && s.entry != nil && p.Name != variant.Nodes(s.entry)
	if isSetting && slices.ContainsFunc(s.with(search.Excluded), isChanged) {
		return 0
	}
	for _, size := range s.with(search.Held) {
		nodes := variant.Nodes(s.entry)
		if isAlone := size.at.Values[nodes] == 1 && variant.Defaults(s.entry).Values[nodes] > 1; !isAlone {
			most = max(most, size.at.Int(p.Name))
		}
	}
	return most
}

// Count returns how many searches have finished, and how many were cut off.
func (s Searched) Count() (finished, cutOff uint64) {
	return uint64(len(s.with(search.Held))), uint64(len(s.with(search.Unfinished)))
}

// Largest names the greatest value of each number in the finished searches, as a phrase that begins with a comma.
func (s Searched) Largest() string {
	var numbers []string
	together := s.with(search.Held)
	for _, p := range s.entry.Params {
		most := s.largest(p)
		if most == 0 || p.Switch || p.Choices != nil {
			continue
		}
		together = slices.DeleteFunc(together, func(size searchedSize) bool { return size.at.Int(p.Name) < most })
		if numbers = append(numbers, fmt.Sprintf("%s = %d", p.Name, most)); p.Counts != "" {
			numbers[len(numbers)-1] = strings.TrimPrefix(counted(p, most), "up to ")
		}
	}
	switch {
	case numbers == nil:
		return ""
	case len(together) == 0:
		return ", with at most " + series(numbers, "and") + ", though not all at once"
	}
	return ", with at most " + series(numbers, "and")
}

// cutOff names the longest searches that did not finish, and counts the others.
func (s Searched) cutOff() string {
	const mostNamed = 2
	open := s.with(search.Unfinished)
	sorting.StableFunc(open, func(a, b searchedSize) int { return cmp.Compare(b.Distinct, a.Distinct) })
	names := Convert(open[:min(len(open), mostNamed)], func(size searchedSize) string { return size.flags })
	if more := len(open) - len(names); more > 0 {
		names = append(names, fmt.Sprintf("and %d more, which --ledger lists", more))
	}
	return strings.Join(names, "; ")
}

// Searched writes the two lines of a verdict about the sizes.
func (p *Printer) Searched(s Searched) {
	finished, cutOff := s.Count()
	if finished > 1 { // the verdict names one
		p.Entry("searched", Count(finished, "size")+" completely"+s.Largest())
	}
	if cutOff > 0 {
		p.Entry("cut off", s.cutOff())
	}
}

// AllSearched writes every size, for the ledger or a report.
func (p *Printer) AllSearched(s Searched) {
	describe := func(size searchedSize) string {
		line := thoroughSize{Status: size.Status, Distinct: size.Distinct, Detail: size.Detail, changed: size.flags}
		return line.describe()
	}
	p.Entry("searched", Convert(s.with(search.Held), describe)...)
	p.Entry("cut off", Convert(s.with(search.Unfinished), describe)...)
	p.Entry("excluded", Convert(s.with(search.Excluded), describe)...)
}
