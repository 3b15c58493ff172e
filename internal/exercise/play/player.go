package play

// This file takes the steps of a story of arrows.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

const (
	maxWays    = 500 // that are followed at once
	maxImplied = 50  // steps in a row, in case an edit makes them endless
)

// player replays cues.
type player struct {
	stage     *stage
	declared  catalog.Stories
	cues      []cue
	changes   []partition.Change
	script    *story.Script
	textbook  bool // see asking.Textbook
	literal   bool // see asking.Literal
	continues bool // a question follows the story
}

// run is a way in which the cues so far can have gone. Runs share their slices, so none is changed in place.
type run struct {
	line     int // of the current cue
	way      story.Way
	cut      partition.Partition
	pending  []letter        // sent and not delivered, oldest first
	arrived  []spec.Envelope // delivered
	prompted []*position     // the prompt steps that the story may still name
	outdated []*position     // those that a later step of their node might have disabled
	caused   []*position     // the steps that the latest message to each node has caused
	down     []outage
	needed   conventions
	omitted  omissions
	tallied  func(spec.Envelope) string // see catalog.Stories

	beatsCrash bool   // a reply was assumed to arrive just before a crash, whether or not a line needs that
	unsaid     string // the first assumed step that has words, and that its next line did not need; and its place
}

// letter is a message, and what has sent it.
type letter struct {
	message spec.Envelope
	cause   cause
	sending *position // the step that is still needed to send it, or nil
}

// cause is why a step is taken.
type cause int

const (
	named     cause = iota // the story lists it
	delivery               // it handles a message
	implied                // it is prompt, or sends the message of an arrow
	broadcast              // it sends the message of the next arrow between two nodes in advance
	assumed                // a later line needs it
)

// impossibleError says why a cue cannot happen in a run.
type impossibleError struct {
	why       string
	obstacle  string // the part of why that is about the state, or ""
	overtakes bool   // the cue breaks the order of a FIFO link, so an earlier arrival would make it another story
}

func (e *impossibleError) Error() string { return e.why }

func (r run) at() *position { return r.way.End().(*position) }

// record returns the run after an event of the current cue.
func (r run) record(e story.Event) run {
	e.Line, e.Down = r.line, r.downNodes()
	r.way = r.way.With(e)
	return r
}

// take returns the run after a step.
func (r run) take(q *position, why cause) run {
	r = r.record(story.Event{After: q})
	sameNode := func(earlier *position) bool { return earlier.step().Node == q.step().Node }
	if why != implied {
		isPast := func(earlier *position) bool { return sameNode(earlier) && (why == named || earlier != q.before) }
		r.caused = slices.DeleteFunc(slices.Clone(r.caused), isPast)
	}
	if why == delivery || why == assumed {
		r.caused = append(r.caused, q)
	}
	if why == named || q.step().Bookkeeping { // such as a restart, or the adoption of a later term
		r.outdated = slices.Concat(r.outdated, filter(r.prompted, sameNode))
		r.prompted = slices.DeleteFunc(slices.Clone(r.prompted), sameNode)
	}
	if why != delivery {
		for _, m := range q.step().Received {
			r = r.receive(m)
		}
	}
	r.pending = filter(r.pending, func(l letter) bool { return slices.Contains(q.step().InFlight, l.message) })
	for _, m := range q.sent() {
		r.pending = append(r.pending, letter{message: m, cause: why})
	}
	return r
}

// receive returns the run in which a copy of a message has arrived.
func (r run) receive(m spec.Envelope) run {
	if k := slices.IndexFunc(r.pending, func(l letter) bool { return l.message == m }); k >= 0 {
		r.pending = slices.Delete(slices.Clone(r.pending), k, k+1)
	}
	r.arrived = append(slices.Clip(r.arrived), m)
	return r
}

func (p *player) play(initial []story.Position) (story.Outcome, error) {
	var runs []run
	for _, start := range initial {
		r := run{way: story.Way{{After: start}}, tallied: p.declared.Tallied}
		for _, m := range r.at().step().InFlight {
			r.pending = append(r.pending, letter{message: m})
		}
		runs = append(runs, r)
	}
	follow := p.follow
	if p.inWords() && p.literal {
		follow = p.followLiterally
	} else if p.inWords() {
		follow = p.assume
	}
	o := story.Outcome{Facts: map[string][]string{}}
	runs, done, err := follow(runs)
	if err != nil {
		located := p.cues[done].line.Errorf("%s", p.script.ToUser(err.Error()))
		if lack, ok := errors.AsType[*roomError](err); ok {
			return o, &roomError{error: located, nodes: lack.nodes, done: done, least: lack.least, bounds: lack.bounds}
		}
		if isSuspicious(err) {
			return o, &suspicionError{located}
		}
		if !errors.As(err, new(*impossibleError)) {
			return o, located
		}
		p.stage.doubtful = p.hintsAtSuspicion(runs[0], p.cues[done])
		if weighty := runs[0].omitted.weighty; weighty != nil { // the protocol may allow what the model does not
			return o, p.cues[done].line.Errorf("this may depend on %s, which the model leaves out; end the story there, "+
				"and the answer says what would follow", weighty[0])
		}
		o.Impossible, o.Done, runs = located.Error(), done, runs[:1]
	}
	for _, r := range runs {
		o.Ways = append(o.Ways, r.way)
	}
	o.Conventions = p.conventions(runs)
	p.noteOmissions(runs[0])
	return o, nil
}

