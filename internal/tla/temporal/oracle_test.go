package temporal_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// againstOracle checks a random specification. A counterexample is judged by the definitions, and any other verdict
// by all short lassos.
func againstOracle(t *testing.T, seed uint64) explorer.Verdict {
	r := newSample(seed)
	result, err := check(r.files(), explorer.CheckOptions{})
	if err == nil {
		err = r.judge(result.AsSearched()) // the oracle knows only the behaviours within the constraints
	}
	if err != nil {
		t.Fatalf("seed %d: %v\n%s%s", seed, err, r.files()["M.tla"], r.files()["Abstract.tla"])
	}
	return result.Verdict
}

func (r *sample) judge(result *explorer.Result) error {
	if v := result.Violation(); v != nil {
		l := lasso{loop: v.Lasso.Loop}
		for _, step := range v.Trace {
			x, _ := strconv.Atoi(step.State.Fields[0].Value.String())
			y, _ := strconv.Atoi(step.State.Fields[1].Value.String())
			l.states = append(l.states, state{x, y})
		}
		if !r.allows(l) || r.property.at(l, 0) {
			return fmt.Errorf("%v is no counterexample", l)
		}
		return nil
	}
	allowed, violated := r.search(6)
	if result.Verdict == explorer.Holds && !allowed {
		allowed, violated = r.search(9)
	}
	vacuous := strings.Contains(result.Reason, "vacuous: no behaviour")
	if violated || allowed != (result.Verdict == explorer.Holds) || allowed == vacuous {
		return fmt.Errorf("%s (%s), but the oracle finds a behaviour: %v, a violation: %v",
			result.Verdict, result.Reason, allowed, violated)
	}
	return nil
}

func TestAgainstOracle(t *testing.T) {
	for seed := range uint64(30) {
		againstOracle(t, seed)
	}
}

func TestManyAgainstOracle(t *testing.T) {
	slowtest.Skip(t)
	const n = 1500
	verdicts := map[explorer.Verdict]int{}
	for seed := range uint64(n) {
		verdicts[againstOracle(t, 1000+seed)]++
	}
	t.Log(verdicts)
	if verdicts[explorer.Holds] < n/5 || verdicts[explorer.Violated] < n/5 || verdicts[explorer.Incomplete] == 0 {
		t.Errorf("%v: the test says little", verdicts)
	}
}

func FuzzAgainstOracle(f *testing.F) {
	f.Add(uint64(0))
	f.Fuzz(func(t *testing.T, seed uint64) { againstOracle(t, seed) })
}
