package rowtext

// This file separates the directives of a run from its other lines. A directive, such as "heal", is neither a step nor
// a row, and may have bars that are not those of a table.

import "strings"

// Directives returns those that [Read] finds in a text, given Notation.Directs. It needs no more of the notation.
func Directives(text string, directs func(string) bool) []Line {
	r := &reader{Notation: Notation{Directs: directs, Holds: func(string) bool { return false }}}
	r.layOut(lineEnds.Replace(text))
	return r.Directives
}

// direct records a line that is a directive, or a heading and a directive. It reports whether it has done so.
func (r *reader) direct(l Line) bool {
	if r.Directs == nil {
		return false
	}
	head, rest := "", l.Whole
	for {
		if l.Text = strings.Join(strings.Fields(rest), " "); r.Directs(l.Text) {
			break
		}
		before, after, found := strings.Cut(rest, ":")
		name := strings.TrimSpace(before)
		isRow := isNode(name) && !questionTag().MatchString(name)
		if !found || isRow || HasArrow(before) {
			return false
		}
		head, rest = head+before+":", after
		if labelled := (Line{Whole: rest}); strings.TrimSpace(rest) != "" {
			unlabel(&labelled)
			rest = labelled.Whole
		}
	}
	if head != "" {
		r.Remarks = append(r.Remarks, Line{Number: l.Number, Whole: strings.TrimSpace(head), Headed: true})
	}
	r.Directives = append(r.Directives, l)
	return true
}

// Start returns the number of the first line of the run, which may be a directive.
func (s *Sheet) Start() int {
	switch {
	case len(s.Directives) == 0:
		return s.Lines[0].Number
	case len(s.Lines) == 0:
		return s.Directives[0].Number
	}
	return min(s.Lines[0].Number, s.Directives[0].Number)
}
