package sim

import (
	"bytes"
	"slices"
	"strings"
)

// subtests follows the lines by which package testing says which subtest is running.
type subtests struct {
	begun    []string // with the test itself
	current  string
	speakers []string // of each message
}

// announce takes a line such as "=== RUN name".
func (s *subtests) announce(action, name string) {
	if action == "RUN" {
		s.begun = append(s.begun, name)
	}
	if action == "RUN" || action == "CONT" || action == "NAME" {
		s.current = name
	}
}

// hear takes any other line.
func (s *subtests) hear(line []byte) {
	if bytes.Contains(line, []byte(".go:")) && printed.Match(line) && !bytes.HasPrefix(line, []byte("        ")) {
		s.speakers = append(s.speakers, s.current)
	}
}

// speaker returns the subtest that has printed a message, which so many others have followed, or "".
func (s *subtests) speaker(later int) string {
	if i := len(s.speakers) - 1 - later; i >= 0 && strings.Contains(s.speakers[i], "/") {
		return s.speakers[i]
	}
	return ""
}

// allSkipped reports whether there are subtests, and each that has none of its own is among skips.
func (s *subtests) allSkipped(skips []string) bool {
	return len(skips) > 0 && !slices.ContainsFunc(s.begun, func(name string) bool {
		return !slices.ContainsFunc(skips, func(skip string) bool { return strings.HasPrefix(skip+"/", name+"/") })
	})
}
