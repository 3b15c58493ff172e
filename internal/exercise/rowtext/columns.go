package rowtext

// This file reads a column for each node, in which time runs downwards.

import (
	"slices"
	"strings"
)

// column is a name or a cell, and the characters that it spans.
type column struct {
	text     string
	from, to int
	used     bool
	line     int
}

var (
	columnName = Pattern(`(?i:time|step|#)|(?:` + nodeForm + `):?|\S+`)
	stepHead   = Pattern(`(?i)^(time|step|#|t)$`)
	stepNumber = Pattern(`^\s*t?\d+[.:]?(\s|$)`)
	cell       = Pattern(`\S+( \S+)*`)
)

func spans(text string, at [][]int) (all []column) {
	for _, span := range at {
		from := width(text[:span[0]])
		all = append(all, column{text: text[span[0]:span[1]], from: from, to: from + width(text[span[0]:span[1]])})
	}
	return all
}

// columnsOf returns the columns that a line of names begins, or nil.
func (r *reader) columnsOf(l Line) (columns []column) {
	hasRun := slices.ContainsFunc(r.Lines, func(earlier Line) bool { return earlier.Cell })
	isRow := strings.Count(l.Whole, ":") == 1
	if !r.Columns || l.Comment || hasRun || isRow || r.Holds(l.Whole) {
		return nil
	}
	for k, c := range spans(l.Whole, columnName().FindAllStringIndex(l.Whole, -1)) {
		if c.text = strings.TrimSuffix(c.text, ":"); k == 0 && stepHead().MatchString(c.text) {
			continue
		}
		if !isNode(c.text) || columns != nil && !Alike(c.text, columns[0].text) {
			return nil
		}
		c.line = l.Number
		columns = append(columns, c)
	}
	// An axis such as "t1 t2 t3" is time.
	if len(columns) < 2 || strings.HasPrefix(columns[0].text, "t") || stepNumber().MatchString(columns[0].text) {
		return nil
	}
	return columns
}

// isCells reports whether a line below the names belongs to their columns, and is neither prose nor a row.
func (r *reader) isCells(l Line) bool {
	r.name(&l)
	if l.Kind == Row && !stepNumber().MatchString(l.Name) && !isStep(l) {
		return false
	}
	return !l.Headed && (r.Holds(l.Whole) || !prose().MatchString(l.Whole) && !isLabel(l.Whole))
}

// isStep reports whether what looks like the name of a row is a step, such as C, or the start of "A := 1".
func isStep(l Line) bool { return l.Bare || strings.HasPrefix(l.Text, "=") }

func (r *reader) addCells(l Line) error {
	l.Whole = blank(l.Whole, len(stepNumber().FindString(l.Whole)))
	for _, c := range spans(l.Whole, cell().FindAllStringIndex(l.Whole, -1)) {
		if strings.Trim(c.text, "-.|") == "" {
			continue
		}
		k := r.nearest(c)
		if k < 0 {
			return l.Errorf("it is ambiguous which column has %.30q: begin it directly below the name", c.text)
		}
		r.columns[k].used = true
		l.Kind, l.Cell, l.Name = Row, true, r.columns[k].text
		l.Text, l.Column = c.text, c.from
		r.Lines = append(r.Lines, l)
	}
	return nil
}

// nearest returns the column of a cell, or -1 if two are about as near.
func (r *reader) nearest(c column) int {
	if k := slices.IndexFunc(r.columns, func(name column) bool { return name.from == c.from }); k >= 0 {
		return k
	}
	distance := func(name column) int { return max(0, name.from-c.to, c.from-name.to) }
	for k, name := range r.columns {
		rival := func(other column) bool { return other != name && distance(other) <= 2*distance(name)+1 }
		if !slices.ContainsFunc(r.columns, rival) {
			return k
		}
	}
	return -1
}

// checkColumns rejects an empty column. Copying from a PDF often moves all cells to the left.
func (r *reader) checkColumns() error {
	for _, c := range r.columns {
		if !c.used {
			const text = "the column of %s is empty: expected its steps below its name, or a line such as %q"
			return Line{Number: c.line}.Errorf(text, c.text, r.Example)
		}
	}
	return nil
}
