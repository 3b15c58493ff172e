package examlogs

// This file reads logs as exams, programs and mcheck itself write them.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const (
	example = "as in '1 1 2; 1 1; -'"
	roles   = `(leader|follower|candidate|crash|down|committed)`
)

var (
	spellings  = strings.NewReplacer("<<", "[", ">>", "]", "any log", "?", "(empty)", "-", "∅", "-")
	brackets   = strings.NewReplacer("(", "[", ")", "]", "|", " ")
	listOfLogs = rowtext.Pattern(`(?s)^\s*\[\s*(\[.*\])[,\s]*\][;\s]*$`)
	serverName = rowtext.Pattern(`(?:^|[\s,]+)(?:([sS]\d+)\b\s*[:=]?|(\pL+ \w+|\pL\w*)\s*[:=])|^(\d+)\s*:`)
	// bracketed matches a log in brackets, or else the text up to the next comma or bracket.
	bracketed = rowtext.Pattern(`\[[^][]*\]|[^\s,][^[,]*`)

	termsInProse = rowtext.Pattern(`(^|[\s\[(:|])\d{1,2}[ ,|]+\d{1,2}($|[^\d.\pL])|^[-\s\d?_;,\[\]()|]+$|` +
		`\b[sS]\d+\s*([:=]\s*[-\d?]|\[)`)
	logStart   = rowtext.Pattern(`^[\s|]*([-\[?_]|\(\d|\d+([\s,;|]*$|[\s,;|]+[^\pL\s]|[\s,;]+\w+\s*[:=]))`)
	indexWord  = rowtext.Pattern(`(?i)\b(log |server */ *)?(ind(ex|ices)|idx|entry|slot|position)\b[:#]?`)
	roleRemark = rowtext.Pattern(`(?i) *(\([\pL ,+&/]*` + roles + `[\pL ,+&/]*\)|(<-+|←) *` + roles + `$) *`)
	sentence   = rowtext.Pattern(`\pL{2,}( [\pL']+){2}.*`)
	termGap    = rowtext.Pattern(`\d( +(or +)?)\b`)
	partLabel  = rowtext.Pattern(`^\(?\pL\d*[.)]$`)
	ownNumber  = rowtext.Pattern(`^\D*(\d{1,3})$`)
	modelsName = rowtext.Pattern(`\bs[1-7]\b`)
)

var notation = rowtext.Notation{
	Example: "S1: 1 1 2",
	Holds:   func(text string) bool { return termsInProse().MatchString(text) },
	Begins:  func(text string) bool { return logStart().MatchString(text) },
}

// typedLog is the text of one log.
type typedLog struct {
	name string // empty if it has none
	text string
	line rowtext.Line
}

// exercise is a text that has been read.
type exercise struct {
	sheet *rowtext.Sheet
	logs  []log    // by server. If they have numbers, a server that is left out may have any log.
	names []string // by server; nil if they are the model's
	typed []string // the names that the text has
	first int      // the index that the text gives the first entries
}

func parse(text string) (*exercise, error) {
	isOneLine := hasOneLine(text)
	switch start := strings.TrimSpace(text); {
	case strings.HasPrefix(start, "'"):
		return nil, errors.New("the shell has kept the single quotes; in cmd.exe, use double quotes")
	case isOneLine && strings.IndexAny(start, "‘’“”") == 0:
		return nil, errors.New("these are typographic quotes; type plain ones, " + example)
	}
	sheet, err := rowtext.Read(listOfLogs().ReplaceAllString(spellings.Replace(text), "$1"), notation)
	if err != nil {
		return nil, err
	}
	x := &exercise{sheet: sheet, first: 1}
	all, err := split(sheet, isOneLine)
	if err == nil {
		all, err = x.withoutIndices(all)
	}
	if err == nil {
		err = x.assign(all)
	}
	for _, l := range sheet.Lines { // whatever else prose has caused, it comes first
		if words := sentence().FindString(roleRemark().ReplaceAllString(l.Text, " ")); words != "" && err != nil {
			return nil, l.Errorf("%.40q is prose among the logs; %s", words, rowtext.Advice)
		}
	}
	if located, ok := errors.AsType[*rowtext.LineError](err); ok && isOneLine {
		return nil, errors.New(located.Reason)
	}
	return x, err
}

