package consistency

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const localRead = `\pL\w* *(?::?=|←|<-) *(read|r) *\( *(\pL[\pL\pN_]*) *\)`

var (
	transactionName = pattern(`^(?:T|transaction )T?_?(\d+)$`)
	transactionTag  = pattern(`^T_?(\d+)\s*:\s*`)
	scheduleName    = pattern(`^\s*((schedule|history) +)?[SH]\w*'?\s*=`)
	// access has the groups: the verb, the transaction, the item and its value, or else the verb and the item.
	access = pattern(`^(?:(read|write|r|w)(?:_item)?_?T?(\d*) *[(\[]\s*(\pL[\pL\pN_]*)\s*` +
		`(?:[=,]\s*(-?\w+)\s*)?[)\]]|(read|write) +(\pL\d*)\b)`)
	// withLocal matches "x = read(A)" and "write(B, x+2)". It has the verb and the item of either as its groups.
	withLocal = pattern(`^(?:` + localRead + `|` +
		`(write|w) *\( *(\pL[\pL\pN_]*) *,(?:[^()]|\B\([^()]*\))+\))`)
	anyLocalRead = pattern(localRead)
	// A lone a or c is a value, as in W(x)a, but a lone C is a commit.
	ending = pattern(`^(?:(commit|com|abort|rollback|c|a)_?(?:T?(\d+)|\(T?(\d+)\))|` +
		`(commit|abort|rollback|(?-i:C))\b(?:\(\))?)`)
	// boundary matches the start of a transaction, or the end of its accesses. Its groups are "begin" and the 1 of b1.
	boundary = pattern(`^(?:(begin|start)(?:\(\))?|b_?(\d+)|e_?\d+)(?:\s|[,;]|$)`)
	// computation matches a cell such as "A := A - 50", and has the variable as its group.
	computation = pattern(`^(\pL\w*)\s*(?::?=|←)[-+*/.\w\s]+;?$`)
)

// placedStep is a step with its place in the text.
type placedStep struct {
	step
	number string // of its transaction
	value  string // empty if none is given
	line   rowtext.Line
	column int
	end    int // the column after it
}

// hasLocals reports whether a read assigns to a variable. Such a read has no response, so the text is not a history of
// clients, even if its writes have values.
func hasLocals(sheet *rowtext.Sheet) bool {
	return slices.ContainsFunc(sheet.Lines, func(l rowtext.Line) bool { return anyLocalRead().MatchString(l.Text) })
}

// scanSteps reads the lines as steps and begin markers. With an error, it returns the steps before it.
func scanSteps(sheet *rowtext.Sheet) (steps, begins []placedStep, err error) {
	var computations []rowtext.Line
	var list []placedStep // the steps outside rows of transactions
	locals := hasLocals(sheet)
	for _, l := range distinct(sheet.Lines) {
		if isStamps(l) || isAssignments(l) || isInitial(l) && initially().MatchString(l.Whole) {
			continue // no class depends on values
		}
		if l.Cell && computation().MatchString(l.Text) {
			computations = append(computations, l)
			continue
		}
		if l.Bare && ending().FindString(l.Name) == l.Name { // a commit begins the line
			l.Kind, l.Name, l.Text, l.Column = rowtext.Other, "", l.Whole, 0
		}
		found, markers, err := scanLine(l, locals)
		begins = append(begins, markers...)
		steps = append(steps, found...)
		if err == nil && len(steps) > maxOperations {
			err = l.Errorf("too many steps; expected at most %d", maxOperations)
		}
		if err == nil && !transactionName().MatchString(l.Name) {
			err = checkContinued(sheet, list, found, l)
			list = append(list, found...)
		}
		if err != nil {
			return steps, nil, err
		}
	}
	return steps, begins, checkComputations(computations, steps, locals)
}

// transactionOf returns the number in the name of a transaction's row or column, or "".
func transactionOf(l rowtext.Line) string {
	if m := transactionName().FindStringSubmatch(l.Name); m != nil {
		return m[1]
	}
	return ""
}

func scanLine(l rowtext.Line, locals bool) (steps, begins []placedStep, err error) {
	s := scanner{l.Text}
	current := transactionOf(l)
	if m := boundary().FindStringSubmatch(l.Name); l.Bare && m != nil && m[2] != "" { // b1 looks like a row's name
		begins = append(begins, placedStep{number: m[2], line: l, column: strings.Index(l.Whole, l.Name)})
	}
	s.take(scheduleName)
	for s.more() {
		if m := s.take(transactionTag); m != nil {
			current = m[1]
			continue
		}
		one := placedStep{line: l, column: columnOf(l, s)}
		if m := s.take(boundary); m != nil {
			if one.number = cmp.Or(m[2], current); one.number != "" && m[1]+m[2] != "" {
				begins = append(begins, one)
			}
			continue
		}
		if err := one.scan(&s, current, locals); err != nil {
			return steps, nil, l.Errorf("%v", err)
		}
		one.end = columnOf(l, s)
		steps = append(steps, one)
	}
	return steps, begins, nil
}

