package play

// This file plays a story in words without adding to it. Each line gets only the steps that it needs itself, from the
// states that the lines before it have reached. So no later line can put a decision before a crash or a partition.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

var errTooOpen = errors.New("too many messages may have arrived before this line; list them as arrows")

// followLiterally is follow for a story in words.
func (p *player) followLiterally(start []run) (runs []run, done int, err error) {
	runs, done, err = p.lineByLine(start, noDoubt)
	var advice error
	// A story gets wrong timeouts only if it cannot do without. A search that is not lazy reconsiders earlier lines.
	for _, s := range []completion{{}, {lazy: true, doubt: hintedDoubt}, {doubt: anyDoubt}} {
		if err == nil || !rulesOutRun(err) || s.doubt != noDoubt && !p.allowsSuspicions() {
			break
		}
		var others []run
		var got int
		var why error
		if s.lazy {
			others, got, why = p.lineByLine(start, s.doubt)
		} else if advice == nil {
			others, got, why = p.reconsider(start, s.doubt)
		} else {
			break
		}
		if why == nil && others[0].unsaid != "" {
			advice = fmt.Errorf("this needs a message that arrived earlier; add the line %s%s", others[0].unsaid,
				reasonWithout(err))
		} else if why == nil || got > done || !rulesOutRun(why) {
			runs, done, err = others, got, why
		}
	}
	switch {
	case err == nil:
		runs = p.preferred(runs)
	case advice != nil:
		err = p.unlessSuspicious(runs[0], p.cues[done], advice)
	case rulesOutRun(err):
		runs, err = p.afterReplies(runs, p.cues[done], err)
		err = p.withMissingLines(runs, p.cues[done], err)
	}
	if assumptions(runs[0]) > 0 {
		p.script.Notes = append(p.script.Notes, assumedNote)
	}
	return runs, done, err
}

// lineByLine is follow, but adds the fewest steps before each cue that fails without them.
func (p *player) lineByLine(runs []run, level doubt) (_ []run, done int, err error) {
	for k, c := range p.cues {
		if c.isFault() {
			runs = p.withEarlyReplies(runs, c)
		}
		s := completion{player: p, cues: p.cues[:k+1], from: k, doubt: level}
		s.add = s.implicitSteps
		complete, exhausted := s.search(runs, maxAssumed)
		if !exhausted {
			return runs, k, errTooOpen
		} else if complete == nil {
			return runs, k, s.why
		}
		// The shortest explanation may need the message of a crashed node, although a longer one does not.
		if before := p.fewestLate(runs); p.fewestLate(runsOf(complete)) > before {
			s.admits = func(r run) bool { return len(p.lateIn(r.way)) == before }
			timely, _ := s.search(runs, maxAssumed)
			complete = append(timely, complete...)
		}
		runs = runsOf(complete)
	}
	return runs, len(p.cues), nil
}

// reconsider is lineByLine, but a message may also arrive before a line that does not need it.
func (p *player) reconsider(runs []run, level doubt) (_ []run, done int, err error) {
	s := completion{player: p, cues: p.cues, doubt: level, audits: true}
	s.add = s.implicitSteps
	complete, exhausted := s.search(runs, maxAssumed)
	if !exhausted {
		return runs, s.furthest.done, errTooOpen
	} else if complete == nil {
		return []run{s.furthest.run}, s.furthest.done, s.why
	}
	runs = runsOf(complete)
	if said := filter(runs, func(r run) bool { return r.unsaid == "" }); len(said) > 0 {
		runs = said
	}
	return runs, len(p.cues), nil
}

