package display

// This file shows a story, and the run that continues it, in the story's own names.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// Story is the story of a question.
type Story struct {
	Title, Impossible string
	// Run has one way in which the story can have gone, in its first Length steps, and then those that answer the
	// question. It is only for display: no model can replay it.
	Run    *explorer.Behaviour
	Length int

	account *play.Account
	shown   []string // the fields that describe a node; nil for all
	down    []string // the nodes that the story leaves down, if the search after it must allow for that
	stays   bool     // they take no step after the story
	plain   []string // for each step of Run, its sentence without details; empty if Steps leaves it out
}

func (p *Posed) addStory(e *catalog.Entry, a *play.Account, r *explorer.Result) {
	s := &Story{Title: a.Title, Impossible: a.Outcome.Impossible, account: a}
	s.Run = &explorer.Behaviour{Kind: explorer.Reached, Property: "the end of the story"}
	if e.Questions != nil && e.Questions.Stories != nil {
		s.shown = e.Questions.Stories.Shown
	}
	if s.Impossible != "" {
		s.Run.Kind = explorer.Safety
	}
	way := 0
	var further []explorer.Step
	if all := r.Behaviours(); len(all) > 0 && len(all[0].Trace) > 0 {
		leadsThere := func(t []explorer.Step) bool { return hasFields(t[len(t)-1].State, all[0].Trace[0].State) }
		way = max(0, slices.IndexFunc(a.Traces, leadsThere))
		further = all[0].Trace[1:]
		s.Run.Kind = all[0].Kind
	}
	trace := a.Traces[way]
	s.Length = len(trace) - 1
	rename := translation(a.Script.ToUser)
	if e.Rename != nil {
		rename = func(text string) string { return e.Rename(a.Script.ToUser(text)) }
	}
	if a.Stops {
		further = Convert(further, func(step explorer.Step) explorer.Step { return play.MarkDown(step, a.Down()) })
	}
	s.down, s.stays = Convert(slices.Concat(a.Down(), a.Kept), rename), a.Stops || a.Kept != nil
	s.plain = Convert(slices.Concat(trace, further), func(step explorer.Step) string {
		if step.Bookkeeping {
			return ""
		}
		return rename(cmp.Or(step.Sentence, step.Name()))
	})
	s.Run.Trace = Convert(Convert(slices.Concat(trace, further), withFields), rename.step)
	for k, event := range a.Outcome.Ways[way] {
		if event.Cut != nil {
			p.changes = append(p.changes, NetworkChange{k, event.Cut.Renamed(rename)})
		}
		if event.Refused != nil {
			s.plain[k] = ""
		}
		if step := &s.Run.Trace[k]; event.Line > 0 {
			step.Sentence = fmt.Sprintf("%s [line %d]", cmp.Or(step.Sentence, step.Name()), event.Line)
		} else if event.Assumed {
			step.Sentence = cmp.Or(step.Sentence, step.Name()) + " [assumed]"
			s.plain[k] += " (assumed)"
		}
	}
	p.Story, p.Findings = s, a.Outcome.Findings
	for k, d := range p.Terms { // the story has its own numbers
		p.Terms[k].Doc = fromZero.Replace(d.Doc)
	}
}

// withFields adds to a handler's sentence the fields of its message, for which an arrow has no room.
func withFields(s explorer.Step) explorer.Step {
	if s.Action == "" || s.Sentence == "" || s.Bookkeeping || len(s.Received) != 1 {
		return s
	}
	m := s.Received[0]
	if _, fields, ok := strings.Cut(m.Text, m.From+"->"+m.To+" "); ok {
		s.Sentence += " (" + fields + ")"
	}
	return s
}

var fromZero = strings.NewReplacer("; ballots count from 0", "", ", counting from 0", "")

// StoryOf returns the story of a run, or nil.
func StoryOf(run Run) *Story {
	if run.posed == nil {
		return nil
	}
	return run.posed.Story
}

// translation rewrites the model's text in a story's names. Its methods return copies.
type translation func(string) string

