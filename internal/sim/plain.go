package sim

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/sim/testproc"
)

// This file runs ordinary tests as go test does: in one process, and without the simulator.

// A plainBinary is the test binary that go test would build, without any edit. It is built when it is first needed.
type plainBinary struct {
	build testproc.Build
	once  sync.Once
	err   error
}

func (b *plainBinary) path(ctx context.Context) (string, error) {
	b.once.Do(func() {
		var problems string
		if problems, b.err = b.build.Compile(ctx); problems != "" {
			b.err = fmt.Errorf("without the simulator, %s %w: %s", b.build.Dir, testproc.ErrCompile, problems)
		}
	})
	return b.build.Output, b.err
}

// A plainRun is the result of a process of that binary.
type plainRun struct {
	states  map[string]string // the last word of package testing on each test that has begun
	output  map[string]*tail  // of each test and its subtests
	speaker string            // the test that package testing has named last
	exit    testproc.Exit
}

var testState = regexp.MustCompile(`(?:===|---) (RUN|PAUSE|CONT|NAME|PASS|FAIL|SKIP):? +(\S+)`)

func (r *plainRun) read(line []byte) bool {
	m := testState.FindSubmatch(line)
	if m == nil {
		if r.output[r.speaker] != nil && !progress.Match(line) {
			r.output[r.speaker].add(line)
		}
		return true
	}
	state := string(m[1])
	name, _, subtest := strings.Cut(string(m[2]), "/")
	r.speaker = name
	r.output[name] = cmp.Or(r.output[name], new(tail))
	if !subtest && state != "NAME" {
		r.states[name] = state
	}
	return true
}

// runPlainly runs the tests. The result is valid even if there is an error.
func (p *Program) runPlainly(ctx context.Context, tests []string, flags ...string) (*plainRun, error) {
	r := &plainRun{states: map[string]string{}, output: map[string]*tail{}}
	path, err := p.plain.path(ctx)
	if err != nil {
		return r, err
	}
	scratch, remove, err := p.scratch()
	if err != nil {
		return r, err
	}
	defer remove()
	process := testproc.Process{
		Path: path, Dir: p.Dir, Patience: p.Patience, Memory: p.Memory, Heartbeat: []byte("=== RUN"),
		Env: append(slices.Clone(p.env), "TMPDIR="+scratch, "TMP="+scratch),
		Args: slices.Concat([]string{
			"-test.run=^(" + strings.Join(tests, "|") + ")$", "-test.v", "-test.fullpath", "-test.timeout=0", panicOnExit,
		}, flags, p.flags.Args),
	}
	r.exit, err = process.Run(ctx, r.read)
	return r, cmp.Or(ctx.Err(), err)
}

// plainVerdicts runs the tests for as long as the program's patience. It returns those that have failed, and a Note for
// the one in which it was stopped.
func (p *Program) plainVerdicts(ctx context.Context, tests []string) (map[string]Test, error) {
	if _, err := p.plain.path(ctx); err != nil { // the build does not count against the patience
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, p.Patience)
	defer cancel()
	r, err := p.runPlainly(limited, tests)
	stopped := limited.Err() != nil || r.exit.Stuck || errors.Is(err, testproc.ErrMemory)
	if ctx.Err() != nil || err != nil && !stopped {
		return nil, err
	}
	verdicts := map[string]Test{}
	for name, state := range r.states {
		if state == "FAIL" {
			verdicts[name] = Test{Skipped: failsPlainly + p.assertion(&Run{stdout: *r.output[name]}).Summary()}
		}
	}
	last := verdicts[r.speaker]
	if stopped {
		last.Note = fmt.Sprintf("the run without the simulator was stopped here, by --patience (%v) or --mem", p.Patience)
	} else if problem := p.plainEnd(r); problem != nil && last.Skipped != "" {
		last.Skipped = failsPlainly + problem.Summary()
	} else if problem != nil { // another test may have ended the process
		last.Skipped = endsPlainly + problem.Summary()
	}
	verdicts[r.speaker] = last
	return verdicts, nil
}

// plainEnd returns why the process has failed, or nil if that is only because tests have.
func (p *Program) plainEnd(r *plainRun) *Problem {
	_, _, crashed := testproc.Crash(r.exit.Stderr)
	if r.exit.Err == nil || !crashed && slices.Contains(slices.Collect(maps.Values(r.states)), "FAIL") {
		return nil
	}
	state := r.states[r.speaker]
	return p.diagnose(&Run{Test: r.speaker, passed: state == "PASS" || state == "SKIP"}, r.exit, true)
}

// CheckPlainly finds the ordinary tests of the package that fail under go test, as they may because of other tests or
// of real time. It returns those that fail in two runs, with the reason in Skipped, and those that need a Note.
func (p *Program) CheckPlainly(ctx context.Context, tests []Test) (found []Test, err error) {
	var names []string
	for _, t := range tests {
		if t.Package == p.Name && p.Ordinary(t.Name) {
			names = append(names, t.Name)
		}
	}
	if len(names) == 0 {
		return nil, nil
	}
	first, err := p.plainVerdicts(ctx, names)
	var again map[string]Test
	for _, t := range tests {
		verdict := first[t.Name]
		if t.Package != p.Name || t.FailsAnyway() || verdict == (Test{}) {
			continue
		}
		if verdict.Skipped != "" && again == nil {
			if again, err = p.plainVerdicts(ctx, names); err != nil {
				return nil, err
			}
		}
		if verdict.Skipped != "" && again[t.Name].Skipped == "" {
			verdict = Test{Note: "in one of two runs, it " + verdict.Skipped}
		}
		found = append(found, Test{Package: t.Package, Name: t.Name, Skipped: verdict.Skipped, Note: verdict.Note})
	}
	return found, err
}
