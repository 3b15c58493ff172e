package drive

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"time"
)

// process runs the driver's code for one system, on one goroutine. It is also the testing.TB that the driver gets: its
// failures, log and cleanups belong to one behaviour, and not to the test.
type process struct {
	testing.TB
	timeout time.Duration
	ctx     context.Context
	cancel  context.CancelFunc
	worker  *worker // nil if there is none, or if it has hung or ended

	mu       sync.Mutex
	failed   bool
	errors   []string
	log      strings.Builder
	cleanups []func()
}

// worker is a goroutine that runs functions.
type worker struct {
	name  string // as stack traces begin: "goroutine 7 "
	tasks chan func()
	done  chan string // receives "" if a task returns, and otherwise why it does not
}

const exited = "runtime.Goexit"

func newWorker() *worker {
	w := &worker{tasks: make(chan func()), done: make(chan string, 1)}
	go func() {
		header := make([]byte, 64)
		name, _, _ := strings.Cut(string(header[:runtime.Stack(header, false)]), "[")
		w.done <- name
		defer func() {
			if cause := recover(); cause != nil {
				w.done <- fmt.Sprintf("panic: %v\n%s", cause, frames(string(debug.Stack())))
			} else {
				w.done <- exited
			}
		}()
		for task := range w.tasks {
			task()
			w.done <- ""
		}
	}()
	w.name = <-w.done
	return w
}

// stack returns the worker's stack.
func (w *worker) stack() string {
	all := make([]byte, 8<<20)
	for trace := range strings.SplitSeq(string(all[:runtime.Stack(all, true)]), "\n\n") {
		if strings.HasPrefix(trace, w.name) {
			return frames(trace)
		}
	}
	return ""
}

// frames returns a goroutine's stack trace without its header, and without the frames of this package and of a panic.
func frames(trace string) string {
	var kept []string
	lines := strings.Split(trace, "\n")
	for k := 1; k+1 < len(lines); k += 2 {
		switch name := lines[k]; {
		case strings.HasPrefix(name, "panic("):
			kept = nil
		case strings.HasPrefix(name, "reflect.Value.call("), strings.HasPrefix(name, "reflect.Value.Call("):
		case strings.Contains(name, "/internal/model/drive."), strings.Contains(name, "mcheck/checktest."):
		default:
			kept = append(kept, name, lines[k+1])
		}
	}
	return strings.Join(kept, "\n")
}

func newProcess(t testing.TB, timeout time.Duration) *process {
	p := &process{TB: t, timeout: timeout}
	p.ctx, p.cancel = context.WithCancel(t.Context())
	return p
}

// do runs a named piece of the driver, and returns its fault or nil.
func (p *process) do(name string, f func()) *Fault {
	w := p.worker
	if w == nil {
		w = newWorker()
	}
	p.worker = nil
	w.tasks <- f
	timer := time.NewTimer(p.timeout)
	defer timer.Stop()
	var end string
	select {
	case end = <-w.done:
	case <-timer.C:
		defer close(w.tasks)
		return &Fault{Hung, fmt.Sprintf("the driver's %s has not returned after %v", name, p.timeout), w.stack()}
	}
	if end == "" {
		p.worker = w
	} else if end != exited {
		return &Fault{Panicked, fmt.Sprintf("the driver's %s panics", name), end}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.failed && end == "" {
		return nil
	}
	return &Fault{Failed, fmt.Sprintf("the driver's %s fails the test", name), strings.Join(p.errors, "\n")}
}

// stop runs the cleanups, and returns the first fault. After a fault, a lock may still be held, so it waits only
// briefly.
func (p *process) stop(failed bool, brief time.Duration) (first *Fault) {
	p.cancel()
	for f := p.nextCleanup(); f != nil; f = p.nextCleanup() {
		if failed || first != nil {
			p.timeout = brief
		}
		if fault := p.do("cleanup", f); first == nil {
			first = fault
		}
	}
	if p.worker != nil {
		close(p.worker.tasks)
	}
	return first
}

func (p *process) nextCleanup() (f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := len(p.cleanups); n > 0 {
		f, p.cleanups = p.cleanups[n-1], p.cleanups[:n-1]
	}
	return f
}

func (p *process) logged() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.log.String()
}

// The methods below implement testing.TB.

func (p *process) Context() context.Context { return p.ctx }

func (p *process) Cleanup(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cleanups = append(p.cleanups, f)
}

func (p *process) TempDir() string {
	dir, err := os.MkdirTemp("", "mcheck-drive-")
	if err != nil {
		p.Fatal(err)
	}
	p.Cleanup(func() { _ = os.RemoveAll(dir) }) // what is left does not affect the verdict
	return dir
}

func (p *process) Logf(format string, args ...any) {
	line := strings.TrimSuffix(fmt.Sprintf(format, args...), "\n")
	p.mu.Lock()
	defer p.mu.Unlock()
	p.log.WriteString(line + "\n")
}

func (p *process) Errorf(format string, args ...any) {
	line := strings.TrimSuffix(fmt.Sprintf(format, args...), "\n")
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failed, p.errors = true, append(p.errors, line)
}

func (p *process) Failed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.failed
}

func (p *process) Fatalf(format string, args ...any) {
	p.Errorf(format, args...)
	runtime.Goexit()
}

func (p *process) Log(args ...any)   { p.Logf("%s", fmt.Sprintln(args...)) }
func (p *process) Error(args ...any) { p.Errorf("%s", fmt.Sprintln(args...)) }
func (p *process) Fatal(args ...any) { p.Fatalf("%s", fmt.Sprintln(args...)) }
func (p *process) Fail()             { p.Error() }
func (p *process) FailNow()          { p.Fatal() }

func (p *process) SkipNow()             { p.Fatal("a driver cannot skip the test; skip it before calling Drive") }
func (p *process) Skip(...any)          { p.SkipNow() }
func (p *process) Skipf(string, ...any) { p.SkipNow() }
