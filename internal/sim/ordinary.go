package sim

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// This file runs ordinary tests: those that do not call simnet.Test.

// linkFile has simnet initialized before a package, which may start a server then.
const linkFile = "package %s\n\nimport _ %q\n"

// overlay writes the files that the build reads in addition to the user's, and returns them by their path.
func (t *Target) overlay(dir string) (map[string]string, error) {
	files := map[string][]byte{}
	if len(t.ordinary) > 0 || t.all || t.overlaps {
		library := simnetPath
		if !t.linked {
			library = t.module.Path + "/mcheck_simnet"
			if err := copySimnet(files, filepath.Join(t.module.Dir, "mcheck_simnet")); err != nil {
				return nil, err
			}
		}
		files[filepath.Join(t.Dir, "mcheck_sim_test.go")] = fmt.Appendf(nil, linkFile, t.pkg+"_test", library)
		if t.ImportPath != library {
			files[filepath.Join(t.Dir, "mcheck_init_test.go")] = fmt.Appendf(nil, linkFile, t.pkg, library)
		}
	}
	t.shareVariables(files)
	replace := map[string]string{}
	for name, content := range files {
		replace[name] = filepath.Join(dir, fmt.Sprintf("%d-%s", len(replace), filepath.Base(name)))
		if err := os.WriteFile(replace[name], content, 0o666); err != nil {
			return nil, err
		}
	}
	return replace, nil
}

// copySimnet adds the files of simnet as a package of the user's module, each with the language version that it needs.
func copySimnet(files map[string][]byte, dir string) error {
	names, err := fs.Glob(simnet.Sources, "*.go")
	if err != nil {
		return err
	}
	for _, name := range names {
		if isTestFile(name) || name == "sources.go" {
			continue
		}
		source, err := simnet.Sources.ReadFile(name)
		if err != nil {
			return err
		}
		if tagged, ok := bytes.CutPrefix(source, []byte("//go:build ")); ok {
			source = append([]byte("//go:build go1.25 && "), tagged...)
		} else {
			source = append([]byte("//go:build go1.25\n\n"), source...)
		}
		files[filepath.Join(dir, name)] = source
	}
	return nil
}

// The beginnings of Test.Skipped for an ordinary test that is left out of the search, or fails outside it.
const (
	failsAnyway   = "fails without the simulator too: "
	failsPlainly  = "fails under go test: "
	leavesFailing = "has a goroutine that makes go test fail: "
	notSimulated  = "cannot be simulated: "
)

const needsCompany = notSimulated + "it passes with the other tests of its package, but not alone"

// skipsItself reports whether the test has called t.Skip.
func (t Test) skipsItself() bool {
	return t.Skipped != "" && !t.FailsAnyway() && !strings.HasPrefix(t.Skipped, notSimulated)
}

// FailsAnyway reports whether the test fails without the simulator.
func (t Test) FailsAnyway() bool {
	begins := func(reason string) bool { return strings.HasPrefix(t.Skipped, reason) }
	return slices.ContainsFunc([]string{failsAnyway, failsPlainly, leavesFailing}, begins)
}

// trials is the number of seeds with which an ordinary test may fail undisturbed before it is left out.
const trials = 8

// misusedSync matches the panics for the wrong use of a channel, a lock or a WaitGroup.
var misusedSync = regexp.MustCompile(`^(?:panic|fatal error): (?:(?:close of|send on) closed channel|sync: )`)

func (p *Problem) misusesSync() bool { return p.Kind == Panic && misusedSync.MatchString(p.Message) }

// try runs an ordinary test undisturbed. Only a test that can pass in a simulation is searched, since otherwise a
// failure may be due to the simulated clock or network. A race, a misuse of synchronization or a confirmed deadlock is
// a fault in any case.
func (p *Program) try(ctx context.Context, name string, others *company) (Test, error) {
	test := Test{Package: p.Name, Name: name}
	var problem *Problem
	var last string // subtest
	for seed := uint64(1); seed <= trials && (problem == nil || !problem.stuck()); seed++ {
		begin := time.Now()
		r, err := p.runLimited(ctx, simnet.Task{
			Test: name, Seed: seed, Plan: &simnet.Plan{Seed: seed}, NoEvents: true, Count: true,
		})
		if errors.As(err, new(excess)) {
			test.Skipped = notSimulated + err.Error()
			return test, nil
		} else if err != nil {
			return test, err
		}
		if r.Skipped && !r.concurrent { // otherwise it may fail before it skips
			test.Skipped = r.skipReason()
		}
		last = r.subtests.current
		if r.subtests.parallel {
			last = r.subtests.running(goName(r.Test))
		}
		failsAnew := problem != nil && r.Problem != nil && !problem.same(r.Problem)
		if failsAnew && p.files.writesOutside(name) {
			test.Skipped = notSimulated + leftOutside + r.Problem.Summary()
			return test, nil
		}
		switch problem = r.Problem; {
		case problem == nil && !r.Skipped:
			p.passing.Store(name, seed)
			p.loops.Store(name, r.end.Visits)
			test.points = cmp.Or(r.end.Visits, new(simnet.VisitCounts)).Total
			p.costs.set(name, time.Since(begin))
			p.expected.set(name, r.Simulated+time.Since(begin))
			if name == together {
				return test, nil
			}
			if r.bubbled && !isMixed(name) {
				if test.Skipped, err = p.inRealBubble(ctx, name); test.Skipped != "" || err != nil {
					return test, err
				}
			}
			err = p.afterwards(ctx, &test, seed)
			if r.Simulated >= time.Millisecond && p.realClock() != "" {
				test.AddNote(missesClock + p.realClock())
			}
			return test, err
		case problem == nil:
			return test, nil
		case problem.Kind == Race:
			test.Skipped, err = p.needsWork(ctx, name, problem)
			return test, err
		}
	}
	if problem.stuck() || problem.Kind == Unsupported {
		test.Skipped = notSimulated + strings.TrimPrefix(problem.Summary(), "the test "+notSimulated)
		if strings.Contains(last, "/") {
			test.Skipped += " (last subtest: " + last + "; -- -skip leaves one out)"
		}
		return test, nil
	}
	var err error
	test.Skipped, err = p.excuse(ctx, name, problem, others)
	return test, err
}

