package events

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const (
	namePattern = `[\pL\pN_][\pL\pN\pM_.'^-]{0,23}`
	sendVerbs   = `send|sends|snd|broadcast|bcast|multicast`
	recvVerbs   = `recv|receive|receives|rcv`
)

var (
	plainEvent = rowtext.Pattern(`^` + namePattern + `$`)
	bareVerb   = regexp.MustCompile(`(?i)^(` + sendVerbs + `|` + recvVerbs + `)([_.-].*|m\d*)?$`)
	filler     = rowtext.Pattern(`(?i)^(null|nil|none|empty|_+)\.?$`)
	checkpoint = rowtext.Pattern(`^\[\s*(` + namePattern + `)\s*\]$`)
	// transfer has the groups: a verb that sends, one that receives, and the message.
	transfer = rowtext.Pattern(`(?i)^(?:(s|` + sendVerbs + `)|(r|` + recvVerbs + `))\(\s*(` + namePattern + `)\s*\)$`)
	setting  = regexp.MustCompile(`^\s*(\pL+)\s*=(.*)$`)
	value    = regexp.MustCompile(`[^\s,;{}]+`)
)

// reader builds a diagram.
type reader struct {
	sheet               *rowtext.Sheet
	d                   Diagram
	conventions         []string // by which messages were found
	sends, receipts     []end    // are resolved once all rows are known
	checkpoints, arrows int
}

// end is an event that sends or receives, with its argument.
type end struct {
	event   int
	message string
}

