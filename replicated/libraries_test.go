package replicated_test

// This file has what real libraries contain, and the settings that their verdicts name.

import (
	"cmp"
	crypto "crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"math/big"
	legacy "math/rand"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/replicated"
	"github.com/mcheck/mcheck/spec"
)

type (
	opened int
	closed int
)

//go:noinline
func lessOf[T cmp.Ordered]() func(a, b T) bool { return cmp.Less[T] }

func starting(extra func() any) spec.Checkable {
	return varied(func(d *counting) {
		d.New = func(id string) *counter { c := newCounter(id); c.extra = extra(); return c }
	})
}

func TestRefusalsNameFieldAndRemedy(t *testing.T) {
	type node struct{ fixed, name uint64 }
	for name, c := range map[string]struct {
		model spec.Checkable
		want  string
	}{
		"comparator": {starting(func() any { return lessOf[int]() }), `^holds\|the comparator in extra is assumed`},
		"address key": {storing(func() any { return map[netip.AddrPort]int{netip.MustParseAddrPort("192.0.2.1:7"): 1} }),
			"^holds$"},
		"random name": {starting(func() any { return node{fixed: 1, name: rand.Uint64()} }),
			`New gave .* so extra.name varies; in place of [a-z ]*, use the ID that New is given; to seed a library`},
		"random tag": {storing(func() any { return rand.Uint64() }), `so extra varies; in place of .* use Update.ID`},
		"random merge": {merging(func(a, _ *counter) { a.extra = rand.Uint64() }),
			`Merge gave .* so extra varies; it must not use random numbers[^;]*$`},
		"choice from a map": {merging(func(a, b *counter) {
			a.merge(b)
			a.extra = append(slices.Collect(maps.Keys(a.counts)), "")[0]
		}), "so extra varies; if that depends on the order of a map, sort its keys first"},
		"slice in map order": {storing(func() any { return slices.Collect(maps.Keys(map[int]int{1: 0, 2: 0})) }),
			"so extra varies; if a slice is built from a map, sort it[^;]*$"},
		"long value":   {storing(func() any { return strings.Repeat("x", 999) + fmt.Sprint(rand.Uint64()) }), "^.{0,600}$"},
		"clock in New": {starting(func() any { return time.Now() }), "New reads the clock into extra; start from a fixed"},
		"clock in Merge": {merging(func(a, _ *counter) { a.extra = time.Now() }),
			"Merge reads the clock into extra; only an operation gets a time.*IgnoreFields"},
	} {
		t.Run(name, func(t *testing.T) { expect(t, c.model, explorer.CheckOptions{}, c.want) })
	}
}

func TestSeededUUIDs(t *testing.T) {
	defer func(original io.Reader) { crypto.Reader = original }(crypto.Reader)
	checktest.Run(t, varied(func(d *counting) {
		d.Ops["inc"] = func(c *counter, u update) bool {
			crypto.Reader = rand.NewChaCha8(sha256.Sum256([]byte(u.ID)))
			var uuid [16]byte
			_, err := crypto.Read(uuid[:])
			c.counts[fmt.Sprintf("%x", uuid)]++
			return err == nil
		}
	}))
}

func TestDynamicTypes(t *testing.T) {
	// Each replica reads its count as a value of its own type.
	reading := func(first, second func(int) any, want func([]update) any) spec.Checkable {
		return varied(func(d *counting) {
			d.New = func(id string) *counter { c := newCounter(id); c.extra = id; return c }
			d.Read = func(c *counter) any { return map[any]func(int) any{"r1": first, "r2": second}[c.extra](c.sum()) }
			d.Want = want
		})
	}
	asInt, asFloat := func(n int) any { return n }, func(n int) any { return float64(n) }
	asOpened, asClosed := func(n int) any { return opened(n) }, func(n int) any { return closed(n) }
	asKey := func(as func(int) any) func(int) any { return func(n int) any { return map[any]bool{as(n): true} } }
	for name, c := range map[string]struct {
		model spec.Checkable
		want  string
	}{
		"declared": {reading(asOpened, asClosed, nil), `r1 reads 0 \(with the type \w+.opened\) and r2 reads 0 .*closed`},
		"numbers":  {reading(asInt, asFloat, nil), "^StrongConvergence.*float64"},
		"keys":     {reading(asKey(asOpened), asKey(asClosed), nil), "^StrongConvergence.*closed"},
		"wanted": {reading(asOpened, asOpened, func(seen []update) any { return closed(len(seen)) }),
			"^QueryMeetsSpec.*opened.*should read.*closed"},
		"plain Want": {reading(asOpened, asOpened, func(seen []update) any { return len(seen) }), "^holds$"},
		"argument": {varied(func(d *counting) {
			d.New = func(id string) *counter { c := newCounter(id); c.extra = opened(0); return c }
			d.Merge = func(a, b *counter) { a.merge(b); b.extra = closed(0) }
		}), "^MergeIsolates.*changes its argument"},
	} {
		t.Run(name, func(t *testing.T) { expect(t, c.model, explorer.CheckOptions{}, c.want) })
	}
}

func TestMergeKeepsPartOfItsArgument(t *testing.T) {
	type parts struct {
		first, own int
		list       []int
		large      big.Int
		kept       any
	}
	for name, keep := range map[string]func(a, b *parts){
		"field":   func(a, b *parts) { a.kept = &b.own },
		"element": func(a, b *parts) { a.kept = b.list[1:] },
		"big.Int": func(a, b *parts) { a.large = b.large },
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, replicated.States[parts, int]{
				New: func(string) *parts {
					p := &parts{first: 1, list: []int{0, 0}}
					p.large.SetBit(&p.large, 2, 1)
					return p
				},
				Ops:   ops[parts]{"set": always(func(p *parts) { p.own, p.list[1] = 1, 1; p.large.SetBit(&p.large, 0, 1) })},
				Merge: keep, Read: func(p *parts) int { return p.own }, Replicas: 2, Updates: 1,
			}.Model(), explorer.CheckOptions{Properties: []string{"MergeIsolates"}}, "^MergeIsolates.*share memory")
		})
	}
}

