package grade

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/mrlab"
	"github.com/mcheck/mcheck/internal/sim/testproc"
)

const (
	jobsPerProcess = 50               // the goroutines that a run leaves behind take memory until its process ends
	jobPatience    = 30 * time.Second // for one report
	courseSeeds    = 50               // that get the course's faults before a timed search turns to harsher ones
	fewestSeeds    = 20               // with those faults, for the claim that a finding needs harsher ones
)

// Faults says which ones a finding needs.
type Faults string

// The values of Faults.
const (
	CourseFaults  Faults = "course"  // none, or only kinds that the course's tests cause
	HarsherFaults Faults = "harsher" // the runs with the course's faults have found nothing
)

// findMapReduce loads the MapReduce lab in a directory, and rejects the flags that are for other labs.
func (l *Lab) findMapReduce(ctx context.Context, dir string) (*lab.Target, string, error) {
	if l.Tests != "" || l.TestDir != "" || l.Race || len(l.Fields) > 0 {
		return nil, "", usagef("%s is a MapReduce lab, for which there is no --tests, --write-test, --race or --field", dir)
	}
	if !strings.HasPrefix(dir, ".") && !filepath.IsAbs(dir) {
		dir = "./" + dir
	}
	target, err := lab.FindMapReduce(ctx, dir)
	return target, dir, err
}

// jobs is what the runs of a MapReduce lab have shown.
type jobs struct {
	runs, abandoned, crashes, stalls int
	simulated, took                  time.Duration
	first                            *mrlab.Report     // the failure with the lowest seed
	kinds                            map[string]uint64 // the lowest seed of each violated property
	stopped                          string            // why the work ended early
	refused                          *refusal          // the one with the lowest seed

	course       bool // these runs have only the course's faults
	courseRuns   int  // otherwise, how many such runs have passed before them
	coursePassed bool // those runs were enough, and nothing has cut them short
}

// faults labels the first failure. Without enough runs that have the course's faults, a need for others is not known.
func (j *jobs) faults() Faults {
	switch {
	case !j.first.Harsh:
		return CourseFaults
	case j.coursePassed:
		return HarsherFaults
	}
	return ""
}

// A refusal says why the run of a seed cannot be simulated faithfully.
type refusal struct {
	seed   uint64
	reason string
}

func (r *refusal) Error() string { return r.reason + "; " + lab.ErrHarness.Error() }
func (r *refusal) Unwrap() error { return lab.ErrHarness }

// refuse takes note of an error that is a refusal, and returns any other.
func (j *jobs) refuse(err error) error {
	var r *refusal
	if !errors.As(err, &r) {
		return err
	}
	if j.refused == nil || r.seed < j.refused.seed {
		j.refused = r
	}
	return nil
}

// settle returns the refusal, unless a lower seed has failed. Runs share nothing, and one that gets to what mcheck
// cannot simulate has no finding, so that failure stands. Those of higher seeds are dropped: which ones ran is chance.
func (j *jobs) settle() error {
	if j.refused == nil {
		return nil
	}
	if j.first == nil || j.first.Seed > j.refused.seed {
		j.first = nil
		return j.refused
	}
	maps.DeleteFunc(j.kinds, func(_ string, seed uint64) bool { return seed > j.refused.seed })
	return nil
}

func (j *jobs) add(r mrlab.Report) {
	if r.Abandoned {
		j.abandoned++
		return
	}
	j.runs++
	j.simulated += r.Simulated
	for _, f := range r.Plan.Faults {
		if f.Stall == 0 {
			j.crashes++
		} else {
			j.stalls++
		}
	}
	if r.Property == "" {
		return
	}
	if seed, ok := j.kinds[r.Property]; !ok || r.Seed < seed {
		j.kinds[r.Property] = r.Seed
	}
	if j.first == nil || r.Seed < j.first.Seed {
		j.first = &r
	}
}