// Read reads a diagram, which may have the named settings.
func Read(text string, settings ...string) (*Diagram, error) {
	sheet, err := rowtext.Read(text, notation(text, settings))
	if err != nil {
		return nil, err
	}
	sheet.Lines = regrouped(sheet.Lines)
	if _, err := sheet.Rows(); err != nil {
		return nil, err
	}
	r := &reader{sheet: sheet, d: Diagram{Title: sheet.Title, Revised: sheet.HasProse()}}
	var arrows []rowtext.Line
	for _, l := range sheet.Lines {
		switch {
		case l.Kind == rowtext.Row && slices.Contains(settings, strings.ToLower(l.Name)):
			err = l.Errorf(`%s is a setting, not a process: expected "=" instead of ":"`, l.Name)
		case r.isProcess(l):
			err = cmp.Or(checkPhrases(l), r.row(l))
		case slices.ContainsFunc(l.Words, rowtext.Word.IsArrow):
			arrows = append(arrows, l)
		default:
			err = r.setting(l, settings)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := r.connect(arrows); err != nil {
		return nil, err
	}
	if len(r.d.Events) == 0 {
		return nil, sheet.Lines[0].Errorf(`the diagram has no events: expected rows such as %q`, example)
	}
	for _, p := range r.d.Processes {
		if err := r.checkPeers(p); err != nil {
			return nil, err
		}
	}
	names := r.d.ProcessNames()
	if err := cmp.Or(sheet.Forbid(r.describesMessage), sheet.Covers(names, len(names), "give each a row")); err != nil {
		return nil, err
	}
	r.d.Reading = sheet.Reading(append([]string{
		rowtext.Listed(names, "process", "processes"),
		rowtext.Count(len(r.d.Events), "event"), rowtext.Count(len(r.d.Messages), "message"),
	}, r.conventions...)...)
	r.d.Ignored = sheet.Ignored()
	return &r.d, nil
}

func (r *reader) setting(l rowtext.Line, known []string) error {
	m := setting.FindStringSubmatch(l.Text)
	if m == nil || len(known) == 0 {
		return r.sheet.Unreadable(l)
	}
	name := strings.ToLower(m[1])
	if !slices.Contains(known, name) {
		return l.Errorf("unknown setting %.40q: expected one of %s", m[1], strings.Join(known, ", "))
	}
	r.d.Settings = append(r.d.Settings, Setting{Line: l, Name: name, Values: value.FindAllString(m[2], -1)})
	return nil
}

func (r *reader) row(l rowtext.Line) error {
	if len(r.d.Processes) == MaxProcesses {
		return l.Errorf("too many processes: expected at most %d", MaxProcesses)
	}
	if !plainEvent().MatchString(strings.ReplaceAll(l.Name, " ", "")) {
		return l.Errorf("%.40q cannot be a process: expected a short name, such as P1", l.Name)
	}
	p := Process{Name: l.Name, Line: l}
	for _, word := range eventsIn(l.Text) {
		if m := checkpoint().FindStringSubmatch(word); m != nil {
			if r.checkpoints++; r.checkpoints > MaxCheckpoints {
				return l.Errorf("too many checkpoints: expected at most %d", MaxCheckpoints)
			}
			if slices.ContainsFunc(p.Checkpoints, func(c Checkpoint) bool { return c.Name == m[1] }) {
				return l.Errorf("two checkpoints are named %s: give each its own name", m[1])
			}
			p.Checkpoints = append(p.Checkpoints, Checkpoint{Name: m[1], After: len(p.Events)})
		} else if err := r.event(&p, word); err != nil {
			return err
		}
	}
	r.d.Processes = append(r.d.Processes, p)
	return nil
}

func (r *reader) event(p *Process, word string) error {
	event := len(r.d.Events)
	if event == MaxEvents {
		return p.Line.Errorf("too many events: expected at most %d", MaxEvents)
	}
	name, m := partsOf(word)
	label := strings.Join(strings.Fields(name), "")
	p.Events = append(p.Events, event)
	r.d.Events = append(r.d.Events,
		Event{Label: label, Name: label, Process: len(r.d.Processes), Position: len(p.Events) - 1})
	switch {
	case transfer().MatchString(name): // several rows may have it
	case !plainEvent().MatchString(name), bareVerb.MatchString(name):
		return p.Line.Errorf(`cannot read %.40q: expected events as in "%s [checkpoint]"`, p.Line.Typed(word), example)
	case filler().MatchString(name):
		return p.Line.Errorf("%q may be an event or only fill the row: remove it, or give the event another name", name)
	case r.isShared(event):
		return p.Line.Errorf("two events are named %s: give each its own name", name)
	}
	if m != nil && m[2] != "" {
		r.receipts = append(r.receipts, end{event, m[3]})
	} else if m != nil {
		r.sends = append(r.sends, end{event, m[3]})
	}
	return nil
}

// isShared reports whether another event has the same label.
func (r *reader) isShared(event int) bool {
	same := func(e Event) bool { return e.Label == r.d.Events[event].Label }
	return slices.ContainsFunc(r.d.Events[:event], same) || slices.ContainsFunc(r.d.Events[event+1:], same)
}

func (r *reader) messageNames() (names []string) {
	for _, m := range r.d.Messages {
		names = append(names, m.Name)
	}
	return names
}

func (r *reader) send(l rowtext.Line, m Message) error {
	if slices.Contains(r.messageNames(), m.Name) {
		return l.Errorf("%s is sent twice: give each message its own name", m.Name)
	}
	e := &r.d.Events[m.From]
	e.Sends = append(e.Sends, len(r.d.Messages))
	r.d.Messages = append(r.d.Messages, m)
	return nil
}

func (r *reader) receive(l rowtext.Line, message, event int) error {
	m, e := &r.d.Messages[message], &r.d.Events[event]
	if slices.Contains(m.To, event) {
		return nil
	}
	if slices.ContainsFunc(m.To, func(other int) bool { return r.d.Events[other].Process == e.Process }) {
		return l.Errorf("%s receives %s twice: expected once", r.d.Processes[e.Process].Name, m.Name)
	}
	if r.arrows++; r.arrows > maxArrows {
		return l.Errorf("too many arrows: expected at most %d", maxArrows)
	}
	m.To = append(m.To, event)
	e.Receives = append(e.Receives, message)
	return nil
}

// connect adds the messages' destinations, from the rows and from the lines that have arrows.
func (r *reader) connect(arrows []rowtext.Line) error {
	for _, one := range slices.Concat(r.sends, r.receipts) {
		r.qualify(one.event)
	}
	if r.namesPeers() {
		if err := r.pairByChannel(); err != nil {
			return err
		}
	}
	for _, sent := range r.sends {
		named := !transfer().MatchString(r.d.Events[sent.event].Label)
		if err := r.send(r.lineOf(sent.event), Message{Name: sent.message, Named: named, From: sent.event}); err != nil {
			return err
		}
	}
	for _, got := range r.receipts {
		p := r.d.Processes[r.d.Events[got.event].Process]
		message := rowtext.Find(r.messageNames(), got.message)
		if message < 0 {
			return p.Line.Errorf("%s is received, but no row has send(%[1]s)", got.message)
		}
		if err := r.receive(p.Line, message, got.event); err != nil {
			return err
		}
	}
	for _, l := range arrows {
		if err := r.arrowLine(l); err != nil {
			return err
		}
	}
	return r.pairByNumber()
}

func (r *reader) lineOf(event int) rowtext.Line { return r.d.Processes[r.d.Events[event].Process].Line }

// qualify gives an event a name of its own, if others have its label.
func (r *reader) qualify(event int) {
	if !r.isShared(event) {
		return
	}
	e := &r.d.Events[event]
	e.Name = strings.ReplaceAll(r.d.Processes[e.Process].Name, " ", "") + "." + e.Label
	for _, earlier := range r.d.Events[event-e.Position : event] {
		if earlier.Label == e.Label {
			e.Name += "'"
		}
	}
}

// arrowLine reads "a -> b", "m1: a -> b" or "Messages: a -> b, c -> d".
func (r *reader) arrowLine(l rowtext.Line) error {
	if l.Kind == rowtext.Arrow {
		return r.arrow(l)
	}
	all, err := l.Arrows()
	for _, one := range all {
		if listName().MatchString(l.Name) || len(all) > 1 {
			one.Name = ""
		}
		err = cmp.Or(err, r.arrow(one))
	}
	return err
}

func (r *reader) arrow(l rowtext.Line) error {
	if len(l.From) > 1 {
		return l.Errorf(`expected one event before the arrow, as in "a -> d": a message has one sender`)
	}
	from, err := r.d.Find(l, l.From[0].Text)
	if err != nil {
		return err
	}
	sender := &r.d.Events[from]
	if l.Name != "" || sender.Sends == nil {
		if err := r.send(l, Message{Name: cmp.Or(l.Name, sender.Name), Named: l.Name != "", From: from}); err != nil {
			return err
		}
	}
	for _, w := range l.To {
		to, err := r.d.Find(l, w.Text)
		if err != nil {
			return err
		}
		if err := r.receive(l, sender.Sends[len(sender.Sends)-1], to); err != nil {
			return err
		}
	}
	return nil
}
