package replicated_test

import (
	"cmp"
	"container/list"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/replicated"
	"github.com/mcheck/mcheck/spec"
)

// counter is a grow-only counter, with a spare field for the tests' variations.
type counter struct {
	mu     sync.Mutex
	log    *slog.Logger
	counts map[string]int
	extra  any
}

func (c *counter) merge(other *counter) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.log.Debug("merging")
	for id, n := range other.counts {
		c.counts[id] = max(c.counts[id], n)
	}
}

func (c *counter) sum() (n int) {
	for _, count := range c.counts {
		n += count
	}
	return n
}

func newCounter(string) *counter { return &counter{log: slog.Default(), counts: map[string]int{}} }

type counting = replicated.States[counter, any]

func varied(change func(*counting)) spec.Checkable {
	d := counting{
		New: newCounter, Merge: (*counter).merge, Replicas: 2, Updates: 2,
		Ops:  ops[counter]{"inc": func(c *counter, u update) bool { c.counts[u.Replica]++; return true }},
		Read: func(c *counter) any { return c.sum() }, Want: func(seen []update) any { return uint64(len(seen)) },
	}
	change(&d)
	return d.Model()
}

func merging(merge func(a, b *counter)) spec.Checkable {
	return varied(func(d *counting) { d.Merge = merge })
}

func storing(value func() any) spec.Checkable {
	return varied(func(d *counting) {
		d.Ops["inc"] = func(c *counter, u update) bool { c.counts[u.Replica]++; c.extra = value(); return true }
	})
}

func cached(merge func(a, b *counter)) spec.Checkable {
	return varied(func(d *counting) {
		d.Merge = merge
		d.Ops["inc"] = func(c *counter, u update) bool { c.counts[u.Replica]++; c.extra = nil; return true }
		d.Read = func(c *counter) any { c.extra = cmp.Or[any](c.extra, c.sum()); return c.extra }
	})
}

// expect matches the error, the violation, or else the verdict and its notes.
func expect(t *testing.T, model spec.Checkable, opts explorer.CheckOptions, want string) {
	t.Helper()
	r, err := explorer.Check(t.Context(), model, opts)
	got := fmt.Sprint(err)
	if err == nil && r.Verdict == explorer.Violated {
		got = r.Violations[0].Property + ": " + r.Violations[0].Message + "|" + strings.Join(r.Ledger.Notes.Texts(), "|")
	} else if err == nil {
		said := slices.Concat([]string{string(r.Verdict)}, r.Ledger.Notes.Texts(), r.Ledger.NeverEnabled, r.Warnings)
		said = append(said, r.Reservations.Texts()...)
		got = strings.Join(said, "|")
	}
	if !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("got %q, expected %q", got, want)
	}
}

