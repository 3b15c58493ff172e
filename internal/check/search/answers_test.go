package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

// summedUp gives the verdict, the kinds of reservation and the three answers of a result.
func summedUp(r *Result) string {
	text := violatedAt(r)
	for _, x := range r.Reservations {
		text += ", " + string(x.Kind)
	}
	if a := r.Answers; a != nil {
		text += fmt.Sprintf("; %s %s %s", a.Safety.Outcome, a.Progress.Outcome, a.Proof.Outcome)
	}
	return text
}

func TestAnEditGetsThreeAnswers(t *testing.T) {
	anyVote := func(s *motion.State, _ int8) bool { return s.For > 0 }
	// The votes 2:1 are stuck after three steps. With 1:2 the motion passes and is rejected, which takes five.
	oddly := func(s *motion.State, _ int8) bool { return s.For == 3 || s.For == 1 && s.Against == 2 }
	oneOutcome := Request{Options: explorer.CheckOptions{Properties: []string{"OneOutcome"}}}
	for name, test := range map[string]struct {
		edit motion.Edit
		req  Request
		want string
	}{
		"harmless": {motion.Edit{Passes: motion.Acclaims, Lemma: true}, Request{}, "holds; yes yes undecided"},
		"a false lemma": {
			motion.Edit{Passes: motion.Forgets, Lemma: true}, Request{}, "holds, proof_needs_repair; yes yes no",
		},
		"a false lemma before harm": {
			motion.Edit{Passes: anyVote, Lemma: true}, Request{}, "OneOutcome at 3; no undecided no",
		},
		"a false lemma, and harm elsewhere": {
			motion.Edit{Passes: motion.Shreds, Lemma: true}, Request{}, "OneOutcome at 4, other_size; no undecided no",
		},
		"a lemma that was asked for": {
			motion.Edit{Passes: motion.Forgets, Lemma: true},
			Request{Options: explorer.CheckOptions{Properties: []string{"Backed"}}}, "Backed at 3",
		},
		"a property of the plain check": {
			motion.Edit{Passes: motion.Forgets, Laws: true}, Request{}, "incomplete, property_needs_update; yes yes no",
		},
		"blocks": {motion.Edit{Passes: motion.Unanimous}, Request{}, "Decides at 3, edit_blocks; yes no undecided"},
		"a deadlock": {
			motion.Edit{Passes: motion.Unanimous, Deadlocks: true}, Request{}, " at 3; yes no undecided",
		},
		"a deadlock before harm": {
			motion.Edit{Passes: oddly, Deadlocks: true}, Request{}, "OneOutcome at 3; no undecided no",
		},
		"a deadlock before the selected property": {
			motion.Edit{Passes: oddly, Deadlocks: true}, oneOutcome, "OneOutcome at 3",
		},
	} {
		test.req.Blocking = true
		expectText(t, name, summedUp(decideEdit(t, motion.Copy(test.edit), test.req)), test.want)
	}
}

// The options of a result must repeat it, since a report is verified in that way.
func TestAResultPastALesserFailureCanBeRepeated(t *testing.T) {
	oddly := func(s *motion.State, _ int8) bool { return s.For == 3 || s.For == 1 && s.Against == 2 }
	for name, edit := range map[string]motion.Edit{
		"lemma": {Passes: motion.Forgets, Lemma: true}, "deadlock": {Passes: oddly, Deadlocks: true},
		"supporting": {Passes: motion.Forgets, Laws: true},
	} {
		e := motion.Copy(edit)
		r := decideEdit(t, e, Request{}).AsSearched()
		again, err := Once(t.Context(), e, r.Constants, r.Options)
		if err != nil {
			t.Fatal(err)
		}
		expectText(t, name, violatedAt(&Result{Result: again, Constants: r.Constants}), violatedAt(r))
		if r.Cleared != nil || name != "deadlock" && Selects(r.Options, r.Result) {
			t.Errorf("%s: the check counts as complete, or its properties as the user's: %+v", name, r)
		}
	}
}

// The edit counts past the goal, and only a bound ends its run. Such a run is not fair, so it decides nothing.
func TestUndecidedProgressIsAReservation(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, _ int) {
		count := spec.Do("Count", func(s *counter) bool {
			if s.N++; edited {
				s.N++
			}
			return true
		})
		m.Actions = []spec.Action[counter]{count.Bound("n < 5", func(s *counter) bool { return s.N < 5 })}
		m.Properties = append(m.Properties, spec.Eventually("One", func(s *counter) bool { return s.N == 1 }))
		m.Fairness = []spec.Fairness{spec.WF("Count")}
	})
	expectText(t, "answers", summedUp(decideEdit(t, e, Request{Blocking: true})),
		"incomplete, progress_undecided; yes undecided undecided")
}

