package search

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// journal is the state of a node that appends entries, and may restart.
type journal struct {
	Disk     int16 // only multiplies the states
	Entries  int32
	Restarts int8
	Tidy     bool
	Broken   bool
}

// editedSources are the files of a copy in which the named actions have an edited function of the same name.
type editedSources struct {
	fs.FS
	actions []string
}

func (s editedSources) EditedRules(*machine.Model) (rules []variant.Rule) {
	for _, name := range s.actions {
		rules = append(rules, variant.Rule{Key: name, Name: strings.ToLower(name), Actions: []string{name}})
	}
	return rules
}

// recovery describes an edited copy of a journal. By default it has 3*scale entries and no crash. The bug of its
// original needs a crash, and only scale entries.
type recovery struct {
	scale    int
	restart  func(*journal) // what the edit adds to a restart
	harmless bool           // the edit also changes Append, which the default size shows
}

func (x recovery) model(c catalog.Constants, edited bool) spec.Model[journal] {
	starts := make([]journal, 4*x.scale)
	for k := range starts {
		starts[k].Disk = int16(k)
	}
	m := spec.Model[journal]{Name: "journal", Init: spec.Only(starts...), AllowDeadlock: true}
	m.Actions = []spec.Action[journal]{
		spec.Do("Append", func(s *journal) bool {
			if int(s.Entries) == x.scale*c.Int("log") {
				return false
			}
			s.Entries++
			s.Tidy = edited && x.harmless
			return true
		}),
		spec.Do("Restart", func(s *journal) bool {
			if int(s.Restarts) == c.Int("crashes") {
				return false
			}
			if s.Restarts++; edited {
				x.restart(s)
			}
			return true
		}),
	}
	m.Environment, m.MayBeUnused = spec.Environment{"Restart": spec.Restart}, map[string]bool{"Restart": true}
	m.Properties = []spec.Property[journal]{spec.Invariant("Sane", func(s *journal) error {
		if s.Broken {
			return fmt.Errorf("broken with %d entries", s.Entries)
		}
		return nil
	})}
	return m
}

func (x recovery) copy() *catalog.Entry {
	e := motion.Copy(motion.Edit{})
	e.Params = []catalog.Param{
		{Name: "log", Min: 1, Max: 3, Default: 3, Bound: true}, {Name: "crashes", Max: 1, Bound: true},
	}
	e.Original.Params, e.Original.Work = e.Params, nil
	e.Original.Bugs = []catalog.Bug{{Name: "forget", Violates: "Sane", Exposed: values{"log": 1, "crashes": 1}}}
	e.New = func(c catalog.Constants) (spec.Checkable, error) { return x.model(c, true), nil }
	e.Original.New = func(c catalog.Constants) (spec.Checkable, error) { return x.model(c, false), nil }
	sources := editedSources{variant.Of(e).FS, []string{"Restart"}}
	if x.harmless {
		sources.actions = append(sources.actions, "Append")
	}
	variant.Of(e).FS = sources
	return e
}

// outcomeOf gives the verdict of a plain check with its constants and the kinds of its reservations, or its error.
func outcomeOf(t *testing.T, e *catalog.Entry, req Request) string {
	t.Helper()
	r, err := Decide(t.Context(), e, variant.Defaults(e), req)
	if err != nil {
		return err.Error()
	}
	text := string(r.Verdict) + " with " + Flags(e, r.Constants.Values)
	for _, x := range r.Reservations {
		text += ", " + string(x.Kind)
	}
	return text
}

func TestEachPieceOfAnEditIsSearched(t *testing.T) {
	slowtest.Skip(t)
	const (
		large  = 100 // the default size then exceeds the budget of the searches that are merely promising
		unsafe = "violated with --log 3 --crashes 1, other_size"
	)
	// This changes every restart, but does harm only at the default bounds.
	flips := func(s *journal) { s.Tidy, s.Broken = !s.Tidy, s.Entries == 3*large }
	// No sample is long enough to see this.
	hides := func(s *journal) { s.Broken = s.Entries == 3*large }
	for name, test := range map[string]struct {
		recovery
		fixed values
		want  string
	}{
		"alone":                {recovery{large, flips, false}, nil, unsafe},
		"with a harmless edit": {recovery{large, flips, true}, nil, unsafe},
		"unseen":               {recovery{large, hides, true}, nil, unsafe},
		"safe":                 {recovery{1, flips, true}, nil, "holds with --log 3 --crashes 0"},
		"safe and alone":       {recovery{1, flips, false}, nil, "holds with --log 3 --crashes 1"},
		"unseen and safe":      {recovery{1, hides, true}, nil, "incomplete with --log 3 --crashes 0, part_without_effect"},
		"excluded by the user": {
			recovery{1, flips, true}, values{"crashes": 0}, "holds with --log 3 --crashes 0",
		},
	} {
		expectText(t, name, outcomeOf(t, test.copy(), Request{Fixed: test.fixed}), test.want)
	}
}

