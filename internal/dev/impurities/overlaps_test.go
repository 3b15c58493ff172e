package impurities

import (
	"bytes"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	jobs "github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/spec"
)

// script returns a model that takes the steps in order.
func script[S any](initial S, pc func(*S) *int, steps ...func(*S)) spec.Model[S] {
	var updates []func(*S) bool
	for k, step := range steps {
		updates = append(updates, func(s *S) bool {
			if *pc(s) != k {
				return false
			}
			*pc(s)++
			step(s)
			return true
		})
	}
	return modelOf(initial, updates...)
}

type note struct{ Entries []int }

func (note) Ends() (from, to any) { return "a", "b" }

type flatLogs struct {
	PC      int
	A, B, C []int
	Array   [2]int
	Notes   []note
	Set     spec.Set[note]
	Seq     spec.Seq[note]
	Net     spec.Messages[note]
}

type linkedLogs struct {
	PC  int
	A   []int
	Map map[string][]int
	P   *note
	At  *int
	Any any
}

type buffered struct {
	PC  int
	W   bytes.Buffer
	Out []byte
}

func flatScript(steps ...func(*flatLogs)) spec.Model[flatLogs] {
	return script(flatLogs{A: []int{1}}, func(s *flatLogs) *int { return &s.PC }, steps...)
}

func linkedScript(steps ...func(*linkedLogs)) spec.Model[linkedLogs] {
	return script(linkedLogs{A: []int{1}, Map: map[string][]int{}}, func(s *linkedLogs) *int { return &s.PC }, steps...)
}

func shareLog(s *flatLogs)     { s.B = s.A[0:] }
func overwriteLog(s *flatLogs) { s.A = append(s.A[:0], 9) }

func refused(t *testing.T, m spec.Checkable, o explorer.CheckOptions, fields, step string) {
	t.Helper()
	verdict, err := check(t, m, o)
	for _, want := range []string{fields + " share memory", "action " + step, "slices.Clone"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Fatalf("verdict %q, error %v; expected %q", verdict, err, want)
		}
	}
}

