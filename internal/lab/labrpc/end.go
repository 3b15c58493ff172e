package labrpc

import (
	"reflect"

	"github.com/mcheck/mcheck/simnet"
)

// ClientEnd is the end of a link at its client. It leads to one server.
type ClientEnd struct {
	net  *Network // nil for those of Ends
	name any

	// Guarded by net.mu.
	server  any // its name
	enabled bool

	forward Fcall // if set, takes all calls

	node *simnet.Node // to which the end belongs; nil until that is known
	to   int          // the number of the server
}

// Ends returns the ends of a node that belong to no Network: one to each of n servers.
func Ends(node *simnet.Node, n int) []*ClientEnd {
	ends := make([]*ClientEnd, n)
	for i := range ends {
		ends[i] = &ClientEnd{node: node, to: i}
	}
	return ends
}

// FirstStranger is the number of the first client that is no server, such as a clerk.
const FirstStranger = 100

// MakeEnd returns a new end, which is neither connected nor enabled.
func (rn *Network) MakeEnd(endname any) *ClientEnd {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if rn.ends[endname] != nil {
		panic("labrpc: MakeEnd: an end with this name already exists")
	}
	e := &ClientEnd{net: rn, name: endname, node: rn.owner}
	rn.ends[endname] = e
	return e
}

// DeleteEnd forgets an end.
func (rn *Network) DeleteEnd(endname any) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	delete(rn.ends, endname)
}

// Connect says to which server an end leads.
func (rn *Network) Connect(endname, servername any) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	e := rn.ends[endname]
	e.server, e.to = servername, rn.id(servername)
}

// id returns the number of a server. The caller holds rn.mu.
func (rn *Network) id(servername any) int {
	id, ok := rn.ids[servername]
	if !ok {
		id = len(rn.ids)
		rn.ids[servername] = id
	}
	return id
}

// Enable lets messages through, or not.
func (rn *Network) Enable(endname any, enabled bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if e := rn.ends[endname]; e != nil {
		e.enabled = enabled
		e.link()
	}
}

// link tells the simulated network whether the end is enabled. Ends of servers that
// have crashed have no say. The caller holds net.mu.
func (e *ClientEnd) link() {
	switch {
	case e.net.owner != nil || e.node == nil || !e.node.Up():
	case e.enabled:
		e.net.sim.Join(e.node.ID(), e.to)
	default:
		e.net.sim.Cut(e.node.ID(), e.to)
	}
}

// Begin says that a server begins to live, to which these ends belong. The course's
// package has no such function: mcheck calls it right before the server is made.
func Begin(ends []*ClientEnd, me int) *simnet.Node {
	if ends[me].net == nil {
		return ends[me].node
	}
	rn := ends[me].net
	rn.mu.Lock()
	defer rn.mu.Unlock()
	node := rn.sim.Start(ends[me].to)
	rn.lives[node.ID()] = node
	for _, e := range ends {
		e.node = node
		e.link()
	}
	return node
}

// client returns the node to which the end belongs.
func (e *ClientEnd) client() *simnet.Node {
	if e.net == nil {
		return e.node
	}
	e.net.mu.Lock()
	defer e.net.mu.Unlock()
	if e.node == nil {
		e.node = e.net.sim.Start(FirstStranger + e.net.strangers)
		e.net.strangers++
		e.link()
	}
	return e.node
}

// Call sends a request and waits for the reply. It returns false if there is none.
func (e *ClientEnd) Call(svcMeth string, args, reply any) bool {
	if e.forward != nil {
		b, ok := e.forward(e.name.(string), svcMeth, Marshall(args))
		if ok {
			Unmarshall(b, reply)
		}
		return ok
	}
	request := reflect.New(reflect.Indirect(reflect.ValueOf(args)).Type())
	size := convey(reflect.ValueOf(args), request)
	answer, ok := e.client().Call(e.to, svcMeth, request)
	if ok {
		size += convey(answer.(reflect.Value), reflect.ValueOf(reply))
	}
	if e.net != nil {
		e.net.count.Add(1)
		e.net.bytes.Add(int64(size))
	}
	return ok
}
