// Package lab runs a student's Raft, as it is, in simulated time. It finds what the course's lab prescribes in a
// package, compiles it together with a simulated network by go test -overlay, which leaves the checkout as it is, and
// lets processes run it seed by seed.
package lab
