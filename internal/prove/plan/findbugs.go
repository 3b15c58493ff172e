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

// How many states of a Go model are searched for a violation before lemmas are: at its size, and at each larger one.
const (
	statesForBugs       = 300_000
	largerStatesForBugs = 50_000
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

// safetyProperties returns the names of the safety properties that a check would examine.
func safetyProperties(m *machine.Model) (names []string) {
	for _, p := range m.Properties {
		if p != nil && p.Kind != machine.KindReachable && !p.Kind.Temporal() && !p.OnRequest &&
			!slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}

// lookForBugs searches reachable states of a Go model for a violation of any safety property, or of the goals.
// It returns a report if it finds one that rules out an invariant.
func (s *lemmaSearch) lookForBugs(ctx context.Context, m *machine.Model) *found.Report {
	s.begin("searching for violations")
	result := s.violation(ctx, m, cmp.Or(s.Options.MaxReachable, statesForBugs))
	if result == nil {
		return nil
	}
	if len(result.Violations) > 0 {
		return violatedBy(result.Violations[0])
	}
	s.searches = []found.Search{searchOf("", result)}
	for _, size := range s.largerSizes() {
		model, err := search.Make(s.Entry, size.constants)
		if err != nil { // the constants do not go together
			continue
		}
		switch result := s.violation(ctx, model.Untyped(), cmp.Or(s.Options.MaxReachable, largerStatesForBugs)); {
		case result == nil:
		case len(result.Violations) > 0 && (size.processes || s.Constants.Bug != ""):
			r := violatedBy(result.Violations[0])
			r.ViolatedAt, s.Constants = size.flag, size.constants
			return r
		default:
			s.searches = append(s.searches, searchOf(size.flag, result))
		}
	}
	return nil
}

// violation runs one search. It returns nil if the model's code fails, which the search for lemmas reports if it
// happens at the model's own size.
func (s *lemmaSearch) violation(ctx context.Context, m *machine.Model, states uint64) *explorer.Result {
	names := safetyProperties(m)
	if len(s.Goals) > 0 {
		names = s.Goals
	}
	tolerant := *m
	tolerant.AllowDeadlock = true
	compiled, err := tolerant.Compile(machine.CompileOptions{Properties: names})
	if err != nil || len(names) == 0 {
		return nil
	}
	result, err := explorer.Run(ctx, compiled, explorer.Options{Workers: s.Options.Workers, MaxStates: states})
	if err != nil {
		return nil
	}
	return result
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
