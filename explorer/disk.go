package explorer

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/spool"
	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// disk holds what a breadth-first search has no room for in memory: the set of states, and
// the states that are still to be expanded.
//
// The search expands a level as a whole. The tables in memory are a cache: they drop successors
// that they know. The others are candidates, and stateset.Disk finds out at the end of the level
// which of them are new. Candidates keep the order in which they were generated. So the new states,
// and the steps by which they were reached first, are the same as in memory.
type disk struct {
	dir        *spool.Dir
	depth      int // of the level being expanded when the search left memory
	seen       *stateset.Disk
	level      *spool.File // the states being expanded, in blocks
	next       *spool.File // the states of the next level
	candidates *spool.File // of the level, in order
	rounds     []diskRound // of the level
	// start is the search as it was when the level began, if there are checkpoints. Until the level is complete, a
	// checkpoint contains that, and a run that continues from it does the level again.
	start *saved
}

// diskRound is what a round of a level has made.
type diskRound struct{ blocks, candidates int }

// newDisk makes a directory for a search in dir, which exists.
func newDisk(dir string) (*disk, error) {
	own, err := spool.Make(dir)
	if err != nil {
		return nil, err
	}
	return &disk{dir: own, seen: stateset.NewDisk(own)}, nil
}

// outgrown reports whether the search must begin to use less memory. That is before the limit is
// reached, since to move states to disk takes some memory, too.
func (s *search) outgrown() bool { return s.opts.Dir != "" && s.opts.resident() > s.opts.Memory/8*7 }

// spill moves what grows with the number of states to disk. The tables stay as they
// are, as a cache.
func (s *search) spill(ctx context.Context) {
	d, err := newDisk(s.opts.Dir)
	if err != nil {
		s.reason = err.Error()
		return
	}
	s.disk, d.depth = d, s.depth
	d.level, d.next = d.dir.Create("level"), d.dir.Create("level")
	if first, ok := s.frontier.peek(); ok {
		d.depth = first.depth
	}
	for {
		b, ok := s.frontier.pop()
		if !ok {
			break
		}
		if b.depth == d.depth {
			putBlock(d.level, b)
		} else {
			putBlock(d.next, b)
		}
	}
	s.frontier.disk, s.frontier.free = d, nil
	s.buffers, s.newStates, s.ordered = nil, [stateset.Partitions][]newState{}, nil // smaller ones will do
	s.parallel(ctx, stateset.Partitions, func(_ *worker, p int) { d.seen.Store(p, &s.tables[p]) })
	s.tables.Fix()
	s.historyFree.Free()
	s.parents.Store(d.dir)
	debug.FreeOSMemory()
	if s.opts.Warn != nil {
		s.opts.Warn(fmt.Sprintf("%d MiB is not enough: the search continues on disk from depth %d, in %s",
			s.opts.Memory>>20, d.depth, d.dir.Path()))
	}
}

// levelOnDisk expands a level and makes the states of the next one. It returns false if
// it was cut short, or there was nothing to expand.
func (s *search) levelOnDisk(ctx context.Context) bool {
	d := s.disk
	if s.outgrown() {
		s.tables.Shrink()
	}
	if s.checkpointer != nil {
		d.start = s.now()
		s.writeCheckpointIfDue()
	}
	d.rounds, d.candidates = d.rounds[:0], d.dir.Create("level")
	defer d.candidates.Close()
	total, ok := s.expandLevel(ctx)
	if s.cut(ctx) != "" || !ok || len(d.rounds) == 0 {
		return false
	}
	fresh := newMarks(total)
	s.parallel(ctx, stateset.Partitions, func(_ *worker, p int) {
		if d.seen.Merge(p, fresh.set); d.start == nil {
			d.seen.Commit(p)
		}
	})
	if s.cut(ctx) != "" || !s.rebuildLevel(ctx, fresh) {
		return false
	}
	for p := range stateset.Partitions {
		d.seen.Commit(p)
	}
	d.level.Close()
	d.level, d.next, d.start = d.next, d.dir.Create("level"), nil
	return true
}

// expandLevel expands all states of the level and returns the number of candidates.
func (s *search) expandLevel(ctx context.Context) (total uint64, ok bool) {
	d := s.disk
	d.level.Rewind()
	for {
		s.plan.interim.update(s)
		blocks := takeBlocks(d.level, s.frontier, s.pace.shorten(s.roundSize(), memory.Resident, s.totals.expanded))
		if len(blocks) == 0 {
			return total, true
		}
		if !s.expandAll(ctx, blocks) {
			return total, false
		}
		candidates := s.newStatesInOrder(ctx, blocks)
		d.rounds = append(d.rounds, diskRound{len(blocks), len(candidates)})
		d.candidates.Write(spool.Bytes(candidates))
		for _, c := range candidates {
			d.seen.Add(c.fp, total)
			total++
		}
		for _, b := range blocks {
			s.frontier.recycle(b)
		}
		s.publish()
		if s.cut(ctx) != "" {
			return total, false
		}
	}
}

