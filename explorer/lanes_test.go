package explorer_test

import (
	"errors"
	"fmt"
	"iter"
	"math"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// ending is all that a check tells, apart from its time.
type ending struct {
	Error  string
	Result *explorer.Result
}

func (e ending) word() string {
	if e.Result == nil {
		return "error"
	}
	return string(e.Result.Verdict)
}

func (e ending) summary() []any {
	r := e.Result
	if r == nil {
		return []any{e.Error}
	}
	all := []any{r.Verdict, r.Distinct, r.Generated, r.Reservations, r.Coverage, r.Ledger.Bounds, r.Ledger.Asymmetric}
	for _, b := range r.Behaviours() {
		for _, step := range b.Trace {
			all = append(all, step.Label)
		}
	}
	return all
}

// inLanes checks a model with and without lanes, and with one and three workers. All must end alike. Only the first
// states are watched closely, so the lanes get nearly all.
func inLanes(t *testing.T, o explorer.CheckOptions, model func() spec.Checkable) (first ending) {
	t.Helper()
	defer explorer.SetStrictStates(explorer.SetStrictStates(4))
	allFields := cmp.Exporter(func(reflect.Type) bool { return true })
	for k, lanes := range []bool{false, true, true} {
		undo := explorer.SetLanes(lanes)
		o.Workers = 1 + k/2*2
		r, err := explorer.Check(t.Context(), model(), o)
		undo()
		e := ending{Result: r}
		if err != nil {
			e.Error, _, _ = strings.Cut(err.Error(), "\n")
		}
		if k == 0 {
			first = e
		} else if diff := cmp.Diff(first.summary(), e.summary(), allFields); diff != "" {
			t.Errorf("with lanes and %d workers:\n%s", o.Workers, diff)
		}
	}
	return first
}

type flyer struct {
	From, To uint8
	Text     string
}

func (f flyer) Ends() (from, to any) { return f.From, f.To }

// cube is a walk through 12^3 points, with room for a slip.
type cube struct {
	At    [3]uint8
	Count uint8
	Wide  [5]int
	X, Y  spec.Seq[uint8]
	Net   spec.MessageBag[flyer]
}

func isRare(s *cube) bool { return s.At == [3]uint8{9, 7, 5} }

func flyers(s *cube) spec.Channel[flyer] { return &s.Net }

type cubeChange = func(*spec.Model[cube])

func walkCube(changes ...cubeChange) spec.Model[cube] {
	first := cube{X: spec.SeqOf[uint8](1, 2), Y: spec.SeqOf[uint8](3)}
	first.Net.Send(flyer{1, 2, "hello"})
	m := spec.Model[cube]{
		Name: "cube", Init: spec.Only(first), AllowDeadlock: true,
		MayBeUnused: map[string]bool{},
		Actions: []spec.Action[cube]{spec.ForAll("Step", spec.Range(0, 2), func(s *cube, k int) bool {
			if s.At[k] == 11 {
				return false
			}
			s.At[k]++
			return true
		})},
		Properties: []spec.Property[cube]{spec.Invariant("Fine", func(*cube) error { return nil })},
	}
	for _, change := range changes {
		change(&m)
	}
	return m
}

func withAction(a spec.Action[cube]) cubeChange {
	return func(m *spec.Model[cube]) { m.Actions, m.MayBeUnused["Odd"] = append(m.Actions, a), true }
}

// rarely adds an action that runs at one point, once.
func rarely(act func(*cube) bool) cubeChange {
	return withAction(spec.Do("Odd", func(s *cube) bool { return isRare(s) && s.Wide[0] == 0 && act(s) }))
}

// once is rarely for an action that is enabled.
func once(act func(*cube)) cubeChange {
	return rarely(func(s *cube) bool { s.Wide[0] = 1; act(s); return true })
}

func withProperty(p spec.Property[cube]) cubeChange {
	return func(m *spec.Model[cube]) { m.Properties = append(m.Properties, p) }
}

func errorIf(isBad bool) error {
	if isBad {
		return errors.New("here")
	}
	return nil
}

func neverCube(bad func(*cube) bool) cubeChange {
	return withProperty(spec.Invariant("Late", func(s *cube) error { return errorIf(bad(s)) }))
}

func receiving(act func(*cube, flyer) bool) cubeChange {
	return func(m *spec.Model[cube]) {
		m.Actions, m.MayBeUnused["Get"] = append(m.Actions, spec.Receive("Get", flyers, act)), true
	}
}

func sendCopies(s *cube, n int, text string) {
	for range n {
		s.Net.Send(flyer{Text: text})
	}
}

func TestLanesMissNoSlip(t *testing.T) {
	type all = []cubeChange
	isLow := func(s *cube) bool { return s.At[0] < 9 }
	low := func(m *spec.Model[cube]) { m.Constraints = []spec.Constraint[cube]{{Name: "Low", Holds: isLow}} }
	for name, c := range map[string]struct {
		want    string
		changes all
	}{
		"disabled write":          {"error", all{rarely(func(s *cube) bool { s.Wide[4] = 1; return false })}},
		"disabled write to a Seq": {"error", all{rarely(func(s *cube) bool { *s.X.At(2) = 9; return false })}},
		"disabled Tail":           {"error", all{rarely(func(s *cube) bool { s.X.Tail(); return false })}},
		"disabled Send":           {"error", all{rarely(func(s *cube) bool { sendCopies(s, 1, "x"); return false })}},
		"disabled Clone":          {"holds", all{rarely(func(s *cube) bool { s.X = s.X.Clone(); return false })}},
		"write to a Seq":          {"holds", all{once(func(s *cube) { *s.X.At(2) = 9 })}},
		"write to a shared Seq":   {"error", all{once(func(s *cube) { s.Y = s.X; *s.X.At(1) = 7 })}},
		"shared Seq":              {"holds", all{once(func(s *cube) { s.Y = s.X })}},
		"underflow":               {"error", all{once(func(s *cube) { s.Count-- })}},
		"near a limit":            {"holds", all{once(func(s *cube) { s.Wide[1] = math.MaxInt })}},
		"panic":                   {"error", all{once(func(*cube) { panic("broken") })}},
		"invariant":               {"violated", all{neverCube(isRare)}},
		"beyond a constraint":     {"violated", all{neverCube(isRare), low}},
		"within a constraint":     {"holds", all{low}},
		"witness":                 {"holds", all{withProperty(spec.Reachable("Late", isRare))}},
		"deadlock":                {"violated", all{func(m *spec.Model[cube]) { m.AllowDeadlock = false }}},
		"step invariant": {"violated", all{withProperty(spec.StepInvariant("Late",
			func(was, now *cube, _ spec.Step) error { return errorIf(isRare(was) && now.At[2] > 5) }))}},
		"refused step panics": {"holds", all{withAction(
			spec.Do("Odd", func(s *cube) bool { s.Wide[s.At[0]/2] = 0; return true }).Bound("Low", isLow))}},
		"allowed step panics": {"error", all{withAction(
			spec.Do("Odd", func(s *cube) bool { s.Wide[s.At[0]/2+1] = 0; return true }).Bound("Low", isLow))}},
		"domain of the state": {"holds", all{withAction(spec.ForEach("Odd",
			func(s *cube) iter.Seq[int] { return spec.Range(0, int(s.At[0])-1) },
			func(s *cube, a int) bool { s.At[0] = uint8(a); return true }))}},

		"disabled receipt writes": {"error", all{receiving(func(s *cube, _ flyer) bool {
			if isRare(s) {
				s.Count = 1
			}
			return false
		})}},
		"rare receipt writes": {"error", all{
			once(func(s *cube) { sendCopies(s, 1, "x"); s.Net.Send(flyer{9, 9, "last"}) }),
			receiving(func(s *cube, m flyer) bool {
				if m.Text == "last" && s.At == [3]uint8{10, 9, 8} {
					s.Count = 1
				}
				return false
			}),
		}},
		"late receipt": {"holds", all{receiving(func(s *cube, _ flyer) bool { return s.At[0] > 8 })}},
		"new bag":      {"holds", all{once(func(s *cube) { s.Net = spec.MessageBag[flyer]{}; sendCopies(s, 1, "x") })}},
		"copied bag": {"holds", all{
			once(func(s *cube) { was := s.Net; sendCopies(s, 1, "x"); s.Net = was }),
			neverCube(func(s *cube) bool { return s.Net.Len() != 1 }),
		}},
		"crowd":     {"holds", all{once(func(s *cube) { sendCopies(s, 400, "x") })}},
		"long text": {"holds", all{once(func(s *cube) { sendCopies(s, 1, strings.Repeat("x", 200)) })}},
		"more messages than numbers": {"holds", all{withAction(spec.ForAll("Odd", spec.Range(1, 5),
			func(s *cube, k int) bool {
				if s.Net.Len() > 1 {
					return false
				}
				sendCopies(s, 1, fmt.Sprint(s.At, k))
				s.At = [3]uint8{11, 11, 11}
				return true
			}))}},
		"dropped copy": {"holds", all{
			once(func(s *cube) { sendCopies(s, 3, "x") }),
			receiving(func(s *cube, m flyer) bool { return s.At[0] > 9 || m.Text == "x" && s.Net.Drop(m) }),
		}},
		"counted copies": {"violated", all{
			once(func(s *cube) { sendCopies(s, 2, "x") }),
			neverCube(func(s *cube) bool { return s.Net.Count(flyer{Text: "x"}) > 1 }),
		}},
		"compared by reflection": {"violated", all{
			once(func(s *cube) { sendCopies(s, 1, "x") }),
			withProperty(spec.StepInvariant("Same",
				func(was, now *cube, _ spec.Step) error { return errorIf(!reflect.DeepEqual(was.Net, now.Net)) })),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			model := func() spec.Checkable { return walkCube(c.changes...) }
			if got := inLanes(t, explorer.CheckOptions{}, model); got.word() != c.want {
				t.Errorf("got %.300s; want %s", fmt.Sprint(got.summary()), c.want)
			}
		})
	}
}

// Each level has one state, so no state is left for the lanes when that one is watched.
func TestLanesOfAChain(t *testing.T) {
	count := spec.Do("Count", func(n *int) bool { *n++; return true }).Bound("Few", func(n *int) bool { return *n < 300 })
	got := inLanes(t, explorer.CheckOptions{}, func() spec.Checkable {
		return spec.Model[int]{Name: "chain", Init: spec.Only(0), Actions: []spec.Action[int]{count}, AllowDeadlock: true}
	})
	if got.Result == nil || got.Result.Distinct != 301 {
		t.Errorf("got %v", got.summary())
	}
}

// Code that fails only once cannot be explained by the worker that repeats the state.
func TestLanesNameWhatFailsOnce(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(4))
	var calls atomic.Int32
	fails := func(s *cube) bool {
		if isRare(s) && calls.Add(1) == 1 {
			panic("broken")
		}
		return false
	}
	for k, c := range []struct {
		culprit string
		change  cubeChange
	}{
		{"Odd", rarely(fails)},
		{"Odd", withAction(spec.Do("Odd", fails).Bound("Elsewhere", isRare))},
		{"Odd", withAction(spec.Do("Odd", func(s *cube) bool { // each step is to a new state, so lanes take it again
			if s.At[0] == 11 {
				return false
			}
			if isRare(s) {
				s.Count = uint8(calls.Add(1))
			}
			s.Wide, s.At = [5]int{int(s.At[0]), int(s.At[1]), int(s.At[2])}, [3]uint8{11, 11, 11}
			return true
		}))},
		{"Get", receiving(func(s *cube, _ flyer) bool { return fails(s) })},
		{"Late", neverCube(func(s *cube) bool { return isRare(s) && calls.Add(1) == 1 })},
	} {
		calls.Store(0)
		_, err := explorer.Check(t.Context(), walkCube(c.change), explorer.CheckOptions{})
		if err == nil || !strings.Contains(err.Error(), c.culprit) {
			t.Errorf("case %d: got %v; want an error about %s", k, err, c.culprit)
		}
	}
}