// qualify adds to the run of an ordinary test what limits its meaning.
func (p *Program) qualify(r *Run) {
	if r.Problem == nil || r.end.Kind == simnet.ReportLeak { // which is only a note
		return
	}
	if r.entered > 0 {
		r.doubtWrapped()
	}
	if r.inexact == simnet.CalmCluster && r.Problem.Verdict() != "INCOMPLETE" { // even a race may be one between nodes
		r.Problem.withdraw(r.inexact)
	}
	r.Problem.doubtInexact(cmp.Or(r.inexact, p.realClock()))
	if r.lateFault() {
		r.Problem.hint = lateHint
	}
}

// excuse returns why a test that has a problem in every undisturbed run is left out, or "" if the problem is a fault.
func (p *Program) excuse(ctx context.Context, name string, problem *Problem, others *company) (string, error) {
	plain, err := p.aloneRepeatedly(ctx, name)
	if err != nil {
		return "", err
	}
	if name == together && plain != nil && !plain.stuck() { // CheckPlainly names the test
		return "they fail undisturbed, and without the simulator too", nil
	} else if name != together && plain != nil {
		if needed, err := others.neededBy(ctx, name); needed || err != nil {
			return needsCompany, err
		}
		if !plain.stuck() && p.onlyVerbose(ctx, []string{name}) {
			return notSimulated + "it passes under go test, but has failed with -v and a separate standard error, " +
				"as in a simulation", nil
		}
		if problem.same(plain) && problem.Kind == Assertion { // whose message is certain
			plain = problem
		}
		if !plain.stuck() {
			return failsAnyway + plain.Summary(), nil
		}
	}
	if problem.inBubble {
		return "", nil
	} else if problem.misusesSync() {
		return p.needsWork(ctx, name, problem)
	}
	if problem.Kind == Deadlock {
		if fault, err := p.deadlocks(ctx, name); fault || err != nil {
			return "", err
		}
	}
	reason, err := p.needsWork(ctx, name, problem)
	return cmp.Or(reason, notSimulated+"it fails in every undisturbed simulation: "+problem.Summary()), err
}

// inRealBubble returns why a test that calls synctest.Test is left out, or "" if it passes without the simulator too.
func (p *Program) inRealBubble(ctx context.Context, name string) (string, error) {
	plain, err := p.alone(ctx, name)
	switch {
	case err != nil || plain == nil:
		return "", err
	case p.files.writesOutside(name):
		return notSimulated + leftOutside + plain.Summary(), nil
	case plain.stuck():
		return notSimulated + "it does not end without the simulator; in synctest.Test, a goroutine that waits " +
			"for a mutex or for something outside stops the clock", nil
	}
	return failsAnyway + plain.Summary(), nil
}

// deadlocks reports whether an undisturbed run ends with no timer pending and all goroutines blocked on what the
// simulator controls. That run has the date of tomorrow, in case the test is stuck only at the simulated date.
func (p *Program) deadlocks(ctx context.Context, name string) (bool, error) {
	const day, morning = 24 * time.Hour, 10*time.Hour + 17*time.Minute
	tomorrow := time.Now().Truncate(day).Add(day + morning)
	r, err := p.run(ctx, simnet.Task{
		Test: name, Seed: 1, Plan: &simnet.Plan{Seed: 1}, NoEvents: true, Confirm: tomorrow,
	})
	return err == nil && r.Problem != nil && r.Problem.Kind == Panic && allBlocked.MatchString(r.Problem.Message), err
}

// allBlocked matches the panic of the runtime for a bubble in which nothing can run any more.
var allBlocked = regexp.MustCompile(`^panic: deadlock: (?:all goroutines in bubble|main bubble goroutine)`)

// Ordinary reports whether a test does not call simnet.Test.
func (t *Target) Ordinary(test string) bool {
	return isMixed(test) || test == together || slices.Contains(t.ordinary, test)
}
