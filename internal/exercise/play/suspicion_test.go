package play_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/models/threepc"
)

func TestWrongTimeoutsFitTheStory(t *testing.T) {
	const (
		one      = bothVote + "TM precommits\nr1 precommits\n"
		diverge  = "r2 times out\nr2 aborts\nr1 commits"
		cut      = "partition TM r1 | r2\n"
		constant = "false-suspicions"
	)
	e := &threepc.Protocol
	for _, c := range []struct {
		story string
		given int    // or -1
		want  string // the constant and the reason why the story cannot happen, or an error
	}{
		// r2 suspects both others, and one of those suspects r2.
		{one + diverge, -1, "3 ."},
		{one + cut + diverge, -1, "3 ."},
		{"r3 votes yes\n" + one + "partition TM r1 | r2 r3\n" + diverge, -1, "4 ."},
		{one + "r2 takes over", -1, "1 ."},
		{one + "Suspect(r2, TM)\nSuspect(r2, r1)\nr2 aborts", -1, "2 ."},
		{one + "r2 times out", -1, "0 ."},
		{bothVote + cut + "TM precommits\nr1 commits", -1, "1 ."},
		{one + "r2 aborts", -1, "0 line 5"},
		{one + "r2 aborts", 2, "2 ."},
		{one + diverge, 0, "0 line 6"},
		{one + diverge, 1, "mcheck plays this story with 3 wrong timeouts, but --false-suspicions is 1"},
		{bothCounted + "r2 takes over", -1, `line 4: this needs a wrong timeout; add the line "Suspect(r2, TM)"`},
		{"r1 votes yes\nr2 votes no\nr1 times out\nr1 commits", -1, "0 line 4"},
		// A vote can have arrived before the partition, but cannot cross it.
		{bothVote + cut + "TM precommits", -1, "0 ."},
		{cut + bothVote + "TM precommits", -1, "0 line 4"},
	} {
		q, given := asking.Question{Story: c.story, Method: asking.Latest}, map[string]int{}
		if c.given >= 0 {
			given[constant] = c.given
		}
		fitted, err := play.Fit(e, q, given, "", builder(e))
		got := fmt.Sprint(err)
		if err == nil {
			at := must(e.Constants(fitted, ""))
			got = fmt.Sprintf("%d %s.", fitted[constant], must(play.Replay(e, at, must(e.New(at)), q)).Outcome.Impossible)
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%q, given %d:\n got %s\nwant %s", c.story, c.given, got, c.want)
		}
	}
}
