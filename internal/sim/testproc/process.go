package testproc

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"regexp"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/mcheck/mcheck/internal/base/child"
)

// A Process describes one start of a test binary.
type Process struct {
	Path, Dir string
	Args      []string
	Env       []string // in addition to the environment of this process

	// Patience is how long the process may be silent on standard output before it is told to print its goroutines and
	// exit. If Heartbeat is set, only lines that contain it end a silence.
	Patience  time.Duration
	Heartbeat []byte

	// Memory, if not 0, is the resident size in bytes above which the process is killed and Run returns ErrMemory.
	Memory uint64

	// LastWords matches the line of standard error at which the part that must be kept begins. The default matches a
	// panic, a fatal error and a dump of the goroutines.
	LastWords *regexp.Regexp

	// OneStream sends standard error to standard output, as go test does.
	OneStream bool
}

// An Exit describes how a process has ended.
type Exit struct {
	Err     error // of exec.Cmd.Wait
	Code    int   // the exit status, or -1 after a signal
	Stderr  string
	Stuck   bool // it was silent for too long
	Stopped bool // the reader of its output has stopped it
}

// ErrMemory reports that a process has exceeded its memory limit.
var ErrMemory = errors.New("the memory limit was reached")

var lastWords = regexp.MustCompile(`(?m)^(?:panic|fatal error|SIGQUIT): `)

// Run starts the process and passes each complete line of its standard output to line, until that returns false or the
// process ends.
func (p Process) Run(ctx context.Context, line func([]byte) bool) (Exit, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := child.Command(ctx, p.Path, p.Args...)
	stderr := &head{lastWords: p.LastWords}
	if stderr.lastWords == nil {
		stderr.lastWords = lastWords
	}
	c.Dir, c.Env, c.Stderr = p.Dir, append(os.Environ(), p.Env...), stderr
	stdout, err := c.StdoutPipe()
	if err != nil {
		return Exit{}, err
	}
	if p.OneStream {
		c.Stderr = c.Stdout
	}
	if err := c.Start(); err != nil {
		return Exit{}, err
	}
	defer context.AfterFunc(ctx, func() { _ = stdout.Close() })() // a child of the process may hold it open
	var stuck, large atomic.Bool
	if p.Memory > 0 {
		go func() {
			large.Store(outgrows(ctx, c.Process.Pid, p.Memory))
			cancel()
		}()
	}
	silence := time.AfterFunc(p.Patience, func() {
		stuck.Store(true)
		if c.Process.Signal(syscall.SIGQUIT) != nil { // Windows has no such signal
			_ = c.Process.Kill()
		}
		time.AfterFunc(p.Patience, cancel) // the program may handle the signal itself
	})
	defer silence.Stop()
	var exit Exit
	for lines := bufio.NewReaderSize(stdout, 64<<10); err == nil && !exit.Stopped; {
		var text []byte
		if text, err = lines.ReadBytes('\n'); err == nil { // a process that is killed leaves half a line
			if bytes.Contains(text, p.Heartbeat) {
				silence.Reset(p.Patience)
			}
			exit.Stopped = !line(text)
		}
	}
	if errors.Is(err, io.EOF) || ctx.Err() != nil {
		err = nil
	} else {
		cancel()
	}
	exit.Err = c.Wait()
	exit.Code, exit.Stderr, exit.Stuck = c.ProcessState.ExitCode(), string(stderr.b), stuck.Load()
	if large.Load() {
		err = ErrMemory
	}
	return exit, err
}

// outgrows waits until a process holds more than limit bytes or ctx ends, and reports whether it was the former.
func outgrows(ctx context.Context, pid int, limit uint64) bool {
	for pause := 10 * time.Millisecond; ; {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(pause):
		}
		begin := time.Now()
		used := child.Resident(pid)
		if used > limit {
			return true
		}
		safe := time.Duration((limit - used) / 16) // no process gains 16 bytes in a nanosecond
		affordable := 5 * time.Since(begin)        // on macOS it starts a process
		pause = min(max(10*time.Millisecond, safe, affordable), 100*time.Millisecond)
	}
}

// head keeps the beginning of what the runtime writes when a program ends, since a panic's message comes first. The
// program may have written a lot before that.
type head struct {
	lastWords *regexp.Regexp
	b         []byte
	full      bool
}

const maxHead = 4 << 20

func (h *head) Write(b []byte) (int, error) {
	if len(h.b)+len(b) > maxHead && !h.full {
		if h.full = h.lastWords.Match(h.b); !h.full {
			h.b = nil
		}
	}
	h.b = append(h.b, b[:min(len(b), maxHead-len(h.b))]...)
	return len(b), nil
}
