package inside

import (
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// Smaller plans are tried for maxShrinking, however slow the machine is. Where the result must not depend on the
// machine, they are tried until their runs have had maxShrinkingEvents.
const (
	maxShrinking       = 20 * time.Second
	maxShrinkingEvents = 1_000_000
)

// shrinkLimit is the budget of the search for a smaller plan.
type shrinkLimit struct {
	untimed bool
	begin   time.Time
	events  int
}

func newShrinkLimit(untimed bool) *shrinkLimit {
	return &shrinkLimit{untimed: untimed, begin: time.Now()}
}

// charge counts a run, and returns it.
func (b *shrinkLimit) charge(run []simnet.Event) []simnet.Event {
	b.events += len(run)
	return run
}

// used returns the share of the budget that is spent.
func (b *shrinkLimit) used() float64 {
	if b.untimed {
		return float64(b.events) / maxShrinkingEvents
	}
	return time.Since(b.begin).Seconds() / maxShrinking.Seconds()
}

func (b *shrinkLimit) spent() bool { return b.used() >= 1 }
