package play

// This file reads stories of steps and arrows, such as "Timeout(s2)" and "s2 -> s1 s5".

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
)

// cue is a step, the delivery of one message, or a change of the network.
type cue struct {
	index             int // among all cues
	line              rowtext.Line
	action, arguments string   // of a step; the latter with brackets
	nodes             []string // the sender and the receiver, or the nodes among the arguments
	selectors         []string // words that choose among messages
	cut               *partition.Partition
	verb, otherwise   string   // of a step in words; see catalog.Phrase
	alternatives      []string // the labels of further steps for the same words
	message           []string // the selectors of the arrow that a step in words stands for, or nil
	after             []cue    // see catalog.Phrase
	byRole            bool     // whether an arrow calls a node by its role, such as "coordinator"
}

func (c cue) isStep() bool  { return c.action != "" || c.verb != "" }
func (c cue) isArrow() bool { return !c.isStep() && c.cut == nil }
func (c cue) isFault() bool { return c.cut != nil || c.verb == crashes }

var (
	// stepForm matches a step with its arguments, but not "message(s)".
	stepForm = rowtext.Pattern(`\pL\pL\w*\(([^s]|s[^)]|$)`)
	// stepInWords matches what a remark says has happened.
	stepInWords = rowtext.Pattern(`(?i)\b(crash|restart|reboot|recover|times? ?out|timed out|sends|receives|append)`)
	nameOrWord  = rowtext.Pattern(`[\pL\pN_]+`)
)

func arrowNotation(actions []string, textbook bool) rowtext.Notation {
	return rowtext.Notation{
		Example: "s1 -> s2 s3",
		Holds: func(text string) bool {
			isAction := rowtext.Find(actions, nameOrWord().FindString(text)) >= 0
			return isAction || rowtext.HasArrow(text) || stepForm().MatchString(text) || isPlainPhrase(text, textbook)
		},
		Begins:  func(string) bool { return false },
		Directs: partition.IsChange,
	}
}

// readArrows reads a story that begins in a situation, or in an initial state if that is nil.
func readArrows(
	q asking.Question, s *stage, declared catalog.Stories, start *catalog.Situation,
) (*rowtext.Sheet, *story.Script, error) {
	changes := partition.Changes(q)
	p := &player{stage: s, declared: declared, changes: changes, textbook: isTextbook(q)}
	p.literal, p.continues = q.Method >= asking.Literal, !q.Replays()
	sheet, err := rowtext.Read(q.Story, arrowNotation(p.knownActions(), p.textbook))
	if err != nil {
		return nil, nil, err
	}
	promotePhrases(sheet, p.textbook)
	if err := cmp.Or(partition.Check(changes, sheet), p.checkRemarks(sheet)); err != nil {
		return nil, nil, err
	}
	p.resolveRolesInChanges()
	for k, line := range sheet.Lines {
		if err := sheet.Continues(sheet.Lines[max(0, k-1)], line); err != nil {
			return nil, nil, p.advised(sheet, err)
		}
		if err := p.read(line); err != nil {
			return nil, nil, err
		}
	}
	user, model := p.names()
	if start != nil { // it has already named the nodes
		user = slices.Clone(model)
		copy(user, start.Names)
	}
	if err := p.checkNames(sheet, user); err != nil {
		return nil, nil, err
	}
	if err := p.nameValues(user, q); err != nil {
		return nil, nil, err
	}
	p.script = &story.Script{
		ToModel: story.Renamer(user, model), ToUser: story.Renamer(model, user), Play: p.play, Nodes: user,
	}
	if err := p.resolvePhrases(); err != nil {
		return nil, nil, err
	}
	p.script.Reading = p.reading(sheet, user)
	p.script.Paraphrased = s.model.Network == nil && !slices.EqualFunc(user, model, strings.EqualFold) ||
		slices.ContainsFunc(p.cues, func(c cue) bool { return c.verb != "" || c.byRole })
	return sheet, p.script, p.insertChanges()
}

// knownActions returns the actions of the model, and then those that it has at other constants.
func (p *player) knownActions() []string {
	actions := p.stage.actions()
	for _, action := range slices.Sorted(maps.Keys(p.declared.Needs)) {
		if !slices.Contains(actions, action) {
			actions = append(actions, action)
		}
	}
	return actions
}

// unknownStep is the error for a step whose action the model lacks at these constants.
func (p *player) unknownStep(line rowtext.Line, action, text string) error {
	if constant := p.declared.Needs[action]; constant != "" {
		return &roomError{error: line.Errorf("%s needs --%s", action, constant), constant: constant}
	}
	return line.Errorf("unknown step %q; %s; begin a title or a remark with #", text, p.stepForms())
}

