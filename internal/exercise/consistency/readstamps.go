package consistency

// This file reads what a text says about the ages of its transactions.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

var (
	// givenStamp matches "TS(T1) = 5" and "T1 = 5". It has the transaction of either, and the value, as its groups.
	givenStamp = pattern(`\b(?:(?:ts|timestamp)[_ (]*T?_?(\d*)\)?|T_?(\d+)) *:?= *(-?\d+(?:\.\d+)?)`)
	connective = pattern(`^([\s,;.]|and)*$`)
)

func withoutStamps(text string) string { return givenStamp().ReplaceAllString(text, "") }

func isStamps(l rowtext.Line) bool {
	return givenStamp().MatchString(l.Text) && connective().MatchString(withoutStamps(withoutLead(l)))
}

// readStamps uses the given timestamps if each transaction has one of its own. Otherwise the answer says that it does
// not: an error would withhold the verdict, which does not depend on them.
func (s *schedule) readStamps(sheet *rowtext.Sheet) {
	lines := distinct(sheet.Lines)
	for k, l := range sheet.Remarks {
		if l.Text = l.Whole; !l.Comment && isStamps(l) { // "T1=5, T2=7" looks like a time axis
			lines = append(lines, l)
			sheet.Remarks[k].Comment = true // so that it is not quoted as ignored
			sheet.Title = strings.Trim(strings.Replace(sheet.Title, strings.Join(strings.Fields(l.Whole), " "), "", 1), " /")
		}
	}
	given, values, count := map[string]float64{}, map[float64]bool{}, 0
	for _, l := range lines {
		for _, m := range givenStamp().FindAllStringSubmatch(l.Text, -1) {
			s.unusedStamps = true
			if name := "T" + cmp.Or(m[1], m[2], transactionOf(l)); slices.Contains(s.transactions, name) {
				given[name], _ = strconv.ParseFloat(m[3], 64) // the pattern admits only numbers
				values[given[name]] = true
				count++
			}
		}
	}
	if n := len(s.transactions); count == n && len(given) == n && len(values) == n {
		s.given, s.unusedStamps = given, false
	}
}

// startTimes returns when each transaction has its begin marker or else its first step, or nil if there is no marker.
// Markers that are side by side in a table have the same time.
func startTimes(steps, begins []placedStep) map[string]float64 {
	if len(begins) == 0 {
		return nil
	}
	all := slices.Concat(begins, steps)
	byColumn := func(a, b placedStep) int { return a.column - b.column }
	columnsAreTime := rowsOf(all) != nil && slices.IsSortedFunc(steps, byColumn)
	times := map[string]float64{}
	for _, p := range all {
		time := float64(p.line.Number)*rowtext.MaxBytes + float64(p.column)
		switch {
		case p.line.Cell:
			time -= float64(p.column)
		case columnsAreTime:
			time = float64(p.column)
		}
		if earlier, seen := times["T"+p.number]; !seen || time < earlier {
			times["T"+p.number] = time
		}
	}
	return times
}
