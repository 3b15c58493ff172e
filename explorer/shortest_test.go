package explorer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type caller struct{ spec.Index }

type chime struct {
	From, To caller
	Number   uint8
}

type ringing struct {
	Heard    spec.Fn[caller, uint8, [2]uint8]
	Messages spec.Messages[chime]
}

// withDeaf returns a model in which callers count each other's rings up to 2, except for one, who starts beyond that.
func withDeaf(deaf caller) spec.Model[ringing] {
	callers := spec.NewDomain[caller](2)
	net := &spec.Network[ringing, caller, uint8, chime]{
		Channel: func(s *ringing) spec.Channel[chime] { return &s.Messages },
		Node:    func(s *ringing, p caller) *uint8 { return s.Heard.At(p) },
		From:    func(m *chime) caller { return m.From },
		To:      func(m *chime) caller { return m.To },
	}
	send := func(s *ringing, p caller, number int) bool {
		for q := range callers.Others(p) {
			s.Messages.Send(chime{p, q, uint8(number)})
		}
		return true
	}
	hear := func(heard *uint8, m chime, _ *spec.Outbox[chime]) bool {
		if m.Number != *heard+1 {
			return false
		}
		*heard = m.Number
		return true
	}
	var start ringing
	start.Heard.Set(deaf, 3)
	return spec.Model[ringing]{
		Name: "rings", Domains: []spec.AnyDomain{callers}, Init: spec.Only(start), Network: net,
		Symmetry: []spec.AnyDomain{callers},
		Actions: []spec.Action[ringing]{
			spec.ForAll2("Ring", spec.Product(callers.All(), spec.Range(1, 2)), send), spec.Handle("Hear", net, hear),
		},
		Properties: []spec.Property[ringing]{
			spec.Reachable("Hears", func(s *ringing) bool { return s.Heard.Get(deaf) == 2 }),
		},
	}
}

// Only a renaming of the callers makes the deaf one seem to hear.
func TestLimitClaimsOnlyWhatWasReplayed(t *testing.T) {
	unconfirmed := 0
	for deaf := range spec.NewDomain[caller](2).All() {
		for _, limit := range []explorer.Options{{MaxStates: 5}, {MaxStates: 10}, {MaxDepth: 4}} {
			r, err := explorer.Check(t.Context(), withDeaf(deaf), explorer.CheckOptions{Options: limit, Show: "Hears"})
			if err != nil {
				t.Fatal(err)
			}
			k := slices.IndexFunc(r.Ledger.Reductions, func(s explorer.ReductionStatus) bool { return s.Found != "" })
			if k < 0 {
				continue
			}
			unconfirmed++
			said := r.Reason + "; " + r.Ledger.Reductions[k].Basis
			if r.Verdict != explorer.Incomplete || strings.Contains(said, "found") || strings.Contains(said, "exists") {
				t.Errorf("%s: %s", r.Verdict, said)
			}
		}
	}
	if unconfirmed == 0 {
		t.Error("symmetry misled no search")
	}
}
