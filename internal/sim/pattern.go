package sim

import (
	"regexp"
	"slices"
	"strings"
)

// A Pattern selects tests, as -run of go test does. An empty one selects all tests.
type Pattern []alternative

// An alternative has an expression for each level of subtests.
type alternative []*regexp.Regexp

// ParsePattern parses regular expressions that are separated by slashes, and alternatives of those.
func ParsePattern(text string) (Pattern, error) {
	var pattern Pattern
	for _, path := range splitOutside(text, "|") {
		var levels alternative
		for _, part := range splitOutside(strings.TrimRight(path, "/"), "/") {
			expression, err := regexp.Compile(strings.ReplaceAll(part, " ", "_"))
			if err != nil {
				return nil, err
			}
			levels = append(levels, expression)
		}
		pattern = append(pattern, levels)
	}
	return pattern, nil
}

// splitOutside splits a regular expression at the separators that are neither escaped nor inside brackets.
func splitOutside(text, separator string) (parts []string) {
	var open error // why the last part is no expression yet
	for part := range strings.SplitSeq(text, separator) {
		if open != nil {
			parts[len(parts)-1] += separator + part
		} else {
			parts = append(parts, part)
		}
		_, open = regexp.Compile(parts[len(parts)-1])
	}
	return parts
}

func (a alternative) admits(test string) bool {
	for i, part := range strings.Split(goName(test), "/") {
		if i < len(a) && !a[i].MatchString(part) {
			return false
		}
	}
	return true
}

// admits reports whether the pattern selects a test, or may select one of its subtests.
func (p Pattern) admits(test string) bool {
	return len(p) == 0 || slices.ContainsFunc(p, func(a alternative) bool { return a.admits(test) })
}

// selects reports whether the pattern selects the whole of a test or subtest.
func (p Pattern) selects(test string) bool {
	return len(p) == 0 || slices.ContainsFunc(p, func(a alternative) bool {
		return a.admits(test) && len(a) <= 1+strings.Count(test, "/")
	})
}

// within returns the value of -test.run for what the pattern selects of some tests or subtests.
func (p Pattern) within(tests ...string) string {
	var paths []string
	for _, test := range tests {
		if p.selects(test) || !p.admits(test) {
			paths = append(paths, exactly(test))
			continue
		}
		for _, a := range p {
			levels := []string{exactly(test)}
			for _, level := range a[min(len(a), 1+strings.Count(test, "/")):] {
				levels = append(levels, level.String())
			}
			if a.admits(test) {
				paths = append(paths, strings.Join(levels, "/"))
			}
		}
	}
	return strings.Join(paths, "|")
}

// around is within for one subtest and its siblings.
func (p Pattern) around(test string) string {
	function, _, _ := strings.Cut(test, "/")
	siblings := exactly(function) + strings.Repeat("/.", strings.Count(test, "/"))
	return strings.ReplaceAll(p.within(test), exactly(test), siblings)
}

// exactly returns the value of -test.run that selects one test or subtest.
func exactly(test string) string {
	parts := strings.Split(goName(test), "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return strings.Join(parts, "/")
}

// selector returns the value of -test.run for the runs of a test.
func (p *Program) selector(test string) string { return p.pattern.within(p.functions(test)...) }
