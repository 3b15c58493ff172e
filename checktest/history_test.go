package checktest_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/spec"
)

func TestLinearizable(t *testing.T) {
	clients := history.NewRecorder(nil)
	clients.Call(1, "enqueue", "", "a").Return(nil)
	clients.Call(2, "dequeue", "", nil).Return("a")
	good, err := clients.Operations()
	if err != nil {
		t.Fatal(err)
	}
	checktest.Linearizable(t, history.Queue(), good)

	clients.Call(3, "dequeue", "", nil).Return("a")
	bad, err := clients.Operations()
	if err != nil {
		t.Fatal(err)
	}
	check(t, &recorder{TB: t}, func(t testing.TB) { checktest.Linearizable(t, history.Queue(), bad) }, true,
		[]string{`verdict is "violated"; expected "holds"`, "dequeue -> a  5-6",
			"the history is not linearizable (specification queue, 3 operations)"})
}

// A specification is a model, and can be checked like others.
func TestSpecification(t *testing.T) {
	type Light struct{ On bool }
	r := checktest.Run(t, spec.Model[Light]{
		Name: "light", Init: spec.Only(Light{}),
		Actions: []spec.Action[Light]{
			history.Call("set", spec.Only(false, true), func(l *Light, on bool) (was bool) {
				was, l.On = l.On, on
				return was
			}),
			history.Call("read", nil, func(l *Light, _ struct{}) bool { return l.On }),
		},
		Properties: []spec.Property[Light]{spec.Reachable("On", func(l *Light) bool { return l.On })},
	})
	if r.Distinct != 2 {
		t.Errorf("%d states, want 2", r.Distinct)
	}
}
