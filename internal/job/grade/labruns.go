package grade

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/ui/render"
)

// search makes random runs until one fails, the time is up, or it is stopped.
func (s *submission) search(ctx context.Context) (render.Lab, error) {
	o, begin := s.o, time.Now()
	o.Time = s.runTime(ctx)
	o.Progress = func(r lab.Result) {
		done, total := uint64(time.Since(begin)), uint64(o.Time)
		if o.Seeds > 0 {
			done, total = uint64(r.Runs), uint64(o.Seeds)
		}
		s.Progress.Running(done, total, r.Runs, r.Simulated)
	}
	o.Progress(lab.Result{})
	found, err := s.exploreSeeds(ctx, o)
	shown := render.Lab{Package: s.pattern, Result: found, Stopped: s.stopReason(ctx, cmp.Or(err, ctx.Err()))}
	shown.Store = s.target.IsStore()
	if shown.Stopped != "" && !s.sharesSeeds() { // a shard has all its seeds or no result
		err = nil
	}
	if o.Seeds == 0 { // or else the output depends only on the seeds
		shown.Took = time.Since(begin)
	} else if shown.Stopped == "" && found.Runs+found.Abandoned < o.Seeds {
		shown.Stopped = fmt.Sprintf("%d of %d seeds were run", found.Runs, o.Seeds)
	}
	if shown.Stopped == "" && found.Abandoned > 0 && (found.Runs == 0 || o.Seeds > 0) {
		shown.Stopped = "the budget of a run was exceeded"
	}
	return shown, err
}

// explore makes random runs, and shrinks the one that fails or deviates.
func (s *submission) explore(ctx context.Context) error {
	shown, err := s.search(ctx)
	if err != nil || s.result.Share.Data != nil {
		return err
	}
	suggest := func(purpose, format string, args ...any) {
		shown.Next = append(shown.Next, s.next(purpose, format, args...))
	}
	if shown.Stopped == "" { // otherwise there is no time
		s.program.Confirm(ctx, shown.Result, s.o)
	}
	switch found := shown.Result; {
	case found.Trouble != nil:
		shown.Failure = found.TroubleRun
		suggest("repeat this run", "--seed %d --seeds 1", found.Trouble.Seed)
	case found.Failure != nil:
		seed := found.Failure.Seed
		s.Progress.Phase(fmt.Sprintf("seed %d fails; shrinking the run", seed))
		shown.Failure, err = s.program.Retell(ctx, *found.Failure, s.o)
		if reason := s.stopReason(ctx, err); reason != "" {
			shown.Stopped = reason + "; the run is shown as first recorded, without shrinking"
			shown.Failure, err = s.program.Recorded(*found.Failure)
		}
		if err != nil {
			return err
		}
		suggest("repeat this run", "--seed %d", seed)
		if shown.Failure.Plan != nil {
			suggest("write a report with a diagram", "--seed %d --out DIR", seed)
			if s.target.IsModule() && !shown.Store && len(shown.Failure.Verdict.Violations) > 0 {
				suggest("write this run as a Go test", "--seed %d --write-test DIR", seed)
			}
		}
	case found.Runs > 0:
		if len(found.Departures) > 0 && shown.Stopped == "" {
			first := found.Departures[0].First
			s.Progress.Phase(fmt.Sprintf("seed %d deviates from Figure 2; shrinking the run", first.Seed))
			if shown.Failure, _ = s.program.Retell(ctx, first, s.o); shown.Failure != nil { // or else it does not repeat
				suggest("write a report on this run", "--seed %d --time 1s --out DIR", first.Seed)
			}
		}
		suggest("try more seeds", "--seed %d --time 10m", s.Seed+uint64(found.Runs+found.Abandoned))
		if len(s.target.Tests) > 0 {
			suggest("run the course's tests in simulated time", "--tests Test")
		}
	}
	s.result.Explored = &shown
	return s.conclude(explored(shown), func(w io.Writer) error { return render.LabText(w, shown) })
}

// classOfRuns returns the class of random runs. They never succeed, since they prove nothing.
func classOfRuns(r *lab.Result) outcome.Class {
	switch {
	case r.Trouble != nil:
		return outcome.Failed
	case r.Failure == nil:
		return outcome.Incomplete
	case len(r.Failure.Verdict.Violations) > 0:
		return outcome.Safety
	case len(r.Failure.Deadlocks) > 0:
		return outcome.Deadlock
	}
	return outcome.Liveness
}

