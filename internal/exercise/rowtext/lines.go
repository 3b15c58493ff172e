package rowtext

// This file decides what each line is.

import (
	"strings"
	"unicode"
)

// reader builds a sheet.
type reader struct {
	Notation
	Sheet
	columns []column // of the last line of names
}

var (
	rowStart = Pattern(`^\s*([\pL\pN_][\pL\pN_.'-]*(?: +[\pL\pN_]+)?)` +
		`(?i: +\((?:(?:new|old) )?(?:leader|follower|candidate)(?:, term \d+)?\)| (?:for|of|in) term \d+)?\s*:`)
	bareStart = Pattern(`^\s*(` + nodeForm + `)(\s+|$)`)
	prose     = Pattern(`\pL{3}|[\p{Han}\p{Hangul}\p{Hiragana}]`)
	nodeList  = Pattern(`^(` + nodeForm + `)(, *(` + nodeForm + `))+$`)
	// lastName matches prose, and then the name of a row that is set off from it.
	lastName = Pattern(`^(.*\pL{3}.*?(?:\.\s+|\s{2,}))(?:` + nodeForm + `)\s*$`)
	// axis matches a time axis. In its expression, ~ stands for what is not a part of a name in any alphabet.
	axis = Pattern(strings.ReplaceAll(`(?i)^~*((real[- ])?time|t)~*$|^~*(time~+)?(t?\d+~+){2,}t?\d+~*$`,
		"~", `[^\pL\pN_]`))
	// aside matches a remark at the end of a line: after an arrow to the left, in parentheses, a question, or a tick.
	aside = Pattern(`\s+(?:(?:<-+|←)\s*[\pL']+ .*|\s(?:<-+|←)\s*\pL{4}.*|\(\pL+ [^(),]*\pL{3}[^(),]*\)|` +
		`\p{Lu}\p{Ll}+( [\pL\pN'-]+){2,}\?|[✓✔✗✘].*)$`)
	// consequence matches an aside that may change what its line means.
	consequence = Pattern(`(?i)\b(los[et]|drop|fail|crash|abort|commit|time[sd]? ?out|pending|no\b|never|re[jf]|` +
		`reboot|restart|from|sen[dt]|receiv|arriv|delay)`)
)

func (r *reader) add(l Line) error {
	isAxis := axis().MatchString(l.Whole) && !r.Begins(l.Whole)
	if columns := r.columnsOf(l); columns != nil {
		r.columns = columns
		return nil
	}
	if l.Comment || isAxis {
		r.Remarks = append(r.Remarks, l)
		return nil
	}
	r.cutHeading(&l)
	r.cutSentence(&l)
	r.cutAside(&l)
	l.Text = l.Whole
	if r.columns != nil && r.isCells(l) {
		return r.addCells(l)
	}
	r.name(&l)
	trimmed := strings.TrimSpace(l.Whole)
	isProse := prose().MatchString(trimmed) || headingName().MatchString(trimmed) || isLabel(trimmed) ||
		nodeList().MatchString(trimmed) && !r.Begins(trimmed)
	if l.Kind == Other && isProse && !r.Holds(l.Whole) {
		r.Remarks = append(r.Remarks, l)
	} else {
		r.Lines = append(r.Lines, l)
	}
	return nil
}

// cutHeading removes prose that ends in a colon, if more than prose follows it.
func (r *reader) cutHeading(l *Line) {
	for {
		before, after, found := strings.Cut(l.Whole, ":")
		name := strings.TrimSpace(before)
		if !found || isNode(name) && !questionTag().MatchString(name) || r.Holds(before+":") {
			return
		}
		if m := lastName().FindStringSubmatch(before); m != nil && r.Begins(after) {
			r.cutStart(l, len(m[1]))
			return
		}
		next := rowStart().FindString(after)
		precedesRow := next != "" && r.Begins(after[len(next):])
		isName := rowStart().MatchString(l.Whole) && !headingName().MatchString(name)
		if !precedesRow && (isName || !r.Holds(after)) {
			return
		}
		r.cutStart(l, len(before)+1)
	}
}

func (r *reader) cutStart(l *Line, end int) {
	r.Remarks = append(r.Remarks, Line{Number: l.Number, Whole: strings.TrimSpace(l.Whole[:end]), Headed: true})
	l.Whole, l.Headed = blank(l.Whole, end), true
}

// cutSentence removes the words around a run, as in "Is r1(x) w2(x) serializable?".
func (r *reader) cutSentence(l *Line) {
	if r.Within == nil {
		return
	}
	at := r.Within(l.Whole)
	if at == nil {
		return
	}
	before, after := l.Whole[:at[0]], l.Whole[at[1]:]
	if r.Holds(strings.TrimRight(before, "= ")) || r.Holds(after) || consequence().MatchString(after) {
		return
	}
	if prose().MatchString(after) && strings.Contains(after, "?") {
		r.Remarks = append(r.Remarks, Line{Number: l.Number, Whole: after})
		l.Whole = l.Whole[:at[1]]
	}
	if prose().MatchString(before) && !rowStart().MatchString(before) || strings.TrimSpace(before) == "Is" {
		r.cutStart(l, at[0])
	}
}

func (r *reader) cutAside(l *Line) {
	at := aside().FindStringIndex(l.Whole)
	if at == nil {
		return
	}
	run, remark := l.Whole[:at[0]], l.Whole[at[0]:]
	if (r.Holds(run) || r.Begins(run)) && !r.Holds(remark) && !consequence().MatchString(remark) {
		r.Remarks = append(r.Remarks, Line{Number: l.Number, Whole: remark})
		l.Whole = run
	}
}

// name makes a line a row if it begins with a name.
func (r *reader) name(l *Line) {
	m := rowStart().FindStringSubmatch(l.Whole)
	if m == nil {
		m = r.bareName(l.Whole)
		l.Bare = m != nil
	}
	if m != nil && !headingName().MatchString(m[1]) {
		l.Kind, l.Name = Row, m[1]
		l.Text, l.Column = l.Whole[len(m[0]):], width(m[0])
		_, role, _ := strings.Cut(m[0], l.Name) // as in "S1 (leader):"
		r.Ignore(*l, strings.TrimSuffix(role, ":"))
	}
}

// bareName matches the name of a row that has no colon. It must not be the first of several events or names.
func (r *reader) bareName(text string) []string {
	m := bareStart().FindStringSubmatch(text)
	if m == nil || r.Holds(m[1]) {
		return nil
	}
	rest := text[len(m[0]):]
	capital := func(text string) bool { return strings.IndexFunc(text, unicode.IsUpper) == 0 }
	second, _, _ := strings.Cut(rest, " ")
	switch {
	case rest == "" && capital(m[1]):
		return m
	case !r.Begins(rest), leadingArrow.MatchString(rest), !capital(m[1]) && r.Begins(text):
		return nil
	case capital(second) && isNode(second) && Alike(second, m[1]) && !r.Holds(rest):
		return nil
	}
	return m
}
