package play_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/worked"
	"github.com/mcheck/mcheck/internal/exercise/consistency"
	"github.com/mcheck/mcheck/models/causal/holdback"
	"github.com/mcheck/mcheck/models/clocks/diagram"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/raft/examlogs"
)

func pick(r *rand.Rand, choices ...string) string { return choices[r.IntN(len(choices))] }

// rows returns three rows, whose words a function draws.
func rows(r *rand.Rand, word func(row, k int) string) (lines []string) {
	names := strings.Split(pick(r, "S1,S2,S3", "A,B,C", "Server 1,Server 2,Server 3", "Ann,Bob,Eve"), ",")
	for row, name := range names {
		line := name + ":"
		for k := range 2 + r.IntN(2) {
			line += " " + word(row, k)
		}
		lines = append(lines, line)
	}
	return lines
}

func eventRows(r *rand.Rand) []string {
	lines := rows(r, func(row, k int) string { return fmt.Sprintf("e%d%d", row, k) })
	return append(lines, pick(r, "e00 -> e11", "e00 -> e10 e21", "m1: e20 -> e01"))
}

func factsOf(solve func(worked.Input) (*worked.Answer, error)) func(string) (any, error) {
	return func(text string) (any, error) {
		a, err := solve(worked.Input{Text: text})
		if err != nil {
			return nil, err
		}
		return a.Facts, nil
	}
}

func outcomeOf(e *catalog.Entry) func(string) (any, error) {
	return func(text string) (any, error) {
		a, err := replay(e, asking.Question{Story: text})
		if err != nil {
			return nil, err
		}
		_, why, _ := strings.Cut(a.Outcome.Impossible, ":") // without the number of the line
		return []any{why, a.Outcome.Findings, a.Outcome.States, []byte(a.Outcome.Ways[0].End().Key())}, nil
	}
}

// withProse adds any of a label, bullets, a remark and a heading.
func withProse(r *rand.Rand, lines []string) string {
	lines = slices.Clone(lines)
	marker := pick(r, "", "", "- ", "* ", "• ", "> ")
	for k := range lines {
		lines[k] = marker + lines[k]
	}
	if prefix := pick(r, "", "(a) ", "b) ", "3. ", "Example 2: ", "Question 1: "); marker == "" {
		// The other lines are indented as on the page.
		lines = strings.Split(prefix+strings.Join(lines, "\n"+strings.Repeat(" ", len(prefix))), "\n")
	}
	lines = slices.Insert(lines, r.IntN(len(lines)+1), pick(r, "", "-----", "Note: this one is tricky", "Hint: draw it"))
	before := pick(r, "", "Scenario 1:", "Exercise 3 (10 points)", "## Consistency", "(b)", "Q2:", "Figure 7.5", "```",
		"Consider the following execution.", "Homework 2: distributed systems", "Timeline:")
	after := pick(r, "", "Is this possible? Explain why.", "```", "(a) What happens next?", "Answer:")
	return strings.Join(slices.Concat([]string{before}, lines, []string{after}), pick(r, "\n", "\r\n"))
}

// TestProseChangesNoAnswer covers all readers, since this package's tests can import them.
func TestProseChangesNoAnswer(t *testing.T) {
	history := factsOf(func(in worked.Input) (*worked.Answer, error) { return consistency.Solve(t.Context(), in) })
	for name, reader := range map[string]struct {
		draw   func(*rand.Rand) []string
		answer func(string) (any, error)
	}{
		"history": {func(r *rand.Rand) []string {
			return rows(r, func(_, _ int) string { return pick(r, "W(x)1", "R(x)1", "Wx2", "Rx2") })
		}, history},
		"bars": {func(r *rand.Rand) []string {
			return rows(r, func(_, _ int) string { return pick(r, "|-Wx1-|", "  |--Rx1--|", " |-Wx2-|", "|-Rx2-|") })
		}, history},
		"schedule": {func(r *rand.Rand) []string {
			return []string{"r1(x) " + pick(r, "w2(x)", "r2(x)", "w2(y)") + " " + pick(r, "w1(x)", "r1(y)") + " c1 c2"}
		}, history},
		"clocks": {eventRows, factsOf(diagram.Reader.(*worked.Solver).Solve)},
		"causal": {eventRows, factsOf(holdback.Reader.(*worked.Solver).Solve)},
		"paxos": {func(r *rand.Rand) []string {
			return rows(r, func(_, k int) string { return []string{"p1", pick(r, "a1X", "p2"), pick(r, "p3", "a1X")}[k] })
		}, outcomeOf(&paxos.Protocol)},
		"arrows": {func(r *rand.Rand) []string {
			return []string{"Timeout(s1)", pick(r, "s1 -> s2", "s1 -> s2 s3"), pick(r, "s2 -> s1", "Timeout(s3)")}
		}, outcomeOf(&raft.Protocol)},
		"logs": {func(r *rand.Rand) []string {
			return rows(r, func(_, k int) string { return fmt.Sprint(1 + k*r.IntN(2)) })
		}, func(text string) (any, error) {
			s, err := examlogs.Notation.Read(text, nil, true)
			if err != nil {
				return nil, err
			}
			return []any{s.Expr, s.Constants, s.Names}, nil
		}},
	} {
		r := rand.New(rand.NewPCG(1, 2))
		encoded := func(text string) string {
			answer, err := reader.answer(text)
			if err != nil {
				t.Fatalf("%s:\n%s\n%v", name, text, err)
			}
			content, err := json.Marshal(answer)
			if err != nil {
				t.Fatal(err)
			}
			return string(content)
		}
		for range 8 {
			lines := reader.draw(r)
			want := encoded(strings.Join(lines, "\n"))
			for range 8 {
				if text := withProse(r, lines); encoded(text) != want {
					t.Fatalf("%s: the answer changes:\n%s", name, text)
				}
			}
		}
	}
}
