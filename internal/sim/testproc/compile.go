// Package testproc compiles a user's tests, runs the test binary as a child process, and reads the tracebacks that it
// prints. The commands lab and sim share it.
package testproc

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/child"
)

// ErrCompile marks code that go test does not compile either.
var ErrCompile = errors.New("does not compile")

// A Build describes how the tests of one package are compiled.
type Build struct {
	Dir     string            // of the package
	Output  string            // the test binary
	TempDir string            // for the work directory of the go command, which stays behind if it is killed
	Flags   []string          // of go test
	Env     []string          // in addition to the environment of this process
	Replace map[string]string // the overlay, so that errors name the original files
	MayTrim bool              // -trimpath in GOFLAGS applies
	Relink  bool              // no cached binary is used, since the go command would not notice a changed C library

	// Go, if set, returns the go command to use, with its environment.
	Go func(ctx context.Context, args ...string) *exec.Cmd
}

// Compile builds the test binary and returns the errors of the compiler, if any. Tracebacks of the binary have
// absolute paths, unless MayTrim is set.
func (b Build) Compile(ctx context.Context) (problems string, err error) {
	args := []string{"test", "-c", "-o", b.Output}
	if !b.MayTrim {
		args = append(args, "-trimpath=false")
	}
	args = slices.Concat(args, b.Flags, []string{"."})
	build := child.Command(ctx, "go", args...)
	if b.Go != nil {
		build = b.Go(ctx, args...)
	}
	build.Env = slices.Concat(build.Environ(), []string{"GOTMPDIR=" + b.TempDir, "PWD=" + b.Dir}, b.Env)
	build.Dir = b.Dir
	entry := b.cacheEntry()
	fetched := entry.fetch(b.Output)
	out, err := build.CombinedOutput()
	switch {
	case err == nil:
		entry.store(b.Output, fetched)
		return "", nil
	case Interrupted(ctx):
		return "", ctx.Err()
	case len(out) == 0:
		return "", fmt.Errorf("go test: %w", err)
	}
	text := string(out)
	for at, file := range b.Replace {
		if rel, err := filepath.Rel(b.Dir, file); file != "" && err == nil {
			text = strings.NewReplacer(rel, at, file, at).Replace(text)
		}
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimSpace(text), "\n"), func(line string) bool {
		return strings.HasPrefix(line, "#") || strings.HasPrefix(line, "FAIL")
	})
	return strings.Join(lines, "\n"), nil
}

// Interrupted reports whether ctx has ended or is about to. Ctrl-C reaches all processes of the terminal at once, so
// a child may die of it just before ctx is cancelled.
func Interrupted(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return true
	case <-time.After(250 * time.Millisecond):
		return false
	}
}