func TestViolationNamesItsSetting(t *testing.T) {
	sum := func(inc, reset func(*int) int) replicated.Messages[int, int, int] {
		return replicated.Messages[int, int, int]{
			New: zero[int], Read: whole[int], Apply: func(x *int, n int) { *x += n }, Replicas: 2, Updates: 2,
			Ops: sends[int, int]{"inc": sending(inc), "reset": sending(reset)},
		}
	}
	inc, reset := func(x *int) int { *x++; return 1 }, func(x *int) (by int) { by, *x = -*x, 0; return by }
	expect(t, sum(inc, reset).Model(), explorer.CheckOptions{},
		`\|messages may arrive in any order, any number of times \(Delivery: Unreliable\)\|`+
			`the check passes with Delivery: replicated.Once;[^|]*$`)

	ordered := sum(inc, reset) // it drops what would make it negative
	ordered.Ops = sends[int, int]{"flip": func(x *int, u update) (int, bool) {
		if u.Replica != "r1" {
			return 0, false
		}
		*x = 1 - *x
		return 2**x - 1, true
	}}
	ordered.Apply = func(x *int, n int) { *x = max(0, *x+n) }
	expect(t, ordered.Model(), explorer.CheckOptions{}, `passes with Delivery: replicated.FIFO;[^|]*$`)

	prepareOnly := sum(inc, func(x *int) int { return -*x })
	prepareOnly.Delivery = replicated.Causal
	expect(t, prepareOnly.Model(), explorer.CheckOptions{},
		`\(Delivery: Causal\)\|Ops\["reset"\] always left its own replica unchanged; it must apply[^|]*$`)

	// The run ends after one reset, of a replica that had nothing to reset.
	early := sum(inc, reset)
	early.Want = func(seen []update) int { return len(seen) }
	expect(t, early.Model(), explorer.CheckOptions{}, `^QueryMeetsSpec.*\(Delivery: Unreliable\)$`)

	copied := varied(func(d *counting) { d.Want, d.Ops["lost"] = nil, always(func(*counter) {}) })
	expect(t, copied, explorer.CheckOptions{}, `^incomplete.*\|Ops\["lost"\] always left its own replica unchanged$`)
}

func TestVerdictNamesItsSize(t *testing.T) {
	run := display.Run{Result: checktest.Run(t, merging((*counter).merge))}
	if got, want := run.Title(), "counter with 2 replicas and 2 updates"; got != want {
		t.Errorf("got the title %q, expected %q", got, want)
	}
}

// sketch is a large value with few states.
type sketch struct{ ranks [16384]uint8 }

func sketches(updates int) replicated.States[sketch, any] {
	add := func(k int) func(*sketch, update) bool { return always(func(s *sketch) { s.ranks[k] = 1 }) }
	return replicated.States[sketch, any]{
		New: zero[sketch], Ops: ops[sketch]{"add x": add(5), "add y": add(900)}, Updates: updates,
		Read: func(s *sketch) any { return s.ranks[5] + s.ranks[900] },
		Merge: func(a, b *sketch) {
			for k := range a.ranks {
				a.ranks[k] = max(a.ranks[k], b.ranks[k])
			}
		},
	}
}

func TestLargeValuesAreRepeatedLess(t *testing.T) {
	d, calls := sketches(1), 0
	d.Replicas, d.Ops = 2, ops[sketch]{"add": always(func(s *sketch) { s.ranks[5] = 1 })}
	d.Read = func(s *sketch) any { calls++; return s.ranks[5] }
	checktest.Run(t, d.Model())
	if most := 2 * 2 * 50; calls > most { // two values, each read for the result and for what Read leaves
		t.Errorf("Read was called %d times, expected at most %d", calls, most)
	}
}

// The order of a real map is random, so the test stands in for the rarer one: it comes once in 24 calls.
func TestLargeValueInMapOrder(t *testing.T) {
	d, calls := sketches(1), 0
	d.Read = func(*sketch) any {
		if calls++; calls%24 == 0 {
			return []string{"y", "x"}
		}
		return []string{"x", "y"}
	}
	expect(t, d.Model(), explorer.CheckOptions{}, "Read gave .*sort the result")
}

// BenchmarkCostlyTypes checks types whose values are large. Each should take at most three times the CPU time of
// "mcheck raft".
func BenchmarkCostlyTypes(b *testing.B) {
	type tagged struct {
		tags   map[uint64]bool
		source *legacy.Rand // it has 607 words, and takes long to seed
	}
	seeded := replicated.States[tagged, int]{
		New:   func(id string) *tagged { return &tagged{map[uint64]bool{}, legacy.New(legacy.NewSource(int64(id[1])))} },
		Merge: func(a, b *tagged) { maps.Copy(a.tags, b.tags) },
		Read:  func(s *tagged) int { return len(s.tags) },
		Ops:   ops[tagged]{"add": always(func(s *tagged) { s.tags[s.source.Uint64()] = true })}, Updates: 3,
	}
	for name, model := range map[string]func() spec.Checkable{"Sketch": sketches(4).Model, "Seeded": seeded.Model} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				checktest.Run(b, model())
			}
		})
	}
}
