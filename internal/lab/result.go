package lab

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
)

// A Result is what runs have shown so far.
type Result struct {
	Runs      int
	Simulated time.Duration
	Took      time.Duration // in real time, of all processes together

	// Persists says that servers write to their disks, and Unread lists the fields of
	// Figure 2 that were not found, by the types that should have them.
	Persists bool
	Unread   map[string][]string
	// FullyRead lists those types in Unread that have no other field which could be a missing one.
	FullyRead []string `json:",omitempty"`

	// Unobserved and Inferred are those of all reports.
	Unobserved, Inferred []string
	DiskUnobserved       bool

	Store *task.Store `json:",omitempty"` // the totals of a key-value lab, without a story

	// Abandoned counts the runs that exceeded their budget of goroutines or memory. They are not among Runs, and
	// Unobserved says where they were stopped.
	Abandoned int `json:",omitempty"`

	Busy []string // file:line of the loops that spin and sleep too briefly or not at all

	// Unclear has, by message field, the number of runs that do not show whether its indexes count from 0, from 1 or
	// from elsewhere: see figure2.Align.
	Unclear map[string]int

	// Leads says that some server has led in some run. Calm says that a run without faults was among them, and Left
	// lists the lab's functions that still ran long after Kill in that run.
	Leads, Calm bool
	Left        []string

	Replicates bool // a leader has sent a client's command in some run; otherwise liveness was not checked

	// Failure is the run of the lowest seed with a violation of Figure 3 or a deadlock, or else Stalled. A
	// violation after stalls that has no faulty step comes last.
	Failure *task.Report

	// Kinds has the lowest seed of each violated property, and of "deadlock".
	Kinds map[string]uint64 `json:",omitempty"`

	// Stalled is a run in which the servers did not recover, or nil. Stalls counts such runs without a departure.
	Stalled *task.Report
	Stalls  int

	// Troubles are the distinct reasons why processes ended. The search continues after a panic. Trouble is the first
	// of them unless there is a Failure, and TroubleRun has its events if it is a panic that repeats.
	Troubles   []*Trouble
	Trouble    *Trouble
	TroubleRun *Failure

	// Departures are runs with a departure from Figure 2, the lowest seed of each kind, and
	// how many there were.
	Departures []Departure
}

// ElectionsOnly reports whether there were leaders, but none was seen to send a client's command.
func (r *Result) ElectionsOnly() bool {
	return r.Leads && !r.Replicates && r.Failure == nil && r.Trouble == nil
}

// OtherKinds returns the keys of Kinds other than that of Failure, in order.
func (r *Result) OtherKinds() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.Kinds)), func(kind string) bool {
		return r.Failure != nil && kind == what(*r.Failure)
	})
}

// A Departure is a kind of departure from Figure 2.
type Departure struct {
	Name  string
	Runs  int
	First task.Report

	// Finding is that of First after Program.Confirm has checked it, or nil. Quotes show its code.
	Finding *figure2.Finding `json:"-"`
	Quotes  []Quote          `json:"-"`
}

// Merge adds the result of other seeds to r. Both are results of Explore, or of Merge; they may have been stored as
// JSON. The order in which results are merged does not matter.
func (r *Result) Merge(other *Result) {
	r.include(other)
	r.conclude()
}

// conclude chooses the finding to report: a violation or deadlock, or else a trouble, or else a liveness failure.
func (r *Result) conclude() {
	r.Trouble = nil
	switch {
	case isGrave(r.Failure):
		r.TroubleRun = nil
	case len(r.Troubles) > 0:
		r.Failure, r.Trouble = nil, r.Troubles[0]
	default:
		r.Failure = r.Stalled
	}
}

// isGrave reports whether there is a run, and it has a violation or a deadlock.
func isGrave(run *task.Report) bool {
	return run != nil && len(run.Verdict.Violations)+len(run.Deadlocks) > 0
}

// add counts a run.
func (r *Result) add(run task.Report) {
	one := &Result{
		Runs: 1, Simulated: run.Length, Took: run.Took, Persists: run.Persists, Unread: run.Unread,
		Unobserved: run.Unobserved, Inferred: run.Inferred, DiskUnobserved: run.DiskUnobserved, Busy: run.Busy,
		Unclear: map[string]int{}, Leads: run.Leads, Calm: run.Calm, Left: run.Left, Replicates: run.Replicates,
		Store: run.Store, FullyRead: run.FullyRead,
	}
	for _, field := range run.Verdict.Unclear {
		one.Unclear[field]++
	}
	if isGrave(&run) {
		one.Failure, one.Kinds = &run, map[string]uint64{what(run): run.Seed}
	} else if run.Verdict.Stall != nil {
		if one.Stalled = &run; len(run.Verdict.Departures) == 0 {
			one.Stalls = 1
		}
	}
	for _, f := range run.Verdict.Departures {
		one.Departures = append(one.Departures, Departure{Name: f.Name, Runs: 1, First: run})
	}
	r.include(one)
}