// Both values of the switch declare an action Wait, and the user has chosen one of them.
func TestAnActionOfAnotherFormIsNotCalledUnseen(t *testing.T) {
	e := withChoice(catalog.Param{Name: "logged", Switch: true}, nil, func(m *spec.Model[counter], edited bool, on int) {
		m.Name = fmt.Sprint(on)
		m.Actions = []spec.Action[counter]{spec.Do("Wait", func(s *counter) bool {
			if s.N = 1; edited {
				s.N = 2
			}
			return true
		})}
	})
	variant.Of(e).FS = declaredByForm{variant.Of(e).FS}
	expectText(t, "outcome", outcomeOf(t, e, Request{Fixed: values{"logged": 0}}), "holds with --bound 1 --logged=false")
}

// declaredByForm are the files of a copy in which each form has its own declaration of an added action.
type declaredByForm struct{ fs.FS }

func (declaredByForm) EditedRules(m *machine.Model) []variant.Rule {
	return []variant.Rule{{Key: m.Name, Name: "Wait", Actions: []string{"Wait"}, Added: true}}
}

// A sample with a crash finds this edit even if the sources of the copy are unknown.
func TestAnAddedStepIsAPieceWithoutSources(t *testing.T) {
	withoutList(t)
	e := recovery{1, func(s *journal) { s.Broken = s.Entries == 3 }, true}.copy()
	e.Original.Bugs = nil
	variant.Of(e).FS = e.Sources
	var searches []string
	ctx := WithJournal(t.Context(), func(line string) { searches = append(searches, line) })
	if _, err := Decide(ctx, e, variant.Defaults(e), Request{}); err != nil {
		t.Fatal(err)
	}
	why, _, _ := strings.Cut(searches[len(searches)-1], ", at most")
	expectText(t, "the last search", why, string(forEffect)+": --crashes 1")
}

// After a restart, the copy counts to a number that exceeds the budget of any further search.
func TestAnUnfinishedSearchOfAFailureIsAReservation(t *testing.T) {
	slowtest.Skip(t)
	x := recovery{1, func(s *journal) { s.Tidy = !s.Tidy }, true}
	e := x.copy()
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		m := x.model(c, true)
		m.Actions = append(m.Actions, spec.ForAll("Replay", spec.Only[int32](1, 1<<10), func(s *journal, n int32) bool {
			if s.Restarts == 0 || s.Entries < 3 || s.Entries > 2*firstStates {
				return false
			}
			s.Entries += n
			return true
		}))
		m.MayBeUnused["Replay"] = true // it needs a crash
		return m, nil
	}
	r := decideEdit(t, e, Request{})
	expectText(t, "outcome", summedUp(r), "incomplete, further_search_unfinished; yes undecided undecided")
	// Replay needs three entries, so two are the most with which a search ends.
	expectText(t, "a size that finishes", Flags(e, r.Smaller.Values), "--log 2 --crashes 1")
}

func TestAPanicInAFurtherSearchIsReported(t *testing.T) {
	for _, harmless := range []bool{false, true} {
		e := recovery{1, func(*journal) { panic("torn write") }, harmless}.copy()
		variant.Of(e).FS = e.Sources // only the samples then lead to the panic
		got := outcomeOf(t, e, Request{})
		if !strings.HasPrefix(got, "with --log 1 --crashes 1: ") || !strings.Contains(got, "torn write") {
			t.Errorf("got %q; want the panic with its flags", got)
		}
	}
}

// Only a larger cluster panics, which no piece of the edit needs.
func TestAPanicInALargerClusterIsReported(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool {
		if n == 5 && s.For == 5 {
			panic("five")
		}
		return motion.Acclaims(s, n)
	}})
	if got := outcomeOf(t, e, Request{}); !strings.HasPrefix(got, "with --nodes 5: ") {
		t.Errorf("got %q; want the panic with its flags", got)
	}
}

func TestAnActionThatChangesNothingIsDisabled(t *testing.T) {
	e := withActions(func(m *spec.Model[counter], edited bool, _ int) {
		set := func(n int16, changes bool) func(*counter) bool {
			return func(s *counter) bool {
				if changes {
					s.N = n
				}
				return true
			}
		}
		m.Actions = []spec.Action[counter]{
			spec.Do("Kept", set(1, true)), spec.Do("Emptied", set(2, !edited)), spec.Do("Back", set(0, true)),
		}
	})
	got := fmt.Sprint(decideEdit(t, e, Request{}).Reservations.Texts())
	// This model is no copy of a built-in one, so it also gets the doubt of a user's own model.
	expectText(t, "reservations", got,
		"[the action Emptied never changes the state the edit disables every step of Emptied]")
}

