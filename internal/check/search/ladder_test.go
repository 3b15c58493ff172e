package search

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

// climber uses only For, as the rung. Another type would compile the engine's generic code again.
type climber = motion.State

// A ladder is climbed from rung 0 to --top, so it has top+1 states. With --fair it has the temporal property Arrives.
// A field that is 0 has no effect.
type ladder struct {
	unsafe, untidy           int8 // the rung that violates Safe, or Tidy, which is checked on request
	slips                    int8 // the rung from which the climber may fall to the ground
	throws                   int8 // the rung on which the action panics
	rejects, assumes, panics int8 // the top that the constructor rejects, that Assume rejects, or at which New panics
}

func offRung(name string, rung int8) spec.Property[climber] {
	return spec.Invariant(name, func(s *climber) error {
		if rung > 0 && s.For == rung {
			return errors.New("on the rung")
		}
		return nil
	})
}

func (l ladder) model(top int8, fair bool) spec.Model[climber] {
	m := spec.Model[climber]{
		Name: "ladder", Init: spec.Only(climber{}), AllowDeadlock: true,
		Actions: []spec.Action[climber]{
			spec.Do("Up", func(s *climber) bool {
				if l.throws > 0 && s.For == l.throws {
					panic("thrown")
				}
				if s.For == top {
					return false
				}
				s.For++
				return true
			}),
			spec.Do("Slip", func(s *climber) bool {
				if l.slips == 0 || s.For != l.slips {
					return false
				}
				s.For = 0
				return true
			}),
		},
		Properties: []spec.Property[climber]{offRung("Safe", l.unsafe), offRung("Tidy", l.untidy).OnRequest()},
	}
	m.MayBeUnused = map[string]bool{"Slip": true}
	if top == l.assumes {
		m.Assume = func() error { return errors.New("not assumed") }
	}
	if fair {
		m.Fairness = []spec.Fairness{spec.WF("Up")}
		m.Properties = append(m.Properties, spec.Eventually("Arrives", func(s *climber) bool { return s.For == top }))
	}
	return m
}

// entry has the bug "rotten", which makes rung 3 unsafe, and three bugs that are declared wrongly.
func (l ladder) entry() *catalog.Entry {
	return &catalog.Entry{
		Name:   "ladder",
		Params: []catalog.Param{{Name: "top", Min: 1, Max: 4, Default: 2, Bound: true}, {Name: "fair", Switch: true}},
		Bugs: []catalog.Bug{
			{Name: "rotten", Violates: "Safe", Exposed: map[string]int{"top": 3}},
			{Name: "rotten-too", Violates: "Tidy", Exposed: map[string]int{"top": 3}},
			{Name: "absent", Violates: "Safe"}, {Name: "vague"},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			built, top := l, int8(c.Int("top"))
			switch {
			case top == l.panics:
				panic("too tall")
			case top == l.rejects:
				return nil, errors.New("rejected")
			case strings.HasPrefix(c.Bug, "rotten"):
				built.unsafe = 3
			}
			return built.model(top, c.Bool("fair")), nil
		},
	}
}

func withTop(top int) catalog.Constants {
	return catalog.Constants{Values: map[string]int{"top": top, "fair": 0}}
}

// summed returns the verdict, the behaviours with their lengths, the reason and the notes of a result, or the error.
func summed(r *Result, err error) string {
	if err != nil {
		line, _, _ := strings.Cut(err.Error(), "\n")
		return line
	}
	parts := []string{string(r.Verdict)}
	for _, v := range r.Behaviours() {
		parts[0] += " " + v.Property
		if v.Trace != nil && v.Lasso == nil {
			parts[0] += fmt.Sprint(" after ", len(v.Trace)-1)
		}
	}
	if r.Reason != "" {
		parts = append(parts, r.Reason)
	}
	return strings.Join(append(parts, r.Ledger.Notes.Texts()...), "; ")
}

func expectText(t *testing.T, name any, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%+v:\n got %s\nwant %s", name, got, want)
	}
}

func selecting(names ...string) Request {
	return Request{Properties: names, Options: explorer.CheckOptions{Properties: names}}
}
