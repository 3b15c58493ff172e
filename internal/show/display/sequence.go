package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"github.com/mcheck/mcheck/behaviour"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/traffic"
)

// sequence is a counterexample as a sequence diagram, of which Graphviz makes the layout. A
// lane is a node. A message leaves the lane of its sender right below the step that sends it,
// goes down between two lanes, where no step is written, and arrives from the side at each step
// that receives it. So no arrow runs over text, and none seems to begin where it passes by.
type sequence struct {
	*Printer
	trace    []explorer.Step
	lanes    []string
	sent     []*behaviour.Message
	messages []*sent  // those that are received
	heads    []string // of the steps; their numbers if it is nil
	wrong    int      // the step that the correct protocol does not take, or -1
	reached  bool     // the last state shows what was asked for, and violates nothing
	end      string   // what it shows or violates
	loop     int      // the row of the state that the last row returns to, or -1
	levels   []level
}

// level is a rank of the drawing: a step, or the messages that it has sent.
type level struct {
	row   int
	sends bool
}

// sent is a message that is received, and its way between two lanes.
type sent struct {
	*behaviour.Message
	from, to int // lanes
	gap      int // the lane to the left of its way
	track    int // which way it takes there
}

// SequenceDOT writes a counterexample as a Graphviz drawing with a lane for each node and an
// arrow for each message that is received.
func SequenceDOT(w io.Writer, run Run, v *explorer.Behaviour) error {
	s := &sequence{Printer: NewPrinter(w), trace: v.Trace, reached: v.Kind == explorer.Reached, wrong: -1, loop: -1}
	_, s.end = ending(v)
	s.end += ": " + v.Message
	if l := v.Lasso; l != nil {
		s.end += "; " + Repeats(v)
		if l.Back != nil {
			s.trace, s.loop = append(slices.Clone(v.Trace), *l.Back), l.Loop
		}
	}
	if d := run.Divergences[v]; d != nil {
		s.wrong = d.At
	}
	return s.draw()
}

// Excerpt is the end of a validated log, prepared for drawing.
type Excerpt struct {
	Behaviour *explorer.Behaviour
	Numbers   []string // the line of each step
	Ending    string
	Rename    func(string) string // replaces the model's names of nodes by the log's
}

// Excerpt returns the last steps that explain the log, and the rejected step if there is one.
func (f Followed) Excerpt() (Excerpt, error) {
	trace, lines, err := f.Last(drawn)
	if err != nil {
		return Excerpt{}, err
	}
	e := Excerpt{Behaviour: &explorer.Behaviour{Kind: explorer.Reached, Trace: trace}, Ending: "all lines are valid"}
	switch {
	case f.Undecided != "":
		e.Ending = "not decided: " + f.Undecided
	case f.Refusal != nil:
		e.Behaviour, e.Ending = &explorer.Behaviour{Trace: trace}, "invalid step: "+shortened(f.Refusal.Why, 6*operationText)
	}
	for _, l := range lines {
		number := "not logged"
		if l != nil {
			number = fmt.Sprintf("line %d", l.Number)
		}
		e.Numbers = append(e.Numbers, number)
	}
	e.Rename = func(text string) string {
		return node.ReplaceAllStringFunc(text, func(name string) string {
			return shortened(f.Names.Text(name), operationText)
		})
	}
	return e, nil
}

// DOT writes the excerpt as a sequence diagram.
func (e Excerpt) DOT(w io.Writer) error {
	var b strings.Builder
	s := &sequence{
		Printer: NewPrinter(&b), trace: e.Behaviour.Trace, heads: e.Numbers, wrong: -1, loop: -1,
		reached: e.Behaviour.Kind == explorer.Reached, end: e.Ending,
	}
	if err := s.draw(); err != nil {
		return err
	}
	rename := func(name string) string { return dotText(e.Rename(name)) }
	_, err := io.WriteString(w, node.ReplaceAllStringFunc(b.String(), rename))
	return err
}

// draw writes the drawing.
func (s *sequence) draw() error {
	var hints []string
	s.trace, hints = traffic.Infer(s.trace)
	s.lanes = behaviour.Lanes(s.trace)
	s.route()
	s.Linef("digraph sequence {")
	s.Linef("  graph [rankdir=TB, ranksep=0.12, nodesep=0.2, splines=line, outputorder=edgesfirst];")
	s.Linef("  node [fontname=%q, fontsize=10, shape=plain]; "+
		"edge [arrowhead=none, penwidth=1.5, headclip=false, tailclip=false];", font)
	if len(hints) > 0 {
		s.Linef("  graph [fontname=%q, fontsize=9, label=<%s>];", font, hintText(hints))
	}
	for k := range s.levels {
		s.level(k)
	}
	s.Linef("}")
	return s.Err
}

