package display

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/check/search"
)

// thorough is what --thorough has covered. Its exported fields are those of the JSON result.
type thorough struct {
	Params   Params         `json:"params"` // of the check that was asked for
	ElapsedS float64        `json:"elapsed_s"`
	Sizes    []thoroughSize `json:"sizes"`
	Open     int            `json:"open"`

	base string // the flags of Params
}

type thoroughSize struct {
	Params     Params        `json:"params"`
	Group      search.Group  `json:"group"`
	Properties []string      `json:"properties"`
	Status     search.Status `json:"status"`
	Distinct   uint64        `json:"distinct"`
	Detail     string        `json:"detail,omitempty"`

	changed string // the flags of the constants that differ from the user's
	implied bool   // it holds, and so does a larger size
}

// addThorough records in a run what a thorough check has covered.
func addThorough(r *Run, e *catalog.Entry, c *search.Coverage) {
	r.thorough = &thorough{
		Params: Constants(e, c.Base), ElapsedS: c.Elapsed.Seconds(), Sizes: []thoroughSize{}, Open: c.Open,
		base: search.Flags(e, c.Base.Values),
	}
	for _, s := range c.Sizes {
		changed := maps.Clone(s.Constants.Values)
		maps.DeleteFunc(changed, func(name string, v int) bool { return v == c.Base.Values[name] })
		implied := s.Status == search.Held && slices.ContainsFunc(c.Sizes, func(other *search.Size) bool {
			return other.Status == search.Held && s.Within(e, other) && !other.Within(e, s)
		})
		r.thorough.Sizes = append(r.thorough.Sizes, thoroughSize{
			Params: Constants(e, s.Constants), Group: s.Group, Properties: Convert(s.Properties, Same), Status: s.Status,
			Distinct: s.States, Detail: s.Detail, changed: search.Flags(e, changed), implied: implied,
		})
	}
}

// held reports whether a property holds at the user's own constants.
func (t *thorough) held(property string) bool {
	return t != nil && slices.ContainsFunc(t.Sizes, func(s thoroughSize) bool {
		return s.changed == "" && s.Status == search.Held && slices.Contains(s.Properties, property)
	})
}

// sizeLabels head the sizes of each status, in the order in which they are shown.
var sizeLabels = []struct {
	status search.Status
	label  string
	most   int // of the first group in the summary, which has one of each other group; the ledger has all
}{
	{search.Violated, "violated with", 1}, {search.Held, "holds with", 5}, {search.Unfinished, "unfinished", 2},
	{search.Undecided, "undecided", 2}, {search.Excluded, "excluded", 2}, {search.Unconfirmed, "unconfirmed", 2},
	{search.Failed, "error", 2},
}

// thorough writes the sizes that were searched. Unless full is set, it shortens the lists.
func (p *Printer) thorough(t *thorough, full bool) {
	if t == nil {
		return
	}
	spent := time.Duration(t.ElapsedS * float64(time.Second)).Round(100 * time.Millisecond)
	text := fmt.Sprintf("%s in %v", Count(uint64(len(t.Sizes)), "more size"), spent)
	violated := slices.ContainsFunc(t.Sizes, func(s thoroughSize) bool { return s.Status == search.Violated })
	switch {
	case violated:
		text += "; the check that you asked for holds"
		if t.base != "" {
			text += ", with " + t.base
		}
	case t.Open > 0:
		text += fmt.Sprintf("; %d more were not started", t.Open)
	case !slices.ContainsFunc(t.Sizes, func(s thoroughSize) bool { return s.Status == search.Unfinished }):
		text += "; no size is left to try"
	}
	p.Entry("thorough", text)
	nearest := slices.Clone(t.Sizes)
	sorting.StableFunc(nearest, func(a, b thoroughSize) int {
		return cmp.Or(cmp.Compare(b.Group, a.Group), // safety comes first
			cmp.Compare(strings.Count(a.changed, "--"), strings.Count(b.changed, "--")))
	})
	for _, l := range sizeLabels {
		if violated && !full && l.status != search.Violated {
			continue
		}
		var lines []string
		omitted, shown := 0, map[search.Group]int{}
		for _, s := range nearest {
			switch {
			case s.Status != l.status:
			case full || !s.implied && shown[s.Group] < l.most && (shown[s.Group] == 0 || len(shown) == 1):
				shown[s.Group]++
				lines = append(lines, s.describe())
			default:
				omitted++
			}
		}
		if omitted > 0 {
			lines = append(lines, fmt.Sprintf("and %d more, which --ledger lists", omitted))
		}
		p.Entry(l.label, lines...)
	}
}

func (s *thoroughSize) describe() string {
	text := cmp.Or(s.changed, "the same constants")
	// Of several properties not all need be violated. The verdict names the one that is.
	if (s.Group == search.Temporal || s.Group == search.OnRequest) && s.Status != search.Violated {
		text += ", for " + series(s.Properties, "and")
	}
	switch s.Status {
	case search.Held:
		return text + " (" + Count(s.Distinct, "state") + ")"
	case search.Unfinished:
		return text + " (stopped after " + Count(s.Distinct, "state") + ")"
	case search.Excluded:
		return text + " (the correct protocol fails: " + s.Detail + ")"
	case search.Violated:
		return text
	}
	return text + " (" + s.Detail + ")"
}
