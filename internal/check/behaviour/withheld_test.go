package behaviour_test

import (
	"errors"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

// notice is the state of a model in which a tells b to stay, and b may leave.
type notice struct{ Sent, Heard, Left bool }

func TestARunNeedsACutOnlyIfADeliveryPreventsIt(t *testing.T) {
	for _, obeys := range []bool{true, false} {
		send := func(s *notice) bool {
			was := s.Sent
			s.Sent = true
			return !was
		}
		hear := func(s *notice) bool {
			s.Heard = s.Sent
			return s.Sent
		}
		leave := func(s *notice) bool {
			if !s.Sent || obeys && s.Heard {
				return false
			}
			s.Left = true
			return true
		}
		stays := func(s *notice) error {
			if s.Left {
				return errors.New("b has left")
			}
			return nil
		}
		message := func(*notice) []spec.Envelope { return []spec.Envelope{{From: "a", To: "b"}} }
		model := spec.Model[notice]{
			Name: "notice", Init: spec.Only(notice{}), AllowDeadlock: true,
			Actions: []spec.Action[notice]{
				spec.Do("Send", send), spec.Do("Leave", leave), spec.Do("Hear", hear).Receives(message),
			},
			Properties: []spec.Property[notice]{spec.Invariant("Stays", stays)},
		}
		r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		m, err := model.Untyped().Compile(behaviour.OptionsFor(r.Violation()))
		if err != nil {
			t.Fatal(err)
		}
		needed, err := behaviour.NeedsCut(behaviour.NewGuide(m), r.Violation(), []string{"b"}, 1, 2)
		if err != nil || needed != obeys {
			t.Errorf("if b obeys = %t: needed = %t, %v", obeys, needed, err)
		}
	}
}
