package checktest

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// Step is one step of a behaviour that Replay takes.
type Step struct {
	Label   string   // the action with its arguments, as traces print it
	Changes []string // of the state, as traces print them
	// Violates names a property that the step, or the state that it leads to, must
	// violate. Shows names a witness that the last step must show; Deadlock says that the state
	// must be a deadlock.
	Violates string
	Shows    string
	Deadlock bool
}

// Replay fails the test unless the model can take the steps, from one of its initial states,
// and each of them changes the state as given.
func Replay(t testing.TB, model spec.Checkable, steps []Step) {
	t.Helper()
	var end Step
	if len(steps) > 0 {
		end = steps[len(steps)-1]
	}
	compiled, err := model.Untyped().Compile(machine.CompileOptions{Every: true, Show: end.Shows})
	if err != nil {
		t.Fatal(err)
	}
	labels := make([]string, len(steps))
	for k, s := range steps {
		labels[k] = s.Label
	}
	// Several behaviours may have these steps: their changes tell which one is meant.
	guide, first := behaviour.NewGuide(compiled), []string(nil)
	_, _, err = guide.Follow(labels, nil, func(last *explorer.Place) (bool, error) {
		wrong, err := otherwise(guide, last.Path(), steps)
		if first == nil {
			first = wrong
		}
		return len(wrong) == 0, err
	})
	switch {
	case errors.Is(err, behaviour.ErrElsewhere):
		t.Fatalf("%s", safe.Text(strings.Join(first, "\n")))
	case err != nil:
		t.Fatal(err)
	}
}

// otherwise lists what the steps of a path do not do as is said of them.
func otherwise(guide *behaviour.Guide, path behaviour.Path, steps []Step) (wrong []string, err error) {
	trace, err := guide.Trace(path)
	if err != nil {
		return nil, err
	}
	for k, want := range steps {
		var changes []string
		for _, c := range display.StoredChanges(trace[k].State, trace[k+1].State) {
			changes = append(changes, c.String())
		}
		if diff := cmp.Diff(want.Changes, changes, equateEmpty); diff != "" {
			wrong = append(wrong, fmt.Sprintf("%s made different changes (-want +got):\n%s", want.Label, diff))
		}
		if want.Violates != "" && path[k+1].Violated[want.Violates] == "" {
			wrong = append(wrong, fmt.Sprintf("%s does not violate %s", want.Label, want.Violates))
		}
		if want.Shows != "" && path[k+1].Violated[want.Shows] == "" {
			wrong = append(wrong, fmt.Sprintf("%s does not reach %s", want.Label, want.Shows))
		}
		if !want.Deadlock {
			continue
		}
		if stuck, err := guide.Stuck(path[k+1]); err != nil {
			return nil, err
		} else if !stuck {
			wrong = append(wrong, want.Label+" does not lead to a deadlock")
		}
	}
	return wrong, nil
}

// equateEmpty makes no difference between no changes and an empty list of them.
var equateEmpty = cmp.FilterValues(func(a, b []string) bool { return len(a) == 0 && len(b) == 0 }, cmp.Ignore())
