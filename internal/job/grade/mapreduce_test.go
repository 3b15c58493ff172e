package grade

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/mrlab"
)

const mapReduceExample = "../../../examples/mapreduce"

// A checkout is a copy of the example. All are in one place, so that Go compiles our packages only once.
type checkout struct {
	*testing.T
	dir    string
	course bool // Lab.CourseFaults
}

func (c checkout) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c checkout) read(name string) string {
	text, err := os.ReadFile(name)
	c.must(err)
	return string(text)
}

func (c checkout) write(name, text string) {
	c.must(os.MkdirAll(filepath.Dir(filepath.Join(c.dir, name)), 0o777))
	c.must(os.WriteFile(filepath.Join(c.dir, name), []byte(text), 0o666))
}

func (c checkout) edit(name string, replacements ...string) {
	c.write(name, strings.NewReplacer(replacements...).Replace(c.read(filepath.Join(c.dir, name))))
}

func (c checkout) contents() (all []string) {
	c.must(filepath.WalkDir(c.dir, func(name string, d fs.DirEntry, err error) error {
		if all = append(all, name); err == nil && !d.IsDir() {
			all = append(all, c.read(name))
		}
		return err
	}))
	return all
}

// expect runs some seeds, and checks the verdict and that the checkout is unchanged.
func (c checkout) expect(seeds int, verdict, message string) LabResult {
	c.Helper()
	before := c.contents()
	job := Lab{Job: Job{Seed: 1, Seeds: seeds, Workers: 2, Program: "mcheck", Progress: silent{}}, CourseFaults: c.course}
	r, _ := job.Run(c.Context(), c.dir) // the error is in the grade
	if r.Verdict != verdict || !strings.Contains(r.Message, message) {
		c.Fatalf("got %s: %s\nwant %s: %s\n%s", r.Verdict, r.Message, verdict, message, r.Output)
	}
	if !slices.Equal(before, c.contents()) {
		c.Error("the checkout has changed")
	}
	return r
}

// expectGuess checks a part of the possible cause, or that there is none. It is never part of the finding.
func (c checkout) expectGuess(r LabResult, want string) {
	c.Helper()
	_, guess, _ := strings.Cut(strings.Join(strings.Fields(r.Output), " "), "possible cause")
	if !strings.Contains(guess, want) || want == "" && guess != "" || strings.Contains(r.Message, " may ") {
		c.Errorf("want the possible cause %q:\n%s", want, r.Output)
	}
	if !strings.Contains(r.PossibleCause, want) || !strings.Contains(guess, r.PossibleCause) {
		c.Errorf("the result has the possible cause %q, want %q", r.PossibleCause, want)
	}
}

func TestRefusalKeepsOnlyEarlierFindings(t *testing.T) {
	for seed, kinds := range map[uint64]int{4: 0, 6: 1, 60: 2} {
		j := &jobs{kinds: map[string]uint64{}}
		j.add(mrlab.Report{Seed: 55, Property: mrlab.Termination})
		j.add(mrlab.Report{Seed: 5, Property: mrlab.Output})
		err := errors.Join(j.refuse(&refusal{seed: seed}), j.refuse(&refusal{seed: 99}), j.refuse(nil))
		if err != nil || !errors.Is(j.refuse(fs.ErrClosed), fs.ErrClosed) {
			t.Fatalf("refusals and other errors are mixed up: %v", err)
		}
		if err := j.settle(); errors.Is(err, lab.ErrHarness) != (kinds == 0) || err == nil && len(j.kinds) != kinds {
			t.Errorf("seed %d is refused: got %v and %v", seed, err, j.kinds)
		}
	}
}