// checkNames rejects a node that the model lacks, and a remark such as "A goes down": skipping that would replay
// another story.
func (p *player) checkNames(sheet *rowtext.Sheet, nodes []string) error {
	if p.declared.Values != nil { // the other names are those of values
		nodes = nodes[:p.stage.model.Domains[0].Size]
	}
	for _, c := range p.cues {
		for _, name := range c.nodes {
			if p.namesParticipants() && !p.isIdentified(name, nodes) {
				return c.line.Errorf("cannot tell who %s is; call the coordinator TM, and the participants r1, r2 and so "+
					"on, or begin a remark with #", name)
			}
			if rowtext.Find(nodes, name) < 0 {
				err := c.line.Errorf("no node %s at these constants; expected one of %s", name, strings.Join(nodes, ", "))
				return &roomError{error: err, nodes: true}
			}
		}
	}
	isNode := func(word string) bool { return rowtext.Find(nodes, word) >= 0 }
	if err := sheet.Forbid(func(l rowtext.Line) bool {
		words := nameOrWord().FindAllString(l.Whole, -1)
		follows := len(sheet.Lines) > 0 && l.Number > sheet.Lines[0].Number
		acts := stepInWords().MatchString(l.Whole) && (follows || slices.ContainsFunc(words, isNode))
		mistyped := follows && len(words) == 1 && !strings.Contains(l.Whole, ":")
		return !strings.HasSuffix(l.Whole, "?") && len(words) > 0 && (isNode(words[0]) || acts || mistyped)
	}); err != nil || len(nodes) == 0 {
		return p.advised(sheet, err)
	}
	if err := sheet.Covers(nodes, len(nodes), "raise their number"); err != nil && p.stage.model.Network != nil {
		return &roomError{error: err, nodes: true}
	}
	return nil
}

func (p *player) reading(sheet *rowtext.Sheet, nodes []string) string {
	var parts []string
	if p.stage.model.Network != nil {
		parts = append(parts, rowtext.Listed(nodes, "node", "nodes"))
	}
	messages := len(filter(p.cues, cue.isArrow))
	if events := len(p.cues) - messages + len(p.changes); events > 0 {
		parts = append(parts, rowtext.Count(events, "event"))
	}
	if messages > 0 {
		parts = append(parts, rowtext.Count(messages, "message"))
	}
	return sheet.Reading(text.Series(parts, "and"))
}

func texts(words []rowtext.Word) (all []string) {
	for _, w := range words {
		if w.Text != "and" {
			all = append(all, w.Text)
		}
	}
	return all
}

func (p *player) read(line rowtext.Line) error {
	if line.Kind == rowtext.Row {
		return line.Errorf("model %s reads no rows; expected a step, or an arrow such as a -> b c", p.stage.model.Name)
	}
	if line.Kind == rowtext.Other && slices.ContainsFunc(line.Words, rowtext.Word.IsArrow) {
		_, err := line.Arrows()
		return err
	}
	if c := p.phraseCue(line); c.verb != "" {
		return p.add(c)
	}
	line.Words, line.To = withoutFullStop(line.Words), withoutFullStop(line.To)
	if line.Kind == rowtext.Other {
		return p.readSteps(line)
	}
	left := strings.Join(texts(line.From), " ")
	right, selectors, _ := strings.Cut(strings.Join(texts(line.To), " "), ":")
	senders, receivers := strings.Fields(rowtext.Expand(left)), strings.Fields(rowtext.Expand(right))
	if len(senders) == 0 || len(receivers) == 0 {
		return line.Errorf("expected a name on each side of the arrow")
	}
	for _, from := range senders {
		for _, to := range receivers {
			if !nodeName.MatchString(from) || !nodeName.MatchString(to) {
				return line.Errorf("%s -> %s: expected names of nodes; a message follows a colon", from, to)
			}
			c := cue{line: line, nodes: []string{p.arrowEnd(from), p.arrowEnd(to)}, selectors: strings.Fields(selectors)}
			c.byRole = !slices.Equal(c.nodes, []string{from, to})
			if err := p.add(c); err != nil {
				return err
			}
		}
	}
	return nil
}

// withoutFullStop removes the full stop with which some words end. An ellipsis stays, since it stands for something.
func withoutFullStop(words []rowtext.Word) []rowtext.Word {
	last := len(words) - 1
	if last < 0 || !strings.HasSuffix(words[last].Text, ".") || strings.HasSuffix(words[last].Text, "..") {
		return words
	}
	words = slices.Clone(words)
	if words[last].Text = strings.TrimSuffix(words[last].Text, "."); words[last].Text == "" {
		return words[:last]
	}
	return words
}

func (p *player) add(c cue) error {
	if len(p.cues) == story.MaxEvents {
		return c.line.Errorf("the story is too long: expected at most %d messages and steps", story.MaxEvents)
	}
	c.index = len(p.cues)
	p.cues = append(p.cues, c)
	return nil
}

func (p *player) readSteps(line rowtext.Line) error {
	m, actions := p.stage.model, p.stage.actions()
	for _, text := range texts(line.Words) {
		name, _, _ := strings.Cut(text, "(")
		k := rowtext.Find(actions, name)
		if k < 0 {
			known := p.knownActions()
			if k = rowtext.Find(known, name); k >= 0 {
				name = known[k]
			}
			return p.unknownStep(line, name, text)
		}
		c := cue{line: line, action: actions[k], arguments: strings.Join(strings.Fields(text[len(name):]), " ")}
		if _, err := typedstep.Parse(c.action + c.arguments); err != nil {
			return line.Errorf("%v", err)
		}
		types := m.Actions[k].Types()
		for i, argument := range strings.Split(strings.Trim(c.arguments, "()"), ",") {
			argument = strings.TrimSpace(argument)
			if i < len(types) && p.isNodeType(types[i]) && nodeName.MatchString(argument) {
				c.nodes = append(c.nodes, argument)
			}
		}
		if err := p.add(c); err != nil {
			return err
		}
	}
	return nil
}
