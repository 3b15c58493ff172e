package grade

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/child"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// Lab is a job of the command lab.
type Lab struct {
	Job
	Fields  map[string]string // see lab.Options
	Race    bool
	Tests   string // if not empty, the course's tests whose names contain it replace the random runs
	Count   int    // of runs for each of them
	TestDir string // if not empty, a new directory for the failing run as a Go test

	FailOnDeviation bool // a deviation from Figure 2 is a failure
	CourseFaults    bool // a MapReduce lab gets only the faults that the course's tests cause

	Flags    string // that each suggested command repeats, with a space before each
	Reported bool   // the caller writes a report, so none is suggested
}

// A LabResult is the grade of a submission, and what reports and drawings are made from.
type LabResult struct {
	Grade
	Explored    *render.Lab      // nil unless random runs were made
	Tested      *render.LabTests // nil unless the course's tests were run
	TestCommand string           // runs the test in Lab.TestDir, if one was written
	Share       Share

	MapReduce bool                // runs of a MapReduce lab were made
	Story     *explorer.Behaviour // of the one that fails, or nil

	compiled bool
}

// Run grades a package or a checkout, or for "" the checkout of the current directory. The grade is valid even if
// there is an error. A limit or an interrupt before the first run is a *limit.Error.
func (l Lab) Run(ctx context.Context, arg string) (LabResult, error) {
	s := &submission{Lab: l}
	s.o.Workers, s.o.Memory = l.processes()
	return s.run(ctx, arg, l.Timeout)
}

// A submission is the work on one package.
type submission struct {
	Lab
	inBatch bool
	o       lab.Options

	pattern string // the name of the package
	target  *lab.Target
	program *lab.Program
	result  LabResult
}

func (s *submission) run(ctx context.Context, arg string, timeout time.Duration) (LabResult, error) {
	ctx, cancel := limit.Start(ctx, timeout, 0)
	defer cancel()
	defer s.Progress.Clear()
	s.o.Seed, s.o.Seeds, s.o.Fields = s.Seed, s.Seeds, s.Fields
	err := s.test(ctx, arg)
	if reason := s.stopReason(ctx, err); reason != "" {
		err = &limit.Error{Reason: reason}
	}
	if err != nil && s.result.Verdict == "" {
		s.result.Grade = failed(err)
	}
	if s.FailOnDeviation {
		s.result.failOnDeviation()
	}
	s.result.Submission = cmp.Or(arg, ".")
	return s.result, err
}

// find loads the package that an argument stands for, and returns its name. Without an argument the whole checkout
// is searched.
func (l *Lab) find(ctx context.Context, arg string) (*lab.Target, string, error) {
	pattern := cmp.Or(arg, ".")
	if dir := lab.LocateMapReduce(pattern); dir != "" {
		return l.findMapReduce(ctx, dir)
	}
	if isDir(pattern) && (l.Tests == "" || !lab.HasTests(pattern)) {
		found, err := lab.Locate(pattern, arg == "")
		if err == nil {
			pattern = found
		} else if arg == "" || !lab.HasTests(pattern) {
			return nil, "", err
		}
	}
	if !strings.HasPrefix(pattern, ".") && !filepath.IsAbs(pattern) && isDir(pattern) {
		pattern = "./" + pattern // or else it would be a package of the standard library
	}
	target, err := lab.Find(ctx, "", pattern)
	switch {
	case err != nil:
		return nil, "", err
	case l.CourseFaults:
		return nil, "", usagef("--course-faults is for MapReduce labs, and %s is not one", pattern)
	case target.IsStore() && l.Tests == "":
		if l.TestDir != "" { // the run depends on the rewritten call of Make, in a file that the student will edit
			return nil, "", usagef("--write-test does not support key-value labs; use --seed to repeat a run")
		}
	case target.Raft.Dir == "" && l.Tests == "":
		return nil, "", usagef("%s has no Raft; add --tests Test to run its tests", pattern)
	case target.Raft.Dir != target.Package.Dir && l.Tests == "":
		return nil, "", usagef(
			"%s uses the Raft in %s; specify that package, or add --tests Test to run this package's tests",
			pattern, target.Raft.ImportPath)
	case l.TestDir != "" && !target.IsModule():
		return nil, "", usagef("--write-test needs a lab that is a single Go module; use --seed to repeat a run")
	}
	return target, pattern, nil
}

// test compiles the package and runs it.
func (s *submission) test(ctx context.Context, arg string) error {
	ctx, dir, end, err := child.Scope(ctx, "mcheck-lab-")
	if err != nil {
		return err
	}
	defer end()
	if s.target, s.pattern, err = s.find(ctx, arg); err != nil {
		return err
	}
	s.target.Race = s.Race
	test, err := s.testDir(s.target)
	if err != nil {
		return err
	}
	if test != "" {
		defer func() { _ = os.Remove(test) }() // succeeds only if no test was written
	}
	s.Progress.Phase("compiling " + s.pattern)
	s.target.Compiling = func() { s.Progress.Phase("compiling the standard library for simulation (only the first time)") }
	if err := s.build(ctx, dir); err != nil {
		return err
	}
	if warning := s.target.Warning(); warning != "" {
		s.Progress.Warn(warning)
	}
	if s.target.IsMapReduce() {
		return s.runJobs(ctx)
	}
	if s.Tests != "" {
		return s.runTests(ctx)
	}
	if err := s.explore(ctx); err != nil || test == "" {
		return err
	}
	if f := s.result.Explored.Failure; f == nil || f.Plan == nil {
		s.Progress.Note("no test was written, because there is no failing run")
	} else if s.result.TestCommand, err = s.target.WriteTest(test, f.Plan); err != nil {
		return fmt.Errorf("--write-test: %w", err)
	}
	return nil
}

// testDir makes the directory for a test of the failing run, or returns nothing if none is
// wanted.
func (l *Lab) testDir(target *lab.Target) (string, error) {
	if l.TestDir == "" {
		return "", nil
	}
	dir, err := filepath.Abs(l.TestDir)
	if err != nil {
		return "", err
	}
	if inside, err := filepath.Rel(target.Package.Module.Dir, dir); err == nil && filepath.IsLocal(inside) {
		return "", usagef("--write-test %s: the directory must be outside %s", l.TestDir, target.Package.Module.Dir)
	}
	if err := os.Mkdir(dir, 0o777); err != nil {
		return "", usagef("--write-test %s: expected a new directory: %w", l.TestDir, err)
	}
	return dir, nil
}

// next returns a command that tells more about the package.
func (s *submission) next(tells, format string, args ...any) text.Command {
	line := s.Program + " lab " + safe.ShellWord(s.pattern) + s.Flags
	return text.Command{Line: line + " " + fmt.Sprintf(format, args...), Tells: tells}
}

// conclude sets the grade, with the text that write gives.
func (s *submission) conclude(g Grade, write func(io.Writer) error) error {
	var b strings.Builder
	err := write(&b)
	s.result.Grade, s.result.Output = g, b.String()
	return err
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