// checkContinued rejects a line that may begin another schedule, given the steps before it and its own.
func checkContinued(sheet *rowtext.Sheet, before, own []placedStep, l rowtext.Line) error {
	if len(before) == 0 {
		return nil
	}
	named := l.Name != "" || scheduleName().MatchString(l.Text)
	if isItem := l.Label != "" && len(own) > 1; named || isItem {
		return l.Errorf(`a second schedule begins; expected only one, as in "r1(x) w2(x) c1"`)
	}
	return sheet.Continues(before[len(before)-1].line, l)
}

// checkComputations rejects an assignment that may stand for a write, since its transaction does not write the item.
func checkComputations(computations []rowtext.Line, steps []placedStep, locals bool) error {
	for _, l := range computations {
		variable := computation().FindStringSubmatch(l.Text)[1]
		stores := func(p placedStep) bool {
			return p.action == writing && p.line.Name == l.Name && p.line.Number > l.Number &&
				strings.EqualFold(p.item, variable)
		}
		accesses := func(p placedStep) bool { return strings.EqualFold(p.item, variable) }
		isItem := len(variable) == 1 || slices.ContainsFunc(steps, accesses)
		if locals { // after "a = read(A)", only A is the item
			isItem = slices.ContainsFunc(steps, func(p placedStep) bool { return p.item == variable })
		}
		if isItem && !slices.ContainsFunc(steps, stores) {
			return l.Errorf("it is ambiguous whether %.30q writes %s; expected steps such as read(%[2]s) and write(%[2]s)",
				l.Text, variable)
		}
	}
	return nil
}

func (p *placedStep) scan(s *scanner, current string, locals bool) error {
	next := s.next()
	if locals { // no answer depends on them
		s.rest = withLocal().ReplaceAllString(s.rest, "${1}${3}(${2}${4})")
	}
	if m := s.take(access); m != nil {
		// With a value, it is an operation of a client, unless it is in a list and names its transaction.
		isList := p.line.Name == "" || strings.ContainsAny(p.line.Name[:1], "SH") && !p.line.Cell
		if m[4] == "" || m[2] != "" && isList {
			p.text, p.number, p.item, p.value = m[0], m[2], m[3]+m[6], m[4]
		}
		if strings.EqualFold(m[0][:1], "w") {
			p.action = writing
		}
	} else if m := s.take(ending); m != nil {
		p.text, p.number = m[0], m[2]+m[3]
		p.action = aborting
		if strings.EqualFold(m[0][:1], "c") {
			p.action = committing
		}
	}
	if p.text == "" || cmp.Or(p.number, current) == "" {
		return fmt.Errorf(`cannot read %s; expected steps such as "r1(x) w2(x) c1 a2"; %s`, next, rowtext.Advice)
	}
	if p.number == "" {
		p.number = current
		p.text = "T" + current + ":" + p.text
	}
	return nil
}

func newSchedule(sheet *rowtext.Sheet, written, begins []placedStep) (*schedule, error) {
	steps, err := interleave(written)
	if err = cmp.Or(err, checkVersions(steps)); err != nil {
		return nil, err
	}
	if len(steps) < len(written) { // the rows only list the transactions, and do not show when they begin
		begins = slices.DeleteFunc(begins, func(p placedStep) bool { return !p.outsideRow() })
	}
	s := &schedule{starts: startTimes(steps, begins)}
	for _, p := range steps {
		if intern(&s.transactions, "T"+p.number) == maxClients {
			return nil, p.line.Errorf("too many transactions; expected at most %d", maxClients)
		}
	}
	byNumber := func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }
	sorting.StableFunc(s.transactions, byNumber)
	var items []string
	for _, p := range steps {
		p.txn = slices.Index(s.transactions, "T"+p.number)
		item := intern(&items, p.item)
		p.item = items[item]
		if end := s.end(p.txn); end != never {
			return nil, p.line.Errorf("%s follows %s, which ended its transaction", p.text, s.steps[end].text)
		}
		s.steps = append(s.steps, p.step)
	}
	if !slices.ContainsFunc(s.steps, func(t step) bool { return t.item != "" }) {
		return nil, sheet.Lines[0].Errorf(`no reads or writes found; expected "P1: W(x)1 R(x)1" or "r1(x) w2(x)"`)
	}
	s.readStamps(sheet)
	return s, nil
}

// checkVersions rejects a schedule in which a read may return an older version. The classes assume the last write.
func checkVersions(steps []placedStep) error {
	const expected = `expected a schedule with one version of each item, as in "r1(x) w2(x)"`
	last := map[string]placedStep{}
	for _, p := range steps {
		item := strings.ToLower(p.item)
		if p.action == aborting {
			clear(last) // older values return
		}
		if p.action == writing {
			last[item] = p
		}
		if w := last[item]; p.action == reading && p.value != "" && w.value != "" && w.value != p.value {
			return p.line.Errorf("%s does not return the value of %s; %s", p.text, w.text, expected)
		}
		// In r1(x0) w2(x2), the number after x is that of the writer.
		stem, isFirst := strings.CutSuffix(item, "0")
		newer := func(w placedStep) bool { return w.action == writing && strings.EqualFold(w.item, stem+w.number) }
		if isFirst && p.action == reading && slices.ContainsFunc(steps, newer) {
			return p.line.Errorf("%s seems to name a version of %s; %s", p.text, stem, expected)
		}
	}
	return nil
}
