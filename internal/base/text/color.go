package text

import (
	"io"
	"regexp"
	"strings"
)

// ColorWriter is a writer that can turn colour on. Any other writer gets no escape sequences.
type ColorWriter interface {
	io.Writer
	// Color reports whether the output goes to a terminal on which the user wants colour.
	Color() bool
}

// Colored reports whether w wants colour.
func Colored(w io.Writer) bool {
	c, ok := w.(ColorWriter)
	return ok && c.Color()
}

// ANSI escape sequences.
const (
	boldRed    = "\x1b[1;31m"
	boldGreen  = "\x1b[1;32m"
	boldYellow = "\x1b[1;33m"
	cyan       = "\x1b[36m"
	reset      = "\x1b[0m"
)

// verdictColors lists the words of all commands. A word that begins another one comes after it.
var verdictColors = []struct {
	words *regexp.Regexp
	color string
}{
	{regexp.MustCompile(`^(INCOMPLETE|UNKNOWN|NOT DECIDED|VERIFIED IN PART|STALE|DEPARTURE|DEVIATION)\b`), boldYellow},
	{regexp.MustCompile(`^warning\b`), boldYellow},
	{regexp.MustCompile(`^(HOLDS?|SHOWN|PROVED|EXPLAINED|VERIFIED|PASSED)\b`), boldGreen},
	{regexp.MustCompile(`^(VIOLATED|REFUTED|REFUSED|FAILED|FAILS|DEADLOCK|DEFECT|WRONG)\b`), boldRed},
	{regexp.MustCompile(`^NOT (REACHABLE|VERIFIED)\b`), boldRed},
}

// Verdict returns line with its leading verdict word coloured, if it has one and w wants colour.
func Verdict(w io.Writer, line string) string {
	if !Colored(w) {
		return line
	}
	for _, v := range verdictColors {
		if word := v.words.FindString(line); word != "" {
			return v.color + word + reset + line[len(word):]
		}
	}
	return line
}

// Highlight marks the start and the end of a changed value. Escaped text cannot contain it.
const Highlight = "\x00"

// paint returns text with the lit characters coloured.
func paint(text []rune, lit []bool) string {
	var b strings.Builder
	for k, r := range text {
		if lit[k] && (k == 0 || !lit[k-1]) {
			b.WriteString(cyan)
		}
		b.WriteRune(r)
		if lit[k] && (k == len(text)-1 || !lit[k+1]) {
			b.WriteString(reset)
		}
	}
	return b.String()
}
