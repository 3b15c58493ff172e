// Package variant compares an edited copy of a model with its original: what the edit does to the steps, and at which
// constants. No result depends on time or on the number of workers, so a report can be verified.
package variant

import "github.com/mcheck/mcheck/catalog"

// The places in a copy's directory.
const (
	ModuleDir    = "tla"
	ProofDir     = "proof"
	ArgumentFile = ProofDir + "/argument.md"
)

// Files is what is known of the files of a copy.
type Files = catalog.Copy

// Of returns the files of a copy, or nil.
func Of(e *catalog.Entry) *Files {
	if e.Original == nil {
		return nil
	}
	return catalog.CopyOf(e)
}

// Assessable reports whether e is a copy whose check is about its edit, and not about a question.
func Assessable(e *catalog.Entry) bool { return e.Original != nil && catalog.AskedOf(e) == nil }

// Part says what a file is for. The values appear in JSON.
type Part = catalog.Part

// The parts of a copy.
const (
	Rules  Part = "rules"  // the Go model
	Module Part = "module" // the protocol in TLA+
	Proof  Part = "proof"  // lemmas in either language, and the written proof
)

// Change is a group of neighbouring lines that differ from the unedited file.
type Change = catalog.Change

// Unedited reports whether the rules of a copy are known to be those of its original.
func Unedited(e *catalog.Entry) bool {
	return Of(e) != nil && (len(Of(e).In(Rules)) == 0 || Of(e).SameCode)
}