// runJobs runs a MapReduce lab with one seed after another, and tells the first failure.
func (s *submission) runJobs(ctx context.Context) error {
	if s.sharesSeeds() {
		return usagef("--shard divides MapReduce labs by submission, so it needs several submissions")
	}
	found, err := s.searchCourseFirst(ctx)
	if found.stopped = s.stopReason(ctx, cmp.Or(err, ctx.Err())); err != nil && found.stopped == "" {
		return err
	}
	if f := found.first; f != nil && f.Property != fatalError && found.stopped == "" {
		s.Progress.Phase(fmt.Sprintf("seed %d fails; shrinking the run", f.Seed))
		told, err := s.retellJob(ctx, *f, found.course)
		if reason := s.stopReason(ctx, err); reason != "" {
			found.stopped = reason + "; the run is shown without its story"
		} else if err != nil {
			return err
		} else {
			found.first = &told
		}
	}
	return s.concludeJobs(found)
}

// searchCourseFirst tries the course's faults, and harsher ones only if those find nothing.
func (s *submission) searchCourseFirst(ctx context.Context) (*jobs, error) {
	length := s.runTime(ctx)
	if s.CourseFaults {
		return s.searchJobs(ctx, true, s.Seeds, length)
	}
	seeds := cmp.Or(s.Seeds, courseSeeds)
	course, err := s.searchJobs(ctx, true, seeds, length/2)
	broken := err != nil && !errors.As(err, new(*refusal)) // other faults may fail before they reach what was refused
	if course.first != nil || broken || ctx.Err() != nil {
		return course, err
	}
	found, err := s.searchJobs(ctx, false, s.Seeds, length-course.took)
	if found.runs == 0 && ctx.Err() != nil {
		return course, err
	}
	found.courseRuns = course.runs
	found.coursePassed = course.runs >= fewestSeeds && course.runs+course.abandoned == seeds
	return found, err
}

// searchJobs runs so many seeds, or any number for 0. Unless the user has given a number, it stops at a failure or
// after the time length.
func (s *submission) searchJobs(ctx context.Context, course bool, seeds int, length time.Duration) (*jobs, error) {
	found, begin := &jobs{kinds: map[string]uint64{}, course: course}, time.Now()
	search, stop := context.WithCancel(ctx)
	defer stop()
	if s.Seeds == 0 {
		defer time.AfterFunc(length, stop).Stop()
		defer func() { found.took = time.Since(begin) }()
	}
	var mu sync.Mutex
	see := func(r mrlab.Report) {
		mu.Lock()
		defer mu.Unlock()
		found.add(r)
		done, total := uint64(found.runs), uint64(s.Seeds)
		if s.Seeds == 0 {
			done, total = uint64(time.Since(begin)), uint64(length)
		}
		s.Progress.Running(done, total, found.runs, found.simulated)
		if s.Seeds == 0 && found.first != nil {
			stop()
		}
	}
	var refused atomic.Bool
	do := func(ctx context.Context, task mrlab.Task) error { // a refusal lets the tasks with lower seeds finish
		err := s.doJobs(ctx, task, see)
		mu.Lock()
		defer mu.Unlock()
		err = found.refuse(err)
		refused.Store(found.refused != nil)
		return err
	}
	// The first seed runs by itself: the result of the seed that was asked for is shown, whatever others find sooner.
	err := do(search, mrlab.Task{First: s.Seed, Runs: 1, Course: course})
	group, running := errgroup.WithContext(search)
	group.SetLimit(max(s.o.Workers, 1))
	more := func(n int) bool { return running.Err() == nil && !refused.Load() && (seeds == 0 || n < seeds) }
	for n := 1; err == nil && more(n); n += jobsPerProcess {
		task := mrlab.Task{First: s.Seed + uint64(n), Runs: jobsPerProcess, Course: course}
		if seeds > 0 {
			task.Runs = min(task.Runs, seeds-n)
		}
		group.Go(func() error { return do(running, task) })
	}
	if err = cmp.Or(err, group.Wait()); errors.Is(err, context.Canceled) && ctx.Err() == nil {
		err = nil
	}
	return found, cmp.Or(err, found.settle())
}

