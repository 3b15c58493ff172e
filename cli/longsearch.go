package cli

// This file lets the proof for all sizes end a search that is too long.

import (
	"context"
	"errors"
	"slices"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/catalog"
	"github.com/mcheck/mcheck/internal/model/search"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla/gate"
	"github.com/mcheck/mcheck/render"
)

// flagsWithProof lists the flags, besides the constants, with which a proof may replace the search. Any other flag is
// about the search itself, or is that of a script, which gets the search that it has asked for.
var flagsWithProof = []string{
	"property", "reach", "invariant", "only", "never", "partition", "workers", "quiet", "no-cache",
	"svg", "png", "dot", "picture",
	"out", "short", "title", "author", // of report
	"all-sizes", "solver", "solver-timeout", "queries", // of prove
}

// addProof declares --proof for a model whose search a proof can end.
func addProof(f *pflag.FlagSet, e *catalog.Entry) {
	if gate.TakesClaims(e) && e.Original == nil && paramNamed(e, "proof") == nil {
		f.Var(oneOf("extent", []string{proofNone, proofQuick}), "proof",
			"`EXTENT` of the proof that ends a long search: none or quick (default quick)")
		hide(f, "proof") // a model's help is one screen, and the verdict that rests on a proof names the flag
	}
}

// allowProof lets a proof end a long search, unless one of the given flags rules that out.
func (c *check) allowProof(flags *pflag.FlagSet, solver allsizes.Request) {
	allowed := gate.TakesClaims(c.entry) && c.app.rank.cluster() == nil && c.app.tlc == nil
	flags.Visit(func(f *pflag.Flag) {
		wantsProof := f.Name == "proof" && f.Value.String() != proofNone
		allowed = allowed && (wantsProof || c.constants[f.Name] != nil || slices.Contains(flagsWithProof, f.Name))
	})
	if allowed {
		c.solver = &gate.ClaimRequest{Request: solver, Load: c.app.loadTLA}
	}
}

// prover is the search.Prover of a command.
type prover struct {
	request gate.ClaimRequest
	live    *progress
}

// prover returns nil if the command is to search to the end.
func (c *check) prover(live *progress) search.Prover {
	if c.solver == nil {
		return nil
	}
	return prover{*c.solver, live}
}

func (p prover) Properties(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, names []string,
) *search.Theorem {
	theorem, err := gate.ProveProperties(p.live.ofPhases(ctx), e, at, names, p.request)
	p.explain(ctx, err)
	return theorem
}

func (p prover) Answer(ctx context.Context, e *catalog.Entry, at catalog.Constants) *answer.Proof {
	proof, err := gate.ProveClaim(p.live.ofPhases(ctx), e, at, p.request)
	p.explain(ctx, err)
	return proof
}

// explain says why a proof has failed, unless none could have applied.
func (p prover) explain(ctx context.Context, err error) {
	unproved, _ := errors.AsType[*gate.UnprovedError](err)
	if inapplicable := unproved != nil && unproved.Inapplicable; err != nil && !inapplicable && ctx.Err() == nil {
		p.live.println("note: the long search continues, since no proof for all sizes has ended it: " + err.Error())
	}
}

// afterProof suggests what to do after a proof has ended the search.
func (c *check) afterProof() []render.Command {
	return []render.Command{
		{Line: c.again(explorer.Holds, "report", "--out DIR"), Tells: "write a report"},
		{Line: c.again(explorer.Holds, "", "--proof none"), Tells: "search every state instead"},
	}
}

// searchBesideProof replaces a search that a proof of the model's properties has ended. The report presents that proof,
// beside a search at the usual size that its reader can repeat.
func (b *bundle) searchBesideProof(ctx context.Context, theorem *search.Theorem) (*searched, error) {
	c := b.check
	if asked := catalog.AskedOf(c.entry); asked != nil {
		c.entry = asked.Base
	}
	covered := c.entry.Name + " " + search.Flags(c.entry, catalog.Given(c.entry, theorem.At))
	if theorem.Partition != "" {
		covered += ", under the partition " + theorem.Partition
	}
	c.solver, c.question, c.fitted = nil, catalog.Question{}, nil
	for _, p := range c.entry.Params {
		if isSize := p.Bound || p.Counts != ""; isSize {
			c.constants[p.Name].given = false
		}
	}
	found, err := b.search(ctx)
	if err == nil && found.result.Verdict == explorer.Holds {
		found.decided.Theorem, found.covered = theorem, covered
		found.result.Ledger.Notes = append(found.result.Ledger.Notes,
			"the proof for all sizes also covers "+covered+", which is too large to search")
	}
	return found, err
}
