package consistency

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/base/worked"
)

// randomSteps returns a schedule of three transactions, some of which may not end, and its text.
func randomSteps(r *rand.Rand) (steps []step, text string) {
	for k := range 12 {
		t := step{text: fmt.Sprint(k), txn: r.IntN(3), action: action(r.IntN(2)), item: []string{"x", "y"}[r.IntN(2)]}
		if does(steps, t.txn, committing) || does(steps, t.txn, aborting) {
			continue
		}
		argument := "(" + t.item + ")"
		if r.IntN(14) < k {
			t.action = []action{committing, committing, aborting}[r.IntN(3)]
			t.item, argument = "", ""
		}
		steps = append(steps, t)
		text += fmt.Sprintf("%c%d%s ", "rwca"[t.action], t.txn, argument)
	}
	return steps, text
}

func does(steps []step, txn int, a action) bool {
	return slices.ContainsFunc(steps, func(t step) bool { return t.txn == txn && t.action == a })
}

// execute returns the value of each read and the final value of each item. Each write stores a value of its own.
func execute(steps []step) map[string]string {
	values := map[string]string{}
	for _, t := range steps {
		switch t.action {
		case reading:
			values[t.text] = values[t.item]
		case writing:
			values[t.item] = t.text
		}
	}
	return values
}

func viewSerializable(steps []step) bool {
	kept := slices.DeleteFunc(slices.Clone(steps), func(t step) bool { return does(steps, t.txn, aborting) })
	return somePermutation([]int{0, 1, 2}, 0, func(rank []int) bool {
		serial := slices.Clone(kept)
		slices.SortStableFunc(serial, func(a, b step) int { return rank[a.txn] - rank[b.txn] })
		return maps.Equal(execute(serial), execute(kept))
	})
}

// violatedClasses applies the definitions to each write and each later access of another transaction.
func violatedClasses(steps []step) map[string]bool {
	broken := map[string]bool{"view-serializable": !viewSerializable(steps)}
	for j, t := range steps {
		live := func(w step) bool { return w.action == writing && w.item == t.item && !does(steps[:j], w.txn, aborting) }
		commit := slices.IndexFunc(steps, func(c step) bool { return c.txn == t.txn && c.action == committing })
		for i, w := range steps[:j] {
			if !live(w) || w.txn == t.txn || does(steps[:j], w.txn, committing) {
				continue
			}
			broken["strict"] = true
			if readsFrom := t.action == reading && !slices.ContainsFunc(steps[i+1:j], live); !readsFrom {
				continue
			}
			broken["cascadeless"] = true
			if commit >= 0 && !does(steps[:commit], w.txn, committing) {
				broken["recoverable"] = true
			}
		}
	}
	return broken
}

func TestClassesAgreeWithDefinitions(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 8))
	onlyView := 0
	for range 2000 {
		steps, text := randomSteps(r)
		a, err := Solve(t.Context(), worked.Input{Text: text})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		facts, broken := a.Facts.(scheduleFacts), violatedClasses(steps)
		for class, got := range facts.Classes {
			if class != "conflict-serializable" && (got == violated) != broken[class] {
				t.Fatalf("%s: %s: got %s", text, class, got)
			}
		}
		if facts.ViewOrder != nil {
			onlyView++
		}
	}
	if onlyView == 0 {
		t.Error("no schedule separates view from conflict serializability")
	}
}
