package variant

import (
	"testing"

	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

func TestOnlyByzantineMessagesNeedNotBeInFlight(t *testing.T) {
	drawn := &picture.State{Rows: []picture.Row{{Name: "r1", Faulty: true}, {Name: "r2"}}}
	for from, want := range map[string]bool{"r1": true, "r2": false} {
		if got := WasSent(spec.Enveloped(from, "r3", "proposal"), nil, drawn); got != want {
			t.Errorf("from %s: got %v, want %v", from, got, want)
		}
	}
}
