package play_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// decorated returns a line with any of a label, other spaces and a comment.
func decorated(r *rand.Rand, line string) string {
	label := pick(r, "", "", "(a) ", "b) ", "12. ", "(iv) ", "Step 3: ", "- ", "* ", "• ", "> ", "\t", "1. (a) ")
	line = strings.ReplaceAll(line, " ", pick(r, " ", " ", "  ", "\t", "\u00a0", "\u2009", "\u3000"))
	return label + line + pick(r, "", "", " ", " # a | b", " // then they heal", "\u200b")
}

// eventsOf describes the steps and the changes of the network in each way of a story.
func eventsOf(a *play.Account) (all []string) {
	for _, way := range a.Outcome.Ways {
		for _, e := range way {
			all = append(all, fmt.Sprint(e.After.Label(), e.Cut, e.Line))
		}
	}
	return append(all, a.Outcome.Impossible)
}

func TestDecoratedLinesChangeNoAnswer(t *testing.T) {
	slowtest.Skip(t)
	const rounds = 6
	r := rand.New(rand.NewPCG(1, 5))
	for _, e := range []*catalog.Entry{&raft.Protocol, &paxos.Protocol, &twopc.Protocol, &crdt.Protocol} {
		content, err := os.ReadFile("../../../examples/runs/partition-" + e.Name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		example := string(content)
		// On the first line, a partition that is not read would be the title.
		for _, text := range []string{example, example[strings.Index(example, "partition"):]} {
			plain, err := replay(e, asking.Question{Story: text})
			if err != nil { // it lacks the steps before the partition
				text, _, _ = strings.Cut(text, "\n")
				if plain, err = replay(e, asking.Question{Story: text}); err != nil {
					t.Fatal(err)
				}
			}
			for range rounds {
				lines := strings.Split(strings.TrimSpace(text), "\n")
				for k, line := range lines {
					if !strings.HasPrefix(line, "#") {
						lines[k] = decorated(r, line)
					}
				}
				typed := strings.Join(lines, pick(r, "\n", "\r\n"))
				a, err := replay(e, asking.Question{Story: typed})
				if err != nil || fmt.Sprint(eventsOf(a)) != fmt.Sprint(eventsOf(plain)) {
					t.Fatalf("%s: the answer changes (%v):\n%s", e.Name, err, typed)
				}
			}
		}
	}
}

func TestTitleThatNamesANodeIsQuoted(t *testing.T) {
	for _, c := range []struct {
		e           *catalog.Entry
		story, want string
	}{
		{&raft.Protocol, "Without s2\n" + elected, "'Without s2' in line 1"},
		{&raft.Protocol, "Network partition: a stale leader\n" + elected, ""},
		{&twopc.Protocol, "The TM is unreachable\nRMPrepare(r1)", "'The TM is unreachable' in line 1"},
		{&twopc.Protocol, "The Coordinator is cut off\nRMPrepare(r1)", "'The Coordinator is cut off' in line 1"},
		{&twopc.Protocol, "A working commit\nRMPrepare(r1) // the coordinator waits for r1", ""},
		{&paxos.Protocol, "Partition A\nA: p1\nB: p1", "'Partition A' in line 1"},
		{&paxos.Protocol, "Partition A\nS1: p1\nS2: p1", ""},
	} {
		if a, err := replay(c.e, asking.Question{Story: c.story}); err != nil || a.Ignored != c.want {
			t.Errorf("%q: got %+v, %v; want %q", c.story, a, err, c.want)
		}
	}
}

func TestUnknownArgumentIsAnError(t *testing.T) {
	for text, want := range map[string]string{
		"Update(r1, increment)":  `unknown argument "increment"`,
		"Update(r1, put x)":      `unknown argument "put x" of Update at these constants; expected one of add e1, remove e1`,
		"Update(r9, add e1)":     "no node r9 at these constants; expected one of r1, r2, r3",
		"Update(r1, remove  e1)": "impossible", // it needs an earlier add
	} {
		got := "possible"
		if a, err := replay(&crdt.Protocol, asking.Question{Story: text}); err != nil {
			got = strings.TrimPrefix(err.Error(), "line 1: ")
		} else if a.Outcome.Impossible != "" {
			got = "impossible"
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s; want %s", text, got, want)
		}
	}
}

func TestUnknownNodeRaisesTheirNumber(t *testing.T) {
	e := crdt.Protocol
	e.Params = slices.Clone(e.Params)
	e.Params[slices.IndexFunc(e.Params, func(p catalog.Param) bool { return p.Name == "replicas" })].Default = 2
	fitted, err := play.Fit(&e, asking.Question{Story: "Update(r3, add e1)"}, nil, "", e.New)
	if err != nil || fitted["replicas"] != 3 {
		t.Errorf("got %v, %v", fitted, err)
	}
}

func TestConstantsFitSidesAndArguments(t *testing.T) {
	const cut = "partition r1 | r2\n"
	for _, c := range []struct {
		story string
		given map[string]int
		want  string // the replicas and the elements, or a part of the error
	}{
		{story: cut + "Update(r1, add e1)\nUpdate(r1, add e2)", want: "2 and 2"},
		{story: "Update(r1, add e3)", want: "3 and 3"},
		{story: "Update(r1, remove e2)", want: "3 and 2"},
		{story: "Update(r1, add e99)", want: "unknown argument"},
		{story: "Update(r1, add e2)", given: map[string]int{"elements": 1}, want: "unknown argument"},
		{story: cut + "Update(r3, add e1)", want: "no side has r3"},
		{story: cut, given: map[string]int{"replicas": 3}, want: "no side has r3"},
		{story: "partition r1 | r3", want: "no side has r2"},
	} {
		fitted, err := play.Fit(&crdt.Protocol, asking.Question{Story: c.story}, c.given, "", crdt.Protocol.New)
		if got := fmt.Sprint(fitted["replicas"], " and ", fitted["elements"], err); !strings.Contains(got, c.want) {
			t.Errorf("%q: got %s; want %s", c.story, got, c.want)
		}
	}
}
