package mpi_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/models/twopc"
	_ "github.com/mcheck/mcheck/mpi"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// TestMain makes the test binary a user's model checker when the tests start it.
func TestMain(m *testing.M) {
	if os.Getenv("AS_CHECKER") != "" {
		(&cli.Program{Models: []catalog.Entry{twopc.Protocol, grid, twins}, TLA: tla.Load}).Main()
	}
	os.Exit(m.Run())
}

type point struct{ X, Y int8 }

const side = 12

// grid walks from one corner of a square to the other. $FAULT makes the process misbehave.
var grid = catalog.Entry{Name: "grid", Doc: "a walk", New: func(catalog.Constants) (spec.Checkable, error) {
	fault := os.Getenv("FAULT")
	if fault == "hang" {
		time.Sleep(time.Hour)
	}
	step := func(p *point, axis int) bool {
		if p.X+p.Y > side {
			misbehave(fault)
		}
		coordinate := []*int8{&p.X, &p.Y}[axis]
		if *coordinate == side-1 {
			return false
		}
		*coordinate++
		return true
	}
	return spec.Model[point]{
		Name: "grid", Init: spec.Only(point{}),
		Actions:    []spec.Action[point]{spec.ForAll("Step", spec.Range(0, 1), step)},
		Properties: []spec.Property[point]{spec.Reachable("Diagonal", func(p *point) bool { return p.X == 3 && p.Y == 3 })},
		Terminal:   func(p *point) bool { return *p == point{side - 1, side - 1} },
	}, nil
}}

func misbehave(fault string) {
	switch fault {
	case "kill":
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	case "interrupt":
		_ = syscall.Kill(os.Getpid(), syscall.SIGUSR1)
		time.Sleep(100 * time.Millisecond)
	case "nil":
		var p *point
		p.X++
	}
}

type output struct {
	stdout, stderr string
	status         int
}

// notice matches what Open MPI 5 prints when a rank exits with a status other than 0.
var notice = regexp.MustCompile(`(?s)-{70,}\nprterun detected that one or more processes exited.*?-{70,}\n`)

// run runs a command line, in which @ stands for the checker.
func run(t *testing.T, line string) output {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	words := strings.Fields(line)
	for k := range words {
		words[k] = strings.ReplaceAll(words[k], "@", self)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) } // mpirun then ends its ranks
	cmd.Env = append(os.Environ(), "AS_CHECKER=1", "OMPI_ALLOW_RUN_AS_ROOT=1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1",
		"OMPI_MCA_orte_execute_quiet=1",               // Open MPI 4 then prints no notice
		"OMPI_MCA_pml=ob1", "OMPI_MCA_btl=self,vader") // shared memory; probing for other networks takes a second
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err = cmd.Run()
	if _, exited := errors.AsType[*exec.ExitError](err); ctx.Err() != nil || err != nil && !exited {
		t.Fatalf("%s: %v\n%s", line, errors.Join(err, ctx.Err()), &stderr)
	}
	return output{stdout.String(), notice.ReplaceAllString(stderr.String(), ""), cmd.ProcessState.ExitCode()}
}

const mpirun = "mpirun --oversubscribe --bind-to none "

// result returns the output of --json without the cost of the run, and the number of ranks.
func result(t *testing.T, o output) (fields map[string]any, ranks int) {
	t.Helper()
	if err := json.Unmarshal([]byte(o.stdout), &fields); err != nil {
		t.Fatalf("standard output is not one JSON object: %v\n%+v", err, o)
	}
	list, _ := fields["ranks"].([]any)
	for _, cost := range []string{"ranks", "workers", "elapsed_s", "peak_rss_bytes"} {
		delete(fields, cost)
	}
	return fields, len(list)
}

