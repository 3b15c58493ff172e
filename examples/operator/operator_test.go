// Package operator models two operators that elect a leader by a lease. Each is a sequential process.
package operator

import (
	"errors"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
)

const (
	deadline = 2 // the ticks after which a leader that cannot renew its lease gives up
	duration = 3 // the ticks after which another operator may take over
)

type Operator struct {
	PC  spec.PC
	Age int  // the ticks since it has renewed its lease
	Cut bool // it cannot reach the record of the lease
}

type State struct {
	Age       int // of the record, up to duration
	Operators [2]Operator
}

type design struct{ drains bool } // a leader that gives up finishes its work first

func (d design) run(s *State, i int, p spec.Flow) string {
	me := &s.Operators[i]
	switch p {
	case p.At("campaign"):
		if s.Age < duration {
			return spec.Wait
		}
		s.Age = 0
	case p.At("lead"):
		if !me.Cut {
			s.Age, me.Age = 0, 0
			return "lead"
		}
		if me.Age < deadline {
			return spec.Wait
		}
		if me.Age, me.Cut = 0, false; !d.drains {
			return "campaign"
		}
	case p.At("drain"):
		return "campaign"
	}
	return spec.Next
}

func tick(s *State) bool {
	for _, o := range s.Operators {
		if o.Age == deadline {
			return false // time waits for the step that is due
		}
	}
	s.Age = min(s.Age+1, duration)
	for i := range s.Operators {
		if s.Operators[i].PC.Is("lead") {
			s.Operators[i].Age++
		}
	}
	return true
}

func disconnect(s *State, i int) bool {
	if !s.Operators[i].PC.Is("lead") {
		return false
	}
	s.Operators[i].Cut = true
	return true
}

func oneWorks(s *State) error {
	if s.Operators[0].PC.Is("lead", "drain") && s.Operators[1].PC.Is("lead", "drain") {
		return errors.New("both operators work")
	}
	return nil
}

func hasLeader(s *State) bool { return s.Operators[0].PC.Is("lead") || s.Operators[1].PC.Is("lead") }

func (d design) model() spec.Model[State] {
	all, pc := spec.Range(0, 1), func(s *State, i int) *spec.PC { return &s.Operators[i].PC }
	return spec.Model[State]{
		Name: "operator", Init: spec.Only(State{Age: duration}),
		Actions: []spec.Action[State]{
			spec.ProcessEach("op", all, pc, d.run), spec.Do("Tick", tick), spec.ForAll("Disconnect", all, disconnect),
		},
		Environment: spec.Environment{"Tick": spec.Timeout, "Disconnect": spec.Loss},
		Fairness:    []spec.Fairness{spec.Fair(), spec.WF("Tick"), spec.Finitely("Disconnect")},
		Properties: []spec.Property[State]{
			spec.Invariant("OneWorks", oneWorks), spec.EventuallyAlways("HasLeader", hasLeader),
		},
	}
}

func TestDrainingIsUnsafe(t *testing.T) {
	checktest.Fixes(t, "OneWorks", func(fixed bool) spec.Model[State] { return design{drains: !fixed}.model() })
}

func TestLeadersChangeWhileConnectionsFail(t *testing.T) {
	model := design{}.model()
	model.Fairness = model.Fairness[:2]
	checktest.Refute(t, model, "HasLeader")
}
