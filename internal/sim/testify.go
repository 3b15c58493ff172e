package sim

import (
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// This file reads the messages and finds the suites of testify.

var (
	testifyTrace  = regexp.MustCompile(`\n\s*Error Trace:\s+(.+\.go:\d+)`)
	testifyCaller = regexp.MustCompile(`\n\t +\t+.+\.(?:go|s):\d+`) // a further line of that field

	// These match a field with up to two more lines of it.
	testifyError    = regexp.MustCompile(`\n\s*Error: +\t(.*(?:\n\t +\t.*){0,2})`)
	testifyMessages = regexp.MustCompile(`\n\s*Messages: +\t(.*(?:\n\t +\t.*){0,2})`)
)

func inTestify(file string) bool { return strings.Contains(file, "/stretchr/testify") }

// suiteRunners returns the functions of a file that call suite.Run.
func suiteRunners(file *ast.File) (names []string) {
	i := slices.IndexFunc(file.Imports, func(s *ast.ImportSpec) bool {
		return strings.HasSuffix(s.Path.Value, `/testify/suite"`)
	})
	if i < 0 {
		return nil
	}
	run := "suite.Run"
	if name := file.Imports[i].Name; name != nil {
		run = name.Name + ".Run"
	}
	for _, decl := range file.Decls {
		for node := range ast.Preorder(decl) {
			f, isFunction := decl.(*ast.FuncDecl)
			if call, ok := node.(*ast.CallExpr); ok && isFunction && types.ExprString(call.Fun) == run {
				names = append(names, f.Name.Name)
			}
		}
	}
	return names
}

// testifyHeadline returns the user's message, if any, and testify's own. It returns "" for other messages.
func (m message) testifyHeadline() string {
	found := testifyError.FindStringSubmatch(m.text)
	if found == nil {
		return ""
	}
	headline := found[1]
	if own := testifyMessages.FindStringSubmatch(m.text); own != nil {
		headline = strings.TrimRight(own[1], ".: ") + ": " + headline
	}
	return strings.TrimSuffix(strings.Join(strings.Fields(headline), " "), ":")
}

// withoutSimulator removes the callers in the simulator and the standard library from the field Error Trace.
func (t *Target) withoutSimulator(text string) string {
	field := testifyError.FindStringIndex(text)[0]
	return testifyCaller.ReplaceAllStringFunc(text[:field], func(line string) string {
		place := strings.TrimSpace(line)
		if _, shown := t.place(place); !shown && filepath.IsAbs(place) {
			return ""
		}
		return line
	}) + text[field:]
}
