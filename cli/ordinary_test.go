package cli

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// deskEntry is a model in which one client takes one ticket, and never returns it.
func deskEntry(definitions string) catalog.Entry {
	type desk struct {
		Seen map[string]bool
		Has  map[string]int
	}
	take := func(s *desk, c string) bool {
		s.Seen[c], s.Has[c] = true, 1
		return true
	}
	e := catalog.Single(spec.Model[desk]{
		Name: "desk", Init: spec.Only(desk{map[string]bool{}, map[string]int{}}),
		Actions: []spec.Action[desk]{spec.ForAllIn("Take", []string{"c"}, take)},
		Properties: []spec.Property[desk]{
			spec.Invariant("Fine", func(*desk) error { return nil }),
			spec.AlwaysEventually("Returned", func(s *desk) bool { return len(s.Has) == 0 }),
		},
	})
	e.Params, e.Bugs = []catalog.Param{{Name: "fixed", Switch: true}}, []catalog.Bug{{Name: "idle"}}
	config := &fstest.MapFile{Data: []byte("INIT Init NEXT Next CONSTANT Fixed = TRUE")}
	e.TLA = &catalog.TLAModule{
		Module: "Desk", Constants: map[string]catalog.TLAConstant{"fixed": catalog.AsValue("Fixed")},
		Files: fstest.MapFS{
			"Desk.cfg": config, "DeskProof.cfg": config,
			"DeskProof.tla": {Data: []byte("---- MODULE DeskProof ----\nEXTENDS Desk\nInv == TRUE\n====\n")},
			"Desk.tla": {Data: []byte(`---- MODULE Desk ----
CONSTANT Fixed
VARIABLES seen, has
Init == seen = {} /\ has = [c \in {"c"} |-> 0]
Take(c) == seen' = {c} /\ has' = [has EXCEPT ![c] = 1]
Next == \E c \in {"c"} : Take(c)
` + definitions + "\n====\n")},
		},
	}
	return e
}

func TestOwnModelAndLiveness(t *testing.T) {
	own := editedCopy{entry: deskEntry("")}
	own.expect(t, "", 13, "seen + c", "Returned is never true from state 1 on")
	own.expect(t, "--liveness=false", 0, "but only safety was checked")
	own.expect(t, "--property Fine", 0)

	// An entry with a form for progress checks it by default only on request.
	own.entry.Params = []catalog.Param{{Name: "timed", Doc: "a form for progress", Switch: true}}
	own.entry.Liveness = &catalog.Liveness{Form: []string{"timed"}}
	own.expect(t, "", 0, "but only safety was checked", "mine --liveness")
	own.entry.AllProperties = true
	own.expect(t, "", 13)
}

func TestStrictMirrorUsesDefinitions(t *testing.T) {
	const right = `GoHas == [c \in seen |-> has[c]]`
	own := editedCopy{entry: deskEntry(right)}
	own.expect(t, "mirror --strict", 0, "Every field has the same value")
	own.expect(t, "mirror", 0, "AGREE")
	own.entry = deskEntry(strings.Replace(right, "has[c]", "2", 1))
	own.expect(t, "mirror --strict", 15)
	own.expect(t, "mirror", 15)
}

func TestMirrorComparesValues(t *testing.T) {
	type account struct{ Balance int8 }
	e := catalog.Single(spec.Model[account]{
		Name: "account", Init: spec.Only(account{100}),
		Actions: []spec.Action[account]{spec.Do("Withdraw", func(s *account) bool {
			if s.Balance < 100 {
				return false
			}
			s.Balance -= 60
			return true
		})},
	})
	e.TLA = &catalog.TLAModule{Module: "Account", Files: fstest.MapFS{
		"Account.cfg": {Data: []byte("INIT Init NEXT Withdraw")},
		"Account.tla": {Data: []byte("---- MODULE Account ----\nEXTENDS Naturals\nVARIABLE balance\n" +
			"Init == balance = 100\nWithdraw == balance >= 100 /\\ balance' = balance - 50\n====\n")},
	}}
	own := editedCopy{entry: e}
	own.expect(t, "mirror", 15, "DIFFER", "it is 40 in the model and 50 in the module", "--ignore-values balance")
	own.expect(t, "mirror --ignore-values balance", 0, "AGREE", "differ on purpose: balance")
	own.expect(t, "mirror --ignore-values balance --strict", 2)
	e.TLA.IgnoreValues = []string{"balance"}
	own.expect(t, "mirror", 0, "AGREE")
}

func TestConstantsSelectProofs(t *testing.T) {
	own := editedCopy{entry: deskEntry("")}
	own.expect(t, "prove --all-sizes --fixed=false", 2, "no proof for all sizes is about desk")
}
