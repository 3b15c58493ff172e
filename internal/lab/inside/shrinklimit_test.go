package inside

import (
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

func TestUntimedBudgetCountsOnlyEvents(t *testing.T) {
	b := &shrinkLimit{untimed: true, begin: time.Now().Add(-time.Hour)}
	run := make([]simnet.Event, maxShrinkingEvents/100)
	runs := 0
	for ; !b.spent() && runs < 1000; runs++ {
		b.charge(run)
	}
	if runs != 100 {
		t.Errorf("the budget allows %d runs of a hundredth of it", runs)
	}
	if timed := (&shrinkLimit{begin: b.begin}); !timed.spent() {
		t.Error("a timed budget lasts for an hour")
	}
}