func TestWritesThroughOverlaps(t *testing.T) {
	type flat = flatLogs
	type linked = linkedLogs
	write := func(s *linked) { s.A[0] = 9 }
	both, captured, first := []int{1}, []int{1}, []int{1}
	initial, reset := flatScript(overwriteLog), flatScript(overwriteLog, func(s *flat) { s.A = first })
	initial.Init, reset.Init = spec.Only(flat{A: []int{2}}, flat{A: both, B: both}), spec.Only(flat{A: first})
	either := flatScript(func(s *flat) { s.B = slices.Clone(s.A) }, overwriteLog)
	either.Actions = append(either.Actions, spec.Do("Share", func(s *flat) bool {
		if s.PC > 0 {
			return false
		}
		s.PC, s.B = 1, s.A
		return true
	}))
	keep := func(s *flat, n note) bool { s.B = n.Entries; return true }
	zero := func(s *flat) {
		if len(s.B) > 0 {
			s.B[0] = 0
		}
	}
	argument := flatScript(func(s *flat) { s.Notes = []note{{[]int{1}}} }, zero)
	argument.Actions = append(argument.Actions, spec.ForEachIn("Keep", func(s *flat) []note { return s.Notes }, keep))
	received := flatScript(func(s *flat) { s.Net.Send(note{[]int{1}}) }, zero)
	received.Actions = append(received.Actions,
		spec.Receive("Keep", func(s *flat) spec.Channel[note] { return &s.Net }, keep))
	late := slices.Concat([]func(*flat){shareLog}, slices.Repeat([]func(*flat){func(*flat) {}}, 100))
	const outside = " and a package-level or captured slice"
	for name, c := range map[string]struct {
		model        spec.Checkable
		fields, step string
	}{
		"field":    {flatScript(shareLog, overwriteLog), "A and B", "Step1"},
		"initial":  {initial, "A and B", "Step0"},
		"either":   {either, "A and B", "Step1"},
		"late":     {flatScript(append(late, overwriteLog)...), "A and B", "Step101"},
		"argument": {argument, "B and Notes[0].Entries", "Step1"},
		"received": {received, "B and Net[0].Entries", "Step1"},
		"captured": {flatScript(func(s *flat) { s.A = captured }, overwriteLog), "A" + outside, "Step1"},
		"reset":    {reset, "a and a package-level or captured variable", "Step1"},
		"capacity": {flatScript(func(s *flat) { s.A = make([]int, 1, 2) }, func(s *flat) { s.B = append(s.A, 1) },
			func(s *flat) { s.C = append(s.A, 2) }), "A and B", "Step2"},
		"large": {flatScript(func(s *flat) { s.A = make([]int, 1, 2000) },
			func(s *flat) { s.B = append(s.A, make([]int, 1000)...) }, overwriteLog), "A and B", "Step2"},
		"empty": {flatScript(func(s *flat) { s.A = s.A[:0] }, shareLog, func(s *flat) { s.B = append(s.B, 2) },
			overwriteLog), "A and B", "Step3"},
		"array": {flatScript(func(s *flat) { s.B = s.Array[:] }, func(s *flat) { s.Array[1]++ }),
			"B and Array", "Step1"},
		"set": {flatScript(func(s *flat) { s.Set.Add(note{s.A}) }, overwriteLog), "A and Set[0].Entries", "Step1"},
		"seq": {flatScript(func(s *flat) { s.Seq.Append(note{s.A}) }, overwriteLog), "A and Seq[0].Entries", "Step1"},
		"net": {flatScript(func(s *flat) { s.Net.Send(note{s.A}) }, overwriteLog), "A and Net[0].Entries", "Step1"},
		"map": {linkedScript(func(s *linked) { s.Map["k"] = s.A }, write), "A and Map[k]", "Step1"},
		"ptr": {linkedScript(func(s *linked) { s.P = &note{s.A} }, write), "A and P.Entries", "Step1"},
		"any": {linkedScript(func(s *linked) { s.Any = note{s.A} }, write), "A and Any.Entries", "Step1"},
		"buffer": {script(buffered{}, func(s *buffered) *int { return &s.PC },
			func(s *buffered) { s.W.WriteByte('a'); s.Out = s.W.Bytes(); s.W.Reset() },
			func(s *buffered) { s.W.WriteByte('b') }), "Out and W.buf", "Step1"},
		"element": {linkedScript(func(s *linked) { s.At, s.A = &s.A[0], s.A[:0] },
			func(s *linked) { s.A = append(s.A, 9) }), "A and At", "Step1"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, o := range []explorer.Options{
				{}, {Workers: 3}, {Order: explorer.DFS}, {Order: explorer.Simulate, Walks: 50, MaxDepth: 400},
			} {
				refused(t, c.model, explorer.CheckOptions{Options: o}, c.fields, c.step)
			}
		})
	}
	if got := slices.Concat(both, captured, first); !slices.Equal(got, []int{1, 1, 1}) {
		t.Errorf("the model's own slices are now %v", got)
	}
}

func TestInitialStateSharesAVariable(t *testing.T) {
	limits, config := []int{1}, &note{[]int{1}}
	sliced := flatScript(func(s *flatLogs) { s.A[0] = 9 }, func(s *flatLogs) { s.Array[0] = limits[0] })
	sliced.Init = spec.Only(flatLogs{A: limits})
	pointed := linkedScript(func(s *linkedLogs) { s.P.Entries = nil })
	pointed.Init = spec.Only(linkedLogs{P: config})
	pointed.Properties = []spec.Property[linkedLogs]{spec.Invariant("Kept", func(*linkedLogs) error {
		if len(config.Entries) == 0 {
			return errors.New("lost")
		}
		return nil
	})}
	const shared = " and a package-level or captured variable share memory"
	for want, m := range map[string]spec.Checkable{
		"a" + shared + ", so a write to one changes the other: action Step1 reads": sliced, "p.entries" + shared: pointed,
	} {
		if verdict, err := check(t, m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("verdict %q, error %v; expected %q", verdict, err, want)
		}
	}
	if limits[0] != 1 || len(config.Entries) != 1 {
		t.Errorf("the variables are now %v and %v", limits, config)
	}
}

