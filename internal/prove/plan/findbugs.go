package plan

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/search"
	"github.com/mcheck/mcheck/internal/prove/found"
)

// How many states are searched for a violation before lemmas are: of a Go model, of each larger size, and of a module.
const (
	statesForBugs       = 300_000
	largerStatesForBugs = 50_000
	moduleStatesForBugs = 20_000
)

// A larger instance has one constant raised by one.
type larger struct {
	constants catalog.Constants
	flag      string
	// processes says that the constant counts processes. Another one may well be a limit that the protocol assumes,
	// such as the number of faulty servers.
	processes bool
}

// largerSizes lists the larger instances. The number of processes comes first: if the model does not name that
// constant, it is taken to be the first number.
func (s *lemmaSearch) largerSizes() (all []larger) {
	if s.ThisSize {
		return nil
	}
	params, name := s.Entry.Params, cmp.Or(s.Entry.Nodes.Param, "nodes")
	nodes := slices.IndexFunc(params, func(p catalog.Param) bool { return p.Name == name })
	if nodes < 0 {
		nodes = slices.IndexFunc(params, isSize)
	}
	for k, p := range params {
		if value := s.Constants.Int(p.Name) + 1; isSize(p) && value <= p.Max {
			at := len(all)
			if k == nodes {
				at = 0
			}
			all = slices.Insert(all, at, larger{s.Constants.With(p.Name, value), p.Flag(value), k == nodes})
		}
	}
	return all
}

// lookForBugs searches reachable states for a violation of any safety property, or of the goals. It returns a report
// if it finds one that rules out an invariant, and an error if the model fails at its own size.
func (s *lemmaSearch) lookForBugs(ctx context.Context) (*found.Report, error) {
	s.begin("searching for violations")
	states := uint64(statesForBugs)
	if s.goModel == nil {
		states = moduleStatesForBugs
	}
	result, err := s.violation(ctx, s.Model, states)
	switch {
	case result == nil:
		return nil, err
	case len(result.Violations) > 0:
		return violatedBy(result.Violations[0]), nil
	case s.goModel == nil:
		return nil, nil
	}
	s.searches = []found.Search{searchOf("", result)}
	for _, size := range s.largerSizes() {
		result := s.searchAt(ctx, size.constants)
		if result == nil {
			continue
		}
		violated := len(result.Violations) > 0
		if violated && (size.processes || s.Constants.Bug != "") && s.persists(ctx, size) {
			r := violatedBy(result.Violations[0])
			r.ViolatedAt, s.Constants = size.flag, size.constants
			return r, nil
		}
		if violated && size.processes { // lemmas need not hold in its states
			s.problem.Problem.Larger = nil
		}
		s.searches = append(s.searches, searchOf(size.flag, result))
	}
	return nil, nil
}

// persists reports whether a larger instance has a violation however its other numbers are raised. If not, one of
// them, such as the size of a quorum, may have to grow with the instance, and the model is not to blame.
func (s *lemmaSearch) persists(ctx context.Context, size larger) bool {
	raised, greatest := []catalog.Constants{size.constants}, []catalog.Constants(nil)
	for _, p := range s.Entry.Params {
		value := s.Constants.Int(p.Name)
		if !isSize(p) || value != size.constants.Int(p.Name) || value >= p.Max {
			continue
		}
		if len(raised) >= found.MaxVariations {
			return false
		}
		for _, c := range raised {
			raised = append(raised, c.With(p.Name, value+1))
		}
		greatest = append(greatest, size.constants.With(p.Name, min(p.Max, 2*value+2)))
	}
	return !slices.ContainsFunc(slices.Concat(raised[1:], greatest), func(c catalog.Constants) bool {
		result := s.searchAt(ctx, c)
		return result != nil && len(result.Violations) == 0
	})
}

// searchAt searches a larger instance. It returns nil if the model does not allow the constants, or fails with them.
func (s *lemmaSearch) searchAt(ctx context.Context, constants catalog.Constants) *explorer.Result {
	model := s.fitting(constants)
	if model == nil {
		return nil
	}
	result, _ := s.violation(ctx, model, largerStatesForBugs)
	return result
}

// violation runs one search. Its result is nil if there is nothing to search for, or if the model's code fails.
func (s *lemmaSearch) violation(ctx context.Context, m *machine.Model, states uint64) (*explorer.Result, error) {
	names := search.SafetyProperties(m)
	if len(s.Goals) > 0 {
		names = s.Goals
	}
	tolerant := *m
	tolerant.AllowDeadlock = true
	compiled, err := tolerant.Compile(machine.CompileOptions{Properties: names})
	if err != nil || len(names) == 0 {
		return nil, err
	}
	return explorer.Run(ctx, compiled,
		explorer.Options{Workers: s.Options.Workers, MaxStates: cmp.Or(s.Options.MaxReachable, states)})
}

func searchOf(flag string, r *explorer.Result) found.Search {
	s := found.Search{Constants: flag, States: r.Distinct, Complete: r.Ledger.Exhausted}
	if len(r.Violations) > 0 {
		s.Violated = r.Violations[0].Property
	}
	return s
}

func violatedBy(b *explorer.Behaviour) *found.Report {
	var trace []found.Step
	for k, step := range b.Trace {
		if k == 0 {
			step.Label = ""
		}
		trace = append(trace, found.Step{Label: step.Label, State: step.State})
	}
	return found.Violation(b.Property, trace)
}

// adviceOnViolation says how to get an invariant despite a violation, where that is possible.
func (s *lemmaSearch) adviceOnViolation(r *found.Report) (next []string) {
	if r.ViolatedAt != "" {
		next = append(next, "if the model is not meant for that size, use --this-size")
	}
	if s.goModel != nil && !slices.Contains(r.Properties, r.Violated) {
		next = append(next, fmt.Sprintf("use --goal %s to prove only that invariant", r.Properties[0]))
	}
	return next
}
