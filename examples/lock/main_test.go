package main

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestLock(t *testing.T) {
	model := lock{clients: spec.NewDomain[Client](3)}.model()
	spectest.Check(t, model) // checks the model's own code, such as that a disabled action changes nothing
	checktest.Run(t, model)
}

// Write one test like this for each property. It breaks the model on purpose, to show that the property can fail.
func TestCareless(t *testing.T) {
	checktest.Fixes(t, "MutualExclusion", func(fixed bool) spec.Model[State] {
		l := lock{clients: spec.NewDomain[Client](2)}
		if !fixed {
			l.bug = "careless"
		}
		return l.model()
	})
}

// served: whenever the client waits for the lock, it eventually gets it.
func served(c Client) spec.Formula[State] {
	return spec.LeadsTo(
		spec.Pred(c.String()+" waits", func(s *State) bool { return s.Waiting.Has(c) }),
		spec.Pred(c.String()+" holds", func(s *State) bool { return s.Holding.Has(c) }))
}

func TestEveryClientIsServed(t *testing.T) {
	l := lock{clients: spec.NewDomain[Client](2)}
	model := l.model()
	model.Properties = append(model.Properties,
		spec.Temporal("EveryClientIsServed", spec.And(spec.Each(l.clients.All(), served)...)))

	model.Fairness = []spec.Fairness{spec.Fair()} // no process stops
	checktest.Refute(t, model, "EveryClientIsServed")

	model.Fairness = append(model.Fairness, spec.SFEach("Grant")) // and no client is starved
	checktest.Run(t, model)
}
