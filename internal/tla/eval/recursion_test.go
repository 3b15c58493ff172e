package eval_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/tla/eval"
)

// An argument of a recursive action may itself apply a recursive operator, as an action or as a value.
func TestRecursiveArgumentOfRecursiveAction(t *testing.T) {
	const defs = `VARIABLES x, y
RECURSIVE After(_, _), Pick(_), Sum(_), Down(_)
After(n, A) == IF n = 0 THEN A ELSE After(n - 1, A)
Pick(n) == n > 0 /\ (x' = n \/ Pick(n - 1))
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
Down(n) == IF n > 1000 THEN y' = n ELSE Down(Sum(x') + n)
Next == `
	for next, want := range map[string]string{
		`After(2, After(1, x' \in {3, 4})) /\ y' = 0`: "3,0 4,0",
		`After(1, Pick(2)) /\ y' = 0`:                 "1,0 2,0",
		`x' = 2 /\ After(Sum(x'), y' = 1)`:            "2,1",
		`x' = 4 /\ Down(0)`:                           "4,1010",
	} {
		m := load(t, defs+next, eval.Options{})
		if got, err := m.successors(m.actions(), ints(1, 2)); got != want || err != nil {
			t.Errorf("%s: got %q, %v; want %q", next, got, err, want)
		}
	}
}
