package toolchain

// variety lets the later seeds of mcheck sim vary a generator that a wrapped test seeds from its clock, which always
// starts at the same instant.
var variety = patch{
	edits: []edit{
		{"math/rand/rng.go", "rngSource.Seed", "", "seed = int64(simClockSeed(uint64(seed)))"},
		{"math/rand/v2/pcg.go", "NewPCG", "", "seed1, seed2 = simClockSeed(seed1), simClockSeed(seed2)"},
		{"math/rand/v2/pcg.go", "PCG.Seed", "", "seed1, seed2 = simClockSeed(seed1), simClockSeed(seed2)"},
	},
	files: map[string]string{
		"math/rand/mcheck_seed.go":    linked("rand", "simClockSeed(seed uint64) uint64"),
		"math/rand/v2/mcheck_seed.go": linked("rand", "simClockSeed(seed uint64) uint64"),
		"runtime/mcheck_variety.go": `package runtime

import _ "unsafe"

//go:linkname simClockSeed
func simClockSeed(seed uint64) uint64 {
	if simCPUs == 0 || !simulated(getg()) || sim.world != nil || getg().sim.inHook {
		return seed
	}
	const start, day = 946684800, 24 * 3600 // of the clock, in seconds
	for unit := uint64(1); unit <= 1e9; unit *= 1000 {
		reading := seed - uint64(sim.shift)/1e9*unit // another date must not change the run
		if reading < start*unit || reading >= (start+day)*unit {
			continue
		}
		if simIsLate() {
			reading += simMix(sim.seed, 11) >> 32
		}
		return reading
	}
	return seed
}
`,
	},
}
