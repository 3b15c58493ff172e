package catalog

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
)

// Entry describes a model to the command line. Only Name and New are required. Most authors need no fields but those,
// Doc, Params, Nodes, Bugs, Sources and TLA. The built-in models use the others to tune searches,
// reports and explanations. For a model without constants, [Single] fills in the fields.
//
// Links, traces, checkpoints and Go programs may omit constants, so Param.Default and Bug.Exposed must not change once
// a model is published. To give the command line other defaults, set Preferred.
type Entry struct {
	// Name selects the model on the command line.
	Name string
	// Doc says in one line what the model is.
	Doc string
	// Topic is the topic of a course under which the model is listed. It may be empty.
	Topic string
	// Params lists the model's constants, each of which becomes a flag.
	Params []Param
	// Bugs lists the deliberate mistakes that --bug can switch on.
	Bugs []Bug
	// New returns the model for the given constants, all of them in range.
	New func(Constants) (Checkable, error)
	// Correct returns the model without a bug, but with the variables that it has with
	// one; nil if New does that.
	Correct func(Constants) (Checkable, error)
	// Small returns constants, no larger than the given ones, at which the
	// model's reductions of messages can be certified within a second or so; nil if it
	// declares none.
	Small func(Constants) Constants
	// Instance has the default constants of mcheck induct, where they differ from the
	// usual ones: it makes all type-correct states, of which there are many more than
	// reachable ones.
	Instance map[string]int
	// TLA is the TLA+ module that the model mirrors, if there is one.
	TLA *TLAModule
	// Log says how to read the log of a system that runs the protocol; nil if mcheck follow
	// cannot explain such logs.
	Log *Log
	// Proof is the written proof that the model is right, if there is one.
	Proof *Proof
	// Sources are the files of the model. Reports and checkpoints have a hash of them, to
	// detect that the model has changed; nil if they are not known.
	Sources fs.FS
	// Symbol names the exported variable that holds the entry, as import path, dot and
	// name, for programs that mcheck generates; empty if there is none.
	Symbol string
	// Nodes identifies the constant that sets the number of processes, so that the flag --nodes can stand for it.
	// It is the zero value if there is no such constant, or if that constant is named "nodes".
	Nodes NodeCount
	// Preferred holds the defaults of the command line, where they differ from Param.Default. See Current.
	Preferred map[string]int
	// States returns the number of distinct states of the correct protocol at the constants, or 0 if it is not known.
	// A verdict uses it to warn that a recommended search is long. It may be nil.
	States func(Constants) uint64
	// Original is the model that this one is an edited copy of, or nil. Counterexamples are compared with it to find
	// their faulty step, and its bugs show which constants are too small to expose an edit.
	Original *Entry
	// Refactored names the functions of an edited copy that are meant to behave as before. Any other edit that changes
	// no step in any search makes the verdict INCOMPLETE.
	Refactored []string
	// Questions helps users to ask about the model. It may be nil.
	Questions *Questions
	// Title is the protocol's name in prose, such as "HotStuff". If it is empty, Name is used.
	Title string
	// Failures says, by the name of a property, what its violation means in plain words. Reports use it in titles.
	Failures map[string]string
	// Lesson applies to every counterexample whose bug has no Lesson of its own. It may be nil.
	Lesson *Lesson
	// Liveness names the instances that advice about liveness recommends. It may be nil.
	Liveness *Liveness
	// Typical describes the run that a report shows if the properties hold. It may be nil.
	Typical *Typical
	// Rename rewrites the names of nodes in the text of a diagram. Logs and traces keep them. It may be nil.
	Rename func(text string) string
	// Simplifications lists where the model departs from its protocol in ways that can change an answer.
	Simplifications []Simplification
	// Work names the witnesses that show the protocol doing its work, which every edited copy must reach too. If it is
	// empty, a copy must reach all witnesses.
	Work []string
	// Shortcut is set if the properties rely on the rules being correct, unless Constants.Edited is true. It says what
	// they therefore do not check at the constants, or returns "".
	Shortcut func(Constants) string
	// Specification relates the properties to the protocol's textbook specification, for the check of an edited copy.
	Specification Specification
	// Diagrams reads the file of --story. If it is nil, that file is a story to replay on the model.
	Diagrams DiagramReader
	// AllProperties makes a check include the temporal properties by default, although Liveness declares a Form for
	// them. Without such a form, a check of your own model includes them anyway, as checktest.Run does.
	AllProperties bool
	// Feasible returns values for the constants that the user has not typed, with which a search ends in seconds. It
	// returns nil if it knows none, and may be nil.
	Feasible func(typed map[string]int) map[string]int
	// Drawable holds constants at which the state graph is small enough to draw. It may be nil.
	Drawable map[string]int
	// Network says in a clause what may happen to messages in a check of safety. It may be nil.
	Network func(Constants) string
	// Cluster gives sizes that the model derives from its constants, as in "4 replicas, quorum 3". It may be nil.
	Cluster func(Constants) string

	stable *Entry // the entry that Current was called on
	asked  *Asked // see AskedOf
	copied *Copy  // see CopyOf
}