// rebuildLevel makes the states of the next level, of those candidates that are marked.
func (s *search) rebuildLevel(ctx context.Context, fresh marks) bool {
	d, number := s.disk, uint64(0)
	d.level.Rewind()
	d.candidates.Rewind()
	for _, r := range d.rounds {
		blocks := make([]*block, r.blocks)
		for k := range blocks {
			blocks[k] = s.frontier.blank()
			getBlock(d.level, blocks[k])
			s.frontier.states -= uint64(blocks[k].Count)
		}
		candidates := slices.Grow(s.ordered[:0], r.candidates)[:r.candidates]
		d.candidates.Read(spool.Bytes(candidates))
		if s.cut(ctx) != "" { // also if something could not be read
			return false
		}
		newStates := candidates[:0]
		for _, n := range candidates {
			if fresh.has(number) {
				newStates = append(newStates, n)
			}
			number++
		}
		if !s.rebuildAll(ctx, blocks, newStates) {
			return false
		}
		s.parents.Store(d.dir)
		s.publish()
	}
	return true
}

// takeBlocks reads blocks with at least want states together, or as many as there are.
func takeBlocks(f *spool.File, from *frontier, want int) []*block {
	var out []*block
	for got := 0; got < want; {
		b := from.blank()
		if !getBlock(f, b) {
			break
		}
		got += b.Count
		out = append(out, b)
	}
	return out
}

// putBlock writes a block of states.
func putBlock(f *spool.File, b *block) {
	var head [24]byte
	for k, v := range []int{len(b.Data), len(b.Ends), b.Size, b.Count, int(b.first), b.depth} {
		binary.LittleEndian.PutUint32(head[4*k:], uint32(v))
	}
	f.Write(head[:])
	f.Write(b.Data)
	f.Write(spool.Bytes(b.Ends))
}

// getBlock reads a block of states into b, and reports whether there was one.
func getBlock(f *spool.File, b *block) bool {
	var head [24]byte
	if f.Left() == 0 || f.Read(head[:]) < len(head) {
		return false
	}
	field := func(k int) int { return int(binary.LittleEndian.Uint32(head[4*k:])) }
	b.Data = slices.Grow(b.Data[:0], field(0))[:field(0)]
	if b.Ends = nil; field(1) > 0 {
		b.Ends = make([]uint32, field(1))
	}
	b.Size, b.Count, b.first, b.depth = field(2), field(3), uint32(field(4)), field(5)
	return f.Read(b.Data) == len(b.Data) && f.Read(spool.Bytes(b.Ends)) == 4*len(b.Ends)
}

// marks is a set of numbers that several workers add to.
type marks []atomic.Uint64

func newMarks(n uint64) marks { return make(marks, n/64+1) }

func (m marks) set(n uint64) { m[n/64].Or(1 << (n % 64)) }

func (m marks) has(n uint64) bool { return m[n/64].Load()&(1<<(n%64)) != 0 }

// savedDisk is what a search on disk consists of when a level begins, but for its files.
type savedDisk struct {
	on      bool
	depth   int
	waiting uint64 // states to be expanded
	next    int64  // bytes: of the next level, what was there when the search left memory
	slots   []int  // of each table
	dir     string // the last part of its name
}

// now returns what belongs to the search on disk, if it is there.
func (d *disk) now(s *search) savedDisk {
	if d == nil {
		return savedDisk{}
	}
	return savedDisk{
		on: true, depth: d.depth, waiting: s.frontier.states, next: d.next.Size(), slots: s.tables.Sizes(), dir: filepath.Base(d.dir.Path()),
	}
}

// write writes the files, as they were when the level began. It leaves out the tables: these
// have states that the level has found since then, and the next run must find them again.
func (d *disk) write(w *checkpoint.Writer, at savedDisk) {
	d.level.Save(w, d.level.Size())
	d.next.Save(w, at.next)
	d.seen.Write(w)
}

// readDisk makes the search one on disk, and returns its directory.
func (s *search) readDisk(r *checkpoint.Reader, at savedDisk) *spool.Dir {
	if s.opts.Dir == "" {
		r.Fail(errors.New("the checkpoint is from a search on disk; resume it with --dir and --mem"))
		return nil
	}
	// What a process that was killed has left is of no use.
	if err := spool.RemoveLeftover(s.opts.Dir, at.dir); err != nil && s.opts.Warn != nil {
		s.opts.Warn(err.Error())
	}
	d, err := newDisk(s.opts.Dir)
	if r.Fail(err); err != nil {
		return nil
	}
	s.disk, s.frontier.disk, s.frontier.states = d, d, at.waiting
	d.depth, d.level, d.next = at.depth, d.dir.Load(r, "level"), d.dir.Load(r, "level")
	d.seen.Read(r)
	s.tables.MakeCaches(at.slots)
	r.Fail(d.dir.Err())
	return d.dir
}
