package main

import (
	"container/list"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
	"sort"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/spec"
)

type byLuck []int

func (b byLuck) Len() int           { return len(b) }
func (b byLuck) Swap(i, j int)      { b[i], b[j] = b[j], b[i] }
func (b byLuck) Less(_, _ int) bool { return rand.Intn(2) == 0 } // warning-sorted

var spent struct{ total atomic.Int64 }

func delay(n int, jitter bool) int {
	if n > 0 && jitter {
		n += rand.Intn(n) // warning-literal
	}
	return n
}

type (
	edit interface{ apply(*State) }
	up   struct{}
	down struct{}
)

func (up) apply(s *State)   { s.N++ }
func (down) apply(s *State) { s.N-- }

type timeouts struct{ election int }

func (t timeouts) tick(s *State) bool { return s.N < t.election }

type Varied struct{ Timeout int }

func base(name string) spec.Model[Varied] {
	return spec.Model[Varied]{Name: name, Init: spec.Only(Varied{2}),
		Actions: []spec.Action[Varied]{spec.Do("Step", func(*Varied) bool { return true })}}
}

func variant() spec.Model[Varied] {
	m := base("warning-variant")
	m.Init = spec.Only(Varied{rand.Intn(3)}) // warning-variant
	return m
}

// escaping has effects whose way the analysis cannot follow exactly.
func escaping() []spec.Model[State] {
	drawn := timeouts{rand.Intn(3)}
	draw := func() int { return 3 + shared.Intn(3) }
	limit := draw()
	return []spec.Model[State]{
		do("clean-drawn", drawn.tick),
		always("clean-limit", func(s *State) { s.N = min(s.N+1, limit) }),
		always("warning-literal", func(s *State) { s.N = delay(s.N, false) }),
		always("warning-shortcut", func(s *State) {
			lost := func(rate float64) bool { return rate > 0 && rand.Float64() < rate } // warning-shortcut
			if !lost(0) {
				s.N++
			}
		}),
		always("warning-callee", func(s *State) {
			handle := func(s *State) { s.N++ }
			if rand.Intn(9) == 0 { // warning-callee
				handle = func(*State) {}
			}
			handle(s)
		}),
		always("warning-implementation", func(s *State) {
			var e edit = up{}
			if rand.Intn(9) == 0 { // warning-implementation
				e = down{}
			}
			e.apply(s)
		}),
		always("warning-type", func(s *State) {
			switch []any{1, ""}[rand.Intn(2)].(type) { // warning-type
			case int:
				s.N++
			}
		}),
		always("error-place", func(s *State) { s.Nodes[rand.Intn(2)].ID++ }), // error-place
		do("clean-length", func(s *State) bool {
			var latencies []time.Duration
			for range s.N {
				latencies = append(latencies, time.Since(s.At))
			}
			log.Print(latencies)
			return len(latencies) < 2
		}),
		do("warning-present", func(s *State) bool {
			_, ok := map[int]time.Time{1: time.Now()}[s.N] // warning-present
			return ok
		}),
		always("warning-position", func(s *State) {
			for k := range []time.Time{time.Now()} { // warning-position
				s.N = k
			}
		}),
		always("error-ranged", func(s *State) {
			for _, at := range []time.Time{time.Now()} { // error-ranged
				s.At = at
			}
		}),
		always("warning-fallback", func(s *State) {
			pick := func(r *rand.Rand) int {
				if r == nil {
					return rand.Intn(2) // warning-fallback
				}
				return r.Intn(2)
			}
			s.N = pick(rand.New(rand.NewSource(int64(s.N))))
		}),
		always("warning-unset", func(s *State) {
			timeout := func(n Node) int64 {
				if n.Until <= 0 {
					return rand.Int63() // warning-unset
				}
				return n.Until
			}
			s.N = int(timeout(Node{Until: int64(s.N) + 1}))
		}),
		always("warning-pointer", func(s *State) {
			n := 0
			p := &n
			*p = rand.Int() // warning-pointer
			s.N = n
		}),
		always("warning-alias", func(s *State) {
			n := new(Node)
			alias := n
			alias.Until = time.Now().Unix() // warning-alias
			s.N = int(n.Until)
		}),
		always("warning-file", func(s *State) {
			os.Setenv("LEASE", time.Now().String()) // warning-file
			s.N = len(os.Getenv("LEASE"))
		}),
		always("warning-list", func(s *State) {
			l := list.New()
			e := l.PushBack(0)
			if rand.Intn(2) == 0 { // warning-list
				l.Init()
			}
			s.N = e.Value.(int) + l.Len()
		}),
		always("warning-sorted", func(s *State) { sort.Sort(byLuck(s.List)) }),
		always("warning-overwritten", func(s *State) {
			at := time.Now() // warning-overwritten
			log.Print(at)
			at = s.At
			s.At = at.Add(time.Second)
		}),
		always("warning-nested", func(s *State) {
			event := struct{ node Node }{Node{ID: s.N, Until: time.Now().Unix()}} // warning-nested
			s.N = event.node.ID
		}),
		always("warning-cloned", func(s *State) {
			for _, n := range slices.Clone([]Node{{ID: s.N, Until: time.Now().Unix()}}) { // warning-cloned
				s.N = n.ID
			}
		}),
		always("error-element", func(s *State) { s.Seq.Append(Node{Until: time.Now().Unix()}) }), // error-element
		always("error-printed", func(s *State) {
			s.N = len(fmt.Sprint(Node{Until: time.Now().Unix()})) // error-printed
		}),
		always("clean-counter", func(s *State) {
			began := time.Now()
			s.N++
			spent.total.Add(int64(time.Since(began)))
			fmt.Fprintln(os.Stderr, began)
		}),
	}
}
