package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// renamed returns a change of the example after which a field of AppendEntries has a name that mcheck does not know.
func renamed(t *testing.T, field string, change func(source string)) func(source string) {
	name := regexp.MustCompile(`\b` + field + `\b`)
	return func(source string) {
		change(source)
		file := filepath.Join(source, "raft1", "replication.go")
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		writeFile(t, file, name.ReplaceAllString(string(b), "Anchor"))
	}
}

// Without one field of AppendEntries, correct code is not accused, and a deleted entry is still found.
func TestUnknownFieldOfAppendEntries(t *testing.T) {
	slowtest.Skip(t)
	for _, field := range []string{"PrevLogIndex", "PrevLogTerm"} {
		t.Run(field, func(t *testing.T) {
			p := build(t, renamed(t, field, func(source string) {
				writeFile(t, filepath.Join(source, "raft1", "bugs.go"), switches)
				edit(t, filepath.Join(source, "raft1", "log.go"), "", "if l.has(Position{i, e.Term}) {",
					`if l.has(Position{i, e.Term}) && (!bug("truncate") || i <= l.Covered.Index) {`)
			}))
			o := Options{Workers: 1, Seed: 1, Seeds: 20}
			r, err := p.Explore(t.Context(), o)
			if err != nil || len(r.Unread) != 1 || r.Failure != nil || r.Trouble != nil || len(r.Departures) > 0 {
				t.Fatalf("%+v, %v", r, err)
			}
			t.Setenv("BUG", "truncate")
			// Some runs with the bug take seconds, so only the full test goes on after the first deviation.
			full := os.Getenv("MCHECK_FULL") != ""
			r = &Result{}
			for o.Seeds = 1; o.Seed <= 60 && (full || len(r.Departures) == 0); o.Seed++ {
				one, err := p.Explore(t.Context(), o)
				if err != nil {
					t.Fatal(err)
				}
				r.Merge(one)
			}
			if len(r.Departures) == 0 {
				t.Fatalf("%+v", r)
			}
			p.Confirm(t.Context(), r, o)
			for _, d := range r.Departures {
				if len(d.Quotes) == 0 || filepath.Dir(d.Quotes[0].Place) != "raft1" ||
					d.Name != "entries deleted without a conflict" {
					t.Errorf("%s, %+v", d.Name, d.Quotes)
				}
			}
		})
	}
}

// A request that lacks a field of Figure 2 is told from one that may have it under another name.
func TestRequestWithoutTheLastEntry(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "election.go"), "", "\tLastLogIndex int\n", "",
			"last.Index, last.Term}", "last.Term}", "args.LastLogIndex >= last.Index", "true")
		renamed(t, "LeaderCommit", func(string) {})(source)
	})
	r := exploreRuns(t, p, 1)
	if len(r.Unread) != 2 || !slices.Equal(r.FullyRead, []string{"VoteRequest"}) {
		t.Errorf("missing are %v, and fully read are %v", r.Unread, r.FullyRead)
	}
}
