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
)

// TestLargestConstants runs each model at its largest constants under small limits. Without MCHECK_FULL=1 it runs
// only the models whose construction or certification takes the most memory.
func TestLargestConstants(t *testing.T) {
	const (
		limitMiB = 100
		mostMiB  = 3 * limitMiB
		hung     = time.Minute
	)
	for _, e := range program.Models {
		if os.Getenv("MCHECK_FULL") != "1" && e.Name != "crdt" && e.Name != "raft" {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			// The helper "exits" is a small parent: on Linux, a process inherits the peak memory of its parent.
			args := []string{"3", "mcheck", e.Name, "--json", "--timeout", "500ms", "--mem", strconv.Itoa(limitMiB) + "MiB"}
			for _, p := range e.Params {
				if !p.Switch && p.Choices == nil {
					args = append(args, "--"+p.Name, strconv.Itoa(p.Max))
				}
			}
			ctx, cancel := context.WithTimeout(t.Context(), hung)
			defer cancel()
			var errs strings.Builder
			cmd := exec.CommandContext(ctx, "exits", args...)
			cmd.Stderr, cmd.WaitDelay = &errs, time.Second
			out, _ := cmd.Output() // a small model may reach a verdict, with another status than 3
			if len(out) == 0 && rejectedConstants.MatchString(errs.String()) {
				t.Skipf("the largest constants do not go together: %s", &errs)
			}
			var result struct {
				Verdict string
				Peak    uint64 `json:"peak_rss_bytes"`
			}
			if err := json.Unmarshal(out, &result); err != nil || result.Verdict == "" {
				t.Fatalf("%s: no result (%v): %s", strings.Join(args[1:], " "), err, &errs)
			}
			if result.Peak>>20 > mostMiB {
				t.Errorf("%s: peak memory %d MiB, want at most %d", strings.Join(args[1:], " "), result.Peak>>20, mostMiB)
			}
		})
	}
}

var rejectedConstants = regexp.MustCompile(`^mcheck: model .*\n.*exited with (2|10), `)
