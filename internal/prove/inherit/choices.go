package inherit

// This file keeps what is known of the original from being claimed of a choice that a copy has added.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// additions is what an assessment knows of the choices that a copy has added.
type additions struct {
	flags   []string       // as code; nil if there are none
	subject bool           // the answer is about one of them, or about the whole copy
	held    *search.Result // of one of them; may be nil
}

func additionsOf(e *catalog.Entry, known Evidence) (added additions) {
	for _, choice := range original.AddedChoices(e) {
		added.flags = append(added.flags, "`"+choice.Flag+"`")
	}
	added.subject = added.flags != nil && (known.Search == nil || original.IsNew(e, known.Search.Constants))
	r := cmp.Or(known.Search, known.Decided)
	if r != nil && r.Verdict == explorer.Holds && original.IsNew(e, r.Constants) {
		added.held = r
	}
	return added
}

// Additions says what was checked of the added choices, followed by a space. It is empty if there are none.
func (a *Assessment) Additions() (text string) {
	if a.added.flags == nil || a.Answer == Unsafe {
		return ""
	}
	e := a.entry
	if r := a.added.held; r != nil && len(r.Ledger.Properties) > 0 {
		text = "With `" + search.Flags(e, r.Constants.Values) + "`, no run violates " +
			strings.Join(r.Ledger.Properties, ", ") + ". "
	}
	text += "No proof of " + e.Original.Name + " covers the new " + strings.Join(a.added.flags, " or ")
	if a.result != nil && len(a.result.Rows) > 0 {
		text += "; lemmas were checked only where the edit changes " + e.Original.Name + "'s own rules"
	}
	return text + ". "
}

// untouched reports whether a copy has added a choice, and was not seen to change the one that an instance selects.
// An instance that the report of an earlier release has is still checked, so that the report verifies.
func untouched(ctx context.Context, e *catalog.Entry, s catalog.Scope, at catalog.Constants) bool {
	if original.AddedChoices(e) == nil {
		return false
	}
	recorded, _ := ctx.Value(recordedKey{}).([]proof.Row)
	reported := func(row proof.Row) bool { return row.Scope == scopeName(e, s) }
	changes := func(f *variant.Effect) bool { return adequacy.SameMode(e, f.Constants, at) }
	return !slices.ContainsFunc(recorded, reported) && !slices.ContainsFunc(variant.Survey(ctx, e), changes)
}
