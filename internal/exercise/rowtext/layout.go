package rowtext

// This file removes what only lays out a text: markup, comments, rulers, list markers and the frames of tables.

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// WideTab is a width at which tabs separate cells.
const WideTab = 32

// heading begins a heading in Markdown. Unlike a comment, it is read if it holds an operation.
const heading = "##"

var (
	// Spaces replace markup, so that columns stay.
	markup    = strings.NewReplacer("**", "  ", "`", " ", "$", " ", "&nbsp;", " ", "&emsp;", "    ", "<br>", "")
	subscript = Pattern(`_\{(\w+)\}`)
	comment   = Pattern(`^\s*#.*|\s#(\D.*|$)|(^|\s)//.*`)
	fence     = Pattern("^[\\s>]*(```|~~~)[\\w ]*$")
	ruler     = Pattern(`^([=*~+,;>\s]*|[-=_*~+>\s]*[-_] ?[-_][-=_*~+>\s]*|[-+|\s]*->\s*)$`)
	marker    = Pattern(`^\s*([-*+•◦▪‣]\s+|>\s*|(\(?(\d{1,2}|[a-zA-Z]|[ivx]{2,4})\)|(Q?\d{1,2}|[a-zA-Z])\.|` +
		`\([A-Z]\d+\)|[Ss]tep \d+[:.])(\s+|$))+`)

	// Copying from a PDF breaks a line after each subscript. broken matches the end of one part, and the next.
	broken = Pattern(`\pL\d+\n([:;,]|\(\w+\)[;,])`)

	tableRule = Pattern(`^[-=+|:\s]*[-=][-=+|:\s]*$`)
	cellRule  = Pattern(`[-=:] ?[|+] ?:?[-=]`) // one bar alone may be an operation's
	named     = Pattern(`[\pL\pN_]\s*\|\s*[\pL\pN_]`)
	// timeBar matches the start of an operation's bar, which is not the edge of a cell.
	timeBar = Pattern(`\|<?-+ ?\pL`)
)

func width(text string) int { return utf8.RuneCountInString(text) }

// blank replaces the start of a text by spaces.
func blank(text string, end int) string { return strings.Repeat(" ", width(text[:end])) + text[end:] }

func expandTabs(text string, tab int) string {
	var b strings.Builder
	column := 0
	for k, part := range strings.Split(text, "\t") {
		if k > 0 {
			gap := tab - column%tab
			b.WriteString(strings.Repeat(" ", gap))
			column += gap
		}
		b.WriteString(part)
		column += width(part)
	}
	return b.String()
}

// OnScreen converts a column of the line, which counts characters, to the column in which an editor shows it. The
// function cells says how wide a character is.
func (l Line) OnScreen(column int, cells func(rune) int) int {
	characters, shown := 0, 0
	for _, r := range l.typed {
		switch {
		case characters >= column:
		case r == '\t':
			characters, shown = characters+l.tab-characters%l.tab, shown+l.tab-shown%l.tab
		case plain(r) >= 0:
			characters, shown = characters+1, shown+cells(r)
		}
	}
	return shown + column - characters
}

// layOut returns the lines that have content. It sets Number, Whole, Label and Comment.
func (r *reader) layOut(text string) (lines []Line) {
	above := ""
	for k, raw := range strings.Split(text, "\n") {
		typed := raw
		raw = Plain(raw)
		if fence().MatchString(raw) {
			continue
		}
		raw = subscript().ReplaceAllString(markup.Replace(raw), "$1")
		l := Line{Number: k + 1, Whole: strings.TrimRight(comment().ReplaceAllString(raw, ""), " \t")}
		trimmed := strings.TrimSpace(raw)
		leading := len(lines) == 0 || lines[len(lines)-1].Comment
		isHeading := strings.HasPrefix(trimmed, heading)
		continues := !leading && broken().MatchString(above+"\n"+raw) && !prose().MatchString(raw)
		above = l.Whole
		switch {
		case continues:
			lines[len(lines)-1].Whole += l.Whole
			continue
		case isHeading:
			l.Whole, l.Label, l.Comment = strings.Trim(trimmed, "# \t"), heading, !r.Holds(trimmed)
		case strings.HasPrefix(trimmed, "#") && leading:
			l.Whole, l.Comment = strings.Trim(trimmed, "# \t"), true
		case ruler().MatchString(l.Whole):
			continue
		default:
			l.Whole = expandTabs(l.Whole, cmp.Or(r.TabWidth, 8))
			l.typed, l.tab = subscript().ReplaceAllString(markup.Replace(typed), "$1"), cmp.Or(r.TabWidth, 8)
			unlabel(&l)
		}
		if !l.isAuthorsComment() && r.direct(l) {
			above = ""
			continue
		}
		lines = append(lines, l)
	}
	return r.unframe(lines)
}

// isAuthorsComment reports whether the line is a comment with one "#", which its author has chosen to hide.
func (l Line) isAuthorsComment() bool { return l.Comment && l.Label != heading }

func isLabel(text string) bool { return marker().FindString(text) == text }

func unlabel(l *Line) {
	if found := marker().FindString(l.Whole); !isLabel(l.Whole) { // a label alone is a heading
		l.Label = strings.Trim(found, "> ")
		l.Whole = blank(l.Whole, len(found))
	}
}

// unframe turns the cells of a table into columns of equal width. A table has a rule or a head, and no time bars.
func (r *reader) unframe(lines []Line) []Line {
	framed := func(l Line) bool { return !l.Comment && strings.Contains(l.Whole, "|") }
	isHead := func(l Line) bool {
		hasNames := named().MatchString(l.Whole) && !r.Holds(l.Whole)
		return framed(l) && (hasNames || tableRule().MatchString(l.Whole) && cellRule().MatchString(l.Whole))
	}
	timed := slices.ContainsFunc(lines, func(l Line) bool { return timeBar().MatchString(l.Whole) })
	first := slices.IndexFunc(lines, framed)
	if timed || !slices.ContainsFunc(lines, isHead) {
		return lines
	}
	// Without an outer frame, a line that begins with a bar has an empty first cell.
	outer := strings.HasPrefix(strings.TrimSpace(lines[first].Whole), "|")
	var kept []Line
	for _, l := range lines {
		isRule := framed(l) && tableRule().MatchString(l.Whole)
		if framed(l) {
			l.Whole, l.Framed = cellsOf(l.Whole, outer), true
		}
		if !isRule && l.Whole != "" {
			kept = append(kept, l)
		}
	}
	return kept
}

func cellsOf(text string, outer bool) string {
	if outer {
		text = strings.TrimPrefix(strings.TrimSpace(text), "|")
	}
	cells := strings.Split(text, "|")
	for k, cell := range cells {
		cells[k] = strings.TrimSpace(cell) + "  "
	}
	return strings.TrimRight(expandTabs(strings.Join(cells, "\t"), WideTab), " ")
}

// Aligned returns an error if a label or a heading may have shifted a row, where columns are time.
func Aligned(rows []Line) error {
	indent := func(l Line) int { return len(l.Whole) - len(strings.TrimLeft(l.Whole, " ")) }
	for _, l := range rows {
		elsewhere := func(other Line) bool { return other.Kind == Row && indent(other) != indent(l) }
		if l.Kind == Row && (l.Label != "" || l.Headed) && slices.ContainsFunc(rows, elsewhere) {
			return l.Errorf("columns are time, and what precedes %s may have shifted its row: "+
				"put that on a line of its own, or align the names", l.Name)
		}
	}
	return nil
}
