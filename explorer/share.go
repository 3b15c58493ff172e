package explorer

// This file keeps the ranks of a distributed search in step. exchange.go moves states and fingerprints between them,
// and join.go combines their results.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/parents"
	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// share is one rank's part in a distributed search.
//
// Every state has a 64-bit serial number: the ordinal that it has in a search on one machine. A rank also gives
// 32-bit ordinals of its own to the states that it makes, which index its list of parents, and to those that it
// expands, which are the parents in that list and in its findings.
type share struct {
	*peers
	position

	// What the ranks have agreed on after the last round.
	queued    uint64    // states in all frontiers
	found     []finding // by any rank; their parents mean nothing here
	reason    string    // why some rank must stop
	cancelled bool      // the context of some rank is done
	hung      bool      // some rank has abandoned a worker
	due       bool      // some rank wants a checkpoint

	// What this rank has not told the others yet.
	unsent counts
	fresh  levelCount

	turn         int  // the rank that has the first slice of the round
	expandFailed bool // the failure of this rank happened before the merge
	sentBefore   uint64
	peakFrontier uint64 // bytes
	outbox       outbox

	// Set by join.
	joined      bool
	paths       map[uint32][]uint32 // to the parents of findings and failures
	latest      [][]uint32          // paths to some of the latest states
	historyOnly uint64              // see historyFreeStates
	effective   []bool              // by action: it has changed a state
	remoteCause bool                // the failure is that of another rank
	usage       []RankUsage
}

// position is what a checkpoint stores of a share. All but the numberings and the writer are the same on all ranks.
type position struct {
	next, levelEnd, numbered uint64    // serial numbers: of the next state to expand, of the next level, of the next state
	depth                    int       // of the level that is being expanded
	cohorts                  []cohort  // that have states to expand
	made, expanded           numbering // of this rank
	writer                   int       // the rank that has written the last checkpoint
	stamp                    uint64    // random; it identifies the files of that checkpoint
}

// cohort holds the serial numbers of the new states of one round, and the size of their blocks on one machine.
type cohort struct{ start, end, block uint64 }

// numbering maps a rank's ordinals to serial numbers. Both ascend.
type numbering []span

type span struct {
	serial       uint64
	first, count uint32
}

// noSerial stands for the parent of an initial state.
const noSerial = math.MaxUint64

// firstSerial is the serial number of the first state. Tests raise it.
var firstSerial uint64

func (n numbering) len() uint32 {
	if len(n) == 0 {
		return 0
	}
	return n[len(n)-1].first + n[len(n)-1].count
}

// add gives the next ordinals to count states. It returns what to add to them for the low bits of the serial numbers.
func (n *numbering) add(serial, count uint64) (shift uint32) {
	first := n.len()
	if count > 0 {
		*n = append(*n, span{serial, first, uint32(count)})
	}
	return uint32(serial) - first
}

func (n numbering) serial(ordinal uint32) uint64 {
	k := sort.Search(len(n), func(k int) bool { return n[k].first+n[k].count > ordinal })
	if k == len(n) {
		return noSerial
	}
	return n[k].serial + uint64(ordinal-n[k].first)
}

func (n numbering) ordinal(serial uint64) (uint32, bool) {
	k := sort.Search(len(n), func(k int) bool { return n[k].serial+uint64(n[k].count) > serial })
	if k == len(n) || n[k].serial > serial {
		return 0, false
	}
	return n[k].first + uint32(serial-n[k].serial), true
}

// newShare returns nil if the search is not distributed, and an error unless all ranks begin the same search.
func newShare(s *search) (*share, error) {
	p, o, m := s.opts.peers, s.opts, s.machine
	if p == nil {
		return nil, nil
	}
	facts := o.checkpointFacts()
	o.Checkpoints = cmp.Or(o.Checkpoints, new(Checkpoints))
	facts = slices.Concat(facts, runFacts(m, &o), codeFacts(m, &o), searchFacts(m), []Fact{
		{"size of the model", fmt.Sprint(m.Sizes, m.Constraints, m.AllowDeadlock)},
		{"limit of states", fmt.Sprint(o.MaxStates, s.plan.stateBudget)},
	})
	if err := p.sameFacts(facts); err != nil {
		return nil, err
	}
	c := &share{peers: p, sentBefore: p.sent}
	c.next, c.levelEnd, c.numbered = firstSerial, firstSerial, firstSerial
	c.unsent.reset(m)
	return c, nil
}

