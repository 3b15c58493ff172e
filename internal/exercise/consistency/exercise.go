package consistency

// This file reads a text as a history or as a schedule.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

// exercise is a text that has been read. It has a history or a schedule.
type exercise struct {
	sheet    *rowtext.Sheet
	history  *history
	schedule *schedule
}

// read reads a text at each usual width of a tab. The widths at which it can be read must agree on the order.
func read(text, initial string) (*exercise, error) {
	x, err := readAt(8, text, initial)
	before, _, hasTab := strings.Cut(text, "\t")
	if !hasTab {
		return x, err
	}
	for _, width := range []int{4, rowtext.WideTab} {
		other, _ := readAt(width, text, initial) // nil if steps collide at this width
		if x != nil && other != nil && x.order() != other.order() {
			l := rowtext.Line{Number: 1 + strings.Count(before, "\n")}
			return nil, l.Errorf("the order of the operations depends on the width of a tab: use spaces")
		}
		x = cmp.Or(x, other)
	}
	if x == nil {
		return nil, err
	}
	return x, nil
}

func readAt(tabWidth int, text, initial string) (*exercise, error) {
	sheet, err := rowtext.Read(text, notation(tabWidth))
	if err != nil {
		return nil, err
	}
	x := &exercise{sheet: sheet}
	steps, begins, notSchedule := scanSteps(sheet)
	if notSchedule == nil {
		x.schedule, err = newSchedule(sheet, steps, begins)
	} else if x.history, err = readHistory(sheet, initial); err != nil && isMeantAsSchedule(sheet, steps) {
		err = notSchedule
	}
	if err != nil {
		return nil, err
	}
	ignoreBesideValues(sheet)
	return x, nil
}

// isMeantAsSchedule chooses the error for a text that is neither, given the steps that could be read.
func isMeantAsSchedule(sheet *rowtext.Sheet, steps []placedStep) bool {
	hasList := slices.ContainsFunc(sheet.Lines, func(l rowtext.Line) bool {
		return l.Kind != rowtext.Row && numberedStep().MatchString(l.Text)
	})
	inTransaction := func(l rowtext.Line) bool { return strings.HasPrefix(l.Name, "T") }
	return len(steps) > 1 || hasList || hasLocals(sheet) && slices.ContainsFunc(sheet.Lines, inTransaction)
}

var numberedStep = pattern(`\b[rw]_?\d+ ?[(\[]`)

// order describes all that the answer takes from the columns of the text.
func (x *exercise) order() string {
	if x.schedule != nil {
		return fmt.Sprint(x.schedule.steps)
	}
	var b strings.Builder
	for _, first := range x.history.operations {
		fmt.Fprint(&b, first.client, x.history.where(func(second *operation) bool { return first.to < second.from }), " ")
	}
	return b.String()
}

func (x *exercise) reading() string {
	if s := x.schedule; s != nil {
		parts := []string{rowtext.Listed(s.transactions, "transaction", "transactions"), rowtext.Count(len(s.steps), "step")}
		valued := func(l rowtext.Line) bool { return hasValue(scheduleName().ReplaceAllString(withoutStamps(l.Text), "")) }
		if slices.ContainsFunc(x.sheet.Lines, valued) {
			parts = append(parts, "no class depends on the values")
		}
		return x.sheet.Reading(parts...)
	}
	h := x.history
	operations := rowtext.Count(len(h.operations), "operation")
	if h.timed {
		operations += " in real time"
	}
	return x.sheet.Reading(rowtext.Listed(h.clients, "client", "clients"), operations)
}

// revised reports whether an earlier release may have read the text as another run.
func (x *exercise) revised() bool {
	lines := x.sheet.Lines
	unnamedRows := x.schedule != nil && len(lines) > 1 && lines[len(lines)-1].Kind != rowtext.Row
	inWords := func(l rowtext.Line) bool { return isInitial(l) && !isAssignments(l) }
	return x.sheet.HasProse() || unnamedRows || slices.ContainsFunc(lines, inWords)
}
