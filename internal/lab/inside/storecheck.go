package inside

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/task"
)

// never is the Return of an operation without a response.
const never = math.MaxInt64

// A request is an operation in a random run of a key-value lab. Its times are positions among the events. Each write
// has a value of its own, such as "[7]", so a result shows which writes it consists of.
type request struct{ task.Operation }

func (r *request) reads() bool {
	return r.Return != never && (r.Kind == task.Get || r.Kind == task.AppendAndGet)
}

// uncertain reports whether a versioned put may take effect at any time after its invocation, or never.
func (r *request) uncertain() bool {
	return r.Versioned && r.Kind == task.Put && (r.Return == never || r.Err == "ErrMaybe")
}

func (r *request) refused() bool {
	return r.Versioned && r.Kind == task.Put && !r.uncertain() && r.Err != "OK"
}

func (r *request) shows(w *request) bool {
	return r.reads() && w.Kind != task.Get && strings.Contains(r.Output, w.Input)
}

func (r *request) String() string {
	switch {
	case r.Kind == task.Get:
		return fmt.Sprintf("Get(%q)", r.Key)
	case r.Versioned:
		return fmt.Sprintf("Put(%q, %q, %d)", r.Key, r.Input, r.Version)
	case r.Kind == task.Put:
		return fmt.Sprintf("Put(%q, %q)", r.Key, r.Input)
	}
	return fmt.Sprintf("Append(%q, %q)", r.Key, r.Input)
}

func (r *request) result() string {
	switch {
	case r.Versioned && r.Kind == task.Get && r.Err == "OK":
		return fmt.Sprintf(" %q with version %d", r.Output, r.Version)
	case r.Versioned:
		return " " + r.Err
	case r.reads():
		return fmt.Sprintf(" %q", r.Output)
	}
	return ""
}

// A cell is a state that a key may have, with the set of clerks whose open requests have taken effect in it.
type cell struct {
	value   string
	version uint64
	done    uint64
}

// after returns the state after a request, and whether the request can have had its response in c.
func (c cell) after(r *request) (cell, bool) {
	ok := !r.reads() || r.Output == c.value && r.Version == c.version
	switch {
	case r.Kind == task.Get:
	case r.refused():
		ok = r.Version != c.version
	case r.Versioned:
		ok = r.Version == c.version
		c.value, c.version = r.Input, r.Version+1
	case r.Kind == task.Put:
		c.value = r.Input
	default:
		c.value += r.Input
	}
	return c, ok
}

// maxCells bounds the search of impossible, which then accuses nothing.
const maxCells = 1 << 16

// impossible returns the first response in the history of one key that no order of the requests explains, or nil.
func impossible(history []*request) (first *request, decided bool) {
	answered := slices.DeleteFunc(slices.Clone(history), func(r *request) bool {
		return r.Return == never || r.uncertain()
	})
	slices.SortFunc(answered, func(a, b *request) int { return int(a.Return - b.Return) })
	states := []cell{{}}
	for _, r := range answered {
		open := slices.DeleteFunc(slices.Clone(history), func(o *request) bool {
			return o.Call > r.Return || o.Return < r.Return && !o.uncertain()
		})
		seen, todo := map[cell]bool{}, states
		states = nil
		for len(todo) > 0 {
			c := todo[len(todo)-1]
			todo = todo[:len(todo)-1]
			if seen[c] {
				continue
			}
			seen[c] = true
			if len(seen) > maxCells {
				return nil, false
			}
			if c.done&(1<<r.Client) != 0 {
				c.done &^= 1 << r.Client
				states = append(states, c)
				continue
			}
			for _, o := range open {
				next, ok := c.after(o)
				if !o.uncertain() { // the version keeps an uncertain put from taking effect twice
					ok = ok && c.done&(1<<o.Client) == 0
					next.done |= 1 << o.Client
				}
				if ok {
					todo = append(todo, next)
				}
			}
		}
		if len(states) == 0 {
			return r, true
		}
	}
	return nil, true
}

// An anomaly is a response that linearizability rules out.
type anomaly struct {
	kind, text string
	shown      *request   // whose response shows it
	culprit    *request   // whose messages the story has
	others     []*request // that the argument needs
}

// staleRead is the kind of an anomaly whose first other request is a write that its read has missed.
const staleRead = "stale read"

// findAnomaly checks the history of each key, and reports whether it could decide all.
func findAnomaly(all []*request) (first *anomaly, decided bool) {
	keys := map[string][]*request{}
	for _, r := range all {
		keys[r.Key] = append(keys[r.Key], r)
	}
	decided = true
	for _, history := range keys {
		r, ok := impossible(history)
		decided = decided && ok
		if r == nil {
			continue
		}
		if a := nameAnomaly(history, r); first == nil || a.shown.Return < first.shown.Return {
			first = a
		}
	}
	return first, decided
}

// nameAnomaly says what is wrong with a history whose first impossible response is that of r. Each case is a proof.
func nameAnomaly(history []*request, r *request) *anomaly {
	of := func(r *request) string { return fmt.Sprintf("%v of c%d", r, r.Client) }
	returns := func(r *request) string { return of(r) + " returns" + r.result() }
	for _, read := range history {
		for _, w := range history {
			switch {
			case !read.shows(w):
			case w.Kind == task.Put && strings.LastIndex(read.Output, w.Input) > 0: // however often it was applied
				return &anomaly{"put appends", of(w) + " did not replace the old value: " + returns(read), read, w, nil}
			case strings.Count(read.Output, w.Input) > 1:
				return &anomaly{"applied twice", of(w) + " was applied twice: " + returns(read), read, w, nil}
			case w.refused():
				return &anomaly{"refused but applied", returns(w) + ", but it took effect: " + returns(read), read, w, nil}
			}
		}
	}
	if r.shows(r) {
		return &anomaly{"own value", returns(r) + " as the old value, which contains its own argument", r, r, nil}
	}
	base, known := (*request)(nil), r.Output == "" // the write with which the value of r begins
	for _, w := range history {
		if w.Kind != task.Get && strings.HasPrefix(r.Output, w.Input) {
			base, known = w, true
		}
	}
	for _, w := range slices.Backward(history) {
		if r.Versioned && r.Kind == task.Put && w != r && w.Kind == task.Put && w.Version == r.Version &&
			w.Err == "OK" && r.Err == "OK" {
			return &anomaly{"two winners", of(w) + " and " + of(r) + " both return OK", r, r, []*request{w}}
		}
		if !r.reads() || !known || w.Kind == task.Get || r.shows(w) || w.refused() || w.uncertain() || w.Return > r.Call {
			continue
		}
		if base == nil || base.Kind != task.Put || base.Return < w.Call && !base.uncertain() ||
			w.Versioned && base.Version < w.Version {
			text := returns(r) + ", a stale value: " + of(w) + " had returned before it began"
			return &anomaly{staleRead, text, r, r, []*request{w, base}}
		}
	}
	var near []*request
	for _, o := range history {
		if o.Call < r.Return {
			near = append(near, o)
		}
	}
	text := returns(r) + ", which no order of the operations on this key explains"
	return &anomaly{"no order", text, r, r, near[max(0, len(near)-8):]}
}
