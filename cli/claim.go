package cli

// This file proves the answer to a question for all sizes.

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/job"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
)

// claim is the command prove with --all-sizes and a question.
type claim struct {
	check *check
	flags *pflag.FlagSet // those of the question
}

// notWithClaim lists the flags of prove that select another proof than the model's own.
var notWithClaim = []string{"init", "update", "write-up", "obligation", "quick", "lemma", "step"}

// claimFlags adds the flags of a question to those of prove, and takes the command over if one is given.
func (p *proving) claimFlags(cmd *cobra.Command, f *pflag.FlagSet) {
	c := &claim{check: newCheck(p.app, p.entry, false), flags: pflag.NewFlagSet("", pflag.ContinueOnError)}
	c.check.sharedFlags, c.check.constants = p.sharedFlags, p.size.constants
	c.flags.SortFlags = false
	c.check.addQuestion(p.app, c.flags)
	usages := map[string]string{
		"reach":     "with --all-sizes, prove that no state or step satisfies `EXPR`",
		"invariant": "with --all-sizes, prove that every state or step satisfies `EXPR`",
	}
	c.flags.VisitAll(func(flag *pflag.Flag) {
		flag.Usage = usages[flag.Name]
		flag.Hidden = flag.Usage == "" // the others are parsed in order to explain why the answer stays bounded
	})
	f.AddFlagSet(c.flags)
	other := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		asked := c.firstGiven(cmd.Flags())
		if asked == "" {
			return other(cmd, args)
		}
		if q := c.check.typed(); partition.In(q) && len(q.Reach)+len(q.Invariants) == 0 {
			return &usageError{partition.NotForProgress(p.entry, "prove")}
		}
		if !flagValue[bool](cmd.Flags(), "all-sizes") {
			return usagef("--%s requires --all-sizes", asked)
		}
		if k := slices.IndexFunc(notWithClaim, cmd.Flags().Changed); k >= 0 {
			return usagef("--%s cannot be used with --%s", notWithClaim[k], asked)
		}
		return c.run(cmd.Context(), cmd.Flags())
	}
	c.check.story.deliver = c.check.deliverDiagram
	c.check.readStoryFirst(cmd)
}

// firstGiven names a flag of the question that is given, or returns "". A constant may have taken such a name.
func (c *claim) firstGiven(all *pflag.FlagSet) (name string) {
	all.Visit(func(f *pflag.Flag) {
		if name == "" && c.flags.Lookup(f.Name) == f {
			name = f.Name
		}
	})
	return name
}

// run searches first: a run is a better answer than a solver's failure, and needs no solver.
func (c *claim) run(ctx context.Context, flags *pflag.FlagSet) error {
	req, err := solverRequest(flags)
	if err != nil {
		return err
	}
	if flags.Changed("bug") {
		c.check.bug.value, c.check.bug.given = flagValue[string](flags, "bug"), true
	}
	c.check.allowProof(flags, req)
	found, err := c.check.search(ctx)
	if err != nil {
		return err
	}
	ctx, stop := limit.Start(ctx, c.check.timeout.value, c.check.mem.value)
	defer stop()
	if err := c.check.proveAnswer(ctx, found, req); err != nil {
		return requestFailed(err)
	}
	run, err := c.check.describe(found, nil)
	if err != nil {
		return err
	}
	class, verdict := outcome.Incomplete, allsizes.Unknown
	if display.ProofOf(run) != nil {
		class, verdict = outcome.Success, allsizes.Proved
		run.Next = []display.Command{{Line: c.check.again(explorer.Holds, "report", "--out DIR"), Tells: "write a report"}}
	} else if !gate.Open(found.result) && !display.Universal(run) {
		class, verdict = outcome.Safety, allsizes.Refuted
	}
	text := func(w io.Writer) error { return display.ProofText(w, run) }
	object := func(w io.Writer) error { return writeClaim(w, run, verdict) }
	return c.check.app.deliver(assembled{job.OneCase("the claim, for all sizes", class, "", text), text, object})
}

// solverRequest reads the flags of --all-sizes that say how to run the solver.
func solverRequest(flags *pflag.FlagSet) (req allsizes.Request, err error) {
	req.Solver, req.Timeout = flagValue[string](flags, "solver"), flagValue[time.Duration](flags, "solver-timeout")
	req.Dir, req.Workers = flagValue[string](flags, "queries"), flagValue[int](flags, "workers")
	if !flagValue[bool](flags, "no-cache") {
		req.Cache = allsizes.UserCache()
	}
	if req.Dir == "" {
		return req, nil
	}
	if err := os.MkdirAll(req.Dir, 0o777); err != nil {
		return req, fmt.Errorf("--queries: %w", err)
	}
	return req, nil
}

// proveAnswer adds to the result of a question its proof for all sizes, or the reason why it has none.
func (c *check) proveAnswer(ctx context.Context, found *searched, req allsizes.Request) error {
	ctx, live := c.app.showPhases(ctx, c.quiet.value, "proving")
	defer live.clear()
	return gate.Settle(ctx, c.entry, found.constants, found.result, gate.ClaimRequest{Request: req, Load: c.app.loadTLA})
}

// proofOfAnswer suggests the command that extends a bounded answer to all sizes, if it may.
func (c *check) proofOfAnswer(found *searched) []display.Command {
	mayBeProved := gate.Open(found.result) && !gate.NeedsPartition(found.result)
	if c.asked().Empty() || !mayBeProved || gate.Claimable(c.entry, found.constants) != nil {
		return nil
	}
	line := c.app.line("prove", c.entry, search.Flags(c.entry, c.set()), "--all-sizes")
	return []display.Command{{Line: line, Tells: "try to prove it for all sizes"}}
}

// writeClaim writes the verdict on a claim, and the object of the command check.
func writeClaim(w io.Writer, run display.Run, verdict allsizes.Status) error {
	var check bytes.Buffer
	if err := display.JSON(&check, run); err != nil {
		return err
	}
	reason := ""
	if basis := run.Result.Basis; basis != nil {
		reason = basis.Unproved
	}
	return writeJSON(w, struct {
		Verdict allsizes.Status `json:"verdict"`
		Reason  string          `json:"reason,omitempty"`
		Check   json.RawMessage `json:"check"`
	}{verdict, reason, check.Bytes()})
}
