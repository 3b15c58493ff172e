package examrows

// This file handles a proposer's own value, as in p10(red): the value that it proposes if no promise reports one.

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/exercise/story"
)

// setOwn records the own value of a proposal, and reports whether that agrees with the earlier rows.
func (x *exercise) setOwn(number string, value int) bool {
	if value == unknown {
		return true
	}
	earlier, known := x.own[number]
	x.own[number] = value
	return !known || earlier == value
}

// ownValue returns the own value of a ballot's proposer, if the rows give it one.
func (x *exercise) ownValue(ballot int) (value int, ok bool) {
	value, ok = x.own[x.names.numbers[ballot]]
	return value, ok
}

// offersAt returns the model's offers, without the free choices of another value than the proposer's own.
func (x *exercise) offersAt(at story.Position, ballot int) []offer {
	own, ok := x.ownValue(ballot)
	return slices.DeleteFunc(offersAt(at, ballot), func(o offer) bool { return ok && o.voter == "" && o.value != own })
}

// foreignChoices returns patterns for the steps that offersAt omits.
func (x *exercise) foreignChoices(values int) (patterns []string) {
	for ballot := range x.names.numbers {
		own, ok := x.ownValue(ballot)
		for value := range values {
			if ok && value != own {
				patterns = append(patterns, fmt.Sprintf("Phase2a(%d, %s, {*})", ballot, valueName(value)))
			}
		}
	}
	return patterns
}