// In a proof, the overlap may come later than the states that are vetted before it.
func TestProofWithOverlap(t *testing.T) {
	for _, writes := range []bool{true, false} {
		m := flatScript(shareLog, func(s *flatLogs) {
			if writes {
				s.A[0] = 0
			}
		})
		m.Induction = &spec.Induction[flatLogs]{
			States: []spec.Variable[flatLogs]{
				spec.Choose("pc", spec.Range(0, 2), func(s *flatLogs, v int) { s.PC = v }),
				spec.Choose("a", spec.Range(0, 1), func(s *flatLogs, v int) { s.A = []int{v} }),
				spec.Choose("b", spec.Range(0, 1), func(s *flatLogs, v int) { s.B = slices.Repeat([]int{1}, v) }),
			},
			Lemmas: []spec.Lemma[flatLogs]{spec.NewLemma("Sent", func(s *flatLogs) error {
				if s.PC == 0 && s.A[0] != 1 || slices.Contains(s.B, 0) {
					return errors.New("changed")
				}
				return nil
			})},
		}
		n, err := m.Untyped().CompileInduction()
		if err != nil {
			t.Fatal(err)
		}
		r, err := induct.Check(t.Context(), n, induct.Options{Workers: 1})
		if writes && (err == nil || !strings.Contains(err.Error(), "A and B share memory")) ||
			!writes && (err != nil || r.Verdict != induct.Proved) {
			t.Errorf("writes %v: result %+v, error %v", writes, r, err)
		}
		if err := jobs.Vet(t.Context(), m.Untyped(), 1); (err != nil) != writes {
			t.Errorf("writes %v: Vet returns %v", writes, err)
		}
	}
}

type peer struct{ spec.Index }

type letter struct {
	From, To peer
	Entries  []int
}

type peers struct {
	Logs spec.Fn[peer, note, [2]note]
	Net  spec.Messages[letter]
}

// The reductions run a handler that only replies without taking a step.
func TestOverlapInAReply(t *testing.T) {
	nodes := spec.NewDomain[peer](1)
	p := slices.Collect(nodes.All())[0]
	net := &spec.Network[peers, peer, note, letter]{
		Channel: func(s *peers) spec.Channel[letter] { return &s.Net },
		Node:    func(s *peers, p peer) *note { return s.Logs.At(p) },
		From:    func(m *letter) peer { return m.From },
		To:      func(m *letter) peer { return m.To },
	}
	var initial peers
	initial.Logs.At(p).Entries = []int{1}
	m := modelOf(initial,
		func(s *peers) bool { s.Net.Send(letter{From: p, To: p}); return true },
		func(s *peers) bool { s.Logs.At(p).Entries[0] = 2; return true })
	m.Domains, m.Network = []spec.AnyDomain{nodes}, net
	m.Actions = append(m.Actions, spec.Handle("Reply", net, func(n *note, m letter, out *spec.Outbox[letter]) bool {
		if len(m.Entries) == 0 {
			out.Send(letter{p, p, n.Entries})
		}
		return true
	}))
	for _, o := range []explorer.CheckOptions{{}, unreduced} {
		refused(t, m, o, "Logs[0].Entries and Net[1].Entries", "Step1")
	}
}

func TestOverlapBeforeACheckpoint(t *testing.T) {
	idle := func(*flatLogs) {}
	m := flatScript(slices.Concat([]func(*flatLogs){shareLog}, slices.Repeat([]func(*flatLogs){idle}, 9),
		[]func(*flatLogs){overwriteLog})...)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m.Properties = []spec.Property[flatLogs]{spec.Invariant("Interrupts", func(s *flatLogs) error {
		if s.PC == 5 {
			cancel()
		}
		return nil
	})}
	o := explorer.CheckOptions{Options: explorer.Options{Checkpoints: &explorer.Checkpoints{Dir: t.TempDir()}}}
	r, err := explorer.Check(ctx, m, o)
	if err != nil || r.Verdict != explorer.Incomplete {
		t.Fatalf("result %+v, error %v", r, err)
	}
	o.Checkpoints.Resume = true
	refused(t, m, o, "A and B", "Step10")
}

