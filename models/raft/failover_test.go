package raft

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func failing(nodes int, terms Term, log, down int, bug string) Config {
	return Config{
		Servers: spec.NewDomain[Server](nodes), MaxTerm: terms, MaxLog: log, MaxDown: down,
		Timers: SettlingTimers, Bug: bug,
	}
}

// A majority makes progress, a minority does not, and each bug of progress is found with one of three servers down.
func TestFailoverVerdicts(t *testing.T) {
	for _, row := range []struct {
		name string
		c    Config
		want explorer.Verdict
	}{
		{"one of three", failing(3, 1, 1, 1, ""), explorer.Holds},
		{"a late reply", withLate(failing(3, 1, 1, 1, "")), explorer.Holds},
		{"two of three", failing(3, 1, 0, 2, ""), explorer.Violated},
		{"one of two", failing(2, 1, 0, 1, ""), explorer.Violated},
		{KeepVote, failing(3, 1, 0, 1, KeepVote), explorer.Violated},
		{IgnoreTerm, failing(3, 1, 0, 1, IgnoreTerm), explorer.Violated},
		{SameTimeout, failing(3, 1, 0, 1, SameTimeout), explorer.Violated},
		{ResetAlways, failing(3, 1, 1, 1, ResetAlways), explorer.Violated},
	} {
		for _, property := range []string{"EventuallyLeader", "EventuallyCommitted"} {
			t.Run(row.name+"/"+property, func(t *testing.T) {
				opts := explorer.CheckOptions{Properties: []string{property}}
				r, err := explorer.Check(t.Context(), row.c.FailoverModel(), opts)
				if err != nil {
					t.Fatal(err)
				}
				if r.Verdict != row.want {
					t.Errorf("%s, want %s", r.Verdict, row.want)
				}
			})
		}
	}
}

func TestFailoverLaws(t *testing.T) {
	slowtest.Skip(t)
	restarting := failing(2, 2, 1, 1, "")
	restarting.MaxCrashes = 1
	for _, c := range []Config{withLate(failing(3, 1, 1, 2, "")), failing(3, 1, 0, 1, SameTimeout), restarting} {
		spectest.Check(t, c.FailoverModel())
	}
}

// moves returns the instances of the actions of the settled phase, by their labels.
func (f failoverForm) moves() map[string]func(*FailoverState) bool {
	all := map[string]func(*FailoverState) bool{"Lose": f.lose}
	for name, act := range map[string]func(*FailoverState, Server) bool{
		"Timeout": f.timerFires, "ClientRequest": f.clientAsks, "BecomeLeader": f.afterReplies(f.rules.becomeLeader),
		"AdvanceCommitIndex": f.afterReplies(f.rules.advanceCommitIndex),
	} {
		for i := range f.rules.Servers.All() {
			all[fmt.Sprintf("%s(%v)", name, i)] = func(s *FailoverState) bool { return act(s, i) }
		}
	}
	for i, j := range f.rules.Servers.Pairs() {
		all[fmt.Sprintf("AppendEntries(%v, %v)", i, j)] = func(s *FailoverState) bool { return f.replicate(s, i, j) }
		all[fmt.Sprintf("Receive(%v, %v)", i, j)] = func(s *FailoverState) bool { return f.deliver(s, i, j) }
	}
	return all
}

// sameFuture compares each exchange from exact with the same from ranked. The results must agree up to renaming.
func sameFuture(f failoverForm, free, renamed map[string]func(*FailoverState) bool, exact, ranked FailoverState) error {
	if f.allCommitted(&exact) != f.allCommitted(&ranked) ||
		f.rules.hasLeader(&exact.Server) != f.rules.hasLeader(&ranked.Server) {
		return fmt.Errorf("the properties distinguish %+v and %+v", exact, ranked)
	}
	for label, act := range free {
		a, b := exact, ranked
		enabled := act(&a)
		if enabled != renamed[label](&b) {
			return fmt.Errorf("%s is enabled in only one of %+v and %+v", label, exact, ranked)
		}
		if !enabled {
			continue
		}
		if !a.quiet() {
			if err := sameFuture(f, free, renamed, a, b); err != nil {
				return err
			}
		} else if f.rename(&a); a.Server != b.Server || !b.quiet() {
			return fmt.Errorf("%s leads to %+v, and with ranks to %+v", label, a, b)
		}
	}
	return nil
}