// hintText formats hints as the label of a graph.
func hintText(hints []string) string {
	var lines []string
	for _, hint := range hints {
		for _, line := range Lines(hint, 2*stepText) {
			lines = append(lines, dotText(line))
		}
	}
	return strings.Join(lines, "<BR/>")
}

// laneOf returns the lane of a node.
func (s *sequence) laneOf(node string) int {
	if node == "" {
		node = behaviour.Elsewhere
	}
	return slices.Index(s.lanes, node)
}

// route finds the ways of the messages: beside the lane of the receiver, on the side of the
// sender, where no other message is on its way.
func (s *sequence) route() {
	var sends []int
	s.sent = behaviour.Messages(s.trace)
	for _, m := range s.sent {
		if m.From == m.To || len(m.Received) == 0 || m.Sent == 0 {
			continue
		}
		r := &sent{Message: m, from: s.laneOf(m.From), to: s.laneOf(m.To)}
		r.gap = r.to
		if r.from < r.to {
			r.gap--
		}
		for slices.ContainsFunc(s.messages, r.meets) {
			r.track++
		}
		s.messages = append(s.messages, r)
		sends = append(sends, m.Sent)
	}
	for row := range s.trace {
		s.levels = append(s.levels, level{row: row})
		if slices.Contains(sends, row) {
			s.levels = append(s.levels, level{row, true})
		}
	}
}

// meets reports whether two messages would overlap: in the same track at the same time.
func (m *sent) meets(o *sent) bool {
	return m.gap == o.gap && m.track == o.track && m.Sent <= o.last() && o.Sent <= m.last()
}

func (m *sent) last() int { return m.Received[len(m.Received)-1] }

// passes reports whether a message is on its way at a level.
func (m *sent) passes(l level) bool {
	return !m.Unsent && (m.Sent < l.row || m.Sent == l.row && l.sends) && (l.row < m.last() || l.row == m.last() && !l.sends)
}

// level draws a step at its lane, the others going on, and what crosses from side to side.
func (s *sequence) level(k int) {
	l := s.levels[k]
	var across []string // what is there, from left to right
	for lane, name := range s.lanes {
		id := fmt.Sprintf("n%d_%d", k, lane)
		across = append(across, id)
		switch {
		case l.row == 0:
			s.Linef("  %s [group=l%d, label=<%s>];", id, lane, cell("#D9E8F5", "<B>"+dotText(name)+"</B>"))
		case !l.sends && lane == s.laneOf(s.trace[l.row].Node):
			s.Linef("  %s [group=l%d, label=<%s>];", id, lane, s.step(l.row))
		default:
			s.Linef("  %s [group=l%d, %s, color=%q];", id, lane, joint(1), laneColour)
		}
		if k > 0 {
			s.Linef("  n%d_%d -> %s [color=%q, penwidth=1, weight=1000];", k-1, lane, id, laneColour)
		}
		for _, m := range s.passing(l, lane) {
			id := fmt.Sprintf("m%d_%d", k, slices.Index(s.messages, m))
			across = append(across, id)
			s.Linef("  %s [%s, color=%q];", id, joint(1.5), messageColour)
			if before := s.levels[k-1]; m.passes(before) {
				s.Linef("  m%d_%d -> %s [color=%q, weight=1000];", k-1, slices.Index(s.messages, m), id, messageColour)
			}
		}
	}
	s.across(k, across)
}

// passing lists the messages that are on their way to the right of a lane, by track.
func (s *sequence) passing(l level, lane int) []*sent {
	var all []*sent
	for _, m := range s.messages {
		if m.gap == lane && m.passes(l) {
			all = append(all, m)
		}
	}
	sort.Slice(all, func(i, j int) bool { return all[i].track < all[j].track })
	return all
}

