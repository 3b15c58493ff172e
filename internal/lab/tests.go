package lab

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
	"golang.org/x/sync/errgroup"
)

// A TestResult is what runs of one of the course's tests have shown.
type TestResult struct {
	Name string
	Runs int

	Failed int          // runs in which the test failed, or the program crashed
	Broken int          // runs that it passed, and in which Figure 3 was violated
	Open   int          // runs whose history was not judged, as its check took too long
	First  *task.Report // the first of the worst runs: see severity
	Text   string       // what the test has said when it failed first

	Skipped    string   // why not all runs were made, if so
	Unrunnable bool     // the reason is the test itself, not a limit that the code has exceeded
	Unobserved []string // what mcheck could not check, and why
	Busy       []string // file:line of the loops that spin and sleep too briefly or not at all

	Departures map[string]int // from Figure 2, by name: in how many runs
}

// Select returns the tests of the course whose names contain a text, such as 3C.
func (t *Target) Select(text string) ([]string, error) {
	if len(t.Tests) == 0 {
		return nil, fmt.Errorf("%s has no tests", t.Package.ImportPath)
	}
	names := slices.DeleteFunc(slices.Clone(t.Tests), func(name string) bool { return !strings.Contains(name, text) })
	if len(names) == 0 {
		return nil, fmt.Errorf("no test in %s has %q in its name; the tests are %s",
			t.Package.ImportPath, text, strings.Join(t.Tests, ", "))
	}
	return names, nil
}

// DefaultMemory limits each process that runs a test if Options.Memory is 0.
const DefaultMemory = 2 << 30

// runLimit is the least real time that one run of a test gets. The course allows the same.
var runLimit = 2 * time.Minute

// errSlow ends a process whose present run has exceeded its limit of real time.
var errSlow = errors.New("the run is too slow")

// limitOfRun returns the real time after which a test is skipped, so that the others can run.
func limitOfRun(ctx context.Context) time.Duration {
	if end, ok := ctx.Deadline(); ok {
		return max(runLimit, (time.Until(end) / 4).Round(time.Second))
	}
	return runLimit
}

// doWithin is do with a limit of real time for each run. It returns errSlow if a run exceeds it.
func (p *Program) doWithin(
	ctx context.Context, limit time.Duration, o Options, asked task.Task, report func(task.Report) bool,
) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(limit, func() { cancel(errSlow) })
	defer timer.Stop()
	err := p.do(ctx, o, asked, func(run task.Report) bool {
		timer.Reset(limit)
		return report(run)
	})
	if errors.Is(err, context.Canceled) && errors.Is(context.Cause(ctx), errSlow) {
		return errSlow
	}
	return err
}

// RunTests runs each test so many times, each time with another seed. If it returns an error, the results hold
// the runs that finished.
func (p *Program) RunTests(ctx context.Context, names []string, times int, o Options, done func(TestResult)) ([]TestResult, error) {
	results := make([]TestResult, len(names))
	var mu sync.Mutex
	finished, limited := 0, o.Memory > 0
	if !limited {
		o.Memory = DefaultMemory
	}
	count := func(r *TestResult, run task.Report) {
		r.add(run)
		mu.Lock()
		defer mu.Unlock()
		if finished++; o.Progress != nil {
			o.Progress(Result{Runs: finished})
		}
	}
	limit := limitOfRun(ctx)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(o.Workers)
	for i, name := range names {
		group.Go(func() error {
			results[i] = TestResult{Name: name, Skipped: (*p.skip)[name], Departures: map[string]int{}}
			r := &results[i]
			r.Unrunnable = r.Skipped != ""
			next, most, stuck := o.Seed, batch, false
			for r.Runs < times && r.Skipped == "" && !stuck { // each run that is stuck takes half a minute
				wish := task.Task{First: next, Step: 1, Runs: min(times-r.Runs, most), Test: name}
				err := p.doWithin(ctx, limit, o, wish, func(run task.Report) bool {
					if run.Skipped {
						r.Skipped, r.Unrunnable = "the test calls t.Skip", true
						return false
					}
					next = run.Seed + 1
					count(r, run)
					return true
				})
				if errors.Is(err, errKept) && most > 1 {
					most = 1
				} else if errors.Is(err, errKept) {
					r.Skipped, r.Unrunnable = err.Error(), true
				} else if errors.Is(err, errSlow) {
					r.Skipped = fmt.Sprintf("the run with seed %d did not finish in %v of real time; "+
						"--time %v doubles this limit", next, limit, 8*limit)
				} else if errors.Is(err, ErrMemory) && !limited {
					if wish.Runs == 1 || next == wish.First { // otherwise earlier runs may have used it up
						r.Skipped = fmt.Sprintf("the run with seed %d needs more than %d GiB; use --mem", next, o.Memory>>30)
					}
				} else if trouble := (*Trouble)(nil); errors.As(err, &trouble) {
					if !trouble.Told && r.Runs < times {
						run := task.Report{Seed: trouble.Seed, Test: name}
						if run.Open = trouble.Checks; !run.Open {
							run.Failed, run.Fatal, run.Stuck = true, trouble.Error(), trouble.stuck
							stuck = run.Stuck
						}
						count(r, run)
						next++
					}
				} else if err != nil {
					return err
				}
			}
			mu.Lock()
			defer mu.Unlock()
			if done != nil {
				done(*r)
			}
			return nil
		})
	}
	return results, group.Wait()
}

// add counts a run.
func (r *TestResult) add(run task.Report) {
	r.Runs++
	r.Busy = union(r.Busy, run.Busy)
	r.Unobserved = union(r.Unobserved, run.Unobserved)
	bad := run.Failed || run.Fatal != ""
	broken := len(run.Verdict.Violations) > 0
	switch {
	case bad:
		if r.Failed++; r.Failed == 1 {
			r.Text = run.Fatal
		}
	case broken:
		r.Broken++
	}
	if run.Open {
		r.Open++
	}
	for _, d := range run.Verdict.Departures {
		r.Departures[d.Name]++
	}
	if severity(&run) > severity(r.First) {
		r.First = &run
	}
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// severity orders runs: what breaks Raft is worse than what fails a test.
func severity(r *task.Report) int {
	switch {
	case r == nil:
		return 0
	case len(r.Verdict.Violations) > 0:
		return 4
	case r.Failed && len(r.History) > 0: // it has an explanation
		return 3
	case r.Failed || r.Fatal != "":
		return 2
	case len(r.Verdict.Departures) > 0:
		return 1
	}
	return 0
}

// Worst returns the run of all tests that is most worth telling, or nil.
func Worst(results []TestResult) (worst *task.Report) {
	for _, r := range results {
		if severity(r.First) > severity(worst) {
			worst = r.First
		}
	}
	return worst
}
