package question_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

func after(story, goal string) asking.Question {
	return asking.Question{Story: story, Reach: []string{goal}, Method: asking.Latest}
}

func TestACrashedServerStaysDown(t *testing.T) {
	at := sizes{"terms": 1, "log": 0, "crashes": 2}
	for _, c := range []struct {
		story, goal string
		want        bool
	}{
		{"s1 crashes", "server[s3].role = leader", true},
		{"s1 crashes", "server[s1].role = candidate", false},
		{"s1 crashes\ns2 crashes", "server[s3].role = leader", false},
		{"s1 crashes\ns2 crashes\ns2 restarts", "server[s3].role = leader", true},
	} {
		expectReach(t, &raft.Protocol, at, after(c.story, c.goal), c.want)
	}
}

// An answer that involves a crash names the switch, unless that is on.
func TestRecoveryOfTextbooks(t *testing.T) {
	const (
		voted   = "RMPrepare(r1)\nRMPrepare(r2)\nr1 r2 -> TM\n"
		decided = voted + "TMCommit\nTMCrash"
		early   = "RMCrash(r1)\nRMRestart(r1)"
		aborts  = "rmState[r1] = aborted"
		commits = "rmState[r1] = committed"
	)
	for _, c := range []struct {
		q           asking.Question
		fixed       sizes
		want        string
		namesSwitch bool
	}{
		{after(decided, aborts), sizes{"recovery": 1}, "yes, with 2 participants, in this model", true},
		{after(decided, aborts), sizes{"log-recovery": 1}, "no run was found", false},
		{after(early, commits), sizes{"log-recovery": 0}, "yes, with 2 participants, in this model", true},
		{after(early, commits), nil, "no run was found", false},
		{after(early, commits), sizes{"log-recovery": 1}, "no run was found", false},
		{after(voted+"TM crashes", aborts), nil, "no run was found", false},
		{after(voted+"TM crashes", aborts), sizes{"log-recovery": 0}, "no run was found", true},
		{after(voted+"TM crashes\nTM restarts", aborts), nil, "yes, with 2 participants, after", false},
		{after(voted, aborts), nil, "yes, with 2 participants, after", false},
		{reach("crashes = 1"), sizes{"participant-crashes": 1}, "yes, in this model", true},
	} {
		fixed := sizes{"rms": 2}
		for name, v := range c.fixed {
			fixed[name] = v
		}
		run := settled(t, &twopc.Protocol, fixed, c.q, explorer.CheckOptions{})
		isAdvice := func(text string) bool { return strings.Contains(text, "use --log-recovery") }
		got, named := display.ScopedAnswer(run), slices.ContainsFunc(display.Simplified(run), isAdvice)
		if !strings.HasPrefix(got, c.want) || named != c.namesSwitch {
			t.Errorf("%+v at %v: got %q, and the switch is named: %t", c.q, c.fixed, got, named)
		}
	}
}

func TestOnlyAHealingLetsAMessageArriveLater(t *testing.T) {
	const cut = "s1 times out\npartition s1 | s2 s3\n"
	for story, want := range map[string]bool{cut: false, cut + "heal": true} {
		q := after(story, "server[s2].role = leader")
		note := display.QuestionOf(settled(t, &raft.Protocol, sizes{"log": 0}, q, explorer.CheckOptions{})).Note()
		if strings.Contains(note, "after a healing") != want {
			t.Errorf("%q: %s", story, note)
		}
	}
}

// The story has chosen the number of nodes, so even the shortest title names it.
func TestEveryTitleNamesTheSize(t *testing.T) {
	const voted = "r1 votes yes\nr2 votes yes\nTM crashes"
	for _, q := range []asking.Question{
		{Story: voted, Method: asking.Latest}, after(voted, "tmDown"), after(voted, "tmState = committed"),
	} {
		run := settled(t, &twopc.Protocol, sizes{}, q, explorer.CheckOptions{})
		for _, title := range append(display.ShorterAnswers(run), display.ScopedAnswer(run)) {
			if !strings.Contains(title, "with 2 participants") {
				t.Errorf("%q: got %q", q.Reach, title)
			}
		}
	}
}

func TestAnswersAfterACrashNameTheirCondition(t *testing.T) {
	const (
		voted   = "r1 votes yes\nr2 votes yes\nr1 r2 -> TM\n"
		decided = voted + "TM commits\nTM -> r2\nTM crashes\nr2 crashes\n"
		late    = "if a message that TM sent before its crash still arrives"
	)
	for _, c := range []struct{ story, goal, begins, ends string }{
		{voted + "TM crashes", "rmState[r1] = aborted", "no run", "while TM stays down"},
		{voted + "TM crashes\nTM restarts", "rmState[r1] = aborted", "yes", "after the story"},
		{"r1 votes yes\nr1 -> TM\nr2 crashes", "rmState[r1] = committed", "no run", "while r2 stays down"},
		{decided, "rmState[r1] = committed", "yes", late},
		{decided + "LoseDecision", "rmState[r1] = committed", "no run", "while TM and r2 stay down"},
		{voted + "r2 crashes", "rmState[r1] = committed", "yes", "after the story"}, // the vote of r2 has arrived
	} {
		got := display.ScopedAnswer(settled(t, &twopc.Protocol, sizes{}, after(c.story, c.goal), explorer.CheckOptions{}))
		if !strings.HasPrefix(got, c.begins) || !strings.HasSuffix(got, c.ends) {
			t.Errorf("%q, %s: got %q", c.story, c.goal, got)
		}
	}
}

// A stored question is answered by its own method, in which a crashed coordinator could restart after the story.
func TestAnEarlierMethodLetsACrashedNodeRestart(t *testing.T) {
	q := after("RMPrepare(r1)\nRMPrepare(r2)\nTM crashes", "rmState[r1] = aborted")
	at := sizes{"rms": 2, "log-recovery": 1}
	expectReach(t, &twopc.Protocol, at, q, false)
	q.Method = asking.Faithful
	expectReach(t, &twopc.Protocol, at, q, true)
}

// Raft has 16 terms, but only 8 with crashes. After its restart, s1 needs another term to win.
func TestNoClaimAboutAllRunsWithoutRoomForATerm(t *testing.T) {
	const (
		leads     = "server[s1].role = leader"
		undecided = "undecided, since no further term fits in the model"
	)
	steps := func(terms int) []string { return append(slices.Repeat([]string{"Timeout(s1)"}, terms), "Restart(s1)") }
	story := func(terms int) string { return strings.Join(steps(terms), "\n") }
	for _, c := range []struct {
		q    asking.Question
		want string
	}{
		{after(story(8), leads), undecided},
		{asking.Question{Story: story(8), Invariants: []string{"server[s1].role # leader"}}, undecided},
		{asking.Question{After: steps(8), Reach: []string{leads}}, undecided},
		{after(story(8), "server[s1].role = follower"), "yes"},
		{after(story(7), leads), "yes"},
	} {
		c.q.Never = []string{"Timeout(s2)"}
		fixed := sizes{"nodes": 2, "crashes": 1, "log": 0}
		if c.q.Story == "" {
			fixed["terms"] = 8
		}
		run := settled(t, &raft.Protocol, fixed, c.q, explorer.CheckOptions{})
		got, isIncomplete := display.ScopedAnswer(run), run.Result.Verdict == explorer.Incomplete
		if !strings.HasPrefix(got, c.want) || isIncomplete != (c.want == undecided) {
			t.Errorf("%+v: got %v, %s", c.q, run.Result.Verdict, got)
		}
	}
}
