package numbered

import (
	"sync/atomic"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// arena holds records without pointers, outside the heap. Each worker fills a chunk of its own.
type arena struct {
	chunks [][]byte
	used   atomic.Int32
}

// place is the address of a record, in units. It is never 0.
type place uint32

const (
	placeBits = 27
	unit      = 16 // bytes
	chunkBits = 17 // for a huge page
	chunkSize = unit << chunkBits
)

// The first chunks are small, as most searches are.
const (
	smallChunks = 64
	smallSize   = 1 << 16
)

func sizeOf(chunk int) int {
	if chunk < smallChunks {
		return smallSize
	}
	return chunkSize
}

func (a *arena) init(limit int) {
	a.chunks = make([][]byte, min(smallChunks+limit/chunkSize, 1<<(placeBits-chunkBits)))
}

// size returns the bytes in the chunks that are in use.
func (a *arena) size() int {
	used := int(a.used.Load())
	return min(used, smallChunks)*smallSize + max(used-smallChunks, 0)*chunkSize
}

func (a *arena) clear() { a.used.Store(0) }

func (a *arena) free() {
	for _, chunk := range a.chunks {
		memory.Release(chunk)
	}
	a.chunks = nil
}

func (a *arena) at(p place) unsafe.Pointer {
	return unsafe.Pointer(&a.chunks[p>>chunkBits][p&(1<<chunkBits-1)*unit])
}

// room is the rest of a worker's chunk.
type room struct{ next, end place }

// allocate returns so many zero bytes.
func (r *room) allocate(a *arena, bytes int) place {
	units := place(bytes+unit-1) / unit
	if r.next+units > r.end {
		require(units < smallSize/unit && int(a.used.Load()) < len(a.chunks))
		k := a.used.Add(1) - 1
		require(int(k) < len(a.chunks))
		if a.chunks[k] == nil {
			a.chunks[k] = memory.Allocate[byte](sizeOf(int(k)))
		}
		r.next, r.end = place(k)<<chunkBits+1, place(k)<<chunkBits+place(sizeOf(int(k))/unit)
	}
	p := r.next
	r.next += units
	clear(unsafe.Slice((*byte)(a.at(p)), bytes))
	return p
}
