package inherit

import "github.com/mcheck/mcheck/internal/check/search"

// Answers returns the three answers of the check, with what the proof and further searches have added to them. It
// returns nil if the check has none, as for a copy without an edit.
func (a *Assessment) Answers() *search.Answers {
	if a.Answer == Unsafe {
		return search.OfUnsafe(a.Broken.Property, a.Broken.Constants)
	}
	if a.check == nil || a.check.Answers == nil || a.Stopped != "" {
		return nil
	}
	all := *a.check.Answers
	switch {
	case a.Blocks != nil && a.Blocks.Constants.Values != nil:
		all.Progress = search.OfBlocking(a.Blocks.Constants)
	case a.Live != nil && all.Progress.Outcome != search.Yes: // the command has told its check to omit progress
		all.Progress = search.Answer{Outcome: search.Yes, Claim: "no run blocks", At: a.Live}
	}
	if a.Answer == Proved {
		all.Proof = search.Answer{Outcome: search.Yes, Claim: "a solver has proved the variant's TLA+ specification"}
		return &all
	}
	if all.Proof.Outcome == search.No { // the check has already named a false lemma
		return &all
	}
	switch {
	case a.Broken != nil && a.Broken.Result != nil:
		all.Proof = search.OfFalseLemma(a.Broken.Property, a.Broken.Constants)
	case a.Answer == ProofBreaks:
		claim := "needs repair, because a check of " + a.Broken.Property + " fails"
		all.Proof = search.Answer{Outcome: search.No, Claim: claim}
	case a.Answer == LemmasHold:
		all.Proof = search.Answer{Outcome: search.Yes, Claim: "every checked lemma still holds at small sizes"}
	case a.Answer == OnlyRemoves:
		all.Proof = search.Answer{Outcome: search.Yes, Claim: "still applies where the edit only removes steps"}
	case a.entry.Proof != nil && a.result == nil:
		all.Proof = search.Answer{Outcome: search.Open, Claim: "not checked"}
	case a.entry.Proof != nil && a.Blocks != nil:
		all.Proof = search.Answer{Outcome: search.Open, Claim: "no false lemma was found, but the edit can block"}
	case a.entry.Proof != nil:
		all.Proof = search.Answer{Outcome: search.Open, Claim: "undecided, since its lemmas were not all tested"}
	}
	return &all
}
