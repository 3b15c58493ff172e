package figure2

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// Aim plans a run that begins like another until its first departure, at the given time. Then it cuts off the server
// that departed and, if there are five or more, another one: if the rest can go on without what these two know,
// Figure 3 is violated. Each roll, from 0 to the number of servers - 1, is another attempt.
func Aim(p simnet.Plan, at time.Duration, server, roll int) simnet.Plan {
	dice := rand.New(rand.NewPCG(p.Seed, uint64(roll)))
	p.Steps = slices.DeleteFunc(slices.Clone(p.Steps), func(s simnet.Step) bool { return s.At > at })
	gone := []int{server}
	if other := (server + roll) % p.Nodes; other != server && p.Nodes >= 5 {
		gone = append(gone, other)
	}
	at += time.Duration(dice.Int64N(int64(10 * time.Millisecond)))
	const moment = 100 * time.Millisecond
	p.Steps = append(p.Steps, simnet.Step{At: at, Do: simnet.Partition, Nodes: gone})
	p.Steps = append(p.Steps, requests(at+moment, moment, 20)...)
	p.Steps = append(p.Steps, simnet.Step{At: at + 21*moment, Do: simnet.Heal})
	p.Steps = append(p.Steps, requests(at+25*moment, 5*moment, 3)...)
	p.Length = at + 40*moment
	return p
}
