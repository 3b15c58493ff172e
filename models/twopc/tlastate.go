package twopc

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// instances is where mcheck prove --all-sizes compares the lemmas with those in TLA+.
var instances = map[string]catalog.TLAInstance{
	"TwoPhaseProof": {
		Params: map[string]int{"rms": 3}, Constants: `RM = {"r1", "r2", "r3"}`,
		State: func(s any) string { return basicInTLA(s.(*State), spec.NewDomain[RM](3)) },
	},
	"TwoPhaseRecoveryProof": {
		Params: map[string]int{"rms": 2, "coordinator-crashes": 2, "participant-crashes": 1, "recovery": 1},
		Constants: `RM = {"r1", "r2"} CoordinatorCrashes = 2 ParticipantCrashes = 1 FalseSuspicions = 0 ` +
			`Recovery = TRUE Bug = "none"`,
		State: func(s any) string { return recoveryInTLA(s.(*RecoveryState), spec.NewDomain[RM](2)) },
	},
}

func functionInTLA[V any](rms spec.Domain[RM], format string, at func(RM) V) string {
	var pairs []string
	for r := range rms.All() {
		pairs = append(pairs, fmt.Sprintf(`"%v" :> `+format, r, at(r)))
	}
	return "(" + strings.Join(pairs, " @@ ") + ")"
}

func basicInTLA(s *State, rms spec.Domain[RM]) string {
	var msgs, counted []string
	for r := range s.Msgs.Prepared.All() {
		msgs = append(msgs, fmt.Sprintf(`[type |-> "Prepared", rm |-> "%v"]`, r))
	}
	if s.Msgs.Commit {
		msgs = append(msgs, `[type |-> "Commit"]`)
	}
	if s.Msgs.Abort {
		msgs = append(msgs, `[type |-> "Abort"]`)
	}
	for r := range s.TMPrepared.All() {
		counted = append(counted, fmt.Sprintf(`"%v"`, r))
	}
	return fmt.Sprintf(`rmState = %s /\ tmState = "%v" /\ tmPrepared = {%s} /\ msgs = {%s}`,
		functionInTLA(rms, `"%v"`, s.RMState.Get), s.TMState, strings.Join(counted, ", "), strings.Join(msgs, ", "))
}

// recoveryInTLA gives constant values to what no lemma reads: who is down, and the counters.
func recoveryInTLA(s *RecoveryState, rms spec.Domain[RM]) string {
	var successors []string
	for _, c := range s.Successors.All() {
		successors = append(successors, fmt.Sprintf(`[state |-> "%v", down |-> FALSE, reports |-> %s]`,
			c.State, functionInTLA(rms, `"%v"`, c.Reports.Get)))
	}
	return fmt.Sprintf(`%s /\ rmLog = %s /\ promised = %s /\ successors = <<%s>> /\ `+
		`rmDown = {} /\ tmDown = FALSE /\ crashes = 0 /\ suspicions = 0`,
		basicInTLA(&s.State, rms), functionInTLA(rms, `"%v"`, s.RMLog.Get), functionInTLA(rms, "%d", s.Promised.Get),
		strings.Join(successors, ", "))
}
