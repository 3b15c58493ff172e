package follow

import (
	"fmt"
	"slices"
)

// run holds the lines of one test, and after split those of one Raft group in it.
type run struct {
	lines      []*Line
	statements []*statement
	explicit   bool  // it has JSON or mapped events
	relevant   *Line // the first unread line that may be an event
	groups     *Line // the first line that suggests several Raft groups
	parallel   *Line // the first line that shows tests running in parallel
	// mixed is the reason why the run may mix groups or tests, or empty. Nothing in such a run is certain.
	mixed string

	boundaries []*Line          // the unread lines that may begin another test
	unreadOf   map[string]*Line // the first unread line of each node
	snapshot   *Line            // the first line that mentions a snapshot
	prose      *Line            // the first line that was guessed to be a statement
	clocks     clocks
	oldTerms   string // the reason why votes may show an outdated term, or empty
}

var (
	groupMarker = mustCompile(`(?i)(?<marker>\b(?:raft[ _-]?)?(?:gid|group|grp|shard|region|cluster|partition)` +
		`[ _-]?(?:id)?[ :=#"\[(-]{0,3}(?<id>\d+|[a-z]\b|[0-9a-f]{8,})\]?|\bG(?<id>10\d)\b)`)
	severalGroups = mustCompile(`(?i)shard|\bgid\b|multi-?raft|TestJoinLeave|TestMissChange|TestChallenge`)
	parallelTests = mustCompile(`^=== (?:CONT|NAME|PAUSE)\b`)
)

// notice records signs of several groups or tests in a line of text.
func (r *run) notice(line *Line, text subject) {
	if _, ok := severalGroups.find(text); r.groups == nil && (ok || line.group != "") {
		r.groups = line
	}
	if _, ok := parallelTests.find(text); ok && r.parallel == nil {
		r.parallel = line
	}
}

// split returns one run for each Raft group, if all lines name theirs. Otherwise it returns the run itself.
func (r *run) split() (parts []*run) {
	if r.parallel != nil {
		r.mixed = fmt.Sprintf("line %d shows that tests ran in parallel", r.parallel.Number)
	}
	byGroup, marker := map[string]*run{}, r.groups
	part := func(l *Line) *run {
		if byGroup[l.group] == nil {
			group := *r
			group.lines, group.statements = nil, nil
			byGroup[l.group] = &group
			parts = append(parts, byGroup[l.group])
		}
		if marker == nil && l.group != "" {
			marker = l
		}
		return byGroup[l.group]
	}
	for _, l := range r.lines {
		part(l).lines = append(part(l).lines, l)
	}
	for _, s := range r.statements {
		part(s.line).statements = append(part(s.line).statements, s)
	}
	if byGroup[""] == nil {
		return parts
	}
	if marker != nil {
		r.mixed = fmt.Sprintf("line %d suggests several Raft groups, but not every event names its group", marker.Number)
	}
	return []*run{r}
}

// empty reports whether the log has neither events nor statements.
func (l *Log) empty() bool {
	return len(l.Lines) == 0 && !slices.ContainsFunc(l.runs, func(r *run) bool { return len(r.statements) > 0 })
}

// with returns the log with other lines.
func (l *Log) with(lines []*Line) *Log {
	part := *l
	part.Lines = lines
	return &part
}

// explicit reports whether all lines are JSON or mapped.
func (l *Log) explicit() bool {
	return !slices.ContainsFunc(l.Lines, func(l *Line) bool { return !l.explicit() })
}

// guessesBefore returns the lines with guessed readings on which the rejection of a line may depend, the last first.
func (l *Log) guessesBefore(rejected *Line) (lines []*Line) {
	for _, line := range slices.Backward(l.Lines) {
		if line.Number <= rejected.Number && line.source == guessed {
			lines = append(lines, line)
		}
	}
	return lines
}
