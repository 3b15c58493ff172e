package stateset

import (
	"cmp"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/spool"
)

// Disk is a set of fingerprints in files. Whether a state is new is found out for all candidates of a level together, by
// merging their sorted fingerprints with those of all states: delayed detection of duplicates (Stern and Dill, Using Magnetic
// Disk Instead of Main Memory in the Murphi Verifier, CAV 1998).
type Disk struct {
	dir        *spool.Dir
	seen       [Partitions]*spool.File // fingerprints of all states, sorted; nil: none
	candidates [Partitions]*spool.File // numbered, in the order in which they were added; nil: none
	merged     [Partitions]*spool.File // what is to replace seen; nil: seen is as it was
}

// numbered is the fingerprint of a candidate with its number in the level.
type numbered struct{ fp, number uint64 }

// NewDisk returns an empty set with files in dir.
func NewDisk(dir *spool.Dir) *Disk { return &Disk{dir: dir} }

// Store puts the fingerprints of a table into its partition, which is empty.
func (d *Disk) Store(p int, t *Table) {
	if t.used == 0 {
		return
	}
	all := slices.AppendSeq(make([]uint64, 0, t.used), t.All())
	slices.Sort(all)
	d.seen[p] = d.dir.Create("seen")
	d.seen[p].Write(spool.Bytes(all))
}

// Add adds a candidate. Numbers grow.
func (d *Disk) Add(fp, number uint64) {
	p := PartitionOf(fp)
	if d.candidates[p] == nil {
		d.candidates[p] = d.dir.Create("candidates")
	}
	d.candidates[p].Write(spool.Bytes([]numbered{{fp, number}}))
}

// Merge calls found with the numbers of a partition's candidates that are not in the set: of several with the same fingerprint
// the first. They are in the set after Commit.
func (d *Disk) Merge(p int, found func(number uint64)) {
	left := d.sorted(p)
	if len(left) == 0 {
		return
	}
	old, merged := column{f: d.seen[p]}, column{f: d.dir.Create("seen")}
	if old.f != nil {
		old.f.Rewind()
	}
	fp, more := old.next()
	for more || len(left) > 0 {
		switch {
		case len(left) == 0 || more && fp < left[0].fp:
			merged.append(fp)
			fp, more = old.next()
		case !more || left[0].fp < fp:
			found(left[0].number)
			merged.append(left[0].fp)
			left = after(left)
		default: // was there
			left = after(left)
		}
	}
	merged.flush()
	d.merged[p] = merged.f
}

// Commit adds to a partition what Merge has found. Until then, Write writes the set of before.
func (d *Disk) Commit(p int) {
	if d.merged[p] != nil {
		d.seen[p].Close()
		d.seen[p], d.merged[p] = d.merged[p], nil
	}
}

// sorted returns the candidates of a partition by fingerprint, and then by number.
func (d *Disk) sorted(p int) []numbered {
	in := d.candidates[p]
	if in == nil {
		return nil
	}
	d.candidates[p] = nil
	in.Rewind()
	defer in.Close()
	found := make([]numbered, in.Size()/int64(unsafe.Sizeof(numbered{})))
	if in.Read(spool.Bytes(found)) != len(spool.Bytes(found)) {
		return nil
	}
	slices.SortFunc(found, func(a, b numbered) int {
		return cmp.Or(cmp.Compare(a.fp, b.fp), cmp.Compare(a.number, b.number))
	})
	return found
}

// after drops the first candidate, and all with the same fingerprint.
func after(found []numbered) []numbered {
	k := 1
	for k < len(found) && found[k].fp == found[0].fp {
		k++
	}
	return found[k:]
}

// Write writes the set to a checkpoint.
func (d *Disk) Write(w *checkpoint.Writer) {
	for _, seen := range d.seen {
		seen.Save(w, seen.Size())
	}
}

// Read reads it into an empty one.
func (d *Disk) Read(r *checkpoint.Reader) {
	for p := range d.seen {
		if d.seen[p] = d.dir.Load(r, "seen"); d.seen[p].Size() == 0 {
			d.seen[p].Close()
			d.seen[p] = nil
		}
	}
}

// column reads or writes a file of numbers; there are none to read without one.
type column struct {
	f      *spool.File
	values []uint64
	room   []uint64 // for the values that are read
}

const columnValues = spool.Buffer / 8

func (c *column) next() (uint64, bool) {
	if c.f == nil {
		return 0, false
	}
	if len(c.values) == 0 {
		if c.room == nil {
			c.room = make([]uint64, min(columnValues, c.f.Size()/8))
		}
		if c.values = c.room[:c.f.Read(spool.Bytes(c.room))/8]; len(c.values) == 0 {
			return 0, false
		}
	}
	value := c.values[0]
	c.values = c.values[1:]
	return value, true
}

func (c *column) append(value uint64) {
	if c.values = append(c.values, value); len(c.values) == columnValues {
		c.flush()
	}
}

func (c *column) flush() {
	c.f.Write(spool.Bytes(c.values))
	c.values = c.values[:0]
}
