// Package follow validates the log of a running system against a model (trace validation). It decides whether the log
// is a behaviour of the protocol and, if it is not, finds the first line that no behaviour matches.
//
// A line records that a node took a step of some action, and optionally values of its variables or of the messages
// that it received or sent. Unlogged steps are inferred. The search has two phases: apart.go validates each node
// alone, then search.go looks for a joint behaviour. README.md describes the search and its assumptions.
package follow
