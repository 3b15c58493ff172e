package slowtest

import (
	"os"
	"testing"
)

func TestChangedAndAffectedModels(t *testing.T) {
	for _, c := range []struct {
		listed            string
		changed, affected bool
	}{
		{listed: ""},
		{listed: "multipaxos paxoscommit"},
		{listed: "paxos raft", changed: true, affected: true},
		{listed: "raft shared", affected: true},
	} {
		t.Setenv("MCHECK_CHANGED", c.listed)
		if Changed("paxos") != c.changed || Affected("paxos") != c.affected {
			t.Errorf("%+v: changed is %t, and affected %t", c, Changed("paxos"), Affected("paxos"))
		}
	}
	if err := os.Unsetenv("MCHECK_CHANGED"); err != nil {
		t.Fatal(err)
	}
	if !Changed("paxos") || !Affected("paxos") {
		t.Error("without a list, the tests of a model are left out")
	}
}
