package follow_test

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

// late delays lines at random, by fewer lines than a line may be late; those of a node stay in order.
func late(lines []string, random *rand.Rand) []string {
	lines = append([]string(nil), lines...)
	node := func(line string) string { return strings.SplitN(line[strings.Index(line, `"node"`):], `"`, 5)[3] }
	for range 4 {
		for k := 1; k < len(lines); k++ {
			if random.IntN(2) == 0 && node(lines[k-1]) != node(lines[k]) {
				lines[k-1], lines[k] = lines[k], lines[k-1]
				k++
			}
		}
	}
	return lines
}

// less leaves out some lines.
func less(lines []string, random *rand.Rand) (left []string) {
	for _, line := range lines {
		if random.IntN(5) > 0 {
			left = append(left, line)
		}
	}
	return left
}

// cut is what is left of a log whose end is lost, in the middle of a line.
func cut(lines []string, random *rand.Rand) []string {
	at := 1 + random.IntN(len(lines)-1)
	return append(lines[:at:at], lines[at][:random.IntN(len(lines[at]))])
}

// TestChanged: what happens to logs on their way does not make them wrong. Where lines are missing, a refusal says that it
// rests on them.
func TestChanged(t *testing.T) {
	slowtest.Skip(t)
	seeds := uint64(10)
	if os.Getenv("MCHECK_FULL") != "" {
		seeds = 120
	}
	for name, change := range map[string]func([]string, *rand.Rand) []string{"late": late, "cut": cut, "less": less} {
		t.Run(name, func(t *testing.T) {
			seeds := seeds
			if name == "less" && seeds == 10 {
				seeds = 2 // much is left to find out
			}
			for seed := range seeds {
				random := rand.New(rand.NewPCG(seed, 4))
				trace := walk(t, &raft.Protocol, map[string]int{"terms": 2, "log": 2}, "", random, 40)
				a, err := follow.Explain(&raft.Protocol, strings.NewReader(strings.Join(change(actions.lines(trace), random), "\n")), nil, map[string]int{"nodes": 3}, "")
				if err != nil {
					t.Fatal(err)
				}
				if a.Refusal != nil && (a.Sure || name != "less") {
					t.Errorf("seed %d: line %d is refused: %s, %s", seed, a.Refusal.Line.Number, a.Refusal.Step, a.Refusal.Why)
				}
			}
		})
	}
}