// include adds the counts and findings of other seeds. Of findings of one kind, it keeps that of the lowest seed.
func (r *Result) include(o *Result) {
	if isGrave(o.Failure) && (!isGrave(r.Failure) || tellsMore(o.Failure, r.Failure)) {
		r.Failure = o.Failure
	}
	for kind, seed := range o.Kinds {
		if r.Kinds == nil {
			r.Kinds = map[string]uint64{}
		}
		if known, ok := r.Kinds[kind]; !ok || seed < known {
			r.Kinds[kind] = seed
		}
	}
	// A liveness failure without a departure is preferred.
	if o.Stalled != nil && (r.Stalled == nil ||
		cmp.Or(min(r.Stalls, 1)-min(o.Stalls, 1), cmp.Compare(o.Stalled.Seed, r.Stalled.Seed)) < 0) {
		r.Stalled = o.Stalled
	}
	if len(o.Troubles) > 0 && (len(r.Troubles) == 0 || o.Troubles[0].Seed < r.Troubles[0].Seed) {
		r.TroubleRun = o.TroubleRun
	}
	if o.Store != nil {
		sum := cmp.Or(r.Store, &task.Store{})
		r.Store = &task.Store{Operations: sum.Operations + o.Store.Operations}
	}
	for _, t := range o.Troubles {
		r.addTrouble(t)
	}
	for _, d := range o.Departures {
		r.addDeparture(d)
	}
	r.Runs, r.Stalls, r.Simulated, r.Took = r.Runs+o.Runs, r.Stalls+o.Stalls, r.Simulated+o.Simulated, r.Took+o.Took
	r.Abandoned += o.Abandoned
	r.Busy, r.Left = union(r.Busy, o.Busy), union(r.Left, o.Left)
	r.Unobserved, r.Inferred = union(r.Unobserved, o.Unobserved), union(r.Inferred, o.Inferred)
	r.Persists, r.Leads, r.Replicates = r.Persists || o.Persists, r.Leads || o.Leads, r.Replicates || o.Replicates
	r.Calm, r.DiskUnobserved = r.Calm || o.Calm, r.DiskUnobserved || o.DiskUnobserved
	if r.Unclear == nil {
		r.Unclear = map[string]int{}
	}
	for field, runs := range o.Unclear {
		r.Unclear[field] += runs
	}
	r.FullyRead = union(r.FullyRead, o.FullyRead)
	for name, fields := range o.Unread {
		if r.Unread == nil {
			r.Unread = map[string][]string{}
		}
		if known, ok := r.Unread[name]; ok && !slices.Equal(known, fields) {
			fields = union(known, fields)
		}
		r.Unread[name] = fields
	}
}

// addAbandoned counts a run that was over its budget. That is no finding: correct code may be wasteful.
func (r *Result) addAbandoned(t *Trouble) {
	gap := "runs that keep " + strings.TrimPrefix(t.Text, task.BudgetMark)
	if len(t.Where) > 0 {
		gap += "; they were stopped at " + t.Where[0].Place
	}
	r.include(&Result{Abandoned: 1, Unobserved: []string{gap}})
}

func (r *Result) addTrouble(t *Trouble) {
	if i := slices.IndexFunc(r.Troubles, t.same); i < 0 {
		r.Troubles = append(r.Troubles, t)
	} else if t.Seed < r.Troubles[i].Seed {
		r.Troubles[i] = t
	}
	slices.SortFunc(r.Troubles, func(a, b *Trouble) int { return cmp.Compare(a.Seed, b.Seed) })
}

func (r *Result) addDeparture(d Departure) {
	if i := slices.IndexFunc(r.Departures, func(known Departure) bool { return known.Name == d.Name }); i < 0 {
		r.Departures = append(r.Departures, d)
	} else if r.Departures[i].Runs += d.Runs; d.First.Seed < r.Departures[i].First.Seed {
		r.Departures[i].First = d.First
	}
	position := func(d Departure) int {
		return slices.IndexFunc(d.First.Verdict.Departures, func(f figure2.Finding) bool { return f.Name == d.Name })
	}
	slices.SortFunc(r.Departures, func(a, b Departure) int {
		return cmp.Or(cmp.Compare(a.First.Seed, b.First.Seed), position(a)-position(b))
	})
}
