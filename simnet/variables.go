package simnet

import (
	"runtime/debug"
	"slices"
	"strings"
	"unsafe"
)

// A real node restarts with fresh package-level variables, and a simulated one with those that it has left. This file
// names the variables that differ, and resets them if mcheck sim wants to know whether they explain a failure.

// A variable is one of the program, or a setting of the standard library. The runtime has the same type.
type variable struct {
	name    string
	address any
}

// These are set in observe.go.
var (
	variables  = func() []variable { return nil }
	heapObject func(address uintptr) []byte
	onResume   func(hook func())
	onQueue    func(hook func(semaphore *uint32) (key *uint32))
	closedFlag func(channel unsafe.Pointer) *uint32
)

// chosenVariables omits those of modules in the module cache, other than Task.Module. Their names are "MODULE:NAME".
func chosenVariables() (chosen []variable) {
	modules := strings.Fields(assigned().Module)
	for _, v := range variables() {
		name, ofTest := strings.CutPrefix(v.name, TestVariable)
		module, _, cached := strings.Cut(name, ":")
		if ofTest && assigned().Reset == ResetNodes || cached && !slices.Contains(modules, module) {
			continue
		}
		chosen = append(chosen, variable{name, v.address})
	}
	return chosen
}

// prepareStart precedes each start of a node.
func (n *Network) prepareStart(id int) {
	if len(variables()) == 0 || ordinaryProcess() {
		return
	}
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if n.memory == nil {
		if assigned().Reset != "" {
			debug.SetGCPercent(-1) // which cannot see the pointers in the copies of closures
		}
		n.memory = remember(chosenVariables())
		if reset := assigned().Reset; reset == ResetApart || reset == ResetNodes {
			n.copies = &copies{
				memory: n.memory, resident: owner(), loads: map[unsafe.Pointer][]func(){}, keys: map[ownLock]*uint32{},
			}
			onResume(n.enterCopy)
			onQueue(n.copies.queue)
		}
	} else if reset := assigned().Reset; n.down[id] != nil {
		n.memory.compare(ReportVariables, reset == ResetAlways || reset == ResetAlone && len(n.up) == 0)
	} else if assigned().Locks {
		n.reportShared()
	}
}

// reportShared names the variables that have changed since the first start.
func (n *Network) reportShared() {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if n.memory != nil {
		n.memory.compare(ReportShared, false)
	}
}

// compare reports the variables that have changed, and may reset them.
func (m *memory) compare(kind ReportKind, reset bool) {
	var names []string
	for _, c := range m.cells {
		if !c.changed() {
			continue
		}
		if names = append(names, c.name); reset {
			killing.Store(true)
			c.restore()
		}
	}
	if names = slices.Compact(names); len(names) > 0 {
		Report{Kind: kind, Text: strings.Join(names, " ")}.send()
	}
}

// copies gives each life of a node, and the test, its own values of the variables; see ResetApart.
type copies struct {
	memory   *memory
	resident unsafe.Pointer              // the owner whose values the variables have
	loads    map[unsafe.Pointer][]func() // what the others have changed
	keys     map[ownLock]*uint32
	reported bool
}

// An ownLock is one owner's copy of the semaphore in a lock or a WaitGroup.
type ownLock struct {
	owner     unsafe.Pointer
	semaphore *uint32
}

// queue returns the key by which the runtime finds the waiters of a semaphore. All copies have one address, but each
// needs its own waiters.
func (c *copies) queue(semaphore *uint32) *uint32 {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if !c.memory.holds(unsafe.Pointer(semaphore)) {
		return semaphore
	}
	own := ownLock{c.resident, semaphore}
	if c.keys[own] == nil {
		c.keys[own] = new(uint32)
	}
	return c.keys[own]
}

// enterCopy gives the variables the values of the caller's node, if nodes have their own.
func (n *Network) enterCopy() {
	if n.copies == nil || n.copies.resident == owner() {
		return
	}
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	var loads []func()
	for _, c := range n.memory.cells {
		if c.save == nil || !c.changed() {
			continue
		}
		if !n.copies.reported && n.copies.resident != nil {
			n.copies.reported = true
			n.memory.compare(ReportShared, false)
		}
		loads = append(loads, c.save())
		c.restore()
	}
	n.copies.loads[n.copies.resident] = loads
	n.copies.resident = owner()
	for _, load := range n.copies.loads[owner()] {
		load()
	}
}
