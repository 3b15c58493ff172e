package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/show/display"
)

// This file prints and draws the result of a check.

// runOf describes a result for the printers.
func (s *subject) runOf(r *explorer.Result, constants catalog.Constants) display.Run {
	return display.Run{Result: r, Constants: display.Constants(s.entry, constants), Bug: constants.Bug}
}

// searchResult is the result of a search, in which each property is a test case.
type searchResult struct {
	run        display.Run
	class      outcome.Class
	text, json func(io.Writer, display.Run) error
}

func (r searchResult) Outcome() outcome.Outcome {
	return outcome.Outcome{Class: r.class, Suites: []outcome.Suite{r.run.Suite()}}
}

func (r searchResult) brief() outcome.Result {
	r.run = r.run.Brief()
	return r
}

func (r searchResult) Text(w io.Writer) error { return r.text(w, r.run) }
func (r searchResult) JSON(w io.Writer) error { return r.json(w, r.run) }

// describe returns all that there is to say about a result. The edit may be nil.
func (c *check) describe(found *searched, edit *variant.Outlook) (display.Run, error) {
	c.advise(found)
	selected := c.properties != nil || c.omitsTemporal(&found.opts)
	setting := display.Setting{Command: c.app.line("", c.entry), Selected: selected, Edit: edit}
	return display.Describe(c.entry, found.decided, setting)
}

// yieldOutput makes the command print its verdict to standard error if a drawing goes to standard output.
func (c *check) yieldOutput(cmd *cobra.Command) {
	earlier := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if !c.json.value && slices.ContainsFunc(c.drawings.wanted(), func(d drawing) bool { return d.value == "-" }) {
			c.drawings.out, c.app.out = c.app.out, &remembering{w: c.app.err}
		}
		if earlier == nil {
			return nil
		}
		return earlier(cmd, args)
	}
}

// present prints and draws the result of a search.
func (c *check) present(ctx context.Context, run display.Run, found *searched) error {
	result := searchResult{run, found.class(), display.Text, display.JSON}
	if c.ledger.value {
		result.text = display.FullText
	}
	drawn := run
	blocking := display.BlockingOf(run)
	if blocking != nil { // it is printed and drawn as a check with --liveness would
		b := found.decided.Progress.Blocks()
		drawn, found = *blocking, &searched{constants: b.Constants, opts: b.Options, result: b.Result, decided: b}
	}
	chosen, err := c.choose(ctx, drawn, found)
	if chosen == nil {
		return errors.Join(c.app.deliver(result), c.draw(ctx, drawn), err)
	}
	shown := c.retell(drawn, chosen)
	if blocking != nil {
		*blocking = shown
		err = c.app.deliver(result)
	} else {
		if maps.Equal(chosen.decided.Constants.Values, found.constants.Values) { // explore can find the property shown
			shown.Next = append(c.livenessElsewhere(found), c.next(shown.Result)...)
			c.suggestForEdit(&shown, found)
		}
		err = c.app.deliver(retoldResult{result, shown})
	}
	chosen.Was = nil // the printed steps have the new numbers too
	return errors.Join(err, c.drawings.writeOrdered(ctx, shown, chosen.Behaviour, &chosen.Ordered))
}

// draw draws the behaviour that was found.
func (c *check) draw(ctx context.Context, run display.Run) error {
	if display.StoryOf(run) != nil {
		return c.drawings.writeStory(ctx, run)
	}
	all := run.Result.Behaviours()
	if len(all) == 0 {
		c.drawings.skip(c.app.err)
		witnesses := run.Result.Ledger.Witnesses
		k := slices.IndexFunc(witnesses, func(w explorer.Witness) bool { return w.Found })
		if k >= 0 && len(c.drawings.wanted()) > 0 {
			_, _ = fmt.Fprintf(c.app.err, "to draw a correct run, add --show %s\n", safe.Line(quoted(witnesses[k].Name)))
		}
		return nil
	}
	return c.drawings.writeCounterexample(ctx, run, all[0])
}
