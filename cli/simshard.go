package cli

import (
	"context"

	"github.com/mcheck/mcheck/internal/cluster/shard"
	"github.com/mcheck/mcheck/internal/sim"
)

// searchSeeds is suite.Search for all seeds, for those of a shard, or the merged result of all shards.
func (s *simulator) searchSeeds(ctx context.Context, suite sim.Suite, tests []sim.Test) (*sim.Result, error) {
	o, none := s.searchOptions(ctx, len(tests)), new(sim.Result)
	if !s.shards.active() {
		return suite.Search(ctx, tests, o)
	}
	digest, err := suite[0].Digest(ctx) // which covers all packages
	if suite[0].Weak != "" {
		digest += " weak" // the same seed gives other runs
	}
	if err == nil {
		err = s.shards.setInputs(digest)
	}
	if err != nil {
		return none, err
	}
	if s.shards.merging() {
		records, err := readShards(&s.shards, func(p shard.Part, r sim.Record) bool {
			return r.Covers(tests, p.Size(s.seeds.value))
		})
		if err != nil {
			return none, err
		}
		return sim.Merge(tests, s.seeds.value, records), nil
	}
	o.Seeds, o.Record = s.shards.part.value.Seeds(s.seed.value, s.seeds.value), new(sim.Record)
	if _, err := suite.Search(ctx, tests, o); err != nil {
		return none, err
	}
	return none, s.shards.write(o.Record, o.Record.Failure != nil, nil)
}
