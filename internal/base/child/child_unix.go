//go:build unix

package child

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

// A group is a process group with its leader. Without a shell it is empty, and has no effect.
type group struct {
	leader, sweeper *exec.Cmd
	alive           io.Closer // the leader's input
}

// The leader kills itself with the group, so a second shell removes the directory. Its input is the leader's output.
// Both ignore the signals that a job scheduler sends to all processes.
const (
	await = `trap '' HUP INT QUIT TERM; read _; `
	lead  = await + `kill -s KILL 0`
	sweep = await + `command -p rm -rf "$DIR" || { command -p sleep 1; command -p rm -rf "$DIR"; }`
)

func shell(script string, env ...string) *exec.Cmd {
	return &exec.Cmd{
		Path: "/bin/sh", Args: []string{"sh", "-c", script}, Dir: "/", Env: append([]string{}, env...),
		SysProcAttr: &syscall.SysProcAttr{Setpgid: true},
	}
}

func newGroup(dir, _ string) *group {
	leader := shell(lead)
	alive, err := leader.StdinPipe()
	if err != nil {
		return &group{}
	}
	ended, err := leader.StdoutPipe()
	if err != nil || leader.Start() != nil {
		_ = alive.Close()
		return &group{}
	}
	g := &group{leader: leader, alive: alive}
	if dir != "" {
		g.sweeper = shell(sweep, "DIR="+dir)
		g.sweeper.Stdin = ended
		_ = g.sweeper.Start() // without it, only a kill leaves the directory behind
	}
	return g
}

func (g *group) add(c *exec.Cmd) {
	if g.leader != nil {
		c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: g.leader.Process.Pid}
	}
}

func (g *group) end() {
	if g.leader != nil {
		_ = syscall.Kill(-g.leader.Process.Pid, syscall.SIGKILL) // the leader may have been stopped
		_ = g.leader.Wait()
		_ = g.sweeper.Wait()
	}
}

// Resident returns the memory that a process holds, in bytes, or 0 if that is unknown.
func Resident(pid int) uint64 {
	if runtime.GOOS == "linux" {
		var all, pages uint64
		statm, _ := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
		_, _ = fmt.Sscan(string(statm), &all, &pages)
		return pages * uint64(os.Getpagesize())
	}
	out, _ := exec.Command("/bin/ps", "-o", "rss=", "-p", strconv.Itoa(pid)).Output()
	kib, _ := strconv.ParseUint(strings.TrimSpace(string(out)), 10, 64)
	return kib << 10
}