// The edit skips 1, so the claim that 1 leads to 2 is true but says nothing.
func TestVacuousProgressIsUndecided(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, _ int) {
		m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
			if s.N >= 2 {
				return false
			}
			if s.N++; edited {
				s.N = 2
			}
			return true
		})}
		is := func(n int) spec.Formula[counter] {
			return spec.Pred(fmt.Sprint(n), func(s *counter) bool { return int(s.N) == n })
		}
		m.Properties = append(m.Properties, spec.Temporal("Ends", spec.LeadsTo(is(1), is(2))))
		m.Fairness = []spec.Fairness{spec.WF("Count")}
	})
	for want, req := range map[string]Request{
		"incomplete, progress_undecided": {Blocking: true},
		"incomplete, vacuous_progress":   {Options: explorer.CheckOptions{Liveness: true}},
	} {
		expectText(t, want, summedUp(decideEdit(t, e, req)), want+"; yes undecided undecided")
	}
}

// No motion passes among four members, and among three one passes although it is rejected.
func TestASmallerClusterIsSearchedAfterBlocking(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool { return n == 3 && s.For > 0 }})
	e.Params[0].Default, e.Original.Params[0].Default = 4, 4
	var searches []string
	ctx := WithJournal(t.Context(), func(line string) { searches = append(searches, line) })
	r, err := Decide(ctx, e, variant.Defaults(e), Request{Blocking: true})
	if err != nil {
		t.Fatal(err)
	}
	expectText(t, "answers", summedUp(r), "OneOutcome at 3, other_size; no undecided no")
	// A sample happens to suggest this size too, which it need not do for a larger model.
	if last := searches[len(searches)-1]; !strings.HasPrefix(last, string(forSmaller)) {
		t.Errorf("the violation was found by %q", last)
	}
}

// The added action gets a result that the original gets too. It took part in the search, so progress is decided.
func TestAnActionWithTheSameResultsHasItsProgressDecided(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, _ int) {
		count := func(s *counter) bool {
			if s.N >= 2 {
				return false
			}
			s.N++
			return true
		}
		m.Actions = []spec.Action[counter]{spec.Do("Count", count)}
		if edited {
			m.Actions = append(m.Actions, spec.Do("CountToo", count))
		}
		m.Properties = append(m.Properties, spec.Eventually("Two", func(s *counter) bool { return s.N == 2 }))
		m.Fairness = []spec.Fairness{spec.WF("Count")}
	})
	expectText(t, "answers", summedUp(decideEdit(t, e, Request{Blocking: true})), "holds; yes yes undecided")
}

// withActions returns an edited copy of a counter. The function gives actions to it and to its original.
func withActions(change func(m *spec.Model[counter], edited bool, bound int)) *catalog.Entry {
	construct := func(edited bool) variant.Constructor {
		return func(c catalog.Constants) (spec.Checkable, error) {
			m := spec.Model[counter]{Name: "counter", Init: spec.Only(counter{}), AllowDeadlock: true}
			m.Properties = []spec.Property[counter]{spec.Invariant("Sane", func(s *counter) error {
				if s.Broken {
					return fmt.Errorf("broken at %d", s.N)
				}
				return nil
			})}
			change(&m, edited, c.Int("bound"))
			return m, nil
		}
	}
	e := motion.Copy(motion.Edit{})
	e.Params = []catalog.Param{{Name: "bound", Min: 1, Max: 4, Default: 1, Bound: true}}
	e.Original.Params, e.Original.Work = e.Params, nil
	e.New, e.Original.New = construct(true), construct(false)
	return e
}

type counter struct {
	N      int16
	Broken bool
}

func TestADisabledActionIsAReservation(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, _ int) {
		step := func(enabled bool, n int16) func(*counter) bool {
			return func(s *counter) bool {
				if enabled {
					s.N = n
				}
				return enabled
			}
		}
		m.Actions = []spec.Action[counter]{
			spec.Do("Kept", step(true, 1)), spec.Do("Dropped", step(!edited, 2)), spec.Do("Unused", step(false, 3)),
		}
	})
	// Unlike a real copy, this model is also audited as a user's own.
	isOfAudit := func(r explorer.Reservation) bool { return r.Kind == reservation.UnusedAction }
	got := slices.DeleteFunc(decideEdit(t, e, Request{}).Reservations, isOfAudit)
	expectText(t, "reservations", fmt.Sprint(got.Texts()), "[the edit disables every step of Dropped]")
}

