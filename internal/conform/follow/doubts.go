package follow

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// This file finds reasons why a contradiction between certain lines of a Raft log may not be a violation.

var (
	sourcePosition = regexp.MustCompile(`\w+\.go:\d+`)
	testWords      = mustCompile(`(?i)(?:\b|_)(?:sub)?test|scenario|iteration|\btrial|测试`)
	startWords     = mustCompile(`(?i)\b(?:(?:re)?start|begin|boot|init|launch|creat|set\w* ?up|reset|new\b|run|round|` +
		`case\b|seed|pass|fail\b|ok\b|done|finish|end\b|clean|shut)|---|===|\*\*\*|###|开始`)
)

// noticeBoundary records an unread line that may begin another test: it mentions a test, or else a start or an end
// that is not a node's.
func (r *run) noticeBoundary(line *Line, node string) {
	s := newSubject(sourcePosition.ReplaceAllString(line.Text, ""))
	if testWords.matches(s) || node == "" && startWords.matches(s) {
		r.boundaries = append(r.boundaries, line)
	}
}

// separation returns the reason why a line may belong to another test or group than some of the earlier lines, or "".
func (r *run) separation(earlier []*Line, line *Line) (reason string, guesses []Guess) {
	for _, b := range r.boundaries {
		if earlier[0].Number < b.Number && b.Number < line.Number {
			guess := Guess{b, "the beginning of another test", b.shape(nil) + " => anew"}
			return fmt.Sprintf("line %d may begin another test", b.Number), []Guess{guess}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(line.labels)) {
		k := slices.IndexFunc(earlier, func(l *Line) bool {
			value, ok := l.labels[key]
			return ok && value != line.labels[key]
		})
		if k >= 0 {
			const text = `lines %d and %d differ in the unknown key %.60q; rename it to "group", or remove it`
			return fmt.Sprintf(text, earlier[k].Number, line.Number, key), nil
		}
	}
	return "", nil
}

var separators = strings.NewReplacer("_", "", "-", "", " ", "")

// fold returns the same string for all spellings of a name, such as CurrentTerm and current_term.
func fold(name string) string { return separators.Replace(strings.ToLower(name)) }

// loggerKeys matches the folded keys that loggers add to every line.
var loggerKeys = regexp.MustCompile(`^@?(?:t|ts|time\w*|date\w*|seq\w*|level|lvl|msg|message|caller|source|file|line)$`)

// labels returns the values of a JSON object that neither the model nor a logger accounts for.
func (v *vocabulary) labels(object map[string]json.RawMessage) map[string]string {
	var unknown map[string]string
	for key, value := range object {
		if name := fold(key); v.keys[name] == "" && !loggerKeys.MatchString(name) {
			if unknown == nil {
				unknown = map[string]string{}
			}
			unknown[key] = canonical(scalar(value))
		}
	}
	return unknown
}

// doubtVoteTerms makes the votes that built-in patterns read uncertain if one of them seems to show the voter's term
// from before the request.
func (r *run) doubtVoteTerms() {
	var votes []*statement
	pending := map[string]*statement{} // by candidate, the vote of the highest term since it last stood or won
	standing, stood := map[string]int{}, map[claim]bool{}
	var old *statement
	for _, s := range r.statements {
		node, candidate := identity(s.node), identity(s.candidate)
		switch {
		case s.term == noTerm:
		case s.kind == statesCandidate, s.kind == statesLeader, s.kind == statesLeading:
			if v := pending[node]; old == nil && v != nil && s.kind != statesCandidate && v.term < s.term {
				old = v
			}
			delete(pending, node)
			standing[node], stood[claim{of: node, term: s.term}] = s.term, true
		case s.kind != statesVote:
		case s.line.source == guessed, s.line.source == dialect && s.line.Kinds != nil && s.line.fact("currentTerm") == "":
			votes = append(votes, s)
			if v := pending[candidate]; v == nil || v.term < s.term {
				pending[candidate] = s
			}
			if old == nil && (s.term == 0 || s.term < standing[candidate] && !stood[claim{of: candidate, term: s.term}]) {
				old = s
			}
		}
	}
	if old == nil {
		return
	}
	r.oldTerms = fmt.Sprintf("line %d suggests that a vote is logged before the term is updated", old.line.Number)
	for _, s := range votes {
		s.guess, s.doubt = true, r.oldTerms
	}
}

// ledBefore reports whether the node of a line became leader before it.
func (r *run) ledBefore(line *Line) bool {
	return slices.ContainsFunc(r.statements, func(s *statement) bool {
		return s.kind == statesLeader && s.line.Number < line.Number && identity(s.node) == identity(line.Node)
	})
}

// unreadBefore returns an unread line that may be an event on which the validity of a line depends, or nil.
func (r *run) unreadBefore(line *Line) *Line {
	if r.relevant != nil && r.relevant.Number < line.Number+window {
		return r.relevant
	}
	if own := r.unreadOf[identity(line.Node)]; own != nil && own.Number < line.Number {
		return own
	}
	return nil
}

// guessedStep returns a guessed statement before or near a line that may record a step of an action that the run
// logs elsewhere, or nil.
func (r *run) guessedStep(log *Log, line *Line) *statement {
	logged := map[string]bool{}
	for _, l := range log.Lines {
		logged[l.Kinds[0].Action] = true
	}
	for _, s := range r.statements {
		if s.line.source == guessed && s.line.Number < line.Number+window && logged[log.words.action(s.kind)] {
			return s
		}
	}
	return nil
}
