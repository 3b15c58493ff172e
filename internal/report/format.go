package report

import "slices"

// The formats from which on verify applies a stricter rule.
const (
	// declaredWorkFormat is the first format in which the original's Work decides which witnesses a copy must reach.
	declaredWorkFormat = "mcheck evidence 4"
	// partitionFormat is the first format in which partitions are read as they are today, and in which an invariant
	// after a story may be the name of a property.
	partitionFormat = "mcheck evidence 9"
	// classedVerdictFormat is the first format in which verdicts follow the classes of reservations.
	classedVerdictFormat = "mcheck evidence 12"
	// hangFormat is the first format with today's rules for hangs and usual slips, and in which the formulas of a Go
	// model tell its actions apart. From it on, a proved invariant is also compared where the Go model's is false.
	hangFormat = "mcheck evidence 13"
)

// evidenceFormats lists the versions of evidence.json from oldest to newest. A new report has the last, which is
// input.EvidenceFormat. The releases up to aa94685f wrote the lowest format that could hold a report, so a format below
// 12 does not tell which release wrote it.
var evidenceFormats = []string{
	"mcheck evidence 1", "mcheck evidence 2", "mcheck evidence 3", declaredWorkFormat, "mcheck evidence 5",
	"mcheck evidence 6", "mcheck evidence 7", "mcheck evidence 8", partitionFormat, "mcheck evidence 10",
	"mcheck evidence 11", classedVerdictFormat, hangFormat,
}

// predates reports whether the evidence has an earlier format than the named one.
func (e *evidence) predates(format string) bool {
	return slices.Index(evidenceFormats, e.Format) < slices.Index(evidenceFormats, format)
}

func knownFormat(name any) bool {
	text, _ := name.(string)
	return slices.Contains(evidenceFormats, text)
}

// uncheckedLiveness reports whether the run is incomplete because the model has its temporal properties at other
// constants. d332c90d answers that it holds.
func uncheckedLiveness(o *options, result any) bool {
	return o.Liveness && textAt(result, "verdict") == "incomplete" && at(result, "ledger", "exhausted") == true &&
		len(listAt(result, "ledger", "temporal")) == 0
}

// partialLasso reports whether a temporal property is violated in a search that was not finished.
func partialLasso(result any) bool {
	violated := func(t any) bool { return textAt(t, "verdict") == "violated" }
	return at(result, "ledger", "exhausted") != true && slices.ContainsFunc(listAt(result, "ledger", "temporal"), violated)
}