// follow returns the runs after all cues. If one fails, it returns the runs and the number of cues before that one.
func (p *player) follow(runs []run) (_ []run, done int, err error) {
	for k, c := range p.cues {
		after, err := p.advance(runs, c)
		if err != nil {
			return runs, k, p.withMissingLines(runs, c, p.withMissingArrows(runs, c, err))
		}
		runs = after
	}
	return runs, len(p.cues), nil
}

// advance returns the runs after a cue. If there are none, the error says why.
func (p *player) advance(runs []run, c cue) (all []run, impossible error) {
	if len(runs) > maxWays {
		return nil, fmt.Errorf("the story can have gone in more than %d ways; use smaller constants", maxWays)
	}
	perform := p.deliver
	if c.message != nil {
		perform = p.answer
	} else if c.isStep() {
		perform = p.step
	} else if c.cut != nil {
		perform = split
	}
	seen := map[string]bool{}
	for _, r := range runs {
		r.line = c.line.Number
		after, err := perform(r, c)
		switch {
		case errors.Is(err, errUnlisted), errors.Is(err, errUnmatched):
			impossible = err
		case errors.As(err, new(*impossibleError)):
			impossible = cmp.Or(impossible, err)
		case err != nil:
			return nil, err
		}
		for _, next := range after {
			next = p.prompt(next)
			if constraint := next.at().place.Excluded; constraint != "" {
				return nil, &roomError{error: fmt.Errorf("the story exceeds the model's constraint %s", constraint)}
			}
			if key := fmt.Sprint(next.at().Key(), next.pending); !seen[key] {
				seen[key] = true
				all = append(all, next)
			}
		}
	}
	if all == nil {
		return nil, impossible
	}
	return all, nil
}

// prompt takes the steps that nodes take as soon as they can.
func (p *player) prompt(r run) run {
	for range maxImplied {
		due := r.at().where(p.isPrompt)
		if due = filter(due, r.allows); len(due) == 0 {
			break
		}
		r = r.take(due[0], implied)
		r.prompted = append(slices.Clip(r.prompted), due[0])
		r.needed.prompt = append(slices.Clip(r.needed.prompt), due[0].action())
	}
	return r
}

// isPrompt reports whether a node takes a step as soon as it can. In a story with arrows, a node that tallies replies
// also handles its own request at once, because no diagram draws that message.
func (p *player) isPrompt(q *position) bool {
	if slices.Contains(p.declared.Prompt, q.action()) {
		return q.moves()
	}
	if p.declared.Tallied == nil || !slices.ContainsFunc(p.cues, cue.isArrow) || len(q.step().Received) != 1 {
		return false
	}
	m := q.step().Received[0]
	return m.From == m.To && p.declared.Tallied(m) == "" && q.moves()
}

// step takes a step that the story names.
func (p *player) step(r run, c cue) ([]run, error) {
	node := ""
	if len(c.nodes) > 0 {
		node = p.script.ToModel(c.nodes[0])
	}
	if c.action == "" {
		return r.restartOutside(c, node)
	}
	label := p.labelOf(r, c)
	pattern, err := typedstep.Parse(label)
	if err != nil {
		return nil, err
	}
	matches := func(q *position) bool { return pattern.Matches(p.stage.machine.WithoutChoice(q.Label())) }
	if slices.ContainsFunc(r.prompted, matches) {
		r.prompted = slices.DeleteFunc(slices.Clone(r.prompted), matches)
		return []run{r}, nil
	}
	ends := func(o outage) bool { return pattern.Matches(o.label) && c.verb != crashes }
	if k := slices.IndexFunc(r.down, ends); k >= 0 {
		return []run{r.restart(k)}, nil
	}
	if r.isDown(node) {
		return nil, hasCrashed(node)
	}
	matching := r.at().where(matches)
	isNews := slices.ContainsFunc(matching, (*position).moves)
	if p.textbook && !isNews && c.otherwise == "" && !r.looksDown(node) && p.hasHappened(r, c) {
		return []run{r}, nil
	}
	if len(matching) > 0 {
		return p.takeNamed(r, c, matching)
	}
	if c.otherwise != "" && !r.looksDown(node) {
		idle := story.Event{After: r.at(), Idle: node, Kind: spec.Timeout, Sentence: c.otherwise}
		return []run{r.record(idle)}, nil
	}
	if c.verb == "" && slices.ContainsFunc(r.outdated, matches) {
		return nil, fmt.Errorf("%s is not enabled here; it is never delayed, and was taken earlier", label)
	}
	err = p.notEnabled(r.at(), label, pattern)
	if impossible, ok := errors.AsType[*impossibleError](err); ok && p.textbook && c.verb != "" {
		impossible.why = fmt.Sprintf(`"%s %s" cannot happen: %s`, node, c.verb, impossible.obstacle)
	}
	return nil, err
}

