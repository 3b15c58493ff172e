package partition

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/asking"
)

func TestBrokenLinks(t *testing.T) {
	const oneLink, deaf = "the link between s1 and s3 is broken", "s1 receives nothing from s2 or s3"
	for text, want := range map[string]string{
		"s1 s2 | s2 s3": oneLink, "{s1, s2} {S2, s3}": oneLink, "s1 <-> s2 | s2 <-> s3": oneLink,
		"s1 others | s3 others": oneLink, "s1..s2 | s2..s3": oneLink,
		"s1 -> others": deaf, "s1->s2 s3": deaf, "s1 → s2, s3": deaf,
		"others -> s1":                 "s2 and s3 receive nothing from s1",
		"s1 -> s2 -> s3":               "s1 has no link to s3; s1 receives nothing from s2; s2 receives nothing from s3",
		"s1 s2 | s2 s3 | s1 -> s3":     "s1 receives nothing from s3",
		"s1 | s2 s3 | s1":              "s1 has no link to s2 or s3",
		"s1 -> s2":                     "no side has s3",
		"s1 -> s9 | others":            `no node "s9"`,
		"s1 -> | s2 s3":                "expected a node on each side",
		"s1 <- others":                 "expected arrows from the sender",
		"s1 s2 | s2 s3 | s1 s3":        "no link is broken",
		"s1 s2 | s2 s3 | s3 -> others": "no node is left",
	} {
		p, err := Read(text, []string{"s1", "s2", "s3"}, nil)
		if err != nil && !strings.HasPrefix(err.Error(), want) || err == nil && p.BrokenInWords() != want {
			t.Errorf("%q: got %v, %v; want %s", text, p, err, want)
		}
		if !MayBePartial(text) {
			t.Errorf("%q is not recognized without the nodes", text)
		}
	}
	if MayBePartial("s1 s2 | others") {
		t.Error("two sides are taken for a partial partition")
	}
}

func TestAnArrowBlocksOneDirection(t *testing.T) {
	p, err := Read("a -> b", []string{"a", "b"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	p = p.Renamed(strings.ToUpper)
	if p.Whole() || p.Separates("A", "B") || !p.Separates("B", "A") || p.Separates("B", "B") {
		t.Errorf("%v must block only the messages from B to A", p)
	}
	if (&Network{tallies: true}).Admits(p) == nil || new(Network).Admits(p) != nil {
		t.Error("only a model with tallies must reject a one-way link")
	}
}

func TestAStoryCanBreakOneDirection(t *testing.T) {
	const story = "Partition: what leader -> follower means\npartition s1 -> others\ns1 -> s2"
	if changes := Changes(asking.Question{Story: story}); len(changes) != 1 || changes[0].Text != "s1 -> others" {
		t.Errorf("got the changes %v", changes)
	}
}

func TestTheFlagHasOneReading(t *testing.T) {
	servers := []string{"s1", "s2", "s3", "s4"}
	const star = "s1 -> s2 | s1 -> s3 | s2 -> s1 | s3 -> s1 | s4"
	for _, c := range []struct {
		nodes      []string
		text, want string
	}{
		{
			servers, "s1 -> s2 s3 | s2 -> s1 | s3 -> s1 | s4", "it is ambiguous whether s2 and s3 also hear each other; " +
				"if not, write '" + star + "'; if so, write '" + star + " | s2 s3'",
		},
		{servers, "s1 -> others | others -> s1 | s4", "it is ambiguous whether s2 and s3"},
		{servers, "s1 s2 -> s3 | s3 -> s1 | s4", "it is ambiguous whether s1 and s2"},
		{servers, star, "s2 has no link to s3 or s4"},
		{servers, "s1 -> s2 s3 | s2 s3 | s4", "s1 receives nothing from s2 or s3"},
		{servers, "s1 -> others", "s1 receives nothing from s2, s3 or s4"},

		{servers[:3], "A B | B C", "the link between s1 and s3 is broken (A is s1, B is s2 and C is s3)"},
		{servers, "A..C | D", "{s1, s2, s3} | {s4}"},
		{servers, "n3 | others", "{s3} | {s1, s2, s4}  (n3 is s3)"},
		{servers[:3], "S0 S1 | S2", "{s1, s2} | {s3}"},
		{servers[:2], "Bob | Alice", "{s2} | {s1}"},
		{[]string{"TM", "r1", "r2"}, "TM P | Q", "{TM, r1} | {r2}"},
		{[]string{"TM", "r1", "r2"}, "C | others", `no node "C"`},
		{servers, "A B | C D E", `no node "E"`},
		{servers, "s1 A | others", `no node "A"`},
		{servers, "leader | others", `no node "leader"`},
	} {
		p, err := Flag(asking.Question{Partition: c.text, Method: asking.Latest}).Read(c.nodes, nil)
		got := fmt.Sprint(err)
		if err == nil && p.Partial() {
			got = fmt.Sprintf("%s (%s)", p.BrokenInWords(), p.Legend)
		} else if err == nil {
			got = fmt.Sprintf("%s  (%s)", p, p.Legend)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q:\n got %s\nwant %s", c.text, got, c.want)
		}
	}
	// Given logs have their own order of names.
	q := asking.Question{Partition: "A | others", Situation: "B: 1; A: 2", Method: asking.Latest}
	if _, err := Flag(q).Read(servers, nil); err == nil {
		t.Error("the flag has named the nodes beside a situation")
	}
}
