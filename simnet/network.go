package simnet

import (
	"context"
	"maps"
	"os"
	"time"
	"unsafe"
	"weak"
)

// A Network carries messages between nodes, which have numbers. Make it in the
// bubble of testing/synctest in which the nodes run, for it tells the time by that
// clock. All of its methods and those of its nodes may be called concurrently.
type Network struct {
	// Describe, if set, turns what is sent into the Value of its events. Set it
	// before the first message.
	Describe func(name string, reply bool, message any) any

	// Watch, if set, looks at each event, and returns others of the same moment that
	// are to be recorded after it. It must not use the network.
	Watch func(Event) []Event

	// Locate, if set, returns the Site of an event that has none. It is called by the goroutine that causes the
	// event, and must not use the network.
	Locate func(Event) string

	// Panicked, if set, is called after a panic was recorded, which ends the process.
	Panicked func()

	seed  uint64
	begin time.Time
	dials dials

	callbacks byte // orders the calls of Locate, Watch and System.Provoke for the race detector

	mu         mutex
	conditions Conditions
	up         map[int]*Node
	down       map[int]*Node // the last life that has crashed
	copies     *copies
	memory     *memory
	lives      int                      // the number of starts
	running    map[unsafe.Pointer]*Node // by the labels of their goroutines
	cut        map[link]bool
	cutAt      map[link]time.Time // since when, for the links that are cut
	relinked   chan struct{}      // closed when a link changes
	listeners  map[string]*listener
	volumes    map[int]*volume
	hosts      *hosts
	sent       map[route]uint64
	calls      int
	observe    func(Event) // see simulation.observe
	provoke    func(Event) []Step
	provoked   chan []Step
	events     []Event
	unseen     []Event // stalls that the callbacks have yet to see
	counted    uint64  // the number of events, without annotations and those of Watch
}

// maxProvoked is how many events of one moment can provoke steps.
const maxProvoked = 100

// New returns a network without nodes. What happens to a message is decided by seed,
// and by how many of the same name went the same way before; what happens to bytes on a
// connection, by seed and the time. Neither depends on the order in which goroutines come
// to send.
func New(seed uint64, c Conditions) *Network {
	n := &Network{
		seed: seed, begin: time.Now(), conditions: c,
		up:        map[int]*Node{},
		down:      map[int]*Node{},
		running:   map[unsafe.Pointer]*Node{},
		cut:       map[link]bool{},
		cutAt:     map[link]time.Time{},
		relinked:  make(chan struct{}),
		listeners: map[string]*listener{},
		volumes:   map[int]*volume{},
		hosts:     newHosts(),
		sent:      map[route]uint64{},
		provoked:  make(chan []Step, maxProvoked),
	}
	n.attach()
	return n
}

// SetConditions changes what happens to messages that are sent from now on.
func (n *Network) SetConditions(c Conditions) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.conditions = c
}

// Record adds an event at the present time.
func (n *Network) Record(e Event) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.record(e)
}

func (n *Network) record(e Event) {
	e.At = time.Since(n.begin)
	// A goroutine may stall while it holds a lock that the callbacks of a test take. They see that with the next event.
	waits := e.Kind == Stalled && assigned() != nil
	for ; len(n.unseen) > 0 && !waits; n.unseen = n.unseen[1:] {
		n.show(n.unseen[0], e.At)
	}
	if n.Locate != nil && e.Site == "" && !waits {
		n.callBack(func() { e.Site = n.Locate(e) })
	}
	if n.add(e); !waits {
		n.show(e, e.At)
	} else if n.Watch != nil || n.provoke != nil {
		n.unseen = append(n.unseen, e)
	}
	if _, ok := e.Value.(Annotation); !ok {
		n.counted++
		reseed(n.seed + n.counted<<32)
	}
}

// show passes an event to Watch and System.Provoke.
func (n *Network) show(e Event, now time.Duration) {
	if n.Watch != nil {
		var others []Event
		n.callBack(func() { others = n.Watch(e) })
		for _, more := range others {
			more.At = now
			n.add(more)
		}
	}
	if _, ok := e.Value.(Annotation); ok {
		return
	}
	if n.provoke != nil {
		var steps []Step
		if n.callBack(func() { steps = n.provoke(e) }); len(steps) > 0 {
			for i := range steps {
				steps[i].At += e.At
			}
			select {
			case n.provoked <- steps:
			default: // a program that causes so many events can do without this one
			}
		}
	}
}

func (n *Network) add(e Event) {
	n.events = append(n.events, e)
	if n.observe != nil {
		n.observe(e)
	}
}

