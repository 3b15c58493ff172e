// Package behaviour implements part of the mcheck command; to inspect a run from Go, use
// [github.com/mcheck/mcheck/explorer].
//
// It studies single behaviours of a model, as a search finds them: it follows them step by step, finds where they leave
// the correct protocol, and which messages run between which nodes.
package behaviour