// audit reports whether the next cue of an attempt needs every decision that was added for it. In the run after that
// cue, it notes an arrival which the cue does not need, and which the story could have named.
func (s *completion) audit(a attempt, after *run) bool {
	p, c := s.player, s.cues[a.done]
	for _, q := range a.added {
		words := p.wordsFor(q)
		if p.isArrival(q) && words == "" || q.action() == suspicionOf(p.declared) {
			continue
		}
		r := *a.since
		for _, other := range a.added {
			same := r.at().where(func(next *position) bool { return next.Label() == other.Label() })
			if other != q && len(same) > 0 {
				r = p.assuming(r, same[0])
			}
		}
		if _, err := p.advance([]run{r}, c); err != nil {
			continue
		}
		if !p.isArrival(q) {
			return false
		}
		after.unsaid = cmp.Or(after.unsaid, fmt.Sprintf("%q before line %d", words, c.line.Number))
	}
	return true
}

func runsOf(attempts []attempt) (runs []run) {
	for _, a := range attempts {
		runs = append(runs, a.run)
	}
	return runs
}

// isArrival reports whether a step only receives a message, and so is no decision of its node.
func (p *player) isArrival(q *position) bool {
	if p.declared.Arrivals == nil {
		return q.handles()
	}
	return slices.Contains(p.declared.Arrivals, q.action())
}

// mayAssume reports whether a story in words may leave out a step that receives messages or is declared as implicit.
// A decision must be needed by the very next line.
func (p *player) mayAssume(q *position, isNeeded bool) bool {
	return !p.literal || p.isArrival(q) || isNeeded && !q.handles()
}

// wordsFor returns the line that stands for a step, or "".
func (p *player) wordsFor(q *position) string {
	for _, phrase := range p.declared.Phrases {
		if action, _, _ := strings.Cut(phrase.Step, "("); action == q.action() {
			return strings.ReplaceAll(phrase.Text, anyNode, q.step().Node)
		}
	}
	return ""
}

// replies returns the steps that receive what a line has sent, such as a vote, and that no words can name. A story
// therefore leaves open when they happen.
func (p *player) replies(r run) []*position {
	return r.at().where(func(q *position) bool {
		if !slices.Contains(p.declared.Arrivals, q.action()) || p.wordsFor(q) != "" || !q.moves() || !r.allows(q) {
			return false
		}
		isSaid := func(l letter) bool { return l.cause != assumed && slices.Contains(q.step().Received, l.message) }
		return slices.ContainsFunc(r.pending, isSaid)
	})
}

// withEarlyReplies adds the runs in which some replies have arrived that a crash or a partition is about to affect.
func (p *player) withEarlyReplies(runs []run, fault cue) []run {
	isAffected := func(m spec.Envelope) bool {
		if fault.cut != nil {
			return fault.cut.Blocks(m)
		}
		node := p.script.ToModel(fault.nodes[0])
		return m.From == node || m.To == node
	}
	runs = slices.Clone(runs)
	for k := 0; k < len(runs) && len(runs) < maxWays; k++ { // the list grows
		for _, q := range p.replies(runs[k]) {
			r := p.assuming(runs[k], q)
			r.beatsCrash = r.beatsCrash || fault.cut == nil
			isSame := func(other run) bool { return other.at().Key() == r.at().Key() }
			if slices.ContainsFunc(q.step().Received, isAffected) && !slices.ContainsFunc(runs, isSame) {
				runs = append(runs, r)
			}
		}
	}
	return runs
}

func assumptions(r run) int {
	return len(filter(r.way, func(e story.Event) bool { return e.Assumed }))
}

// preferred returns the runs with the fewest messages of crashed nodes, and among them those with the fewest added
// steps. A question starts from the others too, or it would deny what a further line of the story could do.
func (p *player) preferred(runs []run) []run {
	cost := func(r run) int { return len(p.lateIn(r.way))*maxAssumed + assumptions(r) }
	sorting.StableFunc(runs, func(a, b run) int { return cost(a) - cost(b) })
	best := cost(runs[0])
	return filter(runs, func(r run) bool {
		mayArriveLater := r.beatsCrash && p.changes == nil // the search finds that itself
		return cost(r) == best || p.continues && !mayArriveLater
	})
}