func (f translation) step(s explorer.Step) explorer.Step {
	envelope := func(m spec.Envelope) spec.Envelope {
		return spec.Envelope{From: f(m.From), To: f(m.To), Text: f(m.Text)}
	}
	s.Label, s.Named, s.Sentence, s.Node = f(s.Label), f(s.Named), f(s.Sentence), f(s.Node)
	s.Args = Convert(s.Args, f)
	s.Received = Convert(s.Received, envelope)
	s.InFlight = Convert(s.InFlight, envelope)
	s.Learned = Convert(s.Learned, envelope)
	s.State = f.value(s.State)
	if p := s.Picture; p != nil {
		s.Picture = &picture.State{
			Columns: Convert(p.Columns, f), Rows: Convert(p.Rows, f.row), Key: Convert(p.Key, f), Warning: f(p.Warning),
			Ring: p.Ring,
		}
	}
	return s
}

func (f translation) row(r picture.Row) picture.Row {
	r.Name = f(r.Name)
	r.Badges = Convert(r.Badges, f)
	r.Cells = slices.Clone(r.Cells)
	for k := range r.Cells {
		r.Cells[k].Text = f(r.Cells[k].Text)
	}
	return r
}

func (f translation) value(v machine.Value) machine.Value {
	if text, ok := v.Atom.(string); ok {
		v.Atom = f(text)
	}
	v.Text = f(v.Text)
	v.Elems = Convert(v.Elems, f.value)
	v.Fields = Convert(v.Fields, func(x machine.Field) machine.Field {
		return machine.Field{Name: f(x.Name), Value: f.value(x.Value)}
	})
	return v
}

// Open reports whether the story can end in several states.
func (s *Story) Open() bool { return len(s.account.Traces) > 1 }

// Worded reports whether the story's reader has put State into words. Otherwise State lists variables.
func (s *Story) Worded() bool { return s.account.Outcome.States != nil }

// State describes the state after the story, or after the part that can happen, with a line for each node or variable.
func (s *Story) State() []string {
	if states := s.account.Outcome.States; states != nil {
		return states
	}
	last := s.Run.Trace[s.Length]
	var lines []string
	for _, f := range s.described(last.State).Fields {
		if f.Value.Kind == machine.FunctionValue && len(f.Value.Fields) > 0 && len(f.Value.Fields[0].Value.Fields) > 0 {
			for _, node := range f.Value.Fields {
				lines = append(lines, fmt.Sprintf("%s[%s]: %s", f.Name, node.Name, Whole(s.described(node.Value))))
			}
		} else if !slices.Contains(s.account.Hidden, f.Name) {
			lines = append(lines, fmt.Sprintf("%s = %v", f.Name, f.Value))
		}
	}
	return lines
}

// described returns the fields of a node or a state that its model declares worth showing, or else all.
func (s *Story) described(node machine.Value) machine.Value {
	other := func(f machine.Field) bool { return !slices.Contains(s.shown, f.Name) }
	if fields := slices.DeleteFunc(slices.Clone(node.Fields), other); len(fields) > 0 {
		node.Fields = fields
	}
	return node
}

// StateHeading introduces State.
func (s *Story) StateHeading() string {
	if s.Impossible != "" {
		return "After the part that can happen"
	}
	if s.Open() && s.account.Outcome.States == nil {
		return "After the story, in the way shown"
	}
	return "After the story"
}

// sentences describes each step of Run.
func (s *Story) sentences() []string {
	return Convert(s.Run.Trace[1:], func(step explorer.Step) string {
		return cmp.Or(step.Sentence, step.Name())
	})
}

func (p *Printer) story(s *Story) {
	if s.Title != "" {
		p.Hanging("", s.Title, 0)
	}
	if s.Open() {
		p.Linef("One way in which the story can have gone:")
	} else if s.Length > 0 {
		p.Linef("In the model, these steps follow from it:")
	}
	sentences := s.sentences()
	list := func(from, to int) {
		for k := from; k < to; k++ {
			p.Hanging(fmt.Sprintf("%3d  ", k+1), sentences[k], hangingIndent)
		}
	}
	list(0, s.Length)
	p.Linef("%s:", s.StateHeading())
	for _, line := range s.State() {
		p.Hanging("     ", line, hangingIndent)
	}
	if legend := s.account.Legend; legend != "" {
		p.Hanging("     ", legend, hangingIndent)
	}
	if len(sentences) > s.Length {
		p.Linef("Then:")
		list(s.Length, len(sentences))
	}
	p.Linef("")
}

