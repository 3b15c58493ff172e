// Package render shows the results of lab, induct, prove and estimate, as text for a terminal and as JSON for programs.
// It writes to an io.Writer, and decides nothing else. Package display does the same for a check.
package render
