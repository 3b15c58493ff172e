package explorer

// This file makes the checkpoints of all ranks consistent. Ranks write between the same two rounds, to files with the
// same number, and a rank removes older files only once all ranks have the new one.

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
)

// ranksFact is stored in checkpoints, and must not change.
const ranksFact = "number of ranks"

// checkpointFacts lists what decides when ranks read and write checkpoints.
func (o *Options) checkpointFacts() []Fact {
	use := "none"
	if c := o.Checkpoints; c != nil && c.Resume {
		use = "resume"
	} else if c != nil {
		use = "write"
	}
	return []Fact{{"use of checkpoints", use}}
}

// ownCheckpoints points the options to the directory of this rank, and to the checkpoint that all ranks can resume.
func (p *peers) ownCheckpoints(o *Options) error {
	if o.Checkpoints == nil {
		return nil
	}
	c, top := *o.Checkpoints, o.Checkpoints.Dir
	c.Facts = append(slices.Clone(c.Facts), Fact{ranksFact, strconv.Itoa(p.size)})
	if c.nested = p.rank > 0; c.nested {
		c.Dir = filepath.Join(top, fmt.Sprintf("rank-%d", p.rank))
	}
	if o.Checkpoints = &c; !c.Resume {
		return nil
	}
	all := gather(p, c.dir(nil).Numbers())
	for _, c.number = range all[0] {
		if slices.ContainsFunc(all, func(numbers []int) bool { return !slices.Contains(numbers, c.number) }) {
			continue
		}
		if _, err := readCheckpoint(c.dir(o.Warn)); !slices.Contains(gather(p, err == nil), false) {
			p.saved = c.number
			return nil
		}
	}
	if head, err := ReadCheckpoint(top); err == nil && head.Ranks != p.size {
		return otherRanks(head.Ranks)
	}
	return fmt.Errorf("%s contains no checkpoint that is complete for all %d ranks", top, p.size)
}

// otherRanks returns the error for a checkpoint that was written by another number of ranks.
func otherRanks(ranks int) error {
	if ranks == 0 {
		return fmt.Errorf("%w: it is not that of a distributed search; resume it without MPI", checkpoint.ErrOtherRun)
	}
	return fmt.Errorf("%w: it is that of a distributed search; resume it with mpirun -n %d", checkpoint.ErrOtherRun, ranks)
}

// writeTogether writes the checkpoint of this rank. Its number is new to all ranks, so it cannot be confused with one
// that only some had written when an earlier run was killed.
func (c *share) writeTogether(dir checkpoint.Dir, fill func(*checkpoint.Writer)) {
	p := c.peers
	c.writer, c.stamp = p.rank, gather(p, rand.Uint64())[0]
	number := 1 + slices.Max(gather(p, slices.Max(append(dir.Numbers(), 0))))
	if slices.Contains(gather(p, dir.WriteNumber(number, fill)), false) {
		dir.Remove(func(n int) bool { return n == number })
		return
	}
	dir.Remove(func(n int) bool { return n != number && n != p.saved })
	p.saved = number
}
