package inside

import (
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

// A timer may be that of a crashed server, whose locks nobody will release.
func TestTimersOfCrashedServers(t *testing.T) {
	n := simnet.New(1, simnet.Conditions{})
	present.Store(n)
	defer present.Store(nil)
	n.Start(0)
	lives := alive()
	if !lives() {
		t.Error("no server has crashed")
	}
	n.Crash(0)
	if lives() {
		t.Error("the server that has crashed may be the one")
	}
}
