package play

// This file reads and plays the steps that a story has in words, such as "s1 crashes".

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

const (
	anyNode      = "{node}"
	otherNode    = "{other}"
	crashes      = "crashes"
	restartsVerb = "restarts"
	votesYes     = "votes yes"
	votesNo      = "votes no"
)

var (
	statement = rowtext.Pattern(`(?i)^(?:the )?([\pL\pN_]+) (times out|crashes|restarts|recovers)[.,;]?$`)
	command   = rowtext.Pattern(`(?i)^(time ?out|crash|restart) (?:the )?([\pL\pN_]+)[.,;]?$`)
	// decision accepts only the names of nodes, because stored stories may have "everyone votes yes" as a remark.
	decision = rowtext.Pattern(`(?i)^(?:(\pL+\d+) (votes yes|votes no)|(TM) (commits|aborts))[.,;]?$`)
	// act replaces decision in the method asking.Textbook.
	act = rowtext.Pattern(`(?i)^(?:the )?([\pL\pN_]+) ` +
		`(votes yes|votes no|commits|aborts|pre-?commits|sends pre-?commit|takes over)[.,;]?$`)
	// election accepts only short names, so that "Nobody becomes leader" can still be a title.
	election = rowtext.Pattern(`(?i)^(\pL+\d+|\pL) (?:votes for (\pL+\d+|\pL|itself)|` +
		`(becomes (?:the )?leader|is elected(?: leader)?|wins the election)|appends an entry)[.,;]?$`)
	// stepLike matches more than can be read, such as "Participant 1 votes commit".
	stepLike = rowtext.Pattern(`(?i)^(?:the )?(?:[\pL\pN_]+ ){1,2}(?:times out|crashes|restarts|recovers|commits|aborts|` +
		`votes? (?:to |for )?[\pL\pN_]+|(?:sends )?pre-?commits?|takes over)[.,;]?$`)
	verbs = map[string]string{
		"timeout": "times out", "time out": "times out", "crash": crashes, "restart": "restarts", "recovers": "restarts",
		"pre-commits": "precommits", "sends precommit": "precommits", "sends pre-commit": "precommits",
	}
	placeholders = strings.NewReplacer(anyNode, "NODE", otherNode, "NODE")
	// shortName matches the names that are not words, so that "Leader crashes" can still be a title.
	shortName = rowtext.Pattern(`^(\pL+\d+|\pL|(?i:TM))$`)
)

// phrase returns the subject and the verb of a line such as "s1 crashes" or "crash s1". Both are empty for other lines.
func phrase(line string, textbook bool) (subject, verb string) {
	line = strings.Join(strings.Fields(line), " ")
	if m := statement().FindStringSubmatch(line); m != nil {
		verb = strings.ToLower(m[2])
		return m[1], cmp.Or(verbs[verb], verb)
	}
	if m := act().FindStringSubmatch(line); m != nil && textbook {
		verb = strings.ToLower(m[2])
		return m[1], cmp.Or(verbs[verb], verb)
	}
	switch m := election().FindStringSubmatch(line); {
	case m == nil || !textbook:
	case m[2] != "":
		return m[1], "votes for " + otherNode
	case m[3] != "":
		return m[1], "becomes leader"
	default:
		return m[1], "appends an entry"
	}
	if m := decision().FindStringSubmatch(line); m != nil {
		return m[1] + m[3], strings.ToLower(m[2] + m[4])
	}
	if m := command().FindStringSubmatch(line); m != nil {
		return m[2], verbs[strings.ToLower(m[1])]
	}
	return "", ""
}

// phraseCue returns the cue for a step in words. It has no verb if the line is anything else.
func (p *player) phraseCue(line rowtext.Line) cue {
	subject, verb := phrase(line.Whole, p.textbook)
	if verb == "" {
		return cue{}
	}
	c := cue{line: line, verb: verb, nodes: []string{p.aliased(subject)}}
	if words := nameOrWord().FindAllString(line.Whole, -1); strings.HasSuffix(verb, otherNode) {
		other := words[len(words)-1]
		if strings.EqualFold(other, "itself") {
			other = subject
		}
		c.nodes = append(c.nodes, other)
	}
	return c
}

// isPlainPhrase reports whether a line is a step in words wherever it stands.
func isPlainPhrase(line string, textbook bool) bool {
	subject, _ := phrase(line, textbook)
	return shortName().MatchString(subject)
}

