package search

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

func TestThePlainCheckFindsAnEditThatBlocks(t *testing.T) {
	for _, c := range []struct {
		change         string
		typed          values
		want, progress string
	}{
		{polling.Unanimous, nil, "holds at nodes 3; edit_blocks[]", "violated Finishes at nodes 3 timed down 1"},
		{polling.Unanimous, values{"nodes": 5}, "holds at nodes 5; edit_blocks[]",
			"violated Finishes at nodes 5 timed down 2"},
		{polling.Tidy, nil, "holds at nodes 3", "holds at nodes 3 timed down 1"},
		// The form for progress rejects a retry, which therefore applies only to safety.
		{polling.Tidy, values{"retries": 1}, "holds at nodes 3 retries 1", "holds at nodes 3 timed down 1"},
	} {
		e := polling.Copy(c.change)
		judged := decidePoll(t, e, "", Request{Blocking: true, Fixed: c.typed})
		r := judged.AsSearched()
		if r.Progress.Blocks() != nil {
			expectText(t, c.change, planned(e, judged), c.progress)
		}
		expectText(t, c.change, reserved(e, r), c.want)
		expectText(t, c.change, planned(e, r.Progress.Result), c.progress)
		if b := r.Progress.Blocks(); b != nil && r.ReservationRuns[reservation.EditBlocks] != b.Violation() {
			t.Errorf("%s: the reservation lacks its run", c.change)
		}
	}
}

// The form for progress has no retries, so it cannot vouch for an edit of them.
func TestProgressThatMissesTheEditClaimsNothing(t *testing.T) {
	e := polling.Copy(polling.Retried)
	if got := Progress(t.Context(), e, variant.Defaults(e)); got.Result != nil || !got.Unseen {
		t.Errorf("got %s, unseen = %t; want nothing, unseen", planned(e, got.Result), got.Unseen)
	}
}

func TestProgressIsNotSoughtUnlessItAdds(t *testing.T) {
	selected := withProperties(nil, "OneEach")
	selected.Blocking = true
	for name, c := range map[string]struct {
		entry *catalog.Entry
		req   Request
	}{
		"not wanted":         {polling.Copy(polling.Unanimous), Request{}},
		"another property":   {polling.Copy(polling.Unanimous), selected},
		"an unsafe edit":     {polling.Copy(polling.Twice), Request{Blocking: true}},
		"the model, no edit": {polling.Entry(), Request{Blocking: true}},
	} {
		if r := decidePoll(t, c.entry, "", c.req); r.Progress != nil {
			t.Errorf("%s: progress was searched: %s", name, planned(c.entry, r.Progress.Result))
		}
	}
}

// Three terms suit safety, but make the search for progress take minutes.
func TestOnlyALowerBoundAppliesToUnrequestedProgress(t *testing.T) {
	p := &Plan{entry: &raft.Protocol, request: Request{Fixed: values{"nodes": 3, "terms": 3, "log": 1}}}
	expectText(t, "typed", fmt.Sprint(p.typedForProgress()), "map[log:1 nodes:3]")
}

func TestDroppedReductionsAreAnnounced(t *testing.T) {
	// A candidate that counts stale votes needs the messages that a reduction drops. The fault is harmless to TypeOK.
	for bug, want := range map[string]bool{"": false, raft.StaleResponse: true} {
		e := raft.Protocol
		e.Original = &raft.Protocol
		e.New = func(c catalog.Constants) (spec.Checkable, error) {
			model, err := raft.Protocol.New(c.WithBug(bug))
			if err != nil {
				return nil, err
			}
			m := *model.Untyped()
			m.Properties = m.Properties[:1]
			return &m, nil
		}
		announced := false
		req := Request{Waiting: Waiting{Unreduced: func(int, *Result) { announced = true }}}
		at := variant.Defaults(&e)
		if err := req.complete(&e, at); err != nil {
			t.Fatal(err)
		}
		if atOnce := req.certifiesAtOnce(t.Context(), &e, at); announced != want || atOnce != want {
			t.Errorf("bug %q: announced = %t, certified at once = %t; want %t", bug, announced, atOnce, want)
		}
	}
}
