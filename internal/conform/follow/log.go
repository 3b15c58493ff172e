package follow

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
)

// Log has the lines of a log that tell of steps.
type Log struct {
	Lines []*Line
	Other int // lines that tell of no step
	// Silent is the first of those that name a node all the same, or nil: its text may be unknown.
	Silent *Line

	limits   limits            // of the current search
	readings map[field]reading // those that the current search is restricted to, or nil
	cast     *casting          // likewise, or nil for the obvious one
	named    bool              // a step with arguments must have the node of its line among them
	anyCase  bool              // nested keys are compared in any letter case
	// OneProgram reports that all nodes run the same program, and so log the same kinds of event. It is assumed for
	// text logs, and for JSON logs with a "program" key.
	OneProgram bool

	batch *catalog.Batch
	runs  []*run
	parts int     // the number of runs and groups with events
	kinds []*Kind // the log tells all steps of these kinds, even if it has none

	// ZeroBased reports that the log counts entries from 0. The facts of its lines count from 1.
	ZeroBased bool
	// Faults are the first lines of each kind that look like JSON events but are not; Faulty counts all of them.
	Faults []Fault
	Faulty int

	unread   map[string]*Unread // by shape
	raft     bool               // the model has leaders, terms and votes, so its events imply statements
	words    *vocabulary        // not nil in a log that was read
	nameless *Line              // the first JSON line with a node, but with neither an event nor a message
	basic    bool               // and it is basic Raft, with the keys of its vocabulary and without snapshots
	traced   bool               // it has a "program" line, as package trace writes
}

// Line is a line that tells of a step.
type Line struct {
	Number int // from 1
	Text   string
	Prose  bool    // it is text that a pattern was found in, and no JSON
	Kinds  []*Kind // the step is of one of these
	Node   string  // the node that takes the step, as the log calls it; empty if the line does not say
	Facts  []Fact
	// Dispensable says that the line may be left out of account: see Patterns.
	Dispensable bool

	source   source
	group    string    // the Raft group, if the line names one
	matched  string    // the text to which the positions of the built-in captures refer
	captures []capture // of the patterns
	certain  int       // the captures from this position on are guesses, although the line is mapped

	labels map[string]string // the values of unknown JSON keys, which may name a test or group
}

// source is the origin of a line's meaning.
type source int

const (
	structured source = iota // JSON, or the patterns of a model that does not guess
	mapped                   // the user's map file
	dialect                  // a built-in pattern that allows only one reading
	guessed                  // a built-in pattern for prose
)

// explicit reports whether the user, or the program that wrote the log, specified the meaning of the line.
func (l *Line) explicit() bool { return l.source <= mapped }

// fact returns the first value of this name that the line or its first kind has, or "".
func (l *Line) fact(name string) string {
	facts := slices.Concat(l.Facts, l.Kinds[0].Facts)
	if k := slices.IndexFunc(facts, func(f Fact) bool { return f.Name == name }); k >= 0 {
		return facts[k].Value
	}
	return ""
}

// Size limits of a log, in bytes. In addition, JSON values may be nested at most 10,000 levels deep.
const (
	MaxLogSize  = 1 << 30
	MaxLineSize = 1 << 20
)

// logVersion is the newest format that package trace writes. A log without a version has version 1.
const logVersion = 1

// complete marks the log as written by a program that tells all steps that there are patterns for, each once. It
// returns the values that each line tells.
func (l *Log) complete(user, builtIn *Patterns) (all []map[string]string) {
	for _, p := range slices.Concat(user.steps, builtIn.steps) {
		l.kinds = append(l.kinds, p.kinds...)
	}
	for _, line := range l.Lines {
		values := map[string]string{"node": line.Node}
		for _, f := range line.Facts {
			values[f.Name] = f.Value
		}
		line.Prose, all = false, append(all, values)
	}
	return all
}
