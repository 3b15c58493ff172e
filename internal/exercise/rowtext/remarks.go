package rowtext

// This file accounts for the prose that is skipped.

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/base/text"
)

// entitle makes the remarks before the run its title.
func (r *reader) entitle() {
	sorting.StableFunc(r.Remarks, func(a, b Line) int { return a.Number - b.Number })
	var lines []string
	for k, l := range r.Remarks {
		if first := r.Start(); l.Number < first || l.Number == first && l.Headed {
			r.Remarks[k].IsTitle = true
			lines = append(lines, strings.Join(strings.Fields(strings.TrimPrefix(l.Whole, "Title:")), " "))
		}
	}
	r.Title = strings.TrimSuffix(strings.Join(lines, " / "), ":")
}

// Listed returns words such as "3 acceptors (A, B, C)".
func Listed(names []string, one, many string) string {
	if len(names) == 1 {
		many = one
	}
	return fmt.Sprintf("%d %s (%s)", len(names), many, strings.Join(names, ", "))
}

// Count returns words such as "9 messages".
func Count(n int, noun string) string { return text.Count(uint64(n), noun) }

// HasProse reports whether anything but comments was skipped, or a heading was read.
func (s *Sheet) HasProse() bool {
	return slices.ContainsFunc(s.Remarks, func(l Line) bool { return !l.Comment }) ||
		slices.ContainsFunc(s.Lines, func(l Line) bool { return l.Label == heading })
}

// Forbid rejects the first remark that matters. It is for what can be recognized only once the run is known.
func (s *Sheet) Forbid(matters func(Line) bool) error {
	for _, l := range s.Remarks {
		if !l.Comment && matters(l) {
			return s.Unreadable(l)
		}
	}
	return nil
}

var note = Pattern(`(?i)^\W*(note|remark|hint)\b`)

// Continues rejects a heading between two lines without names, where nothing else shows that another exercise begins.
func (s *Sheet) Continues(earlier, later Line) error {
	for _, l := range s.Remarks {
		between := earlier.Number < l.Number && (l.Number < later.Number || l.Number == later.Number && l.Headed)
		if between && !note().MatchString(l.Whole) && !axis().MatchString(l.Whole) {
			const text = "%.40q interrupts the run: expected one exercise; if it is a remark, begin it with //"
			return l.Errorf(text, strings.TrimSpace(l.Whole))
		}
	}
	return nil
}

var (
	numerals = strings.Fields("zero one two three four five six seven eight nine")
	cluster  = Pattern(`(?i)(?:^|[\s(])(\d|` + strings.Join(numerals, "|") + `)[- ](?:raft |paxos )?` +
		`(?:participant|` + nodeWords + `)`)
	nameWord = Pattern(`\b\pL+\d+\b`)
)

// Covers rejects a remark that counts more than n nodes, or names a further one: that changes quorums and vectors. The
// advice says how to add a node.
func (s *Sheet) Covers(names []string, n int, advice string) error {
	further := func(word string) bool {
		return len(names) >= n && Alike(word, names[0]) && !questionTag().MatchString(word) && Find(names, word) < 0
	}
	for _, l := range s.Remarks {
		stated := 0
		for _, m := range cluster().FindAllStringSubmatch(l.Whole, -1) {
			digit, _ := strconv.Atoi(m[1]) // 0 for a word
			stated = max(stated, digit, slices.Index(numerals, strings.ToLower(m[1])))
		}
		if !l.Comment && (stated > n || slices.ContainsFunc(nameWord().FindAllString(l.Whole, -1), further)) {
			return l.Errorf("%.50q speaks of more than the %d nodes that were read: %s, or begin the remark with #",
				strings.TrimSpace(l.Whole), n, advice)
		}
	}
	return nil
}

// Retitled returns the text with a "#" before each line of prose that read rejects, and the numbers of those lines. It
// is for stored texts: earlier releases took such a line for the title, whatever it held.
func Retitled(text string, read func(string) error) (_ string, numbers []int) {
	lines := strings.Split(text, "\n")
	for {
		rejected, ok := errors.AsType[*LineError](read(strings.Join(lines, "\n")))
		if !ok || rejected.Number > len(lines) || slices.Contains(numbers, rejected.Number) {
			break
		}
		line := strings.TrimSpace(lines[rejected.Number-1])
		wasTitle := headingName().MatchString(line) || prose().MatchString(line) && !strings.ContainsAny(line, ":=|>")
		if !wasTitle && !strings.HasPrefix(line, heading) {
			break
		}
		lines[rejected.Number-1] = "# " + line
		numbers = append(numbers, rejected.Number)
	}
	return strings.Join(lines, "\n"), numbers
}
