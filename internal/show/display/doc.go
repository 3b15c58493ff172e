// Package display formats the results of searches, trace validation and history checks as text, JSON, JUnit and DOT.
//
// The results of lab, induct, prove and estimate are in internal/ui/render, so that a user's tests do not compile those
// commands.
package display
