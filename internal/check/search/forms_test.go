package search

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/models/twopc"
)

// lacking stands for the files of a copy whose other form lacks an edit. Package fork tests how that is found.
type lacking struct{ fs.FS }

func (lacking) Gaps(f variant.Forms) []variant.Gap {
	if f.Main.State == f.Other.State {
		return nil
	}
	return []variant.Gap{{Edited: "rule", Place: "ownRule", File: "form.go"}}
}

func TestFormThatLacksTheEdit(t *testing.T) {
	e := twopc.Protocol
	e.Original = &twopc.Protocol
	catalog.SetCopy(&e, &catalog.Copy{FS: lacking{}, Changes: []catalog.Change{{Part: variant.Rules}}})
	for _, test := range []struct {
		crashes, recovery int
		want              explorer.Verdict
	}{{0, 0, explorer.Holds}, {1, 1, explorer.Incomplete}, {1, 0, explorer.Violated}} {
		at, err := e.Constants(map[string]int{"rms": 2, "coordinator-crashes": test.crashes, "recovery": test.recovery}, "")
		if err != nil {
			t.Fatal(err)
		}
		r, err := Decide(t.Context(), &e, at, Request{Options: explorer.CheckOptions{Liveness: true}, Pinned: true})
		if err != nil {
			t.Fatal(err)
		}
		if r = r.AsSearched(); r.Verdict != test.want { // the edit is only pretended, so it has no effect
			t.Errorf("%v: %s; want %s", at.Values, r.Verdict, test.want)
		}
		holds := func(s explorer.TemporalStatus) bool { return s.Verdict == explorer.Holds }
		vouches := r.Ledger.Properties != nil || slices.ContainsFunc(r.Ledger.Temporal, holds)
		if test.want == explorer.Incomplete && (vouches || !strings.Contains(r.Reason, "ownRule (form.go)")) {
			t.Errorf("%v: reason %q, ledger %+v; want the place, and no property that holds", at.Values, r.Reason, r.Ledger)
		}
	}
}

func TestNoteNamesTheDefaultSize(t *testing.T) {
	r := &Result{Result: &explorer.Result{}, Constants: variant.Defaults(&twopc.Protocol)}
	noteSize(&twopc.Protocol, r, "no effect")
	if note := r.Ledger.Notes.Texts()[0]; !strings.HasSuffix(note, "went on to the default constants") {
		t.Errorf("the note is %q", note)
	}
}
