package simnet

import (
	"hash/fnv"
	"math/rand/v2"
	"time"
)

// Conditions say what happens to messages.
type Conditions struct {
	// Each message takes between MinDelay and MaxDelay.
	MinDelay, MaxDelay time.Duration

	// Loss is the fraction of the requests, and of the replies, that are lost: from 0 to 1.
	Loss float64

	// LateRequests and LateReplies are the fractions that take up to LateBy longer, so that others overtake them.
	LateRequests, LateReplies float64
	LateBy                    time.Duration

	// StrayUntil, if positive, lets a tenth of the late messages arrive at any time up to this one, so that they can
	// outlast long timeouts.
	StrayUntil time.Duration `json:",omitempty"`

	// GiveUp is how long a caller waits at most before it learns that there will
	// be no reply.
	GiveUp time.Duration
}

// lateness draws the further delay of a late message that would have arrived at some time.
func (c Conditions) lateness(d dice, due time.Duration) time.Duration {
	if c.StrayUntil > due && d.IntN(10) == 0 {
		return d.between(0, c.StrayUntil-due)
	}
	return d.between(0, c.LateBy)
}

// A leg is one way of a call: the request or the reply.
type leg struct{ sent, delivered, lost Kind }

var (
	requests = leg{Sent, Delivered, Lost}
	replies  = leg{ReplySent, ReplyDelivered, ReplyLost}
)

// A route counts messages of one name, between two nodes and in one direction: see Network.sent.
type route struct {
	from, to int
	name     string
	reply    bool
}

// A letter is a message under way.
type letter struct {
	leg    leg
	event  Event         // as it was sent
	link   link          // which it takes: a reply takes that of its request
	lost   bool          // even if the link is whole when it arrives
	delay  time.Duration // until it arrives or is lost
	giveUp time.Duration // from then on, until a caller knows that it was lost
}

// post sends a message. The event names the sender and the receiver.
func (n *Network) post(l leg, e Event, message any) letter {
	reply := l == replies
	if n.Describe != nil {
		e.Value = n.Describe(e.Name, reply, message)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if !reply {
		n.calls++
		e.Call = n.calls
	}
	e.Kind = l.sent
	n.record(e)

	r := route{from: e.Node, to: e.Peer, name: e.Name, reply: reply}
	c, d := n.conditions, n.dice(r)
	m := letter{leg: l, event: e, link: link{e.Node, e.Peer}, delay: d.between(c.MinDelay, c.MaxDelay), giveUp: d.between(0, c.GiveUp)}
	late := c.LateRequests
	if reply {
		m.link, late = link{e.Peer, e.Node}, c.LateReplies
	}
	m.lost = d.Float64() < c.Loss
	if d.Float64() < late {
		m.delay += c.lateness(d, time.Since(n.begin)+m.delay)
	}
	return m
}

// dice are thrown for the next message on a route. The caller holds n.mu.
func (n *Network) dice(r route) dice {
	h := fnv.New64a()
	_, _ = h.Write([]byte(r.name)) // never fails
	key := h.Sum64() ^ uint64(r.from)<<48 ^ uint64(r.to)<<32 ^ n.sent[r]<<1
	if r.reply {
		key ^= 1
	}
	n.sent[r]++
	return dice{rand.New(rand.NewPCG(n.seed, key))}
}

// latency returns how long bytes take that a node sends to another now on a connection. Lost bytes are sent again.
// The result depends on the time and not on how many writes there were before: whether a library such as gRPC sends
// two frames of one moment in one write or in two is up to the order of its goroutines.
func (n *Network) latency(from, to int) time.Duration {
	delay, _ := n.transit(from, to)
	return delay
}

// transit is latency, and also reports whether the bytes are lost at first.
func (n *Network) transit(from, to int) (delay time.Duration, resent bool) {
	n.mu.Lock()
	c := n.conditions
	n.mu.Unlock()
	if from == to { // the bytes do not leave the host
		return c.MinDelay, false
	}
	key := n.seed ^ uint64(from)<<48 ^ uint64(to)<<32
	d := dice{rand.New(rand.NewPCG(key, uint64(time.Since(n.begin))))}
	delay = d.between(c.MinDelay, c.MaxDelay)
	for i := 0; i < resends && d.Float64() < c.Loss; i++ {
		delay += resend
		resent = true
	}
	return delay, resent
}

// TCP sends again after some time what was lost, and not for ever.
const (
	resend  = 200 * time.Millisecond
	resends = 15
)

// arrive waits until a message is there, and says whether it is. It is lost if its
// link is cut then, or if the receiver is not ready.
func (n *Network) arrive(m letter, ready func() bool) bool {
	time.Sleep(m.delay)
	n.mu.Lock()
	defer n.mu.Unlock()
	acquire(&n.cut)
	e := m.event
	arrived := !m.lost && !n.cut[m.link] && ready()
	if arrived {
		e.Kind, e.Node, e.Peer = m.leg.delivered, e.Peer, e.Node
	} else {
		e.Kind = m.leg.lost
	}
	n.record(e)
	return arrived
}

// Call sends a request and waits for the reply. It returns false if either was lost
// or the other node crashes, some time after that, as the conditions say. A reply
// comes back over the link of the caller. What a crashed node calls is never sent: its
// code may wait for its calls to end.
func (p *Node) Call(to int, name string, request any) (reply any, ok bool) {
	if !p.Up() {
		time.Sleep(resend) // it may try for ever
		return nil, false
	}
	n := p.net
	out := n.post(requests, Event{Node: p.id, Peer: to, Name: name}, request)
	var server *Node
	var handler Handler
	if !n.arrive(out, func() bool {
		if server = n.up[to]; server != nil {
			handler = server.handler
		}
		return handler != nil
	}) {
		time.Sleep(out.giveUp)
		return nil, false
	}

	type answer struct {
		letter
		reply any
	}
	back := make(chan answer, 1)
	go func() {
		var reply any
		acquire(&server.handler)
		server.Do(func() { reply = handler(p.id, name, request) })
		server.Alive()
		back <- answer{n.post(replies, Event{Node: to, Peer: p.id, Call: out.event.Call, Name: name}, reply), reply}
	}()
	select {
	case a := <-back:
		if n.arrive(a.letter, func() bool { return n.up[p.id] == p }) {
			return a.reply, true
		}
	case <-server.crashed:
	}
	time.Sleep(out.giveUp)
	return nil, false
}
