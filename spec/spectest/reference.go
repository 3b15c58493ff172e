package spectest

import (
	"maps"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Count is what Reference found, counted as package explorer documents it.
type Count struct {
	Distinct, Generated uint64
	Depth               int
	Complete            bool // false: the limit was reached
	// Deadlock is the depth of the first state without successors that should
	// have some, 0 if there is none.
	Deadlock int
	// Violation is the depth of the first state, or target of a step, that breaks
	// an invariant or step invariant, 0 if there is none; Violated names those
	// broken at that depth, in alphabetical order.
	Violation int
	Violated  []string
	// Seen gives the depth at which each witness was found.
	Seen map[string]int
}

// Reference explores up to limit states of the model with a Go map and a queue.
// Like the engine, breadth-first, it stops at the end of the level in which it
// found a deadlock or a violation.
func Reference(m spec.Checkable, limit int) (Count, error) {
	c := Count{Seen: map[string]int{}}
	in, err := interpret(m)
	if err != nil {
		return c, err
	}
	kinds := map[string]spec.EventKind{}
	for _, a := range in.Actions {
		kinds[a.Name] = a.Environment
	}
	var depth int // of the states that are being generated
	violated := map[string]bool{}
	record := func(e machine.Evaluation) {
		if e.Err != nil {
			violated[e.Property] = true
		}
		if _, known := c.Seen[e.Property]; e.Seen && !known {
			c.Seen[e.Property] = depth
		}
	}
	seen := map[string]bool{}
	var next []unsafe.Pointer
	generate := func(s unsafe.Pointer) {
		c.Generated++
		in.CheckState(s, record)
		if id := identity(in.State(s)); in.Within(s) && !seen[id] {
			seen[id] = true
			next = append(next, in.Clone(s))
		}
	}
	depth = 1
	in.Init(generate)
	for len(next) > 0 && len(violated) == 0 && c.Deadlock == 0 && len(seen) <= limit {
		level := next
		next = nil
		c.Depth = depth
		depth++
		for _, s := range level {
			successors, goesOn := 0, false // beyond a bound
			in.Try(s, func(t machine.Trial) {
				if kind := kinds[t.Step.Action]; t.Refused != "" && (kind == "" || kind == spec.Timeout || kind == spec.Request) {
					goesOn = true
				}
				if t.Enabled && t.Refused == "" {
					successors++
					in.CheckStep(s, t.After, t.Step, record)
					generate(t.After)
				}
			})
			if successors == 0 && !goesOn && !in.AllowDeadlock && !in.Terminal(s) {
				c.Deadlock = c.Depth
			}
		}
	}
	if len(next) > 0 {
		c.Depth = depth
	}
	if len(violated) > 0 {
		c.Violation, c.Violated = depth, slices.Sorted(maps.Keys(violated))
	}
	c.Distinct, c.Complete = uint64(len(seen)), len(seen) <= limit
	return c, nil
}
