package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Each check begins with --top 2, and has the time for every size.
func TestThoroughOnALadder(t *testing.T) {
	const (
		unknown = "; if the protocol is not meant for these constants, exclude them with Model.Assume"
		correct = "; the correct protocol holds at these constants"
	)
	builtIn := func(l ladder) *catalog.Entry {
		e := l.entry()
		e.Symbol = "github.com/mcheck/mcheck/models/ladder.Entry"
		return e
	}
	edited := func(l, original ladder) *catalog.Entry {
		e := l.entry()
		e.Bugs, e.Original = nil, original.entry()
		return e
	}
	for name, c := range map[string]struct {
		entry         *catalog.Entry
		bug           string
		group         Group
		sizes, result string // the sizes of the group, in one mode
	}{
		"safe":     {ladder{}.entry(), "", Safety, "3 holds, 4 holds", "holds"},
		"own mode": {ladder{slips: 1, untidy: 1}.entry(), "", Temporal, "", "holds"},
		"unsafe":   {ladder{unsafe: 4}.entry(), "", Safety, "3 holds, 4 violated", "violated Safe after 4" + unknown},
		"rejected": {ladder{rejects: 3}.entry(), "", Safety, "4 holds", "holds"},
		"assumed":  {ladder{assumes: 4, unsafe: 4}.entry(), "", Safety, "3 holds", "holds"},
		"panics": {ladder{panics: 4}.entry(), "", Safety, "3 holds, 4 error",
			"holds; the check with --top 4 --fair=false fails: model ladder: its constructor panicked: too tall"},
		"selected": {ladder{unsafe: 3, untidy: 4}.entry(), "", Selected, "3 holds, 4 violated",
			"violated Tidy after 4" + unknown},
		"bug":            {ladder{}.entry(), "rotten", Safety, "3 violated", "violated Safe after 3" + correct},
		"built in":       {builtIn(ladder{unsafe: 4}), "", Safety, "3 holds, 4 excluded", "holds"},
		"known livelock": {builtIn(ladder{slips: 2}), "", Temporal, "2 holds, 3 excluded", "holds"},
		"edit":           {edited(ladder{unsafe: 3}, ladder{}), "", Safety, "3 violated", "violated Safe after 3" + correct},
		"inherited":      {edited(ladder{unsafe: 4}, ladder{unsafe: 4}), "", Safety, "3 holds, 4 excluded", "holds"},
		"on request": {edited(ladder{untidy: 1}, ladder{}), "", OnRequest, "2 violated",
			"violated Tidy after 1" + correct},
		"livelock": {edited(ladder{slips: 1}, ladder{}), "", Temporal, "2 violated", "violated Arrives" + correct},
	} {
		req := Request{Thorough: &Thorough{Time: time.Hour}}
		req.Options.Workers = 1
		if c.group == Selected {
			req.Thorough.Properties = []string{"Tidy"}
		}
		r, err := Decide(t.Context(), c.entry, withTop(2).WithBug(c.bug), req)
		if err != nil {
			t.Fatal(err)
		}
		var sizes []string
		for _, s := range r.Coverage.Sizes {
			top := s.Constants.Int("top")
			if s.Group == c.group && s.Constants.Bool("fair") == (c.group == Temporal) {
				sizes = append(sizes, fmt.Sprint(top, " ", s.Status))
			}
			if s.Status == Held && s.States != uint64(top+1) || !r.Coverage.Finished(s.Constants) {
				t.Errorf("%s: got the size %+v", name, s)
			}
		}
		slices.Sort(sizes)
		expectText(t, name, strings.Join(sizes, ", "), c.sizes)
		expectText(t, name, strings.Join(append([]string{summed(r.AsSearched(), nil)}, r.Warnings...), "; "), c.result)
		if selects := r.Verdict == explorer.Violated && c.group != Safety; r.Coverage.Selects(r) != selects {
			t.Errorf("%s: Selects is not %t", name, selects)
		}
	}
}

func TestThoroughClaimsOnlyWhatItHasSearched(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	run := func(thorough Thorough, fair int) *Result {
		req := Request{Thorough: &thorough, Options: explorer.CheckOptions{Liveness: fair == 1}}
		r, err := Decide(ctx, ladder{}.entry(), withTop(3).With("fair", fair), req)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	if c := run(Thorough{}, 1).Coverage; c.Sizes != nil || c.Open != 2 {
		t.Errorf("without time, safety and liveness are open at --top 4, but got %+v", c)
	}
	refuse := func(spec.Checkable) error { return errors.New("impure") }
	r := run(Thorough{Time: time.Hour, Inspect: refuse}, 0)
	if !strings.HasSuffix(fmt.Sprint(r.Warnings), "fails: impure]") {
		t.Errorf("an inspection fails, but the warnings are %q", r.Warnings)
	}
	r = run(Thorough{Time: time.Hour, Progress: func(*Size, time.Duration) { stop() }}, 0)
	if r.Verdict != explorer.Incomplete || !strings.HasSuffix(r.Reason, " during --thorough") {
		t.Errorf("after an interrupt: got %s", summed(r, nil))
	}
}

func TestOrderAndBudgetOfSizes(t *testing.T) {
	ordered := []Size{
		{known: 1, probe: true}, {known: 2, probe: true}, {known: 1}, {known: 2},
		{}, {steps: 1}, {expected: 1e6, probe: true}, {expected: 1e6},
	}
	for k, s := range ordered[1:] {
		if s.price() <= ordered[k].price() {
			t.Errorf("%+v does not come after %+v", s, ordered[k])
		}
	}
	expectText(t, "budgets", fmt.Sprint(ordered[0].budget(), ordered[2].budget() > 1e18, ordered[7].budget()),
		"20000 true 2000000")
}
