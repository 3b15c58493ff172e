// Package display formats the results of searches, trace validation and history checks as text, JSON, JUnit and DOT.
//
// Package render is its public interface, and adds the results of lab, induct, prove and estimate. Package checktest
// imports display directly, so that a user's tests do not compile those commands.
package display
