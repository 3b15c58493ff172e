package plan

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/infer/gostate"
	"github.com/mcheck/mcheck/internal/show/display"
)

// FoundBy is the first line of the code that Find returns.
const FoundBy = "Found by mcheck induct --find. You may edit this file."

// FindRequest asks for lemmas that make the invariants inductive.
type FindRequest struct {
	// Options is used for its Workers, Seed, MaxStates and MaxReachable.
	Options    induct.Options
	Goals      []string // the invariants of a Go model to prove; the default is all
	Module     Module   // nil for a Go model
	Predicates []string // operators of the module that lemmas may use
	ThisSize   bool     // do not try larger constants
	Effort     int      // with ThisSize, limits the search in a module; see infer.Options
	Out        string   // the file to which the caller writes the lemmas, for the advice; may be empty
	InModule   bool     // Out is the module itself
	Command    string   // checks the model, for the advice
}

// Module is implemented by a loaded TLA+ module. With the interface, this package need not import internal/tla.
type Module interface {
	LemmaSubject(ctx context.Context, predicates []string, opts induct.Options) (*found.Subject, error)
}

// lemmaSearch is one run of Find.
type lemmaSearch struct {
	Subject // its constants and model become those of the result
	FindRequest
	problem  *found.Subject
	goModel  *gostate.Model // nil for a module
	notes    []string       // on how the constants were chosen
	next     larger         // the next size of a Go model
	second   larger         // and the one after that
	searches []found.Search
	best     *attempt // nil unless a module was tried at other sizes
}

// Find searches for violations, and then for lemmas.
func Find(ctx context.Context, subject Subject, req FindRequest) (r *found.Report, err error) {
	began := time.Now()
	req.Goals = slices.Compact(slices.Sorted(slices.Values(req.Goals)))
	s := &lemmaSearch{Subject: subject, FindRequest: req}
	if failure := limit.Call(func() { r, err = s.search(ctx) }); failure != nil {
		err = fmt.Errorf("model %s %w", s.Entry.Name, failure)
	}
	if s.Module != nil && tlafiles.Located(err) != nil { // a failed Assert is a violation, whose trace a search gives
		if result, _ := s.violation(ctx, s.Model, statesForBugs); result != nil && len(result.Violations) > 0 {
			r, err = s.describe(violatedBy(result.Violations[0])), nil
			r.Properties = search.SafetyProperties(s.Model)
		}
	}
	if err != nil {
		return nil, err
	}
	r.ElapsedS = time.Since(began).Seconds()
	return r, nil
}

// OfFound returns the outcome of Find.
func OfFound(r *found.Report) outcome.Outcome {
	class := map[found.Verdict]outcome.Class{
		found.Proved: outcome.Success, found.Violated: outcome.Safety, found.Incomplete: outcome.Incomplete,
	}[r.Verdict]
	reason := r.Reason
	if class == outcome.Safety {
		reason = r.Violated + " is violated"
	}
	return single(r.Title, "an inductive invariant is found", class, reason)
}

// setUp states the problem, and makes the next size of a Go model.
func (s *lemmaSearch) setUp(ctx context.Context) (err error) {
	opts := induct.Options{Workers: s.Options.Workers, MaxStates: s.Options.MaxStates}
	if s.Model.Interpreted != nil {
		if s.Module == nil {
			return refuse("--find needs the module itself; name its file in place of %s", s.Entry.Name)
		}
		if s.Model.Interpreted.View != "" { // lookForBugs evaluates the rest
			if err := search.Vet(ctx, s.Model, opts.Workers); err != nil {
				return err
			}
		}
		if s.problem, err = s.Module.LemmaSubject(ctx, s.Predicates, opts); err == nil && s.ThisSize {
			s.problem.Problem.Larger = nil
		}
		return err
	}
	if err := search.Vet(ctx, s.Model, opts.Workers); err != nil {
		return err
	}
	if s.Model.DeclaredSpace() != nil && len(s.Model.Induction.Lemmas) > 0 {
		// The model's own lemmas tell at which size an invariant can be confirmed. They have no other use here.
		if _, chosen, err := (&sizer{Subject: &s.Subject, opts: opts}).choose(ctx); err == nil && chosen.samples == 0 {
			s.lower(ctx, chosen)
		}
	}
	if s.goModel, err = gostate.New(ctx, s.Model, gostate.Options{Properties: s.Goals, Check: opts}); err != nil {
		return err
	}
	s.problem = &s.goModel.Subject
	if sizes := s.largerSizes(); len(sizes) > 0 && sizes[0].processes {
		// A next size at which the model cannot be made is not tried.
		if model := s.fitting(sizes[0].constants); model != nil {
			s.next = sizes[0]
			_ = s.goModel.SetLarger(ctx, model, s.next.flag)
			s.problem.Intended = func() bool { return s.intended(ctx, s.next) }
		}
		p := s.Entry.Params[slices.IndexFunc(s.Entry.Params, func(p catalog.Param) bool { return p.Name == sizes[0].name })]
		if value := s.Constants.Int(p.Name) + 2; value <= p.Max {
			s.second = larger{constants: s.Constants.With(p.Name, value), flag: p.Flag(value)}
			if model := s.fitting(s.second.constants); model != nil {
				_ = s.goModel.AlsoTest(ctx, model, s.second.flag)
			}
		}
	}
	return nil
}

