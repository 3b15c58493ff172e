package testproc

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func TestGoroutines(t *testing.T) {
	const stderr = `some output
panic: boom [recovered, repanicked]

goroutine 7 [running, synctest bubble 1 labels:{"node": "s2"}]:
example.com/a/b.(*T).f(0x1, {0x2, 0x3})
	/m/b/t.go:12 +0x1d
created by example.com/a/b/v3.g in goroutine 6
	/m/b/t.go:30 +0x2

goroutine 8 gp=0xc000 m=nil [chan receive (durable), 2 minutes]:
main.h()
	/m/h.go:3 +0x1
`
	text, rest, ok := Crash(stderr)
	all := Goroutines(rest)
	if text != "panic: boom" || !ok || len(all) != 2 {
		t.Fatalf("got %q, %t, %+v", text, ok, all)
	}
	if g := all[0]; !g.Busy() || !g.Simulated || g.Node != "s2" {
		t.Errorf("first goroutine: %+v", g)
	}
	if g := all[1]; g.State != "chan receive" || g.Simulated || g.Node != "" {
		t.Errorf("second goroutine: %+v", g)
	}
	want := []Frame{{"b.(*T).f", "/m/b/t.go:12"}, {"b.g", "/m/b/t.go:30"}}
	if got := Frames(all[0].Traceback); !reflect.DeepEqual(got, want) {
		t.Errorf("frames: got %v, expected %v", got, want)
	}
}

func TestFramesOfGenericFunctions(t *testing.T) {
	const report = "  a/b.(*Pool[go.shape.struct { F func(int) a/c.T; G []int }]).Put.func1()\n      /m/b.go:8 +0x1\n" +
		"  a/b.bump[interface {}]()\n      /m/b.go:9 +0x1\n"
	want := []Frame{{"b.(*Pool[...]).Put.func1", "/m/b.go:8"}, {"b.bump[...]", "/m/b.go:9"}}
	if got := Frames(report); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, expected %v", got, want)
	}
}

func TestCrashIsTheLastPanic(t *testing.T) {
	const stack = "\n\ngoroutine 7 [running]:\nmain.f()\n\t/m/f.go:3 +0x1\n"
	for stderr, want := range map[string]string{
		"closing... panic: real" + stack:                             "panic: real",
		"panic: old" + stack + "closing... panic: real" + stack:      "panic: real",
		"panic: old" + stack + "... fatal error: real" + stack:       "fatal error: real",
		"log: fatal error: old" + stack + "panic: real" + stack:      "panic: real",
		"panic: worker panic: real\n\tpanic: again" + stack:          "panic: worker panic: real",
		"... panic: real\n[signal SIGSEGV: code=0x1]" + stack:        "panic: real",
		"log: recovered from panic: old\nlog: done\nexit status 3\n": "",
	} {
		if got, _, _ := Crash(stderr); got != want {
			t.Errorf("Crash(%q) = %q, want %q", stderr, got, want)
		}
	}
}

func TestPrintedPanicIsNoCrash(t *testing.T) {
	const (
		plain    = "\n\ngoroutine 7 [running]:\nmain.f()\n\t/m/f.go:3 +0x1\n"
		deferred = plain + "panic({0x1?, 0x2?})\n\t/go/panic.go:8 +0x1\nmain.g()\n\t/m/f.go:9 +0x1\n"
	)
	for _, c := range []struct {
		code   int
		stderr string
		want   bool
	}{
		{2, "panic: x" + plain, true},
		{-1, "panic: x" + plain, true},
		{2, "panic: x [recovered, repanicked]" + deferred, true},
		{2, "panic: x\n\ty [recovered, repanicked]" + deferred, true},
		{2, "panic: x\n\tpanic: y" + deferred, true},
		{2, "panic: old" + deferred + "panic: x" + plain, true},
		{2, "fatal error: sync: unlock of unlocked mutex" + deferred, true},
		{66, "WARNING: DATA RACE\n", true},
		{2, "panic: x" + deferred, false},
		{2, "panic: x\n", false},
		{3, "panic: x" + plain, false},
		{3, "fatal error: no configuration\n", false},
	} {
		if _, _, got := (Exit{Code: c.code, Stderr: c.stderr}).Crash(); got != c.want {
			t.Errorf("status %d after %q: crashed = %v, want %v", c.code, c.stderr, got, c.want)
		}
	}
}

// TestChatter is the child process of TestRun. It prints forever.
func TestChatter(t *testing.T) {
	if os.Getenv("TESTPROC_CHILD") == "" {
		t.Skip("only run as a child process")
	}
	for range time.Tick(5 * time.Millisecond) {
		fmt.Println("chatter")
	}
}

func TestRun(t *testing.T) {
	p := Process{Path: os.Args[0], Args: []string{"-test.run=TestChatter"}, Env: []string{"TESTPROC_CHILD=1"}}
	p.Patience = time.Minute
	exit, err := p.Run(t.Context(), func(line []byte) bool { return string(line) != "chatter\n" })
	if err != nil || !exit.Stopped || exit.Stuck {
		t.Errorf("stopping at a line: %+v, %v", exit, err)
	}
	small := p
	small.Memory = 64 << 10
	if _, err = small.Run(t.Context(), func([]byte) bool { return true }); !errors.Is(err, ErrMemory) {
		t.Errorf("with a memory limit: %v", err)
	}
	p.Patience, p.Heartbeat = 300*time.Millisecond, []byte("beat")
	exit, err = p.Run(t.Context(), func([]byte) bool { return true })
	if err != nil || !exit.Stuck || exit.Stopped {
		t.Errorf("output without a heartbeat: %+v, %v", exit, err)
	}
	if runtime.GOOS != "windows" && exit.Stderr != "" && !strings.Contains(exit.Stderr, "SIGQUIT") {
		t.Errorf("expected a dump of the goroutines, got %q", exit.Stderr)
	}
}

// The message of a panic is kept, however much is written before and after it.
func TestPanicAfterLog(t *testing.T) {
	slowtest.Skip(t)
	h := &head{lastWords: lastWords}
	line := strings.Repeat("s0 is a follower ", 1000) + "\n"
	for _, text := range []string{line, "panic: no such index\n", line} {
		for range max(1, 2*maxHead/len(line)*(len(text)/len(line))) {
			if _, err := fmt.Fprint(h, text); err != nil {
				t.Fatal(err)
			}
		}
	}
	if got, _, _ := Crash(string(h.b)); got != "panic: no such index" {
		t.Error(got)
	}
}
