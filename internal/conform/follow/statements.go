package follow

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file checks what lines state about terms, leaders, votes and applied entries against Raft's invariants. It
// needs no steps, and takes one pass over the log.

// The kinds of statement.
const (
	statesLeader    = "leader"
	statesLeading   = "leading" // the line is labelled with the role of a leader
	statesVote      = "vote"
	statesCandidate = "candidate"
	statesTerm      = "term"
	statesApplied   = "applied"
	statesStart     = "start"
)

var statementKinds = []string{
	statesLeader, statesLeading, statesVote, statesCandidate, statesTerm, statesApplied, statesStart,
}

// anyTerm names a term that occurs somewhere in a line. It is used only for guessed statements.
const anyTerm = "anyTerm"

// noTerm is the term of a statement that has none.
const noTerm = -1

// statement is a claim that a line makes about a node.
type statement struct {
	kind      string
	line      *Line
	node      string // empty if the line does not say
	term      int
	candidate string // of a vote; empty if the line does not say
	index     string // of an applied entry
	value     string // of an applied entry
	hearsay   bool   // another node wrote the line, possibly much later
	guess     bool
	label     bool   // its term is that of a label or of another line, so it says little about the order of terms
	doubt     string // the reason why it is a guess, if a map file cannot confirm it
	previous  int    // the number of the last line of its node before it, or 0
}

// pointer matches an address, which differs between servers that apply the same command.
var pointer = regexp.MustCompile(`(?i)(?:0x|@)[0-9a-f]{5,}`)

var serverName = regexp.MustCompile(`^[Ss]?0*(\d+)$`)

// identity returns the same string for all spellings of a node, such as S1 and 1.
func identity(node string) string { return serverName.ReplaceAllString(node, "$1") }

func parseTerm(text string) int {
	if n, err := strconv.Atoi(canonical(text)); err == nil && n >= 0 {
		return n
	}
	return noTerm
}

// state records the statement of a line that matches a "states" pattern. It reports false if values are missing.
func (r *reader) state(line *Line, p *pattern) bool {
	kind := p.states
	get := func(names ...string) string { return captured(line.captures, names...) }
	s := &statement{
		kind: kind, line: line, node: get("about", "node"), hearsay: get("about") != "", candidate: get("from"),
		term: parseTerm(get("term", "currentTerm", anyTerm)), index: canonical(get("index")),
		value: canonical(get("value")), guess: line.source == guessed,
	}
	if kind == statesApplied && s.value == "" && s.term != noTerm {
		s.index, s.value = s.index+" ", fmt.Sprint("an entry of term ", s.term) // not comparable with a command
	}
	if s.term != noTerm && captured(line.captures[:line.certain], "term", "currentTerm") == "" && kind != statesApplied {
		s.guess = true
	}
	if s.guess && kind == statesLeader && s.term == 0 { // it is the term of something else, such as an entry
		s.term = noTerm
	}
	prose := line.source == guessed
	if prose && !s.attribute() {
		r.log.Other++
		return true
	}
	if prose && kind != statesStart {
		r.run.prose = cmp.Or(r.run.prose, line)
	}
	if prose && kind == statesCandidate {
		s.term = r.candidacyTerm(s, p)
	}
	switch {
	case prose && kind == statesTerm: // it may have been printed long after its term
		r.log.Other++
		return true
	case s.node == "" && (kind != statesLeader || s.term == noTerm || s.guess),
		kind == statesApplied && (s.index == "" || s.value == "" || pointer.MatchString(s.value)),
		s.term == noTerm && !prose && (kind == statesVote || kind == statesCandidate || kind == statesTerm),
		s.term <= 0 && kind == statesLeading:
		return false
	}
	r.run.statements = append(r.run.statements, s)
	return true
}

// imply records the statement that an event implies, if any.
func (r *reader) imply(line *Line) {
	s := &statement{line: line, node: line.Node, guess: line.source == guessed}
	names := []string{"currentTerm", "term"}
	switch action := line.Kinds[0].Action; {
	case line.Node == "", len(line.Kinds) > 1, line.Kinds[0].After:
		return
	case action == r.log.words.Victory:
		s.kind = statesLeader
	case action == r.log.words.Candidacy:
		s.kind = statesCandidate
	case action == r.log.words.Vote && strings.EqualFold(line.fact("granted"), "true"):
		s.kind, s.candidate = statesVote, line.fact("from")
		if names = []string{"term"}; s.candidate == "" {
			return
		}
	default:
		return
	}
	s.term = parseTerm(cmp.Or(line.fact(names[0]), line.fact(names[len(names)-1])))
	if s.term == noTerm && line.source != structured {
		// In a vote, currentTerm may be the term before the request. The search allows for that in mapped lines.
		if s.kind == statesVote && line.source == mapped && line.fact("currentTerm") != "" {
			return
		}
		s.term, s.guess = parseTerm(captured(line.captures, "term", "currentTerm", anyTerm)), true
	}
	if s.term != noTerm || s.kind == statesLeader && s.guess || line.source == guessed {
		r.run.statements = append(r.run.statements, s)
	}
}

