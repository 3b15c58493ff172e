package figure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/traffic"
	"github.com/mcheck/mcheck/picture"
)

// Options adjust a figure. The zero value suits a counterexample on an A4 page.
type Options struct {
	Faulty    int     // the step that the correct protocol does not take; 0 if there is none
	Blameless bool    // that step is only new: it breaks a lemma, and may be safe
	Width     float64 // 480 if zero; a diagram of very many nodes is wider
	MaxHeight float64 // a taller figure is split into parts; 0 means no limit

	// Contrast says how the correct protocol differs: in the faulty step, or else where the behaviour ends.
	Contrast string
	Right    *explorer.Step // what the correct protocol does in the faulty step, if it takes it
	Complete bool           // the trace has every step of its run, so it can be read as a partition
	Note     string         // is written below the legend
	Turn     int            // the steps in one turn of a loop that the behaviour takes twice; otherwise 0

	// NeedsCut, if set, reports whether the run depends on the nodes being cut off in the steps first to last. Only then
	// is it read as a partition.
	NeedsCut func(nodes []string, first, last int) bool

	// Narrated is set if a text describes the [Passages], the fault and the outcome, so that figures only mark them.
	Narrated bool

	Ending     string              // replaces the description of the last state
	Unfinished bool                // the last state is no result, so it is not highlighted
	Numbers    []string            // replace the step numbers, by position in the trace
	Rename     func(string) string // rewrites text that may contain names of nodes

	// Network has the partitions that a question declares. None is then inferred.
	Network []display.NetworkChange

	phases map[int]string // the names of the phases of a solution, by their last states
	own    bool           // see display.IsOwn
}

// Blame returns options that mark the faulty step of one of the run's counterexamples.
func Blame(run display.Run, v *explorer.Behaviour) Options {
	o := blame(run, v)
	e, _ := display.SubjectOf(run)
	if q := display.QuestionOf(run); q != nil && q.Story == nil && v != q.Other { // those begin before the search
		o.Network = display.NetworkChanges(run)
	}
	o.own = display.IsOwn(e)
	if o.own && e.Rename == nil {
		o.Rename = traffic.AsLanes(v.Trace)
	}
	return o
}

func blame(run display.Run, v *explorer.Behaviour) Options {
	if run.Result != nil && run.Result.Solution != nil {
		o, end := Options{phases: map[int]string{}}, 0
		for _, phase := range run.Result.Solution.Phases {
			end += len(phase.Steps)
			o.phases[end] = phase.Name
		}
		return o
	}
	if d := run.Divergences[v]; d != nil {
		return Options{Faulty: d.At, Contrast: display.Contrast(v.Trace, d), Right: d.Right, Complete: true}
	}
	if e, c := display.SubjectOf(run); e != nil && run.Bug != "" && run.Divergences != nil { // nil in an exercise
		if expected := behaviour.Expected(e, c, v); expected != "" && !display.FailsWithoutBug(run, v) {
			return Options{Contrast: "in the correct protocol, " + expected, Complete: true}
		}
	}
	return Options{Complete: true}
}

const margin = 4.0

// story is a behaviour prepared for drawing.
type story struct {
	Options
	steps    []explorer.Step // the trace, followed by the step that closes a loop
	pictures []picture.State // by step
	derived  bool            // the model does not draw its states
	nodes    []string        // of a derived picture
	byNode   map[string]bool // see nodeArrays
	palette  palette
	loop     int // the state to which the last step returns, or -1
	good     bool
}

func newStory(v *explorer.Behaviour, o Options) *story {
	s := &story{Options: o, steps: v.Trace, loop: -1, good: v.Kind == explorer.Reached}
	s.Width = max(cmp.Or(s.Width, 480), 160)
	if s.Rename == nil {
		s.Rename = func(text string) string { return text }
	}
	if s.Narrated {
		s.Ending = cmp.Or(s.Ending, display.Headline(v))
	}
	if s.Ending == "" && !s.Unfinished {
		message := v.Message
		if rest, ok := strings.CutPrefix(message, v.Property+" is "); ok {
			message = "it is " + rest
		}
		s.Ending = strings.TrimSuffix(display.Headline(v)+": "+message, ": ")
		if v.Lasso != nil {
			s.Ending += "; " + Repeats(v, o)
		}
	}
	if v.Lasso != nil && v.Lasso.Back != nil {
		s.steps, s.loop = append(slices.Clone(v.Trace), *v.Lasso.Back), v.Lasso.Loop
	}
	s.steps, _ = traffic.Infer(s.steps) // its hints are for the author, not for a reader
	if s.pictures = drawn(s.steps); s.pictures == nil {
		s.derived, s.nodes = true, nodesOf(s.steps, v.Message)
		if s.own {
			s.byNode = s.nodeArrays()
		}
		s.pictures = s.derivePictures(s.causes())
	}
	var roles []string
	for _, p := range s.pictures {
		for _, row := range p.Rows {
			if row.Role != "" && !slices.Contains(roles, row.Role) {
				roles = append(roles, row.Role)
			}
		}
	}
	s.palette = newPalette(roles)
	return s
}

func (s *story) last() int { return len(s.steps) - 1 }

func (s *story) faulty(k int) bool { return k > 0 && k == s.Faulty }

func (s *story) final(k int) bool { return k == s.last() && !s.Unfinished }

// number returns what step k is called.
func (s *story) number(k int) string {
	if k < len(s.Numbers) {
		return s.Numbers[k]
	}
	return fmt.Sprint(k)
}

// node returns a node's row in the picture of state k.
func (s *story) node(k int, name string) picture.Row {
	for _, row := range s.pictures[k].Rows {
		if row.Name == name {
			return row
		}
	}
	return picture.Row{Name: name}
}

// highlight returns the colours of text and background that make step k stand out, if it should.
func (s *story) highlight(k int) (text, back Color, ok bool) {
	switch {
	case s.final(k) && s.good:
		return green, mint, true
	case s.final(k):
		return red, pink, true
	case s.faulty(k):
		return brown, cream, true
	case k > 0 && s.changesNetwork(k):
		return violet, lilac, true
	}
	return ink, Color{}, false
}

// Sentence describes step k of a trace: by the model's sentence, or else by the step's label.
func Sentence(trace []explorer.Step, k int) string {
	step := &trace[k]
	switch {
	case step.Origin != nil:
		return display.Called(step)
	case step.Sentence != "":
		return display.WithNodes(step.Sentence)
	case k == 0:
		return "Initial state"
	}
	return step.Name()
}
