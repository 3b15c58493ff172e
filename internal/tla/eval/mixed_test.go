package eval_test

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// answer evaluates an expression, or counts the successors of an action, in the state in which x has a value.
func answer(t *testing.T, x, text string, lenient bool) (string, error) {
	table, isAction := value.NewTable(), strings.Contains(text, "'")
	if isAction {
		text = "(" + text + `) /\ z' = z`
	}
	const defs = `INSTANCE Bags INSTANCE TLCExt VARIABLE x, z M == TLCModelValue("M") A_1 == TLCModelValue("A_1")`
	m := load(t, defs+"\nX == "+x+"\nNext == "+text, eval.Options{Table: table, Lenient: lenient})
	v, err := m.Value(m.expr("X"), nil, nil)
	m.must(err)
	cur := eval.State{table.Put(v), value.Int(0)}
	if isAction {
		steps, err := m.Successors(m.actions()[0], cur)
		return strconv.Itoa(len(steps)), err
	}
	if v, err = m.Value(m.expr("Next"), cur, nil); err != nil {
		return "", err
	}
	return v.String(), nil
}

// The answers in the table were recorded from TLC.
func TestMixedTypes(t *testing.T) {
	table, err := os.ReadFile("testdata/mixed.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(table)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		row := strings.Split(strings.TrimSpace(line), " ; ")
		got, err := answer(t, row[0], row[1], false)
		if e, ok := errors.AsType[*eval.Error](err); ok {
			got = "error"
			if e.Pos.File == nil || !strings.HasPrefix(e.Message, "cannot ") {
				t.Errorf("%q: the error is %v", row, e)
			}
			if _, err := answer(t, row[0], row[1], true); err == nil && !strings.Contains(e.Message, "--lenient") {
				t.Errorf("%q: %v does not name the flag that avoids it", row, e)
			}
		}
		if got != row[2] {
			t.Errorf("%q: got %s, %v", row, got, err)
		}
	}
}