// afterReplies explains the failure of a cue by the run in which its node has all replies that can have reached it.
// Otherwise the explanation would blame those too.
func (p *player) afterReplies(runs []run, c cue, why error) ([]run, error) {
	if len(c.nodes) == 0 {
		return runs, why
	}
	node := p.script.ToModel(c.nodes[0])
	r := slices.MaxFunc(runs, func(a, b run) int { return assumptions(a) - assumptions(b) })
	for range maxImplied {
		own := filter(p.replies(r), func(q *position) bool { return q.step().Node == node })
		if len(own) == 0 {
			break
		}
		r = p.assuming(r, own[0])
	}
	if _, err := p.advance([]run{r}, c); rulesOutRun(err) && err.Error() != why.Error() {
		runs, why = slices.Concat([]run{r}, runs), err
	}
	impossible, ok := errors.AsType[*impossibleError](why)
	k := slices.IndexFunc(r.pending, func(l letter) bool { return l.message.To == node && r.cut.Blocks(l.message) })
	if ok && impossible.obstacle != "" && k >= 0 {
		impossible.why += "; " + r.cut.Obstacle(r.pending[k].message)
	}
	return runs, why
}

// withMissingLines replaces the reason why a cue has failed by the lines that it presupposes, if it lacks only those.
func (p *player) withMissingLines(runs []run, c cue, why error) error {
	if !p.literal || len(c.after) == 0 || !rulesOutRun(why) {
		return why
	}
	// A node that has just timed out is meant to act on its own.
	node := p.script.ToModel(c.nodes[0])
	if slices.ContainsFunc(runs[0].way, func(e story.Event) bool { return isIdleTimeout(e) && e.Idle == node }) {
		return why
	}
	s := completion{player: p, cues: p.cues[:c.index+1], from: c.index}
	s.add = func(a attempt) []attempt {
		all := s.implicitSteps(a)
		for _, earlier := range c.after {
			// A second timeout would begin another election, and so make it another story.
			matches := p.matcher(p.labels(earlier)[0])
			isRepeated := func(e story.Event) bool { return matches(e.After.(*position)) }
			if earlier.message == nil && slices.ContainsFunc(a.run.way, isRepeated) {
				continue
			}
			after, _ := p.advance([]run{a.run}, earlier) // a line that cannot happen is no help
			for _, r := range after {
				all = append(all, attempt{run: r, done: a.done, lines: including(a.lines, `"`+earlier.line.Whole+`"`)})
			}
		}
		return all
	}
	complete, _ := s.search(runs, maxAdvised)
	if complete == nil || complete[0].lines == nil {
		return why
	}
	const advice = "this needs a step that the story does not have; add the %s before it%s"
	return p.unlessSuspicious(runs[0], c, fmt.Errorf(advice, linesOf(complete[0]), reasonWithout(why)))
}

// unlessSuspicious marks advice that wrong timeouts may make needless, so that these are tried first.
func (p *player) unlessSuspicious(r run, c cue, advice error) error {
	if suspicionOf(p.declared) != "" && p.hintsAtSuspicion(r, c) {
		return &suspicionError{advice}
	}
	return advice
}

// presupposed returns the cues for Phrase.After. If the cue names no other node, that may be any.
func (p *player) presupposed(c cue, phrase catalog.Phrase) (all []cue) {
	others := c.nodes[1:]
	if len(others) == 0 {
		others = p.script.Nodes
	}
	for _, text := range phrase.After {
		for _, other := range others {
			earlier := c.line
			earlier.Whole = strings.NewReplacer(anyNode, c.nodes[0], otherNode, other).Replace(text)
			isKnown := slices.ContainsFunc(all, func(known cue) bool { return known.line.Whole == earlier.Whole })
			if line := p.phraseCue(earlier); !isKnown && line.verb != "" && p.resolve(&line) == nil {
				all = append(all, line)
			}
		}
	}
	return all
}
