package spectest

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/spec"
)

// Writes are found that change the encoding of no state.
func TestUnencodedWrites(t *testing.T) {
	type (
		worker struct{ spec.Index }
		job    struct {
			Name string
			Done bool
		}
		state struct {
			Jobs spec.Vec[job, [2]job]
			Load spec.Fn[worker, int, [3]int]
		}
	)
	third := slices.Collect(spec.NewDomain[worker](3).All())[2]
	for want, change := range map[string]func(*spec.Model[state]){
		"a slot outside a declared domain or length": func(m *spec.Model[state]) {
			m.Actions[0] = spec.Do("Finish", func(s *state) bool {
				s.Jobs.Append(job{Name: "a"})
				removed := s.Jobs.At(1)
				s.Jobs.Truncate(0)
				removed.Done = true
				return true
			})
		},
		"gave different results": func(m *spec.Model[state]) {
			m.Actions[0] = spec.ForAll("Wait", spec.Only([]int{0}), func(*state, []int) bool { return true }).
				Bound("few", func(_ *state, calls []int) bool { calls[0]++; return calls[0] < 1000 })
		},
		"property Writes: changed the states": func(m *spec.Model[state]) {
			m.Properties = append(m.Properties, spec.StepInvariant("Writes", func(_, new *state, _ spec.Step) error {
				new.Load.Set(third, 1)
				return nil
			}))
		},
	} {
		m := spec.Model[state]{
			Name: "jobs", Domains: []spec.AnyDomain{spec.NewDomain[worker](2)}, Init: spec.Only(state{}),
			Actions: []spec.Action[state]{spec.Do("Wait", func(*state) bool { return true })},
		}
		change(&m)
		if err := laws(m, 100); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
