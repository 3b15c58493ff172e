package explorer_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type runner struct{ spec.Index }

func (r runner) String() string { return spec.Name("r", r) }

type baton struct {
	Kind string
	To   runner
}

func (b baton) Ends() (from, to any) { return "referee", b.To }

// track has runners who each get a message for every lap.
type track struct {
	Laps    spec.Fn[runner, int, [5]int]
	Running spec.Subset[runner]
	Flag    bool
	Net     spec.MessageBag[baton]
}

func relayRace(n, laps int) (spec.Model[track], spec.Domain[runner]) {
	runners := spec.NewDomain[runner](n)
	batons := func(s *track) spec.Channel[baton] { return &s.Net }
	return spec.Model[track]{
		Name: "track", Init: spec.Only(track{}), AllowDeadlock: true,
		Domains: []spec.AnyDomain{runners}, Symmetry: []spec.AnyDomain{runners},
		Actions: []spec.Action[track]{
			spec.ForAll("Start", runners.All(), func(s *track, r runner) bool {
				if s.Running.Has(r) || s.Laps.Get(r) == laps {
					return false
				}
				s.Running.Add(r)
				s.Net.Send(baton{"lap", r})
				return true
			}),
			spec.Receive("Finish", batons, func(s *track, b baton) bool {
				s.Running.Remove(b.To)
				*s.Laps.At(b.To)++
				return true
			}),
		},
		Properties: []spec.Property[track]{spec.Invariant("Fine", func(*track) error { return nil })},
	}, runners
}

func TestLanesTestTheSymmetry(t *testing.T) {
	// In a late state two runners are in different laps. Which of them comes first depends on their names.
	laps := func(s *track) (all []int) {
		for r := range s.Running.All() {
			all = append(all, s.Laps.Get(r))
		}
		return all
	}
	isLate := func(s *track) bool { all := laps(s); return len(all) == 2 && all[0]*all[1] == 6 && !s.Flag }
	isOdd := func(s *track) bool { return isLate(s) && laps(s)[0] == 2 }
	raise := func(s *track) bool { s.Flag = true; return true }
	raisesIf := func(guard func(*track) bool) func(*track) bool {
		return func(s *track) bool { return guard(s) && raise(s) }
	}
	type change = func(*spec.Model[track], spec.Domain[runner])
	adding := func(a spec.Action[track]) change {
		return func(m *spec.Model[track], _ spec.Domain[runner]) {
			m.Actions, m.MayBeUnused = append(m.Actions, a), map[string]bool{"Slip": true}
		}
	}
	never := func(bad func(*track) bool) change {
		return func(m *spec.Model[track], _ spec.Domain[runner]) {
			m.Properties = append(m.Properties, spec.Invariant("Late", func(s *track) error { return errorIf(bad(s)) }))
		}
	}
	cutting := func(bad func(*track) bool) change {
		return func(m *spec.Model[track], _ spec.Domain[runner]) {
			m.Constraints = []spec.Constraint[track]{{Name: "Early", Holds: func(s *track) bool { return !bad(s) }}}
		}
	}
	for name, c := range map[string]struct {
		want        string
		isSymmetric bool
		change      change
	}{
		"guard":      {"holds", false, adding(spec.Do("Slip", raisesIf(isOdd)))},
		"stutter":    {"holds", false, adding(spec.Do("Slip", isOdd))},
		"bound":      {"holds", false, adding(spec.Do("Slip", raisesIf(isLate)).Bound("Odd", isOdd))},
		"constraint": {"holds", false, cutting(isOdd)},
		"invariant":  {"violated", false, never(isOdd)},
		"opposite":   {"violated", false, never(func(s *track) bool { return isLate(s) && !isOdd(s) })},
		"number": {"holds", false, func(m *spec.Model[track], runners spec.Domain[runner]) {
			adding(spec.ForAll("Slip", runners.All(), func(s *track, r runner) bool {
				return isLate(s) && s.Running.Has(r) && runners.Number(r) == 2 && raise(s)
			}))(m, runners)
		}},
		"late step": {"holds", true, adding(spec.Do("Slip", raisesIf(isLate)))},
		"violation": {"violated", true, never(isLate)},
		"cut":       {"holds", true, cutting(isLate)},
		"impure":    {"error", true, adding(spec.Do("Slip", func(s *track) bool { return isLate(s) && !raise(s) }))},
	} {
		for _, n := range []int{3, 4} { // with all images of each state, and with two
			t.Run(name, func(t *testing.T) {
				got := inLanes(t, explorer.CheckOptions{Symmetry: explorer.SymmetryKept}, func() spec.Checkable {
					m, runners := relayRace(n, 4)
					c.change(&m, runners)
					return m
				})
				isMissed := c.want == "holds" && got.Result != nil && (got.Result.Ledger.Asymmetric == "") != c.isSymmetric
				if got.word() != c.want || isMissed {
					t.Errorf("with %d runners: got %v; want %s", n, got.summary(), c.want)
				}
			})
		}
	}
}

// A runner has 2*laps+1 states. So n runners have that to the power n, and a multiset of n of them with symmetry.
func TestFewRenamingsAreLeftOut(t *testing.T) {
	var cramped explorer.CheckOptions
	cramped.RunOutBeyond(5000)
	for _, c := range []struct {
		n, laps int
		opts    explorer.CheckOptions
		want    uint64
	}{
		{3, 4, explorer.CheckOptions{}, 11 * 10 * 9 / 6},
		{3, 12, explorer.CheckOptions{}, 25 * 25 * 25},
		{3, 4, explorer.CheckOptions{Symmetry: explorer.SymmetryLeft}, 9 * 9 * 9},
		{3, 12, explorer.CheckOptions{Symmetry: explorer.SymmetryKept}, 27 * 26 * 25 / 6},
		{3, 12, explorer.CheckOptions{Options: explorer.Options{MaxStates: 5000}}, 27 * 26 * 25 / 6},
		{3, 12, cramped, 27 * 26 * 25 / 6},
		{4, 7, explorer.CheckOptions{}, 18 * 17 * 16 * 15 / 24},
	} {
		m, _ := relayRace(c.n, c.laps)
		if r := checkAlone(t, m, c.opts); r.Verdict != explorer.Holds || r.Distinct != c.want {
			t.Errorf("%d runners, %d laps: got %s with %d states; want %d", c.n, c.laps, r.Verdict, r.Distinct, c.want)
		}
	}
}

// Without lanes a search writes the checkpoint of an earlier release, which had plain fingerprints and kept a symmetry.
func TestCheckpointKeepsItsKindOfSearch(t *testing.T) {
	for _, c := range []struct {
		hadLanes, isSymmetric bool
		want                  uint64
	}{{true, false, 25 * 25 * 25}, {false, false, 25 * 25 * 25}, {false, true, 27 * 26 * 25 / 6}} {
		m, _ := relayRace(3, 12)
		if !c.isSymmetric {
			m.Symmetry = nil
		}
		opts := explorer.Options{MaxStates: 1000, Checkpoints: &explorer.Checkpoints{Dir: t.TempDir()}}
		undo := explorer.SetLanes(c.hadLanes)
		first := checkAlone(t, m, explorer.CheckOptions{Options: opts})
		undo()
		opts.MaxStates, opts.Checkpoints.Resume = 0, true
		if r := checkAlone(t, m, explorer.CheckOptions{Options: opts}); !first.Stopped || r.Distinct != c.want {
			t.Errorf("%+v: got %d states after %d", c, r.Distinct, first.Distinct)
		}
	}
}