// labels returns the steps for which a cue may stand, in the model's names.
func (p *player) labels(c cue) []string {
	return append([]string{c.action + p.script.ToModel(c.arguments)}, c.alternatives...)
}

// matcher returns a test for the steps that a label selects.
func (p *player) matcher(label string) func(*position) bool {
	pattern, err := typedstep.Parse(label)
	return func(q *position) bool { return err == nil && pattern.Matches(p.stage.machine.WithoutChoice(q.Label())) }
}

// labelOf returns the first label of a cue whose step can change the state, or else the first of all.
func (p *player) labelOf(r run, c cue) string {
	labels := p.labels(c)
	moves := func(label string) bool { return slices.ContainsFunc(r.at().where(p.matcher(label)), (*position).moves) }
	return labels[max(0, slices.IndexFunc(labels, moves))]
}

// hasHappened reports whether a cue only names what an arrow or another step has already brought about.
func (p *player) hasHappened(r run, c cue) bool {
	return slices.ContainsFunc(p.labels(c), func(label string) bool {
		action, _, _ := strings.Cut(label, "(")
		return slices.ContainsFunc(r.caused, p.matcher(label)) ||
			p.declared.Done != nil && p.declared.Done(r.at().state(), action, argumentsOf(label))
	})
}

// takeNamed takes one of the enabled steps that match a cue.
func (p *player) takeNamed(r run, c cue, matching []*position) ([]run, error) {
	allowed := filter(matching, r.allows)
	if node := matching[0].step().Node; len(allowed) == 0 && r.isDown(node) {
		return nil, hasCrashed(node)
	} else if len(allowed) == 0 {
		return nil, &impossibleError{why: r.cut.Obstacle(r.crossing(matching[0])[0])}
	}
	all, err := p.branch(r, allowed, named)
	for k := range all {
		if c.verb == crashes {
			all[k] = all[k].keepDown()
		}
	}
	return all, err
}

// notEnabled explains why no enabled step matches a label.
func (p *player) notEnabled(at *position, label string, pattern typedstep.Pattern) error {
	handlers := at.where(func(q *position) bool {
		return q.action() == pattern.Action && p.stage.model.Actions[q.place.Action].Receives != nil
	})
	bounded := slices.IndexFunc(at.ahead.Refused, func(x explorer.Refusal) bool { return pattern.Matches(x.Label) })
	if bounded >= 0 {
		label = at.ahead.Refused[bounded].Label
	}
	err := p.stage.navigator.Astray(at.place, 0, label)
	astray, ok := errors.AsType[*explorer.AstrayError](err)
	switch {
	case !ok:
		return err
	case bounded >= 0 && pattern.Action == suspicionOf(p.declared):
		return &suspicionError{fmt.Errorf("%s needs a higher --%s", label, p.declared.Needs[pattern.Action])}
	case bounded >= 0:
		err := fmt.Errorf("%s needs larger constants: %s", label, astray.Why)
		return &roomError{error: err, bounds: p.stage.model.Actions[at.ahead.Refused[bounded].Action].Bounds}
	case !p.stage.has(pattern):
		return &roomError{error: fmt.Errorf("the model has no step %s at these constants", label), nodes: true}
	case len(handlers) > 0: // the story may mean one of them, in other words
		return fmt.Errorf("%s %w; write an arrow, or a step such as %s", label, errUnmatched, handlers[0].Label())
	}
	if err := p.stage.checkArguments(at, pattern); err != nil {
		return err
	}
	why := cmp.Or(p.obstacle(at, pattern.Action, label), astray.Why, "the step is not enabled")
	return &impossibleError{why: label + " cannot happen: " + why, obstacle: why}
}

// obstacle returns the model's own reason why a step is not enabled, or "".
func (p *player) obstacle(at *position, action, label string) string {
	if p.declared.Obstacle == nil {
		return ""
	}
	return p.declared.Obstacle(p.stage.constants, at.state(), action, argumentsOf(label))
}

// branch takes one step with each of its outcomes. Different steps are ambiguous, unless they have the same effect.
func (p *player) branch(r run, steps []*position, why cause) (all []run, err error) {
	if moving := filter(steps, (*position).moves); len(moving) > 0 {
		steps = moving
	}
	var labels []string
	for _, q := range steps {
		if !slices.ContainsFunc(all, func(other run) bool { return other.at().Key() == q.Key() }) {
			labels = append(labels, p.stage.machine.WithoutChoice(q.Label()))
			all = append(all, r.take(q, why))
		}
	}
	if labels = slices.Compact(labels); len(labels) > 1 {
		return nil, fmt.Errorf("it is ambiguous which step happens; write one of: %s", strings.Join(labels, "; "))
	}
	return all, nil
}