// NodeCount relates the number of processes in a model to one of its constants.
type NodeCount struct {
	Param string // name of the constant
	// Times and Plus give the number of processes as Times*value + Plus: 3 and 1 for a model with 3f+1 replicas.
	// A Times of 0 means 1.
	Times, Plus int
}

// Module returns the TLA+ module that the model mirrors, or nil.
func (e *Entry) Module() *TLAModule { return e.TLA }

// WithoutBug returns the model without the bug, to compare with the one that has it.
func (e *Entry) WithoutBug(c Constants) (Checkable, error) {
	c.Bug = ""
	if e.Correct != nil {
		return e.Correct(c)
	}
	return e.New(c)
}

// Param is a constant of a model: TLA+'s CONSTANT, with its range. It is a number
// in Min..Max, or one of several Choices, or a Switch. It becomes a command-line flag.
type Param struct {
	Name    string // of the flag, without dashes
	Doc     string
	Min     int
	Max     int
	Choices []string // the names of the values 0, 1, ..., if it is no number
	Switch  bool     // 0 or 1: false or true, a flag without a value
	Default int
	// Bound marks a number that only keeps the search finite: a larger one allows more runs of the same protocol, in the
	// same cluster and under the same assumptions. Questions try larger values before they answer "no".
	// Terms, lengths and tolerated crashes are bounds. Cluster sizes, quorums, thresholds and broken assumptions are not,
	// because another value changes what a question means.
	Bound bool
	// Counts is what the number counts, in the singular: "term", or "request per client". It may be empty.
	Counts string
	// Means explains a constant whose name does not explain itself. It completes "NAME is" below a verdict, as in "the
	// number of participants". It may be empty.
	Means string
	// Optional marks a constant that was added to a published model, which its Default leaves unchanged. Headlines and
	// stored files omit it at that value, and a copy that lacks it is compared with its original at that value.
	Optional bool
	// Defaults replaces the defaults of other constants if this switch is given as true, so that it has an effect alone.
	Defaults map[string]int
}

// names returns the names of the values, nil for numbers.
func (p *Param) names() []string {
	if p.Switch {
		return []string{"false", "true"}
	}
	return p.Choices
}

// Flag returns how the value is given on a command line.
func (p *Param) Flag(v int) string {
	if p.Switch {
		return fmt.Sprintf("--%s=%v", p.Name, p.Value(v))
	}
	return fmt.Sprintf("--%s %s", p.Name, safe.ShellWord(fmt.Sprint(p.Value(v))))
}

// Range returns the least and the largest value.
func (p *Param) Range() (low, high int) {
	if names := p.names(); names != nil {
		return 0, len(names) - 1
	}
	return p.Min, p.Max
}

// Wanted says which values there are.
func (p *Param) Wanted() string {
	switch {
	case p.Switch:
		return "true or false"
	case p.Choices != nil:
		return "one of " + strings.Join(p.Choices, ", ")
	}
	return fmt.Sprintf("%d..%d", p.Min, p.Max)
}

// Value returns a value as users know it: an int, a name or a bool.
func (p *Param) Value(v int) any {
	switch {
	case p.Switch:
		return v == 1
	case p.Choices != nil:
		return p.Choices[v]
	}
	return v
}

// Parse is the inverse of printing Value.
func (p *Param) Parse(text string) (int, error) {
	v, err := strconv.Atoi(text)
	if names := p.names(); names != nil {
		v = slices.Index(names, text)
	}
	low, high := p.Range()
	if err != nil && p.names() == nil || v < low || v > high {
		return 0, fmt.Errorf("expected %s", p.Wanted())
	}
	return v, nil
}

// Bug is a deliberate mistake in a model.
//
// A HOLDS verdict names the bugs that its constants are not known to expose. It calls the constants too small for a bug
// only if they are listed in Missed.
type Bug struct {
	Name     string
	Doc      string
	Rule     string         // the rule of the paper that it breaks
	Violates string         // the property that is reported; empty for a deadlock, or to accept any violation
	Exposed  map[string]int // constants, where they differ from the defaults, at which it is found
	// Why explains in two or three sentences why the protocol needs the rule. It may be empty.
	Why string
	// Preferred holds the constants that --bug selects on the command line, where they differ from Exposed and
	// Param.Default. The bug is found at both.
	Preferred map[string]int
	// Found lists further constants at which the bug is found, and Missed constants at which an exhaustive search does
	// not find it. Omitted constants are completed by Entry.Constants.
	Found, Missed []map[string]int
	// Lesson describes a counterexample that teaches more than the shortest one. It may be nil.
	Lesson *Lesson
	// Instead says what should have happened in the faulty step. It completes "in the correct protocol, ". If it is
	// empty, that is derived from the step that the correct protocol takes.
	Instead string
	// Decision names the action that breaks the rule, if the first difference in the state is elsewhere, as in the
	// passing of time, or if there is none. It may be empty.
	Decision string
	// Nickname is what a course calls the bug or its scenario, such as "Figure 8" or "a lost vote". Among the sizes that
	// a verdict lists as not checked, those that expose such a bug come first.
	Nickname string
}