// No motion can pass, so the witness Carried is unreachable, and the votes 3:0 are never decided.
func TestAnEditThatStallsGetsARun(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(*motion.State, int8) bool { return false }})
	r := decideEdit(t, e, Request{Blocking: true})
	expectText(t, "answers", summedUp(r), "Carried at 3, edit_blocks; yes no undecided")
	if b := r.Progress.Blocks(); b == nil || b.Violation().Property != "Decides" {
		t.Errorf("got the progress %+v; want a run that violates Decides", r.Progress)
	}
}

// The first restart damages what only the second reads. No sample has two restarts, since no known bug needs them.
func TestAnEditedRestartIsSearchedWithASecondFailure(t *testing.T) {
	for _, harmless := range []bool{false, true} {
		e := recovery{1, func(s *journal) { s.Tidy, s.Broken = !s.Tidy, s.Restarts == 2 }, harmless}.copy()
		e.Params[1].Max = 2
		expectText(t, "outcome", outcomeOf(t, e, Request{}), "violated with --log 1 --crashes 2, other_size")
	}
}

// withChoice returns an edited counter that has the given constant besides its bound, and a known bug for each size.
func withChoice(p catalog.Param, bugs []values, build func(m *spec.Model[counter], edited bool, v int)) *catalog.Entry {
	e := withActions(nil)
	e.Params = append(e.Params, p)
	e.Original.Params = e.Params
	for k, exposed := range bugs {
		e.Original.Bugs = append(e.Original.Bugs, catalog.Bug{Name: fmt.Sprint(k), Violates: "Sane", Exposed: exposed})
	}
	construct := func(edited bool) variant.Constructor {
		return func(c catalog.Constants) (spec.Checkable, error) {
			return withActions(func(m *spec.Model[counter], _ bool, _ int) { build(m, edited, c.Int(p.Name)) }).New(c)
		}
	}
	e.New, e.Original.New = construct(true), construct(false)
	return e
}

// The counter promises to stay below 2 only with a window of 1, which is less than the default.
func TestAGuaranteeOfAnotherSizeIsSearched(t *testing.T) {
	window := catalog.Param{Name: "window", Min: 1, Max: 3, Default: 3}
	e := withChoice(window, []values{{"window": 1}}, func(m *spec.Model[counter], edited bool, window int) {
		m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
			if s.N = 1; edited {
				s.N = 2
			}
			return true
		})}
		if window == 1 {
			m.Properties = append(m.Properties, spec.Invariant("Low", func(s *counter) error {
				if s.N > 1 {
					return fmt.Errorf("%d is too high", s.N)
				}
				return nil
			}))
		}
	})
	expectText(t, "outcome", outcomeOf(t, e, Request{}), "violated with --bound 1 --window 1, other_size")
}

// Both actions are edited. The first known bug needs a width of 3, where only the harmless one runs. The other action
// does harm only with the width of the second bug.
func TestEachChangedActionGetsALikeliestSize(t *testing.T) {
	withoutList(t)
	width := catalog.Param{Name: "width", Min: 1, Max: 4, Default: 1}
	e := withChoice(width, []values{{"width": 3}, {"width": 4}}, func(m *spec.Model[counter], edited bool, width int) {
		set := func(n int16, enabled, breaks bool) func(*counter) bool {
			return func(s *counter) bool {
				if !enabled {
					return false
				}
				if s.N = n; edited {
					s.N, s.Broken = n+1, breaks
				}
				return true
			}
		}
		m.Actions = []spec.Action[counter]{
			spec.Do("Harmless", set(10, true, false)), spec.Do("Unsafe", set(20, width != 3, width == 4)),
		}
	})
	expectText(t, "outcome", outcomeOf(t, e, Request{}), "violated with --bound 1 --width 4, other_size")
}

func TestASearchForProgressSaysNothingAboutSafety(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Unanimous})
	o := explorer.CheckOptions{Properties: []string{"Decides"}}
	r, err := Run(t.Context(), e, variant.Defaults(e), Request{Options: o})
	if err != nil {
		t.Fatal(err)
	}
	p := &Plan{entry: e, parts: []*part{{result: r}}}
	if got := p.ofSafety(r); got.Outcome != Open {
		t.Errorf("got %+v; want no answer on safety", got)
	}
}
