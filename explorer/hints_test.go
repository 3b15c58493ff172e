package explorer_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

// desk is who has a token, and who wants it.
type desk struct {
	Owner friend
	Wants spec.Fn[friend, bool, [2]bool]
}

func notes(t *testing.T, m spec.Checkable, o explorer.CheckOptions) string {
	t.Helper()
	r, err := explorer.Check(t.Context(), m, o)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(r.Ledger.Notes.Texts(), "\n")
}

// TestIdle: an action that writes to a copy is told from one that renames processes, and from one that seldom does something.
func TestIdle(t *testing.T) {
	friends := spec.NewDomain[friend](2)
	want := func(s *desk, f friend) bool {
		wants := s.Wants.Get(f)
		if wants {
			return false
		}
		wants = true
		return true
	}
	for name, act := range map[string]func(*desk, friend) bool{
		"Want": want,
		"Pass": func(s *desk, f friend) bool { s.Owner = f; return true },
		"Tidy": func(s *desk, f friend) bool { s.Wants.Set(f, false); return true },
	} {
		m := spec.Model[desk]{
			Name: "desk", Domains: []spec.AnyDomain{friends}, Symmetry: []spec.AnyDomain{friends},
			Init: func(yield func(desk) bool) {
				for f := range friends.All() {
					s := desk{Owner: f}
					s.Wants.Set(f, true)
					if !yield(s) {
						return
					}
				}
			},
			Actions: []spec.Action[desk]{spec.ForAll(name, friends.All(), act)},
		}
		m.AllowDeadlock = true
		if name == "Want" {
			reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.UnusedAction, "Want never changes")
			m.Environment = spec.Environment{name: spec.Request} // which the protocol may refuse
		}
		unreserved(t, m)
	}
}

// TestIdleSoFar: a search that ends early has not seen all that an action does.
func TestIdleSoFar(t *testing.T) {
	m := spec.Model[vertex]{
		Name: "late", Init: spec.Only(vertex{}), AllowDeadlock: true,
		Actions: []spec.Action[vertex]{
			spec.Do("Up", func(s *vertex) bool { s.At++; return true }),
			spec.Do("Halve", func(s *vertex) bool { s.At -= s.At / 2; return true }), // 0 and 1 stay as they are
		},
		Properties: []spec.Property[vertex]{spec.Invariant("Small", func(s *vertex) error {
			if s.At > 0 {
				return fmt.Errorf("at %d", s.At)
			}
			return nil
		})},
	}
	for name, o := range map[string]explorer.CheckOptions{
		"a violation":     {},
		"a limited depth": {Options: explorer.Options{MaxDepth: 2, Continue: true}},
	} {
		if found := notes(t, m, o); found != "" {
			t.Errorf("%s: notes %q", name, found)
		}
	}
}

// TestUnfair: without fairness a behaviour may stop anywhere, which is seldom what is meant.
func TestUnfair(t *testing.T) {
	m := counter()
	m.Properties = []spec.Property[vertex]{spec.Eventually("End", func(s *vertex) bool { return s.At == 6 })}
	const want = "no step is guaranteed ever to be taken, since the model declares no fairness"
	if found := notes(t, m, explorer.CheckOptions{Liveness: true}); !strings.HasPrefix(found, want) {
		t.Errorf("notes %q", found)
	}
	m.Fairness = []spec.Fairness{spec.Fair()}
	m.Properties = append(m.Properties, spec.Eventually("Never", func(s *vertex) bool { return s.At == 7 }))
	if found := notes(t, m, explorer.CheckOptions{Liveness: true}); found != "" {
		t.Errorf("with fairness: notes %q", found)
	}
}

// TestGrowingEndsSoon: what grows in large states is found without taking all their steps again and again.
func TestGrowingEndsSoon(t *testing.T) {
	slowtest.Skip(t)
	type state struct{ Mail spec.MessageBag[int] }
	var steps atomic.Int64
	m := spec.Model[state]{Name: "mail", Init: spec.Only(state{}), Actions: []spec.Action[state]{
		spec.Do("Send", func(s *state) bool { steps.Add(1); s.Mail.Send(1); return true }),
	}}
	const states = 5000
	found := notes(t, m, explorer.CheckOptions{Options: explorer.Options{MaxStates: states}})
	if !strings.HasPrefix(found, "Len(mail) has grown to ") || steps.Load() > 12*states {
		t.Errorf("notes %q after %d steps", found, steps.Load())
	}
}

func TestGrowingInCollections(t *testing.T) {
	type state struct {
		Terms  []int
		Epochs map[string]uint32
		Round  int
		Latest []int
	}
	for name, tick := range map[string]func(*state){
		"terms[i]":  func(s *state) { s.Terms[0]++ },
		"epochs[i]": func(s *state) { s.Epochs["a"]++ },
		"round":     func(s *state) { s.Round++; s.Latest = []int{s.Round} }, // and not its copy
	} {
		m := spec.Model[state]{
			Name: "clock", Init: spec.Only(state{Terms: []int{0, -1}, Epochs: map[string]uint32{"b": 0}}),
			Actions: []spec.Action[state]{spec.Do("Tick", func(s *state) bool { tick(s); return true })},
		}
		found := notes(t, m, explorer.CheckOptions{Options: explorer.Options{MaxStates: 100}})
		if !strings.HasPrefix(found, name+" has grown to ") || !strings.Contains(found, "keeps growing with Tick") {
			t.Errorf("%s: notes %q", name, found)
		}
	}
}

// A search that continues from a checkpoint has not seen what actions did before.
func TestEffectBeforeTheCheckpoint(t *testing.T) {
	m := spec.Model[int8]{
		Name: "counter", Init: spec.Only(int8(0)), AllowDeadlock: true,
		Actions: []spec.Action[int8]{
			spec.Do("Add", func(s *int8) bool { *s = min(*s+1, 9); return true }),
			spec.Do("Begin", func(s *int8) bool {
				if *s != 1 {
					return false
				}
				*s = 0
				return true
			}),
		},
	}
	opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: 4, Checkpoints: &explorer.Checkpoints{Dir: t.TempDir()}}}
	if text := notes(t, m, opts); strings.Contains(text, "never changes") {
		t.Error(text)
	}
	opts.MaxStates, opts.Checkpoints.Resume = 0, true
	if text := notes(t, m, opts); strings.Contains(text, "never changes") {
		t.Error(text)
	}
}
