package main

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// TestLargestConstants runs each model at its largest constants under small limits. Without MCHECK_FULL=1 it runs
// only the models whose construction or certification takes the most memory.
func TestLargestConstants(t *testing.T) {
	slowtest.Skip(t)
	const (
		limitMiB = 100
		mostMiB  = 3 * limitMiB
	)
	for _, e := range program.Models {
		if os.Getenv("MCHECK_FULL") != "1" && e.Name != "crdt" && e.Name != "raft" {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			// The helper "exits" is a small parent: on Linux, a process inherits the peak memory of its parent.
			args := []string{"3", "mcheck", e.Name, "--json", "--timeout", "500ms", "--mem", strconv.Itoa(limitMiB) + "MiB"}
			fixed := len(args)
			for _, p := range e.Params {
				if !p.Switch && p.Choices == nil {
					args = append(args, "--"+p.Name, strconv.Itoa(p.Max))
				}
			}
			out, errs := runExits(t, args)
			for len(out) == 0 && len(args) > fixed && rejectedConstants.MatchString(errs) {
				args = args[:len(args)-2] // the constants conflict, so the last one keeps its default
				out, errs = runExits(t, args)
			}
			var result struct {
				Verdict string
				Peak    uint64 `json:"peak_rss_bytes"`
			}
			if err := json.Unmarshal(out, &result); err != nil || result.Verdict == "" {
				t.Fatalf("%s: no result (%v): %s", strings.Join(args[1:], " "), err, errs)
			}
			if result.Peak>>20 > mostMiB {
				t.Errorf("%s: peak memory %d MiB, want at most %d", strings.Join(args[1:], " "), result.Peak>>20, mostMiB)
			}
		})
	}
}

// runExits returns the output of the helper program "exits". Its status is ignored: a small model may reach a verdict.
func runExits(t *testing.T, args []string) (stdout []byte, stderr string) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var errs strings.Builder
	cmd := exec.CommandContext(ctx, "exits", args...)
	cmd.Stderr, cmd.WaitDelay = &errs, time.Second
	stdout, _ = cmd.Output()
	return stdout, errs.String()
}

// rejectedConstants matches an error about the values of constants, but not a panic or a crash.
var rejectedConstants = regexp.MustCompile(`^mcheck: model .*(expected|at most) .*\n.*exited with (1|2|10), `)
