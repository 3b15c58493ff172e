package report

import (
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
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
// All are located at the evidence in dir. GitHub resolves that path from the repository's root, and requires a region
// and a description of each rule.
func SARIF(w io.Writer, version, dir string, findings []Finding) error {
	if wd, err := os.Getwd(); err == nil {
		if below, err := filepath.Rel(wd, dir); err == nil && filepath.IsLocal(below) {
			dir = below
		}
	}
	file := url.URL{Path: filepath.ToSlash(filepath.Join(dir, EvidenceFile))}
	place := fields{
		"artifactLocation": fields{"uri": file.String()},
		"region":           fields{"startLine": 1, "startColumn": 1, "endLine": 1, "endColumn": 2},
	}
	results, rules, described := list{}, list{}, map[string]bool{}
	for _, f := range findings {
		level, messages := "error", f.Wrong
		if f.Skipped && f.Partial {
			level, messages = "warning", []string{f.Note}
		}
		for _, message := range messages {
			if f.Changed {
				message = "the model has changed; " + message
			}
			rule := strings.Fields(f.What)[0]
			if !described[rule] {
				about := fields{"text": "This part of the report could not be confirmed: " + rule}
				rules = append(rules, fields{"id": rule, "shortDescription": about, "fullDescription": about, "help": about})
				described[rule] = true
			}
			results = append(results, fields{
				"ruleId": rule, "level": level, "message": fields{"text": f.What + ": " + message},
				"locations": list{fields{"physicalLocation": place}},
			})
		}
	}
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(fields{
		"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
		"runs": list{fields{
			"tool":    fields{"driver": fields{"name": "mcheck verify", "version": version, "rules": rules}},
			"results": results,
		}},
	})
}
