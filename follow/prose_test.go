package follow_test

import (
	"fmt"
	"strings"
	"testing"
)

// Each form announces the leader {n} of term {t}; {p} is the term before.
func TestSecondLeaderInProse(t *testing.T) {
	for _, form := range []string{
		"10:00:01 Server {n} Term {t} changes to leader",
		"{Node {n}} goes from Candidate to Leader in term {t}",
		"[peer {n}, term {t}] : becoming the new leader",
		"Leader: {n} (term {t}) pings 4",
		"0042 [BEAT] n{n}(L,{t}) pings",
		"node [{n}] currentTerm[{t}] role[Leader] pings",
		"server {n}: term {t}, isLeader=true;server 4: term {t}, isLeader=false",
		"S{n} begins an election, term={t};S{n} wins the election",
		"S{n} T{p} begins an election;S{n} wins the election;S{n} T{t} Leader, pinging",
		"S{n} saves curTerm {t};S{n} turned leader with {5 t0};S{n} saves curTerm {t}",
	} {
		elect := func(node, term int) string {
			return strings.NewReplacer("{n}", fmt.Sprint(node), "{t}", fmt.Sprint(term), "{p}", fmt.Sprint(term-1)).
				Replace(form) + ";"
		}
		healthy := elect(0, 1) + elect(1, 2) + elect(2, 3)
		if a, got := validate(t, healthy, ""); got != explained || a.Evidence.Checked.Elections != 3 {
			t.Errorf("%s: %s (%s), %+v; expected three elections", form, got, a.Undecided, a.Evidence.Checked)
		}
		a, got := validate(t, "S9 is nowhere;=== RUN Next;"+healthy+elect(3, 3), "")
		if got != undecided || !a.Suspected() || !strings.Contains(a.Conflict.Why, "two leaders in term 3") {
			t.Errorf("%s: %s (%s), %+v; expected a suspicion", form, got, a.Undecided, a.Conflict)
		}
	}
}

func TestInnocentProse(t *testing.T) {
	const elected = "S0 T1 turns into leader;S1 T2 turns into leader;"
	for _, rest := range []string{
		"S0 T2 Leader, stepping down",
		"S2 T2 is leader: false",
		"S2 T2 knows S1 is leader",
		"S2 T2 forwards the request to leader",
		"S2 T2 tries to become leader",
		"S2 T2 changes from leader to follower",
		"Term 2 Leader [1]",
		"Candidate: 2 (term 2) sends Request Vote to server 1;Candidate: 2 (term 2) sends Request Vote to server 0",
		"S2 T2 votes for S1;S2 T2 votes for S0;S0 T3 turns into leader",
		"S1 T1 starting election;S2 T2 turns into leader",
		"S0 applied entry 1: x, commitIndex=1;S1 applied entry 1: x, commitIndex=4",
	} {
		if a, got := validate(t, elected+rest, ""); got == refused || a.Suspected() {
			t.Errorf("%s: %s (%s), %+v", rest, got, a.Undecided, a.Conflict)
		}
	}
}