func TestVariationsOfACounter(t *testing.T) {
	const holds = "^holds$"
	global := map[string]int{}
	for name, c := range map[string]struct {
		model spec.Checkable
		want  string
	}{
		"correct":  {merging((*counter).merge), holds},
		"float":    {storing(func() any { return 0.5 }), holds},
		"function": {storing(func() any { return strings.Compare }), holds},
		"list":     {storing(func() any { return list.New().PushBack(1) }), holds},
		"sync.Map": {storing(func() any { m := new(sync.Map); m.Store(1, 2); return m }), holds},
		"atomic":   {storing(func() any { p := new(atomic.Pointer[int]); p.Store(new(1)); return p }), holds},
		"old time": {storing(func() any { return time.Unix(5, 0) }), holds},
		"cache":    {cached(func(a, b *counter) { a.merge(b); a.extra, b.extra = nil, b.sum() }), holds},
		"shares a constant": {varied(func(d *counting) {
			d.New = func(id string) *counter { c := newCounter(id); c.extra = new(1); return c }
			d.Merge = func(a, b *counter) { a.merge(b); a.extra = b.extra }
		}), holds},
		"no Want": {varied(func(d *counting) { d.Want = nil }), `^holds\|lost updates were not checked`},
		"idle operation": {varied(func(d *counting) { d.Ops["no"] = func(*counter, update) bool { return false } }),
			`^incomplete\|Ops\["no"\] always refused`},

		"stale cache": {cached((*counter).merge), "^(MergeCommutes|StrongConvergence)"},
		"lost update": {varied(func(d *counting) { d.Ops["inc"] = always(func(c *counter) { c.counts[""]++ }) }),
			"^QueryMeetsSpec: r. reads 1, but should read 2"},
		"constant": {varied(func(d *counting) { d.Want, d.Read = nil, func(*counter) any { return 0 } }),
			"^ValueChanges"},
		"changes argument": {merging(func(a, b *counter) { a.merge(b); b.merge(a) }), "^MergeIsolates.*changes its"},
		"keeps argument": {merging(func(a, b *counter) {
			if len(a.counts) == 0 {
				a.counts = b.counts
			}
			a.merge(b)
		}), "^MergeIsolates.*share memory: inc at r. changes r."},

		"clock":   {storing(func() any { return time.Now().Unix() }), `Ops\["inc"\] reads the clock into extra.*Update.Time`},
		"random":  {storing(func() any { return rand.IntN(2) }), `Ops\["inc"\] gave .*Update.ID`},
		"closure": {storing(func() any { n := 0; return func() { n++ } }), "stores a closure in extra"},
		"channel": {storing(func() any { return make(chan int) }), "chan int into extra"},
		"address": {storing(func() any { return map[*int]bool{new(1): true} }), "pointer as a key"},
		"global": {varied(func(d *counting) {
			d.New = func(id string) *counter { c := newCounter(id); c.counts = global; return c }
			d.Ops["inc"] = always(func(c *counter) { c.counts[""] = 1 })
		}), "New gave .*global"},
		"map order": {varied(func(d *counting) {
			d.Want, d.Read = nil, func(c *counter) any { return slices.Collect(maps.Keys(c.counts)) }
		}), "Read gave .*sort the result"},
		"state in map order": {merging(func(a, b *counter) {
			a.merge(b)
			a.extra = slices.Collect(maps.Keys(a.counts))
		}), "Merge gave .*sort it"},
		"tie in map order": {varied(func(d *counting) {
			d.Want, d.Read = nil, func(c *counter) any { return append(slices.Collect(maps.Keys(c.counts)), "")[0] }
		}), "Read gave "},
		"panic": {merging(func(_, b *counter) { _ = b.extra.(int) }),
			`^model counter: Merge, given {counts: {}, extra: nil} and .* panicked at faults_test.go`},
		"lock":            {merging(func(a, _ *counter) { a.mu.Lock() }), "Merge leaves mu locked"},
		"argument's lock": {merging(func(a, b *counter) { b.mu.Lock(); a.merge(b) }), "Merge leaves mu locked"},
		"false refusal": {varied(func(d *counting) {
			d.Ops["inc"] = func(c *counter, _ update) bool { c.extra = 1; return false }
		}), "returned false, but changed"},
		"no Read":      {varied(func(d *counting) { d.Read = nil }), "lacks Read"},
		"no Merge":     {merging(nil), "lacks Merge"},
		"nil op":       {varied(func(d *counting) { d.Ops["inc"] = nil }), `lacks Ops\["inc"\]`},
		"one replica":  {varied(func(d *counting) { d.Replicas = 1 }), "invalid Replicas 1"},
		"many updates": {varied(func(d *counting) { d.Updates = 7 }), "invalid Updates 7"},
	} {
		t.Run(name, func(t *testing.T) { expect(t, c.model, explorer.CheckOptions{}, c.want) })
	}
}

func TestDeadlockNamesItsFunction(t *testing.T) {
	slowtest.Skip(t)
	model := merging(func(a, b *counter) { a.mu.Lock(); a.merge(b) })
	expect(t, model, explorer.CheckOptions{}, "Merge, given .* has not returned")
}

func TestWordsAboutMessages(t *testing.T) {
	d := replicated.Messages[int, int, int]{
		New: zero[int], Read: whole[int], Apply: func(x *int, n int) { *x += n },
		Want: func(u []update) int { return len(u) },
		Ops:  sends[int, int]{"inc": sending(func(x *int) int { *x++; return 1 })},

		Delivery: replicated.Once, Replicas: 2, Updates: 1,
	}
	expect(t, d.Model(), explorer.CheckOptions{}, "^holds.*Want was skipped where a replica had an update but lacked")
	d.Apply = func(*int, int) { panic("no parent") }
	expect(t, d.Model(), explorer.CheckOptions{},
		`when (r2 receives the update r1|r1 receives the update r2)\.1 \(inc\), Apply, given 0 and 1, panicked`)
}

