package simnet

import (
	"cmp"
	"math"
)

// This file makes the writer of a TCP connection wait for its reader. Real systems differ in how much a connection
// holds. A write blocks only where it would on Linux, and one that might have blocked earlier is noted as inexact.

// Sizes in bytes. Linux doubles the size that a program asks for.
const (
	sendBuffer       = 4 << 20
	receiveBuffer    = 128 << 10 // which grows with what is read
	maxReceiveBuffer = 32 << 20
	firstWindow      = 64 << 10 // which a smaller receive buffer does not take back
	overshoot        = 32 << 10 // the last segment may exceed the buffers

	flood = 1 << 20 // a real connection with the default buffers may block its writer from here on
)

// A window has the buffers of a stream, whose lock guards it.
type window struct {
	send, receive int // as the program has set them, or 0
	held, read    int
	drained       chan struct{} // if set, the writer waits for it to be closed
}

func (w *window) capacity() int {
	receive := cmp.Or(2*w.receive, min(receiveBuffer+w.read, maxReceiveBuffer))
	return cmp.Or(2*w.send, sendBuffer) + max(receive, firstWindow) + overshoot
}

// wake lets a writer that waits try again.
func (w *window) wake() {
	if w.drained != nil {
		close(w.drained)
		w.drained = nil
	}
}

// changeWindow runs f on the window of a stream, and wakes its writer.
func (s *stream) changeWindow(f func(*window)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.window)
	s.window.wake()
}

// room returns how many bytes can be written. If there are none, the channel is closed when that may have changed.
func (s *stream) room() (int, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped || !s.to.Up() { // nothing is kept
		return math.MaxInt32, nil
	}
	room := max(0, s.window.capacity()-s.window.held)
	if room == 0 {
		s.window.drained = make(chan struct{})
	}
	return room, s.window.drained
}

// noteHeld notes that a write has returned although a real one might still block.
func (s *stream) noteHeld() {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.window
	if w.held > flood || w.send > 0 && w.held > w.send+overshoot {
		reportInexact("it writes so much unread data that a real connection might block")
	}
	if w.held > overshoot && (w.send > 0 || w.held > firstWindow) {
		inexact.Store(true)
	}
}

// SetReadBuffer and SetWriteBuffer are those of net.TCPConn.
func (c *tcpConn) SetReadBuffer(bytes int) error {
	return c.ifOpen("set", func() { c.in.changeWindow(func(w *window) { w.receive = bufferSize(bytes) }) })
}

func (c *tcpConn) SetWriteBuffer(bytes int) error {
	return c.ifOpen("set", func() { c.out.changeWindow(func(w *window) { w.send = bufferSize(bytes) }) })
}

func bufferSize(bytes int) int { return min(max(bytes, 1), maxReceiveBuffer) }