// inStep reports whether the search is distributed and still running, so that no rank may stop on its own.
func (s *search) inStep() bool { return s.share != nil && !s.share.joined }

// status is what a rank tells the others after a round.
type status struct {
	counts            counts
	fresh             levelCount
	queued, stamp     uint64
	findings          []finding
	reason            string
	failed, hung, due bool
	cancelled         bool
}

// agree adds up what the ranks have counted and found since the last call, and learns whether one of them must stop.
func (s *search) agree(ctx context.Context) {
	c := s.share
	if c == nil {
		return
	}
	c.unsent.hazards.moves = nil // join merges them
	c.peakFrontier = max(c.peakFrontier, s.frontier.bytes)
	all := gather(c.peers, status{
		counts: c.unsent, fresh: c.fresh, queued: s.frontier.states, stamp: c.stamp, findings: s.findings,
		reason: s.ownReason(ctx), failed: s.failure != nil, hung: s.hung(), due: s.checkpointer.due(),
		cancelled: ctx.Err() != nil,
	})
	c.unsent.reset(s.machine)
	c.fresh, c.queued, c.found, c.reason, c.due = levelCount{}, 0, c.found[:0], "", false
	for r, other := range all {
		if other.stamp != c.stamp {
			panic(peerError{errors.New("the checkpoints of the ranks belong to different runs")})
		}
		c.queued += other.queued
		c.found = append(c.found, other.findings...)
		c.reason, c.hung, c.due = cmp.Or(c.reason, other.reason), c.hung || other.hung, c.due || other.due
		c.cancelled = c.cancelled || other.cancelled
		if r != c.rank {
			s.totals.add(&other.counts)
			s.countLevel(other.fresh)
		}
		if other.failed && s.failure == nil {
			s.failure = failedElsewhere
		}
	}
}

// failedElsewhere stands for the failure of another rank, until join fetches it.
var failedElsewhere = new(failure)

// ownReason returns why this rank cannot go on, or "".
func (s *search) ownReason(ctx context.Context) string {
	c := s.share
	switch {
	case ctx.Err() != nil && !errors.Is(context.Cause(ctx), limit.ErrMemory):
		return limit.Reason(ctx)
	case ctx.Err() != nil, s.opts.tooLarge(s.tables.Growth(len(s.ordered))):
		return fmt.Sprintf("%s on rank %d", s.opts.outOfMemory, c.rank)
	case uint64(max(c.made.len(), c.expanded.len())) > parents.MaxOrdinal-stateset.Partitions*roundRecords:
		return fmt.Sprintf("the maximum of %d states per rank was reached", parents.MaxOrdinal)
	}
	return ""
}

// queued returns the number of states that are still to be expanded, on all ranks.
func (s *search) queued() uint64 {
	if s.share != nil {
		return s.share.queued
	}
	return s.frontier.states
}

// number gives serial numbers to the states that the ranks are about to make; n are those of this rank.
func (s *search) number(n int) {
	c := s.share
	if c == nil {
		return
	}
	all, start := gather(c.peers, n), c.numbered
	for k := range all {
		r := (c.turn + k) % c.size
		if r == c.rank {
			s.newShift = c.made.add(c.numbered, uint64(n))
		}
		c.numbered += uint64(all[r])
	}
	if total := c.numbered - start; c.depth == 0 { // the initial states are one block
		c.cohorts = append(c.cohorts, cohort{start, c.numbered, total})
	} else if total > 0 {
		c.cohorts = append(c.cohorts, cohort{start, c.numbered, uint64(blockSize(int(total)))})
	}
}