// locate sets the file and the line to the first place that a failure names.
func (g *Grade) locate(f *lab.Failure) {
	switch {
	case f.Trouble != nil && len(f.Trouble.Where) > 0:
		g.setPlace(f.Trouble.Where[0].Place)
	case len(f.Quotes) > 0:
		g.setPlace(f.Quotes[0].Place)
	}
}

// failOnDeviation makes a failure of a grade that has deviations from Figure 2 and no other finding.
func (r *LabResult) failOnDeviation() {
	if len(r.Deviations) == 0 {
		return
	}
	r.DeviationsFail = true
	if r.Verdict != Passed && r.Verdict != Undecided && r.Verdict != Incomplete {
		return
	}
	r.set(Failed, outcome.Safety, "deviation from Figure 2: "+strings.Join(r.Deviations, ", "))
	r.Output += "\nFAILED: a deviation from Figure 2 is a failure with --strict\n"
	if r.Explored != nil {
		r.Seed = &r.Explored.Result.Departures[0].First.Seed
	} else if f := r.Tested.Failure; f != nil {
		r.Seed = &f.Seed
		r.locate(f)
	}
}

// setFailure describes the run that decided the status.
func (g *Grade) setFailure(f *lab.Failure) {
	if f == nil {
		return
	}
	g.Seed = &f.Seed
	g.locate(f)
	switch v := f.Verdict; {
	case len(v.Violations) > 0:
		g.Verdict, g.Property, g.Message = Violated, v.Violations[0].Name, v.Violations[0].Text
	case g.Class() == outcome.Deadlock:
		g.Verdict, g.Message = Deadlock, "a lock is never released"
	case g.Class() == outcome.Liveness && v.Stall != nil:
		g.Verdict, g.Property, g.Message = Stalled, v.Stall.Name, v.Stall.Text
	default:
		g.Message = cmp.Or(g.Message, f.Fatal)
	}
}

// explored grades random runs.
func explored(shown render.Lab) Grade {
	r, class := shown.Result, classOfRuns(shown.Result)
	g := Grade{Package: shown.Package, Status: class.Status(), Runs: r.Runs, NotChecked: slices.Clone(r.Unobserved)}
	for _, d := range r.Departures {
		g.Deviations = append(g.Deviations, d.Name)
	}
	if r.Runs > 0 && r.Trouble == nil && !r.Persists && !r.DiskUnobserved && !shown.Store {
		g.NotChecked = append(g.NotChecked, "crashes and restarts, because the code persists nothing yet")
	}
	if r.ElectionsOnly() {
		g.NotChecked = append(g.NotChecked,
			"log replication and liveness, because no leader was seen to send a client's command")
	} else if r.Calm && !r.Leads && class == outcome.Incomplete {
		g.NotChecked = append(g.NotChecked, "elections, log replication and liveness, because no leader was seen")
	}
	for name, fields := range r.Unread {
		g.NotChecked = append(g.NotChecked, "rules that need "+strings.Join(fields, ", ")+" in "+name)
	}
	slices.Sort(g.NotChecked)
	switch {
	case r.Trouble != nil:
		g.Verdict, g.Message, g.Seed = Failed, r.Trouble.Error(), &r.Trouble.Seed
		g.locate(&lab.Failure{Trouble: r.Trouble})
	case class != outcome.Incomplete:
		g.Verdict = Failed
		g.setFailure(shown.Failure)
	case r.Runs == 0 || shown.Stopped != "":
		g.Verdict, g.Message = Incomplete, cmp.Or(shown.Stopped, "no run finished in time")
	case len(g.Deviations) > 0:
		if f := shown.Failure; f != nil && len(f.Verdict.Departures) > 0 { // its name was checked against the variables
			g.Deviations[0] = f.Verdict.Departures[0].Name
			g.locate(f)
		}
		g.Verdict = Undecided
		g.Message = "deviation from Figure 2: " + strings.Join(g.Deviations, ", ") + "; no violation was found"
	default:
		g.Verdict, g.Message = Undecided, "no violation was found; this is not a proof"
	}
	return g
}
