package inherit

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

type rule = func(*motion.State, int8) bool

// withChoices returns a copy that has a new field, and has added a choice on each side of the original's only one.
func withChoices(first, old, last rule) *catalog.Entry {
	e := motion.Copy(motion.Edit{})
	e.Original.Params = append(e.Original.Params, catalog.Param{Name: "rule", Choices: []string{"old"}})
	e.Params = append(e.Params, catalog.Param{Name: "rule", Choices: []string{"first", "old", "last"}, Default: 1})
	e.Preferred = map[string]int{"rule": 0}
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		return motion.Copy(motion.Edit{Passes: []rule{first, old, last}[c.Int("rule")], NewField: true}).New(c)
	}
	return e
}

func TestAddedChoices(t *testing.T) {
	same, unsafe := motion.Majority, func(s *motion.State, _ int8) bool { return s.For > 0 }
	for name, test := range map[string]struct {
		entry  *catalog.Entry
		want   Answer
		lemmas bool // some are checked
		says   string
	}{
		"only adds":    {withChoices(motion.Forgets, same, same), Undecided, false, "first`, no run violates OneOutcome"},
		"first unsafe": {withChoices(unsafe, same, same), Unsafe, false, "violated in `mine`"},
		"last unsafe":  {withChoices(same, same, unsafe), Unsafe, false, "--rule last"},
		"old unsafe":   {withChoices(same, unsafe, same), Unsafe, true, "OneOutcome is violated"},
		"old harmless": {withChoices(same, motion.Acclaims, same), Undecided, true, "checked only where the edit"},
		"old removes":  {withChoices(same, motion.Patient, same), Undecided, true, "covers the new `--rule first` or"},
		"old lemma":    {withChoices(same, motion.Forgets, same), ProofBreaks, true, "needs repair here: Backed"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, e := variant.WithComparer(t.Context()), test.entry
			decided := Decide(ctx, e)
			if decided.Harmful(e) != (test.want == Unsafe) {
				t.Errorf("the verdict of a plain check is %s", decided.Verdict)
			}
			checked, err := Check(ctx, e, proof.Options{})
			if err != nil {
				t.Fatal(err)
			}
			a, err := Assess(ctx, e, Evidence{Decided: decided, Proof: checked, Solved: solved})
			if err != nil {
				t.Fatal(err)
			}
			said := strings.Contains(a.Conclusion(), test.says) && !strings.Contains(a.Conclusion(), "keeps its safety")
			if a.Answer != test.want || len(checked.Rows) > 0 != test.lemmas || !said {
				t.Errorf("got answer %d after %d checks: %s", a.Answer, len(checked.Rows), a.Conclusion())
			}
		})
	}
}

func TestReportedChecksOfAnOldChoiceAreRepeated(t *testing.T) {
	e := withChoices(motion.Majority, motion.Majority, motion.Majority)
	var row proof.Row
	row.Obligation, row.Scope = "Backed", "mine"
	r, err := Check(Repeating(t.Context(), []proof.Row{row}), e, proof.Options{})
	if err != nil || r.Verdict != proof.Holds {
		t.Errorf("got %+v, %v; want checks that hold", r, err)
	}
}