// Conflict is a pair of lines that contradict an invariant, whatever steps lie between them.
type Conflict struct {
	Earlier, Later *Line
	Invariant      string
	Why            string

	statements [2]*statement
	guess      bool // it depends on a guessed reading
}

// The invariants that statements are checked against.
const (
	electionSafety     = "ElectionSafety (at most one leader per term)"
	oneVote            = "one vote per server and term"
	stateMachineSafety = "StateMachineSafety (all servers apply the same entry at an index)"
	monotonicTerms     = "a server's term never decreases"
)

// audit is the result of checking the statements of one run.
type audit struct {
	conflict *Conflict    // the first one of the greatest weight
	checked  []*statement // those that had enough values to be checked
	termless []*statement // the guessed votes and leaders whose terms are unknown
	counts   Checked
	restart  string // the first sign that another test began without a header, or empty
	since    int    // the line of that sign

	explicit  bool // the run has JSON or mapped events, so guessed terms are not tracked
	first     map[claim]*statement
	nodes     map[string]*nodeAudit
	restarted map[string]bool
	victories victories
}

// claim identifies something that has only one value, such as the leader of a term.
type claim struct {
	kind, of string
	term     int
	// Statements without a value are compared only with each other. Certain ones are also compared separately, so
	// that a guess does not hide a violation.
	anonymous, certain bool
}

type nodeAudit struct {
	latest     *statement // with the highest term
	candidacy  *statement // the last one, until the node becomes leader
	settled    int        // the highest term in which the node has voted for another or been leader
	stood, led int        // the terms of its last candidacy and leadership
	stale      bool       // the candidacy is not for a later term than that
	labelled   int        // the last term in which its role label was withdrawn
	started    bool
}

func auditRun(r *run) *audit {
	a := &audit{first: map[claim]*statement{}, nodes: map[string]*nodeAudit{}, restarted: map[string]bool{}}
	a.explicit = r.explicit
	for _, s := range r.statements {
		node := identity(s.node)
		if a.nodes[node] == nil {
			a.nodes[node] = &nodeAudit{settled: noTerm, stood: noTerm, led: noTerm}
		}
		if a.complete(a.nodes[node], s) == nil {
			continue
		}
		if !s.hearsay && s.node != "" && (s.doubt == "" || !s.label || s.kind != statesLeader) {
			a.victories.add(a.nodes[node], s)
			a.track(a.nodes[node], s)
		}
		switch {
		case s.kind == statesApplied:
			a.unique(claim{kind: s.kind, of: s.index}, s)
		case s.term == noTerm && s.line.source == guessed && (s.kind == statesLeader || s.kind == statesVote):
			a.termless = append(a.termless, s)
			continue
		case s.term == noTerm, s.kind == statesStart:
			continue
		case s.kind == statesLeader:
			a.unique(claim{kind: s.kind, term: s.term, anonymous: s.node == ""}, s)
			if s.node != "" { // a leader has voted for itself
				a.unique(claim{kind: statesVote, of: node, term: s.term}, s)
			}
		case s.kind == statesVote:
			a.unique(claim{kind: s.kind, of: node, term: s.term, anonymous: s.candidate == ""}, s)
		}
		a.checked = append(a.checked, s)
	}
	a.checkVictories()
	a.count()
	return a
}

// count counts the different elections, votes and applied entries among the checked statements.
func (a *audit) count() {
	seen := map[claim]bool{}
	for _, s := range a.checked {
		c, total := claim{kind: s.kind, term: s.term}, &a.counts.Elections
		switch s.kind {
		case statesLeader:
		case statesVote:
			c.of, total = identity(s.node), &a.counts.Votes
		case statesApplied:
			c.of, c.term, total = strings.TrimSpace(s.index), 0, &a.counts.Entries
		default:
			continue
		}
		if !seen[c] {
			seen[c] = true
			*total++
		}
	}
}

// track follows the term of a node through its own statements.
func (a *audit) track(n *nodeAudit, s *statement) {
	switch s.kind {
	case statesApplied:
		return
	case statesStart:
		if n.started || n.latest != nil {
			a.suspect(s, fmt.Sprintf("%s starts again", s.node), false)
		}
		n.started = true
		return
	case statesCandidate:
		n.candidacy, n.stood, n.stale = s, s.term, s.term != noTerm && s.term <= n.settled
	case statesLeader:
		if c := n.candidacy; c != nil && n.stale && c.term == s.term {
			why := fmt.Sprintf("%s enters term %d again", s.node, s.term)
			a.suspect(c, why, !s.line.explicit())
			if s.line.source == guessed && n.led == s.term {
				a.record(c, s, monotonicTerms, why, true)
			}
		}
		n.candidacy, n.led, n.settled = nil, s.term, max(n.settled, s.term)
	case statesVote:
		if identity(s.candidate) != identity(s.node) {
			n.settled = max(n.settled, s.term)
		}
	}
	switch {
	case s.term == noTerm, s.guess && a.explicit:
	case s.label && (s.kind == statesVote || n.latest != nil && s.term < n.latest.term):
	case n.latest == nil || s.term >= n.latest.term:
		n.latest = s
	default:
		why := fmt.Sprintf("%s goes back from term %d to term %d", s.node, n.latest.term, s.term)
		// Another test begins in a low term, and its nodes campaign or vote before they lead.
		a.suspect(s, why, !s.line.explicit() && (s.line.source != guessed || s.kind != statesLeader || s.term == 1))
		a.record(n.latest, s, monotonicTerms, why, false)
	}
}

