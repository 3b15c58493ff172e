package explorer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// TestOverflow: an integer that overflows makes everything finite, so that the search would end and say
// that it has seen all.
func TestOverflow(t *testing.T) {
	type counts struct {
		Few, Down int8
		Many      uint16
		Masks     uint8 `spec:"wraps"`
		Rest      [2]uint64
		Set       spec.Bits
	}
	for want, act := range map[string]func(*counts){
		"Act takes few from 127 to -128, as an overflow of int8 does":                     func(s *counts) { s.Few++ },
		"Act takes down from -128 to 127, as an overflow of int8 does":                    func(s *counts) { s.Down-- },
		"Act takes many from 65280 to 0, as an overflow of uint16 does":                   func(s *counts) { s.Many += 256 },
		"Act takes rest[1] from 0 to 18446744073709551615, as an overflow of uint64 does": func(s *counts) { s.Rest[1]-- },
		"": func(s *counts) { s.Masks, s.Set = ^s.Masks, ^s.Set },
	} {
		m := spec.Model[counts]{Name: "counts", Init: spec.Only(counts{}), Actions: []spec.Action[counts]{
			spec.Do("Act", func(s *counts) bool { act(s); return true }),
		}}
		single := m
		single.Constraints = []spec.Constraint[counts]{{Name: "any", Holds: func(*counts) bool { return true }}}
		for _, m := range []spec.Checkable{m, single} { // successors in bulk, and one after the other
			for _, states := range []uint32{0, 1000} {
				was := explorer.SetStrictStates(states)
				_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
				explorer.SetStrictStates(was)
				if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
					t.Errorf("error %v, want %q", err, want)
				}
			}
		}
	}
}

// TestOverflowAmongMessages: an overflow is found where the transition cache says what a step does, and where
// states are reduced. The message that makes the node count down is sent when the cache knows what becomes of all
// others.
func TestOverflowAmongMessages(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	nodes := spec.NewDomain[friend](1)
	only := slices.Collect(nodes.All())[0]
	tell := func(s *parish, kind int) { s.Rumour.Send(rumour{From: only, To: only, Kind: uint8(kind)}) }
	m := parishes(0, false)
	m.Domains, m.Properties = []spec.AnyDomain{nodes}, nil
	m.Actions = []spec.Action[parish]{
		spec.ForAll("Tell", spec.Range(1, 8), func(s *parish, kind int) bool {
			if s.Nodes.At(only).Tired {
				return false
			}
			tell(s, kind)
			return true
		}),
		spec.Do("Rest", func(s *parish) bool {
			s.Nodes.At(only).Tired = !s.Nodes.At(only).Tired
			return true
		}),
		spec.Do("Alarm", func(s *parish) bool {
			if !s.Nodes.At(only).Tired {
				return false
			}
			tell(s, 9)
			return true
		}),
		spec.Handle("Hear", m.Network.(*spec.Network[parish, friend, parishioner, rumour]), func(n *parishioner, m rumour, _ *spec.Outbox[rumour]) bool {
			if m.Kind < 9 || n.Tired {
				return false
			}
			n.Heard--
			return true
		}),
	}
	for _, reduced := range []bool{false, true} {
		_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{NoReduction: !reduced, Options: explorer.Options{Workers: 1}})
		if want := "takes nodes[f1].heard from 0 to 255"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("reduced %t: error %v, want %q", reduced, err, want)
		}
	}
}

// TestGrowing: a search that is cut short names what was growing, and why.
func TestGrowing(t *testing.T) {
	type state struct {
		Next   [2]int32
		Role   uint8
		Epochs int64
	}
	m := spec.Model[state]{Name: "lease", Init: spec.Only(state{}), Actions: []spec.Action[state]{
		spec.ForAll("Turn", spec.Range(0, 6), func(s *state, role int) bool { s.Role = uint8(role); return true }),
		spec.ForAll("Renew", spec.Range(0, 1), func(s *state, k int) bool { s.Next[k] += int32(s.Role % 2); return true }),
		spec.Do("Restart", func(s *state) bool { s.Epochs++; return true }).Bound("few", func(s *state) bool { return s.Epochs < 1000 }),
	}}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{MaxStates: 20_000}})
	if err != nil {
		t.Fatal(err)
	}
	if want := "next[i] has grown to "; len(r.Ledger.Notes) != 1 || !strings.HasPrefix(r.Ledger.Notes.Texts()[0], want) ||
		!strings.Contains(r.Ledger.Notes.Texts()[0], `give Renew a Bound, such as .Bound("next[i] < 4"`) {
		t.Errorf("notes %q, want that %s...", r.Ledger.Notes.Texts(), want)
	}
}

// TestQueueGrows: so it does with the length of a sequence or a bag, and not with that of a set, which has an end.
func TestQueueGrows(t *testing.T) {
	type state struct {
		Queue spec.Seq[bool]
		Mail  spec.MessageBag[bool]
		Seen  spec.Set[int]
	}
	for want, put := range map[string]func(*state, int) bool{
		"Len(queue) has grown to ": func(s *state, k int) bool { s.Queue.Append(k > 0); return true },
		"Len(mail) has grown to ":  func(s *state, k int) bool { s.Mail.Send(k > 0); return true },
		"":                         func(s *state, k int) bool { return s.Seen.Add(k) },
	} {
		m := spec.Model[state]{Name: "queue", Init: spec.Only(state{}), Actions: []spec.Action[state]{spec.ForAll("Put", spec.Range(0, 20), put)}}
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{MaxStates: 20_000}})
		if err != nil {
			t.Fatal(err)
		}
		if notes := strings.Join(r.Ledger.Notes.Texts(), "\n"); !strings.HasPrefix(notes, want) || want == "" && notes != "" {
			t.Errorf("notes %q, want %q", notes, want)
		}
	}
}
