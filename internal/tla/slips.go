package tla

// This file lists the usual slips in the text of a module, which let a search hold although the design is broken.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// Slips returns the doubts about a search that holds, and in which the named actions have taken no step. TLA+ has no
// way to say that an action is unused on purpose, and many correct modules have one, so that alone is no doubt.
func (m *Module) Slips(unused []string) reservation.List {
	return slices.Concat(m.misspelt(unused), m.changedAndUnchanged(), m.forgottenActions(), m.idleExcepts(),
		m.lowerCaseBooleans(), m.forgottenInvariants())
}

func (m *Module) misspelt(unused []string) (all reservation.List) {
	if m.Inputs != nil { // strings may come from a file
		return nil
	}
	const advice = "check the spelling; if the value is only unused in this configuration, list it with the others " +
		"in a definition such as TypeOK"
	s := m.newSpelling()
	for _, action := range unused {
		d := m.Spec.Names[action]
		if text, found := s.unknownIn(d); found && !neverChanges(d.Body) {
			all = all.With(reservation.Reservation{
				Kind: reservation.UnusedAction, Advice: advice,
				Text: fmt.Sprintf("the action %s never takes a step, and tests for %q, which no step stores", action, text),
			})
		}
	}
	for _, n := range m.Config.Invariants {
		if text, found := s.unknownIn(m.Spec.Names[n.Text]); found {
			all = all.With(reservation.Reservation{
				Kind: reservation.NothingChecked, Advice: advice, Undecided: []string{n.Text},
				Text: fmt.Sprintf("the invariant %s tests for %q, which no step stores", n.Text, text),
			})
		}
	}
	return all
}

func (m *Module) changedAndUnchanged() (all reservation.List) {
	for _, v := range m.Spec.Variables {
		u := updates{variable: v, known: map[*ir.Def]update{}}
		if u.of(m.next); u.conflict != nil {
			all = all.With(reservation.Reservation{
				Kind: reservation.UnusedAction,
				Text: fmt.Sprintf("a step both changes %s and leaves it UNCHANGED, so it cannot happen", v.Name),
				Advice: source.Errorf(u.conflict.Pos(), "list %s after UNCHANGED only in the branches that do not set it",
					v.Name).Error(),
			})
		}
	}
	return all
}

func (m *Module) idleExcepts() (all reservation.List) {
	for _, at := range m.Program.IdleExcepts() {
		all = all.With(reservation.Reservation{
			Kind: reservation.UnusedAction, Text: fmt.Sprintf("the EXCEPT at %v sets a key that is not in the domain", at),
			Advice: "that changes nothing, so check the spelling of the field, or test the key before the EXCEPT",
		})
	}
	return all
}

func (m *Module) lowerCaseBooleans() (all reservation.List) {
	for _, b := range m.Config.Constants {
		upper := strings.ToUpper(b.Text)
		if isBoolean := upper == "TRUE" || upper == "FALSE"; isBoolean && b.Text != upper && b.Text != b.Name.Text {
			all = all.With(reservation.Reservation{
				Kind:   reservation.UnusedAction,
				Text:   fmt.Sprintf("the constant %s is the model value %s, which is no Boolean", b.Name.Text, b.Text),
				Advice: "write " + upper + " in the configuration",
			})
		}
	}
	return all
}
