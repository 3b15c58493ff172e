package edits

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models"
)

// injected returns a copy whose edit is a bug of the model. Its original does not know that bug, nor the bug's sizes.
func injected(model catalog.Entry, bug string) *catalog.Entry {
	construct := func(bug string) variant.Constructor {
		return func(c catalog.Constants) (catalog.Checkable, error) {
			if c.Bug == "" {
				c = c.WithBug(bug)
			}
			return model.New(catalog.AsEdited(c))
		}
	}
	original, e := model, model
	original.Bugs = slices.DeleteFunc(slices.Clone(model.Bugs), func(b catalog.Bug) bool { return b.Name == bug })
	original.New = construct("")
	e.Name, e.Original, e.Bugs, e.New = "mine", &original, nil, construct(bug)
	e.Proof = nil // its lemmas are those of a model without the bug
	changes := []catalog.Change{{Part: variant.Rules}}
	catalog.SetCopy(&e, &catalog.Copy{FS: fstest.MapFS{}, Changes: changes, NoShortcuts: true})
	return &e
}

func isMissedByDefault(model *catalog.Entry, b catalog.Bug) bool {
	return slices.ContainsFunc(b.Missed, func(given map[string]int) bool {
		at, err := model.Stable().Constants(given, b.Name)
		return err == nil && maps.Equal(at.Values, variant.Defaults(model).Values)
	})
}

// costly has the bugs whose refutation takes long, or fails. Only MCHECK_FULL tries them.
var costly = strings.Fields(`
	epaxos/indirect-deps epaxos/no-slow-path epaxos/no-seq epaxos/fast-majority hotstuff/first-lock
	membership/change-before-commit membership/commit-old-term membership/count-removed multipaxos/latest-ballot-only
	multipaxos/lowest-vote multipaxos/most-votes paxos/stale-vote-ballot paxoscommit/lowest-ballot pbft/earliest-view
	pbft/short-new-view raft/commit-old-term snapshots/commit-old-term snapshots/keep-conflict
	tendermint/double-votes-only threepc/forget-decision threepc/majority-acks vsr/length-first`)

func TestBugsThatTheDefaultSizesMissAreRefutedAsEdits(t *testing.T) {
	slowtest.Skip(t)
	var bugs, leftOut, byCheck, byReport int
	isFull := os.Getenv("MCHECK_FULL") != ""
	for _, model := range models.All() {
		for _, b := range model.Bugs {
			if !isMissedByDefault(&model, b) || !isFull && slices.Contains(costly, model.Name+"/"+b.Name) {
				continue
			}
			if !isFull && !slowtest.Affected(model.Name) {
				leftOut++
				continue
			}
			t.Run(model.Name+"/"+b.Name, func(t *testing.T) {
				e := injected(model, b.Name)
				isRefuted := func(req search.Request) bool {
					purpose := ""
					ctx := search.WithJournal(t.Context(), func(line string) { purpose = line })
					r, err := search.Decide(ctx, e, variant.Defaults(e), req)
					must(t, err)
					t.Log(purpose)
					return r.Harmful(e) && r.Shared == nil
				}
				// A report runs the searches of a check, and goes further through the list.
				switch bugs++; {
				case isRefuted(search.Request{}):
					byCheck++
					byReport++
				case isRefuted(search.Request{HandedIn: true}):
					byReport++
				}
			})
		}
	}
	t.Logf("of %d bugs, the check refutes %d, and the report %d", bugs, byCheck, byReport)
	if !isFull {
		if want := 58 - len(costly) - leftOut; bugs != want || byCheck != want {
			t.Errorf("want %d bugs, all refuted by the check", want)
		}
	} else if bugs != 58 || byCheck < 50 {
		t.Error("want 58 bugs, at least 50 of them refuted by the check")
	}
}
