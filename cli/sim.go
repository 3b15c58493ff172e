package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/sim"
	"github.com/mcheck/mcheck/internal/sim/toolchain"
	"github.com/mcheck/mcheck/render"
	"github.com/mcheck/mcheck/report"
)

// simulator is the command that runs a package's simulation tests.
type simulator struct {
	testRunner
	pattern  *option[string]
	patience *option[time.Duration]
	verbose  *option[bool]
}

const simHelp = `Runs the simulation tests of a Go package with one seed after another until a run fails. It
then repeats and shrinks the failure, and prints its story. The seed decides the order of
goroutines, their stalls, random numbers and network faults. No source file is changed.

A simulation test wraps its body in simnet.Test, from github.com/mcheck/mcheck/simnet:

  func TestQueue(t *testing.T) {
      simnet.Test(t, func(t *testing.T) { ... })
  }

Inside it, simnet.Cluster runs nodes under crashes, partitions and lost messages. PACKAGE is
a directory, an import path or a pattern such as ./... (default "."). Set build tags in
GOFLAGS. The first build takes a minute or more, because it compiles the standard library.
The code runs with your rights: there is no sandbox.

Exit status: 0 all of --seeds ran without a failure; 1 a panic, code that does not compile, or
no simulation test; 2 usage error; 3 the time ran out without a failure, all tests were
skipped, or a run could not be simulated; 11 a deadlock or leaked goroutines; 12 a test
failed. A result without a failure is not a proof.`

// Sim is the command that runs the simulation tests of a Go package.
func Sim(a *app) *cobra.Command {
	s := &simulator{testRunner: newTestRunner(a), pattern: name(), patience: duration(), verbose: boolean()}
	s.patience.value = sim.DefaultPatience
	cmd := &cobra.Command{
		Use: "sim [PACKAGE]", Short: "test a Go package under simulated schedules and faults",
		Long: simHelp, GroupID: groupVerbs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return usagef("sim takes one package or a pattern such as ./..., but got %d arguments", len(args))
			}
			return s.run(cmd.Context(), append(args, ".")[0])
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.Var(s.pattern, "run", "run only the tests and subtests that match `REGEXP`, as go test does")
	f.Var(s.time, "time", "time to spend on runs, without compiling and shrinking (default 1m)")
	f.Var(s.seeds, "seeds", "run `N` seeds, or until one fails, instead of running for --time")
	f.Var(s.seed, "seed", "first seed (default 1)")
	f.Var(s.timeout, "timeout", "time limit for all work, such as 30s or 5m; replaces the default of --time")
	f.Var(s.patience, "patience", "stop a run in which simulated time stands still for this long (default 10s)")
	f.Var(s.report, "out", "write an HTML report on the failing run to the directory `DIR`")
	f.Var(s.workers, "workers", "number of parallel processes, 1..1024 (default: one per CPU)")
	addSwitch(f, s.json, "json", jsonHelp)
	s.junit.add(f)
	s.shards.add(a, cmd, f, "seeds")
	addSwitch(f, s.verbose, "verbose", "copy the output of each run to standard error")
	addSwitch(f, s.quiet, "quiet", "do not show progress")
	s.drawings.add(f, "draw the failing run as")
	return cmd
}

func (s *simulator) run(ctx context.Context, pkg string) error {
	pattern, err := sim.ParsePattern(s.pattern.value)
	if err != nil {
		return usagef("--run: %w", err)
	}
	if s.seeds.given && s.time.given {
		return usagef("--seeds and --time cannot be used together; use --timeout to limit the time")
	}
	if s.shards.active() && !s.seeds.given {
		return usagef("--shard divides the runs by seed; add --seeds N")
	}
	if err := s.shards.begin([]string{pkg}, false); err != nil {
		return err
	}
	if err := s.drawings.creatable(); err != nil {
		return err
	}
	if s.report.given {
		if err := report.CheckDir(s.report.value); err != nil {
			return usagef("--out: %w", err)
		}
	}
	if err := s.junit.begin(); err != nil {
		return err
	}
	if s.timeout.given {
		var cancel context.CancelFunc
		ctx, cancel = limit.Start(ctx, s.timeout.value, 0)
		defer cancel()
	}
	s.live = newProgress(s.err, s.quiet.value)
	summary, err := s.simulate(ctx, pkg, pattern)
	s.live.clear()
	switch reason := s.stopReason(ctx, err); {
	case errors.Is(err, errShardsRejected):
		return err
	case reason != "" && s.shards.running(): // a shard has all its seeds or no result
		return &limit.Error{Reason: reason}
	case s.shards.running():
		return s.shards.fail(err)
	case reason != "":
		summary.Stopped, err = reason, nil
	}
	if err != nil {
		return errors.Join(err, s.writeResult(pkg, simOutcome{labOutcome: failedOutcome(err)}))
	}
	return s.conclude(ctx, summary)
}

