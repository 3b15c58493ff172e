package main

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"log"
	"math/big"
	"math/rand"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"text/template"
	"time"

	"github.com/mcheck/mcheck/spec"
)

var errLate = errors.New("late")

func lease(s *State) error {
	if time.Now().After(s.At) { // error-wrapped-error
		return errLate
	}
	return nil
}

func orNow(at time.Time) time.Time {
	if at.IsZero() {
		at = time.Now() // warning-default
	}
	return at
}

type lateError struct{ at time.Time }

func (*lateError) Error() string { return "late" }

type age struct{ since time.Time }

func (a age) String() string { return time.Since(a.since).String() } // error-stringer

type timed struct{ now func() time.Time }

type backoff struct{ jitter func(int) int }

func withJitter(f func(int) int) func(*backoff) { return func(b *backoff) { b.jitter = f } }

type watchdog struct{ fired bool }

func (w *watchdog) fire()         { w.fired = true }
func (w *watchdog) expired() bool { return w.fired }

func tick(s *State) bool { return s.N < 3 }

func others() []spec.Model[State] {
	var expired atomic.Bool
	var rules sync.Map
	rules.Store("ttl", func(int8) bool { return time.Now().Second() > 0 }) // warning-registry
	clock := sync.OnceValue(func() func() time.Time { return time.Now })
	dog := new(watchdog)
	time.AfterFunc(time.Hour, dog.fire) // warning-watchdog
	jobs := make(chan func())
	time.AfterFunc(time.Hour, func() { expired.Store(true) })      // warning-background
	early := func(*State) bool { return time.Now().Year() < 2000 } // error-early
	bounded, free := do("error-early", tick), do("clean-unbounded", tick)
	bounded.Actions[0] = spec.Do("Tick", tick).Bound("early", early)
	return []spec.Model[State]{
		bounded, free,
		do("warning-background", func(*State) bool { return expired.Load() }),
		do("error-pid", func(s *State) bool { return os.Getpid() > s.N }), // error-pid
		do("warning-registry", func(*State) bool {
			rule, _ := rules.Load("ttl")
			return rule.(func(int8) bool)(1)
		}),
		do("clean-nil", func(s *State) bool {
			refuse := func() error {
				if s.N > 2 {
					return &lateError{time.Now()}
				}
				return nil
			}
			return refuse() == nil
		}),
		do("warning-once", func(s *State) bool { return clock()().After(s.At) }), // warning-once
		do("warning-watchdog", func(*State) bool { return dog.expired() }),
		do("warning-field", func(s *State) bool {
			nodes := []Node{{ID: s.N, Until: time.Now().Unix()}} // warning-field
			return slices.ContainsFunc(nodes, func(n Node) bool { return n.ID > 0 })
		}),
		always("clean-continue", func(s *State) {
			for k := range 2 {
				s.N = k
				if time.Since(s.At) < time.Second {
					continue
				}
				log.Print("slow")
			}
		}),
		do("warning-cancelled", func(*State) bool {
			ctx, cancel := context.WithCancel(context.Background())
			if rand.Intn(9) == 0 { // warning-cancelled
				cancel()
			}
			return ctx.Err() == nil
		}),
		always("error-writer", func(s *State) {
			var b bytes.Buffer
			func(w io.Writer) { fmt.Fprint(w, time.Now()) }(&b) // error-writer
			s.N = b.Len()
		}),
		always("warning-jitter", func(s *State) {
			b := &backoff{jitter: func(int) int { return 0 }}
			withJitter(rand.Intn)(b)
			s.N = b.jitter(3) // warning-jitter
		}),
		always("error-log", func(s *State) {
			var b bytes.Buffer
			log.New(&b, "", 0).Print(time.Now()) // error-log
			s.N = b.Len()
		}),
		always("warning-stamp", func(s *State) {
			var b bytes.Buffer
			log.New(&b, "", log.LstdFlags).Print(s.N) // warning-stamp
			s.N = b.Len()
		}),
		always("clean-logger", func(s *State) { log.New(io.Discard, "", log.Ltime).Print(time.Now(), s.N) }),
		always("warning-ready", func(s *State) {
			ack, drop := make(chan bool, 1), make(chan bool, 1)
			ack <- true
			drop <- true
			select { // warning-ready
			case <-ack:
				s.N++
			case <-drop:
			}
		}),
		do("error-stopped", func(*State) bool { return time.AfterFunc(time.Second, func() {}).Stop() }), // error-stopped
		do("warning-throttled", func(s *State) bool {
			s.N++
			if time.Now().Second() > 0 { // warning-throttled
				return true
			}
			log.Print(s.N)
			return true
		}),
		always("warning-receiver", func(s *State) {
			n := new(big.Int)
			n.SetInt64(time.Now().Unix()) // warning-receiver
			s.N = n.BitLen()
		}),
		always("warning-address", func(s *State) {
			var b bytes.Buffer
			template.Must(template.New("").Parse("{{.}}")).Execute(&b, time.Now()) // warning-address
			s.N = b.Len()
		}),
		do("warning-extracted", func(*State) bool {
			late, _ := errors.AsType[*lateError](fmt.Errorf("%w", &lateError{time.Now()})) // warning-extracted
			return late.at.IsZero()
		}),
		always("error-hashed", func(s *State) {
			h := sha256.New()
			io.WriteString(h, time.Now().String()) // error-hashed
			var sum [32]byte
			h.Sum(sum[:0])
			s.N = int(sum[0])
		}),
		always("error-stringer", func(s *State) { s.N = len(fmt.Sprint([]age{{s.At}})) }),
		always("clean-stringer", func(s *State) { fmt.Fprintln(os.Stderr, age{s.At}) }),
		always("error-key", func(s *State) {
			key, _, _ := ed25519.GenerateKey(nil) // error-key
			s.N = int(key[0])
		}),
		always("warning-entries", func(s *State) {
			fields := map[string]int{"at": time.Now().Second(), "n": 1} // warning-entries
			s.N = fields["n"]
		}),
		always("warning-option", func(s *State) {
			t := &timed{now: time.Now}
			for _, option := range []func(*timed){func(t *timed) { t.now = func() time.Time { return s.At } }} {
				option(t)
			}
			s.At = t.now() // warning-option
		}),
		do("error-wrapped-error", func(s *State) bool { return errors.Is(fmt.Errorf("renew: %w", lease(s)), errLate) }),
		do("clean-message", func(*State) bool { return errors.Is(fmt.Errorf("%v: %w", time.Now(), errLate), errLate) }),
		always("error-buffered", func(s *State) {
			var b bytes.Buffer
			w := bufio.NewWriter(&b)
			fmt.Fprint(w, time.Now()) // error-buffered
			w.Flush()
			s.N = b.Len()
		}),
		do("clean-encoded", func(*State) bool { return json.NewEncoder(os.Stderr).Encode(time.Now()) == nil }),
		do("warning-hash", func(*State) bool { return new(maphash.Hash).Sum64() > 0 }), // warning-hash
		always("warning-default", func(s *State) { s.At = orNow(s.At.Add(time.Second)) }),
		do("error-json", func(s *State) bool {
			data, _ := json.Marshal(Node{Until: time.Now().Unix()}) // error-json
			var n Node
			return json.Unmarshal(data, &n) == nil && n.Until > 0
		}),
		always("error-decoded", func(s *State) {
			data, _ := json.Marshal(time.Now().Unix()) // error-decoded
			json.Unmarshal(data, &s.N)
		}),
		always("error-gob", func(s *State) {
			var b bytes.Buffer
			gob.NewEncoder(&b).Encode(time.Now()) // error-gob
			gob.NewDecoder(&b).Decode(&s.At)
		}),
		always("warning-recover", func(s *State) {
			defer func() {
				if recover() != nil {
					s.N++
				}
			}()
			if rand.Intn(100) == 0 { // warning-recover
				panic("lost")
			}
		}),
		always("warning-worker", func(s *State) { jobs <- func() { s.N++ } }), // warning-worker
		do("warning-replaced", func(s *State) bool {
			now := func() int { return time.Now().Second() } // warning-replaced
			now = func() int { return s.N }
			return now() < 3
		}),
	}
}
