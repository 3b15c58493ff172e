package examrows

// This file finds all ways in which the rows can have happened.
//
// An acceptor reads only its own state, and messages stay in the network. So the order of different rows matters only
// for the promises that a proposer has, and to wait for more of them takes no choice away. The search therefore
// branches only when a proposer chooses its value.

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/voting"
	"github.com/mcheck/mcheck/spec"
)

// offer is a step in which a proposer can choose a value.
type offer struct {
	ballot, value int
	quorum        string // whose promises it uses
	voter         string // whose report decides the value; empty if it is free
	after         story.Position
}

var proposing = regexp.MustCompile(`^Phase2a\((\d), v(\d), (\{.*\})(?: by the vote of (a\d))?\)$`)

func offersAt(at story.Position, ballot int) (all []offer) {
	for _, q := range at.Next() {
		if m := proposing.FindStringSubmatch(q.Label()); m != nil && int(m[1][0]-'0') == ballot {
			all = append(all, offer{ballot, int(m[2][0] - '1'), m[3], m[4], q})
		}
	}
	return all
}

// progress is a run that agrees with the beginnings of the rows.
type progress struct {
	way      story.Way
	period   int
	done     [voting.MaxAcceptors]int
	prepared [voting.MaxBallots]bool
	proposed []offer // all that justify the proposals so far
	promised [voting.MaxBallots][]string
}

// take appends a step, if it is enabled.
func (p *progress) take(format string, args ...any) bool {
	label := fmt.Sprintf(format, args...)
	for _, q := range p.way.End().Next() {
		if q.Label() == label {
			p.way = p.way.With(story.Event{After: q})
			return true
		}
	}
	return false
}

// carried returns the value of a proposal in a ballot, if there is one with the wanted value, which may be unknown.
func (p *progress) carried(ballot, wanted int) (value int, ok bool) {
	for _, o := range p.proposed {
		if o.ballot == ballot && (wanted == unknown || o.value == wanted) {
			return o.value, true
		}
	}
	return unknown, false
}

// search is a depth-first search of a story's ways.
type search struct {
	x        *exercise
	seen     map[string]bool
	complete []progress
	furthest progress // of those that cannot go on
	blocked  int      // the row that stops it
	err      error
}

var errEdited = errors.New("the model lacks a step of the story: rows need the actions of paxos, with their arguments")

func (x *exercise) play(initial []story.Position) (story.Outcome, error) {
	s := &search{x: x, seen: map[string]bool{}}
	for _, start := range initial {
		s.extend(progress{way: story.Way{{After: start}}})
	}
	if s.err != nil {
		return story.Outcome{}, s.err
	}
	return s.outcome(), nil
}

// next returns the next event of a row, and its ballot.
func (s *search) next(p *progress, row int) (e event, ballot int) {
	if e = s.x.rows[row][p.done[row]]; e.kind == reboot {
		return e, -1
	}
	return e, s.x.names.ballot(e.number)
}

// unfinished returns the rows that have more events, those with low ballots first.
func (s *search) unfinished(p *progress) (rows []int) {
	for wanted := -1; wanted < voting.MaxBallots; wanted++ {
		for row := range s.x.rows {
			if len(s.due(p, row)) == 0 {
				continue
			}
			if _, ballot := s.next(p, row); ballot == wanted {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// awaits reports whether a prepare with some number has still to arrive.
func (s *search) awaits(p *progress, number string) bool {
	for row := range s.x.rows {
		if slices.Contains(s.due(p, row), event{kind: prepare, number: number}) {
			return true
		}
	}
	return false
}

func (s *search) extend(p progress) {
	key := fmt.Sprint(p.period, p.done, p.way.End().Key())
	if s.seen[key] {
		return
	}
	s.seen[key] = true
	rows := s.unfinished(&p)
	if rows == nil && p.period < len(s.x.changes) {
		s.extend(s.change(p))
		return
	}
	if k := slices.IndexFunc(rows, func(row int) bool { return s.severed(&p, row) != "" }); k >= 0 {
		s.stop(p, rows[k])
		return
	}
	if rows == nil {
		s.complete = append(s.complete, p)
		return
	}
	for _, row := range rows {
		e, ballot := s.next(&p, row)
		if _, proposed := p.carried(ballot, e.value); e.kind != accept || proposed {
			s.extend(s.receive(p, row))
			return
		}
		if !s.awaits(&p, e.number) {
			s.propose(p, row)
			return
		}
	}
	for _, row := range rows {
		s.propose(p, row)
	}
}

// propose continues with each value that the next accept of a row can carry.
func (s *search) propose(p progress, row int) {
	e, ballot := s.next(&p, row)
	var byValue [voting.MaxValues][]offer
	for _, o := range s.x.offersAt(p.way.End(), ballot) {
		byValue[o.value] = append(byValue[o.value], o)
	}
	wanted, stuck := s.wanted(e), true
	for value, offers := range byValue {
		if offers == nil || wanted != nil && !slices.Contains(wanted, value) {
			continue
		}
		stuck = false
		after := p
		after.way = p.way.With(story.Event{After: offers[0].after})
		after.proposed = slices.Concat(p.proposed, offers)
		s.extend(after)
	}
	if stuck {
		s.stop(p, row)
	}
}

// stop notes that the next event of a row cannot happen.
func (s *search) stop(p progress, row int) {
	if len(p.way) > len(s.furthest.way) {
		s.furthest, s.blocked = p, row
	}
}

// wanted returns the values that the rows allow an accept, or nil for all.
func (s *search) wanted(e event) []int {
	if e.value != unknown {
		return []int{e.value}
	}
	return s.x.valuesOf(e.number)
}

// receive returns the progress after the next event of a row.
func (s *search) receive(p progress, row int) progress {
	e, ballot := s.next(&p, row)
	a := acceptorName(row)
	p.done[row]++
	switch e.kind {
	case reboot:
		if !p.take("Restart(%s)", a) {
			s.err = errEdited
		}
	case prepare:
		if !p.prepared[ballot] && !p.take("Phase1a(%d)", ballot) {
			s.err = errEdited
		}
		p.prepared[ballot] = true
		if !p.take("Phase1b(%s, %d)", a, ballot) {
			p.refuse(a, ballot, fmt.Sprintf("prepare(%d)", ballot))
		} else if !slices.Contains(p.promised[ballot], a) {
			p.promised[ballot] = append(slices.Clip(p.promised[ballot]), a)
		}
	case accept:
		value, _ := p.carried(ballot, e.value)
		if !p.take("Phase2b(%s, %d, %s)", a, ballot, valueName(value)) {
			p.refuse(a, ballot, fmt.Sprintf("accept(%d, %s)", ballot, valueName(value)))
		}
	}
	return p
}

func (p *progress) refuse(acceptor string, ballot int, message string) {
	at := p.way.End()
	kind, _, _ := strings.Cut(message, "(")
	sentence := fmt.Sprintf("%s refuses %s %d", acceptor, kind, ballot)
	if promise := at.Value("maxBal", acceptor); promise != "-1" {
		sentence += ", having promised " + promise
	}
	envelope := spec.Enveloped(fmt.Sprint("leader of ", ballot), acceptor, message)
	p.way = p.way.With(story.Event{After: at, Refused: &envelope, Sentence: sentence})
}