// Only lanes call one instance many times in a row. A bound, a constraint and a step property must not end that.
func TestOrdinaryModelsUseLanes(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(4))
	run, longest := 0, 0
	m := walkCube(
		withAction(spec.Do("Odd", func(*cube) bool { run = 0; return false }).Bound("Any", isRare)),
		receiving(func(*cube, flyer) bool { run++; longest = max(longest, run); return false }),
		withProperty(spec.StepInvariant("Any", func(_, _ *cube, _ spec.Step) error { return nil })))
	m.Constraints = []spec.Constraint[cube]{{Name: "Early", Holds: func(s *cube) bool { return !isRare(s) }}}
	if checkAlone(t, m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}}); longest < 30 {
		t.Errorf("at most %d calls were in a row", longest)
	}
}

type ping struct{ Kind, Round int }

func (p ping) Ends() (from, to any) { return p.Kind % 2, "b" }

// crate is a message with collections.
type crate struct {
	Items spec.Seq[int8]
	Marks spec.Vec[int8, [2]int8]
}

func (c crate) Ends() (from, to any) { return c.Marks.Len(), "b" }

func newCrate(k int) (c crate) {
	if c.Items = spec.SeqOf([]int8{1, 2}[:k/2+k/3]...); k%2 == 1 {
		c.Marks.Append(3)
	}
	return c
}

