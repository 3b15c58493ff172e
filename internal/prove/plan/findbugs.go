package plan

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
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
	constants  catalog.Constants
	name, flag string // of that constant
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
			all = slices.Insert(all, at, larger{s.Constants.With(p.Name, value), p.Name, p.Flag(value), k == nodes})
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
	s.searches = append(s.searches, s.searchOf("", s.Constants, result))
	for _, size := range s.largerSizes() {
		result := s.searchAt(ctx, size.constants)
		if result == nil {
			continue
		}
		violated := len(result.Violations) > 0
		if violated && s.intended(ctx, size) {
			r := violatedBy(result.Violations[0])
			r.ViolatedAt, s.Constants = size.flag, size.constants
			return r, nil
		}
		if violated && size.processes { // lemmas need not hold in its states
			s.problem.OnlyTestLarger()
		}
		s.searches = append(s.searches, s.searchOf(size.flag, size.constants, result))
	}
	return nil, nil
}

// intended reports whether the model is to blame for a violation of a larger instance. It is if the violation needs
// the injected bug. It also is if the model allows that many processes, and no values that it allows for its other
// constants make it correct. Otherwise one of these, such as the size of a quorum, may have to change too.
func (s *lemmaSearch) intended(ctx context.Context, size larger) bool {
	if s.Constants.Bug != "" {
		correct := s.searchAt(ctx, size.constants.WithBug(""))
		return correct != nil && len(correct.Violations) == 0 && ctx.Err() == nil
	}
	others := slices.DeleteFunc(slices.Clone(s.Entry.Params), func(p catalog.Param) bool { return p.Name == size.name })
	ranges := make([][2]int, len(others))
	for k, p := range others {
		ranges[k][0], ranges[k][1] = p.Range()
	}
	return size.processes && found.Always(ranges, func(values []int) bool {
		constants := size.constants
		for k, p := range others {
			constants = constants.With(p.Name, values[k])
		}
		model := s.fitting(constants)
		if model == nil {
			return true
		}
		result, _ := s.violation(ctx, model, largerStatesForBugs)
		return result != nil && len(result.Violations) > 0
	})
}

// lower adopts a smaller instance, unless the model has a violation there without a bug. The constants may then not
// go together, so that is only a warning.
func (s *lemmaSearch) lower(ctx context.Context, smaller instance) {
	changed := maps.Clone(smaller.constants.Values)
	maps.DeleteFunc(changed, func(name string, v int) bool { return v == s.Constants.Int(name) })
	if len(changed) > 0 && s.Constants.Bug == "" {
		if r, _ := s.violation(ctx, smaller.proof.Model, statesForBugs); r != nil && len(r.Violations) > 0 {
			s.searches = append(s.searches, s.searchOf(search.Flags(s.Entry, changed), smaller.constants, r))
			return
		}
	}
	s.Constants, s.notes, s.Model = smaller.constants, smaller.notes, smaller.proof.Model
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
	tolerant.IgnoreDeadlock()
	compiled, err := tolerant.Compile(machine.CompileOptions{Properties: names})
	if err != nil || len(names) == 0 {
		return nil, err
	}
	return explorer.Run(ctx, compiled,
		explorer.Options{Workers: s.Options.Workers, MaxStates: cmp.Or(s.Options.MaxReachable, states)})
}

func (s *lemmaSearch) searchOf(flag string, constants catalog.Constants, r *explorer.Result) found.Search {
	out := found.Search{Constants: flag, States: r.Distinct, Complete: r.Ledger.Exhausted}
	if len(r.Violations) > 0 {
		out.Violated = r.Violations[0].Property
		out.Command = s.command(constants, out.Violated)
	}
	return out
}

// command returns the command line that checks a property. It gives all constants, because a check has other defaults.
func (s *lemmaSearch) command(constants catalog.Constants, property string) string {
	words := []string{s.Command, search.Flags(s.Entry, constants.Values), "--property " + safe.ShellWord(property)}
	if constants.Bug != "" {
		words = append(words, "--bug "+safe.ShellWord(constants.Bug))
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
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