func TestMapReduce(t *testing.T) {
	slowtest.Skip(t)
	dir := filepath.Join(t.TempDir(), "src")
	run := func(name string, always bool, test func(checkout)) {
		t.Run(name, func(t *testing.T) {
			if !always && os.Getenv("MCHECK_FULL") == "" {
				t.Skip("takes some seconds; MCHECK_FULL=1 runs it")
			}
			c := checkout{T: t, dir: dir}
			c.must(errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(mapReduceExample+"/src"))))
			test(c)
		})
	}
	run("processes share nothing", true, func(c checkout) {
		c.write("mr/probe.go", c.read("testdata/processes/probe.go.txt"))
		c.write("mr/counter/counter.go", c.read("testdata/processes/counter/counter.go"))
		c.write("mr/broken_test.go", "package mr\n\nvar _ int = \"\"\n")
		c.edit("go.mod", "go 1.22", "go 1.15")
		c.edit("mr/coordinator.go", "MakeCoordinator", "MakeMaster", "reduces int)", "reduces int32)",
			"newStage(reduces)", "newStage(int(reduces))")
		if r := c.expect(30, Undecided, "no violation"); r.Runs != 30 || strings.Contains(r.Output, " 0 times") {
			c.Errorf("%d runs:\n%s", r.Runs, r.Output)
		}
	})
	run("Done waits until workers stop calling", false, func(c checkout) {
		c.edit("mr/coordinator.go", "return c.reduces.left == 0",
			"return c.reduces.left == 0 && time.Since(lastCall) > 3*time.Second",
			`t.Kind = "wait"`, `t.Kind, lastCall = "wait", time.Now()`)
		c.write("mr/quiet.go", "package mr\n\nimport \"time\"\n\nvar lastCall time.Time\n")
		c.expect(10, Undecided, "no violation")
	})
	mistakes, err := filepath.Glob(mapReduceExample + "/mistakes/*.diff")
	if err != nil || len(mistakes) == 0 {
		t.Fatal(mistakes, err)
	}
	for _, name := range mistakes {
		always := regexp.MustCompile("no-rename|no-timeout|counted-twice|missing-unlock").MatchString(name)
		run(filepath.Base(name), always, func(c checkout) {
			git := exec.CommandContext(c.Context(), "git", "apply", "-")
			git.Dir, git.Stdin = dir, strings.NewReader(c.read(name))
			c.must(git.Run())
			want := regexp.MustCompile(`(?m)^Verdict: (\w+) (\w+)$`).FindStringSubmatch(c.read(name))
			seeds := 3
			if strings.Contains(c.read(name), "Faults: harsher") {
				seeds = map[string]int{Violated: 50, Stalled: fewestSeeds}[want[1]]
			}
			r := c.expect(seeds, want[1], "")
			if r.Property != want[2] || r.Story == nil || !strings.HasPrefix(r.File, "mr/") || r.Line == 0 {
				c.Errorf("got %s at %s:%d, want %s:\n%s", r.Property, r.File, r.Line, want[2], r.Output)
			}
			_, guess, _ := strings.Cut(c.read(name), "Possible cause: ")
			c.expectGuess(r, firstLine(guess))
			if !strings.Contains(c.read(name), "\nFaults: "+string(r.Faults)+"\n") {
				c.Errorf("the faults are %q:\n%s", r.Faults, r.Output)
			}
			const lockLine = 69
			if strings.Contains(name, "missing-unlock") && (r.Line != lockLine || !strings.Contains(r.Output, "taken a lock")) {
				c.Errorf("the holder of the lock is not quoted:\n%s", r.Output)
			}
			if r.Faults == HarsherFaults {
				c.course = true
				c.expect(5, Undecided, "no violation")
			}
		})
	}
	const start = "	coordinator, err := rpc.Dial("
	for i, e := range []struct{ statement, verdict, message string }{
		{`_ = os.Stdin`, Error, "worker.go:18 uses os.Stdin, which mcheck does not simulate"},
		{`_ = os.Symlink("a", "b")`, Error, "worker.go:18 uses os.Symlink, which mcheck does not simulate"},
		{`_, e := os.Create("/home/me/log"); check(e)`, Error, "needs /home/me/log"},
		{`var _ int = os.Getenv("")`, Failed, "does not compile"},
		{`new(Coordinator).mu.Unlock()`, Failed, "unlock of unlocked mutex"},
		{`last = Visit{"map", 99}`, Failed, "the coordinator panics: runtime error: index out of range"},
	} {
		run(fmt.Sprint("statement ", i), i == 1, func(c checkout) {
			c.edit("mr/worker.go", start, "	"+e.statement+"\n"+start)
			c.expect(2, e.verdict, e.message)
		})
	}
	run("an early reduce gives up", false, func(c checkout) {
		c.edit("mr/coordinator.go", "c.maps.left > 0", "false")
		c.edit("mr/worker.go", "part, _ :=", "part, err :=", "i, t.Number))\n", "i, t.Number))\ncheck(err)\n")
		c.expectGuess(c.expect(1, Violated, "and then calls log.Fatal"), "before any worker had finished Map of")
	})
	run("a worker leaves instead of waiting", false, func(c checkout) {
		c.edit("mr/worker.go", "time.Sleep(200 * time.Millisecond)", "time.Sleep(time.Millisecond)\nos.Exit(0)")
		c.expect(1, Violated, "before the last of these tasks begins, w")
	})
	run("a reassigned task gets stuck", false, func(c checkout) {
		const mark = `busy := fmt.Sprint("busy-", t.Number)
			for _, e := os.Stat(busy); e == nil; _, e = os.Stat(busy) { time.Sleep(time.Second) }
			check(os.WriteFile(busy, nil, 0o666))
			defer os.Remove(busy)`
		c.edit("mr/worker.go", "	contents, err := os", mark+"\n	contents, err := os")
		c.expectGuess(c.expect(5, Stalled, "has stopped calling the coordinator"), "")
	})
	run("a refusal follows a finding", false, func(c checkout) {
		const slow = `begin := time.Now()
			defer func() { if time.Since(begin) > lease { _ = os.Symlink("a", "b") } }()`
		c.edit("mr/worker.go", "	contents, err := os", slow+"\n	contents, err := os", `"draft-%d"`, `"mr-out-draft-%d"`)
		r := c.expect(200, Violated, "mr-out-draft")
		if !strings.Contains(strings.Join(r.NotChecked, ""), "uses os.Symlink") {
			c.Errorf("the refusal is not mentioned:\n%s", r.Output)
		}
	})
	run("a stalled map task gives up", false, func(c checkout) {
		const probe = `defer time.AfterFunc(time.Second, func() { log.Fatal("too slow") }).Stop()
			for range 40 { _, _ = os.ReadFile(fmt.Sprintf("part-%d-0", t.Number)) }`
		c.edit("mr/worker.go", "	contents, err := os", "func() {\n"+probe+"\n}()\n	contents, err := os")
		c.expect(50, Undecided, "no violation")
	})
	run("the socket is a parameter", false, func(c checkout) {
		c.edit("mr/worker.go", "func Worker(", "func Worker(socket string, ")
		c.edit("mr/coordinator.go", "func MakeCoordinator(", "func MakeCoordinator(socket string, ")
		c.expect(20, Undecided, "no violation")
	})
	run("a main program of its own", true, func(c checkout) {
		c.write("main/mrcoordinator.go", "package main\n\nfunc main() { c := mr.MakeCoordinator(nil, 10); c.Serve() }\n")
		c.expect(1, Error, "main/mrcoordinator.go calls Serve")
	})
}