// TestFailoverRanks certifies that renaming the terms of a settled state changes nothing else about its future.
func TestFailoverRanks(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range []Config{failing(3, 1, 1, 2, ""), failing(3, 1, 0, 1, KeepVote), failing(2, 3, 2, 1, "")} {
		growing, roomy := c, c
		growing.unranked = true
		roomy.MaxTerm++ // so that a step beyond the limit on terms is renamed, too
		f, changed := failoverForm{rules: &roomy}, 0
		free, renamed := failoverForm{rules: &growing}.moves(), f.moves()
		m := growing.FailoverModel()
		m.Properties = []spec.Property[FailoverState]{spec.Invariant("SameFuture", func(s *FailoverState) error {
			if !s.settled() || !s.quiet() {
				return nil
			}
			image := *s
			if f.rename(&image); image.Server != s.Server {
				changed++
			}
			return sameFuture(f, free, renamed, *s, image)
		})}
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Holds || changed == 0 {
			t.Errorf("%+v: %s after renaming %d states: %v", c, r.Verdict, changed, r.Violation())
		}
	}
}

// fitted returns all constants of the form for liveness. Unlike Entry.Constants, it does not reject invalid values.
func fitted(typed map[string]int) catalog.Constants {
	values := map[string]int{"late": 0}
	maps.Copy(values, fit(typed))
	return catalog.Constants{Values: values}
}

func TestFit(t *testing.T) {
	const settling, restless = int(SettlingTimers), int(RestlessTimers)
	for _, row := range []struct {
		typed map[string]int
		want  [5]int // nodes, terms, log, timers, down
	}{
		{nil, [5]int{3, 2, 2, settling, 1}},
		{map[string]int{"terms": 3}, [5]int{3, 3, 2, settling, 1}},
		{map[string]int{"down": 2}, [5]int{3, 2, 2, settling, 2}},
		{map[string]int{"nodes": 2}, [5]int{2, 3, 2, settling, 0}},
		{map[string]int{"nodes": 5}, [5]int{5, 1, 1, settling, 2}},
		{map[string]int{"timers": restless}, [5]int{3, 2, 0, restless, 0}},
	} {
		v := fit(row.typed)
		if got := [5]int{v["nodes"], v["terms"], v["log"], v["timers"], v["down"]}; got != row.want {
			t.Errorf("%v: nodes, terms, log, timers and down are %v, want %v", row.typed, got, row.want)
		}
		if _, err := Protocol.New(fitted(row.typed)); err != nil {
			t.Errorf("%v: %v", row.typed, err)
		}
	}
}

func TestDownIsRejected(t *testing.T) {
	for want, typed := range map[string]map[string]int{
		"expected settling with --down":   {"down": 1, "timers": int(AnyTimers)},
		"expected less than nodes = 3":    {"down": 3},
		"expected at most 3 with --down":  {"down": 1, "log": 4},
		"expected at least 1 with --late": {"down": 0, "late": 1},
	} {
		_, err := Protocol.New(fitted(typed))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: error %v, want %q", typed, err, want)
		}
	}
}

// The model takes the textbook run, which ends with s1 stopped and the last entry committed on every other server.
func TestTextbookFailover(t *testing.T) {
	for _, typed := range []map[string]int{{}, {"terms": 1, "log": 1}, {"down": 2}, {"nodes": 4}, {"nodes": 5}} {
		t.Run(fmt.Sprint(typed), func(t *testing.T) {
			k := fitted(typed)
			m, err := config(k).FailoverModel().Untyped().Compile(machine.CompileOptions{})
			if err != nil {
				t.Fatal(err)
			}
			g := behaviour.NewGuide(m)
			path, _, err := g.Follow(textbookFailover(k), nil, nil)
			if err != nil {
				t.Fatal(err)
			}
			trace, err := g.Trace(path)
			if err != nil {
				t.Fatal(err)
			}
			rows := trace[len(trace)-1].Picture.Rows
			if diff := cmp.Diff(picture.Row{Name: "s1", Down: true}, rows[0]); diff != "" {
				t.Errorf("the stopped server (-want +got):\n%s", diff)
			}
			for _, row := range rows[1:] {
				uncommitted := slices.ContainsFunc(row.Cells, func(c picture.Cell) bool { return !c.Marked })
				if len(row.Cells) != 1+min(1, k.Int("log")) || uncommitted {
					t.Errorf("%s has the log %+v", row.Name, row.Cells)
				}
			}
			told := func(step explorer.Step) bool { return step.Sentence == "s1, a leader, stops for good" }
			if !slices.ContainsFunc(trace, told) {
				t.Error("no step says that the leader stops")
			}
		})
	}
}

func TestPremisesSayThatFailuresAreForGood(t *testing.T) {
	k, err := Protocol.Constants(map[string]int{"down": 1, "terms": 2, "log": 1, "timers": int(SettlingTimers)}, "")
	if err != nil {
		t.Fatal(err)
	}
	p := premises(k)
	if p.Failures != "at most 1 server fails for good" || !strings.Contains(p.Assumes[1], "further terms") {
		t.Errorf("got %q and %q", p.Failures, p.Assumes)
	}
}
