package report

// This file finds the definitions that a quotation from a written proof needs.

import (
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/prove/excerpt"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

var (
	// definitionRow matches a table row with a term and its meaning.
	definitionRow = regexp.MustCompile(`(?m)^\| ((?:[^|\n]|\\\|)+) \| ((?:[^|\n]|\\\|)+) \|$`)
	// definedName matches what a term defines: a phrase in italics, or the name of a function.
	definedName = regexp.MustCompile(`\*(?:has )?(\w[^*]+)\*|^(\w+\()`)
)

// notation returns, as Markdown, the definitions in the tables of a proof that a text uses, even indirectly.
func notation(sections []*proof.Section, text string) (definitions []string) {
	var rows [][]string
	for _, s := range sections {
		rows = append(rows, definitionRow.FindAllStringSubmatch(s.Text, -1)...)
	}
	text = strings.Join(strings.Fields(text), " ")
	for k := len(rows) - 1; k >= 0; k-- { // a definition uses only earlier ones
		term, meaning := rows[k][1], rows[k][2]
		name := definedName.FindStringSubmatch(term)
		if name == nil || excerpt.Cites(meaning) {
			continue
		}
		if regexp.MustCompile(`\b` + regexp.QuoteMeta(name[1]+name[2])).MatchString(text) {
			definitions = append([]string{term + ": " + meaning + "."}, definitions...)
			text += " " + meaning
		}
	}
	return definitions
}
