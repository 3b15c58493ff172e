package partition

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/spec"
)

func TestRead(t *testing.T) {
	const usual = "{s1, s2} | {s3}"
	for text, want := range map[string]string{
		usual: usual, "s1 s2|others": usual, "S1,S2 / S3": usual, "{s1, s2} and {s3}": usual, "[s1 s2] [s3]": usual,
		"s1 and s2 from the rest": usual, "s1..s2 | s3": usual, "s1\u00a0s2 │ s3": usual,
		"s2..s1 | s3": `no node ".."`, "s1 ... | others": `no node "..."`,
		"s1 | s2 | s3 proposer 0": "{s1} | {s2} | {s3, leader of 0}",
		"s1 s2":                   "expected two", "s1 s2 s3 |": "expected two", "s1 | s2": "no side has s3",
		"s1 s1 | others": "s1 is named twice", "others | others": "no link is broken",
		"s9 | others": `no node "s9"`, "s1 s2 s3 | others": "no node is left",
	} {
		p, err := Read(text, []string{"s1", "s2", "s3"}, []string{"leader of 0"})
		if err == nil && p.String() != want || err != nil && !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, %v; want %s", text, p, err, want)
		}
	}
}

func TestChanges(t *testing.T) {
	const story = "Partition tolerance\n1. Partition: a | b # why\na -> b\nThe partition heals.\n# heal\npartition a b"
	changes := Changes(asking.Question{Story: story, Partition: "b | a"})
	if !slices.Equal(changes, []Change{{Line: 2, Text: "a | b"}, {Line: 4}, {Text: "b | a"}}) {
		t.Errorf("got the changes %v", changes)
	}
}

func TestIsChange(t *testing.T) {
	for line, want := range map[string]bool{
		"partition s1 / s2": true, "partition A vs B C": true, "split client | server": true, "Network heals.": true,
		"the network splits into {A} | {B, C}": true, "partition С1 from С2": true,
		"Partition A": false, "Network partition: a stale leader": false, "Partition: a leader from the minority": false,
		"Partition tolerance vs consistency": false, "Split vote": false, "heal С1": false, "Partition healed?": false,
	} {
		if IsChange(line) != want {
			t.Errorf("%q: got %v", line, !want)
		}
	}
}

func TestCheckSides(t *testing.T) {
	notation := rowtext.Notation{Holds: rowtext.HasArrow, Begins: func(string) bool { return false }, Directs: IsChange}
	for title, rejected := range map[string]bool{
		"cut n1 | n2": true, "partition n1 n2": true, "partition n4": true, "Sides {n1} and {n2}": true,
		"Partition A": false, "Partition of n1": false, "Exercise 3 | Raft": false, "# n1 | n2": false,
		"Nodes {n1, n2}": false,
	} {
		sheet, err := rowtext.Read(title+"\nn1 -> n2", notation)
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckSides(sheet, []string{"n1", "n2", "A"}); (err != nil) != rejected {
			t.Errorf("%q: got %v", title, err)
		}
	}
}

func TestRoamingNodeKeepsItsFirstSide(t *testing.T) {
	p, err := Read("a | b", []string{"a", "b"}, []string{"x"})
	toA, toB := spec.Envelope{From: "x", To: "a"}, spec.Envelope{From: "x", To: "b"}
	if err != nil || p.Blocks(toA) || p.Blocks(toB) {
		t.Fatalf("x has a side in %+v, %v", p, err)
	}
	p.Pin("x", "a")
	p.Pin("x", "b")
	if p.Blocks(toA) || !p.Blocks(toB) {
		t.Errorf("x is on side %d; want 1", p.Side("x"))
	}
}

func TestCheck(t *testing.T) {
	sheet := &rowtext.Sheet{Lines: []rowtext.Line{{Number: 2}}}
	cut, heal := Change{Line: 1, Text: "a | b"}, Change{Line: 3}
	if Check([]Change{cut, heal}, sheet) != nil || Check([]Change{cut, heal, heal}, sheet) == nil {
		t.Error("a partition must heal at most once")
	}
	sheet.Remarks = []rowtext.Line{{Number: 4, Whole: "then b rejoins"}}
	if Check([]Change{cut}, sheet) == nil {
		t.Error("a healing in prose is ignored")
	}
}

func TestNetworkOf(t *testing.T) {
	links := &catalog.Links{Nodes: func(catalog.Constants) []string { return []string{"a"} }, Tallies: []string{"Count"}}
	for _, c := range []struct {
		links                  *catalog.Links
		action, constant, want string
	}{
		{links, "Get", "", "<nil>"},
		{nil, "Get", "", "no partition"},
		{links, "Count", "", "no partition"},
		{links, "Lose", "", "no partition"},
		{links, "Get", "down", "--down cannot"},
		{links, "Get", "timed", "--timed cannot"},
	} {
		e := &catalog.Entry{Questions: &catalog.Questions{Links: c.links}}
		e.Liveness = &catalog.Liveness{Down: "down", Form: []string{"timed"}}
		m := &machine.Model{Environment: machine.Environment{"Lose": spec.Loss}}
		m.Actions = []*steps.Action{{Name: c.action, Received: func() {}}}
		_, err := NetworkOf(e, catalog.Constants{Values: map[string]int{c.constant: 1}}, m)
		if !strings.HasPrefix(fmt.Sprint(err), c.want) {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

type node struct{ spec.Index }

func TestMessagesBesideTheNetworkNeedLinks(t *testing.T) {
	net := &steps.Network{Name: reflect.TypeFor[node]()}
	m := &machine.Model{Network: net, Domains: []codec.Domain{{Type: net.Name, Size: 2}}}
	m.Actions = []*steps.Action{{Name: "Handle", Receives: net}}
	if n, err := NetworkOf(&catalog.Entry{}, catalog.Constants{}, m); err != nil || len(n.Nodes) != 2 {
		t.Fatalf("got %+v, %v", n, err)
	}
	m.Actions = append(m.Actions, &steps.Action{Name: "Get", Received: func() {}})
	if _, err := NetworkOf(&catalog.Entry{}, catalog.Constants{}, m); err == nil {
		t.Error("the senders of Get are unknown, but a partition is allowed")
	}
}
