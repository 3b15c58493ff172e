package report

import (
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
)

// Finding is the result of one part of a verification. Its texts contain no control characters.
type Finding struct {
	What string
	// Wrong lists the mismatches; it is empty if there are none.
	Wrong []string
	// Note describes what was checked. Partial is set if that was less than the report claims.
	Note    string
	Partial bool
	// Skipped is set if nothing of this part was checked; Note gives the reason.
	Skipped bool
	// Changed is set if a change of the model can explain the mismatches in Wrong.
	Changed bool
	// Remarks are observations that do not affect the outcome.
	Remarks []string
	// Command is set if only the program that wrote the report can verify it. Run it in that program's module.
	Command string
	// Answer is set in at most one finding: the answer as it was computed again, followed by lines with its details.
	Answer []string
	// Corrected is set if the report is honest, but today's verdict is another. Note says which, and why.
	Corrected bool
	// Unrelated is set if this part is a file that was not written together with the evidence.
	Unrelated bool

	rechecked bool     // a claim about the run was confirmed on the model
	decisive  bool     // the verdict follows from this part alone
	drawn     bool     // this part is the run that the pages show
	abandoned bool     // the check could not be completed
	warnings  []string // of the repeated run
	refusal   error    // that has kept this part from being checked, if refusedToday
}

// wrong adds mismatches between the report and the model.
func (f Finding) wrong(c *claim, mismatches ...string) Finding {
	f.Wrong = append(f.Wrong, mismatches...)
	f.Changed = c.changed && len(f.Wrong) > 0
	return f
}

// skip marks a part that is deliberately left unchecked.
func (f Finding) skip(why string) Finding {
	f.Note, f.Skipped, f.Partial = why, true, true
	return f
}

// abandon marks a part that should have been checked but could not be.
func (f Finding) abandon(why string) Finding {
	f.abandoned = true
	return f.skip(why)
}

// failed records an error from building or running the model. An error in the model's code is not the report's fault:
// a later version detects more of them.
func (f Finding) failed(c *claim, err error) Finding {
	if refusedToday(err) {
		f.refusal = err
	}
	summary, _, _ := strings.Cut(err.Error(), "\n")
	if _, ok := errors.AsType[*explorer.ModelError](err); ok {
		return f.abandon("the model fails: " + summary)
	}
	return f.wrong(c, "cannot be repeated: "+summary)
}

// Outcome summarizes the findings of a verification.
type Outcome int

// The outcomes. Only Verified and VerifiedInPart are successes.
const (
	NotVerified    Outcome = iota // nothing was re-checked, or a check could not be completed
	Verified                      // every claim was re-checked
	VerifiedInPart                // some claims were re-checked, and none is wrong
	Corrected                     // nothing is wrong with the report, but its verdict is no longer given
	ModelChanged                  // the report does not match, and its source hash is not the model's
	Mismatch                      // the report is malformed, contradicts itself, or does not match the same model
)

// OutcomeOf summarizes the findings that Verify returned.
func OutcomeOf(findings []Finding) Outcome {
	some := func(is func(Finding) bool) bool { return slices.ContainsFunc(findings, is) }
	switch {
	case some(func(f Finding) bool { return len(f.Wrong) > 0 && !f.Changed }):
		return Mismatch
	case some(func(f Finding) bool { return f.Changed }):
		return ModelChanged
	case some(func(f Finding) bool { return f.Corrected }):
		return Corrected
	case some(func(f Finding) bool { return f.abandoned }), !some(func(f Finding) bool { return f.rechecked }):
		return NotVerified
	case some(func(f Finding) bool { return f.Partial }):
		return VerifiedInPart
	}
	return Verified
}
