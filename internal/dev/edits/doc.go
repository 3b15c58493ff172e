// Package edits tests the verdicts on edited copies of the built-in models, which it compiles as their users do.
package edits