func hasOneLine(text string) bool { return !strings.ContainsAny(strings.TrimSpace(text), "\r\n") }

// split separates the logs. Semicolons, line ends and names always do so; commas and brackets only without those.
func split(sheet *rowtext.Sheet, isOneLine bool) (all []typedLog, err error) {
	// A dash is a bullet, and no hole, if all logs have one and so has some prose.
	dashed := func(l rowtext.Line) bool { return l.Label == "-" }
	bulleted := slices.ContainsFunc(sheet.Remarks, dashed) &&
		!slices.ContainsFunc(sheet.Lines, func(l rowtext.Line) bool { return !dashed(l) })
	for _, l := range sheet.Lines {
		for _, remark := range roleRemark().FindAllString(l.Text, -1) {
			sheet.Ignore(l, remark)
		}
		l.Text = roleRemark().ReplaceAllString(l.Text, " ")
		if !isOneLine && !indexWord().MatchString(l.Whole) && isSideBySide(l.Text) {
			return nil, l.Errorf("the row may have several exercises side by side, or a hole: expected one log, as in %q",
				notation.Example)
		}
		text := l.Text
		switch {
		case l.Kind == rowtext.Row && (!l.Bare || l.Text != "" || !isOneLine):
			text = l.Name + ":" + l.Text
		case l.Kind != rowtext.Row && isOneLine && !partLabel().MatchString(l.Label):
			text = l.Label + text // such as a hole, or the log (1)
		case dashed(l) && !bulleted:
			return nil, l.Errorf(`the dash may be a bullet or a hole: name each log, as in %q`, notation.Example)
		}
		parts := strings.Split(strings.TrimSuffix(strings.TrimSpace(brackets.Replace(text)), ";"), ";")
		for _, part := range parts {
			all = append(all, splitAtNames(strings.TrimSpace(part), l)...)
		}
		if last := &all[len(all)-1]; !isOneLine && last.name == "" && partLabel().MatchString(l.Label) {
			if last.name = strings.Trim(l.Label, "(.)"); len(parts) > 1 {
				return nil, l.Errorf("%s may label a log or another exercise: expected one log, as in %q",
					l.Label, notation.Example)
			}
		}
	}
	if len(all) == 1 && all[0].name == "" {
		return splitList(all[0]), nil
	}
	for k, typed := range all {
		if len(splitList(typed)) > 1 {
			return nil, typed.line.Errorf("%.40q may be one log or several; write only terms, and separate all logs by "+
				"semicolons, %s", strings.TrimSpace(typed.line.Text), example)
		}
		if k > 0 && typed.name == "" && typed.line.Number != all[k-1].line.Number {
			err = cmp.Or(err, sheet.Continues(all[k-1].line, typed.line))
		}
	}
	return all, err
}

// isSideBySide reports whether some terms of a row are set off from the others, by a wider gap or by "or".
func isSideBySide(text string) bool {
	var gaps []int
	for _, m := range termGap().FindAllStringSubmatch(text, -1) {
		if m[2] != "" {
			return true
		}
		gaps = append(gaps, len(m[1]))
	}
	return gaps != nil && slices.Max(gaps) > 2*slices.Min(gaps)+1
}

func splitAtNames(text string, l rowtext.Line) (all []typedLog) {
	texts, names := serverName().Split(text, -1), serverName().FindAllStringSubmatch(text, -1)
	if texts[0] != "" || names == nil {
		all = append(all, typedLog{text: texts[0], line: l})
	}
	for k, m := range names {
		typed := typedLog{m[1] + m[2] + m[3], texts[k+1], l}
		if strings.TrimSpace(typed.text) == "" && strings.HasSuffix(m[0], ":") {
			typed.text = "-"
		}
		all = append(all, typed)
	}
	return all
}

