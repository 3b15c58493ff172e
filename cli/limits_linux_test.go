//go:build !race

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/tla"
)

const limitedArguments = "MCHECK_TEST_ARGUMENTS"

var greedyModules = map[string]string{
	"Grow": "Init == x = <<>>\nNext == \\E m \\in 1..9 : x' = Append(x, m)\nInv == TRUE",
	"Wide": "Init == x = 0\nNext == x' = 1 - x\nInv == Cardinality({[i \\in 1..5000 |-> i + a] : a \\in 1..100000}) > x",
	"Slow": "Init == x = 0\nNext == x' = 1 - x\nInv == \\A s \\in SUBSET (1..40) : Cardinality(s) >= x - 5",
	"Long": "Init == x = [k \\in 0..5000 |-> 0]\nNext == x' = [x EXCEPT ![0] = @ + 1]\nInv == x[0] < 1000",
}

// Limits on a process need a process of their own.
func TestLimitsOfAProcess(t *testing.T) {
	slowtest.Skip(t)
	if line, ok := os.LookupEnv(limitedArguments); ok {
		os.Args = strings.Fields("prog " + line)
		(&Program{Models: builtBy(func(int) {}).Models, TLA: tla.Load}).Main()
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		shell, line string
		want        []string
		mostMiB     int
		status      int
	}{
		{"", "Wide.tla --mem 200MiB", []string{"the memory limit of 200 MiB"}, 250, 3},
		{"", "Grow.tla --mem 200MiB", []string{"the memory limit of 200 MiB", "distinct states"}, 250, 3},
		{"", "Grow.tla --mem 200MiB --checkpoint saved", []string{"the memory limit of 200 MiB", "resume saved"}, 250, 3},
		{"ulimit -d 500000;", "Grow.tla", []string{"from ulimit -d", "distinct states"}, 500, 3},
		{"", "Grow.tla --max-states 10000", []string{"Len(x) has grown"}, 1000, 3},
		{"", "report Slow.tla --out r --timeout 1s", []string{"the time limit of 1s"}, 1000, 3},
		{"", "Long.tla --mem 200MiB", []string{"VIOLATED: Inv, after 1,000 steps", "too large to show"}, 250, 12},
		{"", "Long.tla --mem 200MiB --json", []string{`"property": "Inv"`, `"trace": []`}, 250, 12},
	} {
		t.Run(tt.line, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for name, body := range greedyModules {
				for ext, text := range map[string]string{
					".cfg": "INIT Init NEXT Next INVARIANT Inv",
					".tla": "---- MODULE " + name + " ----\nEXTENDS Integers, Sequences, FiniteSets\nVARIABLE x\n" + body + "\n====",
				} {
					if err := os.WriteFile(filepath.Join(dir, name+ext), []byte(text), 0o666); err != nil {
						t.Fatal(err)
					}
				}
			}
			cmd := exec.CommandContext(t.Context(), "sh", "-c", tt.shell+`exec "$0" -test.run=TestLimitsOfAProcess`, self)
			cmd.Dir, cmd.Env = dir, append(os.Environ(), limitedArguments+"="+tt.line, "GOMAXPROCS=2")
			out, err := cmd.CombinedOutput()
			if cmd.ProcessState.ExitCode() != tt.status {
				t.Fatalf("got %v, want status %d:\n%s", err, tt.status, out)
			}
			if tt.status == statusIncomplete {
				tt.want = append(tt.want, "INCOMPLETE")
			}
			for _, want := range tt.want {
				if !strings.Contains(string(out), want) {
					t.Errorf("the output lacks %q:\n%s", want, out)
				}
			}
			// The kernel counts the pages of the test's process until the exec.
			var own syscall.Rusage
			if err := syscall.Getrusage(syscall.RUSAGE_SELF, &own); err != nil {
				t.Fatal(err)
			}
			peak := int(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)
			if peak > max(tt.mostMiB<<10, int(own.Maxrss)) {
				t.Errorf("the peak is %d MiB, want at most %d", peak>>10, tt.mostMiB)
			}
		})
	}
}
