package parents

import (
	"encoding/binary"
	"sync"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/spool"
)

// file has the first segments of a list: of each the parents, and then the steps.
type file struct {
	*spool.File
	stored uint32 // segments

	mu     sync.Mutex
	failed error // the first error of get
}

// Store moves to disk all segments that are complete.
func (l *List) Store(dir *spool.Dir) {
	if l.file == nil {
		l.file = &file{File: dir.Create("parents")}
	}
	for f := l.file; uint64(f.stored+1)<<segmentBits <= l.N; f.stored++ {
		k := f.stored
		f.Write(spool.Bytes(l.parents[k]))
		f.Write(spool.Bytes(l.steps[k]))
		if f.Flush(); dir.Err() != nil {
			return
		}
		memory.Release(l.parents[k])
		memory.Release(l.steps[k])
		l.parents[k], l.steps[k] = nil, nil
	}
}

// segment reads a whole segment.
func (f *file) segment(k uint32) (parents, steps []uint32, err error) {
	both := make([]uint32, 2*segmentSize)
	err = f.ReadAt(spool.Bytes(both), at(k, 0))
	return both[:segmentSize], both[segmentSize:], err
}

func at(segment, k uint32) int64 { return 4 * (2*segmentSize*int64(segment) + int64(k)) }

func (f *file) has(segment uint32) bool { return f != nil && segment < f.stored }

// get returns a parent and a step. If they cannot be read the path ends there, and failed says why.
func (f *file) get(segment, k uint32) (parent, step uint32) {
	var b [8]byte
	err := f.ReadAt(b[:4], at(segment, k))
	if err == nil {
		err = f.ReadAt(b[4:], at(segment, segmentSize+k))
	}
	if err != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.failed = err
		return None, 0
	}
	return binary.NativeEndian.Uint32(b[:4]), binary.NativeEndian.Uint32(b[4:])
}
