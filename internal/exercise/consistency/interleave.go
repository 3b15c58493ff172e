package consistency

// This file finds the order of a schedule's steps from their layout.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// wideGap matches room for a step of another row.
var wideGap = pattern(`[\w)\]][-\s,;.]{4,}\w`)

// interleave sorts the steps by column if each transaction has one row. Otherwise they are in reading order.
func interleave(steps []placedStep) ([]placedStep, error) {
	steps, err := withoutPrograms(steps)
	if err != nil || len(steps) == 0 {
		return steps, err
	}
	rows := rowsOf(steps)
	if rows == nil || steps[0].line.Cell {
		return steps, checkReadingOrder(steps)
	}
	sorted := slices.Clone(steps)
	sorting.StableFunc(sorted, func(a, b placedStep) int { return a.column - b.column })
	named := !steps[0].outsideRow()
	for k := 1; k < len(sorted); k++ {
		a, b := sorted[k-1], sorted[k]
		switch overlaps := b.column < a.end; {
		case overlaps && named:
			return nil, b.line.Errorf("%s and %s share a column; move the later one to the right, "+
				`or list the steps in order, as in "r1(x) w2(x)"`, a.text, b.text)
		case overlaps:
			return steps, checkReadingOrder(steps)
		}
	}
	sameStep := func(a, b placedStep) bool { return a.step == b.step }
	if !named && len(rows) == len(steps) && !slices.EqualFunc(sorted, steps, sameStep) {
		return nil, ambiguousColumns(rows[0])
	}
	return sorted, rowtext.Aligned(rows)
}

// rowsOf returns the lines of the steps if each has one transaction, and no other line has that. Otherwise it is nil.
func rowsOf(steps []placedStep) (rows []rowtext.Line) {
	lineOf, numberOn := map[string]int{}, map[int]string{}
	for _, p := range steps {
		if lineOf[p.number] == 0 && numberOn[p.line.Number] == "" {
			lineOf[p.number], numberOn[p.line.Number] = p.line.Number, p.number
			rows = append(rows, p.line)
		}
		if lineOf[p.number] != p.line.Number {
			return nil
		}
	}
	return rows
}

// withoutPrograms removes the rows that list the transactions beside their schedule. They must agree with it.
func withoutPrograms(steps []placedStep) ([]placedStep, error) {
	inRow := func(p placedStep) bool { return transactionName().MatchString(p.line.Name) }
	list := slices.DeleteFunc(slices.Clone(steps), inRow)
	if len(list) == 0 {
		return steps, nil
	}
	accessesOf := func(number string, row bool) []placedStep {
		return slices.DeleteFunc(slices.Clone(steps), func(p placedStep) bool {
			return p.number != number || inRow(p) != row || p.item == ""
		})
	}
	same := func(a, b placedStep) bool { return a.action == b.action && strings.EqualFold(a.item, b.item) }
	for _, p := range steps {
		unlisted := p.item == "" && !slices.ContainsFunc(list, func(q placedStep) bool {
			return q.number == p.number && q.action == p.action
		})
		differs := !slices.EqualFunc(accessesOf(p.number, true), accessesOf(p.number, false), same)
		if inRow(p) && (differs || unlisted && p.action == aborting) {
			const text = `the row of T%s differs from its steps in the list; expected only a schedule, as in "r1(x) w2(x)"`
			return nil, p.line.Errorf(text, p.number)
		}
	}
	return list, nil
}

// outsideRow reports whether the step's line does not begin with the name of its transaction.
func (p placedStep) outsideRow() bool {
	m := transactionName().FindStringSubmatch(p.line.Name)
	return m == nil || m[1] != p.number
}

// checkReadingOrder rejects layouts in which reading order may not be time: steps of two columns on one line, and rows
// that leave room for each other's steps.
func checkReadingOrder(steps []placedStep) error {
	for k := 1; k < len(steps); k++ {
		a, b := steps[k-1], steps[k]
		if a.line.Cell != b.line.Cell {
			return b.line.Errorf(`rows are mixed with columns; expected only one schedule, as in "r1(x) w2(x)"`)
		}
		if a.line.Number != b.line.Number {
			continue
		}
		if a.line.Cell && a.number != b.number {
			return b.line.Errorf("%s and %s share a line; move the later one down", a.text, b.text)
		}
		isShared := slices.ContainsFunc(steps, func(p placedStep) bool {
			return p.line.Number == a.line.Number && p.number != a.number
		})
		alone := steps[0].line.Number == steps[len(steps)-1].line.Number
		if !isShared && !alone && wideGap().MatchString(a.line.Text) {
			return ambiguousColumns(a.line)
		}
	}
	return nil
}

func ambiguousColumns(l rowtext.Line) error {
	return l.Errorf(`it is ambiguous whether columns are time: if so, write one row such as "T1: R(x)    W(x)" for ` +
		`each transaction; if not, write one line such as "r1(x) w2(x)"`)
}
