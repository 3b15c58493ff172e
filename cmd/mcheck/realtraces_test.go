package main

import (
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"testing"
)

// The models for progress renumber terms and forget votes. A printed trace must still be a run of Raft: no term
// decreases, and no vote changes within its term.
func TestPrintedTracesKeepTheRulesOfRaft(t *testing.T) {
	type state struct {
		Server map[string]struct {
			CurrentTerm int
			VotedFor    *string
		}
	}
	forms := []string{
		"--timers=restless,--nodes=2", "--bug=same-timeout", "--bug=reset-always", "--partition=s1 s2 | s3 | s4,--nodes=4",
		"--partition=s1 s2 s3 | s1 s2 s4", "--partition=s1 s2 | s1 s3", "--partition=s1 s2 s3 s4 | s1 s2 s3 s5",
	}
	for _, form := range forms {
		var out bytes.Buffer
		args := append([]string{"mcheck", "raft", "--liveness", "--json", "--quiet"}, strings.Split(form, ",")...)
		program.Run(t.Context(), args, nil, &out, io.Discard)
		var result struct {
			Violation struct {
				Trace []struct{ State state }
				Lasso struct{ Back struct{ State state } }
			}
		}
		if err := json.Unmarshal(out.Bytes(), &result); err != nil || len(result.Violation.Trace) == 0 {
			t.Errorf("%s: no trace (%v)", form, err)
			continue
		}
		trace := append(result.Violation.Trace, result.Violation.Lasso.Back)
		for k := 1; k < len(trace); k++ {
			for name, now := range trace[k].State.Server {
				was := trace[k-1].State.Server[name]
				takesBack := was.VotedFor != nil && (now.VotedFor == nil || *now.VotedFor != *was.VotedFor)
				if now.CurrentTerm < was.CurrentTerm || now.CurrentTerm == was.CurrentTerm && takesBack {
					t.Errorf("%s: in step %d, %s lowers its term or changes its vote", form, k, name)
				}
			}
		}
	}
}
