package main

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// moved lists the internal packages that a baseline names by an earlier path, under their present directory.
// No program can import them, so moving them is not a break.
var moved = map[string]string{
	"base":    "memory safe input stored",
	"cluster": "shard ranks",
	"engine":  "codec steps machine reduction ltl live gaps counters overflow stateset parents spool checkpoint",
	"model":   "catalog tlafiles original adequacy fork",
	"prove":   "statespace infer found allsizes",
	"show":    "display figure traffic doc pdf sketch",
	"sim":     "toolchain testproc",
	"tla":     "mirror tlc",
}

var internalPath = regexp.MustCompile(`\binternal/\w+`)

// withPresentPaths returns the text of a baseline with the paths of moved packages replaced.
func withPresentPaths(baseline []byte) []byte {
	return internalPath.ReplaceAllFunc(baseline, func(old []byte) []byte {
		name := path.Base(string(old))
		for dir, packages := range moved {
			if slices.Contains(strings.Fields(packages), name) {
				return []byte(path.Join("internal", dir, name))
			}
		}
		return old
	})
}
