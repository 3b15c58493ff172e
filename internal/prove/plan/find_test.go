package plan_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// seatsEntry is a model in which each node and each guest takes a seat, and there are three seats. With the bug
// "leave", somebody leaves, which the step invariant forbids. The bug "idle" changes nothing, and with "crowd" each
// guest takes another seat.
func seatsEntry() catalog.Entry {
	return catalog.Entry{
		Name: "seats",
		Params: []catalog.Param{
			{Name: "guests", Min: 0, Max: 3, Default: 0}, {Name: "nodes", Min: 1, Max: 4, Default: 2},
		},
		Bugs: []catalog.Bug{{Name: "leave", Violates: "Stays"}, {Name: "idle", Violates: "Fits"}, {Name: "crowd"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			require := func(ok bool) error {
				if !ok {
					return errors.New("no")
				}
				return nil
			}
			people := c.Int("nodes") + 2*c.Int("guests")
			if c.Bug == "crowd" {
				people += c.Int("guests")
			}
			move := func(n *int, by int, enabled bool) bool {
				if enabled {
					*n += by
				}
				return enabled
			}
			return spec.Model[int]{
				Name: "seats", Init: spec.Only(0),
				Actions: []spec.Action[int]{
					spec.Do("Sit", func(n *int) bool { return move(n, 1, *n < people) }),
					spec.Do("Leave", func(n *int) bool { return move(n, -1, *n > 0 && c.Bug == "leave") }),
				},
				Properties: []spec.Property[int]{
					spec.Invariant("Fits", func(n *int) error { return require(*n <= 3) }),
					spec.StepInvariant("Stays", func(old, n *int, _ spec.Step) error { return require(*n >= *old) }),
				},
			}, nil
		},
	}
}

func TestFindLooksForBugs(t *testing.T) {
	nodes := func(n int) map[string]int { return map[string]int{"nodes": n} }
	for _, tt := range []struct {
		given map[string]int
		bug   string
		req   plan.FindRequest
		class outcome.Class
		want  string // in the text, the JSON object or the code
	}{
		{given: nodes(1), class: outcome.Success, want: "--nodes 2: none in all 3 reachable states"},
		{given: nodes(1), class: outcome.Success, want: "not proved Stays"},
		{given: nodes(3), class: outcome.Safety,
			want: "Fits is false after 4 steps at a larger size (--nodes 4), so no invariant is given model seats with " +
				"guests = 0, nodes = 4"},
		{given: nodes(3), class: outcome.Safety, want: "use --this-size"},
		{given: nodes(3), class: outcome.Safety, want: `"violated_at": "--nodes 4"`},
		{given: nodes(3), req: plan.FindRequest{ThisSize: true}, class: outcome.Success, want: "PROVED"},
		{class: outcome.Success, want: "warning: Fits is violated with --guests 1"},
		{req: plan.FindRequest{Command: "seats"}, class: outcome.Success,
			want: "run: seats --guests 1 --nodes 2 --property Fits"},
		{bug: "idle", class: outcome.Success, want: "--property Fits --bug idle"},
		{given: nodes(1), bug: "crowd", class: outcome.Safety, want: "at a larger size (--guests 1)"},
		{given: nodes(1), bug: "leave", class: outcome.Safety, want: "Stays is false after 2 steps"},
		{given: nodes(1), bug: "leave", req: plan.FindRequest{Goals: []string{"Fits"}}, class: outcome.Success,
			want: "PROVED"},
		{given: nodes(1), class: outcome.Success, want: `\* UNCHECKED`},
		{class: outcome.Success, want: "// ONLY AT THIS SIZE: Fits is violated with --guests 1."},
	} {
		t.Run(tt.want, func(t *testing.T) {
			r, err := plan.Find(t.Context(), subject(t, seatsEntry(), tt.given, tt.bug), tt.req)
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if err := errors.Join(r.Text(&out), display.WriteJSON(&out, r)); err != nil {
				t.Fatal(err)
			}
			class := plan.OfFound(r).Class
			if class != tt.class || !strings.Contains(strings.Join(strings.Fields(out.String()+r.TLA+r.Go), " "), tt.want) {
				t.Errorf("%v; expected %v, and %q in\n%s", class, tt.class, tt.want, &out)
			}
			if class == outcome.Safety && r.Go+r.TLA != "" {
				t.Errorf("a violated model got lemmas:\n%s", &out)
			}
		})
	}
}

func TestFindTestsAGoModelTwoSizesUp(t *testing.T) {
	e := seatsEntry()
	e.Params[0].Max = 0
	r, err := plan.Find(t.Context(), subject(t, e, nil, ""), plan.FindRequest{})
	const want = "ONLY AT THIS SIZE: Fits is violated with --nodes 4."
	if err != nil || !strings.Contains(r.Go, want) || !strings.Contains(r.TLA, want) {
		t.Errorf("got %+v, %v", r, err)
	}
}

// Two quorums overlap only while they are majorities, so a quorum of 2 does not go with 4 nodes.
func TestFindDoesNotAccuseConstantsThatDoNotGoTogether(t *testing.T) {
	for want, assumed := range map[string]bool{"warning: Overlap is violated with --nodes 4": false, "PROVED": true} {
		e := catalog.Entry{
			Name:   "quorums",
			Params: []catalog.Param{{Name: "nodes", Min: 1, Max: 4, Default: 3}, {Name: "quorum", Min: 1, Max: 4, Default: 2}},
			New: func(c catalog.Constants) (spec.Checkable, error) {
				nodes, quorum := c.Int("nodes"), c.Int("quorum")
				m := spec.Model[int]{
					Name: "quorums", Init: spec.Only(0),
					Actions: []spec.Action[int]{spec.Do("Elect", func(n *int) bool {
						if (*n+1)*quorum > nodes {
							return false
						}
						*n++
						return true
					})},
					Properties: []spec.Property[int]{spec.Invariant("Overlap", func(n *int) error { return unless(*n <= 1) })},
				}
				if assumed {
					m.Assume = func() error { return unless(2*quorum > nodes) }
				}
				return m, nil
			},
		}
		r, err := plan.Find(t.Context(), subject(t, e, nil, ""), plan.FindRequest{})
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if err := r.Text(&out); err != nil || plan.OfFound(r).Class != outcome.Success ||
			!strings.Contains(out.String(), want) || assumed && strings.Contains(out.String(), "violated") {
			t.Errorf("expected %q in\n%s", want, &out)
		}
	}
}

// A fourth node needs a smaller share, or a larger room. Only a model that has neither is at fault.
func TestFindTriesAllValuesOfOtherConstants(t *testing.T) {
	for _, tt := range []struct {
		leastShare, rooms int
		class             outcome.Class
	}{{1, 1, outcome.Success}, {2, 2, outcome.Success}, {2, 1, outcome.Safety}} {
		e := catalog.Entry{
			Name: "shares",
			Params: []catalog.Param{
				{Name: "nodes", Min: 1, Max: 4, Default: 3}, {Name: "share", Min: tt.leastShare, Max: 3, Default: 2},
				{Name: "room", Choices: []string{"small", "large"}[:tt.rooms]},
			},
			New: func(c catalog.Constants) (spec.Checkable, error) {
				fits := func(n *int) error { return unless(*n*c.Int("share") <= 6+6*c.Values["room"]) }
				return spec.Model[int]{
					Name: "shares", Init: spec.Only(0), Properties: []spec.Property[int]{spec.Invariant("Fits", fits)},
					Actions: []spec.Action[int]{spec.Do("Take", func(n *int) bool {
						if *n >= c.Int("nodes") {
							return false
						}
						*n++
						return true
					})},
				}, nil
			},
		}
		r, err := plan.Find(t.Context(), subject(t, e, nil, ""), plan.FindRequest{})
		if err != nil {
			t.Fatal(err)
		}
		if class := plan.OfFound(r).Class; class != tt.class || class == outcome.Success && r.Searches[1].Violated == "" {
			t.Errorf("%+v: got %v after %+v", tt, class, r.Searches)
		}
	}
}

// The declared states are few only with one round, which is too few for this model.
func TestFindDoesNotAccuseConstantsThatItLowered(t *testing.T) {
	type state struct{ Bits [24]bool }
	e := catalog.Entry{Name: "wide", Params: []catalog.Param{{Name: "rounds", Min: 1, Max: 2, Default: 2}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			off := func(s *state) error { return unless(!s.Bits[0]) }
			n := &spec.Induction[state]{Lemmas: []spec.Lemma[state]{spec.NewLemma("Any", func(*state) error { return nil })}}
			for k := range 22*c.Int("rounds") - 20 {
				n.States = append(n.States,
					spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *state, b bool) { s.Bits[k] = b }))
			}
			set := spec.Do("Set", func(s *state) bool { s.Bits[0] = c.Int("rounds") == 1; return true })
			return spec.Model[state]{
				Name: "wide", Init: spec.Only(state{}), Actions: []spec.Action[state]{set}, Induction: n,
				Properties: []spec.Property[state]{spec.Invariant("Off", off)},
			}, nil
		}}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	s := subject(t, e, nil, "")
	s.Phase = func(name string) {
		if name == "searching for lemmas" { // which takes long with two rounds
			stop()
		}
	}
	r, err := plan.Find(ctx, s, plan.FindRequest{})
	if err != nil {
		t.Fatal(err)
	}
	if plan.OfFound(r).Class == outcome.Safety || r.Searches[0].Command != "--rounds 1 --property Off" {
		t.Errorf("got %s after %+v", r.Verdict, r.Searches)
	}
}

