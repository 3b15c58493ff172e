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
	closedFlag func(channel unsafe.Pointer) *uint32
)

// chosenVariables omits those of modules in the module cache, other than Task.Module. Their names are "MODULE:NAME".
func chosenVariables() []variable {
	chosen := strings.Fields(assigned().Module)
	return slices.DeleteFunc(slices.Clone(variables()), func(v variable) bool {
		module, _, cached := strings.Cut(v.name, ":")
		return cached && !slices.Contains(chosen, module)
	})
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
		if n.memory = remember(chosenVariables()); assigned().Reset == ResetApart {
			n.copies = &copies{resident: owner(), loads: map[unsafe.Pointer][]func(){}}
			onResume(n.enterCopy)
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
	resident unsafe.Pointer              // the owner whose values the variables have
	loads    map[unsafe.Pointer][]func() // what the others have changed
	reported bool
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
