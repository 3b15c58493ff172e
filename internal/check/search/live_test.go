package search

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/polling"
)

// stated lists the constants that are not zero.
func stated(e *catalog.Entry, c catalog.Constants) string {
	var words []string
	for _, p := range e.Params {
		switch v := c.Int(p.Name); {
		case v > 0 && p.Switch:
			words = append(words, p.Name)
		case v > 0:
			words = append(words, fmt.Sprint(p.Name, " ", v))
		}
	}
	return strings.Join(words, " ")
}

func TestSafetyAndThenProgress(t *testing.T) {
	for _, c := range []struct {
		typed values
		bug   string
		want  string
	}{
		{nil, "", "holds at nodes 3, live at nodes 3 timed down 1"},
		{values{"nodes": 5}, "", "holds at nodes 5, live at nodes 5 timed down 2"},
		{values{"down": 0}, "", "holds at nodes 3, live at nodes 3 timed"},
		{values{"timed": 0}, "", "holds at nodes 3, live at nodes 3 timed down 1"},
		{values{"down": 1}, "", "holds at nodes 3, live at nodes 3 timed down 1"},
		{values{"timed": 1}, "", "holds at nodes 3 timed"}, // it has the property, so one search does
		{values{"retries": 1}, "", "holds at nodes 3 retries 1, live at nodes 3 timed down 1"},
		{values{"down": 2}, "", "violated Finishes at nodes 3 timed down 2"},
		{nil, "unanimous", "violated Finishes at nodes 3 timed down 1"},
		{nil, "mute", "violated Finishes at nodes 3 timed down 1"}, // and not the witness, which has no run
		{nil, "twice", "violated OneEach at nodes 3"},
		{values{"down": 1}, "twice", "violated OneEach at nodes 3"},
	} {
		e := polling.Entry()
		got := planned(e, decidePoll(t, e, c.bug, withLiveness(c.typed)))
		expectText(t, fmt.Sprint(c.typed, c.bug), got, c.want)
	}
}

// Safety has 4 states, and progress has 7.
func TestUnfinishedProgressIsIncomplete(t *testing.T) {
	e := polling.Entry()
	at, err := e.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: 5}, Liveness: true}
	r, err := Decide(t.Context(), e, at, Request{Options: opts, Liveness: true})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != explorer.Incomplete || r.Constants.Int("down") != 1 {
		t.Errorf("the verdict is %s at %v; want incomplete with one node down", r.Verdict, r.Constants.Values)
	}
}
