// Package prune removes the injected bugs from the TLA+ modules of a built-in model, for an editable copy.
//
// It rewrites the text, so that comments and layout stay. It relies on the conventions of those modules: the bug is a
// constant that is only compared with strings, and the definition Bugs lists its values.
package prune

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// The names of the constant, and of the set of its values.
const (
	bug  = "Bug"
	bugs = "Bugs"
)

var (
	setting = regexp.MustCompile(`(?m)^(CONSTANTS?)? *Bug *= *"none".*\n| +Bug *= *"none"`)
	boxed   = regexp.MustCompile(`(?m)^\(\*{5,}\)\n(?:\(\* .*\n)+\(\*{5,}\)\n`)
	mention = regexp.MustCompile(`\bBug\b`)
	// aboutBug matches a sentence that mentions the constant, and those after it.
	aboutBug   = regexp.MustCompile(`(?s)[^.]*\bBug\b.*`)
	emptyLines = regexp.MustCompile(`\n{3,}`)
)

// Modules returns the modules and configurations of an entry, by name, as they are without a bug.
func Modules(e *catalog.Entry) (map[string]string, error) {
	if e.Module() == nil {
		return nil, nil
	}
	dir, files := e.Module().Files, map[string]string{}
	names, _ := fs.Glob(dir, "*.*") // the pattern is well-formed
	for _, name := range names {
		data, err := fs.ReadFile(dir, name)
		if err != nil {
			return nil, err
		}
		switch text := strings.ReplaceAll(string(data), "\r\n", "\n"); path.Ext(name) {
		case ".cfg":
			files[name] = setting.ReplaceAllString(text, "$1")
		case ".tla":
			if files[name], err = module(name, text); err != nil {
				return nil, fmt.Errorf("removing the bugs of %s: %w", e.Name, err)
			}
		}
	}
	return files, nil
}

// module makes one edit at a time, since each may move columns that the next depends on.
func module(name, text string) (string, error) {
	edited := false
	for mention.MatchString(text) || edited {
		m, err := syntax.Parse(&source.File{Name: name, Text: text})
		if err != nil {
			return "", err
		}
		r := &rewriter{text: text}
		for _, u := range m.Units {
			r.collect(u.Body, nil)
		}
		if !slices.ContainsFunc(r.nodes, r.fold) && !slices.ContainsFunc(m.Units, r.drop) {
			break
		}
		text, edited = r.text, true
	}
	text = boxed.ReplaceAllStringFunc(text, withoutBug)
	return emptyLines.ReplaceAllString(text, "\n\n"), nil
}

// withoutBug ends a boxed comment before the first sentence about the bug.
func withoutBug(comment string) string {
	kept := aboutBug.ReplaceAllString(comment, "")
	if kept == comment || kept == "" {
		return kept
	}
	border, _, _ := strings.Cut(comment, "\n")
	padding := max(1, len(border)-len("*)")-column(kept, len(kept)))
	return kept + strings.Repeat(" ", padding) + "*)\n" + border + "\n"
}

// drop removes a declaration of the bug, the list of bugs, or an assumption that has become true.
func (r *rewriter) drop(u *syntax.Unit) bool {
	if u.Kind == syntax.OperatorDef && u.Name == bugs || u.Kind == syntax.Assume && is(u.Body, "TRUE") {
		return r.dropLines(u.At.Start, u.Body.At.End)
	}
	k := slices.IndexFunc(u.Decls, func(d syntax.Decl) bool { return d.Name == bug })
	if u.Kind != syntax.Constants || k < 0 {
		return false
	}
	at := u.Decls[k].At
	switch {
	case len(u.Decls) == 1:
		return r.dropLines(u.At.Start, at.End)
	case k+1 < len(u.Decls):
		r.text = r.text[:at.Start] + r.text[u.Decls[k+1].At.Start:]
		return true
	}
	comma := u.Decls[k-1].At.End
	comma += strings.IndexByte(r.text[comma:], ',')
	if !strings.Contains(r.text[comma:at.Start], "\n") {
		r.text = r.text[:comma] + r.text[at.End:]
		return true
	}
	r.text = r.text[:comma] + " " + r.text[comma+1:]
	return r.dropLines(at.Start, at.End)
}

// restOfLine matches up to the end of a line, and of a comment that continues below it.
var restOfLine = regexp.MustCompile(`^.*\n( +\\\*.*\n)*`)

func (r *rewriter) dropLines(from, to int) bool {
	r.text = r.text[:from-column(r.text, from)] + restOfLine.ReplaceAllString(r.text[to:], "")
	return true
}

func column(text string, at int) int { return at - strings.LastIndexByte(text[:at], '\n') - 1 }
