package report

// This file shows the configuration of a TLA+ module as its user gave it.

import (
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// flagStatements matches what config.Amend writes for a flag's expression: comments that define a name, and the
// statements that use it. Its groups are the expression, the keyword, and the name of a constant.
var flagStatements = regexp.MustCompile(`(?m)^\\\*! _\w+ ==(.*(?:\n\\\*!.*)*)\n` +
	`(\w+) (?:(\S+) <- )?_\w+$(?:\nCONSTANT \S+ <- \[\w+\] _\w+$)*\n?`)

// keywordFlags has the flag that adds each kind of statement.
var keywordFlags = map[string]string{
	"CONSTANT": "--const", "SPECIFICATION": "--spec", "INIT": "--initial", "NEXT": "--next",
	"INVARIANT": "--invariant", "PROPERTY": "--temporal", "CONSTRAINT": "--constraint", "_POSSIBLE": "--reach",
}

// splitConfiguration turns the statements with generated names back into flags. It reads the text, and not the
// command line, because a report may be written again from the configuration that an earlier one has stored.
func splitConfiguration(text string) (statements string, flags []string) {
	statements = flagStatements.ReplaceAllStringFunc(text, func(generated string) string {
		m := flagStatements.FindStringSubmatch(generated)
		flag, known := keywordFlags[m[2]]
		if !known {
			return generated
		}
		// An expression of several lines keeps its columns, which give meaning to bulleted lists.
		expression := strings.ReplaceAll(strings.TrimPrefix(m[1], " "), "\n\\*! ", "\n")
		if constant := m[3]; constant != "" {
			expression = constant + "=" + expression
		}
		flags = append(flags, flag+" "+expression)
		return ""
	})
	return strings.TrimSpace(statements), flags
}

// configuration shows the statements of a configuration, and then the expressions that flags have added.
func configuration(text string) []doc.Block {
	statements, flags := splitConfiguration(text)
	blocks := []doc.Block{doc.Code(safe.Text(statements) + "\n")}
	if flags == nil {
		return blocks
	}
	added := doc.Code(safe.Text(strings.Join(flags, "\n")) + "\n")
	return append(blocks, sentence("Flags add these expressions:"), added)
}