// Replayed reports whether replaying the story answers the question, without a search.
func (p *Posed) Replayed() bool {
	return p.Story != nil && (p.Question.Replays() || p.Story.Impossible != "")
}

// storyAnswer is Answer for a question that is Replayed.
func (p *Posed) storyAnswer() (short, why string) {
	if p.Story.Impossible != "" {
		return "the story cannot happen", p.Story.Impossible
	}
	return "the story can happen", cmp.Or(strings.Join(p.Outcome(), "; "), "the model can take all of its steps")
}

// Outcome returns the findings, after the sentences that say what has happened in a story.
func (p *Posed) Outcome() []string {
	if p.Story == nil {
		return p.Findings
	}
	return slices.Concat(p.Story.account.Results, p.Findings)
}

// AnsweredByOutcome reports whether the question is only what follows from a story, and Outcome says that.
func (p *Posed) AnsweredByOutcome() bool {
	return p.Replayed() && p.Story.Impossible == "" && len(p.Outcome()) > 0
}

// summary continues the headline with as much of the outcome as is short enough.
func (s *Story) summary() string { return cmp.Or(s.summaries()...) }

// summaries returns ever shorter forms of summary.
func (s *Story) summaries() (forms []string) {
	const longest = 200 // bytes
	sentences := s.account.Outcome.Summary
	if results := s.account.Results; len(results) > 0 {
		sentences = results
		if violated := s.account.Outcome.Facts["violates"]; violated != nil {
			sentences = slices.Concat([]string{"it violates " + series(violated, "and")}, results)
		}
	}
	for n := len(sentences); n > 0; n-- {
		if text := strings.Join(sentences[:n], "; "); len(text) <= longest {
			forms = append(forms, ": "+text)
		}
	}
	return forms
}

// Conventions returns the rules by which the replay of a story has filled in what it leaves unsaid.
func (p *Posed) Conventions() []string {
	if p.Story == nil {
		return nil
	}
	return p.Story.account.Outcome.Conventions
}

// reached says how Run gets to the goal.
func (s *Story) reached() string {
	text := "it is so at the end of the story"
	if further := len(s.Run.Trace) - 1 - s.Length; further > 0 {
		text = "it is so " + Count(uint64(further), "step") + " after the story"
	}
	if s.Open() {
		text += ", if that has gone as shown"
	}
	if m, ok := s.lateMessage(); ok {
		text += fmt.Sprintf("; in that run, %s receives the message %q, which %s sent before its crash", m.To, m.Text, m.From)
	}
	return text
}

// lateMessage returns the first message that Run delivers after the story from a node that the story leaves down.
func (s *Story) lateMessage() (late spec.Envelope, ok bool) {
	end := s.Run.Trace[s.Length]
	var arrived []spec.Envelope
	for k, step := range s.Run.Trace {
		for _, m := range step.Received {
			isSender := func(row picture.Row) bool { return row.Name == m.From && row.Down }
			isOnItsWay := k > s.Length && slices.Contains(end.InFlight, m) && !slices.Contains(arrived, m)
			if isOnItsWay && end.Picture != nil && slices.ContainsFunc(end.Picture.Rows, isSender) {
				return m, true
			}
		}
		arrived = append(arrived, step.Received...)
	}
	return late, false
}

// conditionOfRun continues an answer that Run shows.
func (s *Story) conditionOfRun() string {
	if m, ok := s.lateMessage(); ok {
		return ", after the story, if a message that " + m.From + " sent before its crash still arrives"
	}
	return ", after the story"
}

// conditionOfAll continues an answer about all runs.
func (s *Story) conditionOfAll() string {
	switch {
	case !s.stays || len(s.down) == 0:
		return ", after the story"
	case len(s.down) == 1:
		return ", after the story, while " + s.down[0] + " stays down"
	}
	return ", after the story, while " + series(s.down, "and") + " stay down"
}

