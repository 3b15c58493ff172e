package sim

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file deals with package-level variables, which a simulated crash does not reset.

// variableList shortens the text of a report of variables.
func variableList(report string) string {
	const shown = 3
	names := strings.Fields(report)
	if len(names) > shown {
		names = append(names[:shown], "and more")
	}
	return strings.Join(names, ", ")
}

// dotless returns the value of Task.Dotless.
func (t *Target) dotless() string {
	var paths []string
	for _, p := range t.stateful {
		importPath, _, _ := strings.Cut(p.ImportPath, " ")
		if top, _, _ := strings.Cut(importPath, "/"); !strings.Contains(top, ".") {
			paths = append(paths, importPath)
		}
	}
	return strings.Join(paths, " ")
}

// surviving says which variables have kept their values across a crash, or returns "".
func (r *Run) surviving() string {
	if r.variables == "" {
		return ""
	}
	return "a crash does not reset package-level variables, and these have changed: " + variableList(r.variables)
}

// sharing says which variables have changed while several nodes were running, or returns "".
func (r *Run) sharing() string {
	if r.shared == "" {
		return ""
	}
	return "all nodes share package-level variables, and these have changed: " + variableList(r.shared)
}

// These begin the Note of a test that passes only because variables survive a crash, or because nodes share them.
const (
	needsVariables = "it fails if a crash resets "
	needsSharing   = "it fails if each node has its own "
)

// probes returns the ways of treating variables as real nodes do that may make a run fail. Those that have changed are
// reset when all nodes have crashed. Some seeds also reset the direct dependencies in the module cache, and give each
// node its own variables, among which may be a lock.
func (p *Program) probes(r *Run) (probes []simnet.Task) {
	const firstSeeds, thenEach = 32, 8
	sampled := r.Seed <= firstSeeds || r.Seed%thenEach == 0
	if r.variables != "" {
		probes = append(probes, simnet.Task{Reset: simnet.ResetAlone})
	}
	if sampled && r.hasCrash() {
		if direct := p.directModules(); direct != "" {
			probes = append(probes, simnet.Task{Reset: simnet.ResetAlone, Module: direct})
		}
	}
	if sampled && r.Plan.Nodes > 1 {
		probes = append(probes, simnet.Task{Reset: simnet.ResetNodes})
	}
	return probes
}

// probeVariables repeats a run that has passed with its probes. Those of the sampled seeds may break a program, so only
// a failed check counts there.
func (p *Program) probeVariables(ctx context.Context, task simnet.Task, r *Run) error {
	if r.Problem != nil || task.Plan != nil || task.Reset != "" {
		return nil
	}
	for _, probe := range p.probes(r) {
		task.Reset, task.Module, task.NoEvents = probe.Reset, probe.Module, true
		fresh, err := p.run(ctx, task)
		if err != nil {
			return err
		}
		found, need, names := fresh.Problem, needsVariables, fresh.variables
		if probe.Reset == simnet.ResetNodes {
			need, names = needsSharing, fresh.shared
		}
		harmless := probe == simnet.Task{Reset: simnet.ResetAlone}
		if found != nil && found.doubtable() && names != "" &&
			(harmless || found.Kind == Assertion || found.Kind == Violation) {
			r.note = fmt.Sprintf("%s%s, as a real one does: %s (seed %d)",
				need, variableList(names), found.Summary(), task.Seed)
			break
		}
	}
	return nil
}

// doubtIdentity withdraws a charge against several starts if the program chooses an identity while it is initialized.
func (t *Target) doubtIdentity(f *Failure) {
	if !f.Problem.doubtable() || f.Plan.Nodes < 2 && !f.hasCrash() {
		return
	}
	for _, p := range slices.DeleteFunc(slices.Clone(t.stateful), listed.cached) {
		for _, name := range slices.DeleteFunc(p.paths(p.GoFiles), isTestFile) {
			if call := initialIdentity(name); call != "" {
				place, _ := t.place(filepath.ToSlash(name))
				f.Problem.withdraw(fmt.Sprintf("%s calls %s during initialization, so all starts of nodes get one result",
					place, call))
				f.Problem.hint = ownState
				return
			}
		}
	}
}

const ownState = "keep a node's state in values that Start creates"

