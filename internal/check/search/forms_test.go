package search

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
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

// The model with crashes lacks the edit, so its searches say nothing about it.
func TestASizeCountsOnlyIfItHasTheEdit(t *testing.T) {
	e := twopc.Protocol
	e.Original = &twopc.Protocol
	catalog.SetCopy(&e, &catalog.Copy{FS: lacking{}, Changes: []catalog.Change{{Part: variant.Rules}}})
	defer func(states uint64) { ListedInCheck = states }(ListedInCheck)
	ListedInCheck = 5_000
	r := decideEdit(t, &e, Request{})
	k := slices.IndexFunc(r.Reservations, func(x explorer.Reservation) bool { return x.Kind == reservation.FormLacksEdit })
	if k < 0 || !strings.Contains(r.Reservations[k].Advice, "ownRule (form.go)") {
		t.Errorf("got the reservations %+v; want one that names the place to edit", r.Reservations)
	}
	hasCrash := func(s *Size) bool {
		return s.Status != Excluded && s.Constants.Int("coordinator-crashes")+s.Constants.Int("participant-crashes") > 0
	}
	if len(r.Searched) < 2 || slices.ContainsFunc(r.Searched, hasCrash) {
		t.Errorf("got %d searched sizes; want several, and none with a crash", len(r.Searched))
	}
}

func TestNoteNamesTheDefaultSize(t *testing.T) {
	r := &Result{Result: &explorer.Result{}, Constants: variant.Defaults(&twopc.Protocol)}
	noteSize(&twopc.Protocol, r, "no effect")
	if note := r.Ledger.Notes.Texts()[0]; !strings.HasSuffix(note, "went on to the default constants") {
		t.Errorf("the note is %q", note)
	}
}
