package outcome

import (
	"cmp"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
)

// Suite is a test suite as JUnit reports have it.
type Suite struct {
	Name  string
	cases []testCase
}

type testCase struct {
	name    string
	element string // failure, error or skipped; empty if it passed
	// Why, in a line, and all there is to say about it.
	why, text string
}

// Pass adds a test case that passed.
func (s *Suite) Pass(name string) { s.cases = append(s.cases, testCase{name: name}) }

// Fail adds a test case that failed: why, in a line, and all there is to say about it.
func (s *Suite) Fail(name, why, text string) {
	s.cases = append(s.cases, testCase{name, "failure", why, text})
}

// Err adds a test case that came to no answer.
func (s *Suite) Err(name, why string) { s.cases = append(s.cases, testCase{name, "error", why, ""}) }

// Skip adds a test case that was not decided.
func (s *Suite) Skip(name, why string) { s.cases = append(s.cases, testCase{name, "skipped", why, ""}) }

// Record returns the test cases in a form that a file can store.
func Record(s Suite) (cases [][4]string) {
	for _, c := range s.cases {
		cases = append(cases, [4]string{c.name, c.element, c.why, c.text})
	}
	return cases
}

// Restore returns the suite whose cases Record has returned.
func Restore(name string, cases [][4]string) Suite {
	s := Suite{Name: name}
	for _, c := range cases {
		s.cases = append(s.cases, testCase{c[0], c[1], c[2], c[3]})
	}
	return s
}

func (s *Suite) count(element string) (n int) {
	for _, c := range s.cases {
		if c.element == element {
			n++
		}
	}
	return n
}

// JUnit writes test suites as JUnit XML, which continuous integration reads.
func JUnit(w io.Writer, suites ...Suite) error {
	p := &text.Printer{W: w}
	p.Linef(`<?xml version="1.0" encoding="UTF-8"?>`)
	p.Linef("<testsuites>")
	for _, s := range suites {
		name := text.EscapeXML(s.Name)
		p.Linef(`  <testsuite name="%s" tests="%d" failures="%d" errors="%d" skipped="%d">`,
			name, len(s.cases), s.count("failure"), s.count("error"), s.count("skipped"))
		for _, c := range s.cases {
			if c.element == "" {
				p.Linef(`    <testcase name="%s" classname="%s"></testcase>`, text.EscapeXML(c.name), name)
				continue
			}
			p.Linef(`    <testcase name="%s" classname="%s">`, text.EscapeXML(c.name), name)
			content := escapeLines(cmp.Or(c.text, c.why)) // GitLab shows only this, and not the attribute
			p.Linef(`      <%s message="%s">%s</%[1]s>`, c.element, text.EscapeXML(c.why), content)
			p.Linef("    </testcase>")
		}
		p.Linef("  </testsuite>")
	}
	p.Linef("</testsuites>")
	return p.Err
}

func escapeLines(s string) string {
	lines := strings.Split(s, "\n")
	for k, line := range lines {
		lines[k] = text.EscapeXML(line)
	}
	return strings.Join(lines, "&#xA;")
}
