// Package markdown prepares what users have written in Markdown for a report.
package markdown

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
)

var (
	lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")
	comment  = regexp.MustCompile(`(?s)<!--.*?-->`)
)

// WithoutComments returns a text without its comments, and with LF at the ends of its lines. What only looks like a
// comment stays: that in code, and an arrow such as <!-- in one paragraph and --> in a later one.
func WithoutComments(written string) string {
	source := []byte(lineEnds.Replace(written))
	var out []byte
	done := 0
	visit := func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if from, to := extentOfHTML(n); entering && from < to {
			out = append(append(out, source[done:from]...), comment.ReplaceAll(source[from:to], nil)...)
			done = to
		}
		return ast.WalkContinue, nil
	}
	_ = ast.Walk(goldmark.DefaultParser().Parse(text.NewReader(source)), visit) // visit does not fail
	return string(append(out, source[done:]...))
}

// extentOfHTML returns the range of a node in the source if it is HTML, and otherwise an empty one.
func extentOfHTML(n ast.Node) (from, to int) {
	var parts *text.Segments
	switch n := n.(type) {
	case *ast.RawHTML:
		parts = n.Segments
	case *ast.HTMLBlock:
		if parts = n.Lines(); n.HasClosure() {
			to = n.ClosureLine.Stop
		}
	}
	if parts == nil || parts.Len() == 0 {
		return 0, 0
	}
	return parts.At(0).Start, max(to, parts.At(parts.Len()-1).Stop)
}