// Events returns what has happened so far. The caller must not change it.
func (n *Network) Events() []Event {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.follow()
	return n.events[:len(n.events):len(n.events)]
}

// follow orders the caller, for the race detector, after all who have used the network.
func (n *Network) follow() {
	acquire(&n.mu)
	acquire(&n.callbacks)
}

type link struct{ from, to int }

// Cut loses all that a node sends to another from now on, and the replies to it.
func (n *Network) Cut(from, to int) { n.setLink(link{from, to}, true, Cut) }

// Join undoes Cut.
func (n *Network) Join(from, to int) { n.setLink(link{from, to}, false, Joined) }

func (n *Network) setLink(l link, cut bool, kind Kind) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.cut[l] != cut {
		if n.cut[l], n.cutAt[l] = cut, time.Now(); !cut {
			delete(n.cutAt, l)
		}
		release(&n.cut)
		close(n.relinked)
		n.relinked = make(chan struct{})
		n.record(Event{Kind: kind, Node: l.from, Peer: l.to})
	}
}

// whole returns nil if a node's messages can reach another, and else a channel that is
// closed when some link changes.
func (n *Network) whole(from, to int) <-chan struct{} {
	again, _ := n.cutSince(from, to)
	return again
}

// cutSince is like whole, and also returns when the link was cut.
func (n *Network) cutSince(from, to int) (<-chan struct{}, time.Time) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if acquire(&n.cut); n.cut[link{from, to}] {
		return n.relinked, n.cutAt[link{from, to}]
	}
	return nil, time.Time{}
}

// A Handler does what a node does when a message arrives, and returns the reply.
type Handler func(from int, name string, message any) (reply any)

// A Node is one life of a node, from its start to its crash. A crashed node has no
// effect any more: its calls fail, and a goroutine that uses a connection of it blocks for ever.
type Node struct {
	// unwatched is read by the runtime, and must come first. It hides the accesses of the node's goroutines from the race
	// detector, as after a crash. Their earlier ones precede acquire(node).
	unwatched bool

	net     *Network
	id      int
	life    int // its number among the starts of all nodes
	crashed chan struct{}
	labels  context.Context
	doom    *doom
	files   []weak.Pointer[os.File] // the real ones that it has opened

	startedAt time.Time

	handler Handler // guarded by net.mu

	// Set before crashed is closed.
	crashedAt time.Time
	cutAt     map[link]time.Time // that of the network at the crash
}

// Start begins a life of node id. A life before it must have ended.
func (n *Network) Start(id int) *Node {
	n.prepareStart(id)
	n.mu.Lock()
	defer n.mu.Unlock()
	if last := n.down[id]; last != nil {
		acquire(last)
	}
	if n.up[id] != nil {
		panic("simnet: cannot start a node that is already running")
	}
	n.lives++
	p := &Node{net: n, id: id, life: n.lives, crashed: make(chan struct{}), labels: labels(id), startedAt: time.Now()}
	if task := assigned(); task != nil && task.Watched != nil {
		p.unwatched = id != *task.Watched
	}
	n.up[id] = p
	n.record(Event{Kind: Started, Node: id})
	return p
}

// Crash ends the life of a node and returns it, or nil if it is down.
func (n *Network) Crash(id int) *Node {
	n.mu.Lock()
	defer n.mu.Unlock()
	p := n.up[id]
	if p != nil {
		delete(n.up, id)
		n.down[id], p.unwatched = p, true
		p.crashedAt, p.cutAt = time.Now(), maps.Clone(n.cutAt)
		release(&p.crashed)
		close(p.crashed)
		n.follow()
		n.record(Event{Kind: Crashed, Node: id})
		n.crashDisk(id)
		p.noteCrash()
	}
	return p
}

// ID returns the node's number.
func (p *Node) ID() int { return p.id }

// Handle lets h receive the messages. Until then they are lost.
func (p *Node) Handle(h Handler) {
	p.net.mu.Lock()
	defer p.net.mu.Unlock()
	release(&p.handler)
	p.handler = h
}

// Up says whether the node has not crashed yet.
func (p *Node) Up() bool {
	select {
	case <-p.crashed:
		acquire(&p.crashed)
		return false
	default:
		return true
	}
}

// Alive returns if the node is up, and blocks for ever if it has crashed.
func (p *Node) Alive() {
	if !p.Up() {
		p.stop()
	}
}

// Record adds an event of the node at the present time, unless it has crashed.
func (p *Node) Record(e Event) {
	if p.Up() {
		e.Node = p.id
		p.net.Record(e)
	}
}
