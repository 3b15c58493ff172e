package play_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// effectOf returns the variable that a line changes, and its new value. The path is nil for a fault or a timeout.
func effectOf(e *catalog.Entry, line string) (path []string, value string) {
	node, verb, _ := strings.Cut(line, " ")
	state := map[string]string{"commits": "committed", "aborts": "aborted", "precommits": "precommitted"}[verb]
	switch candidate, votes := strings.CutPrefix(verb, "votes for "); {
	case votes:
		return []string{"server", node, "votedFor"}, candidate
	case verb == "becomes leader":
		return []string{"server", node, "role"}, "leader"
	case state != "" && node != "TM":
		return []string{"rmState", node}, state
	case state != "" && e == &twopc.Protocol:
		return []string{"tmState"}, state
	}
	return nil, ""
}

// reachableAfter searches from the ends of a story. No node crashes, restarts or begins an election on the way, the
// nodes that are down stay so, and the partition lasts.
func reachableAfter(a *play.Account) (queue []story.Position) {
	for _, way := range a.Outcome.Ways {
		queue = append(queue, way.End())
	}
	// A coordinator of three-phase commit acts on replies that may have reached it before the partition.
	blocked := func(m spec.Envelope) bool { return a.Partition().Blocks(m) && !strings.Contains(m.Text, " to c") }
	for k, seen := 0, map[string]bool{}; k < len(queue); k++ {
		for _, next := range queue[k].Next() {
			if seen[next.Key()] {
				continue
			}
			s := play.StepTo(next)
			isExcluded := s.Event == spec.Crash || s.Event == spec.Restart || s.Event == spec.Recover ||
				slices.Contains([]string{"Timeout", "ClientRequest", "AppendEntries", "LoseDecision"}, s.Action)
			if !isExcluded && !slices.Contains(a.Down(), s.Node) && !slices.ContainsFunc(s.Received, blocked) {
				seen[next.Key()], queue = true, append(queue, next)
			}
		}
	}
	return queue
}

// "Can happen" must not rest on a past that the story does not have. So a search finds the last event of a possible
// story from where its earlier lines end. Each story grows by random lines, and each of its extensions is tested.
func TestAPossibleStoryEndsWithAReachableEvent(t *testing.T) {
	const (
		commit = "r1 commits,r2 commits,r1 aborts,r2 aborts,TM commits,TM aborts,r1 times out,r2 times out," +
			"TM crashes,TM crashes,r1 crashes,r2 crashes,partition TM | r1 r2,partition TM r1 | r2,"
		three = commit + "TM precommits,TM precommits,r1 precommits,r2 precommits,r1 takes over,r2 takes over"
	)
	// Users cannot ask a question after a partition in three-phase commit, but the law holds there too.
	linked := threepc.Protocol
	linked.Questions = new(*linked.Questions)
	linked.Questions.Links = &catalog.Links{Nodes: func(catalog.Constants) []string { return []string{"TM", "r1", "r2"} }}
	slowtest.Skip(t)
	for _, c := range []struct {
		entry        *catalog.Entry
		at           map[string]int
		stories      uint64
		start, lines string
	}{
		{
			&twopc.Protocol, map[string]int{"rms": 2, "log-recovery": 1, "coordinator-crashes": 2, "participant-crashes": 2},
			14, "r1 votes yes\n", commit + "r2 votes yes,r2 votes yes,r2 votes yes,r2 votes no,TM restarts,r1 restarts,heal",
		},
		{&linked, map[string]int{"rms": 2}, 8, bothVote, three},
		{&linked, map[string]int{"rms": 2, "false-suspicions": 1}, 2, bothVote, three},
		{
			&raft.Protocol, map[string]int{"nodes": 3, "terms": 3, "crashes": 2}, 6, "s1 times out\n",
			"s2 times out,s2 votes for s1,s3 votes for s1,s3 votes for s2,s1 votes for s2,s1 becomes leader," +
				"s2 becomes leader,s1 crashes,s3 crashes,s1 restarts,partition s1 | s2 s3,heal",
		},
	} {
		constants := must(c.entry.Constants(c.at, ""))
		model, lines := must(c.entry.New(constants)), strings.Split(c.lines, ",")
		possible := func(text string, reach ...string) *play.Account {
			q := asking.Question{Story: text, Reach: reach, Method: asking.Latest}
			if a, err := play.Replay(c.entry, constants, model, q); err == nil && a.Outcome.Impossible == "" {
				return a
			}
			return nil
		}
		tested := map[string]bool{}
		for seed := range c.stories {
			rng, text := rand.New(rand.NewPCG(seed, 2)), c.start
			for range 12 {
				line := lines[rng.IntN(len(lines))]
				if possible(text+line) == nil {
					continue
				}
				text += line + "\n"
				if tested[text] {
					continue
				}
				tested[text] = true
				reachable := reachableAfter(possible(text, "TRUE"))
				for _, last := range lines {
					path, value := effectOf(c.entry, last)
					isGoal := func(p story.Position) bool { return p.Value(path...) == value }
					if path != nil && !slices.ContainsFunc(reachable, isGoal) && possible(text+last) != nil {
						t.Errorf("%s, seed %d: no search finds the last event of\n%s", c.entry.Name, seed, text+last)
					}
				}
			}
		}
		if len(tested) < 2*int(c.stories) {
			t.Errorf("%s: only %d stories were tested", c.entry.Name, len(tested))
		}
	}
}