// promotePhrases makes a remark such as "the coordinator crashes" a line of the run, unless it is the title.
func promotePhrases(sheet *rowtext.Sheet, textbook bool) {
	isStep := func(l rowtext.Line) bool {
		_, verb := phrase(l.Whole, textbook)
		return verb != "" && l.Text == l.Whole && !l.IsTitle && !l.Comment // a part of a line has no Text
	}
	sheet.Lines = append(sheet.Lines, filter(sheet.Remarks, isStep)...)
	sheet.Remarks = slices.DeleteFunc(sheet.Remarks, isStep)
	sorting.StableFunc(sheet.Lines, func(a, b rowtext.Line) int { return a.Number - b.Number })
}

// checkRemarks rejects a title or a remark that has the form of a step, since skipping it may replay another story.
func checkRemarks(sheet *rowtext.Sheet, example string) error {
	for _, l := range sheet.Remarks {
		if text := strings.Join(strings.Fields(l.Whole), " "); !l.Comment && stepLike().MatchString(text) {
			return l.Errorf("%.50q may be a title or a step; begin a title or a remark with #, and write a step "+
				"as in %s", text, example)
		}
	}
	return nil
}

// resolvePhrases gives each cue in words the step that the model declares for it. It needs the names of the nodes.
func (p *player) resolvePhrases() error {
	for k := range p.cues {
		c := &p.cues[k]
		if c.verb == "" {
			continue
		}
		if err := p.resolve(c); err != nil {
			return err
		}
		c.after = p.presupposed(*c, p.phrases(p.script.ToModel(c.nodes[0]), c.verb)[0])
	}
	return nil
}

func (p *player) resolve(c *cue) error {
	node, other := p.script.ToModel(c.nodes[0]), c.nodes[len(c.nodes)-1]
	phrases := p.phrases(node, c.verb)
	if len(phrases) == 0 {
		words := c.nodes[0] + " " + strings.ReplaceAll(c.verb, otherNode, other)
		return c.line.Errorf("model %s has no step for %q; %s", p.stage.model.Name, words, p.stepForms())
	}
	declared := phrases[0]
	for _, further := range phrases[1:] {
		c.alternatives = append(c.alternatives, strings.ReplaceAll(further.Step, anyNode, node))
	}
	label := strings.NewReplacer(anyNode, c.nodes[0], otherNode, other).Replace(declared.Step)
	c.action, _, _ = strings.Cut(label, "(")
	c.arguments, c.otherwise = label[len(c.action):], strings.ReplaceAll(declared.Otherwise, anyNode, node)
	if declared.Message != "" && p.declared.Done != nil {
		c.message = strings.Fields(declared.Message)
	}
	if label != "" && !slices.Contains(p.stage.actions(), c.action) {
		return p.unknownStep(c.line, c.action, label)
	}
	return nil
}

// answer plays a phrase such as "s2 votes for s1": the request of the second node arrives, and the first grants it.
func (p *player) answer(r run, c cue) ([]run, error) {
	node, asker := p.script.ToModel(c.nodes[0]), p.script.ToModel(c.nodes[len(c.nodes)-1])
	isGranted := func(r run) bool { return p.declared.Done(r.at().state(), c.action, []string{node, asker}) }
	refused := func(why string) error {
		words := node + " " + strings.ReplaceAll(c.verb, otherNode, asker)
		return &impossibleError{why: fmt.Sprintf("%q cannot happen: %s", words, why), obstacle: why}
	}
	requests, link := p.selected(r, asker, node, c.message), spec.Envelope{From: asker, To: node}
	isWaiting := len(requests) > 0 && !slices.Contains(r.arrived, requests[0].message)
	switch {
	case r.looksDown(node):
		return nil, hasCrashed(node)
	case !isWaiting && isGranted(r): // an arrow has already said so
		return []run{r}, nil
	case len(requests) == 0:
		return nil, refused(asker + " has not asked for that")
	case r.cut.Blocks(link):
		return nil, &impossibleError{why: r.cut.Obstacle(link)}
	}
	after, err := p.handle(r.receive(requests[0].message), requests[0].message)
	if err == nil && !isGranted(after[0]) {
		at := after[0].at()
		return nil, refused(cmp.Or(p.obstacle(at, c.action, p.labels(c)[0]), at.step().Sentence))
	}
	return after, err
}

// phrases returns those that the model declares for a node and a verb, or else for any node.
func (p *player) phrases(node, verb string) []catalog.Phrase {
	about := func(subject string) []catalog.Phrase {
		return filter(p.declared.Phrases, func(declared catalog.Phrase) bool { return declared.Text == subject+" "+verb })
	}
	if own := about(node); len(own) > 0 {
		return own
	}
	return about(anyNode)
}

