package job

import (
	"io"

	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Report has the parts of the command report that decide its outcome.
type Report struct {
	Run    display.Run
	Class  outcome.Class // of the search
	Proof  *proof.Result // nil if none was checked
	Stop   string        // why no report was written, if a limit or an interrupt is the reason
	Unsafe string        // how an edited copy fails at other constants, if it does
}

// Outcome is that of the first part that did not succeed: the search, the proof, or writing.
func (r Report) Outcome() outcome.Outcome {
	o := outcome.Outcome{Class: r.Class, Suites: []outcome.Suite{r.Run.Suite()}}
	if r.Proof != nil {
		proved := plan.OfProof(r.Proof)
		o.Suites = append(o.Suites, proved.Suites...)
		if o.Class == outcome.Success {
			o.Class, o.Reason = proved.Class, proved.Reason
		}
	}
	if r.Unsafe != "" {
		o.Class, o.Reason = outcome.Safety, r.Unsafe
	}
	if r.Unsafe != "" && r.Class != outcome.Safety { // otherwise the suite of the run has that failure
		o.Suites = append(o.Suites, OneCase("the variant", o.Class, o.Reason, func(io.Writer) error { return nil }).Suites...)
	}
	if r.Stop != "" {
		if o.Class == outcome.Success { // a violation keeps its status
			o.Class = outcome.Incomplete
		}
		o.Reason = "no report was written: " + r.Stop
		o.Suites[0].Err("the report", o.Reason)
	}
	return o
}

// Verdict returns the word for the outcome in JSON.
func (r Report) Verdict() string {
	class := r.Outcome().Class
	if class == r.Class {
		return string(display.ProvedVerdict(r.Run))
	}
	return map[outcome.Class]string{
		outcome.Incomplete: "incomplete", outcome.Safety: "fails", outcome.Differs: "stale",
	}[class]
}
