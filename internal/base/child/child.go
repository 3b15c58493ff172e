// Package child starts processes that do not outlive this one, and makes temporary directories for them.
//
// On Unix the children join a process group that a shell leads. The shell waits on a pipe that only this process can
// write to, and kills the group when the pipe closes, which the kernel does however this process ends. Unlike a
// parent-death signal, this reaches grandchildren, does not depend on a thread, and exists on macOS. It misses a
// process that leaves the group, and needs /bin/sh. The group does not receive the terminal's Ctrl-C or Ctrl-Z.
//
// On Windows this process joins a job object, whose members end with it. A directory that a killed process has left is
// removed by the next call of [Scope].
package child

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"
)

type (
	groupKey struct{}
	dirKey   struct{}
)

// shared is the group of the children outside any scope. It lasts as long as this process.
var shared struct {
	once  sync.Once
	group *group
}

// Command is like exec.CommandContext, but the process and its descendants also end with the [Scope] of ctx, or
// without one, with this process. Wait gives up on output that a descendant holds open after a second.
func Command(ctx context.Context, name string, args ...string) *exec.Cmd {
	g, ok := ctx.Value(groupKey{}).(*group)
	if !ok {
		shared.once.Do(func() { shared.group = newGroup("", "") })
		g = shared.group
	}
	c := exec.CommandContext(ctx, name, args...)
	c.WaitDelay = time.Second
	g.add(c)
	return c
}

// Environ returns the environment of c, with the directory of the scope of ctx, if any, as that for temporary files.
// A go command that is killed leaves its work directory behind.
func Environ(ctx context.Context, c *exec.Cmd) []string {
	if dir, ok := ctx.Value(dirKey{}).(string); ok {
		return append(c.Environ(), "GOTMPDIR="+dir, "TMPDIR="+dir, "TMP="+dir)
	}
	return c.Environ()
}

// Scope makes a temporary directory whose name begins with prefix, and returns a context for [Command]. When end is
// called or this process ends, the commands of that context are killed and the directory is removed.
func Scope(ctx context.Context, prefix string) (_ context.Context, dir string, end func(), err error) {
	parent, err := filepath.Abs(os.TempDir())
	if err == nil {
		dir, err = os.MkdirTemp(parent, prefix)
	}
	if err != nil {
		return ctx, "", nil, err
	}
	g := newGroup(dir, prefix)
	return context.WithValue(context.WithValue(ctx, groupKey{}, g), dirKey{}, dir), dir, func() {
		g.end()
		_ = os.RemoveAll(dir)
	}, nil
}
