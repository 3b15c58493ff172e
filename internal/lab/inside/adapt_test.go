package inside

import (
	"reflect"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/figure2"
)

type plainDisk struct {
	mu    sync.Mutex
	state []byte
}

func (d *plainDisk) Load() []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.state
}

type forgetfulDisk struct{ plainDisk }

func (*forgetfulDisk) Copy() *forgetfulDisk { return &forgetfulDisk{} }

func TestCopyIsChecked(t *testing.T) {
	gaps.Clear()
	t.Cleanup(gaps.Clear)
	original := &plainDisk{state: []byte("a")}
	copied := copyOf(original, &plainDisk{})
	if original.state[0] = 'b'; string(copied.Load()) != "a" || hasGap(gapDisk) {
		t.Errorf("the copy holds %q; gaps: %q", copied.Load(), keys(&gaps))
	}
	if copyOf(&forgetfulDisk{plainDisk{state: []byte("a")}}, &forgetfulDisk{}); !hasGap(gapDisk) {
		t.Error("a copy that lost the state went unnoticed")
	}
}

func TestOldApplyMsg(t *testing.T) {
	gaps.Clear()
	t.Cleanup(gaps.Clear)
	type old struct {
		Index       int
		Command     any
		UseSnapshot bool
	}
	if got := applyMsg(reflect.ValueOf(old{3, 7, false})); got != (figure2.Applied{Index: 3, Command: "7"}) {
		t.Errorf("a command is %+v", got)
	}
	if got := applyMsg(reflect.ValueOf(old{UseSnapshot: true})); got != nil || !seesCommands() {
		t.Errorf("a snapshot is %+v; gaps: %q", got, keys(&gaps))
	}
	if applyMsg(reflect.ValueOf(struct{ Slot int }{})); seesCommands() {
		t.Error("an unreadable ApplyMsg went unnoticed")
	}
}

func TestInferredFields(t *testing.T) {
	t.Cleanup(func() { calm = false })
	granted := func(reply any) (granted, known bool) {
		m := Describe("Raft.RequestVote", true, reflect.ValueOf(reply)).(figure2.RequestVoteReply)
		return m.VoteGranted, !m.TermOnly
	}
	type vote struct {
		Term   int
		IsVote bool
	}
	type rejection struct {
		Term     int
		Rejected bool
	}
	type veto struct {
		Term int
		Veto bool
	}
	calm = true
	granted(vote{1, true})
	granted(veto{1, false})
	refuteGuesses()
	if yes, known := granted(vote{1, true}); !yes || !known {
		t.Error("IsVote was not inferred")
	}
	for _, reply := range []any{rejection{1, true}, veto{1, true}} {
		if _, known := granted(reply); known {
			t.Errorf("%+v was taken for a vote", reply)
		}
	}
	snapshot := struct{ Term, LastSnapIndex, LastSnapTerm int }{3, 20, 2}
	want := figure2.InstallSnapshot{Term: 3, LastIncludedIndex: 20, LastIncludedTerm: 2}
	if got := Describe("Raft.InstallSnapshot", false, reflect.ValueOf(snapshot)); got != want {
		t.Errorf("%+v is %+v", snapshot, got)
	}
}