// shipper walks as cube does, while two equal messages with a sequence are in flight.
type shipper struct {
	At   [3]uint8
	Kept spec.Seq[int8]
	Net  spec.MessageBag[crate]
}

// Lanes share the slices of equal messages, so no step may change one.
func TestLanesKeepTheSlicesOfMessages(t *testing.T) {
	crates := func(s *shipper) spec.Channel[crate] { return &s.Net }
	isLate := func(s *shipper) bool { return s.At[0] == 9 && s.At[1] > 5 && s.Kept.Len() == 0 }
	late := func(act func(*shipper)) spec.Action[shipper] {
		return spec.Do("Odd", func(s *shipper) bool {
			if !isLate(s) {
				return false
			}
			s.Kept = spec.SeqOf[int8](5)
			act(s)
			return true
		})
	}
	for name, c := range map[string]struct {
		want string
		odd  spec.Action[shipper]
	}{
		"received": {"holds", spec.Receive("Odd", crates, func(s *shipper, m crate) bool {
			if !isLate(s) {
				return false
			}
			*m.Items.At(1)++
			s.Kept = m.Items
			return true
		})},
		"sent on": {"holds", spec.Receive("Odd", crates, func(s *shipper, m crate) bool {
			if !isLate(s) {
				return false
			}
			*m.Items.At(1), s.Kept = int8(s.At[2]%3), spec.SeqOf[int8](5) // each copy of m has the same address
			s.Net.Send(crate{Items: m.Items})
			return true
		})},
		"in flight": {"holds", late(func(s *shipper) {
			for m := range s.Net.All() {
				*m.Items.At(1)++
			}
		})},
		"after sending": {"error", late(func(s *shipper) { s.Net.Send(crate{Items: s.Kept}); *s.Kept.At(1) = 7 })},
	} {
		got := inLanes(t, explorer.CheckOptions{}, func() spec.Checkable {
			var first shipper
			first.Net.Send(newCrate(2))
			first.Net.Send(newCrate(2))
			step := spec.ForAll("Step", spec.Range(0, 2), func(s *shipper, k int) bool {
				s.At[k] = (s.At[k] + 1) % 12
				return true
			})
			return spec.Model[shipper]{
				Name: "shipper", Init: spec.Only(first), Actions: []spec.Action[shipper]{step, c.odd},
				MayBeUnused: map[string]bool{"Odd": true},
			}
		})
		if got.word() != c.want {
			t.Errorf("%s: got %.300s; want %s", name, fmt.Sprint(got.summary()), c.want)
		}
	}
}