// suspect records that a node seems to have lost its state. That suggests another test if it is decisive, or if it
// happens to a second node.
func (a *audit) suspect(s *statement, why string, decisive bool) {
	a.restarted[identity(s.node)] = true
	if a.restart == "" && (decisive || len(a.restarted) > 1) {
		a.restart, a.since = fmt.Sprintf("%s in line %d", why, s.line.Number), s.line.Number
	}
}

// unique checks that a statement agrees with the first one about the same claim.
func (a *audit) unique(c claim, s *statement) {
	for _, c.certain = range []bool{false, true} {
		if c.certain && s.guess {
			break
		}
		first := a.first[c]
		if first == nil {
			a.first[c] = s
			continue
		}
		if first.doubt != "" && s.doubt == "" { // a doubtful statement must not hide a later contradiction
			a.first[c] = s
		}
		x, y := first.answer(c.kind), s.answer(c.kind)
		switch {
		case c.anonymous && c.kind == statesLeader:
			a.record(first, s, electionSafety, fmt.Sprintf("the election of term %d is won twice", s.term), true)
		case c.anonymous:
			a.record(first, s, oneVote, fmt.Sprintf("%s grants two votes in term %d", s.node, s.term), true)
		case identity(x) == identity(y):
		case c.kind == statesLeader:
			a.record(first, s, electionSafety, fmt.Sprintf("two leaders in term %d, %s and %s", s.term, x, y), false)
		case c.kind == statesVote:
			a.record(first, s, oneVote, fmt.Sprintf("%s votes for both %s and %s in term %d", s.node, x, y, s.term), false)
		default:
			index := strings.TrimSpace(s.index)
			why := fmt.Sprintf("%s applies %s at index %s, but %s applies %s", first.node, x, index, s.node, y)
			a.record(first, s, stateMachineSafety, why, false)
		}
	}
}

// answer returns the value that a statement gives to a claim of this kind.
func (s *statement) answer(kind string) string {
	switch {
	case kind == statesApplied:
		return s.value
	case s.kind == statesVote:
		return s.candidate
	}
	return s.node
}

// record keeps the first conflict of the greatest weight.
func (a *audit) record(x, y *statement, invariant, why string, guess bool) {
	c := &Conflict{x.line, y.line, invariant, why, [2]*statement{x, y}, guess || x.guess || y.guess}
	if a.conflict == nil || c.weight() > a.conflict.weight() {
		a.conflict = c
	}
}

// weight ranks conflicts: certain ones first, then two leaders, and last those with a known doubt.
func (c *Conflict) weight() int {
	switch {
	case !c.guess:
		return 3
	case c.doubt() != "":
		return 0
	case c.Invariant == electionSafety:
		return 2
	}
	return 1
}

func (c *Conflict) doubt() string { return cmp.Or(c.statements[1].doubt, c.statements[0].doubt) }

// checkCandidates checks that no candidate votes for another server in its own term, which the search would also
// find. It applies only if candidates log their new term, as a leader with the term of its candidacy shows.
func (a *audit) checkCandidates() {
	candidacies, newTerms := map[claim]*statement{}, false
	key := func(s *statement) claim { return claim{of: identity(s.node), term: s.term} }
	for _, s := range a.checked {
		if s.kind == statesCandidate {
			candidacies[key(s)] = s
		}
		newTerms = newTerms || s.kind == statesLeader && candidacies[key(s)] != nil
	}
	for _, s := range a.checked {
		c := candidacies[key(s)]
		if !newTerms || c == nil || s.kind != statesVote || s.candidate == "" || identity(s.candidate) == key(s).of {
			continue
		}
		why := fmt.Sprintf("%s votes for %s in term %d, in which it is a candidate", s.node, s.candidate, s.term)
		if c.line.Number > s.line.Number {
			c, s = s, c
		}
		a.record(c, s, oneVote, why, true)
	}
}

// mixedAt returns the reason why the lines up to this one may belong to several tests, or "". Nodes of another test
// may show that only some lines later.
func (a *audit) mixedAt(line *Line) string {
	if line.Number+window < a.since {
		return ""
	}
	return a.restart
}

// leaderBefore reports whether a leader was elected before the line.
func (a *audit) leaderBefore(line *Line) bool {
	return slices.ContainsFunc(a.checked, func(s *statement) bool {
		return s.kind == statesLeader && s.line.Number < line.Number
	})
}
