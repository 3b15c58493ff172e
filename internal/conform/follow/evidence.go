package follow

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Evidence describes what an answer rests on.
type Evidence struct {
	Steps      map[string]int // the number of validated lines, by action
	Statements map[string]int // the number of statements that were checked against the invariants, by kind
	StatedOnly int            // the number of lines with such a statement whose steps were not validated
	Guessed    int            // the number of checked lines whose meaning was guessed
	Unsearched string         // the reason why the steps of some run were not validated, or empty
	Reordered  int            // the number of lines that are valid only before an earlier line of another node
	Nodes      []string       // how the names of nodes were read, if that was chosen, such as "alice is c1"

	Checked Checked // what the statements cover

	Assumed map[string]int      // the number of unlogged steps in the matching behaviour, by action
	Ignored map[string][]string // the keys that were not compared with the model, each with its events

	termless *statement // the first vote or new leader that could be checked neither as a step nor as a statement
}

// Checked counts what the statements of a log cover, over all of its runs.
type Checked struct {
	Elections int `json:"elections"` // terms with a known leader
	Votes     int `json:"votes"`     // pairs of a voter and a term
	Entries   int `json:"entries"`   // indexes at which an entry was applied
}

// Fault is a line that looks like a JSON event but is not one.
type Fault struct {
	Line    *Line
	Problem string // a predicate, such as "is not valid JSON"

	broken bool // it is not valid JSON
	lost   bool // an event of the model was probably lost
}

// maxFaults limits Log.Faults, separately for lost events and for other faults.
const maxFaults = 5

func (l *Log) report(line *Line, problem string, broken, lost bool) {
	l.Other++
	l.fault(line, problem, broken, lost)
}

func (l *Log) fault(line *Line, problem string, broken, lost bool) {
	l.Faulty++
	alike := 0
	for _, f := range l.Faults {
		if f.lost == lost {
			alike++
		}
		if !lost && f.Problem == problem {
			return
		}
	}
	if alike < maxFaults {
		l.Faults = append(l.Faults, Fault{Line: line, Problem: problem, broken: broken, lost: lost})
	}
}

// lostEvent returns the first line that was probably meant as an event, or nil.
func (l *Log) lostEvent() *Fault {
	if k := slices.IndexFunc(l.Faults, func(f Fault) bool { return f.lost }); k >= 0 {
		return &l.Faults[k]
	}
	return nil
}

// Unread describes the lines of one shape that no pattern reads.
type Unread struct {
	First *Line
	Count int

	relevant bool   // it mentions something that the model has
	voting   bool   // it mentions votes
	records  string // what it may record that the audit would check, such as "a vote", or empty
}

// maxShapes limits the number of different shapes that are counted.
const maxShapes = 5000

// skip counts a line that no pattern reads.
func (l *Log) skip(line *Line, r *run) {
	l.Other++
	if node := identity(captured(line.captures, "node")); node != "" && r.unreadOf[node] == nil {
		l.Silent, r.unreadOf[node] = cmp.Or(l.Silent, line), line
	}
	if l.unread == nil {
		l.unread = map[string]*Unread{}
	}
	key := digitless(line.matched)
	u := l.unread[key]
	if u == nil {
		s := newSubject(line.matched)
		u = &Unread{First: line, relevant: l.words.relevant.matches(s), voting: l.words.voting.matches(s)}
		u.records = l.words.mayRecord(s)
		if len(l.unread) < maxShapes || u.records != "" && len(l.unread) < 2*maxShapes {
			l.unread[key] = u
		}
	}
	if u.Count++; u.relevant && r.relevant == nil {
		r.relevant = line
	}
}

// digitless returns the beginning of a line without its digits, as a cheap key for its shape.
func digitless(text string) string {
	return strings.Map(func(c rune) rune {
		if '0' <= c && c <= '9' {
			return -1
		}
		return c
	}, text[:min(len(text), 2*maxShape)])
}

// commonest returns the shapes of unread lines: those that may be statements, then relevant ones, then by frequency.
func (l *Log) commonest() []*Unread {
	rank := func(u *Unread) int { return slices.Index([]bool{u.records != "", u.relevant, true}, true) }
	return slices.SortedFunc(maps.Values(l.unread), func(a, b *Unread) int {
		return cmp.Or(rank(a)-rank(b), b.Count-a.Count, a.First.Number-b.First.Number)
	})
}

// maxSuggestions limits the patterns in a starter map, and the guesses that are shown.
const maxSuggestions = 8

