package explore

import (
	"errors"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// View is a state of a model, how it came about, and what can happen next.
type View struct {
	// Model, Constants, Bug and Path, in a Request, ask for the same again.
	Model     string            `json:"model"`
	Constants map[string]string `json:"constants,omitempty"`
	Bug       string            `json:"bug,omitempty"`
	Path      string            `json:"path"`
	Chosen    []string          `json:"chosen,omitempty"` // see Request.Chosen
	Values    map[string]string `json:"values"`           // of all constants
	Title     string            `json:"title"`            // the model with all its constants, in words
	// Omitted names the constants that Title omits, such as switches that are off.
	Omitted []string `json:"omitted,omitempty"`
	// Answer says what Request.Find has found, if that was asked.
	Answer  string `json:"answer,omitempty"`
	Refuted bool   `json:"refuted,omitempty"` // the answer is that something is wrong with the model
	// Violates names the property that Request.Find has found violated, if any.
	Violates string `json:"violates,omitempty"`
	// Incomplete says that the search of Request.Onward has stopped at a limit.
	Incomplete bool `json:"incomplete,omitempty"`
	// Steps led to the state, the initial state first. There are none where Next offers several initial states.
	Steps []Step `json:"steps"`
	// Processes have the variables that are functions of processes, Variables are the others.
	Processes []Process  `json:"processes"`
	Variables []Variable `json:"variables"`
	Messages  []Message  `json:"messages"` // in the network
	// Next are the steps that are possible, at most Service.Steps of them; More is how many there are beyond.
	Next []Step `json:"next"`
	More int    `json:"more,omitempty"`
	// Refused names steps that the protocol could take but for a bound of the model.
	Refused []string `json:"refused,omitempty"`
	// End says why nothing can happen next: the model may end here, it is a deadlock, or a constraint excludes the state.
	End        string     `json:"end,omitempty"`
	Properties []Property `json:"properties"` // that Request.Find can ask for
	// Drawings is set if Request.Draw asks for it and an initial state has been chosen.
	Drawings *Drawings `json:"drawings,omitempty"`
	// Stage is set if Request.Stage asks for it.
	Stage *Stage `json:"stage,omitempty"`
	// Reached says that Steps are the run that answers Request.Question.
	Reached bool `json:"reached,omitempty"`
	// Saved is the run as a file for --from, if Request.Save asks for it.
	Saved string `json:"saved,omitempty"`
}

// Step is a step, taken or possible, and what it does.
type Step struct {
	Path    string `json:"path"`  // to the state after it
	Label   string `json:"label"` // the action with its arguments; Init for an initial state
	Rule    string `json:"rule,omitempty"`
	Process string `json:"process,omitempty"` // that takes it
	// Named is shown in place of Label, unless it is empty; see explorer.Step.Named.
	Named string `json:"named,omitempty"`
	// Sentence describes the step in words, if the model does.
	Sentence string `json:"sentence,omitempty"`
	// Receives has the positions in View.Messages of the messages that a possible step receives.
	Receives []int `json:"receives,omitempty"`
	// Changes says what becomes of the variables, such as s1: votedFor nil -> s2, role follower -> candidate.
	Changes  string      `json:"changes"`
	Violated []Violation `json:"violated,omitempty"`
	Shown    []string    `json:"shown,omitempty"` // witnesses
	Excluded bool        `json:"excluded,omitempty"`
	// Wrong says of the first step that the protocol without the bug does not take what it does: breaks RULE.
	Wrong string `json:"wrong,omitempty"`
	// Traffic is set if Request.Stage asks for it.
	Traffic *Traffic `json:"traffic,omitempty"`
}

// Violation is a property that a state or a step violates, and how.
type Violation struct {
	Property string `json:"property"`
	Message  string `json:"message"`
}

// Process is a process with its variables.
type Process struct {
	Name      string     `json:"name"`
	Variables []Variable `json:"variables"`
}

// Variable is a variable with its value. The last step may have changed it.
type Variable struct {
	Name    string `json:"name"`
	Value   string `json:"value"`
	Changed bool   `json:"changed,omitempty"`
	Was     string `json:"was,omitempty"` // the value before, if it has changed
}

// Message is a message in the network.
type Message struct {
	From string `json:"from"`
	To   string `json:"to"`
	Text string `json:"text"`
	New  bool   `json:"new,omitempty"` // the last step has sent it
}

// Property is a property or a witness of a model.
type Property struct {
	Name    string `json:"name"`
	Doc     string `json:"doc,omitempty"`
	Witness bool   `json:"witness,omitempty"`
}

// view shows where the walk has come to.
func (w *walk) view() (*View, error) {
	v := &View{
		Model: w.entry.Name, Constants: w.given(), Bug: w.constants.Bug, Values: w.values(), Steps: []Step{}, Next: []Step{},
		Title:     title(w.entry, w.constants),
		Omitted:   display.Omitted(w.entry, w.constants),
		Processes: []Process{}, Variables: []Variable{}, Messages: []Message{}, Properties: w.offered(),
	}
	stored, err := w.trace()
	if err != nil {
		return nil, err
	}
	trace, err := w.realTrace()
	if err != nil {
		return nil, err
	}
	for k, p := range w.path {
		step := w.describe(trace[max(0, k-1)], trace[k], p)
		step.Path = w.text(k, 0, nil)
		v.Steps = append(v.Steps, step)
	}
	if err := w.blame(v, stored); err != nil {
		return nil, err
	}
	if n := len(trace); n > 0 {
		v.Path = v.Steps[n-1].Path
		w.variables(v, trace)
	}
	if err = w.next(v, trace); err == nil && w.staged && w.entry.Rename != nil {
		v.name(w.entry.Rename)
	}
	return v, err
}

// title names a model with all its constants.
func title(e *catalog.Entry, c catalog.Constants) string {
	return display.Run{Result: &explorer.Result{Model: e.Name}, Constants: display.Constants(e, c), Bug: c.Bug}.Title()
}

func (w *walk) offered() []Property {
	all := []Property{}
	for _, p := range w.declared {
		all = append(all, Property{Name: w.shownName(p.Name), Doc: p.Doc, Witness: p.Kind == machine.KindReachable})
	}
	if !w.staged && catalog.AskedOf(w.entry) == nil { // a report's page cannot move to other constants
		for _, p := range search.LiveProperties(w.entry, w.constants) {
			all = append(all, Property{Name: p.Name, Doc: p.Doc})
		}
	}
	return all
}

// shownName returns what the user calls a property.
func (s *subject) shownName(property string) string { return display.ShownName(s.entry, property) }

// describe tells of a step all but the path.
func (w *walks) describe(before, after explorer.Step, to *explorer.Place) Step {
	if s, known := w.told[to]; known {
		return s
	}
	s := outline(after, to)
	s.Shown = nil
	for _, name := range to.Shown {
		s.Shown = append(s.Shown, w.shownName(name))
	}
	for k := range s.Violated {
		s.Violated[k].Property = w.shownName(s.Violated[k].Property)
	}
	if after.Action == "" {
		s.Changes = display.Whole(after.State)
	} else {
		s.Changes = display.StepChanges(&before, &after)
	}
	if w.staged {
		s.Traffic = traffic(before, after)
	}
	w.told[to] = s
	return s
}

// outline tells of a step what can be told without its states.
func outline(step explorer.Step, to *explorer.Place) Step {
	s := Step{
		Label: step.Label, Rule: step.Rule, Process: step.Node, Sentence: step.Sentence, Shown: to.Shown,
		Named: step.Named, Excluded: to.Excluded != "",
	}
	for _, name := range slices.Sorted(maps.Keys(to.Violated)) {
		s.Violated = append(s.Violated, Violation{name, to.Violated[name]})
	}
	return s
}

// mostNeeded limits the violations whose faulty step one call of the service looks for. Near may meet hundreds.
const mostNeeded = 8

// needed returns a step that the first violation in a trace needs, or else first.
func (w *walk) needed(v *View, trace []explorer.Step, first int) int {
	k := slices.IndexFunc(v.Steps[:len(trace)], func(s Step) bool { return len(s.Violated) > 0 })
	if k < first {
		return first
	}
	at, known := w.needs[w.path[k]]
	if !known && len(w.needs) < mostNeeded {
		b := &explorer.Behaviour{Kind: explorer.Safety, Property: v.Steps[k].Violated[0].Property, Trace: trace[:k+1]}
		d, _ := behaviour.FaultyStep(w.machine, w.correct, b)
		if d = behaviour.Declared(w.entry, w.constants, b, d); d != nil {
			at = d.At
		}
		w.needs[w.path[k]] = at
	}
	return max(at, first)
}

// blame marks the first step that the protocol without the bug does not take, or, once a property is violated, one
// that the violation needs.
func (w *walk) blame(v *View, trace []explorer.Step) error {
	if w.protocol == nil || len(trace) == 0 {
		return nil
	}
	before := w.path[max(0, len(w.path)-2)]
	at, known := w.wrong[before]
	if known && at < 0 {
		known = w.right(before, w.last())
	}
	if !known {
		d, err := behaviour.Diverge(w.correct, trace)
		if errors.Is(err, behaviour.ErrForm) {
			w.protocol = nil
			return nil
		}
		if err != nil {
			return err
		}
		if at = none; d != nil {
			at = d.At
		}
	}
	if w.wrong[w.last()] = at; at < 0 {
		return nil
	}
	at = w.needed(v, trace, at)
	v.Steps[at].Wrong = "differs from the correct protocol"
	for _, b := range w.entry.Bugs {
		if b.Name == w.constants.Bug && b.Rule != "" {
			v.Steps[at].Wrong = "breaks " + b.Rule
		}
	}
	return nil
}

// right reports whether the protocol without the bug takes the last step of a walk, if it takes those before it. If
// right returns false, the two models may only encode states differently.
func (w *walk) right(before, after *explorer.Place) bool {
	f, err := w.protocol.After([]byte(before.Key()), []string{after.Label})
	return err == nil && slices.ContainsFunc(f.Ends, func(p *explorer.Place) bool { return p.Key() == after.Key() })
}

// variables shows the last state of a trace.
func (w *walk) variables(v *View, trace []explorer.Step) {
	ends := []explorer.Step{trace[max(0, len(trace)-2)], trace[len(trace)-1]}
	if w.staged {
		explorer.HideUnusedHistory(w.machine, ends)
	}
	before, last := ends[0], ends[1]
	processes := w.machine.ProcessNames()
	of := map[string][]Variable{}
	for _, f := range last.State.Fields {
		was, _ := before.State.At(f.Name) // by name, since the shape of a TLA+ value may change
		if f.Value.Messages {             // shown by themselves
			continue
		}
		parts := byProcess(f.Value, processes)
		if parts == nil {
			v.Variables = append(v.Variables, variable(f.Name, f.Value, was))
		}
		for _, own := range parts {
			ownWas, _ := machine.Value{Fields: byProcess(was, processes)}.At(own.Name)
			of[own.Name] = append(of[own.Name], owned(f.Name, own.Value, ownWas)...)
		}
	}
	for _, name := range processes {
		if len(of[name]) > 0 {
			v.Processes = append(v.Processes, Process{name, of[name]})
		}
	}
	had := map[spec.Envelope]int{}
	for _, m := range before.InFlight {
		had[m]++
	}
	for _, m := range last.InFlight {
		had[m]--
		v.Messages = append(v.Messages, Message{From: m.From, To: m.To, Text: m.Text, New: len(trace) > 1 && had[m] < 0})
	}
}

// byProcess returns the value of a variable for each process, or nil if it is not a function of the processes.
func byProcess(v machine.Value, processes []string) []machine.Field {
	isGo := v.Kind == machine.FunctionValue && v.Keys == nil
	if isGo && len(v.Fields) > 0 && slices.Contains(processes, v.Fields[0].Name) {
		return v.Fields
	}
	return v.ByNode
}

// owned lists what a process has of a function: the fields of a record one by one.
func owned(name string, value, was machine.Value) []Variable {
	if value.Kind != machine.RecordValue || value.Text != "" {
		return []Variable{variable(name, value, was)}
	}
	var all []Variable
	for _, f := range value.Fields {
		old, _ := was.At(f.Name)
		all = append(all, variable(f.Name, f.Value, old))
	}
	return all
}

func variable(name string, value, was machine.Value) Variable {
	v := Variable{Name: name, Value: value.String()}
	if !value.Equal(was) {
		v.Changed, v.Was = true, was.String()
	}
	return v
}

// next lists what can be chosen, or says why nothing can.
func (w *walk) next(v *View, trace []explorer.Step) error {
	ahead, err := w.ahead()
	if err != nil {
		return err
	}
	for _, r := range ahead.Refused {
		if r.Moves {
			v.Refused = append(v.Refused, w.nav.RefusalName(w.last(), r))
		}
	}
	switch {
	case len(ahead.Places) > 0:
	case w.last() == nil:
		v.End = "The model has no initial state."
	case w.last().Excluded != "":
		v.End = "A constraint of the model excludes this state, so a search stops here."
	case ahead.Stuck:
		v.End = "Deadlock: no step is enabled, and the model does not declare this state as terminal."
	default:
		v.End = "No step is enabled."
		for _, witness := range w.last().Shown {
			if failure := w.entry.Failures[witness]; failure != "" {
				v.End = "No step is enabled: " + failure + "."
			}
		}
	}
	if w.staged {
		v.Stage = w.stage(trace, ahead)
	}
	var before explorer.Step
	if len(trace) > 0 {
		before = trace[len(trace)-1]
	}
	quick := w.previews(ahead)
	for k, p := range ahead.Places {
		if w.repeats(p) {
			continue
		}
		if len(v.Next) >= w.most {
			v.More++
			continue
		}
		s, ok := quick.step(k, p, before)
		if !ok {
			if s, err = w.possible(before, p); err != nil {
				return err
			}
		}
		s.Path = w.text(len(w.path)-1, k, p)
		v.Next = append(v.Next, s)
	}
	return nil
}

// possible describes a step that can be taken from the state after another.
func (w *walk) possible(before explorer.Step, to *explorer.Place) (Step, error) {
	after, err := w.showReal(to)
	if err != nil {
		return Step{}, err
	}
	s := w.describe(before, after, to)
	for _, m := range after.Received {
		if at := slices.Index(before.InFlight, m); at >= 0 {
			s.Receives = append(s.Receives, at)
		}
	}
	return s, nil
}
