package grade

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/mrlab"
	"github.com/mcheck/mcheck/internal/sim/testproc"
	"github.com/mcheck/mcheck/internal/ui/render"
	"github.com/mcheck/mcheck/spec"
)

// jobRules says what each property of a MapReduce lab demands.
var jobRules = map[string]string{
	mrlab.Output:         "once the coordinator exits, the files mr-out-* have the lines of a sequential run",
	mrlab.WorkerSurvival: "no worker fails after it has looked for a file that a map task has yet to write",
	mrlab.Termination:    "the job ends if workers keep running",
	mrlab.Parallelism:    "workers run map tasks in parallel, and reduce tasks too",
}

// concludeJobs grades the runs of a MapReduce lab.
func (s *submission) concludeJobs(j *jobs) error {
	g := Grade{Package: s.pattern, Runs: j.runs}
	if j.abandoned > 0 {
		g.NotChecked = []string{text.Count(uint64(j.abandoned), "run") + " that exceeded the budget of operations"}
	}
	if r := j.refused; r != nil {
		g.NotChecked = append(g.NotChecked, fmt.Sprintf("seeds from %d, because %s", r.seed, r.reason))
	}
	f := j.first
	var quotes []lab.Quote
	switch {
	case f != nil:
		g.Seed, g.Property, g.PossibleCause = &f.Seed, f.Property, f.Guess
		g.Faults = j.faults()
		switch f.Property {
		case fatalError, mrlab.Survival:
			g.set(Failed, outcome.Failed, f.Message)
			g.Property = ""
		case mrlab.Termination:
			g.set(Stalled, outcome.Liveness, f.Message)
		default:
			g.set(Violated, outcome.Safety, f.Message)
		}
		if quotes = s.quoteJob(f); len(quotes) > 0 {
			g.setPlace(quotes[0].Place)
		}
		s.result.Story = jobBehaviour(f)
	case j.runs == 0 || j.stopped != "":
		g.set(Incomplete, outcome.Incomplete, cmp.Or(j.stopped, "no run finished in time"))
	default:
		g.set(Undecided, outcome.Incomplete, "no violation was found; this is not a proof")
	}
	s.result.MapReduce = true
	return s.conclude(g, func(w io.Writer) error { return s.writeJobs(w, g, j, quotes) })
}

// quoteJob quotes the holders of locks, the coordinator's blocked handlers, and the steps that a finding blames.
func (s *submission) quoteJob(f *mrlab.Report) (quotes []lab.Quote) {
	add := func(what, site string) {
		for _, q := range s.program.Quote(what, site) {
			if len(quotes) < 3 && !slices.ContainsFunc(quotes, func(r lab.Quote) bool { return r.Place == q.Place }) {
				quotes = append(quotes, q)
			}
		}
	}
	for _, step := range f.Holders {
		add(sentence(step), step.Site)
	}
	for _, g := range testproc.Goroutines(f.Dump) {
		if g.Node == "s0" && strings.Contains(g.Traceback, "ServeRequest") {
			add("a handler of the coordinator is blocked ("+g.State+")", s.siteIn(g.Traceback))
		}
	}
	for _, step := range f.Blamed {
		add(sentence(step), step.Site)
	}
	return quotes
}

func sentence(step mrlab.Step) string {
	if step.Process == "coordinator" {
		return "the coordinator " + step.Text
	}
	return step.Process + " " + step.Text
}

