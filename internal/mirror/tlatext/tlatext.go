// Package tlatext finds out from the text of TLA+ modules which definitions use which names. It needs no parser, and so
// is approximate: it sees only definitions that begin a line, and does not tell apart namesakes in different modules.
package tlatext

import (
	"regexp"
	"slices"
	"strings"
)

var (
	imports    = regexp.MustCompile(`\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)`)
	head       = regexp.MustCompile(`^(\w+)(?:\(.*?\))? *==`)
	statement  = regexp.MustCompile(`^(THEOREM|LEMMA|ASSUME|VARIABLE|CONSTANT|----|====)`) // ends a definition
	comment    = regexp.MustCompile(`(?s:\(\*.*?\*\))|\\\*.*`)
	unchanged  = regexp.MustCompile(`UNCHANGED\s*(<<[^>]*>>|[\w!]+)`)
	identifier = regexp.MustCompile(`"[^"]*"|\.\.|\.?\w+'?`) // also matches strings and fields, which equal no name

)

// Imported returns the files of some modules, and of those that they extend or instantiate, directly or not. The texts
// are given by file name.
func Imported(texts map[string]string, files ...string) []string {
	files = slices.Clone(files)
	for k := 0; k < len(files); k++ {
		for _, m := range imports.FindAllStringSubmatch(texts[files[k]], -1) {
			for name := range strings.SplitSeq(m[1], ",") {
				files = including(files, strings.TrimSpace(name)+".tla")
			}
		}
	}
	return files
}

// Definitions has the text of each definition, without comments and UNCHANGED clauses.
type Definitions map[string]string

// Read returns the definitions in some of the files.
func Read(texts map[string]string, files []string) Definitions {
	all := Definitions{}
	for _, file := range files {
		code := unchanged.ReplaceAllString(comment.ReplaceAllString(texts[file], ""), "")
		current := ""
		for line := range strings.Lines(code) {
			if m := head.FindStringSubmatch(line); m != nil {
				current = m[1]
			} else if statement.MatchString(line) {
				current = ""
			}
			if current != "" {
				all[current] += line
			}
		}
	}
	return all
}

// Used returns the names in a formula, and in the definitions that it uses, directly or not. A prime is part of a name.
func (d Definitions) Used(formula string) []string {
	names := including(nil, identifier.FindAllString(formula, -1)...)
	for k := 0; k < len(names); k++ {
		names = including(names, identifier.FindAllString(d[names[k]], -1)...)
	}
	return names
}

func including(list []string, items ...string) []string {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}
