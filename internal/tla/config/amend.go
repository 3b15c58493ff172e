package config

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// definitionMark starts a comment that holds a definition, for an expression that was given as a flag.
const definitionMark = `\*! `

// GoalStem begins the name of the definition that an expression of Questions.Reach becomes.
const GoalStem = "_Goal"

var (
	embedded   = regexp.MustCompile(`(?ms)^-{4,}[ \t]*CONFIG\b[^\n]*\n(.*?)(?:^={4,}|\z)`)
	identifier = regexp.MustCompile(`^[\w!]+$`)
)

// blank replaces a part of a text with spaces, and keeps its lines.
func blank(text string, start, end int) string {
	b := []byte(text)
	for k := start; k < end; k++ {
		if b[k] != '\n' {
			b[k] = ' '
		}
	}
	return string(b)
}

// Embedded returns the section "---- CONFIG Name ----" of a module's file, in the lines in which it is written.
func Embedded(text string) (config string, found bool) {
	at := embedded.FindStringSubmatchIndex(text)
	if at == nil {
		return "", false
	}
	return strings.Repeat("\n", strings.Count(text[:at[2]], "\n")) + text[at[2]:at[3]], true
}

// Definitions returns the definitions that Amend has put into a configuration.
func Definitions(text string) (all string) {
	for line := range strings.Lines(text) {
		if definition, ok := strings.CutPrefix(line, definitionMark); ok {
			all += strings.TrimSpace(definition) + "\n"
		}
	}
	return all
}

// Amend returns a configuration with the statements that flags ask for. They replace those that contradict them.
// If none selects the behaviours, defined tells whether the module has the usual names for that.
func Amend(file *source.File, q tlafiles.Questions, defined func(name string) bool) (*source.File, error) {
	c, err := Parse(file)
	if err != nil {
		return nil, err
	}
	text := file.Text
	var more strings.Builder
	name := func(stem string, n int, expression string) string {
		if expression = strings.Join(strings.Fields(expression), " "); identifier.MatchString(expression) &&
			expression != "TRUE" && expression != "FALSE" {
			return expression
		}
		fmt.Fprintf(&more, "%s%s%d == %s\n", definitionMark, stem, n+1, expression)
		return fmt.Sprint(stem, n+1)
	}
	list := func(keyword, stem string, expressions []string) {
		for k, e := range expressions {
			n := name(stem, k, e)
			fmt.Fprintf(&more, "%s %s\n", keyword, n)
		}
	}
	drop := func(keywords ...string) {
		for _, keyword := range keywords {
			at := c.statements[keyword]
			text = blank(text, at.Start, at.End)
		}
	}
	for k, given := range q.Constants {
		constant, value, ok := strings.Cut(given, "=")
		if constant = strings.TrimSpace(constant); !ok || !identifier.MatchString(constant) || value == "" {
			return nil, fmt.Errorf("invalid constant %q: expected NAME=VALUE, such as N=3 or 'Nodes={a, b}'", given)
		}
		if !defined(constant) {
			return nil, fmt.Errorf("invalid constant %q: the module has no constant %s", given, constant)
		}
		for _, b := range c.Constants {
			if b.Name.Text == constant && b.Module.Text == "" {
				text = blank(text, b.At.Start, b.At.End)
			}
		}
		line := "CONSTANT " + constant + " = " + strings.Join(strings.Fields(value), " ")
		if one, err := Parse(&source.File{Text: line}); err != nil || len(one.Constants) != 1 || len(one.statements) != 1 {
			line = "CONSTANT " + constant + " <- " + name("_Constant", k, "("+value+")")
		}
		more.WriteString(line + "\n")
	}
	unselected := c.Specification.Text+c.Init.Text+c.Next.Text+q.Spec+q.Init+q.Next == ""
	switch {
	case q.Spec != "" || unselected && defined("Spec"):
		drop("SPECIFICATION", "INIT", "NEXT")
		list("SPECIFICATION", "_Spec", []string{cmp.Or(q.Spec, "Spec")})
	case q.Init+q.Next != "" || unselected && defined("Init") && defined("Next"):
		drop("SPECIFICATION", "INIT", "NEXT")
		list("INIT", "_Init", []string{cmp.Or(q.Init, c.Init.Text, "Init")})
		list("NEXT", "_Next", []string{cmp.Or(q.Next, c.Next.Text, "Next")})
	}
	list("INVARIANT", "_Invariant", q.Invariants)
	list("PROPERTY", "_Property", q.Properties)
	list("CONSTRAINT", "_Constraint", q.Constraints)
	list("_POSSIBLE", GoalStem, q.Reach)
	if q.NoDeadlock || len(q.Reach) > 0 && file.Text == "" {
		drop("CHECK_DEADLOCK")
		more.WriteString("CHECK_DEADLOCK FALSE\n")
	}
	return &source.File{Name: file.Name, Text: text + "\n" + more.String()}, nil
}