// doubtSharing withdraws a charge against several nodes if its seed passes when each has package-level variables of its
// own, as real ones do.
func (p *Program) doubtSharing(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Plan.Nodes < 2 {
		return nil
	} else if f.Problem.Kind == Race {
		return p.doubtRace(ctx, f)
	}
	r, err := p.runSeed(ctx, simnet.Task{Test: f.Test, Seed: f.Found.Seed, NoEvents: true, Reset: simnet.ResetApart})
	if err != nil || r.shared == "" || f.Problem.same(r.Problem) {
		return err
	}
	if f.Problem.hint = r.sharing() + "; " + ownState; r.Problem == nil {
		f.Problem.withdraw(r.sharing())
		f.Problem.hint = "the seed passes if each node has its own; " + ownState
	}
	return nil
}

// doubtRace withdraws a race that no node has alone, if the nodes change package-level variables.
func (p *Program) doubtRace(ctx context.Context, f *Failure) error {
	shared, module := "", ""
	for _, m := range p.cachedModules() {
		if strings.HasPrefix(f.Problem.Place, m+"/") && len(m) > len(module) {
			module = m
		}
	}
	for id := simnet.NoNode; id < f.Plan.Nodes; id++ { // first with none, so that the run goes on
		r, err := p.runSeed(ctx, simnet.Task{
			Test: f.Test, Seed: f.Seed, Plan: f.followed, NoEvents: true, Locks: true, Watched: &id, Module: module,
		})
		if err != nil || f.Problem.same(r.Problem) {
			return err
		}
		shared = cmp.Or(shared, r.sharing())
	}
	if shared != "" {
		f.Problem.withdraw(shared)
		f.Problem.hint = ownState
	}
	return nil
}

// registersTwice matches the panics of the usual package-level registries.
var registersTwice = regexp.MustCompile(`conflicts with pattern|multiple registrations|Reuse of exported var|` +
	`flag redefined|Register called twice|duplicate metrics collector`)

// doubtRegistry withdraws a panic that comes of starting several nodes, or one several times, in one process.
func (r *Run) doubtRegistry() {
	if p := r.Problem; p.Kind == Panic && r.Plan.Nodes > 0 && registersTwice.MatchString(p.Message) {
		p.withdraw("all starts of nodes share the package-level variables of one process")
		p.hint = "let Start create a registry of its own, such as http.NewServeMux or rpc.NewServer"
	}
}

// doubtVariables withdraws a charge that goes away if a restart resets those variables, with the smallest plan and with
// that of the seed. If that breaks the test in another way, those of test files may be its disks, and are left alone.
func (p *Program) doubtVariables(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Problem.Kind == Race || f.variables == "" {
		return nil
	}
	hint := ownState
	for _, reset := range []string{simnet.ResetAlways, simnet.ResetNodes} {
		passes := false
		for _, task := range []simnet.Task{{Seed: f.Seed, Plan: f.followed}, {Seed: f.Found.Seed}} {
			task.Test, task.NoEvents, task.Reset = f.Test, true, reset
			r, err := p.runSeed(ctx, task)
			if err != nil || f.Problem.same(r.Problem) {
				return err
			}
			passes = passes || r.Problem == nil
		}
		if passes {
			hint = "the failure goes away if a restart resets them; " + ownState
			break
		}
	}
	f.Problem.withdraw(f.surviving())
	f.Problem.hint = hint
	return nil
}

// doubtModules withdraws a charge that the variables of a module in the module cache explain. Most such variables are
// caches, so they get no note, and a reset that ends one run's failure proves little.
func (p *Program) doubtModules(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Problem.Kind == Race || f.Plan.Nodes < 2 && !f.hasCrash() {
		return nil
	}
	modules := slices.Compact(slices.Sorted(maps.Values(p.cachedModules())))
	if len(modules) == 0 {
		return nil
	}
	seen, err := p.follow(ctx, f, simnet.Task{Locks: true, Module: strings.Join(modules, " ")}, f.Seed)
	if err != nil {
		return err
	}
	for _, module := range modules {
		changed := &Run{variables: ofModule(seen.variables, module), shared: ofModule(seen.shared, module)}
		for _, way := range [][2]string{{simnet.ResetAlways, changed.surviving()}, {simnet.ResetApart, changed.sharing()}} {
			reset, cause := way[0], way[1]
			if cause == "" {
				continue
			}
			if explained, err := p.explains(ctx, f, simnet.Task{Reset: reset, Module: module}); err != nil {
				return err
			} else if explained {
				f.Problem.withdraw(cause)
				f.Problem.hint = "the failure goes away if each start of a node has its own; " + ownState
				return nil
			}
		}
	}
	return nil
}

// ofModule returns the part of a report of variables that belongs to a module in the module cache.
func ofModule(report, module string) string {
	other := func(name string) bool { return !strings.HasPrefix(name, module+":") }
	return strings.Join(slices.DeleteFunc(strings.Fields(report), other), " ")
}