func TestCheckpointIsRefused(t *testing.T) {
	var opts explorer.CheckOptions
	opts.Checkpoints = &explorer.Checkpoints{Dir: t.TempDir()}
	expect(t, merging((*counter).merge), opts, "in one process")
}

func TestEachLawFailsAlone(t *testing.T) {
	merges := map[string]func(a, b *float64){
		"MergeIdempotent": func(a, b *float64) { *a += *b },
		"MergeCommutes":   func(a, b *float64) { *a = *b },
		"MergeAssociates": func(a, b *float64) { *a = (*a + *b) / 2 },
	}
	for broken, merge := range merges {
		model := replicated.States[float64, float64]{
			New: zero[float64], Merge: merge, Read: whole[float64], Updates: 1,
			Ops: ops[float64]{"inc": always(func(x *float64) { *x++ })},
		}.Model()
		for law := range merges {
			want := "^holds"
			if law == broken {
				want = "^" + law
			}
			expect(t, model, explorer.CheckOptions{Properties: []string{law}}, want)
		}
	}
}

// Each type records whether one kind of disorder has happened, and so holds exactly where the network excludes it.
func TestDelivery(t *testing.T) {
	slowtest.Skip(t)
	type inbox struct {
		seen       map[string]update
		disordered bool
	}
	deliveries := []replicated.Delivery{replicated.Unreliable, replicated.Once, replicated.FIFO, replicated.Causal}
	for lastAllowing, disorder := range []func(earlier, later update) bool{
		func(a, b update) bool { return a.ID == b.ID },
		func(a, b update) bool { return a.After(b) && a.Replica == b.Replica },
		func(a, b update) bool { return a.After(b) && a.Time > b.Time },
		func(a, b update) bool { return a.Time == b.Time && a.ID > b.ID },
	} {
		apply := func(x *inbox, u update) {
			for _, earlier := range x.seen {
				x.disordered = x.disordered || disorder(earlier, u)
			}
			x.seen[u.ID] = u
		}
		for k, delivery := range deliveries {
			want := "^holds.*serialised"
			if k <= lastAllowing {
				want = "^StrongConvergence"
			}
			expect(t, replicated.Messages[inbox, update, string]{
				New: func(string) *inbox { return &inbox{seen: map[string]update{}} }, Apply: apply,
				Ops:  sends[inbox, update]{"send": func(x *inbox, u update) (update, bool) { apply(x, u); return u, true }},
				Read: func(x *inbox) string { return fmt.Sprint(len(x.seen), x.disordered) }, Delivery: delivery, Updates: 2,
			}.Model(), explorer.CheckOptions{}, want)
		}
	}
}

// The operation replaces the map, so only a later merge writes to the shared one.
func TestMergeWritesSharedMemory(t *testing.T) {
	expect(t, varied(func(d *counting) {
		d.Ops["inc"] = func(c *counter, u update) bool {
			c.counts = maps.Clone(c.counts)
			c.counts[u.Replica]++
			return true
		}
		d.Merge = func(a, b *counter) {
			if len(a.counts) == 0 {
				a.counts = b.counts
			}
			a.merge(b)
		}
	}), explorer.CheckOptions{}, "^MergeIsolates.*a later merge")
}

// The message has the contents of its receiver afterwards, but lacks the logger.
func TestMessageIsNoReplica(t *testing.T) {
	checktest.Run(t, replicated.Messages[counter, *counter, int]{
		New: newCounter, Apply: (*counter).merge, Read: (*counter).sum, Updates: 1,
		Ops: sends[counter, *counter]{"set": sending(func(c *counter) *counter {
			c.counts["x"], c.extra = 1, "source"
			return &counter{counts: map[string]int{"x": 1}}
		})},
	}.Model())
}

// A delta includes its sender's earlier updates.
func TestDeltas(t *testing.T) {
	checktest.Run(t, replicated.Messages[counter, *counter, int]{
		New: newCounter, Apply: (*counter).merge, Read: (*counter).sum, Updates: 3,
		Want: func(seen []update) int { return len(seen) },
		Ops: sends[counter, *counter]{"inc": func(c *counter, u update) (*counter, bool) {
			if c.counts[u.Replica] == 2 {
				return nil, false
			}
			c.counts[u.Replica]++
			return &counter{counts: map[string]int{u.Replica: c.counts[u.Replica]}}, true
		}},
	}.Model())
}