func (s *lemmaSearch) search(ctx context.Context) (*found.Report, error) {
	if err := s.setUp(ctx); err != nil {
		return nil, err
	}
	if r, err := s.lookForBugs(ctx); err != nil {
		return nil, err
	} else if r != nil {
		r.Properties = s.problem.Properties
		return s.describe(r), nil
	}
	s.begin("searching for lemmas")
	find := func(ctx context.Context, opts infer.Options) (*infer.Result, error) {
		if s.goModel != nil {
			return s.goModel.Find(ctx, opts)
		}
		return s.findInModule(ctx, opts)
	}
	result, err := find(ctx, infer.Options{
		Seed: s.Options.Seed, MaxReachable: int(s.Options.MaxReachable), Effort: s.Effort,
		Progress: func(lemmas, _ int) {
			s.begin("searching for lemmas: " + text.Count(uint64(lemmas), "candidate") + " so far")
		},
	})
	if err != nil {
		return nil, err
	}
	if result.Violated == gostate.Panics {
		return nil, fmt.Errorf("model %s panics in a reachable state; use the check command to see where", s.Entry.Name)
	}
	if result.Outcome == infer.Unsafe && s.problem.Failure != nil {
		if err := s.problem.Failure(result.Trace[len(result.Trace)-1].State); err != nil {
			return nil, fmt.Errorf("model %s: %w", s.Entry.Name, err)
		}
	}
	alone := s.goModel != nil && result.Outcome == infer.Found && result.Exhaustive && !s.goModel.Bounded() &&
		s.goModel.Suffice(ctx, result.Lemmas)
	r := s.problem.Report(result)
	if r.ViolatedAt != "" && s.goModel != nil {
		s.Constants = s.next.constants
	}
	if n := r.NextSize; n != nil && n.Violated != "" {
		n.Command = s.command(s.next.constants, n.Violated)
	}
	s.generalise(s.describe(r))
	if k := slices.Index(s.problem.Further, s.second.flag); k >= 0 && r.Verdict != found.Violated &&
		slices.Contains(r.Properties, result.Violates[k]) {
		r.Limit([]found.Failure{{Constants: s.second.flag, Property: result.Violates[k]}},
			func(property string) string { return s.command(s.second.constants, property) })
	}
	if alone {
		r.Conjuncts = []string{}
	}
	switch r.Outcome {
	case infer.Stopped:
		r.Reason = cmp.Or(limit.Reason(ctx), r.Reason)
	case infer.Stuck:
		r.Next = []string{"define an operator that tells this state from reachable ones, and name it with --predicate"}
		if s.goModel != nil {
			r.Next = []string{"add a predicate that tells this state from reachable ones to Induction.Predicates"}
		}
		if !result.Complete {
			r.Next = slices.Insert(r.Next, 0, "check the model first: the state may be reachable")
		}
	case infer.Found:
		err = s.translate(r, result.Lemmas)
	}
	return r, err
}

// describe adds what the report does not know of the run.
func (s *lemmaSearch) describe(r *found.Report) *found.Report {
	r.Model, r.Params, r.Bug = s.Entry.Name, display.Constants(s.Entry, s.Constants), s.Constants.Bug
	r.Title = display.Run{Result: &explorer.Result{Model: r.Model}, Constants: r.Params, Bug: r.Bug}.Title()
	r.Size, r.Searches = s.notes, s.searches
	if r.Verdict == found.Violated {
		r.Next = s.adviceOnViolation(r)
	} else {
		goal := func(name string) bool { return slices.Contains(r.Properties, name) }
		r.Unproved = slices.DeleteFunc(search.SafetyProperties(s.Model), goal)
		for _, p := range s.Model.Properties {
			if s.Module != nil && p.Kind.Temporal() && !slices.Contains(r.Unproved, p.Name) {
				r.Unproved = append(r.Unproved, p.Name)
			}
		}
	}
	return r
}

// translate adds the lemmas as code, and says how to use it.
func (s *lemmaSearch) translate(r *found.Report, lemmas []infer.Lemma) error {
	r.TLAUnchecked = s.goModel != nil
	r.TLA = r.Definitions()
	if s.goModel == nil {
		r.Next = []string{"use --out with the module's own file to add the lemmas to it, or --print tla to see them"}
	} else {
		header := "// " + FoundBy
		if r.Verdict != found.Proved {
			header += "\n// " + found.Unconfirmed
		}
		for _, remark := range r.Limits() {
			header += "\n// " + remark
		}
		source, err := s.goModel.Go(lemmas, r.Conjuncts, header)
		if err != nil {
			return err
		}
		r.Go = source.Text
		r.Next = []string{"use --out lemmas.go to write the lemmas as Go, or --print tla for unchecked TLA+"}
		if filepath.Ext(s.Out) == ".go" {
			r.Next = []string{
				"wrote " + s.Out + "; add this field to the spec.Model, with its own values as arguments:",
				"Induction: " + source.Call + ",",
			}
		}
	}
	if filepath.Ext(s.Out) == ".tla" {
		r.Next = []string{"wrote " + s.Out + "; copy its definitions into the module"}
		if s.InModule {
			r.Next = []string{"added the lemmas to " + s.Out + "; prove and report now use them"}
		}
		if r.TLAUnchecked {
			r.Next = []string{"wrote " + s.Out + "; it is unchecked, so adapt it to your module and run induct on that"}
		}
	}
	return nil
}
