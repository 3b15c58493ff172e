package report

// This file prints the PlusCal algorithm whose lines the steps of a run cite.

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// maxAlgorithmLines is the length up to which an algorithm fits on a page.
const maxAlgorithmLines = 50

var algorithmStart = regexp.MustCompile(`--(fair\s+)?algorithm\s`)

// algorithm adds a section if a module has a short algorithm.
func (d *document) algorithm(module tlaFile) {
	var lines []string
	depth := 1 // of comments: the algorithm is in one
	for k, line := range strings.Split(strings.ReplaceAll(module.content(), "\r", ""), "\n") {
		rest := line
		if lines == nil {
			at := algorithmStart.FindStringIndex(line + "\n")
			if at == nil {
				continue
			}
			rest = line[at[0]:]
		}
		lines = append(lines, fmt.Sprintf("%3d  %s", k+1, line))
		if depth += strings.Count(rest, "(*") - strings.Count(rest, "*)"); depth <= 0 {
			break
		}
	}
	if lines != nil && len(lines) <= maxAlgorithmLines {
		d.add("algorithm", "The algorithm", doc.Code(safe.Text(strings.Join(lines, "\n"))))
	}
}