// stepForms says how a step can be written.
func (p *player) stepForms() string {
	return "expected " + p.phraseForms() + "an arrow such as a -> b c, or ACTION(ARGUMENTS) with one of " +
		strings.Join(p.stage.actions(), ", ")
}

func (p *player) phraseForms() (text string) {
	for _, declared := range p.declared.Phrases {
		if form := fmt.Sprintf("%q, ", placeholders.Replace(declared.Text)); !strings.Contains(text, form) {
			text += form
		}
	}
	return text
}

// advised replaces the error about a remark that begins with a node, such as "A adds milk", since that is probably
// meant as a step. It returns any other error as it is.
func (p *player) advised(sheet *rowtext.Sheet, err error) error {
	rejected, ok := errors.AsType[*rowtext.LineError](err)
	if !ok {
		return err
	}
	nodes, _ := p.names()
	first := p.stage.initial[0].(*position).next()
	for _, l := range sheet.Remarks {
		if l.Number != rejected.Number || l.Comment || rowtext.Find(nodes, nameOrWord().FindString(l.Whole)) < 0 {
			continue
		}
		text := strings.TrimSpace(l.Whole)
		if _, verb := phrase(text, p.textbook); verb != "" && l.IsTitle {
			return l.Errorf("%.50q may be a title or a step; begin a title with #, or use names such as A or s1", text)
		}
		if len(first) > 0 {
			return l.Errorf("cannot read %.50q: expected %sa step such as %s, or an arrow such as a -> b c; %s",
				text, p.phraseForms(), p.stage.machine.WithoutChoice(first[0].Label()), rowtext.Advice)
		}
	}
	return err
}

// outage is a node that is down, in a model that crashes and restarts a node in one step. The story takes that step at
// the crash, and then keeps the node from acting until it says that the node restarts.
type outage struct{ node, label string }

func (r run) downNodes() (nodes []string) {
	for _, o := range r.down {
		nodes = append(nodes, o.node)
	}
	return nodes
}

func (r run) isDown(node string) bool { return slices.Contains(r.downNodes(), node) }

// keepDown turns the last step of a run into a crash, if that step also restarts its node.
func (r run) keepDown() run {
	step := r.at().step()
	if step.Event != spec.Restart || step.Node == "" {
		return r
	}
	r.down = append(slices.Clip(r.down), outage{step.Node, step.Label})
	crash := story.Event{
		After: r.at(), Kind: spec.Crash, Sentence: step.Node + " crashes, and keeps only what is on its disk",
	}
	r.way = r.way[:len(r.way)-1]
	return r.record(crash)
}

func hasCrashed(node string) error {
	return &impossibleError{why: node + " has crashed, and takes no step until it restarts"}
}

// looksDown reports whether the story or the model's picture has a node as down.
func (r run) looksDown(node string) bool {
	isDown := func(row picture.Row) bool { return row.Name == node && row.Down }
	return r.isDown(node) || slices.ContainsFunc(r.at().Picture().Rows, isDown)
}

// restart ends the k-th outage. The model has taken the step at the crash.
func (r run) restart(k int) run {
	node := r.down[k].node
	r.down = slices.Delete(slices.Clone(r.down), k, k+1)
	return r.record(story.Event{After: r.at(), Idle: node, Kind: spec.Recover, Sentence: node + " restarts"})
}

// Down returns the nodes that the story keeps down at its end, although the model's state does not say so. They have
// the model's names.
func (a *Account) Down() []string {
	way := a.Outcome.Ways[0]
	return way[len(way)-1].Down
}

// MarkDown returns a step whose picture shows some nodes as down.
func MarkDown(step explorer.Step, nodes []string) explorer.Step {
	if step.Picture == nil || nodes == nil {
		return step
	}
	step.Picture = new(*step.Picture)
	step.Picture.Rows = slices.Clone(step.Picture.Rows)
	for k, row := range step.Picture.Rows {
		step.Picture.Rows[k].Down = row.Down || slices.Contains(nodes, row.Name)
	}
	return step
}

// checkRemarks is the function of that name for a story of arrows, whose phrases must have been promoted.
func (p *player) checkRemarks(sheet *rowtext.Sheet) error {
	if !p.textbook || p.declared.Phrases == nil {
		return nil
	}
	return checkRemarks(sheet, p.phraseForms()+"where NODE is a short name such as "+p.stage.nodes()[0])
}
