package follow

import (
	"fmt"
	"slices"
	"strings"
)

// This file finds the terms of statements in prose, where a line may omit its term or show an outdated one.

// clock is the term that a node last showed, and its later statements without a term.
type clock struct {
	term int
	open []*statement
	line int // the number of its last line
	zero int // the number of the last line in which its term fell to 0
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
	if s != nil {
		s.previous = c.line
	}
	c.line = line.Number
	if term == 0 && c.term > 0 {
		c.zero = line.Number
	}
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

// attribute decides whose claim a guessed statement is. It reports false if nothing can be checked.
func (s *statement) attribute() bool {
	writer := captured(s.line.captures, "node")
	switch {
	case captured(s.line.captures, "doubt") != "":
		s.doubt = fmt.Sprintf("line %d may state a condition or an intention", s.line.Number)
	case s.hearsay && writer != "" && identity(writer) != identity(s.node):
		s.doubt = fmt.Sprintf("line %d names another node, which may have led in an earlier term", s.line.Number)
	default:
		s.hearsay = false
		return true
	}
	return s.term != noTerm
}

// apart returns the reason why two guessed lines may be of different clusters, or "".
func (r *run) apart(x, y *Line) string {
	resets := 0
	for _, c := range r.clocks {
		if x.Number < c.zero && c.zero < y.Number {
			resets++
		}
	}
	if resets > 1 {
		return fmt.Sprintf("several nodes return to term 0 between lines %d and %d", x.Number, y.Number)
	}
	xTag, xRest := x.aroundNode()
	yTag, yRest := y.aroundNode()
	if xRest == yRest && xTag != yTag {
		return fmt.Sprintf("lines %d and %d have different labels before the node", x.Number, y.Number)
	}
	return ""
}

// aroundNode returns the text before and after the node of a line, without digits. The first also has no spaces.
func (l *Line) aroundNode() (before, after string) {
	k := slices.IndexFunc(l.captures, func(c capture) bool { return c.Name == "node" })
	if k < 0 || l.source != guessed || l.captures[k].to > len(l.matched) {
		return "", ""
	}
	c := l.captures[k]
	return strings.ReplaceAll(digitless(l.matched[:c.from]), " ", ""), digitless(l.matched[c.to:])
}

// victories finds the guessed leaders that have neither a term nor a candidacy.
type victories struct {
	last        *statement      // the last leader, if it was a candidate before
	unexplained [][2]*statement // each such leader, after the value of last at that time
}

func (v *victories) add(n *nodeAudit, s *statement) {
	switch {
	case s.kind != statesLeader:
	case s.term == noTerm && n.candidacy == nil && s.line.source == guessed:
		v.unexplained = append(v.unexplained, [2]*statement{v.last, s})
	case s.term != noTerm && s.term == n.stood:
		v.last = s
	default:
		v.last = nil
	}
}

// checkVictories suspects the only leader of a run without a term and a candidacy, if it directly repeats the
// announcement of another node. It has logged nothing since that election, so it cannot have won a later one.
func (a *audit) checkVictories() {
	if len(a.victories.unexplained) != 1 {
		return
	}
	x, y := a.victories.unexplained[0][0], a.victories.unexplained[0][1]
	if x == nil || identity(x.node) == identity(y.node) || y.previous > x.line.Number ||
		y.line.Number > x.line.Number+announcement || digitless(x.line.matched) != digitless(y.line.matched) {
		return
	}
	y.term = x.term
	why := fmt.Sprintf("two leaders in term %d, %s and %s, which was not a candidate", x.term, x.node, y.node)
	a.record(x, y, electionSafety, why, true)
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
			if n.labelled != s.term {
				n.labelled = s.term
				return nil
			}
			s.doubt = fmt.Sprintf("line %d may show the role of a deposed leader", s.line.Number)
		}
		s.kind, s.label = statesLeader, true
	case s.doubt != "" && s.kind == statesLeader:
		s.label = true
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
