package steps

import (
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// Seal is the number of the worker that has sealed a network against reads, or 0. In lanes, which seal no
// network, it is the tag of a codec.Numbered.
type Seal uint16

// seals counts the numbers given out, and reads counts, for each number, the reads of networks that it has sealed.
// A panic alone would not do, because package fmt swallows the panics of String methods. Numbers repeat after
// 4,095 seals: then a worker may mistake a read of another one's network for a read of its own, and a
// reduction is dropped without need.
var (
	seals atomic.Uint32
	reads [codec.FirstTag]atomic.Uint64
)

// NewSeal returns a number to seal networks with.
func NewSeal() Seal { return Seal(1 + seals.Add(1)%(uint32(len(reads))-1)) }

// Reads returns how often a network was read that was sealed by s.
func (s Seal) Reads() uint64 { return reads[s].Load() }

func (s Seal) isSealed() bool { return s != 0 && s < codec.FirstTag }

// Numbered returns the numbers of a network's messages, or nil.
func (s Seal) Numbered() *codec.Numbered { return codec.NumberedBy(uint16(s)) }

// Expose is Check before a read that hands out messages, and with them their slices.
func (s Seal) Expose() {
	s.Check()
	s.Numbered().Expose()
}

// Check counts the read of a network that s has sealed, and panics with a SealedRead.
func (s Seal) Check() {
	if s.isSealed() {
		s.count()
		panic(SealedRead{})
	}
}

func (s Seal) count() {
	if s.isSealed() {
		reads[s].Add(1)
	}
}

// SealedRead is what reading a sealed network panics with.
type SealedRead struct{}

func (SealedRead) Error() string { return "the network was read other than by receiving a message" }
