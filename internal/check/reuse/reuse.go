// Package reuse keeps the results of checks that found nothing, for later commands of the same executable.
// A counterexample is always sought again. A failure to read or write only costs time.
package reuse

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/userfile"
)

// Kind says what a result is. The values appear in JSON.
type Kind string

// The kinds.
const (
	Searches    Kind = "searches"
	Comparisons Kind = "comparisons" // of a copy with its original, or of a model with its module
	Obligations Kind = "obligations"
	Proofs      Kind = "proofs" // by a solver, for all sizes
)

// Session is the use that one command makes of the results.
type Session struct {
	Dir     string
	Memory  *sync.Map      // if it is not nil, it holds the results in place of Dir, and no file is read or written
	Program string         // the hash of the executable
	Entry   *catalog.Entry // must depend on nothing but the executable
	Reads   bool           // otherwise the command only adds results

	mu     sync.Mutex
	seen   map[string]bool // the keys that were added or reused
	reused map[Kind]int
	added  bool
}

type (
	sessionKey struct{}
	refusedKey struct{}
)

// With returns a context in which [Do] uses the session.
func With(ctx context.Context, s *Session) context.Context {
	s.seen, s.reused = map[string]bool{}, map[Kind]int{}
	return context.WithValue(ctx, sessionKey{}, s)
}

// Refuse returns the context of a command that must use no earlier result, not even a solver's.
func Refuse(ctx context.Context) context.Context { return context.WithValue(ctx, refusedKey{}, true) }

// Refused reports whether the context comes from [Refuse].
func Refused(ctx context.Context) bool { return ctx.Value(refusedKey{}) != nil }

// Key identifies a result among those of an executable.
type Key struct {
	Kind   Kind
	Entry  *catalog.Entry
	Inputs []any // all others; they are printed with %#v, so they must have no pointers
}

// Do returns the result that was kept for a key. Otherwise it computes one, and keeps it if keep agrees.
func Do[T any](ctx context.Context, k Key, compute func() (T, error), keep func(T) bool) (T, error) {
	s, _ := ctx.Value(sessionKey{}).(*Session)
	if s == nil || Refused(ctx) || s.role(k.Entry) == "" {
		return compute()
	}
	var known T
	key := fmt.Sprintf("%q %q %s %s %T %#v", s.Program, s.Entry.Name, s.role(k.Entry), k.Kind, known, k.Inputs)
	if s.Reads {
		if data, ok := s.load(key); ok && decode(data, &known) {
			s.record(key, k.Kind, true)
			return known, nil
		}
	}
	result, err := compute()
	if err != nil || ctx.Err() != nil || !keep(result) {
		return result, err
	}
	if data, ok := encode(&result); ok {
		s.record(key, k.Kind, false)
		s.save(key, data)
	}
	return result, nil
}

func (s *Session) load(key string) ([]byte, bool) {
	if s.Memory == nil {
		return load(s.Dir, key)
	}
	stored, _ := s.Memory.Load(key)
	data, found := stored.([]byte)
	return data, found
}

func (s *Session) save(key string, data []byte) {
	if s.Memory == nil {
		save(s.Dir, key, data)
	} else {
		s.Memory.Store(key, data)
	}
}

// role says which of the session's models an entry builds. It returns "" if a caller has wrapped or replaced a
// constructor, as a question does, since no key describes such a model.
func (s *Session) role(e *catalog.Entry) string {
	switch {
	case sameModel(e, s.Entry):
		return "model"
	case sameModel(e, s.Entry.Original):
		return "original"
	}
	return ""
}

func sameModel(a, b *catalog.Entry) bool {
	if a == nil || b == nil {
		return a == b
	}
	sameCode := sameClosure(a.New, b.New) && sameClosure(a.Correct, b.Correct) && sameClosure(a.Small, b.Small)
	sameFiles := catalog.CopyOf(a) == catalog.CopyOf(b) && a.Module() == b.Module()
	return a.Name == b.Name && sameCode && sameFiles && sameModel(a.Original, b.Original)
}

// sameClosure compares two functions. Unlike reflect, it distinguishes closures that only share their code.
func sameClosure[F any](f, g F) bool {
	return *(*unsafe.Pointer)(unsafe.Pointer(&f)) == *(*unsafe.Pointer)(unsafe.Pointer(&g))
}

func (s *Session) record(key string, kind Kind, loaded bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if loaded && !s.seen[key] {
		s.reused[kind]++
	}
	s.seen[key] = true
	s.added = s.added || !loaded
}

// Reused counts the results that came from other commands. The session may be nil.
func (s *Session) Reused() map[Kind]int {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.reused)
}

// Close brings the directory back within its bound.
func (s *Session) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.added {
		userfile.Trim(s.Dir, suffix, maxBytes)
	}
}