// The edit takes effect only after 5,000 steps, which no sample reaches, and only with a larger bound.
func TestAnUnseenEditIsSearchedWithRaisedBounds(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, bound int) {
		m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
			if int(s.N) == 3000*bound {
				return false
			}
			s.N++
			s.Broken = edited && s.N == 5000
			return true
		})}
	})
	r, err := Decide(t.Context(), e, variant.Defaults(e), Request{})
	if err != nil || r.Violation() == nil {
		t.Fatalf("got %+v, %v; want a violation", r, err)
	}
	expectText(t, "headline", fmt.Sprint(r.Reservations.Texts()),
		"[mcheck chose --bound 2 to find this, since the default size holds]")
	expectText(t, "a typed bound", fmt.Sprint(decideEdit(t, e, Request{Fixed: values{"bound": 1}}).Reservations.Texts()),
		"[mcheck chose --bound 2 to find this, since your size (--bound 1) holds]")
}

// Each edit changes a step only with one number of nodes, which is smaller than the default one.
func TestAnEditIsSeenAtAnySearchedSize(t *testing.T) {
	for effective, want := range map[int]string{2: "holds", 1: "incomplete, edit_without_effect"} {
		nodes := catalog.Param{Name: "nodes", Min: 1, Max: 3, Default: 3}
		e := withChoice(nodes, nil, func(m *spec.Model[counter], edited bool, nodes int) {
			m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
				if s.N = 1; edited && nodes == effective {
					s.N = 2
				}
				return true
			})}
		})
		e.Original.Bugs = []catalog.Bug{{Name: "alone", Violates: "Sane", Exposed: values{"nodes": 1}}}
		variant.Of(e).FS = editedSources{variant.Of(e).FS, []string{"Count"}}
		r := decideEdit(t, e, Request{})
		got, _, _ := strings.Cut(summedUp(r), ";")
		expectText(t, effective, got, want)
		if strings.Contains(fmt.Sprint(r.Reservations), "Refactored") {
			t.Errorf("with %d nodes, the edit changes a step, but the advice is %v", effective, r.Reservations)
		}
	}
}

// The edit changes a step only with two nodes, and progress is searched only with more.
func TestAnEditThatOnlySafetyHasReachedLeavesProgressUndecided(t *testing.T) {
	nodes := catalog.Param{Name: "nodes", Min: 1, Max: 3, Default: 3}
	e := withChoice(nodes, nil, func(m *spec.Model[counter], edited bool, nodes int) {
		m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
			if s.N = 1; edited && nodes == 2 {
				s.N = 2
			}
			return true
		})}
		m.Properties = append(m.Properties, spec.Eventually("One", func(s *counter) bool { return s.N == 1 }))
		m.Fairness = []spec.Fairness{spec.WF("Count")}
	})
	expectText(t, "answers", summedUp(decideEdit(t, e, Request{Blocking: true})),
		"incomplete, progress_undecided; yes undecided undecided")
}

func TestNoFurtherSearchIsRepeated(t *testing.T) {
	var lines []string
	ctx := WithJournal(t.Context(), func(line string) {
		if why, search, _ := strings.Cut(line, ": "); why != "for the command" {
			lines = append(lines, search)
		}
	})
	e := motion.Copy(motion.Edit{Passes: motion.Acclaims})
	req := Request{inquiry: &inquiry{}}
	five := variant.Defaults(e).With("nodes", 5)
	for _, a := range []attempt{
		{why: forCluster, at: five, states: 3}, {why: forCluster, at: five, states: 2}, // the limit is too low
		{why: forCluster, at: five, states: 1000},
		{why: forCluster, at: five, states: 2000, properties: []string{"OneOutcome"}},
	} {
		if _, err := req.try(ctx, e, a); err != nil {
			t.Fatal(err)
		}
	}
	stopped := func(line string) bool { return strings.HasSuffix(line, "at most 3 states -> incomplete") }
	if len(lines) != 2 || slices.IndexFunc(lines, stopped) != 0 {
		t.Errorf("got the searches %q; want one that is stopped and one that holds", lines)
	}
}