func TestSameResultAsOneProcess(t *testing.T) {
	for _, c := range []struct {
		args     string
		status   int
		distinct float64 // 0 if not known independently
		ranks    []int
	}{
		{"twopc --rms 5", 0, 7776 + 1024 + 32, []int{1, 2, 3}}, // 6^N + 4^N + 2^N
		{"twopc --bug commit-before-log", 12, 0, []int{3}},
		{"../examples/tla/Mutex.tla --config ../examples/tla/Racy.cfg", 12, 0, []int{2}},
	} {
		local, _ := result(t, run(t, "@ "+c.args+" --json"))
		if c.distinct != 0 && local["distinct"] != c.distinct {
			t.Errorf("%s: %v states, expected %v", c.args, local["distinct"], c.distinct)
		}
		for _, n := range c.ranks {
			o := run(t, fmt.Sprintf("%s -n %d @ %s --json", mpirun, n, c.args))
			got, ranks := result(t, o)
			if o.status != c.status || ranks != n || fmt.Sprint(got) != fmt.Sprint(local) {
				t.Errorf("%s on %d ranks: status %d, %d ranks\n got %v\nwant %v", c.args, n, o.status, ranks, got, local)
			}
		}
	}
}

func TestOnlyRankZeroPrintsAndWrites(t *testing.T) {
	const args = " @ twopc --bug commit-before-log --dot trace.dot --junit result.xml"
	first, second := t.TempDir(), t.TempDir()
	o := run(t, mpirun+"-n 1 --wdir "+first+args+" : -n 1 --wdir "+second+args)
	if local := run(t, "env -C "+t.TempDir()+args); o != local {
		t.Errorf("got %+v\nwant %+v", o, local)
	}
	for dir, want := range map[string]int{first: 2, second: 0} {
		if files, _ := os.ReadDir(dir); len(files) != want {
			t.Errorf("%s has the files %v, expected %d", dir, files, want)
		}
	}
}

func TestEarlyEnds(t *testing.T) {
	for _, c := range []struct {
		line   string
		status int
		once   string
	}{
		{"-n 2 @ sweep twopc", 2, "sweep cannot be distributed"},
		{"-n 2 @ twopc --liveness", 2, "--liveness and a distributed search cannot be used together"},
		{"-n 2 @ twopc : -n 1 @ missing.tla", 2, "rank 2: "},
		{"-n 1 @ twopc --rms 0 : -n 1 @ twopc", 2, "--rms"},
		{"-n 1 @ twopc --rms 2 : -n 1 @ twopc --rms 3", 1, "the ranks do not run the same check"},
		{"-n 1 @ version : -n 1 @ twopc", 1, "rank 0 has ended"},
		{"-n 1 @ grid : -n 1 env FAULT=nil @ grid", 1, "mpi.test: "},
		{"-n 1 @ grid : -n 1 env FAULT=interrupt @ grid", 3, "INCOMPLETE: "},
		{"-n 1 @ grid : -n 1 env FAULT=hang @ grid --timeout 10ms", 3, "time limit of 10ms was reached on rank 1"},
		{"-n 1 env FAULT=hang @ grid : -n 1 @ grid --workers 0", 2, "rank 1: "},
	} {
		if o := run(t, mpirun+c.line); o.status != c.status || strings.Count(o.stdout+o.stderr, c.once) != 1 {
			t.Errorf("%s: expected status %d and %q once, got %+v", c.line, c.status, c.once, o)
		}
	}
}

func TestResumeAfterKill(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "saved")
	args := " @ grid --json --checkpoint-every 1ns --checkpoint " + dir
	killed := run(t, mpirun+"-n 1"+args+" : -n 1 env FAULT=kill"+args)
	if slices.Contains([]int{0, 3}, killed.status) || strings.Contains(killed.stdout, "HOLDS") {
		t.Fatalf("the job did not fail: %+v", killed)
	}
	o := run(t, mpirun+"-n 2 @ resume "+dir)
	got, _ := result(t, o)
	local, _ := result(t, run(t, "@ grid --json"))
	if o.status != 0 || strings.Count(o.stderr, "resuming") != 1 || got["distinct"] != float64(side*side) ||
		got["generated"] != local["generated"] || got["depth"] != local["depth"] {
		t.Errorf("got %+v\nwant %v", o, local)
	}
}
