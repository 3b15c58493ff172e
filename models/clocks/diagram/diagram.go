// Package diagram answers exercises on logical clocks that give an event diagram: timestamps, concurrent events,
// consistent cuts and the recovery line. Such diagrams are larger than a state of the model, which it does not run.
package diagram

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/events"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// Reader is the diagram reader of the model clocks.
var Reader catalog.DiagramReader = &worked.Solver{Doc: "timestamps and consistent cuts", Solve: solve}

// facts are the results. Reports store them, so their JSON must not change.
type facts struct {
	Processes  []string   `json:"processes"`
	Events     []stamped  `json:"events"`
	TotalOrder []string   `json:"total_order"`
	Lattice    lattice    `json:"lattice"`
	GivenCuts  []givenCut `json:"given_cuts,omitempty"`
	Recovery   *recovery  `json:"recovery,omitempty"`

	GivenOrders []givenOrder `json:"given_orders,omitempty"`
	Snapshots   []snapshots  `json:"snapshots,omitempty"`
}

// exercise is a diagram with its settings.
type exercise struct {
	d       *events.Diagram
	first   int // the Lamport timestamp of an event without a cause
	cuts    []cut
	failed  []int        // nil if all processes restart
	updates map[int]bool // the events that version vectors count
}

const maxGivenCuts = 8

func solve(in worked.Input) (*worked.Answer, error) {
	d, err := events.Read(in.Text, "first", "cut", "failed", "updates", "order", "snapshot")
	if err != nil {
		return nil, err
	}
	x := &exercise{d: d, first: 1, updates: map[int]bool{}}
	for _, s := range d.Settings {
		if err := x.set(s); err != nil {
			return nil, err
		}
	}
	order, cycle := d.Order()
	if cycle != nil {
		return d.Impossible(cycle).Ignoring(d.Ignored), nil
	}
	f := &facts{Processes: d.ProcessNames(), Events: x.stamp(order), Lattice: x.lattice(), Recovery: x.recovery()}
	f.TotalOrder = totalOrder(f.Events)
	for _, c := range x.cuts {
		f.GivenCuts = append(f.GivenCuts, x.judge(c))
	}
	for _, s := range d.Settings {
		if err := x.ask(f, s); err != nil {
			return nil, err
		}
	}
	return x.answer(f).Ignoring(d.Ignored), nil
}

// ask answers a setting that needs a run without a cycle.
func (x *exercise) ask(f *facts, s events.Setting) error {
	if s.Name != "order" && s.Name != "snapshot" {
		return nil
	}
	if len(f.GivenOrders)+len(f.Snapshots) == maxGivenCuts {
		return s.Line.Errorf("too many orders and snapshots: expected at most %d", maxGivenCuts)
	}
	var listed []int
	for _, name := range s.Values {
		event, err := x.d.Find(s.Line, name)
		if err != nil {
			return err
		}
		if slices.Contains(listed, event) {
			return s.Line.Errorf("%s is listed twice: expected each event once", name)
		}
		listed = append(listed, event)
	}
	if s.Name == "order" {
		order, err := x.checkOrder(s.Line, listed)
		f.GivenOrders = append(f.GivenOrders, order)
		return err
	}
	found, err := x.snapshots(s.Line, listed)
	f.Snapshots = append(f.Snapshots, found)
	return err
}

func (x *exercise) set(s events.Setting) error {
	if len(s.Values) == 0 {
		return s.Line.Errorf(`expected a value after "%s ="`, s.Name)
	}
	switch s.Name {
	case "first":
		first, err := strconv.ParseUint(strings.Join(s.Values, " "), 10, 16)
		if err != nil {
			return s.Line.Errorf("expected the first Lamport timestamp, such as 0 or 1")
		}
		x.first = int(first)
	case "cut":
		return x.addCut(s)
	case "updates":
		for _, name := range s.Values {
			event, err := x.d.Find(s.Line, name)
			if err != nil {
				return err
			}
			x.updates[event] = true
		}
	case "failed":
		names := x.d.ProcessNames()
		for _, name := range s.Values {
			p := rowtext.Find(names, name)
			if p < 0 {
				return s.Line.Errorf("unknown process %.40q: expected one of %s", name, strings.Join(names, ", "))
			}
			x.failed = append(x.failed, p)
		}
	}
	return nil
}

// addCut reads a cut that is given by its last events or checkpoints, or by all of its events.
func (x *exercise) addCut(s events.Setting) error {
	if len(x.cuts) == maxGivenCuts {
		return s.Line.Errorf("too many cuts: expected at most %d", maxGivenCuts)
	}
	c, listed := make(cut, len(x.d.Processes)), map[int]bool{}
	saved := map[int]events.Checkpoint{} // by process
	for _, name := range s.Values {
		event, err := x.d.Find(s.Line, name)
		if isEvent := err == nil && x.d.Events[event].Name == name; !isEvent {
			found, unclear := x.addCheckpoint(saved, s.Line, name)
			if unclear != nil {
				return unclear
			}
			if found {
				continue
			}
		}
		if err != nil {
			return err
		}
		e := x.d.Events[event]
		c[e.Process] = max(c[e.Process], e.Position+1)
		listed[event] = true
	}
	onlyLast := len(listed) == len(x.frontier(c))
	for event, e := range x.d.Events {
		if !onlyLast && c.has(e) && !listed[event] {
			return s.Line.Errorf("the cut skips %s: expected all of its events, or the last one of each process", e.Name)
		}
	}
	for p := range c {
		if checkpoint, ok := saved[p]; ok {
			if c[p] > checkpoint.After {
				return s.Line.Errorf("the cut goes past %s: expected one end per process", checkpoint.Name)
			}
			c[p] = checkpoint.After
		}
	}
	x.cuts = append(x.cuts, c)
	return nil
}

// addCheckpoint stores the checkpoint with a name under its process, and reports whether there is one.
func (x *exercise) addCheckpoint(to map[int]events.Checkpoint, l rowtext.Line, name string) (found bool, err error) {
	for p, process := range x.d.Processes {
		for _, checkpoint := range process.Checkpoints {
			if checkpoint.Name != strings.Trim(name, "[]") {
				continue
			}
			if found {
				return false, l.Errorf("two checkpoints are named %s: give each its own name", name)
			}
			if other, twice := to[p]; twice {
				return false, l.Errorf("the cut has %s and %s: expected one checkpoint per process", other.Name, name)
			}
			to[p] = checkpoint
			found = true
		}
	}
	return found, nil
}
