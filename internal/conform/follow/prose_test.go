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
		"[Node 2] term 2: node 1 is the leader",
		"[Node 2] term 2: 1 became leader",
		"[Node 2] term 2: peer 0 won the election",
		"[Node 2] term 2: peer 1 isLeader=true",
		"[Node 2] term 2: elected leader: 1",
		"[Node 2] term 2: switching to new leader 1",
		"[Node 2] term 2: heartbeat[Node 1] term 2: became leader",
		"S2 T2 needs 2 votes to become leader",
		"S2 T2 is unable to become leader",
		"S2 T2 never became leader",
		"S2 T2 if a majority agrees, become leader",
		"S2 T2 became leader=false",
		"S2 T2 lost, someone else won the election",
		"S0 T2 is leader, stepping down",
		"S0 T2 Leader, pinging;S0 T2 Leader, pinging",
		"S2 T2 grant vote to S1;S2 T2 declined to vote for S0;S2 T2 vote for S0? no;S2 T2 grant pre_vote to S0",
		"S0 T0 idle;S1 T0 idle;S2 T2 turns into leader",
		"[A] S0 T3 turns into leader;[B] S1 T3 turns into leader",
		"S2 T3 begins an election;S2 wins the election;S3 campaigns;S3 wins the election",
	} {
		if a, got := validate(t, elected+rest, ""); got == refused || a.Suspected() {
			t.Errorf("%s: %s (%s), %+v", rest, got, a.Undecided, a.Conflict)
		}
	}
}

// Other clauses of a line do not hide its victory.
func TestVictoryAmongOtherClauses(t *testing.T) {
	const elected = "S0 T1 turns into leader;S1 T2 turns into leader;"
	for _, rest := range []string{
		"S2 T2 got vote from S0, became leader",
		"S2 T2 received 2 votes from peers, become leader",
		"S2 T2 became leader, will send heartbeats",
		"S2 T2 finds a majority and becomes leader",
		"S2 T2 2 other nodes agreed, became leader",
		"[Node 0] term 3: node 1 is the leader;S1 T3 turns into leader;S2 T3 turns into leader",
		"S2 T3 begins an election;S2 wins the election;S3 wins the election",
	} {
		if a, got := validate(t, elected+rest, ""); !a.Suspected() || !strings.Contains(a.Conflict.Why, "two leaders") {
			t.Errorf("%s: %s (%s), %+v; expected a suspicion", rest, got, a.Undecided, a.Conflict)
		}
	}
	if a, got := validate(t, elected+"S0 T2 Leader, pinging;S0 T2 Leader, pinging", ""); a.Conflict == nil {
		t.Errorf("a former leader that keeps its role in another's term: %s; expected a contradiction", got)
	}
}