func (s *submission) writeJobs(w io.Writer, g Grade, j *jobs, quotes []lab.Quote) error {
	p := &text.Printer{W: w}
	var next []text.Command
	switch f := j.first; {
	case f != nil:
		writeJobStory(p, f)
		if g.Property == "" {
			p.Hanging("FAILED: ", f.Message+", in "+s.pattern+faultsHeadline(g.Faults, f), 8)
		} else {
			p.Hanging("VIOLATED: ", fmt.Sprintf("%s, in %s with %s", f.Property, s.pattern,
				text.Count(uint64(f.Plan.Workers), "worker"))+faultsHeadline(g.Faults, f), 10)
			p.Entry("property", jobRules[f.Property])
			p.Entry("found", f.Message)
		}
		if f.Guess != "" {
			p.Entry("possible cause", f.Guess)
		}
		if g.Faults == HarsherFaults {
			p.Entry("course faults", "no violation in "+text.Count(uint64(j.courseRuns), "run")+
				" in which workers only exit, or sleep for under 10s, on entering Map or Reduce")
		}
		p.Err = cmp.Or(p.Err, render.LabQuotes(w, quotes))
		for _, kind := range slices.Sorted(maps.Keys(j.kinds)) {
			if kind != f.Property && j.kinds[kind] != f.Seed {
				p.Entry("also found", fmt.Sprintf("%s, with seed %d", kind, j.kinds[kind]))
			}
		}
		seed := fmt.Sprint("--seed ", f.Seed)
		if !j.course { // or else later seeds would get the course's faults first
			seed += " --seeds 1"
		}
		next = append(next, s.next("repeat this run", "%s", seed))
		if len(f.Story) > 0 && !s.Reported {
			next = append(next, s.next("write a report with a diagram", "%s --out DIR", seed))
		}
		if f.Harsh {
			next = append(next, s.next("try only the course's faults", "--course-faults"))
		}
	case j.runs == 0:
		p.Hanging("INCOMPLETE: ", g.Message+"; nothing was checked", 12)
		return p.Err
	default:
		took := ""
		if j.took > 0 {
			took = fmt.Sprintf(" in %v", j.took.Round(time.Second))
		}
		p.Hanging("", fmt.Sprintf("No violation in %s of %s: %v of simulated time%s. This is not a proof.",
			text.Count(uint64(j.runs), "run"), s.pattern, j.simulated.Round(time.Second), took), 0)
		p.Entry("faults", fmt.Sprintf("workers crashed %s and stalled %s",
			text.Count(uint64(j.crashes), "time"), text.Count(uint64(j.stalls), "time")))
		if j.course {
			p.Entry("", "only as in the course's tests: on entering Map or Reduce, and for under 10s")
		} else if j.courseRuns > 0 {
			p.Entry("", text.Count(uint64(j.courseRuns), "further run")+" had only the faults of the course's tests")
		}
		next = append(next, s.next("try more seeds", "--seed %d --time 10m", s.Seed+uint64(j.runs+j.abandoned)))
	}
	p.Entry("not checked", g.NotChecked...)
	if j.stopped != "" {
		p.Entry("stopped early", j.stopped)
	}
	p.Next(next)
	return p.Err
}

// faultsHeadline ends the headline of a failure.
func faultsHeadline(faults Faults, f *mrlab.Report) string {
	switch {
	case faults == "":
		return "; this run has harsher faults than the course's tests"
	case faults == HarsherFaults:
		return "; needs harsher faults than the course's tests"
	case len(f.Plan.Faults) == 0 && f.Property != fatalError: // whose plan is not known
		return "; needs no fault"
	}
	return "; the faults of the course's tests suffice"
}

func writeJobStory(p *text.Printer, f *mrlab.Report) {
	for i, step := range f.Story {
		head, line := fmt.Sprintf("%3d %8.3fs  ", i+1, step.At.Seconds()), sentence(step)
		if step.Site != "" {
			line += " (" + path.Base(firstLine(step.Site)) + ")"
		}
		p.Hanging(head, line, len(head)+2)
	}
	if len(f.Story) > 0 {
		p.Linef("%15s(%s not shown)", "", text.Count(uint64(f.Omitted), "other step"))
		p.Linef("")
	}
}

// jobBehaviour returns the story as a trace for a space-time diagram, or nil if there is none.
func jobBehaviour(f *mrlab.Report) *explorer.Behaviour {
	if len(f.Story) == 0 {
		return nil
	}
	steps := []explorer.Step{{}}
	for i, s := range f.Story {
		step := explorer.Step{
			Action: s.Text, Label: sentence(s), Node: s.Process,
			Sentence: fmt.Sprintf("%.3f s: %s", s.At.Seconds(), sentence(s)),
		}
		if s.Message != "" {
			m := spec.Envelope{From: f.Story[s.From].Process, To: s.Process, Text: fmt.Sprintf("%s %d", s.Message, i)}
			step.Received = []spec.Envelope{m}
			for k := s.From + 1; k < len(steps); k++ {
				steps[k].InFlight = append(steps[k].InFlight, m)
			}
		}
		steps = append(steps, step)
	}
	steps = append(steps, explorer.Step{Action: "end", Label: "the run ends", Sentence: "the run ends"})
	return &explorer.Behaviour{Property: f.Property, Message: f.Message, Trace: steps}
}