// starter returns a map file with a pattern for each of the commonest shapes of unread lines.
func (l *Log) starter(actions []string) []string {
	shapes := l.commonest()
	if len(shapes) == 0 {
		return nil
	}
	file := []string{
		"# mcheck_format: 1",
		`# End each pattern with "=> ACTION", or with "=>" if the line is not an event.`,
		`# Capture values as in (?<node>\d+), and check the groups that are already there.`,
		"# Actions: " + strings.Join(actions, ", "),
	}
	for _, u := range shapes[:min(len(shapes), maxSuggestions)] {
		file = append(file, fmt.Sprintf("# %d like line %d", u.Count, u.First.Number), u.First.shape(nil))
	}
	return file
}

// shape returns a pattern for the line. It has a group for the first capture of each name; rename changes names.
func (l *Line) shape(rename map[string]string) string {
	var captures []capture
	for _, c := range l.captures {
		c.Name = cmp.Or(rename[c.Name], c.Name)
		at := c.to <= len(l.matched) && l.matched[c.from:c.to] == c.Value // a user's pattern matched the original text
		if at && c.Name != anyTerm && captured(captures, c.Name) == "" {
			captures = append(captures, c)
		}
	}
	return shape(l.matched, captures)
}

// insufficient returns the reason why a log without contradictions shows too little, or "".
func (l *Log) insufficient(e *Evidence, checked int) string {
	votes := max(e.Statements[statesVote], e.Steps[l.words.Vote])
	leaders := max(e.Statements[statesLeader], e.Steps[l.words.Victory])
	if s := e.termless; s != nil {
		return fmt.Sprintf("line %d records a %s, but not its term", s.line.Number, s.kind)
	}
	unread := 0
	for _, u := range l.commonest() {
		if u.records != "" || u.voting && votes == 0 {
			return fmt.Sprintf("line %d may record %s, but no pattern reads it", u.First.Number, cmp.Or(u.records, "a vote"))
		}
		unread += u.Count
	}
	switch {
	case votes+leaders+e.Statements[statesApplied] < 2:
		return "too little to check: fewer than two lines were recognised as a vote, a new leader or an applied entry"
	case checked <= 5 && unread > 4*checked:
		return fmt.Sprintf("too little to check: %d lines were recognised, and %d were not", checked, unread)
	}
	return ""
}

// insufficientJSON is like insufficient, for JSON events. It does not apply to logs that package trace wrote.
func (l *Log) insufficientJSON(e *Evidence, checked int) string {
	switch {
	case !l.basic || l.traced || slices.ContainsFunc(l.Lines, func(l *Line) bool { return l.source != structured }):
	case checked < 2:
		return "too little to check: the log has only one event"
	case checked <= 5 && checked == e.Steps[l.words.Candidacy]:
		return "too little to check: the log has only timeouts"
	}
	return ""
}

// Guess is a reading of a line that may be wrong.
type Guess struct {
	Line    *Line
	Reading string // such as "Timeout node=S0"
	Map     string // the line of a map file that confirms the reading
}

// stepGuesses returns the readings of some lines as steps, one for each shape.
func stepGuesses(lines []*Line) (all []Guess) {
	seen := map[string]bool{}
	for _, l := range lines {
		if seen[digitless(l.matched)] || len(all) == maxSuggestions {
			continue
		}
		seen[digitless(l.matched)] = true
		var kinds []string
		for _, k := range l.Kinds {
			name := k.Action
			if k.After {
				name = "after " + name
			}
			kinds = append(kinds, name+assignments(k.Facts))
		}
		step := strings.Join(kinds, " | ")
		all = append(all, Guess{l, step + " node=" + l.Node + assignments(l.Facts), l.shape(nil) + " => " + step})
	}
	return all
}

func assignments(facts []Fact) (text string) {
	for _, f := range facts {
		text += " " + f.Name + "=" + f.Value
	}
	return text
}

// guesses returns the guessed readings of the two lines.
func (c *Conflict) guesses() (all []Guess) {
	for _, s := range c.statements {
		if !s.guess || s.doubt != "" {
			continue
		}
		reading := fmt.Sprintf("%s is %s in term %d", s.node, s.kind, s.term)
		switch s.kind {
		case statesVote:
			reading = fmt.Sprintf("%s votes for %s in term %d", s.node, s.candidate, s.term)
		case statesApplied:
			reading = fmt.Sprintf("%s applies %s at index %s", s.node, s.value, s.index)
		case statesTerm:
			reading = fmt.Sprintf("%s is in term %d", s.node, s.term)
		}
		pattern := s.line.shape(map[string]string{anyTerm: "term", "currentTerm": "term"})
		all = append(all, Guess{s.line, reading, pattern + " => states " + s.kind})
	}
	return all
}
