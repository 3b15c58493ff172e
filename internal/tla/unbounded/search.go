package unbounded

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

// The limits of the search before the solver is asked, and of the random walks before it gets its whole time.
const (
	briefStates = 1_000
	briefTime   = time.Second
	walks       = 50_000
	walkLength  = 200
)

// The limits of the search that covers an instance whose configuration bounds Nat, Int or Seq.
const (
	coveringStates = 100_000
	coveringTime   = 30 * time.Second
)

// The limits of the search of one larger instance, and the time for all.
const (
	beyondStates = 30_000
	beyondWalks  = 200
	beyondTime   = 30 * time.Second
)

// searcher looks for a reachable state of the configured instance in which a lemma is false.
type searcher struct {
	module *tla.Module
	bounds string // further statements of the configuration
	req    allsizes.Request
	// overrides reports that the configuration replaces a definition.
	overrides bool
}

func newSearcher(m *tla.Module, problem smt.Problem, n notes, req allsizes.Request) searcher {
	return searcher{m, n.search, req, slices.ContainsFunc(m.Config.Constants, func(b config.Binding) bool {
		d := problem.Spec.Names[b.Name.Text]
		return d == nil || d.Body != nil && problem.Fixed[b.Name.Text] == nil
	})}
}

// load returns the configured instance with more invariants.
func (s searcher) load(predicates []string) (*tla.Module, error) {
	m := s.module
	file := m.Files[len(m.Files)-1]
	text := file.Text + "\n" + s.bounds
	for _, name := range predicates {
		if !slices.ContainsFunc(m.Config.Invariants, func(n config.Name) bool { return n.Text == name }) {
			text += "\nINVARIANT " + name
		}
	}
	return tla.Read(m.Files[0], &source.File{Name: file.Name, Text: text}, among(m.Files), tla.Options{Lenient: true})
}

// confirms reports whether a search of the whole configured instance finishes, and finds all that r claims to hold.
func (s searcher) confirms(ctx context.Context, r *allsizes.Result) bool {
	predicates := slices.DeleteFunc(r.Invariants(), func(name string) bool { return name == smt.InferredTypes })
	if r.History != nil || len(r.ActionProperties) > 0 || len(predicates) == 0 {
		return false
	}
	m, err := s.load(predicates)
	if err != nil {
		return false
	}
	opts := explorer.Options{Workers: s.req.Workers, MaxStates: coveringStates, Timeout: coveringTime}
	found, err := check(ctx, m, predicates, opts)
	return err == nil && found.Verdict == explorer.Holds
}

// check searches a module for violations of some of its invariants, and of nothing else.
func check(ctx context.Context, m *tla.Module, predicates []string, opts explorer.Options) (*explorer.Result, error) {
	model := *m.Untyped()
	model.AllowDeadlock = true
	return explorer.Check(ctx, &model, explorer.CheckOptions{
		Options: opts, Properties: predicates, NoReduction: true,
	})
}

// violation returns nil if it finds none, as in an instance that cannot be searched.
func (s searcher) violation(ctx context.Context, predicates []string, long bool) *allsizes.Violation {
	if !long && s.overrides { // a proof may yet succeed without them, and then says which one is in the way
		return nil
	}
	opts := explorer.Options{Workers: 1, MaxStates: briefStates, Timeout: briefTime}
	if long {
		opts = explorer.Options{
			Order: explorer.Simulate, Workers: s.req.Workers, Walks: walks, MaxDepth: walkLength, Seed: 1,
			Timeout: cmp.Or(s.req.Timeout, 10*time.Second),
		}
	}
	return s.find(ctx, predicates, opts)
}

// beyond searches larger instances, in which a lemma that the solver left undecided may be false.
func (s searcher) beyond(ctx context.Context, predicates []string) *allsizes.Violation {
	ctx, cancel := context.WithTimeout(ctx, beyondTime)
	defer cancel()
	for larger, constants := range s.module.NextSizes() {
		s.module = larger
		for _, opts := range []explorer.Options{
			{MaxStates: beyondStates}, {Order: explorer.Simulate, Walks: beyondWalks, MaxDepth: walkLength, Seed: 1},
		} {
			if ctx.Err() != nil {
				return nil
			}
			opts.Workers, opts.Timeout = s.req.Workers, beyondTime/8
			if v := s.find(ctx, slices.Clone(predicates), opts); v != nil {
				v.Constants = strings.Join(constants, ", ")
				return v
			}
		}
	}
	return nil
}

func (s searcher) find(ctx context.Context, predicates []string, opts explorer.Options) *allsizes.Violation {
	predicates = slices.DeleteFunc(predicates, func(name string) bool { // a configuration cannot name these
		return strings.Contains(name, "!") || s.module.Spec.Names[name] == nil
	})
	m, err := s.load(predicates)
	if err != nil || len(predicates) == 0 {
		return nil
	}
	found, err := check(ctx, m, predicates, opts)
	if err != nil || found.Violation() == nil || !slices.Contains(predicates, found.Violation().Property) {
		return nil
	}
	b := found.Violation()
	// A random walk often repeats a step that changes nothing.
	b.Trace = slices.CompactFunc(b.Trace, func(x, y explorer.Step) bool { return reflect.DeepEqual(x.State, y.State) })
	v := &allsizes.Violation{Lemma: b.Property, Bounds: s.bounds, Steps: []string{}}
	for _, step := range b.Trace[min(1, len(b.Trace)):] {
		v.Steps = append(v.Steps, step.Label)
	}
	var text strings.Builder
	_ = display.Trace(&text, b.Trace) // a Builder does not fail
	v.Trace = text.String()
	return v
}
