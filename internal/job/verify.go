package job

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/phase"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/report"
)

// Verification is the result of verifying a report.
type Verification struct {
	Findings []report.Finding
	Class    outcome.Class
	Verdict  string // for JSON
	Reason   string // the verdict as text
}

// Verify verifies the report in v.Dir. It supplies v.Check, v.Refusal and v.Prove.
func Verify(ctx context.Context, v report.Verifier) (Verification, error) {
	raw, err := report.ReadEvidence(v.Dir)
	if err != nil {
		return Verification{}, err
	}
	v.Prove = inherit.Check
	v.Refusal = func(ctx context.Context, e *catalog.Entry, c catalog.Constants) error {
		_, err := Precheck(ctx, e.Stable(), c.Values, c.Bug)
		return err
	}
	v.Check = func(
		ctx context.Context, e *catalog.Entry, c catalog.Constants, opts explorer.CheckOptions,
	) (*explorer.Result, error) {
		phase.Report(ctx, phase.Progress{Label: "repeating the search"})
		defer phase.Report(ctx, phase.Progress{Label: "verifying"})
		opts.Progress = func(now explorer.Progress) {
			phase.Report(ctx, phase.Progress{Label: "repeating the search", Done: int(now.Distinct), Unit: "states"})
		}
		return search.Once(ctx, e.Stable(), c, opts)
	}
	findings, err := v.Verify(ctx, raw)
	if err != nil && (ctx.Err() == nil || len(findings) == 0) {
		return Verification{}, err
	}
	if copies, ok := report.CompareModules(v.Dir, raw); ok {
		findings = slices.Insert(findings, min(2, len(findings)), copies)
	}
	return conclude(&v, findings, err != nil), nil
}

// conclude draws the verdict. Stopped is set if a limit or an interrupt ended the verification.
func conclude(v *report.Verifier, findings []report.Finding, stopped bool) Verification {
	r := Verification{Findings: findings, Verdict: "not verified", Reason: "NOT VERIFIED"}
	switch report.OutcomeOf(findings) {
	case report.Verified:
		r.Class, r.Verdict, r.Reason = outcome.Success, "verified", "VERIFIED"
	case report.VerifiedInPart:
		r.Class, r.Verdict = outcome.Success, "verified in part"
		r.Reason = "VERIFIED IN PART: the parts marked skip were not re-checked"
		if v.Quick {
			r.Reason = fmt.Sprintf("VERIFIED IN PART, by --quick --seed %d", v.Seed)
		}
		if k := slices.IndexFunc(findings, func(f report.Finding) bool { return f.Unrelated }); k >= 0 {
			r.Reason += ".\n" + findings[k].What + " does not belong to this evidence, so do not rely on what it says."
		}
	case report.Corrected:
		k := slices.IndexFunc(findings, func(f report.Finding) bool { return f.Corrected })
		r.Class, r.Verdict = outcome.Incomplete, "corrected"
		r.Reason = "CORRECTED: " + findings[k].Note + ".\n" +
			"The report is as an earlier release wrote it. Check the model again, and write a new report."
	case report.Mismatch:
		r.Class, r.Verdict = outcome.Forged, "mismatch"
	case report.ModelChanged:
		r.Class, r.Verdict = outcome.Changed, "model changed"
		r.Reason += ": the model has changed, or the report was edited along with its source hash.\n" +
			"Verify it with the version that wrote it, or ask for a new report."
	case report.NotVerified:
		r.Class, r.Verdict = outcome.Incomplete, "incomplete"
		r.Reason = "NOT VERIFIED: the report's claims could not be re-checked"
		if stopped {
			r.Reason = "NOT VERIFIED: verification stopped early; raise --timeout or --mem"
		} else if command := findings[0].Command; command != "" {
			r.Reason = "NOT VERIFIED: only the author's program can verify this report. " +
				"The command below runs the author's\n" +
				"code, so read it first. In the directory of that module, run:\n\n  " + command
		} else if v.Quick {
			r.Reason += "; try without --quick"
		}
	}
	return r
}

// Outcome has a test case for each finding.
func (r Verification) Outcome() outcome.Outcome {
	s := report.Suite(r.Findings)
	if r.Class == outcome.Incomplete { // skipped cases alone would pass
		s.Err("the verification", strings.Join(strings.Fields(r.Reason), " "))
	}
	return outcome.Outcome{Class: r.Class, Suites: []outcome.Suite{s}}
}