// Lesson describes an additional counterexample, such as one with four replicas where the shortest has one. Reports and
// mcheck explain show it if a short search finds it. No verdict depends on it.
type Lesson struct {
	Values   map[string]int // the constants that differ from those of the requested run
	Property string         // the property whose violation a client would notice; empty for that of the requested run
	Steps    []string       // the labels of the first steps; a short search finds the rest
	// Then holds the labels of steps that follow the violation and show its harm. The property must still be violated
	// after them.
	Then []string
	// Title says in plain words what goes wrong in this run. If it is empty, Entry.Failures applies.
	Title string
}

// Constants are values for an Entry's parameters, and the bug to build in.
type Constants struct {
	Values map[string]int
	Bug    string // empty for the correct protocol

	edited bool
	broken BrokenLinks
}

// Edited reports whether the model is for an edited copy, or is compared with one. Its properties must then assume
// nothing about its rules: see Entry.Shortcut.
func (c Constants) Edited() bool { return c.edited }

// AsEdited returns constants for which Edited is true.
func AsEdited(c Constants) Constants {
	c.edited = true
	return c
}

// Int returns the value of a constant. It panics if the entry has no parameter of that name.
func (c Constants) Int(name string) int {
	v, ok := c.Values[name]
	if !ok {
		panic(fmt.Sprintf("catalog: constant %q is not declared", name))
	}
	return v
}

// Bool returns the value of a switch.
func (c Constants) Bool(name string) bool { return c.Int(name) == 1 }

// With returns a copy of c in which the constant has the given value.
func (c Constants) With(name string, value int) Constants {
	c.Values = maps.Clone(c.Values)
	c.Values[name] = value
	return c
}

// WithBug returns a copy of c with another bug, or none if it is empty.
func (c Constants) WithBug(name string) Constants { c.Bug = name; return c }

// Parse reads values for constants.
func (e *Entry) Parse(given map[string]string) (map[string]int, error) {
	values := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		text := given[name]
		k := slices.IndexFunc(e.Params, func(p Param) bool { return p.Name == name })
		if k < 0 {
			var names []string
			for _, p := range e.Params {
				names = append(names, p.Name)
			}
			return nil, unknown(e.Name, "constant", name, names)
		}
		v, err := e.Params[k].Parse(text)
		if err != nil {
			return nil, fmt.Errorf("%s: invalid value %q for %s: %w", e.Name, text, name, err)
		}
		values[name] = v
	}
	return values, nil
}

// unknown returns the error for a name that is not among a model's constants or bugs.
func unknown(model, kind, name string, known []string) error {
	if len(known) == 0 {
		return fmt.Errorf("%s: unknown %s %q: the model has no %ss", model, kind, name, kind)
	}
	return fmt.Errorf("%s: unknown %s %q: expected one of %s", model, kind, name, strings.Join(known, ", "))
}

// Constants completes the given values with those at which the bug is exposed
// and with defaults, in this order of preference, and checks names and ranges. The result is the argument of New.
// If the given values let nodes stop, the constants that this needs come first; see Liveness.Down.
func (e *Entry) Constants(given map[string]int, bug string) (Constants, error) {
	c := Constants{Values: map[string]int{}, Bug: bug}
	var exposed map[string]int
	if bug != "" {
		k := slices.IndexFunc(e.Bugs, func(b Bug) bool { return b.Name == bug })
		if k < 0 {
			var names []string
			for _, b := range e.Bugs {
				names = append(names, b.Name)
			}
			return c, unknown(e.Name, "bug", bug, names)
		}
		exposed = e.Bugs[k].Exposed
	}
	var needed map[string]int
	if e.Liveness.Stops(given) {
		needed = e.Liveness.For(given)
	}
	switched := map[string]int{}
	for _, p := range e.Params {
		if given[p.Name] != 0 {
			maps.Copy(switched, p.Defaults)
		}
	}
	for _, p := range e.Params {
		v := p.Default
		if x, ok := switched[p.Name]; ok {
			v = x
		}
		if x, ok := exposed[p.Name]; ok {
			v = x
		}
		if x, ok := needed[p.Name]; ok {
			v = x
		}
		if x, ok := given[p.Name]; ok {
			v = x
		}
		if low, high := p.Range(); v < low || v > high {
			return c, fmt.Errorf("%s: invalid value %d for %s: expected %s", e.Name, v, p.Name, p.Wanted())
		}
		c.Values[p.Name] = v
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if _, ok := c.Values[name]; !ok {
			return c, fmt.Errorf("%s: unknown constant %q", e.Name, name)
		}
	}
	return c, nil
}

// ForInduction returns the entry with the constants of its Instance for defaults.
func (e *Entry) ForInduction() *Entry {
	e = e.Stable()
	out := *e
	out.Preferred, out.Params, out.Bugs = nil, slices.Clone(e.Params), slices.Clone(e.Bugs)
	for k := range out.Bugs {
		out.Bugs[k].Preferred = nil
	}
	for k := range out.Params {
		if v, ok := e.Instance[out.Params[k].Name]; ok {
			out.Params[k].Default = v
		}
	}
	return &out
}
