package report

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/question"
)

// askAgain makes the claim's entry answer the question that the evidence records, if there is one.
func (c *claim) askAgain() error {
	var stored struct {
		Question struct {
			asking.Question
			answer.Basis
		} `json:"question"`
	}
	if err := json.Unmarshal(c.Result, &stored); err != nil {
		return fmt.Errorf("result.question: %w", err)
	}
	if c.searchedForSituation(stored.Question.Question) {
		c.entry = withoutPlanner(c.entry)
	}
	asked, err := question.Ask(c.entry, stored.Question.Question)
	if err != nil {
		return fmt.Errorf("result.question: %w", err)
	}
	c.entry, c.basis = asked, stored.Question.Basis
	return nil
}

// story returns the text of the question's story, or "".
func (c *claim) story() string {
	return strings.TrimRight(textAt(c.result, "question", "story"), "\n")
}

// basis repeats the further searches that the answer to a question cites. It returns an error only if ctx has ended.
func (v *Verifier) basis(ctx context.Context, c *claim) (Finding, error) {
	f := Finding{What: "answer", Note: "computed again"}
	if c.basis.Sizes == nil && c.basis.Past == nil && c.basis.Later == nil && c.basis.Outlook == nil {
		return f, nil
	}
	f.Note += ", with every further search that it relies on"
	if c.repeated == nil || c.repeated.Basis == nil {
		return f.skip("larger bounds and other pasts were not re-checked"), nil
	}
	for _, size := range c.basis.Sizes {
		if !size.Finished {
			continue
		}
		constants, err := c.entry.Constants(size.Values, c.constants.Bug)
		if err != nil {
			return f.wrong(c, "result.question.sizes: "+err.Error()), nil
		}
		opts := c.Options.check()
		opts.MaxStates, opts.Fingerprints = beyond(question.RoomStates), ""
		r, err := v.Check(ctx, c.entry, constants, opts)
		if err != nil || ctx.Err() != nil {
			return searchFailed(ctx, c, f, err)
		}
		if !question.Confirms(c.entry, c.repeated, r) {
			f = f.wrong(c, "result.question.sizes: the answer is not confirmed with "+search.Flags(c.entry, size.Values))
		}
	}
	if later := c.basis.Later; later != nil {
		cut := &search.Result{Result: c.repeated, Constants: c.constants, Options: c.Options.check()}
		var err error
		if c.laterRun, err = question.ConfirmLater(ctx, v.Check, c.entry, cut, later); errors.Is(err, question.ErrLater) {
			f = f.wrong(c, "result.question.later: "+err.Error())
		} else if err != nil || ctx.Err() != nil {
			return searchFailed(ctx, c, f, err)
		}
	}
	if stored := c.basis.Outlook; stored != nil {
		found := question.Outlook(ctx, c.entry, c.constants, c.repeated)
		if ctx.Err() != nil {
			return searchFailed(ctx, c, f, nil)
		}
		sameProgress := func(a, b catalog.OutlookCase) bool { return a.Progress == b.Progress }
		if found == nil || found.Progress != stored.Progress || !slices.EqualFunc(found.Cases, stored.Cases, sameProgress) {
			f = f.wrong(c, "result.question.outlook: the repeated searches have other results")
		}
		c.basis.Outlook = found // the answer is told in this version's words, and not in the report's
	}
	claimed := c.basis.Past
	if claimed == nil || claimed.Other == nil && !claimed.Finished {
		return f, nil
	}
	past, err := question.OtherPast(ctx, c.entry, c.constants, c.repeated)
	if err != nil || ctx.Err() != nil {
		return searchFailed(ctx, c, f, err)
	}
	stored := at(c.result, "question", "past")
	found, _ := treeOf(past) // of strings and numbers
	if len(differences("past", stored, withoutLaterFields("past", stored, found, c.sameBuild))) > 0 {
		f = f.wrong(c, "result.question.past: the repeated search has another result")
	}
	return f, nil
}
