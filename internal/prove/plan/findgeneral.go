package plan

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// The limits of the attempts to make lemmas general.
const (
	firstEffort  = 60 // of the first search, before that with more candidates
	secondEffort = 300
	maxRounds    = 8               // of asking the solver and continuing the search
	generalTime  = 4 * time.Minute // for everything after the first search has ended
	queryTime    = 3 * time.Second
)

// An attempt is a result of a search in a module, with what is known of it at other sizes.
type attempt struct {
	subject  *found.Subject
	result   *infer.Result
	formulas []string
	failures []found.Failure
	proof    *found.AllSizes // nil unless a solver was asked
	open     bool            // the solver has left an obligation unproved
	lesson   infer.Lesson
}

func (a *attempt) proved() bool { return a.proof != nil && a.proof.Reason == "" }

// fails reports whether the lemmas are known to be false, or not inductive, at another size.
func (a *attempt) fails() bool {
	return a.result.FailsWhenLarger() || a.failures != nil || a.proof != nil && a.proof.Refuted
}

// improvable reports whether other lemmas might do better. None can if a property is violated at another size.
func (a *attempt) improvable() bool {
	unsafe := slices.ContainsFunc(a.failures, func(f found.Failure) bool { return f.Property != "" })
	return !unsafe && (a.result.Outcome != infer.Found || a.fails() || a.open)
}

// better returns b if it establishes more than a.
func better(a, b *attempt) *attempt {
	for _, merit := range []func(*attempt) bool{
		(*attempt).proved,
		func(x *attempt) bool { return x.result.Exhaustive },
		func(x *attempt) bool { return x.result.Outcome == infer.Found },
		func(x *attempt) bool { return x.result.Outcome == infer.Found && !x.fails() },
	} {
		if merit(a) && !merit(b) {
			return a
		} else if merit(b) && !merit(a) {
			return b
		}
	}
	return a
}

// findInModule searches for lemmas, and tries to make them general. If it cannot, it searches with more candidates.
func (s *lemmaSearch) findInModule(ctx context.Context, opts infer.Options) (*infer.Result, error) {
	if s.ThisSize {
		return infer.Find(ctx, s.problem.Problem, opts)
	}
	s.problem.Grow()
	opts.Effort = firstEffort
	session, result, err := infer.Begin(ctx, s.problem.Problem, opts)
	if err != nil || result.Outcome == infer.Unsafe {
		return result, err
	}
	limited, cancel := context.WithTimeout(ctx, generalTime)
	defer cancel()
	s.best = s.improve(limited, s.problem, session, result)
	if s.best.improvable() && limited.Err() == nil {
		s.searchRicher(limited, opts)
	}
	if s.best.result.Outcome == infer.Stopped && ctx.Err() == nil {
		if result, err = session.Resume(ctx); err != nil {
			return nil, err
		}
		limited, cancel := context.WithTimeout(ctx, generalTime)
		defer cancel()
		s.best = s.improve(limited, s.problem, session, result)
	}
	s.problem = s.best.subject
	return s.best.result, nil
}

func (s *lemmaSearch) searchRicher(ctx context.Context, opts infer.Options) {
	richer := s.problem.Richer()
	if richer == nil {
		return
	}
	richer.Grow()
	opts.Effort = secondEffort
	if session, result, err := infer.Begin(ctx, richer.Problem, opts); err == nil && result.Outcome == infer.Found {
		s.best = better(s.best, s.improve(ctx, richer, session, result))
	}
}

// improve continues a search at the sizes at which its lemmas fail, and returns the best result.
func (s *lemmaSearch) improve(
	ctx context.Context, subject *found.Subject, session *infer.Session, result *infer.Result,
) *attempt {
	best := s.judge(ctx, subject, result)
	if result.Outcome != infer.Found || result.FalseWhenLarger() { // then the candidates had nothing better
		return best
	}
	for round, last := 0, best; round < maxRounds && last.improvable(); round++ {
		s.begin("searching for lemmas that hold at other sizes")
		next, err := session.Generalise(ctx, last.lesson)
		if err != nil || next == nil || next.Outcome != infer.Found ||
			slices.Equal(formulasOf(subject, next), last.formulas) {
			break
		}
		last = s.judge(ctx, subject, next)
		best = better(best, last)
	}
	return best
}

func formulasOf(subject *found.Subject, result *infer.Result) (all []string) {
	for _, l := range result.Lemmas {
		all = append(all, subject.TLA(l))
	}
	return all
}

// judge tests the lemmas at other sizes. If they pass, it asks a solver whether they are inductive for all sizes.
func (s *lemmaSearch) judge(ctx context.Context, subject *found.Subject, result *infer.Result) *attempt {
	a := &attempt{subject: new(*subject), result: result, formulas: formulasOf(subject, result)}
	checked := subject.Checked() // the search may go on
	a.subject.Checked = func() *induct.Result { return checked }
	if a.failures = subject.Test(result, a.formulas); result.Outcome != infer.Found || a.fails() {
		return a
	}
	s.begin("proving the lemmas for all sizes")
	names := subject.Names(result.Lemmas)
	proof, err := allsizes.Module(ctx, s.Entry, allsizes.Request{
		StopAtFailure: true, Timeout: queryTime, Workers: s.Options.Workers,
		Added: &allsizes.Added{Names: names, Formulas: a.formulas},
	})
	if errors.Is(err, allsizes.ErrNoSolver) {
		return a
	}
	a.proof = &found.AllSizes{Reason: allsizes.WhyNot(ctx, proof, err)}
	if a.proved() {
		a.proof.Range = proof.Range() + proof.Caveat()
		a.proof.Assumptions = strings.Join(proof.Assumptions, " ")
	} else if err == nil {
		a.learn(subject, proof, names)
	}
	return a
}

// learn takes the size and the state of the solver's counterexample, if it has one.
func (a *attempt) learn(subject *found.Subject, proof *allsizes.Result, names []string) {
	all := slices.Concat(proof.Obligations, proof.Evaluations)
	a.open = slices.ContainsFunc(all, func(o allsizes.Obligation) bool { return o.Status != allsizes.Proved })
	k := slices.IndexFunc(all, func(o allsizes.Obligation) bool { return o.Status == allsizes.Refuted })
	if k < 0 {
		return
	}
	a.lesson, a.proof.Constants = subject.Learn(all[k].Model)
	a.proof.Refuted = true
	a.failures = subject.Test(a.result, a.formulas)
	lemma := slices.Index(names, strings.TrimRight(all[k].Lemma, "_"))
	if all[k].Kind == allsizes.Initial && lemma >= 0 && a.proof.Constants != "" {
		a.failures = append(a.failures, found.Failure{Constants: a.proof.Constants, Lemmas: []int{lemma}})
	}
}

// generalise adds to the report what is known of the lemmas at other sizes. A failure there changes no verdict.
func (s *lemmaSearch) generalise(r *found.Report) {
	a := s.best
	if a == nil || r.Verdict == found.Violated || len(r.Lemmas) == 0 && r.Outcome != infer.Found {
		return
	}
	r.Limit(a.failures, func(property string) string { return s.command(s.Constants, property) })
	if r.AllSizes = a.proof; a.proved() {
		r.Verdict, r.Reason = found.Proved, "" // the proof covers this size, which may have been only sampled
	}
}
