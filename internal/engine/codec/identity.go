package codec

import (
	"reflect"
	"sync/atomic"
	"unsafe"
)

// Reads lets a search notice that model code has read the identity of an element of an index type, which renamings do
// not preserve. Model code has no handle on the search that runs it, so there is one Reads per type and process. A
// search may therefore also notice reads of other goroutines, and types may share a Reads: a noticed read is a reason
// to check more, never a finding.
type Reads struct {
	// state is odd from a Mark until the next read. Reads that nobody waits for write nothing, so they do not contend.
	state atomic.Uint64
	ever  atomic.Bool
}

var reads [1 << 11][2]Reads

// ReadsOf returns the reads of a type's elements: of their positions (Domain.Number and Next), and of their names.
func ReadsOf(t reflect.Type) (positions, names *Reads) {
	descriptor := (*[2]uintptr)(unsafe.Pointer(&t))[1] // the data word of the interface
	r := &reads[descriptor/64%uintptr(len(reads))]
	return &r[0], &r[1]
}

// Note records a read.
func (r *Reads) Note() {
	if !r.ever.Load() {
		r.ever.Store(true)
	}
	if s := r.state.Load(); s&1 == 1 {
		r.state.CompareAndSwap(s, s+1)
	}
}

// Mark returns a number that Since takes.
func (r *Reads) Mark() uint64 {
	s := r.state.Load()
	if s&1 == 0 {
		r.state.CompareAndSwap(s, s+1)
	}
	return s | 1
}

// Since reports whether there was a read after Mark returned mark.
func (r *Reads) Since(mark uint64) bool { return r.state.Load() != mark }

// Ever reports whether there has been a read in this process.
func (r *Reads) Ever() bool { return r.ever.Load() }
