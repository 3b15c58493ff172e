package text

import (
	"math/big"

	"github.com/dustin/go-humanize"
)

// Group writes n with commas between groups of three digits.
func Group(n uint64) string { return humanize.BigComma(new(big.Int).SetUint64(n)) }

// Count writes n and a noun, in the plural unless n is one.
func Count(n uint64, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return Group(n) + " " + noun + "s"
}
