package figure

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	cuts "github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/show/display"
)

func TestBrokenLinksAreMarkedBelowTheirStep(t *testing.T) {
	cut, err := cuts.Read("a b | b -> c", []string{"a", "b", "c"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	v := &explorer.Behaviour{Trace: []explorer.Step{
		{}, {Node: "a", Sentence: "first"}, {Node: "b", Sentence: "second"}, {Node: "c", Sentence: "third"},
	}}
	d := newDiagram(newStory(v, Options{Network: []display.NetworkChange{{Step: 1, Partition: cut}}}))
	a, b, c := laneOf(d.lanes, "a"), laneOf(d.lanes, "b"), laneOf(d.lanes, "c")
	for k, want := range []brokenLink{{a, c, false}, {c, b, true}} {
		if got := d.rows[d.rowOf[1]+1+k].link; got == nil || *got != want {
			t.Errorf("row %d below the cut: got %v, want %v", k+1, got, want)
		}
	}
	arrowheads := 0
	for _, shape := range d.part(0, len(d.rows)).Shapes {
		if _, ok := shape.(Polygon); ok {
			arrowheads++
		}
	}
	if arrowheads != 1 {
		t.Errorf("got %d arrowheads, want one for the link that is broken in one direction", arrowheads)
	}
}
