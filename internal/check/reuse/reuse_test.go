package reuse

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/userfile"
)

//go:noinline
func constructor(name string) func(catalog.Constants) (catalog.Checkable, error) {
	return func(catalog.Constants) (catalog.Checkable, error) { return nil, errors.New(name) }
}

var mine = catalog.Entry{Name: "mine", New: constructor("copy"), Original: &catalog.Entry{New: constructor("original")}}

// command asks for one result.
type command struct {
	ctx     context.Context
	session *Session
	key     Key
	err     error
	keep    bool
}

func newCommand(t *testing.T, dir string) *command {
	s := &Session{Dir: filepath.Join(dir, "results"), Program: "one", Entry: &mine, Reads: true}
	return &command{ctx: With(t.Context(), s), session: s, key: Key{Searches, new(mine), []any{3}}, keep: true}
}

func (c *command) run(computed string) string {
	defer c.session.Close()
	got, _ := Do(c.ctx, c.key, func() (string, error) { return computed, c.err }, func(string) bool { return c.keep })
	return got
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestOnlyTheSameQuestionIsAnswered(t *testing.T) {
	for name, change := range map[string]func(*command){
		"nothing":          func(*command) {},
		"executable":       func(c *command) { c.session.Program = "two" },
		"input":            func(c *command) { c.key.Inputs = []any{"3"} },
		"kind":             func(c *command) { c.key.Kind = Obligations },
		"original":         func(c *command) { c.key.Entry = mine.Original },
		"wrapped":          func(c *command) { c.key.Entry.New = constructor("wrapped") },
		"wrapped original": func(c *command) { c.key.Entry.Original = &catalog.Entry{New: constructor("wrapped")} },
		"module":           func(c *command) { c.key.Entry.TLA = &catalog.TLAModule{} },
		"refused":          func(c *command) { c.ctx = Refuse(c.ctx) },
	} {
		for changed := range 2 {
			dir := t.TempDir()
			both := []*command{newCommand(t, dir), newCommand(t, dir)}
			change(both[changed])
			both[0].run("old")
			reused, counted := both[1].run("new") == "old", both[1].session.Reused()[Searches] == 1
			if reused != (name == "nothing") || counted != reused {
				t.Errorf("%s of command %d: reused %t, counted %t", name, changed, reused, counted)
			}
		}
	}
}

func TestWhatIsNotKept(t *testing.T) {
	for name, change := range map[string]func(*command){
		"failed":   func(c *command) { c.err = errors.New("failed") },
		"unwanted": func(c *command) { c.keep = false },
		"interrupted": func(c *command) {
			ctx, cancel := context.WithCancel(c.ctx)
			cancel()
			c.ctx = ctx
		},
	} {
		dir := t.TempDir()
		first := newCommand(t, dir)
		change(first)
		first.run("old")
		if got := newCommand(t, dir).run("new"); got != "new" {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestDamageIsHarmless(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "results")
	save(dir, "key", []byte("result"))
	whole, err := os.ReadFile(fileOf(dir, "key"))
	must(t, err)
	expectMiss := func(key string, content []byte) {
		t.Helper()
		must(t, os.WriteFile(fileOf(dir, key), content, 0o600))
		if _, ok := load(dir, key); ok {
			t.Errorf("accepted %q for %s", content, key)
		}
	}
	for k := range whole {
		expectMiss("key", whole[:k])
		whole[k]++
		expectMiss("key", whole)
		whole[k]--
	}
	expectMiss("another", whole)
	if got := newCommand(t, fileOf(dir, "key")).run("new"); got != "new" {
		t.Errorf("where nothing can be written: got %q", got)
	}
	if runtime.GOOS != "windows" {
		must(t, os.Chmod(dir, 0o777))
		expectMiss("key", whole)
	}
}

func TestCommandsShareADirectory(t *testing.T) {
	dir := t.TempDir()
	var all sync.WaitGroup
	for _, program := range []string{"one", "two", "one", "two"} {
		all.Go(func() {
			for k := range 20 {
				c := newCommand(t, dir)
				c.session.Program, c.session.Reads = program, k%2 == 0
				if got := c.run(program); got != program {
					t.Errorf("program %s got %q", program, got)
				}
			}
		})
	}
	all.Wait()
}

func TestLeastRecentlyUsedGoesFirst(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "results")
	keys := []string{"used", "old", "new"}
	for k, key := range keys {
		save(dir, key, nil)
		must(t, os.Chtimes(fileOf(dir, key), time.Time{}, time.Date(2000+k, 1, 1, 0, 0, 0, 0, time.UTC)))
	}
	load(dir, "used")
	userfile.Trim(dir, suffix, 8<<10) // two blocks
	for _, key := range keys {
		if _, kept := load(dir, key); kept == (key == "old") {
			t.Errorf("%s: kept %t", key, kept)
		}
	}
}

func TestEncodingIsExactOrFails(t *testing.T) {
	type record struct {
		lists [][]string
		atoms []any
		table map[string]record
		next  *record
		pair  [2]float64
		call  func()
	}
	want := record{
		lists: [][]string{nil, {}, {"", "\xff"}}, atoms: []any{nil, false, int64(-1), uint64(1), ""},
		table: map[string]record{"": {table: map[string]record{}}}, next: &record{}, pair: [2]float64{0, 0.1},
	}
	var got record
	data, ok := encode(&want)
	if !ok || !decode(data, &got) || !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v", got)
	}
	for k := range data {
		if decode(data[:k], new(record)) {
			t.Errorf("decoded the first %d bytes", k)
		}
	}
	cycle := &record{}
	cycle.next = cycle
	for k, r := range []*record{cycle, {call: func() {}}, {atoms: []any{record{}}}} {
		if _, ok := encode(r); ok {
			t.Errorf("encoded record %d", k)
		}
	}
}
