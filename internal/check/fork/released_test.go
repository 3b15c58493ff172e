package fork_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/released"
	"github.com/mcheck/mcheck/internal/tla/prune"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

var recordCopies = flag.String("record-copies", "", "add the current copies to released.txt as those of `RELEASE`")

func TestReleasedCopies(t *testing.T) {
	if *recordCopies != "" {
		record(t, *recordCopies)
	}
	e, err := fork.Adopt(catalog.Entry{
		Original: &paxos.Protocol, New: paxos.Protocol.New,
		Sources: released.Files(t, "88116df6/programs/mypaxos"),
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	files := variant.Of(&e).Unedited
	if got := fork.Release("paxos", "mypaxos", files); got != "88116df6" {
		t.Errorf("got release %q, want 88116df6", got)
	}
	if got := fork.Release("raft", "mypaxos", files); got != "" {
		t.Errorf("a copy of paxos is taken for raft of %s", got)
	}
	files["actions.go"] = strings.Replace(files["actions.go"], "return false", "return true", 1)
	if got := fork.Release("paxos", "mypaxos", files); got != "" {
		t.Errorf("an edited archive is taken for that of %s", got)
	}
}

func TestOnlyCopiesOfEarlierReleasesAreRefused(t *testing.T) {
	byHand := fstest.MapFS{"main.go": {Data: []byte("// Command mine checks my variant.\npackage main\n")}}
	for _, c := range []struct {
		program  string
		original *catalog.Entry
		refused  bool
	}{
		{"09c773e6/programs/myraft", &raft.Protocol, true}, // it has no unedited files
		{"88116df6/programs/mypaxos", &paxos.Protocol, true},
		{"4e825de2/programs/mytwopc", &twopc.Protocol, true},
		{"b825f81d/programs/mytwopc", &twopc.Protocol, true},
		{"b0b143c2/programs/myraft", &raft.Protocol, true},
		{"87561458/programs/myraft", &raft.Protocol, true},
		{"46b9b1c0/programs/myraft", &raft.Protocol, true},
		{"21337234/programs/mypaxos", &paxos.Protocol, true},
		{"6eec7609/programs/mytwopc", &twopc.Protocol, true},
		{"aa94685f/programs/mytwopc", &twopc.Protocol, false},
		{"", &twopc.Protocol, false},
	} {
		e := catalog.Entry{Name: "renamed", Original: c.original, New: c.original.New, Sources: byHand}
		if c.program != "" {
			e.Sources = released.Files(t, c.program)
		}
		e, err := fork.Adopt(e, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := fork.RefuseOutdated(&e); (err != nil) != c.refused {
			t.Errorf("%q: got %v, want a refusal: %t", c.program, err, c.refused)
		}
	}
}

func record(t *testing.T, release string) {
	t.Helper()
	lines, err := os.ReadFile("released.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range models.All() {
		modules, err := prune.Modules(&e)
		if err != nil {
			t.Fatal(err)
		}
		c, err := fork.New(&e, "mine", modules)
		if err != nil {
			t.Fatal(err)
		}
		lines = fmt.Appendln(lines, release, e.Name, fork.Digest("mine", c.Sources()))
	}
	if err := os.WriteFile("released.txt", lines, 0o600); err != nil {
		t.Fatal(err)
	}
}