// across orders a level from left to right, and draws what leaves a lane or arrives there.
func (s *sequence) across(k int, nodes []string) {
	l := s.levels[k]
	looks := make([]string, len(nodes)) // of the edge to the next
	for i, m := range s.messages {
		way := slices.Index(nodes, fmt.Sprintf("m%d_%d", k, i))
		from, to := slices.Index(nodes, fmt.Sprintf("n%d_%d", k, m.from)), slices.Index(nodes, fmt.Sprintf("n%d_%d", k, m.to))
		style := ""
		switch {
		case l.sends && m.Sent == l.row && !m.Unsent:
			to = way
		case !l.sends && slices.Contains(m.Received, l.row):
			if style = "arrow"; m.Unsent {
				style = "dashed"
			} else {
				from = way
			}
		default:
			continue
		}
		for n := min(from, to); n < max(from, to); n++ {
			looks[n] = fmt.Sprintf("color=%q", messageColour)
			if style == "dashed" {
				looks[n] += ", style=dashed"
			}
		}
		if style != "" && from < to {
			looks[to-1] += ", dir=forward, arrowhead=normal, headclip=true"
		} else if style != "" {
			looks[to] += ", dir=back, arrowtail=normal, tailclip=true"
		}
	}
	if len(nodes) == 0 {
		return // no step belongs to a node
	}
	s.Linef("  { rank=same;")
	for n := range len(nodes) - 1 {
		look := looks[n]
		if look == "" {
			look = "style=invis"
		}
		s.Linef("    %s -> %s [%s];", nodes[n], nodes[n+1], look)
	}
	s.Linef("    %s; }", nodes[0])
}

// joint is a node at which lines of the width, in points, meet: it fills the gap between them.
func joint(width float64) string {
	return fmt.Sprintf("shape=box, style=filled, label=\" \", penwidth=0, fixedsize=true, width=%.3f, height=0.04", width/72)
}

const (
	laneColour    = "#808080"
	messageColour = "#0072B2"
	againColour   = "#9A5B00"
	wrongPale     = "#FFE9A8"
	reachedPale   = "#E6F4EA"
)

// stepText is how many characters a line in the box of a step may have.
const stepText = 48

// step is the box of a step: its action, the messages that it receives, the changes that are
// no messages, those that it sends in vain, and what it violates.
func (s *sequence) step(row int) string {
	step, before := &s.trace[row], &s.trace[row-1]
	colour := "#FFFFFF"
	var text []string
	add := func(with, told string) {
		for _, line := range Lines(told, stepText) {
			text = append(text, fmt.Sprintf(with, dotText(line)))
		}
	}
	title := step.Label
	if len(step.Received) == 1 && strings.Contains(step.Label, "("+step.Received[0].Text) {
		title = step.Action // the message is on the next line
	}
	title = cmp.Or(step.Sentence, title)
	head := fmt.Sprint(row)
	if s.loop >= 0 && row == len(s.trace)-1 {
		head, title = fmt.Sprint(s.loop), title+": back to state "+fmt.Sprint(s.loop)
	}
	if s.heads != nil {
		head = s.heads[row]
	}
	add("<B>%s</B>", head+"  "+title)
	if row == s.loop {
		add(inColour(againColour), "the loop starts after this step")
	}
	for _, m := range step.Received {
		add(inColour(messageColour), m.Text)
	}
	if changes := LocalChanges(before, step); len(changes) > 0 {
		add("%s", strings.ReplaceAll(SideBySide(changes, step.State), " -> ", " → "))
	}
	if to := s.lost(row); to != nil {
		add(inColour(laneColour), "never received by "+strings.Join(to, ", "))
	}
	if row == s.wrong {
		colour = wrongPale
		add("<B>"+inColour(alarm.back)+"</B>", "faulty step: the correct protocol differs here")
	}
	if row == len(s.trace)-1 {
		end := alarm
		if colour = alarmPale; s.reached {
			end, colour = reached, reachedPale
		}
		add("<B>"+inColour(end.back)+"</B>", s.end)
	}
	return cell(colour, strings.Join(text, `<BR ALIGN="LEFT"/>`)+`<BR ALIGN="LEFT"/>`)
}

// lost lists the nodes that never receive what a step sends them.
func (s *sequence) lost(row int) (to []string) {
	for _, m := range s.sent {
		if m.Sent == row && m.From != m.To && m.Lost(s.trace, s.loop) && !slices.Contains(to, m.To) {
			to = append(to, m.To)
		}
	}
	return to
}

func inColour(colour string) string { return `<FONT COLOR="` + colour + `">%s</FONT>` }

func cell(colour, text string) string {
	return fmt.Sprintf(`<TABLE BORDER="1" CELLBORDER="0" CELLPADDING="4" COLOR="#404040" BGCOLOR="%s"><TR><TD>%s</TD></TR></TABLE>`, colour, text)
}
