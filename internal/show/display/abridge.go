package display

import (
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// briefSize is the number of values that can be printed after a limit, in little time and memory.
const briefSize = 10_000

// Brief returns the run as it is printed after a limit has ended its command: without its traces if they are large.
func (r Run) Brief() Run {
	left := briefSize
	for _, v := range r.Result.Behaviours() {
		for k := range v.Trace {
			left = spend(left, &v.Trace[k].State)
		}
	}
	if left < 0 || r.Result.Abridged {
		r.Result = new(*r.Result)
		r.Result.Abridged = true
		r.Result.Ledger.Notes.Add(reservation.Method,
			"the trace is too large to show within the limits; raise --timeout or --mem, or use smaller constants")
	}
	return r
}

// spend subtracts the size of a value from a budget. It stops when that is negative.
func spend(left int, v *machine.Value) int {
	left -= 1 + len(v.Text)/64
	for k := 0; k < len(v.Fields) && left >= 0; k++ {
		left = spend(left, &v.Fields[k].Value)
	}
	for k := 0; k < len(v.Elems) && left >= 0; k++ {
		left = spend(left, &v.Elems[k])
	}
	return left
}