// retellJob shrinks a failure, and repeats the result in a new process for its story.
func (s *submission) retellJob(ctx context.Context, f mrlab.Report, course bool) (r mrlab.Report, err error) {
	keep := func(next mrlab.Report) { r = next }
	err = s.doJobs(ctx, mrlab.Task{First: f.Seed, Runs: 1, Shrink: true, Course: course}, keep)
	for _, want := range []mrlab.Report{r, f} {
		if err == nil && want.Plan.Workers > 0 {
			err = s.doJobs(ctx, mrlab.Task{First: f.Seed, Runs: 1, Plan: &want.Plan}, keep)
		}
		if err != nil || r.Property != "" && r.Property == want.Property {
			return r, err
		}
	}
	return r, fmt.Errorf("the run of seed %d does not repeat; %w", f.Seed, lab.ErrHarness)
}

// doJobs lets test processes do a task: one, and another after each fatal error.
func (s *submission) doJobs(ctx context.Context, task mrlab.Task, see func(mrlab.Report)) error {
	for task.Runs > 0 {
		wish, err := json.Marshal(task)
		if err != nil {
			return err
		}
		p := testproc.Process{
			Path: s.program.Executable(), Dir: filepath.Dir(s.program.Executable()), Patience: jobPatience,
			Args: []string{"-test.run=^TestMcheckLab$", "-test.timeout=0"}, Memory: s.o.Memory,
			Env: []string{mrlab.Variable + "=" + string(wish), "GOMAXPROCS=1",
				"GODEBUG=asynctimerchan=0,asyncpreemptoff=1,tracebacklabels=1"},
		}
		if p.Memory == 0 {
			p.Memory, _ = limit.Default()
		}
		var refused error
		next := func(r mrlab.Report) {
			task.First, task.Runs = task.First+1, task.Runs-1
			see(r)
		}
		exit, err := p.Run(ctx, func(line []byte) bool {
			var r mrlab.Report
			if text, ok := bytes.CutPrefix(line, []byte(mrlab.Mark)); !ok || json.Unmarshal(text, &r) != nil {
				return true
			}
			if r.Refusal != "" {
				refused = &refusal{task.First, r.Refusal}
				return false
			}
			next(r)
			return true
		})
		if err = cmp.Or(refused, err); err != nil || task.Runs == 0 {
			return err
		}
		if testproc.Interrupted(ctx) {
			return ctx.Err()
		}
		r, err := s.lastWords(exit)
		if err != nil {
			return &refusal{task.First, fmt.Sprintf("seed %d: %v", task.First, err)}
		}
		r.Seed, r.Harsh = task.First, !task.Course
		next(r)
	}
	return nil
}

// fatalError stands for the property in a report on a fatal error of the Go runtime.
const fatalError = "fatal error"

// lastWords explains the end of a test process. Only what would also end a real process is a finding.
func (s *submission) lastWords(exit testproc.Exit) (r mrlab.Report, err error) {
	message, rest, crashed := testproc.Crash(exit.Stderr)
	if exit.Stuck {
		still := fmt.Sprintf("simulated time has not advanced for %v", jobPatience)
		for _, g := range testproc.Goroutines(exit.Stderr) {
			if site := s.siteIn(g.Traceback); g.Busy() && site != "" {
				return r, fmt.Errorf("%s: a goroutine at %s never blocks, or the machine is overloaded",
					still, firstLine(site))
			}
		}
		return r, errors.New(still)
	}
	if all := testproc.Goroutines(rest); len(all) > 0 &&
		(strings.HasPrefix(message, "fatal error: sync: ") || message == "fatal error: stack overflow") {
		if site := s.siteIn(all[0].Traceback); site != "" {
			r.Property, r.Message = fatalError, message
			r.Blamed = []mrlab.Step{{Process: "a process", Text: "ends here", Site: site}}
			return r, nil
		}
	}
	if !crashed {
		message = fmt.Sprint(exit.Err)
	}
	return r, fmt.Errorf("the simulation has ended with %s", message)
}

// siteIn returns the places of a traceback in the lab's source, a line for each.
func (s *submission) siteIn(traceback string) string {
	var places []string
	for _, f := range testproc.Frames(traceback) {
		place, inside := strings.CutPrefix(f.Place, filepath.ToSlash(s.target.Package.Module.Dir)+"/")
		if inside && !strings.HasPrefix(place, "mcheck/") && !strings.HasPrefix(filepath.Base(place), "mcheck_") {
			places = append(places, place)
		}
	}
	return strings.Join(places, "\n")
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
