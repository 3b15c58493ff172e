package lab

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/sim/testproc"
)

// A Program is a target that was compiled, with a directory for what it writes.
type Program struct {
	path, dir string
	module    string             // the directory of the student's
	work      string             // the path of the package in the copy of the module
	labrpc    string             // the directory of that package
	skip      *map[string]string // why a test cannot run, by name; a pointer keeps Program comparable
	service   bool               // the target uses the Raft of another package
}

// patience is how long a process may be silent before it is taken to be stuck. It writes
// something every few seconds.
const patience = 30 * time.Second

// errKept ends a process that could have done one run, and not several. It is no mistake of the lab's.
var errKept = errors.New("a package-level variable keeps a channel, timer or WaitGroup from one run to the next, " +
	"which simulated time does not support; create it in Make instead")

// ErrMemory reports that a process exceeded Options.Memory.
var ErrMemory = testproc.ErrMemory

// failure is what package testing prints of a test that fails.
var failure = regexp.MustCompile(`^\s+(\S+\.go:\d+: .*)`)

// do lets a process do a task, and passes on its reports until one returns false.
func (p *Program) do(ctx context.Context, o Options, asked task.Task, report func(task.Report) bool) error {
	asked.Service, asked.Fields, asked.Memory = p.service, o.Fields, o.Memory
	if asked.Plan == nil && asked.Test == "" { // also to repeat the run without faults, whose report has no plan
		asked.Limits = limits
	}
	wish, err := json.Marshal(asked)
	if err != nil {
		return err
	}
	c := testproc.Process{
		Path: p.path, Args: []string{"-test.run=^TestMcheckLab$", "-test.v", "-test.timeout=0"},
		Patience: patience, LastWords: lastWords,
	}
	if o.Memory == 0 { // or else the system would kill the process, which looks like a fault of the lab
		c.Memory, _ = limit.Default()
	}
	root, err := os.MkdirTemp(p.dir, "process-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(root) }()
	if c.Dir, err = p.workDir(root); err != nil {
		return err
	}
	c.Env = append(c.Env, task.Variable+"="+string(wish), "TMPDIR="+p.dir, "TMP="+p.dir,
		"GOMAXPROCS=1", "GORACE=halt_on_error=1",
		"GODEBUG=asynctimerchan=0,randseednop=0,asyncpreemptoff=1,tracebacklabels=1,adaptivestackstart=0")
	said := "" // by a test, when it failed
	running, told, runs := asked.First, false, 0
	var panicked *task.Report // held back until it is known whose panic it is
	var unreadable error
	exit, err := c.Run(ctx, func(line []byte) bool {
		if m := failure.FindSubmatch(line); m != nil {
			said = string(m[1])
		}
		text, ok := bytes.CutPrefix(line, []byte(task.Mark))
		if !ok {
			return true
		}
		var r task.Report
		if err := json.Unmarshal(text, &r); err != nil {
			unreadable = fmt.Errorf("reading a report from the test process: %w", err)
			return false
		}
		running, told = r.Seed+asked.Step, r.Fatal != ""
		runs++
		if r.Failed && r.Fatal == "" {
			r.Fatal = said
		}
		said = ""
		if unreadable = p.ourHalt(r.Halt); unreadable != nil {
			return false
		}
		if strings.HasPrefix(r.Fatal, "panic") {
			panicked = &r
			return true
		}
		return report(r)
	})
	if err := errors.Join(err, unreadable); err != nil {
		return err
	}
	enough := exit.Stopped
	if ours := p.harnessPanic(exit.Stderr); exit.Err != nil && ours != nil {
		return ours
	}
	if panicked != nil && ctx.Err() == nil {
		enough = !report(*panicked)
	}
	switch {
	case exit.Err == nil || enough || runs == asked.Runs: // a test that fails makes the status 1
		return nil
	case ctx.Err() != nil, !lastWords.MatchString(exit.Stderr) && testproc.Interrupted(ctx):
		return ctx.Err()
	case asked.Memory > 0 && exit.Code == task.StatusMemory:
		return ErrMemory
	}
	t := p.trouble(exit.Stderr, exit.Stuck)
	if strings.Contains(t.Text, "synctest") && len(t.Where) > 0 {
		return fmt.Errorf("%s: %w", t.Where[0].Place, errKept)
	}
	t.Seed, t.Test, t.Told = running, asked.Test, told
	if told {
		t.Seed -= asked.Step
	}
	return t
}

// ourHalt returns an error if the words with which a run has ended are no finding about the lab.
func (p *Program) ourHalt(words string) error {
	if err := p.harnessPanic(words); err != nil || !strings.Contains(words, "synctest") {
		return err
	}
	if t := p.trouble(words, false); strings.Contains(t.Text, "synctest") && len(t.Where) > 0 {
		return fmt.Errorf("%s: %w", t.Where[0].Place, errKept)
	}
	return nil
}

var lastWords = regexp.MustCompile(`(?m)^(?:panic|fatal error|SIGQUIT): |^WARNING: DATA RACE$|^` + task.ExitMark)
