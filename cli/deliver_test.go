package cli

import (
	"io"
	"testing"

	"github.com/spf13/cobra"

	"github.com/mcheck/mcheck/internal/base/outcome"
)

// The exit statuses that the package's comment promises.
const (
	statusHolds      = 0
	statusFailed     = 1
	statusUsage      = 2
	statusIncomplete = 3
	statusDeadlock   = 11
	statusSafety     = 12
)

func TestCommandWithoutAVerdictFails(t *testing.T) {
	silent := func(io.Writer) error { return nil }
	for _, test := range []struct {
		name   string
		result outcome.Result
		status int
	}{
		{"nothing delivered", nil, statusFailed},
		{"no class", assembled{outcome.Outcome{}, silent, silent}, statusFailed},
		{"success", assembled{outcome.Outcome{Class: outcome.Success}, silent, silent}, statusHolds},
	} {
		history := func(a *app) *cobra.Command {
			return &cobra.Command{Use: "history", RunE: func(*cobra.Command, []string) error {
				if test.result == nil {
					return nil
				}
				return a.deliver(test.result)
			}}
		}
		p := &Program{Commands: []Command{history}}
		if got := p.Run(t.Context(), []string{"mcheck", "history"}, nil, io.Discard, io.Discard); got != test.status {
			t.Errorf("%s: status %d, want %d", test.name, got, test.status)
		}
	}
}
