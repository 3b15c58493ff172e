package report

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/mcheck/mcheck/internal/show/display"
)

// Suite returns the test cases that JUnit writes.
func Suite(findings []Finding) display.Suite {
	suite := display.Suite{Name: "mcheck verify"}
	for _, f := range findings {
		switch {
		case f.Changed:
			suite.Err(f.What, "the model has changed; "+f.Wrong[0])
		case len(f.Wrong) > 0:
			suite.Fail(f.What, f.Wrong[0], strings.Join(f.Wrong, "\n"))
		case f.Skipped:
			suite.Skip(f.What, f.Note)
		default:
			suite.Pass(f.What)
		}
		for k, warning := range f.warnings {
			suite.Skip(fmt.Sprintf("%s: warning %d", f.What, k+1), warning)
		}
	}
	return suite
}

// fields and list are parts of a JSON text that is written only once.
type (
	fields = map[string]any
	list   = []any
)

// SARIF writes findings as a SARIF 2.1.0 log: an error for each mismatch, and a warning for each unchecked claim.
func SARIF(w io.Writer, version string, findings []Finding) error {
	results := list{}
	for _, f := range findings {
		level, messages := "error", f.Wrong
		if f.Skipped && f.Partial {
			level, messages = "warning", []string{f.Note}
		}
		for _, message := range messages {
			if f.Changed {
				message = "the model has changed; " + message
			}
			results = append(results, fields{
				"ruleId": strings.Fields(f.What)[0], "level": level, "message": fields{"text": f.What + ": " + message},
				"locations": list{fields{"physicalLocation": fields{"artifactLocation": fields{"uri": EvidenceFile}}}},
			})
		}
	}
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(fields{
		"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
		"runs": list{fields{
			"tool":    fields{"driver": fields{"name": "mcheck verify", "version": version}},
			"results": results,
		}},
	})
}
