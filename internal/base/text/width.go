package text

import (
	"io"
	"regexp"
	"strings"
	"unicode/utf8"
)

// minWidth is the least width at which text is wrapped; in a narrower terminal, lines overflow.
const minWidth = 60

// A NarrowWriter is a writer that may show fewer columns than Width.
type NarrowWriter interface {
	io.Writer
	// Columns returns the width of the terminal, or 0 if the output goes elsewhere.
	Columns() int
}

// WidthOf returns the number of columns at which text for w is wrapped.
func WidthOf(w io.Writer) int {
	if n, ok := w.(NarrowWriter); ok && n.Columns() > 0 {
		return min(max(n.Columns(), minWidth), Width)
	}
	return Width
}

var (
	// leadingColumns matches the indentation of a line, or all columns of a table's row but the last.
	leadingColumns = regexp.MustCompile(`^(.*\S  +| *)`)
	// copied matches the lines that a user may copy into a shell.
	copied = regexp.MustCompile(`^(Usage:)? +(mcheck|go run) `)
)

// Fit wraps a page that was laid out for Width columns at a smaller width. Unindented lines that follow a full one are
// taken for a paragraph, and the last column of a table keeps its indentation.
func Fit(page string, width int) string {
	if width >= Width {
		return page
	}
	const full = Width * 3 / 4
	var joined []string
	continued := false
	for line := range strings.SplitSeq(page, "\n") {
		prose := line != "" && leadingColumns.FindString(line) == ""
		if prose && continued {
			joined[len(joined)-1] += " " + line
		} else {
			joined = append(joined, line)
		}
		continued = prose && len(line) > full
	}
	var out []string
	for _, line := range joined {
		if utf8.RuneCountInString(line) <= width || copied.MatchString(line) {
			out = append(out, line)
			continue
		}
		head := leadingColumns.FindString(line)
		indent := utf8.RuneCountInString(head)
		if indent > width*2/3 {
			head, indent = line[:len(line)-len(strings.TrimLeft(line, " "))], width/3
		}
		for _, part := range Lines(line[len(head):], width-indent) {
			out = append(out, head+part)
			head = strings.Repeat(" ", indent)
		}
	}
	return strings.Join(out, "\n")
}