// withoutIndices removes a line that numbers the entries, and notes where it starts.
func (x *exercise) withoutIndices(all []typedLog) (logs []typedLog, err error) {
	var header *typedLog
	for _, typed := range all {
		labelled := indexWord().MatchString(typed.name + " " + typed.text)
		isLabel := func(remark rowtext.Line) bool {
			return remark.Number == typed.line.Number && indexWord().MatchString(remark.Whole)
		}
		labelled = labelled || slices.ContainsFunc(x.sheet.Remarks, isLabel)
		first, counts := consecutive(indexWord().ReplaceAllString(typed.text, ""))
		othersNamed := slices.ContainsFunc(all, func(other typedLog) bool { return other.name != "" })
		aboveNames := typed.name == "" && othersNamed && len(logs) == 0 && typed.line.Number != all[1].line.Number
		// An item above others may number them. No term is 0.
		isItem := typed.name == "" && typed.line.Label == "-" && len(x.sheet.Lines) > 1
		isFirstItem := isItem && len(logs) == 0 && len(strings.Fields(typed.text)) > 2
		switch mayNumber := counts && header == nil; {
		case mayNumber && (labelled || aboveNames || isFirstItem && first == 0):
			header, x.first = &typed, first
			x.sheet.Remarks = slices.DeleteFunc(x.sheet.Remarks, isLabel) // it has been applied
		case mayNumber && isFirstItem:
			return nil, typed.line.Errorf("these may be indices or terms: name each log, as in %q", notation.Example)
		default:
			logs = append(logs, typed)
		}
	}
	if logs == nil {
		return nil, all[0].line.Errorf("there are only indices; expected logs, %s", example)
	}
	if header != nil {
		err = checkStarts(logs)
	}
	return logs, err
}

// consecutive returns the first number of a text such as "10 11 12".
func consecutive(text string) (first int, ok bool) {
	words := strings.Fields(strings.ReplaceAll(text, ",", " "))
	for k, word := range words {
		n, err := strconv.Atoi(word)
		if k == 0 {
			first = n
		}
		if err != nil || n != first+k {
			return 0, false
		}
	}
	return first, words != nil
}

// checkStarts rejects a log that begins further right than the others, where columns are indices.
func checkStarts(logs []typedLog) error {
	gap := func(typed typedLog) int { return len(typed.line.Text) - len(strings.TrimLeft(typed.line.Text, " ")) }
	for _, a := range logs {
		for _, b := range logs {
			indented := gap(a) > gap(b)+1 && a.line.Column+gap(a) > b.line.Column+gap(b)+1
			if indented && b.text != "-" && a.text != "-" {
				return a.line.Errorf("this log begins at a later index than that of line %d: expected all of its terms, as in %q",
					b.line.Number, notation.Example)
			}
		}
	}
	return nil
}

// splitList separates logs at commas and brackets, unless the commas separate the terms of one log.
func splitList(typed typedLog) (all []typedLog) {
	several := false
	for _, item := range bracketed().FindAllString(typed.text, -1) {
		all = append(all, typedLog{text: item, line: typed.line})
		several = several || len(strings.Fields(item)) > 1 || strings.ContainsAny(item, "[?")
	}
	if !several {
		return []typedLog{typed}
	}
	return all
}

func parseLog(text string) (l log, err error) {
	text = strings.TrimSuffix(strings.Trim(text, ", \t"), ".")
	mayBeSeveral := strings.Contains(text, ",") && !strings.HasPrefix(text, "[")
	text = strings.TrimSpace(strings.NewReplacer(",", " ", "_", "-").Replace(text))
	if text == "" {
		return "", errors.New("is missing; write - for an empty log")
	}
	if strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]") {
		text = text[1 : len(text)-1]
	}
	words := strings.Fields(text)
	switch {
	case len(words) > maxEntries:
		return "", fmt.Errorf("has %d entries; the limit is %d", len(words), maxEntries)
	case slices.Equal(words, []string{"-"}):
		return "", nil
	case slices.Contains(words, "-") && mayBeSeveral:
		return "", errors.New("may be several logs; separate logs by semicolons and terms by spaces, " + example)
	case slices.Equal(words, []string{"?"}):
		return anyLog, nil
	}
	for _, word := range words {
		if word == "-" {
			l += hole
			continue
		}
		term, err := strconv.Atoi(word)
		if err != nil || term < 1 || term >= maxTerm {
			return "", fmt.Errorf("has %.20q; expected terms from 1 to %d, %s", word, maxTerm-1, example)
		}
		l += entry(term)
	}
	return strings.TrimRight(l, hole), nil // unused places at the end are no holes
}
