package value

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
)

// An encoded value is a tag, followed by what its comment says. Numbers are varints.
const (
	tagFalse  byte = iota
	tagTrue        // nothing
	tagInt         // the integer
	tagString      // the length, the bytes
	tagModel       // the length, the bytes
	tagSet         // the size, the elements
	tagTuple       // the length, the elements
	tagFunc        // the size, the values, the domain
	tagRef         // in a saved table: the 8-byte hash of an earlier entry
)

// maxDepth is the deepest nesting that Decode accepts.
const maxDepth = 100_000

var errDamaged = errors.New("damaged encoding of a TLA+ value")

// Encode appends a self-contained encoding of v.Norm() to buf.
func Encode(buf []byte, v Value) []byte { return encode(buf, v.Norm(), Encode) }

// encode appends v, and calls part to append its parts.
func encode(buf []byte, v Value, part func([]byte, Value) []byte) []byte {
	tag := tagSet
	switch v.p.kind {
	case KindBool:
		return append(buf, tagFalse+byte(v.n-falseHash))
	case KindInt:
		return binary.AppendVarint(append(buf, tagInt), v.Int())
	case KindString, KindModel:
		if tag = tagString; v.p.kind == KindModel {
			tag = tagModel
		}
		return append(binary.AppendUvarint(append(buf, tag), uint64(len(v.Text()))), v.Text()...)
	case KindFunc:
		if tag = tagFunc; v.p.aux == nil {
			tag = tagTuple
		}
	}
	buf = binary.AppendUvarint(append(buf, tag), uint64(v.p.len))
	for _, x := range v.p.items() {
		buf = part(buf, x)
	}
	if tag == tagFunc {
		buf = part(buf, v.Domain())
	}
	return buf
}

// Decode reads the value that Encode wrote at the start of buf, and returns the bytes after it.
func Decode(buf []byte, names *Names) (v Value, rest []byte, err error) {
	d := decoder{buf: buf, names: names}
	if Try(func() { v = d.value(0) }) != nil {
		return Value{}, nil, errDamaged
	}
	return v, d.buf, nil
}

type decoder struct {
	buf   []byte
	names *Names
	table *Table // resolves tagRef; may be nil
}

func (d *decoder) require(ok bool) {
	if !ok {
		Fail("%v", errDamaged)
	}
}

func (d *decoder) take(n int) []byte {
	d.require(n > 0 && n <= len(d.buf))
	b := d.buf[:n]
	d.buf = d.buf[n:]
	return b
}

// size reads the number of the items that follow, each of which takes at least a byte.
func (d *decoder) size() int {
	n, width := binary.Uvarint(d.buf)
	d.take(width)
	d.require(n <= uint64(len(d.buf)))
	return int(n)
}

func (d *decoder) text() string {
	if n := d.size(); n > 0 {
		return string(d.take(n))
	}
	return ""
}

func (d *decoder) value(depth int) Value {
	tag := d.take(1)[0]
	switch tag {
	case tagFalse, tagTrue:
		return Bool(tag == tagTrue)
	case tagInt:
		i, width := binary.Varint(d.buf)
		d.take(width)
		return Int(i)
	case tagString:
		return d.names.String(d.text())
	case tagModel:
		return d.names.Model(d.text())
	case tagRef:
		d.require(d.table != nil)
		v := d.table.Get(binary.LittleEndian.Uint64(d.take(8)))
		d.require(!v.IsZero())
		return v
	}
	d.require(tag < tagRef && depth < maxDepth)
	var items []Value
	for range d.size() {
		items = append(items, d.value(depth+1))
	}
	switch tag {
	case tagSet:
		return SortedSet(mustSort(items))
	case tagTuple:
		return Tuple(items...)
	}
	dom := d.value(depth + 1)
	d.require(dom.Card() == int64(len(items)))
	return Func(dom, items...)
}

// Save writes the values that were put before the call. Each entry is its length, its hash and its encoding, and
// follows its parts; a length of zero ends the table.
func (t *Table) Save(w io.Writer) error {
	s := saver{out: bufio.NewWriter(w)}
	for i := range t.shards {
		s.slots[i] = *t.shards[i].slots.Load()
		s.saved[i] = make([]bool, len(s.slots[i]))
	}
	for _, slots := range s.slots {
		for i := range slots {
			if p := slots[i].p.Load(); p != nil {
				s.save(Value{p, slots[i].n})
			}
		}
	}
	_ = s.out.WriteByte(0) // Flush reports the first error.
	return s.out.Flush()
}

// SaveSome is Save for the values with the given hashes, and their parts.
func (t *Table) SaveSome(w io.Writer, hashes []uint64) error {
	s := saver{out: bufio.NewWriter(w), some: map[uint64]bool{}}
	for _, hash := range hashes {
		v := t.Get(hash)
		if v.IsZero() {
			return fmt.Errorf("the table has no TLA+ value with the hash %016x", hash)
		}
		s.save(v)
	}
	_ = s.out.WriteByte(0) // Flush reports the first error.
	return s.out.Flush()
}

type saver struct {
	out   *bufio.Writer
	slots [1 << shardBits][]slot
	saved [1 << shardBits][]bool
	some  map[uint64]bool // in place of slots and saved, for SaveSome
	spare [][]byte        // buffers: a table is often saved when there is no memory for garbage
}

// first reports whether v has not been saved yet, and marks it.
func (s *saver) first(v Value) bool {
	saved := false
	if i := shardOf(v.n); s.some != nil {
		saved, s.some[v.n] = s.some[v.n], true
	} else if at, p := probe(s.slots[i], v.n); p != nil {
		saved, s.saved[i][at] = s.saved[i][at], true
	}
	return !saved
}

func (s *saver) save(v Value) {
	if !s.first(v) {
		return
	}
	var entry []byte
	if last := len(s.spare) - 1; last >= 0 {
		entry, s.spare = s.spare[last][:0], s.spare[:last]
	}
	entry = encode(binary.LittleEndian.AppendUint64(entry, v.n), v, s.part)
	s.spare = append(s.spare, entry)
	_, _ = s.out.Write(binary.AppendUvarint(s.out.AvailableBuffer(), uint64(len(entry))))
	_, _ = s.out.Write(entry)
}

func (s *saver) part(buf []byte, v Value) []byte {
	if v.p.kind < KindSet {
		return Encode(buf, v)
	}
	s.save(v)
	return binary.LittleEndian.AppendUint64(append(buf, tagRef), v.n)
}

// Load adds the values that Save wrote. It may read beyond them unless r is a *bufio.Reader.
func (t *Table) Load(r io.Reader, names *Names) error {
	in, ok := r.(*bufio.Reader)
	if !ok {
		in = bufio.NewReader(r)
	}
	var entry bytes.Buffer
	for {
		n, err := binary.ReadUvarint(in)
		if err == nil && n == 0 {
			return nil
		}
		if entry.Reset(); err == nil {
			_, err = io.CopyN(&entry, in, int64(n))
		}
		if err == nil {
			err = Try(func() {
				d := decoder{buf: entry.Bytes(), names: names, table: t}
				hash := binary.LittleEndian.Uint64(d.take(8))
				v := d.value(0)
				d.require(v.n == hash && len(d.buf) == 0)
				t.Put(v)
			})
		}
		if errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		if err != nil {
			return fmt.Errorf("reading the table of TLA+ values: %w", err)
		}
	}
}
