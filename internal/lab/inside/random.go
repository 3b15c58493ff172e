package inside

import "math/rand"

// NewSource takes the place of rand.NewSource. The source draws from the generator that is seeded for each run.
func NewSource(int64) rand.Source { return runSource{} }

type runSource struct{}

func (runSource) Int63() int64   { return rand.Int63() }
func (runSource) Uint64() uint64 { return rand.Uint64() }
func (runSource) Seed(int64)     {}
