package follow_test

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func TestDoubts(t *testing.T) {
	slowtest.Skip(t)
	const (
		first   = "S1 voted for S0 in term 1;S0 became leader in term 1;"
		second  = ";S1 voted for S2 in term 1;S2 became leader in term 1"
		elected = "S0 Converting to Candidate, calling election T:1;S1 Granting Vote to S0 at T1;S0 <- S1 Got vote;" +
			"S0 Achieved Majority for T1 (2), converting to Leader;"
		catchUp = elected + "S0 -> S1 Sending PLI: 0 PLT: 0 N: 1 LC: 0;" +
			"S1 Received AppendEntries at T1 PLI: 0 PLT: 0 N: 1;S0 <- S1 OK Append MI: 1;%s;" +
			"S0 -> S2 Sending PLI: 1 PLT: 1 N: 1 LC: 0;S2 Received AppendEntries at T1 PLI: 1 PLT: 1 N: 1;" +
			"S0 <- S2 OK Append MI: 2"
		program = `{"program":"lab"};`
		timeout = `{"event":"Timeout","node":0,"term":1}`
		leaders = `{"event":"BecomeLeader","node":0,"term":1,%s};%s;{"event":"BecomeLeader","node":1,"term":1,%s}`
		capital = `{"event":"BecomeLeader","node":0,"Term":1};{"event":"BecomeLeader","node":1,"Term":%d}`
		own     = timeout + `;{"event":"BecomeLeader","node":0,"term":1};{"event":"LeaderElected","node":%d,"term":1}`
		applied = first + "S0 applied %s at index 1;S1 applied %s at index 1"
	)
	f := fmt.Sprintf
	for _, test := range []struct{ name, log, mapFile, want string }{
		{"missing entries", f(catchUp, ""), "", refused},
		{"snapshot", f(catchUp, "S0 -> S2 InstallSnapshot LII: 1"), "", undecided},
		{"skipped snapshot", f(catchUp, "S2 Installed snapshot"), "snapshot =>", undecided},
		{"unread line of the node", f(catchUp, "S0 ships its state"), "", undecided},
		{"header with a prefix", first + "config.go:470: Test (3A): next ..." + second, "", explained},
		{"other header", first + "Running TestB" + second, "", undecided},
		{"banner", first + "----- 2 -----" + second, "", undecided},
		{"confirmed header", first + "Running TestB" + second, "Running => anew", explained},
		{"rejected header", first + "Running TestB" + second, "Running =>", refused},
		{"header before both", "Running TestA;" + first + second, "", refused},
		{"source position", first + "test_test.go:12: hello" + second, "", refused},
		{"unknown key", f(leaders, `"ring":1`, "", `"ring":2`), "", undecided},
		{"equal unknown key", f(leaders, `"ring":1`, "", `"ring":1`), "", refused},
		{"times", f(leaders, `"time":1`, "", `"time":2`), "", refused},
		{"test event", f(leaders, `"ts":1`, `{"event":"TestBegins"}`, `"ts":2`), "", undecided},
		{"loggers", `{"logger":"a","msg":"1 became leader at term 2"};{"logger":"b","msg":"2 became leader at term 2"}`,
			"", undecided},
		{"unread leader", first + "S2 term 1: candidate -> leader", "", undecided},
		{"unread role", first + "S2 term 1 role=Leader", "", undecided},
		{"routine leader", first + "S0 leader sends heartbeats", "", explained},
		{"unread apply", first + "S0 apply 7 to slot 1;S1 apply 8 to slot 1", "", undecided},
		{"unread vote of a node", first + "node 1 gives its vote to node 2 in term 1", "", undecided},
		{"different structs", f(applied, "command {Put x 1}", "command {Put x 2}"), "", refused},
		{"equal structs", f(applied, "command {Put x 1}", "command {Put x 1}"), "", explained},
		{"different words", f(applied, "command put x 1", "command put x 2"), "", undecided},
		{"pointers", f(applied, "command 0x14000112018", "command 0x14000112a40"), "", undecided},
		{"capital key", f(capital, 2), "", undecided},
		{"capital key in a trace", program + f(capital, 2), "", explained},
		{"capital key hides two leaders", program + f(capital, 1), "", undecided},
		{"capital event key", f(own, 0) + `;{"Event":"BecomeLeader","node":1}`, "LeaderElected =>", undecided},
		{"one event", timeout, "", undecided},
		{"one event in a trace", program + timeout, "", explained},
		{"own leader event", f(own, 0), "", undecided},
		{"own leader event in a trace", program + f(own, 0), "", explained},
		{"own event hides two leaders", program + f(own, 1), "", undecided},
		{"vote in term 0", "S0 starts election in term 0;S1 voted for S0 in term 0;S0 became leader in term 1", "",
			undecided},
		{"vote with the old term", first + "S1 voted for S2 in term 1;S2 became leader in term 2", "", undecided},
		{"late request", elected + "S2 Converting to Candidate, calling election T:2;S0 Granting Vote to S2 at T2;" +
			"S0 -> S1 Sending PLI: 0 PLT: 0 N: 0 LC: 0", "", undecided},
		{"request of a follower", elected + "S1 -> S2 Sending PLI: 0 PLT: 0 N: 0 LC: 0", "", refused},
	} {
		t.Run(test.name, func(t *testing.T) {
			if a, got := validate(t, test.log, test.mapFile); got != test.want {
				t.Errorf("%s (%q, %+v); expected %s", got, a.Undecided, a.Refusal, test.want)
			}
		})
	}
}
