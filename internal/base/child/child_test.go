//go:build unix

package child

import (
	"bufio"
	"context"
	"io"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// family is a child and a grandchild that hold standard output open for ten minutes.
func family(ctx context.Context, out *os.File) error {
	c := Command(ctx, "sh", "-c", "trap '' TERM HUP; sleep 600 & echo started; wait")
	c.Stdout = out
	return c.Start()
}

// TestParent is the process that TestKilledParent kills.
func TestParent(t *testing.T) {
	mode, ctx := os.Getenv("CHILD_TEST"), t.Context()
	if mode == "" {
		t.Skip("only run as a child process")
	}
	var err error
	if mode == "scope" {
		ctx, _, _, err = Scope(ctx, "test-")
	}
	if err != nil || family(ctx, os.Stdout) != nil {
		t.Fatal("cannot start")
	}
	time.Sleep(time.Minute)
}

// started calls start with a pipe, waits for the family's line, and returns the reading end.
func started(t *testing.T, start func(*os.File) error) *os.File {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Close() })
	if err := start(w); err != nil {
		t.Fatal(err)
	}
	_, _ = w.Close(), r.SetReadDeadline(time.Now().Add(time.Minute))
	if line, err := bufio.NewReader(r).ReadString('\n'); line != "started\n" {
		t.Fatalf("read %q, %v", line, err)
	}
	return r
}

// expectGone waits until no process holds the pipe and the directory is empty.
func expectGone(t *testing.T, pipe *os.File, dir string) {
	if _, err := io.ReadAll(pipe); err != nil {
		t.Fatalf("a process is left: %v", err)
	}
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		if left, _ := os.ReadDir(dir); len(left) == 0 {
			return
		} else if time.Now().After(deadline) {
			t.Fatalf("%v is left", left)
		}
	}
}

func TestKilledParent(t *testing.T) {
	for mode, dirs := range map[string]int{"scope": 1, "shared": 0} {
		temp := t.TempDir()
		parent := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestParent$")
		parent.Env = append(os.Environ(), "CHILD_TEST="+mode, "TMPDIR="+temp)
		parent.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		pipe := started(t, func(w *os.File) error {
			parent.Stdout = w
			return parent.Start()
		})
		if made, _ := os.ReadDir(temp); len(made) != dirs {
			t.Errorf("%s: the directories are %v", mode, made)
		}
		if err := syscall.Kill(-parent.Process.Pid, syscall.SIGKILL); err != nil { // as timeout -s KILL does
			t.Fatal(err)
		}
		_ = parent.Wait()
		expectGone(t, pipe, temp)
	}
}

// The children outlive the thread that has started them, but not their scope.
func TestEndOfScope(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	ctx, _, end, err := Scope(t.Context(), "test-")
	if err != nil {
		t.Fatal(err)
	}
	pipe := started(t, func(w *os.File) error {
		errs := make(chan error)
		go func() {
			runtime.LockOSThread() // the thread ends with the goroutine
			errs <- family(ctx, w)
		}()
		return <-errs
	})
	_ = pipe.SetReadDeadline(time.Now().Add(100 * time.Millisecond))
	if _, err := io.ReadAll(pipe); !os.IsTimeout(err) {
		t.Errorf("the processes have ended early: %v", err)
	}
	_ = pipe.SetReadDeadline(time.Now().Add(time.Minute))
	end()
	expectGone(t, pipe, temp)
}
