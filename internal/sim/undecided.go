package sim

import (
	"slices"
	"strings"
)

// A reservation is a kind of Note that rules out a success.
type reservation struct {
	prefix   string // of the Note
	stopped  string // Summary.Stopped, with %s for the test
	headline string
}

// reservations are in the order in which they give the result its headline.
var reservations = []reservation{
	{failsLater, "goroutines or timers outlast the runs of %s",
		"a test passes, but a goroutine or timer fails after it has returned"},
	{siblingFails, "the test function of %s has failed", "a wrapped subtest passes, but code outside it fails"},
	{needsVariables, "the runs of %s need package-level variables to survive a crash",
		"a test passes only because package-level variables survive a simulated crash"},
	{needsSharing, "the runs of %s need nodes to share package-level variables",
		"a test passes only because simulated nodes share package-level variables"},
	{needsStart, "the runs of %s depend on the instant at which the clock starts",
		"a test passes only because the simulated clock always starts at the same instant"},
	{missesClock, "the runs of %s may miss code that waits for the real clock",
		"no run has failed, but the program reads a clock that is not simulated"},
	{racesAgain, "the runs of %s are each the first in their process",
		"no simulated run has failed, but a test has a data race when it is repeated in one process"},
	{leftOutside, "the runs of %s leave files behind",
		"no simulated run has failed, but a test fails without the simulator after its earlier runs have written files"},
	{stoppedPlainly, "the run of %s without the simulator", unfinishedPlainly},
	{endsPlainly, "the run of %s without the simulator", unfinishedPlainly},
}

const unfinishedPlainly = "no simulated run has failed, but the tests have not finished without the simulator"

func (r reservation) covers(t Test) bool { return strings.HasPrefix(t.Note, r.prefix) }

// firstReservation returns that of some test, or the zero value.
func firstReservation(tests ...Test) reservation {
	for _, r := range reservations {
		if slices.ContainsFunc(tests, r.covers) {
			return r
		}
	}
	return reservation{}
}

// undecided reports whether the Note of a test rules out a success.
func (t Test) undecided() bool { return firstReservation(t) != reservation{} }
