package rowtext

// This file quotes the prose that an answer ignores. No list of words can tell which prose changes a run, so only its
// position and its punctuation decide where it is quoted.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/base/text"
)

// Ignore records words that a reader skips in a line which it otherwise reads.
func (s *Sheet) Ignore(l Line, words string) {
	if strings.TrimSpace(words) != "" {
		s.unread = append(s.unread, Line{Number: l.Number, Whole: words})
	}
}

// Reading says in one line what was read: the given parts, and the words that were not.
func (s *Sheet) Reading(parts ...string) string {
	var clauses []string
	if len(parts) > 0 {
		clauses = append(clauses, strings.Join(parts, ", "))
	}
	if s.Title != "" {
		clauses = append(clauses, "the words of the title "+quoted(s.Title)+" are not applied")
	}
	if skipped := s.skipped(); len(skipped) > 0 {
		clauses = append(clauses, "the answer ignores "+text.Series(located(skipped), "and"))
	}
	return strings.Join(clauses, "; ")
}

// Ignored quotes the prose that may change the run, as in "'(not delivered)' in line 2".
// It is empty if there is none. A title, a heading or a question counts only if it names one of the given nodes.
func (s *Sheet) Ignored(nodes ...string) string {
	const mostQuoted = 3 // Reading has all
	quotes := located(slices.DeleteFunc(s.prose(), func(l Line) bool {
		if !l.isAuthorsComment() && Mentions(l.Whole, nodes) {
			return false
		}
		precedesRun := l.IsTitle || l.Number < s.Start()
		return l.Comment || precedesRun || isQuestion(l.Whole) || axis().MatchString(l.Whole)
	}))
	if further := len(quotes) - mostQuoted; further > 0 {
		quotes = append(quotes[:mostQuoted], Count(further, "further remark"))
	}
	return text.Series(quotes, "and")
}

// NotApplied refuses an exercise with prose that may change its run, given the quotes of [Sheet.Ignored].
func NotApplied(quotes string) error {
	return fmt.Errorf("cannot apply %s, which may change the answer; write the events themselves, and begin a mere "+
		"remark with //", quotes)
}

// skipped returns the prose that is neither the title nor a comment with "#", in the order of the text.
func (s *Sheet) skipped() []Line {
	return slices.DeleteFunc(s.prose(), func(l Line) bool { return l.IsTitle || l.Comment })
}

// prose returns all words that are not read, in the order of the text.
func (s *Sheet) prose() []Line {
	all := slices.Concat(s.Remarks, s.unread)
	sorting.StableFunc(all, func(a, b Line) int { return a.Number - b.Number })
	return all
}

var (
	questionEnd = Pattern(`[?？][\s)]*$`)
	clauseEnd   = Pattern(`[.!;,]\s|[。！；，]`)
)

// isQuestion reports whether a text only asks. "If B is down, what is chosen?" also assumes something.
func isQuestion(text string) bool {
	return questionEnd().MatchString(text) && !clauseEnd().MatchString(text)
}

func located(remarks []Line) (quotes []string) {
	for _, l := range remarks {
		quotes = append(quotes, fmt.Sprintf("%s in line %d", quoted(l.Whole), l.Number))
	}
	return quotes
}

func quoted(text string) string {
	const longest = 70 // characters
	text = strings.Join(strings.Fields(text), " ")
	if width(text) > longest {
		text = string([]rune(text)[:longest]) + "..."
	}
	return "'" + safe.Line(text) + "'"
}
