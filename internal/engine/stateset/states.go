package stateset

import "encoding/binary"

// States is a list of encoded states.
type States struct {
	Data  []byte
	Ends  []uint32 // end of each state in Data; nil if all have the same size
	Size  int      // of each state, if Ends is nil
	Count int
}

// Reserve makes room in an empty list for n states, which are about as long as those of another list.
func (b *States) Reserve(n int, like *States) {
	if size := n * len(like.Data) / like.Count; size > cap(b.Data) {
		b.Data = make([]byte, 0, size)
	}
}

// Add appends a state. Size is the size of every state, or 0.
func (b *States) Add(state []byte, size int) {
	b.Data = append(b.Data, state...)
	b.Close(size)
}

// Close ends a state that was appended to Data. Size is the size of every state, or 0.
func (b *States) Close(size int) {
	b.Size = size
	if size == 0 {
		b.Ends = append(b.Ends, uint32(len(b.Data)))
	}
	b.Count++
}

// State returns the i-th state.
func (b *States) State(i int) []byte {
	if b.Ends == nil {
		return b.Data[i*b.Size : (i+1)*b.Size]
	}
	start := uint32(0)
	if i > 0 {
		start = b.Ends[i-1]
	}
	return b.Data[start:b.Ends[i]]
}

// Reset makes the list empty, and keeps its memory.
func (b *States) Reset() {
	*b = States{Data: b.Data[:0], Ends: b.Ends[:0:cap(b.Ends)]}
	if cap(b.Ends) == 0 {
		b.Ends = nil
	}
}

// Bytes returns the size of the list's contents.
func (b *States) Bytes() uint64 { return uint64(len(b.Data) + 4*len(b.Ends)) }

// end returns where the first n states end in Data; n is at least 1.
func (b *States) end(n int) int {
	if b.Ends == nil {
		return n * b.Size
	}
	return int(b.Ends[n-1])
}

// AppendFirst appends the first n states, at least one, to buf, for Take.
func (b *States) AppendFirst(buf []byte, n int) []byte {
	buf = binary.AppendUvarint(buf, uint64(n))
	if b.Ends != nil {
		for i := range n {
			buf = binary.AppendUvarint(buf, uint64(len(b.State(i))))
		}
	}
	return append(buf, b.Data[:b.end(n)]...)
}

// Take fills an empty list with what AppendFirst wrote at the start of buf, and returns the rest of buf. Size is the
// size of every state, or 0.
func (b *States) Take(buf []byte, size int) []byte {
	number := func() int {
		n, width := binary.Uvarint(buf)
		buf = buf[width:]
		return int(n)
	}
	b.Count, b.Size = number(), size
	for i, end := 0, 0; size == 0 && i < b.Count; i++ {
		end += number()
		b.Ends = append(b.Ends, uint32(end))
	}
	end := b.end(b.Count)
	b.Data = append(b.Data, buf[:end]...)
	return buf[end:]
}

// DropFirst removes the first n states, at least one.
func (b *States) DropFirst(n int) {
	end := b.end(n)
	b.Data, b.Count = append(b.Data[:0], b.Data[end:]...), b.Count-n
	if b.Ends != nil {
		b.Ends = append(b.Ends[:0], b.Ends[n:]...)
		for i := range b.Ends {
			b.Ends[i] -= uint32(end)
		}
	}
}
