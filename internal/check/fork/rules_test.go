package fork

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/models/twopc"
)

func TestEditedRules(t *testing.T) {
	logged := form{entry: &twopc.Protocol, constants: map[string]int{"log-recovery": 1}}
	const declared = `spec.ForAll("RMPrepare", rms, c.rmPrepare),`
	for name, test := range map[string]struct{ file, old, edited, inMain, inOther string }{
		"one form": {"restart.go", "Get(r) == Working", "Get(r) != Committed", "", "rmRestart [RMRestart] "},
		"a helper": {
			"restart.go", "s.TMLog = s.TMState", "s.TMLog = TMInit", "", "logDecision [TMCommit TMAbort TMRestart] ",
		},
		"a comment": {"restart.go", "s.TMLog = s.TMState", "s.TMLog = /* on disk */ s.TMState", "", ""},
		"an added action": {
			"model.go", declared, declared + `spec.ForAll("Again", rms, c.rmPrepare),`, "added Again [Again] ", "",
		},
	} {
		edited := logged.sources(t)
		if !strings.Contains(edited[test.file], test.old) {
			t.Fatalf("%s lacks %q", test.file, test.old)
		}
		edited[test.file] = strings.Replace(edited[test.file], test.old, test.edited, 1)
		before, after := must(newGraph(logged.sources(t))), must(newGraph(edited))
		main, other := logged.shapes()
		main.updates["Again"] = main.updates["RMPrepare"]
		for want, s := range map[*string]shape{&test.inMain: main, &test.inOther: other} {
			got := ""
			for _, rule := range editedRules(before, after, s) {
				if rule.Added {
					got += "added "
				}
				got += fmt.Sprint(rule.Name, " ", rule.Actions, " ")
			}
			if got != *want {
				t.Errorf("%s, in the form with %s: got %q; want %q", name, s.state, got, *want)
			}
		}
	}
}
