package machine

import "github.com/mcheck/mcheck/internal/codec"

// Representatives holds the encodings of the representatives that one worker has made of successors. A search needs those of new
// states a second time, and to reduce a network takes longer than to look it up. The zero value is empty.
type Representatives struct {
	at   map[uint64][2]uint32 // by a hash of the successor as its action has made it: the beginning and the end in data
	data []byte
}

// mostRepresentatives limits their size in bytes. A worker makes the others again.
const mostRepresentatives = 2 << 20

// Clear forgets all of them.
func (r *Representatives) Clear() {
	clear(r.at)
	r.data = r.data[:0]
}

func (r *Representatives) add(successor uint64, encoding []byte) {
	from, to := len(r.data), len(r.data)+len(encoding)
	if to > mostRepresentatives {
		return
	}
	if r.at == nil {
		r.at = map[uint64][2]uint32{}
	}
	r.at[successor], r.data = [2]uint32{uint32(from), uint32(to)}, append(r.data, encoding...)
}

func (w *worker) Representatives() *Representatives { return &w.made }

func (w *worker) Recall(made []*Representatives) uint64 {
	if w.network != nil {
		successor := w.layout.Hash(w.work, &w.enc)
		for _, r := range made {
			if at, known := r.at[successor]; known {
				w.enc = append(w.enc[:0], r.data[at[0]:at[1]]...)
				return codec.Hash(w.enc)
			}
		}
	}
	return w.Fingerprint()
}
