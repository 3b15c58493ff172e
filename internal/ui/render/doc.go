// Package render shows what a run found: as text for a terminal, as JSON for programs, and as Graphviz drawings of a
// counterexample or of a whole small state graph. It writes to an io.Writer and decides nothing else; package
// internal/show/draw turns drawings into SVG and PNG.
//
// Only what a run cost, that is Elapsed, PeakRSS and Workers of its Result, differs
// between runs with the same answer. Where Elapsed is 0, no text tells of it.
//
// States are shown in TLA+'s terms: a field RMState is the variable rmState, a
// part of it is rmState[r1], and a change is a path with the old and the new
// value. Elements of sets are shown as they come and go.
package render