func TestCounterexampleThatOnlyCopiesHave(t *testing.T) {
	m := flatScript(shareLog, overwriteLog)
	m.Properties = []spec.Property[flatLogs]{spec.Invariant("Same", func(s *flatLogs) error {
		if s.PC > 0 && s.A[0] != s.B[0] {
			return errors.New("they differ")
		}
		return nil
	})}
	refused(t, m, explorer.CheckOptions{}, "A and B", "Step1")
}

type lateMedian struct {
	Match  []int
	Counts [2]int
	Median int
}

// A step that sorts the result of append reorders the state if the slice has spare capacity. This one is enabled only
// in the last of 201 × 201 states, when no other test for impure code still looks at every step.
func TestLateSortOfAnAppend(t *testing.T) {
	const limit = 200
	count := func(k int) func(*lateMedian) bool {
		return func(s *lateMedian) bool {
			if s.Counts[k] == limit {
				return false
			}
			s.Counts[k]++
			return true
		}
	}
	median := func(s *lateMedian) bool {
		if s.Counts != [2]int{limit, limit} {
			return false
		}
		all := append(s.Match, 1)
		slices.Sort(all)
		s.Median = all[1]
		return true
	}
	m := modelOf(lateMedian{Match: append(make([]int, 0, 4), 3, 2)}, count(0), count(1), median)
	verdict, err := check(t, m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
	if want := "action Step2 gives match = [1, 2]"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("verdict %q, error %v; expected %q", verdict, err, want)
	}
}

func TestHarmlessOverlaps(t *testing.T) {
	type flat = flatLogs
	constant := []int{7}
	// This domain reuses its buffer, and the action changes its argument.
	argument := flatScript(shareLog)
	argument.Actions = append(argument.Actions, spec.ForEach("Take", func(s *flat) iter.Seq[[]int] {
		buffer := []int{2}
		return func(yield func([]int) bool) {
			if yield(s.A) && yield(buffer) {
				buffer[0] = 3
				yield(buffer)
			}
		}
	}, func(s *flat, values []int) bool {
		values[0] *= 2
		s.C = values
		return true
	}))
	for name, c := range map[string]struct {
		model  spec.Checkable
		states uint64
	}{
		"append": {flatScript(shareLog, func(s *flat) { s.A = append(s.A, 2, 3) }, shareLog,
			func(s *flat) { s.A = append(s.A, 4) }), 5},
		"dropped":  {flatScript(shareLog, func(s *flat) { s.B = nil }, overwriteLog), 4},
		"constant": {flatScript(func(s *flat) { s.B = constant }, overwriteLog), 3},
		"argument": {argument, 8},
	} {
		r, err := explorer.Check(t.Context(), c.model, explorer.CheckOptions{})
		if err != nil || r.AsSearched().Verdict != explorer.Holds || r.Distinct != c.states {
			t.Errorf("%s: result %+v, error %v; expected %d states", name, r, err, c.states)
		} else if doubted := r.Reservations.Has(reservation.SharedSlices); doubted != (name == "argument") {
			t.Errorf("%s: the warnings are %q", name, r.Warnings)
		}
	}
}

// BenchmarkSlicesBesideSeq searches three logs of up to four bits. Only plain slices are watched for overlap.
func BenchmarkSlicesBesideSeq(b *testing.B) {
	d := spec.NewDomain[server](6)
	number := map[server]int{}
	for i := range d.All() {
		number[i] = len(number)
	}
	b.Run("Seq", counting(d, [3]spec.Seq[int]{}, func(s *[3]spec.Seq[int], i server) bool {
		log := &s[number[i]/2]
		if log.Len() == 4 {
			return false
		}
		log.Append(number[i] % 2)
		return true
	}))
	b.Run("slice", counting(d, [3][]int{}, func(s *[3][]int, i server) bool {
		log := &s[number[i]/2]
		if len(*log) == 4 {
			return false
		}
		*log = append(*log, number[i]%2)
		return true
	}))
}
