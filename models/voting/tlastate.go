package voting

import (
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// instances is where mcheck prove --all-sizes compares the lemmas with those in TLA+.
var instances = map[string]catalog.TLAInstance{"VotingProof": {
	Params:      map[string]int{"acceptors": 3, "values": 2, "ballots": 3},
	Constants:   `Acceptor = {"a1", "a2", "a3"} Value = {"v1", "v2"} Bug = "none" Ballot <- FewBallots`,
	Definitions: "FewBallots == 0..2",
	State:       func(s any) string { return stateInTLA(s.(*State)) },
}}

func stateInTLA(s *State) string {
	var votes, maxBal []string
	for a := range spec.NewDomain[Acceptor](3).All() {
		var own []string
		for b, voted := range s.Votes.Get(a) {
			for v := range voted.All() {
				own = append(own, fmt.Sprintf(`<<%d, "%v">>`, b, v))
			}
		}
		votes = append(votes, fmt.Sprintf(`"%v" :> {%s}`, a, strings.Join(own, ", ")))
		maxBal = append(maxBal, fmt.Sprintf(`"%v" :> (%d)`, a, s.MaxBal.Get(a)))
	}
	return fmt.Sprintf(`votes = (%s) /\ maxBal = (%s)`, strings.Join(votes, " @@ "), strings.Join(maxBal, " @@ "))
}
