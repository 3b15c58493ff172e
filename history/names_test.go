package history

import "testing"

// A client that misses its own append violates only the models that keep the order of a session.
func TestElleNames(t *testing.T) {
	operations := mustRead(t, `{:type :invoke :value [[:append :a 1]] :process 1}
{:type :ok :value [[:append :a 1]] :process 1}
{:type :invoke :value [[:r :a nil]] :process 1}
{:type :ok :value [[:r :a nil]] :process 1}`)
	for name, want := range map[Consistency]Verdict{
		"strict-serializable": Violated, "strong-serializable": Violated, "strong-session-serializable": Violated,
		"snapshot-isolation": Holds, "serializable": Holds,
	} {
		r, err := Check(t.Context(), Of(List()), operations, Options{Consistency: name})
		if err != nil || r.Verdict != want {
			t.Errorf("%s: %+v, %v; expected %s", name, r, err, want)
		}
	}
}
