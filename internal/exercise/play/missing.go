package play

// This file finds the steps that a story lacks. It adds them to a story in words. For any other story, it names the
// arrows that the user must add.
// Either way, it is not called impossible only because it does not say that a message arrives.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

// The most states that are tried.
const (
	maxAssumed = 20_000 // for a whole story in words
	maxAdvised = 500    // for one line of another story
)

const assumedNote = "the story has no arrows, so a message arrives when a later line needs it"

// attempt is a run after some cues, and after some steps that the story lacks.
type attempt struct {
	run   run
	done  int      // the cues
	lines []string // that stand for the added steps, if the story has arrows or actions

	added []*position // the steps that were assumed after the last cue
	since *run        // precedes those
}

// milestone identifies an attempt, whatever the order of its steps.
type milestone struct {
	done    int
	state   string
	arrived string // the added lines, since the arrival of a reply may leave the state as it is
}

func (a attempt) key() milestone {
	return milestone{a.done, a.run.at().Key(), strings.Join(slices.Sorted(slices.Values(a.lines)), "")}
}

// completion is a breadth-first search for the fewest added steps with which some cues can happen.
type completion struct {
	player *player
	cues   []cue
	from   int            // the cues that the first runs have already taken
	admits func(run) bool // may be nil
	// add returns the attempts with one more step.
	add func(attempt) []attempt
	// lazy adds steps only just before a cue that fails without them. That misses a step which had to come earlier.
	lazy  bool
	doubt doubt
	// audits is set if steps are also added that only a later cue needs, and these must be arrivals.
	audits bool
	seen   map[milestone]bool
	stuck  map[milestone]bool // the attempts whose next cue fails

	furthest attempt // the first of those that fail at the latest cue
	why      error   // that one fails
}

// search returns the attempts that get through all cues. If there are none, why and furthest explain that, unless
// more than limit states were needed.
func (s *completion) search(runs []run, limit int) (complete []attempt, exhausted bool) {
	s.seen, s.stuck, s.why = map[milestone]bool{}, map[milestone]bool{}, nil
	var level []attempt
	for _, r := range runs {
		level = s.including(level, attempt{run: r, done: s.from})
	}
	for len(level) > 0 {
		for k := 0; k < len(level); k++ { // the list grows
			if level[k].done == len(s.cues) {
				complete = append(complete, level[k])
				continue
			}
			after, isFatal := s.advance(level[k])
			if isFatal {
				return nil, true
			}
			level = s.including(level, after...)
		}
		if complete != nil {
			return complete, true
		}
		var next []attempt
		sorting.StableFunc(level, func(a, b attempt) int { return b.done - a.done }) // to add a step as late as possible
		for _, a := range level {
			if s.lazy && a.done < s.furthest.done {
				continue
			}
			if next = s.including(next, s.add(a)...); len(s.seen) > limit {
				return nil, false
			}
		}
		level = next
	}
	return nil, true
}

func (s *completion) including(level []attempt, more ...attempt) []attempt {
	for _, a := range more {
		if key := a.key(); !s.seen[key] && (s.admits == nil || s.admits(a.run)) {
			s.seen[key], level = true, append(level, a)
		}
	}
	return level
}

// advance takes the next cue. A failure is fatal if it is about the story's text or the constants, and not the run.
func (s *completion) advance(a attempt) (after []attempt, isFatal bool) {
	runs, err := s.player.advance([]run{a.run}, s.cues[a.done])
	s.stuck[a.key()] = err != nil
	isFatal = err != nil && !rulesOutRun(err)
	if err != nil && (isFatal || s.why == nil || a.done > s.furthest.done) {
		s.furthest, s.why = a, err
	}
	for _, r := range runs {
		if !s.audits || s.audit(a, &r) {
			after = append(after, attempt{run: r, done: a.done + 1, lines: a.lines})
		}
	}
	return after, isFatal
}

func rulesOutRun(err error) bool {
	return errors.Is(err, errUnlisted) || errors.Is(err, errUnmatched) || errors.As(err, new(*impossibleError)) ||
		errors.As(err, new(*mislabelledError))
}

// inWords reports whether the story has neither an arrow nor the name of an action other than a wrong timeout.
func (p *player) inWords() bool {
	isFormal := func(c cue) bool {
		return c.verb == "" && c.cut == nil && (c.isArrow() || c.action != suspicionOf(p.declared))
	}
	return p.textbook && !slices.ContainsFunc(p.cues, isFormal)
}

// assume is followLiterally for the method asking.Textbook, which may add any receiving step at any point.
func (p *player) assume(runs []run) (after []run, done int, err error) {
	searches := []completion{{lazy: true}, {}}
	if p.allowsSuspicions() { // a story gets wrong timeouts only if it cannot do without
		searches = append(searches, completion{lazy: true, doubt: hintedDoubt}, completion{doubt: anyDoubt})
	}
	var s completion
	var complete []attempt
	var exhausted bool
	for _, s = range searches {
		s.player, s.cues, s.add = p, p.cues, s.implicitSteps
		if complete, exhausted = s.search(runs, maxAssumed); complete != nil || !rulesOutRun(s.why) {
			break
		}
	}
	switch {
	case !exhausted:
		return nil, s.furthest.done, errTooOpen
	case complete == nil:
		after, done, err = []run{s.furthest.run}, s.furthest.done, s.why
	}
	if after = append(after, runsOf(complete)...); assumptions(after[0]) > 0 {
		p.script.Notes = append(p.script.Notes, assumedNote)
	}
	return after, done, err
}

