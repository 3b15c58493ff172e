package report

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// The limits of [Solve]: for the whole proof, and for one query.
const (
	solverTime = time.Minute
	queryTime  = 3 * time.Second
)

// Solved is the outcome of an attempt to prove the invariants of a TLA+ module for all sizes.
type Solved struct {
	request allsizes.Request
	result  *allsizes.Result // may be nil
	whyNot  string           // empty if the result is a proof
	grant   *gate.Grant      // nil unless the module specifies a Go model
}

// Solve asks an SMT solver, for at most a minute, to prove the invariants of an entry that was loaded from TLA+. It
// uses the lemmas that the written proof selects, if there is one. It returns nil if no solver is installed.
func Solve(ctx context.Context, e *catalog.Entry) *Solved {
	ctx, cancel := context.WithTimeout(ctx, solverTime)
	defer cancel()
	s := &Solved{request: solverRequest(e)}
	req := s.request
	req.Timeout = queryTime
	r, err := allsizes.Module(ctx, e, req)
	if errors.Is(err, allsizes.ErrNoSolver) && !isBrokenSolver(err) {
		return nil
	}
	s.result, s.whyNot = r, allsizes.WhyNot(ctx, r, err)
	if s.whyNot == "" && r.Sizes == allsizes.OneSize {
		s.whyNot = "the module has no size parameter"
	}
	return s
}

// NoSolver returns an outcome for when [Solve] has none. It says what installing a solver would add.
func NoSolver() *Solved { return &Solved{whyNot: installSolver + "try to prove the invariants"} }

func solverRequest(e *catalog.Entry) (req allsizes.Request) {
	req.Lemmas, req.Type = proof.Selection(e)
	req.StopAtFailure = true
	return req
}

// proved returns the proof, or nil. So does a nil Solved.
func (s *Solved) proved() *allsizes.Result {
	if s == nil || s.whyNot != "" {
		return nil
	}
	return s.result
}

// Line says in one line what the solver proved, or why it proved nothing.
func (s *Solved) Line() string {
	r := s.proved()
	if r == nil {
		return "not proved for all sizes: " + s.whyNot
	}
	return "PROVED: " + strings.Join(theorems(r), ", ") + " in " + modulesOf(r) + ", " + r.Range() + r.Caveat()
}

// theorems returns the invariants of the configuration, without the type invariant and the names of lists of lemmas.
func theorems(r *allsizes.Result) []string {
	names := slices.DeleteFunc(slices.Clone(r.Properties), func(name string) bool {
		return name == r.Lemmas[0] || name == allsizes.FoundInvariant
	})
	if len(names) == 0 {
		return r.Invariants()
	}
	return names
}

// solved states the solver's theorem on the first page.
func (d *document) solved() []doc.Block {
	if why := d.subject.Proof.Unsolved(); why != "" {
		if len(d.provedForAllSizes().Proves()) > 0 {
			return []doc.Block{doc.Para(doc.WithCode("The solver's proofs for all sizes are incomplete: " + period(why)))}
		}
		return []doc.Block{doc.Para(doc.WithCode("Nothing is marked as proved for all sizes: " + period(why)))}
	}
	s := d.subject.Solved
	r := s.proved()
	if s == nil {
		return nil
	} else if r == nil {
		return []doc.Block{sentence("An SMT solver did not prove the invariants for all sizes: %s", period(s.whyNot))}
	}
	mark := "[proved for all sizes]"
	if r.Sizes != allsizes.AllSizes {
		mark = "[proved for the sizes that the module assumes]"
	}
	text := " Every reachable state of " + modulesOf(r) + " satisfies " + strings.Join(theorems(r), ", ") + ", " +
		r.Range() + r.Caveat() + ". "
	blocks := []doc.Block{
		doc.Para(doc.Styled(doc.Bold, "Theorem."), doc.Plain(doc.WithSymbols(text)), doc.Styled(doc.Proved, mark)),
		sentence("An SMT solver proved the theorem by induction on the steps, with the lemmas %s.",
			strings.Join(r.Lemmas, ", ")),
	}
	blocks = slices.Insert(blocks, 1, d.tested()...)
	if d.subject.Entry.Proof == nil || d.subject.Short { // or else the appendix has them
		blocks = append(blocks, d.allSizesChecks()...)
	}
	return blocks
}

// solvedEvidence is the claim that a solver proved invariants of the module in the evidence.
type solvedEvidence struct {
	Lemmas     []string       `json:"lemmas,omitempty"` // as selected; none stands for the default
	Type       string         `json:"type,omitempty"`
	Invariants []string       `json:"invariants"`
	Sizes      allsizes.Sizes `json:"sizes"`
}

func (s *Solved) evidence() *solvedEvidence {
	r := s.proved()
	if r == nil {
		return nil
	}
	return &solvedEvidence{Lemmas: s.request.Lemmas, Type: s.request.Type, Invariants: r.Invariants(), Sizes: r.Sizes}
}

// solved repeats the proof for all sizes of a module.
func (v *Verifier) solved(ctx context.Context, c *claim) (Finding, error) {
	f, claimed := Finding{What: allSizesFinding}, c.TLA.AllSizes
	if v.Quick {
		return f.skip("not re-checked with --quick"), nil
	}
	r, err := allsizes.Module(ctx, c.entry, allsizes.Request{
		Lemmas: claimed.Lemmas, Type: claimed.Type, StopAtFailure: true,
	})
	_, unfit := errors.AsType[*allsizes.RequestError](err)
	switch whyNot := allsizes.WhyNot(ctx, r, err); {
	case ctx.Err() != nil:
		return f.abandon("not finished: " + context.Cause(ctx).Error()), ctx.Err()
	case unfit || err == nil && r.Verdict == allsizes.Refuted:
		return f.wrong(c, shorten(whyNot)), nil
	case whyNot != "": // this depends on the solver's version and on the machine, and accuses no one
		return f.skip("not confirmed: " + whyNot), nil
	case !slices.Equal(claimed.Invariants, r.Invariants()) || claimed.Sizes != r.Sizes:
		return f.wrong(c, "tla.all_sizes differs from what the solver proves: "+
			brief(strings.Join(r.Invariants(), ", "))+", "+r.Range()), nil
	}
	f.Note = display.Count(uint64(len(claimed.Invariants)), "invariant") + " proved again by " +
		strings.Join(r.Solvers, ", ") + ", " + r.Range()
	return f, nil
}