// The declared states are few only with one round. The first model is wrong only there, and the second everywhere.
func TestInductDoesNotAccuseConstantsThatItLowered(t *testing.T) {
	slowtest.Skip(t)
	type state struct{ Bits [48]bool }
	for wrongUpTo, want := range map[int]outcome.Class{1: outcome.Incomplete, 2: outcome.Safety} {
		e := catalog.Entry{Name: "wide", Params: []catalog.Param{{Name: "rounds", Min: 1, Max: 2, Default: 2}},
			New: func(c catalog.Constants) (spec.Checkable, error) {
				off := func(s *state) error { return unless(!s.Bits[0]) }
				n := &spec.Induction[state]{Lemmas: []spec.Lemma[state]{spec.NewLemma("Off", off)}}
				for k := range 46*c.Int("rounds") - 44 {
					n.States = append(n.States,
						spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *state, b bool) { s.Bits[k] = b }))
				}
				set := spec.Do("Set", func(s *state) bool { s.Bits[0] = c.Int("rounds") <= wrongUpTo; return true })
				return spec.Model[state]{
					Name: "wide", Init: spec.Only(state{}), Actions: []spec.Action[state]{set}, Induction: n,
				}, nil
			}}
		r, err := plan.Induct(t.Context(), subject(t, e, nil, ""), induct.Options{Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		notes := strings.Join(r.Notes, "; ")
		if r.Outcome().Class != want || r.Constants.Int("rounds") != 2 || !strings.Contains(notes, "with --rounds 1") {
			t.Errorf("wrong up to %d rounds: got %s with %v; %s", wrongUpTo, r.Verdict, r.Constants.Values, notes)
		}
	}
}
