// Package job takes the request of a command to its outcome. It builds and inspects the model, and classifies results.
// Only cli and mcp import it, so the analysis of Go sources stays out of the explorer that runs in a browser.
package job

import (
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/base/outcome"
)

// OneCase returns an outcome with a single test case, whose details are the text of the result.
func OneCase(title string, class outcome.Class, reason string, text func(io.Writer) error) outcome.Outcome {
	var details strings.Builder
	_ = text(&details) // a Builder does not fail
	s := outcome.Suite{Name: title}
	outcome.Add(&s, "the run", class, reason, details.String())
	return outcome.Outcome{Class: class, Reason: reason, Suites: []outcome.Suite{s}}
}