// bazaar has every kind of network.
type bazaar[M any] struct {
	Sent, Turn int8
	Role       string
	Log        spec.Seq[int8]
	Bags       [2]spec.MessageBag[M]
	Links      spec.FIFO[M]
	Set        spec.Messages[M]
}

// randomBazaar returns a finite model of random actions. message makes the k-th message.
func randomBazaar[M interface{ Ends() (from, to any) }](seed uint64, message func(k int) M) spec.Model[bazaar[M]] {
	type S = bazaar[M]
	random := rand.New(rand.NewPCG(seed, 2))
	networks := []func(*S) spec.Channel[M]{
		func(s *S) spec.Channel[M] { return &s.Bags[0] }, func(s *S) spec.Channel[M] { return &s.Bags[1] },
		func(s *S) spec.Channel[M] { return &s.Links }, func(s *S) spec.Channel[M] { return &s.Set },
	}
	used := []int{random.IntN(4), random.IntN(4)}
	network := func() func(*S) spec.Channel[M] { return networks[used[random.IntN(2)]] }
	effect := func() func(*S, M) {
		to, own := network(), message(random.IntN(4))
		send := func(s *S, m M) {
			if s.Sent < 5 {
				s.Sent++
				to(s).Send(m)
			}
		}
		effects := []func(*S, M){
			send, send, func(s *S, _ M) { send(s, own) }, func(s *S, m M) { send(s, m); send(s, m) },
			func(s *S, _ M) { s.Turn = (s.Turn + 1) % 3 },
			func(s *S, _ M) { s.Role = strings.Repeat("r", int(s.Turn)) },
			func(s *S, m M) { s.Bags[0].Drop(m); s.Links.Drop(m) },
			func(s *S, _ M) { s.Bags[1].Drop(own); s.Links.Drop(own) },
			func(s *S, _ M) { s.Links.DropFunc(func(m M) bool { return reflect.DeepEqual(m, own) }) },
			func(s *S, _ M) { s.Bags[0], s.Bags[1] = s.Bags[1], s.Bags[0] },
			func(s *S, _ M) { s.Log = spec.SeqOf(s.Turn) },
		}
		return effects[random.IntN(len(effects))]
	}
	m := spec.Model[S]{Name: "bazaar", Init: spec.Only(S{}), AllowDeadlock: seed%4 != 0, MayBeUnused: map[string]bool{}}
	for k, to := range []func(*S) spec.Channel[M]{networks[used[0]], networks[used[1]]} {
		m.Actions = append(m.Actions, spec.ForAll(fmt.Sprint("Send", k), spec.Range(k, 2), func(s *S, k int) bool {
			s.Sent++
			to(s).Send(message(k))
			return true
		}).Bound("few", func(s *S, _ int) bool { return s.Sent < 4 }))
	}
	for k := range 4 {
		name, first, second, from, turn := fmt.Sprint("A", k), effect(), effect(), network(), int8(random.IntN(5))
		act := func(s *S, m M) bool {
			if s.Turn == turn {
				return false
			}
			first(s, m)
			second(s, m)
			return true
		}
		switch random.IntN(4) {
		case 0:
			m.Actions = append(m.Actions, spec.ForEach(name, func(s *S) iter.Seq[M] { return from(s).All() }, act))
		case 1:
			isEarly := func(s *S, _ M) bool { return s.Sent < 4 }
			m.Actions = append(m.Actions, spec.Receive(name, from, act).Bound("early", isEarly))
		default:
			m.Actions = append(m.Actions, spec.Receive(name, from, act))
		}
	}
	if seed%3 == 0 {
		m.Constraints = []spec.Constraint[S]{{Name: "short", Holds: func(s *S) bool { return s.Links.Len() < 3 }}}
	}
	isBad := func(was, now *S, step spec.Step) error {
		isAimed := step.Action == "A1" && fmt.Sprint(step.Args()[0]) == fmt.Sprint(message(2))
		return errorIf(isAimed && was.Sent == 5 && now.Turn == 2)
	}
	m.Properties = []spec.Property[S]{
		spec.StepInvariant("Aimed", isBad),
		spec.AlwaysEventually("Turns", func(s *S) bool { return s.Turn == 0 }),
	}
	m.Fairness = []spec.Fairness{spec.Fair()}
	return m
}

func TestLanesChangeNoResult(t *testing.T) {
	states, words := uint64(0), map[string]int{}
	seeds := uint64(60)
	if testing.Short() {
		seeds = 14
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			e := inLanes(t, explorer.CheckOptions{Liveness: seed%5 == 0}, func() spec.Checkable {
				switch seed % 7 {
				case 0, 1:
					return randomBazaar(seed, func(k int) ping { return ping{k, -k} })
				case 2, 3:
					return randomBazaar(seed, newCrate)
				}
				return randomBazaar(seed, func(k int) flyer { return flyer{uint8(k % 2), 1, "abc"[:k]} })
			})
			if words[e.word()]++; e.Result != nil {
				states += e.Result.Distinct
			}
		})
	}
	if states < 300*seeds || words["error"] > 0 || words["violated"] < int(seeds/12) {
		t.Errorf("the models have %d states, and end with %v", states, words)
	}
}
