package codec

// This file keeps the networks of lanes in memory in which each message has its number beside it.
//
// Such a network is still an ordinary slice of messages, so all code can read it. The slice has no spare capacity and
// is never changed: a step makes a new one, as it does outside of lanes. Only its address tells that it has numbers.
// Where memory or numbers run out, or a step makes a slice by other means, the ordinary code takes over.

import (
	"encoding/binary"
	"runtime"
	"slices"
	"sync/atomic"
	"unsafe"
)

// FirstTag is the least tag. The guard of a network in a lane is the tag of its Numbered.
const FirstTag = 1 << 12

// byTag finds a Numbered by its tag.
var byTag [FirstTag]atomic.Pointer[Numbered]

// guarded is the memory of a struct that is marked Guarded.
type guarded struct {
	guard    uint16
	messages Slice
}

// Numbered has the messages of one network in all lanes.
type Numbered struct {
	messageTable
	exposure *Exposure // nil unless its messages can have slices
	tag      uint16
	stride   uintptr
	inverse  uint64 // of stride, times 2^32

	messages     unsafe.Pointer
	numbers      []Number // of the messages, of which there is room for as many
	used, loaded int      // so many are in use, and were when the states had been decoded
	isCramped    bool     // there was no room for a slice
}

// Exposure notices that a step has seen the slices of messages in a table. It might change them for all lanes.
type Exposure struct {
	IsWatched bool // a step is running
	HasBegun  bool
}

// Expose is called before the model's code gets messages that are no deep copies. t may be nil.
func (t *Numbered) Expose() {
	if t != nil && t.exposure != nil && t.exposure.IsWatched {
		t.exposure.HasBegun = true
	}
}

// The limits of the room for messages.
const (
	leastRoom = 1 << 8
	mostRoom  = 1 << 26 // bytes
)

// NumberedBy returns what the guard of a network stands for, or nil if it is no tag.
func NumberedBy(guard uint16) *Numbered {
	if guard < FirstTag {
		return nil
	}
	return byTag[guard%FirstTag].Load()
}

// newNumbered returns nil if no tag is free. The tag is given back when the lanes are no longer in use.
func (x *Lanes) newNumbered(n *node, hashed *list, compare func(a, b unsafe.Pointer) int) *Numbered {
	t := &Numbered{stride: n.stride, inverse: 1<<32/uint64(n.stride) + 1}
	t.init(x.l, n, hashed, compare)
	if t.makeRoom(leastRoom); len(n.owns) > 0 {
		t.exposure = x.Exposure
	}
	for k := range byTag {
		if t.tag = uint16(FirstTag + k); byTag[k].CompareAndSwap(nil, t) {
			runtime.AddCleanup(x, func(k int) { byTag[k].Store(nil) }, k)
			return t
		}
	}
	return nil
}

// makeRoom makes one message more than is used, so that an empty slice at the end points into the memory.
func (t *Numbered) makeRoom(room int) {
	t.messages, t.numbers = t.order.Make(room+1).data, make([]Number, room)
}

// reset ends the life of all slices.
func (t *Numbered) reset(l *Layout) {
	if room := 2 * len(t.numbers); t.isCramped && uintptr(room)*t.stride <= mostRoom {
		t.makeRoom(room)
	}
	if t.isFull() {
		t.init(l, t.node, t.list, t.compare)
	}
	t.used, t.loaded, t.isCramped = 0, 0, false
}

// Of returns the numbers of the messages in a slice, or false if it has none. t may be nil.
func (t *Numbered) Of(s *Slice) ([]Number, bool) {
	if t == nil || !t.Has(s.data) {
		return nil, false
	}
	return t.numbers[uint64(uintptr(s.data)-uintptr(t.messages))*t.inverse>>32:][:s.len], true
}

// Has reports whether an address is in a slice that has numbers, or at its end.
func (t *Numbered) Has(p unsafe.Pointer) bool {
	return uintptr(p)-uintptr(t.messages) <= uintptr(t.used)*t.stride
}

// cut returns a new slice, or false if there is no room.
func (t *Numbered) cut(n int) (Slice, []Number, bool) {
	at := t.used
	if at+n > len(t.numbers) {
		t.isCramped = true
		return Slice{}, nil, false
	}
	t.used += n
	return Slice{unsafe.Add(t.messages, uintptr(at)*t.stride), n, n}, t.numbers[at:][:n], true
}

