package simnet

import (
	"context"
	"fmt"
	"runtime/pprof"
	"unsafe"
)

// These functions need internals of the runtime. Both are set where the build tag simnet_runtime and
// -ldflags=-checklinkname=0 are given. Otherwise runs repeat less often, and it is not known which node logs a line.
var (
	// reseed makes the random choices of the runtime depend on seed.
	reseed = func(seed uint64) {}

	// label identifies the labels of the present goroutine, which it has from the
	// one that started it.
	label = func() unsafe.Pointer { return nil }
)

// labels returns those of goroutines that run code of a node.
func labels(id int) context.Context {
	return pprof.WithLabels(context.Background(), pprof.Labels("node", fmt.Sprintf("s%d", id)))
}

// Do runs f as code of the node, whose life need not have ended: Running knows it, and
// profiles and tracebacks name the node. A panic of f is recorded, and goes on.
func (p *Node) Do(f func()) {
	pprof.SetGoroutineLabels(p.labels)
	defer pprof.SetGoroutineLabels(context.Background())
	if scheduled {
		defer p.net.enterCopy()
		defer setOwner(owner())
		setOwner(unsafe.Pointer(p))
		p.net.enterCopy()
		defer release(p)
	} else {
		p.net.mu.Lock()
		p.net.running[label()] = p
		p.net.mu.Unlock()
	}
	defer func() {
		if v := recover(); v != nil {
			aboutToPanic(v)
			p.Record(Event{Kind: Panicked, Text: fmt.Sprint(v)})
			if p.net.Panicked != nil {
				p.net.Panicked()
			}
			panic(v)
		}
	}()
	f()
}

// Running returns the node whose code is running, or nil if that is not known.
func (n *Network) Running() *Node {
	if p := (*Node)(owner()); p != nil && p.net == n {
		return p
	}
	l := label()
	if l == nil {
		return nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.running[l]
}