// implicitSteps takes each step that a story in words need not mention.
func (s *completion) implicitSteps(a attempt) (all []attempt) {
	p, isNeeded := s.player, s.stuck[a.key()]
	level := s.doubt
	if p.literal && slices.ContainsFunc(p.cues[a.done:], cue.isFault) { // a later fault explains no earlier timeout
		level = min(level, hintedDoubt)
	}
	isImplicit := func(q *position) bool {
		action := p.stage.model.Actions[q.place.Action]
		receives := q.handles() || action.Received != nil
		isNew := !s.seen[milestone{done: a.done, state: q.Key()}] // describing a step is slow, so this comes first
		if action.Name == suspicionOf(p.declared) {
			return isNew && p.maySuspect(a.run, q, s.cues[a.done], level)
		}
		// Two nodes that suspect each other could otherwise take over in turn, again and again.
		isRepeated := func(e story.Event) bool { return e.After.Label() == q.Label() }
		isDeclared := slices.Contains(p.declared.Implicit, action.Name) && !slices.ContainsFunc(a.run.way, isRepeated)
		return (receives || isDeclared) && isNew && p.mayAssume(q, isNeeded) && q.step().Event == "" &&
			a.run.allows(q) && !p.isNamedAfterChange(q, p.cues[a.done:])
	}
	for _, q := range a.run.at().where(isImplicit) {
		next := attempt{run: p.assuming(a.run, q), done: a.done, lines: a.lines}
		next.added, next.since = append(slices.Clip(a.added), q), cmp.Or(a.since, &a.run)
		all = append(all, next)
	}
	return all
}

// assuming returns the run after a step that no line names.
func (p *player) assuming(r run, q *position) run {
	r.line = 0
	r = r.take(q, assumed)
	r.way[len(r.way)-1].Assumed = true
	return p.prompt(r)
}

// isNamedAfterChange reports whether some cues name a step after a change of the network. To assume that it came before
// would let a message evade the partition.
func (p *player) isNamedAfterChange(q *position, cues []cue) bool {
	k := slices.IndexFunc(cues, func(c cue) bool { return c.cut != nil })
	return k >= 0 && slices.ContainsFunc(cues[k:], func(c cue) bool {
		return c.action != "" && slices.ContainsFunc(p.labels(c), func(label string) bool { return p.matcher(label)(q) })
	})
}

// withMissingArrows replaces the reason why a cue has failed by the arrows after which it would not, if there are any.
func (p *player) withMissingArrows(runs []run, c cue, why error) error {
	// Where an arrow carries a whole state, what a node has not heard is the point of the story, and not an oversight.
	if !p.textbook || !rulesOutRun(why) || p.declared.Cumulative != "" {
		return why
	}
	if impossible, ok := errors.AsType[*impossibleError](why); ok && impossible.overtakes {
		return why
	}
	s := completion{player: p, cues: []cue{c}, add: func(a attempt) []attempt { return p.deliveries(a, c) }}
	complete, exhausted := s.search(runs, maxAdvised)
	if !exhausted && p.allowsSuspicions() {
		return errors.New("this may need wrong timeouts and further messages; list them, or write the story without " +
			"arrows and actions, so that mcheck finds them")
	}
	if complete == nil {
		return why
	}
	lines := linesOf(complete[0])
	if action := suspicionOf(p.declared); suspicions(complete[0].run.way, action) > suspicions(runs[0].way, action) {
		return fmt.Errorf("this needs a wrong timeout; add the %s before it", lines)
	}
	return fmt.Errorf("this needs a message that has not arrived; add the %s before it%s", lines, reasonWithout(why))
}

func linesOf(a attempt) string {
	if len(a.lines) > 1 {
		return "lines " + text.Series(a.lines, "and")
	}
	return "line " + a.lines[0]
}

// reasonWithout continues the advice to add arrows, for a reader whose exercise has lost these messages on purpose.
func reasonWithout(why error) string {
	if impossible, ok := errors.AsType[*impossibleError](why); ok && impossible.obstacle != "" {
		return " (as it stands, " + impossible.obstacle + ")"
	}
	return ""
}

// deliveries delivers each message that is on its way, and takes each step that isUnwritten.
func (p *player) deliveries(a attempt, next cue) (all []attempt) {
	for _, l := range a.run.pending {
		m := l.message
		if m.From == "" || a.run.cut.Blocks(m) || a.run.looksDown(m.To) {
			continue
		}
		arrow := m.From + " -> " + m.To
		if meant := textsOf(p.meant(a.run, m.From, m.To, nil)); !slices.Equal(meant, []string{m.Text}) {
			arrow += ": " + strings.Replace(m.Text, " "+m.From+"->"+m.To, "", 1)
		}
		after, _ := p.handle(a.run.receive(m), m) // a message that cannot arrive now is no help
		for _, r := range after {
			all = append(all, attempt{run: p.prompt(r), lines: append(slices.Clip(a.lines), `"`+arrow+`"`)})
		}
	}
	for _, q := range a.run.at().where(func(q *position) bool { return p.isUnwritten(a.run, q, next) }) {
		lines := append(slices.Clip(a.lines), `"`+q.Label()+`"`)
		all = append(all, attempt{run: p.prompt(a.run.take(q, named)), lines: lines})
	}
	return all
}

// isUnwritten reports whether a step needs a line, although an exercise would take it for granted: it is declared as
// implicit, or acts on replies that have arrived.
func (p *player) isUnwritten(r run, q *position, next cue) bool {
	if p.declared.Tallied == nil && p.declared.Implicit == nil || !r.allows(q) {
		return false
	}
	if q.action() == suspicionOf(p.declared) {
		return p.maySuspect(r, q, next, anyDoubt)
	}
	isTallied := func(m spec.Envelope) bool { return p.declared.Tallied != nil && p.declared.Tallied(m) != "" }
	return slices.Contains(p.declared.Implicit, q.action()) ||
		slices.ContainsFunc(q.step().Received, isTallied) && r.hasInputs(q)
}
