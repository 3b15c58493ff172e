package variant

import (
	"errors"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

var errResized = errors.New("the number of processes or values was changed")

// sharing re-encodes the states of a copy that has added fields as states of its original.
type sharing struct {
	*original.Projection
	decoder      *codec.Scratch
	encoder      *codec.Layout
	ours, theirs unsafe.Pointer
	buf          []byte
}

// shareWith prepares the side of a copy for a comparison with its original.
func (s *side) shareWith(from *side) error {
	same := original.SameState(s.model, from.model)
	resized := func(size string) bool { return !slices.Contains(s.machine.Sizes, size) }
	if same && !s.fits(from) || slices.ContainsFunc(from.machine.Sizes, resized) {
		return errResized
	}
	if same {
		return nil
	}
	projection, err := original.Project(s.model.State, from.model.State)
	if err != nil {
		return err
	}
	ours, err := layoutOf(s.model)
	if err != nil {
		return err
	}
	theirs, err := layoutOf(from.model)
	if err != nil {
		return err
	}
	s.sharing = &sharing{
		Projection: projection, decoder: ours.NewScratch(), encoder: theirs, ours: ours.New(), theirs: theirs.New(),
	}
	return nil
}

// layoutOf returns the encoding that a side uses.
func layoutOf(m *machine.Model) (*codec.Layout, error) {
	domains := slices.Clone(m.Domains)
	for k, d := range domains {
		domains[k].Alike = d.Size > 1 && slices.Contains(m.Symmetry, d)
	}
	return codec.Of(m.State, domains)
}

// shared returns a state as the original encodes it.
func (s *side) shared(state string) string {
	h := s.sharing
	if h == nil {
		return state
	}
	h.decoder.Decode(h.ours, []byte(state))
	h.Apply(h.theirs, h.ours)
	h.buf = h.encoder.Append(h.buf[:0], h.theirs)
	return string(h.buf)
}
