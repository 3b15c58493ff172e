package mpi

// This file builds the exchange from point-to-point messages. A collective call would block forever on a rank that has
// given up, and could not be abandoned at a time limit. Here each rank ends its stream to every other with a marker,
// and MPI delivers the messages between two ranks in order, so a rank always gets either a batch or the marker.

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"runtime"
	"sync"
	"time"

	"github.com/mcheck/mcheck/internal/cluster/ranks"
)

// The tags of messages.
const (
	tagBatch = iota
	tagNote  // why the rank closes; it precedes tagEnd, and may be received before earlier batches
	tagEnd   // the last message of a rank
)

// conn implements ranks.Conn.
type conn struct {
	rank, size int

	mu     sync.Mutex // serialises MPI calls, and guards the fields below; released between polls
	peers  []*peer    // all other ranks
	note   []byte
	closed bool
}

// peer is the state of the streams to and from another rank.
type peer struct {
	rank    int
	out, in transfer
	arrived bool // in is a batch that Exchange has not returned yet; it may still be in transit
	ended   bool
}

func connect() (ranks.Conn, error) {
	runtime.LockOSThread() // MPI must be finalised by the thread that initialised it
	rank, size, err := initialize()
	if err != nil {
		return nil, err
	}
	c := &conn{rank: rank, size: size}
	for k := 1; k < size; k++ { // each rank starts with another neighbour, which spreads the load
		c.peers = append(c.peers, &peer{rank: (rank + k) % size})
	}
	return c, nil
}

func (c *conn) Rank() int { return c.rank }
func (c *conn) Size() int { return c.size }

var errClosed = errors.New("the connection is closed")

func (c *conn) Exchange(out [][]byte) ([][]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil, errClosed
	}
	for _, p := range c.peers {
		if size := len(out[p.rank]); size > math.MaxInt32 {
			return nil, fmt.Errorf("a batch of %d bytes exceeds MPI's limit of 2 GiB", size)
		}
		p.out.send(out[p.rank], p.rank, tagBatch)
	}
	for began := time.Now(); ; {
		waiting, moving := false, false
		for _, p := range c.peers {
			if !p.arrived {
				c.poll(p)
			}
			if p.ended {
				return nil, fmt.Errorf("rank %d has ended; check that all ranks run the same command", p.rank)
			}
			waiting = waiting || !p.arrived
			moving = p.arrived && (!p.in.done() || !p.out.done()) || moving
		}
		if !waiting && !moving {
			break
		}
		if c.pause(began, moving); c.closed {
			return nil, errClosed
		}
	}
	in := make([][]byte, c.size)
	in[c.rank] = out[c.rank]
	for _, p := range c.peers {
		in[p.rank], p.arrived = p.in.data, false
	}
	return in, nil
}

// poll starts to receive the next message of p, if there is one.
func (c *conn) poll(p *peer) {
	switch tag, ok := p.in.receive(p.rank, anyTag); {
	case !ok:
	case tag == tagBatch:
		p.arrived = true
	case tag == tagNote:
		c.keepNote(&p.in)
	default:
		await(&p.in)
		p.ended = true
	}
}

func (c *conn) keepNote(t *transfer) {
	if await(t); c.note == nil {
		c.note = bytes.Clone(t.data)
	}
}

// await completes a message of a rank that is closing, and therefore polling.
func await(t *transfer) {
	for !t.done() {
		yield()
	}
}

// pause waits before the next poll. MPI's own calls would spin, and take the CPU from the rank that they wait for if
// the two share it. Data moves only while both ends poll, so pause sleeps only if none is moving, and then for a small
// part of the time already spent.
func (c *conn) pause(began time.Time, moving bool) {
	c.mu.Unlock()
	defer c.mu.Lock()
	if waited := time.Since(began); moving || waited < time.Millisecond {
		yield()
	} else {
		sleep(min(waited/16, 10*time.Millisecond))
	}
}

func (c *conn) Note() []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.note == nil && !c.closed {
		var t transfer
		if _, ok := t.receive(anySource, tagNote); ok {
			c.keepNote(&t)
		}
	}
	return c.note
}

func (c *conn) Close(note []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	var sent []*transfer
	for _, p := range c.peers {
		why, end := new(transfer), new(transfer)
		if len(note) > 0 {
			why.send(note, p.rank, tagNote)
		}
		end.send(nil, p.rank, tagEnd)
		sent = append(sent, &p.out, why, end)
		if !p.arrived {
			p.in = transfer{} // an abandoned search may still be reading the buffer
		}
	}
	// Discard batches up to each rank's marker, so that all sends complete.
	for began, pending := time.Now(), true; pending; {
		pending = false
		moving := false
		for _, p := range c.peers {
			if !p.ended && p.in.done() {
				c.poll(p)
			}
			pending, moving = pending || !p.ended, moving || p.in.active
		}
		for _, t := range sent {
			pending = !t.done() || pending
		}
		c.pause(began, moving)
	}
	finalize()
}
