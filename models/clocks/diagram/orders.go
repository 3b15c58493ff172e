package diagram

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// givenOrder is an order of all events, and whether it respects happened-before.
type givenOrder struct {
	Events        []string `json:"events"`
	Linearization bool     `json:"linearization"`
	// Reversed has an event and a direct effect of it that the order puts first.
	Reversed []string `json:"reversed,omitempty"`
}

func (x *exercise) checkOrder(l rowtext.Line, order []int) (givenOrder, error) {
	g := givenOrder{Events: x.d.Names(order)}
	for event, e := range x.d.Events {
		if !slices.Contains(order, event) {
			return g, l.Errorf("the order omits %s: expected each event once", e.Name)
		}
	}
	for k, event := range order {
		for _, cause := range x.d.Causes(event) {
			if !slices.Contains(order[:k], cause) {
				g.Reversed = x.d.Names([]int{cause, event})
				return g, nil
			}
		}
	}
	g.Linearization = true
	return g, nil
}

func (g givenOrder) verdict() string {
	if g.Linearization {
		return fmt.Sprintf("The order %s is a linearization.", list(g.Events))
	}
	const text = "The order %s is not a linearization: %s happens before %s."
	return fmt.Sprintf(text, list(g.Events), g.Reversed[0], g.Reversed[1])
}
