package simnet

import (
	"errors"
	"io"
	"sync"
	"unsafe"
)

// The locks, channels and timers of the simulator would order the goroutines that use it, and so hide their data races.
// The simulator therefore hides its work from the race detector, and states the order that real sockets and files give.

// A mutex hides its holder from the race detector. It orders nothing, but acquire(m) follows all who have locked m.
type mutex struct{ plain sync.Mutex }

func (m *mutex) Lock() {
	release(m)
	hide(1)
	m.plain.Lock()
}

func (m *mutex) TryLock() bool {
	if hide(1); m.plain.TryLock() {
		return true
	}
	hide(-1)
	return false
}

func (m *mutex) Unlock() {
	m.plain.Unlock()
	hide(-1)
}

// release and acquire order what precedes a release before what follows a later acquire of the same variable.
func release[T any](variable *T) { releaseAddress(unsafe.Pointer(variable)) }
func acquire[T any](variable *T) { acquireAddress(unsafe.Pointer(variable)) }

// inTurn runs a function of the user, which the race detector sees, after all earlier ones with the same variable.
func inTurn[T any](variable *T, f func()) {
	level := hide(0)
	hide(-level)
	defer hide(level)
	acquire(variable)
	defer release(variable)
	f()
}

// callBack runs Locate, Watch or Provoke, whose calls do not overlap. To show that to the race detector orders all who
// cause events, and hides their races. So with even seeds the detector does not see the function's accesses instead.
func (n *Network) callBack(f func()) {
	if n.seed%2 == 1 {
		inTurn(&n.callbacks, f)
		return
	}
	level := hide(0)
	hide(-level)
	defer hide(level)
	unwatch(unsafe.Pointer(&n.callbacks))
	defer unwatch(nil)
	defer release(&n.callbacks)
	f()
}

// A descriptor stands for that of a real socket or file, whose calls the race detector finds in order.
type descriptor struct{ _ byte }

// begin starts a call, which is hidden until end.
func (d *descriptor) begin() {
	d.order()
	hide(1)
}

func (d *descriptor) end() {
	hide(-1)
	d.order()
}

func (d *descriptor) order() {
	acquire(d)
	release(d)
}

// transfer shows the race detector that a call fills or reads a buffer of its caller. Package sim knows its name.
func (d *descriptor) transfer(b []byte, fills bool) {
	inTurn(d, func() { access(b, fills) })
}

// didRead completes a read that has returned b and err.
func (d *descriptor) didRead(b []byte, err error) {
	d.transfer(b, true)
	if err == nil || errors.Is(err, io.EOF) {
		acquire(&written)
	}
}

// willWrite begins a write of b.
func (d *descriptor) willWrite(b []byte) {
	d.transfer(b, false)
	release(&written)
}
