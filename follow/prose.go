package follow

import (
	"fmt"
	"slices"
)

// This file finds the terms of statements in prose, where a line may omit its term or show an outdated one.

// clock is the term that a node last showed, and its later statements without a term.
type clock struct {
	term int
	open []*statement
}

// clocks follow the nodes of a run through all lines of text, read or not.
type clocks map[[2]string]*clock // by group and node

// observe records the term that a line shows of its node; s is the line's statement, or nil. Terms never decrease, so
// a statement between two lines with the same term has that term.
func (all clocks) observe(line *Line, s *statement) {
	node, term := captured(line.captures, "node"), parseTerm(captured(line.captures, "currentTerm"))
	if node == "" || s != nil && s.hearsay {
		return
	}
	key := [2]string{line.group, identity(node)}
	if all[key] == nil {
		all[key] = &clock{term: noTerm}
	}
	c := all[key]
	if s != nil && s.term != noTerm && (s.kind == statesCandidate || s.kind == statesLeader) {
		term = s.term
	}
	if term == noTerm {
		if s != nil && s.guess && s.term == noTerm && (s.kind == statesLeader || s.kind == statesVote) {
			c.open = append(c.open, s)
		}
		return
	}
	for _, open := range c.open {
		if term == c.term || open.kind == statesLeader && s != nil && s.kind == statesLeading {
			open.term = term
		}
	}
	c.term, c.open = term, nil
}

// candidacyTerm returns the term that a guessed candidacy is for. No election is for term 0, so a logging statement
// that has shown it runs before the increment.
func (r *reader) candidacyTerm(s *statement, p *pattern) int {
	k := slices.IndexFunc(s.line.captures, func(c capture) bool { return c.Name == "currentTerm" || c.Name == anyTerm })
	if s.term == noTerm || k < 0 {
		return s.term
	}
	text := s.line.matched
	form := p.String() + digitless(text[:min(len(text), s.line.captures[k].from)])
	if s.term == 0 {
		r.early[form] = true
	}
	if r.early[form] {
		return s.term + 1
	}
	return s.term
}

// isProse reports whether the run has lines that were guessed to be statements, or guessed steps beside stated terms.
// The steps of such a run are incomplete.
func (r *run) isProse() bool {
	return r.prose != nil || slices.ContainsFunc(r.lines, func(l *Line) bool { return l.source == guessed }) &&
		(r.explicit || slices.ContainsFunc(r.statements, func(s *statement) bool { return s.term != noTerm }))
}

// certainLines returns the lines of a run of prose whose steps are searched: those that are not guesses. Without JSON
// or a map file they end at the first guess, since later steps may depend on the step that it records.
func (r *run) certainLines() (lines []*Line) {
	for _, l := range r.lines {
		if !r.explicit && (l.source == guessed || r.prose != nil && r.prose.Number < l.Number) {
			break
		}
		if l.source != guessed {
			lines = append(lines, l)
		}
	}
	return lines
}

// announcement is the number of lines within which a node may repeat that it became leader.
const announcement = 4

// complete gives a guessed statement the term that earlier statements suggest, and withdraws what may be an artefact
// of logging. It returns the statement to check, or nil.
func (a *audit) complete(n *nodeAudit, s *statement) *statement {
	switch {
	case s.kind == statesLeading:
		// A deposed leader may print its old role with its new term.
		stood := n.candidacy != nil && (n.candidacy.term == s.term || n.candidacy.term == noTerm)
		if s.guess && n.led != noTerm && n.led != s.term && !stood {
			return nil
		}
		s.kind, s.label = statesLeader, true
	case s.kind == statesLeader && s.term == noTerm && n.candidacy != nil:
		s.term, s.guess = n.candidacy.term, s.guess || n.candidacy.guess
		s.label = s.line.source == guessed
	case s.kind == statesLeader && s.term == noTerm && s.line.source == guessed:
		if l := n.latest; l != nil && l.kind == statesLeader && s.line.Number <= l.line.Number+announcement {
			s.term, s.label = l.term, true
		}
	case s.kind == statesVote && s.term == noTerm:
		if c := a.nodes[identity(s.candidate)]; c != nil && c.stood != noTerm {
			s.term, s.label = c.stood, true
			s.doubt = fmt.Sprintf("line %d does not state the term of its vote", s.line.Number)
		}
	}
	return s
}
