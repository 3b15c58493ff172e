package spec

// This file has the program counters of processes.

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// PC is the program counter of a [Process]: the label of the step that it takes next. Traces show that label.
type PC struct{ sum uint32 }

// pcOf does not number the labels, so that the encoding of a state does not depend on other models of the program.
func pcOf(label string) PC { return PC{crc32.ChecksumIEEE([]byte(label))} }

const doneLabel = "Done"

var done = pcOf(doneLabel)

// Is reports whether the process is at one of the labels. It panics if the process has no such label, so that a
// misspelt one cannot make a property true.
func (pc PC) Is(labels ...string) (is bool) {
	at := (*places.Load())[pc]
	if at == nil { // the counter of no process, as in the unused part of an array
		return false
	}
	for _, name := range labels {
		if name == at.name {
			is = true
		} else if !slices.Contains(at.neighbours, name) {
			panic(fmt.Sprintf("spec: a process at %q has no label %q; expected one of %q", at.name, name, at.neighbours))
		}
	}
	return is
}

// Goto moves a process from outside, as a crash does. A step of the process itself returns the label instead.
func (pc *PC) Goto(label string) { *pc = pcOf(label) }

// Display implements [Displayed].
func (pc PC) Display() any {
	if at := (*places.Load())[pc]; at != nil {
		return at.name
	}
	return "(no label)"
}

// labelInfo is a label, with the labels of all processes of the program that have it.
type labelInfo struct {
	name       string
	neighbours []string
}

var (
	places    atomic.Pointer[map[PC]*labelInfo] // replaced, and never changed
	declaring sync.Mutex
)

func init() { places.Store(&map[PC]*labelInfo{}) }

// declare makes the labels of one process known.
func declare(names []string) error {
	declaring.Lock()
	defer declaring.Unlock()
	all := maps.Clone(*places.Load())
	for _, name := range names {
		at := labelInfo{name, names}
		if known := all[pcOf(name)]; known != nil && known.name != name {
			return fmt.Errorf("the labels %q and %q have the same checksum; rename one", known.name, name)
		} else if known != nil {
			isKnown := func(other string) bool { return slices.Contains(known.neighbours, other) }
			at.neighbours = slices.Concat(known.neighbours, slices.DeleteFunc(slices.Clone(names), isKnown))
		}
		all[pcOf(name)] = &at
	}
	places.Store(&all)
	return nil
}
