package labrpc

import (
	"maps"

	"github.com/mcheck/mcheck/simnet"
)

// Dialer returns a network whose ends all belong to one node, and lead to the nodes that ids has by name. It leaves
// the links to the plan of the run. The course's package has no such function.
func Dialer(node *simnet.Node, ids map[any]int) *Network {
	return &Network{owner: node, ends: map[any]*ClientEnd{}, ids: maps.Clone(ids)}
}