// put copies n messages as bytes. The garbage collector need not see that, since the table has all that they point to.
func (t *Numbered) put(to *Slice, at int, from *Slice, first, n int) {
	if size := uintptr(n) * t.stride; n > 0 {
		copy(bytesAt(t.At(to, at), size), bytesAt(t.At(from, first), size))
	}
}

// Staged returns the place at which Send and Drop expect their message.
func (t *Numbered) Staged() unsafe.Pointer { return t.staged }

// Send puts the staged message behind those of its rank, unless the network is a set that has it. It returns false if
// the caller must do that.
func (t *Numbered) Send(s *Slice) bool {
	old, hasNumbers := t.Of(s)
	if !hasNumbers {
		return false
	}
	n := t.numberStaged()
	if n == 0 {
		return false
	}
	at, rank := len(old), t.Rank(n)
	for at > 0 && t.Rank(old[at-1]) > rank {
		at--
	}
	if isSet := t.node.sorted && !t.node.grows; isSet && at > 0 && old[at-1] == n {
		return true
	}
	next, numbers, hasRoom := t.cut(len(old) + 1)
	if hasRoom {
		t.put(&next, 0, s, 0, at)
		t.put(&next, at, &t.values, int(n), 1)
		t.put(&next, at+1, s, at, len(old)-at)
		copy(numbers, old[:at])
		copy(numbers[at+1:], old[at:])
		*s, numbers[at] = next, n
	}
	return hasRoom
}

// Drop removes the first copy of the staged message, and reports whether there was one. It returns false as done if
// the caller must do that.
func (t *Numbered) Drop(s *Slice) (found, done bool) {
	old, hasNumbers := t.Of(s)
	n := t.numberStaged()
	if !hasNumbers || n == 0 {
		return false, false
	}
	k := slices.Index(old, n)
	return k >= 0, k < 0 || t.Delete(s, old, k)
}

// Delete removes the k-th message of a slice that has the given numbers. It returns false if the caller must do that.
func (t *Numbered) Delete(s *Slice, old []Number, k int) bool {
	rest := len(old) - 1
	switch k {
	case 0:
		*s = Slice{t.At(s, 1), rest, rest}
	case rest:
		s.len, s.cap = rest, rest
	default:
		next, numbers, hasRoom := t.cut(rest)
		if !hasRoom {
			return false
		}
		t.put(&next, 0, s, 0, k)
		t.put(&next, k, s, k+1, rest-k)
		copy(numbers, old[:k])
		copy(numbers[k:], old[k+1:])
		*s = next
	}
	return true
}

// decode reads the network at the front of b, and returns the rest of b. mem has room for one without numbers.
func (t *Numbered) decode(to *guarded, b []byte, mem *Scratch) []byte {
	count, width := binary.Uvarint(b)
	all, numbers, hasNumbers := t.cut(int(count))
	rest, n := b[width:], Number(0)
	for k := 0; k < len(numbers) && hasNumbers; k++ {
		n = t.numberFirst(rest, n)
		numbers[k], rest, hasNumbers = n, rest[t.known[n].size:], n != 0
		if to, from := t.At(&all, k), t.At(&t.values, int(n)); t.stride > 16 && t.stride <= 32 {
			moveUpTo32(to, from, t.stride)
		} else {
			move(to, from, t.stride)
		}
	}
	if !hasNumbers {
		all = mem.arenas[t.node.arena].cut(int(count), false)
		rest = mem.decodeElems(t.node, all.data, all.len, b[width:])
	}
	*to, t.loaded = guarded{t.tag, all}, t.used
	return rest
}

// append appends the encoding of a network.
func (t *Numbered) append(buf []byte, s *Slice) []byte {
	if numbers, hasNumbers := t.Of(s); hasNumbers {
		return t.appendTexts(binary.AppendUvarint(buf, uint64(s.len)), numbers)
	}
	return appendDyn(buf, t.node, unsafe.Pointer(s))
}

// At returns the k-th message of a slice.
func (t *Numbered) At(s *Slice, k int) unsafe.Pointer { return unsafe.Add(s.data, uintptr(k)*t.stride) }