// Reasons says which rules of the protocol have led to the outcome.
func (s *Story) Reasons() []string { return s.account.Outcome.Reasons }

// Steps returns the sentences for the steps of the story, and for those of Run after it. It leaves out bookkeeping,
// and the messages that cause no step.
func (s *Story) Steps() (own, further []string) {
	told := func(all []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(text string) bool { return text == "" })
	}
	return told(s.plain[1 : s.Length+1]), told(s.plain[s.Length+1:])
}

// storyAssumptions are for Assumes.
func (p *Posed) storyAssumptions() (all []Caveat) {
	if p.Story == nil {
		return nil
	}
	if !p.Replayed() {
		text := "the story has happened, and its messages may still arrive"
		if p.Story.Open() {
			text = "the story has happened in any possible way, and its messages may still arrive"
		}
		if !p.lasting().Whole() {
			text += ", except across the partition"
		}
		all = append(all, Caveat{Label: text})
		for _, node := range p.Story.down {
			text = node + " restarts right after the story"
			if p.Story.stays {
				text = fmt.Sprintf(`the story has no line "%s restarts", so %[1]s stays down`, node)
			}
			all = append(all, Caveat{Label: text})
		}
	}
	for _, note := range p.Story.account.Script.Notes {
		all = append(all, Caveat{Label: note})
	}
	return all
}

// cluster continues an answer with the number of nodes.
func (r Run) cluster() (text string) {
	for _, p := range r.entry.Params {
		if p.Counts != "" && p.Name == cmp.Or(r.entry.Nodes.Param, "nodes") {
			text = ", with " + cmp.Or(nodesInWords(r.entry, r.values, p), counted(p, r.values.Int(p.Name)))
		}
	}
	if r.Bug != "" {
		text += ", given the bug " + r.Bug
	}
	return text
}

// storyCluster is cluster for an answer after a story, which may have chosen the number of nodes.
func (r Run) storyCluster() string {
	if r.posed.Story == nil {
		return ""
	}
	return r.cluster()
}

// replayObject is a story in JSON.
type replayObject struct {
	Possible bool         `json:"possible"`
	Ends     int          `json:"ends"`
	Length   int          `json:"length"`
	Facts    []factObject `json:"facts"`
	Steps    []string     `json:"steps"` // for display only, like State
	State    []string     `json:"state"`
	Outcome  []string     `json:"outcome,omitempty"` // for display only
	Reasons  []string     `json:"reasons,omitempty"` // for display only
	// Paraphrased is that of story.Script.
	Paraphrased bool `json:"paraphrased,omitempty"`
}

type factObject struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
}

func (s *Story) object() *replayObject {
	if s == nil {
		return nil
	}
	facts := []factObject{}
	for _, name := range slices.Sorted(maps.Keys(s.account.Outcome.Facts)) {
		facts = append(facts, factObject{name, s.account.Outcome.Facts[name]})
	}
	return &replayObject{
		Possible: s.Impossible == "", Ends: len(s.account.Traces), Length: s.Length, Facts: facts,
		Steps: s.sentences(), State: s.State(), Outcome: s.account.Results, Reasons: s.Reasons(),
		Paraphrased: s.account.Script.Paraphrased,
	}
}

// StoryCaptions returns what a picture of a run's story says at its last step, and below.
func StoryCaptions(run Run) (ending, note string) {
	p, s := run.posed, run.posed.Story
	if s.Open() {
		note = "This is one way in which the story can have gone. "
	}
	if s.Length < len(s.Run.Trace)-1 {
		note += fmt.Sprintf("The story ends with step %d.", s.Length)
	}
	switch {
	case s.Impossible != "":
		ending = "The story cannot go on: " + s.Impossible
	case p.Question.Replays():
		ending = "End of the story"
	default:
		ending = strings.Join(Convert(p.Asks(), joined), "; ") + ": " + ScopedAnswer(run)
	}
	return ending, strings.TrimSpace(note)
}