// simulate builds and runs the tests, and explains a failure. After a limit it returns what is known so far.
func (s *simulator) simulate(ctx context.Context, pkg string, pattern sim.Pattern) (sim.Summary, error) {
	summary := sim.Summary{Package: pkg, Result: &sim.Result{}}
	targets, err := sim.Find(ctx, pkg)
	if err != nil {
		return summary, err
	}
	dir, err := os.MkdirTemp("", "mcheck-sim-")
	if err != nil {
		return summary, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	suite, err := sim.Build(ctx, targets, pattern, dir, toolchain.Options{
		Compiling: func() { s.phase("compiling the standard library for simulation; this is needed only once") },
	}, func(t *sim.Target) { s.phase("compiling " + cmp.Or(t.Name, pkg)) })
	if err != nil {
		return summary, err
	}
	for _, program := range suite {
		program.Patience, summary.Weak = s.patience.value, cmp.Or(summary.Weak, program.Weak)
	}
	if summary.Weak != "" {
		s.tell("%s", summary.Weak)
	}
	tests, err := suite.Tests(ctx, pattern)
	switch {
	case err != nil:
		return summary, err
	case len(tests) == 0 && s.pattern.given:
		return summary, fmt.Errorf("%s has %w that matches %q", pkg, sim.ErrNoTests, s.pattern.value)
	case len(tests) == 0:
		return summary, fmt.Errorf("%s has %w: no test called simnet.Test", pkg, sim.ErrNoTests)
	}
	summary.Result, err = s.searchSeeds(ctx, suite, tests)
	if found := summary.Result.Failure; found != nil {
		program := suite.Program(found.Package)
		if program == nil {
			return sim.Summary{Package: pkg, Result: &sim.Result{}}, fmt.Errorf(
				"a shard has failed in %s, which %s does not name here; merge in the directory of the shards", found.Package, pkg)
		}
		s.phase(fmt.Sprintf("%s fails with seed %d; repeating and shrinking the run", found.Label(), found.Seed))
		summary.Failure, err = program.Explain(ctx, found)
		summary.Story = program.Story(summary.Failure.Run)
	}
	return summary, err
}

// seedSet returns the seeds to run, in ascending order.
func (s *simulator) seedSet() iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for n := 0; !s.seeds.given || n < s.seeds.value; n++ {
			if !yield(s.seed.value + uint64(n)) {
				return
			}
		}
	}
}

func (s *simulator) searchOptions(ctx context.Context, tests int) sim.Options {
	o := sim.Options{Seeds: s.seedSet(), Workers: s.workers.value}
	if !s.seeds.given {
		o.Time = max(s.runTime(ctx), 1)
	}
	if s.verbose.value {
		s.live.clear()
		o.Output = s.err
		return o
	}
	begin := time.Now()
	o.Progress = func(runs int, simulated time.Duration) {
		w := work{label: "running", done: uint64(min(time.Since(begin), o.Time)), total: uint64(o.Time), steady: true}
		if s.seeds.given {
			w.done, w.total = uint64(runs), uint64(s.seeds.value)*uint64(tests)
		}
		w.detail = fmt.Sprintf("%s runs, %v simulated", comma(uint64(runs)), simulated.Round(time.Second))
		s.live.update(w)
	}
	return o
}

// suggestions returns the commands that repeat a failure or continue the search.
func (s *simulator) suggestions(summary sim.Summary) []render.Command {
	pkg, pattern := summary.Package, s.pattern.value
	if f := summary.Failure; f != nil {
		pkg, pattern = cmp.Or(f.Package, pkg), f.Selector()
	}
	line := s.program + " sim " + safe.ShellWord(pkg)
	if s.patience.given {
		line += " --patience " + s.patience.value.String()
	}
	if pattern != "" {
		line += " --run " + safe.ShellWord(pattern)
	}
	switch f, r := summary.Failure, summary.Result; {
	case f != nil:
		line += fmt.Sprintf(" --seed %d --seeds 1", f.Found.Seed)
		return []render.Command{
			{Line: line, Tells: "repeat this run"},
			{Line: line + " --out DIR", Tells: "write a report"},
		}
	case r.Runs > 0:
		line += fmt.Sprintf(" --seed %d --time 10m", s.seed.value+uint64(r.Seeds))
		return []render.Command{{Line: line, Tells: "try more seeds"}}
	}
	return nil
}
