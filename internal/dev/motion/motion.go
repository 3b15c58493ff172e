// Package motion is a model of a few states, with edits whose effects can be worked out by hand. Members vote on a
// motion. It passes if a majority is for it, and is rejected if half are against it.
package motion

import (
	"errors"
	"fmt"
	"testing/fstest"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/spec"
)

// State is that of the original.
type State struct {
	For, Against     int8
	Passed, Rejected bool
}

// noted begins with the fields of State.
type noted struct {
	For, Against     int8
	Passed, Rejected bool
	Noted            bool
}

// Edit describes a copy.
type Edit struct {
	Passes    func(s *State, members int8) bool // the guard of Pass, which may also change the state
	NewField  bool                              // the copy has another field, and an action that only sets it
	Redefines bool                              // the witness Close is true in other states
	Lemma     bool                              // the copy checks Backed, which its original checks only on request
	Deadlocks bool                              // in both models, a state without an outcome must have a step
	Laws      bool                              // both models check Backed and TypeOK, which support OneOutcome
}

// Majority is the original's rule.
func Majority(s *State, n int8) bool { return 2*s.For > n }

// Patient waits for all votes. It only removes steps, and still decides.
func Patient(s *State, n int8) bool { return Majority(s, n) && s.For+s.Against == n }

// Unanimous only removes steps, and blocks if a minority is against.
func Unanimous(s *State, n int8) bool { return s.For == n }

// Half is a majority for odd numbers, and unsafe for even ones.
func Half(s *State, n int8) bool { return 2*s.For >= n }

// Three is at least a majority of up to five members, and unsafe for six.
func Three(s *State, _ int8) bool { return s.For >= 3 }

// Acclaims counts the missing votes as for the motion when it passes, which keeps all lemmas.
func Acclaims(s *State, n int8) bool {
	if !Majority(s, n) {
		return false
	}
	s.For = n - s.Against
	return true
}

// Forgets clears the votes when the motion passes. That is safe, but the lemma Backed is false.
func Forgets(s *State, n int8) bool {
	if !Majority(s, n) {
		return false
	}
	s.For, s.Against = 0, 0
	return true
}

// Casts adds the chair's vote when the motion passes. That is safe, but there can be more votes than members.
func Casts(s *State, n int8) bool {
	if !Majority(s, n) {
		return false
	}
	s.For++
	return true
}

// Shreds is Half, and clears the votes for the motion. Backed is false at any size, and OneOutcome at even ones.
func Shreds(s *State, n int8) bool {
	if !Half(s, n) {
		return false
	}
	s.For = 0
	return true
}

func model[S any](edit Edit, n int8) spec.Model[S] {
	on := func(f func(*State) bool) func(*S) bool {
		return func(s *S) bool { return f((*State)(unsafe.Pointer(s))) }
	}
	invariant := func(name string, holds func(*State) bool) spec.Property[S] {
		return spec.Invariant(name, func(s *S) error {
			if !on(holds)(s) {
				return errors.New("not " + name)
			}
			return nil
		})
	}
	vote := func(s *State, count *int8) bool {
		open := s.For+s.Against < n && !s.Passed && !s.Rejected
		if open {
			*count++
		}
		return open
	}
	decide := func(outcome *bool, allowed bool) bool {
		*outcome = *outcome || allowed
		return allowed
	}
	backed := invariant("Backed", func(s *State) bool { return !s.Passed || Majority(s, n) }).
		Doc("a motion that has passed has a majority")
	m := spec.Model[S]{
		Name: "motion", Init: spec.Only(*new(S)), AllowDeadlock: true,
		Actions: []spec.Action[S]{
			spec.Do("Aye", on(func(s *State) bool { return vote(s, &s.For) })),
			spec.Do("No", on(func(s *State) bool { return vote(s, &s.Against) })),
			spec.Do("Pass", on(func(s *State) bool { return decide(&s.Passed, !s.Passed && edit.Passes(s, n)) })),
			spec.Do("Reject", on(func(s *State) bool { return decide(&s.Rejected, 2*s.Against >= n) })),
		},
		Fairness: []spec.Fairness{spec.WF("Aye", "No", "Pass", "Reject")},
		Properties: []spec.Property[S]{
			invariant("OneOutcome", func(s *State) bool { return !s.Passed || !s.Rejected }),
			backed.OnRequest(),
			spec.Reachable("Close", on(func(s *State) bool { return s.Passed && s.Against > 0 || edit.Redefines })),
			spec.Reachable("Carried", on(func(s *State) bool { return s.Passed })).OnRequest(),
			spec.Eventually("Decides", on(func(s *State) bool { return s.Passed || s.Rejected })),
		},
	}
	if edit.Lemma {
		m.Properties[1] = backed.Supporting()
	}
	if edit.Deadlocks {
		m.AllowDeadlock, m.Terminal = false, on(func(s *State) bool { return s.Passed || s.Rejected })
	}
	if edit.Laws {
		counted := func(s *State) bool { return s.For+s.Against <= n }
		m.Properties[1] = backed.Supporting()
		m.Properties = append(m.Properties, invariant("TypeOK", counted).Supporting())
		m.Limits = []spec.Constraint[S]{{Name: "votes <= members", Holds: on(counted)}}
	}
	return m
}

func entry(name string, edit Edit) *catalog.Entry {
	return &catalog.Entry{
		Name: name, Params: []catalog.Param{{Name: "nodes", Min: 3, Max: 7, Default: 3}}, Work: []string{"Carried"},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			n := int8(c.Int("nodes"))
			if !edit.NewField {
				return model[State](edit, n), nil
			}
			m := model[noted](edit, n)
			m.Actions = append(m.Actions, spec.Do("Note", func(s *noted) bool {
				s.Noted = true
				return true
			}))
			return m, nil
		},
	}
}

const claim = "## %s\n\n%s\n\nPROOF: %s\n\nCHECKED: `%s`\n\n"

// Copy returns an edited copy that has inherited a written proof.
func Copy(edit Edit) *catalog.Entry {
	text := "# Motion\n\n" +
		fmt.Sprintf(claim, "Lemma 1", "A motion that has passed has a majority.", "By the guard of Pass.", "Backed") +
		fmt.Sprintf(claim, "Theorem 2", "There is one outcome.", "By Lemma 1.", "OneOutcome")
	e := entry("mine", edit)
	e.Original = entry("motion", Edit{Passes: Majority, Laws: edit.Laws, Deadlocks: edit.Deadlocks})
	e.Sources = fstest.MapFS{"motion.md": {Data: []byte(text)}}
	e.Proof = &catalog.Proof{Files: e.Sources, File: "motion.md", Obligations: []catalog.Obligation{
		catalog.Holds("Backed", catalog.Scope{}), catalog.Holds("OneOutcome", catalog.Scope{}),
	}}
	catalog.SetCopy(e, &catalog.Copy{FS: e.Sources, Changes: []catalog.Change{{Part: variant.Rules}}, InheritsProof: true})
	e.New = variant.Adapt(new(*e), e.New, func(variant.Changed) string { return "" })
	return e
}
