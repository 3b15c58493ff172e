package edits

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	_ "github.com/mcheck/mcheck/cli" // the copies import it, so Go's test cache must notice a change of it
	"github.com/mcheck/mcheck/internal/check/fork"
	"github.com/mcheck/mcheck/internal/tla/prune"
	"github.com/mcheck/mcheck/models/abd"
	"github.com/mcheck/mcheck/models/afs"
	"github.com/mcheck/mcheck/models/chain"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/leadership"
	"github.com/mcheck/mcheck/models/mapreduce"
	"github.com/mcheck/mcheck/models/mutex"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/percolator"
	"github.com/mcheck/mcheck/models/primarybackup"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/reads"
	"github.com/mcheck/mcheck/models/ricartagrawala"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/models/vsr"
	"github.com/mcheck/mcheck/models/zab"
)

var keep = flag.String("keep", "", "build the copies in `DIR`, and leave them there")

var originals = map[string]*catalog.Entry{
	"raft": &raft.Protocol, "paxos": &paxos.Protocol, "crdt": &crdt.Protocol, "twopc": &twopc.Protocol,
	"leadership": &leadership.Protocol, "pbft": &pbft.Protocol, "abd": &abd.Protocol, "chain": &chain.Protocol,
	"mutex": &mutex.Protocol, "primarybackup": &primarybackup.Protocol, "ricartagrawala": &ricartagrawala.Protocol,
	"threepc": &threepc.Protocol, "vsr": &vsr.Protocol, "mapreduce": &mapreduce.Protocol, "zab": &zab.Protocol,
	"percolator": &percolator.Protocol, "afs": &afs.Protocol, "reads": &reads.Protocol,
}

// edit is an entry of a file in testdata.
type edit struct {
	Model string
	Edits [][3]string // the file, the old text and the new text
	// Missed marks a known miss: an edit whose plain check finds no violation, although a check with these flags does.
	Missed string
}

// builtIn selects some built-in models in place of a copy.
const builtIn = "built-in"

// deepEdit is the edit whose report searches the list as far as a user's does. To save time, other copies stop sooner.
const deepEdit = "twopc-resume-voting"

// mainFile links several copies into one program, since linking takes longest. Its first argument selects a copy.
// If the variable JOURNAL names a file, the program lists its searches there.
const mainFile = `package main

import (
	"context"
	"fmt"
	"os"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
%s)

func run(e catalog.Entry) {
	journal, err := os.Create(os.Getenv("JOURNAL"))
	if err != nil {
		cli.Main(e)
	}
	ctx := search.WithJournal(context.Background(), func(line string) { fmt.Fprintln(journal, line) })
	os.Exit(cli.Run(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr, e))
}

func main() {
	name := os.Args[1]
	os.Args = append(os.Args[:1], os.Args[2:]...)
	if name != "` + deepEdit + `" {
		search.ListedInAnswer = search.ListedInCheck
	}
	switch name {
	case "` + builtIn + `":
		cli.Main(paxos.Protocol, pbft.Protocol, raft.Protocol)
%s	}
}
`

const mainCase = `	case %q:
		%s.Protocol.Original = &%s.Protocol
		%[2]s.Protocol.Sources = os.DirFS(%[4]q)
		run(%[2]s.Protocol)
`

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t testing.TB, path, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o750))
	must(t, os.WriteFile(path, []byte(text), 0o600))
}

func read(t testing.TB, path string) []byte {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	return text
}

// edited returns the files of a copy with an edit.
func edited(t testing.TB, e edit) map[string]string {
	t.Helper()
	modules, err := prune.Modules(originals[e.Model])
	must(t, err)
	c, err := fork.New(originals[e.Model], "mine", modules)
	must(t, err)
	for _, x := range e.Edits {
		if !strings.Contains(c.Files[x[0]], x[1]) {
			t.Fatalf("%s of %s lacks %q", x[0], e.Model, x[1])
		}
		c.Files[x[0]] = strings.Replace(c.Files[x[0]], x[1], x[2], 1)
	}
	return c.Files
}

func allEdits(t testing.TB) (all map[string]edit) {
	t.Helper()
	for _, file := range []string{"edits", "progress", "firstpage", "cases", "recovery", "listed", "searched"} {
		must(t, json.Unmarshal(read(t, filepath.Join("testdata", file+".json")), &all))
	}
	return all
}

// programModule is below this module, so that the program may import its internal packages.
const programModule = "github.com/mcheck/mcheck/copies"

// together joins the names of two edits of one model to the name of a copy that has both.
const together = "-plus-"

// build returns the path of the program with the named copies.
func build(t testing.TB, dir string, names []string) string {
	t.Helper()
	all := allEdits(t)
	var imports, cases strings.Builder
	imported := map[string]bool{"paxos": true, "pbft": true, "raft": true}
	for _, name := range names {
		if first, second, isPair := strings.Cut(name, together); isPair {
			all[name] = edit{Model: all[first].Model, Edits: slices.Concat(all[first].Edits, all[second].Edits)}
		}
		pkg, sources := strings.ReplaceAll(name, "-", ""), filepath.Join(dir, "_sources", name)
		for file, text := range edited(t, all[name]) {
			write(t, filepath.Join(sources, file), text)
			if filepath.Ext(file) == ".go" && !strings.HasPrefix(file, "main") {
				write(t, filepath.Join(dir, pkg, file), strings.Replace(text, "package main", "package "+pkg, 1))
			}
		}
		fmt.Fprintf(&imports, "\t%q\n", programModule+"/"+pkg)
		if model := all[name].Model; !imported[model] {
			fmt.Fprintf(&imports, "\t\"github.com/mcheck/mcheck/models/%s\"\n", model)
			imported[model] = true
		}
		fmt.Fprintf(&cases, mainCase, name, pkg, all[name].Model, sources)
	}
	root, err := filepath.Abs("../../..")
	must(t, err)
	write(t, filepath.Join(dir, "main.go"), fmt.Sprintf(mainFile, &imports, &cases))
	write(t, filepath.Join(dir, "go.sum"), string(read(t, filepath.Join(root, "go.sum"))))
	write(t, filepath.Join(dir, "go.mod"), fmt.Sprintf(
		"module %s\ngo 1.26.0\nrequire %s v0.0.0\nreplace %[2]s => %q\n", programModule, "github.com/mcheck/mcheck", root))
	cmd := exec.CommandContext(t.Context(), "go", "build", "-mod=mod", "-ldflags=-s -w", "-o", "copies.exe", ".")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return filepath.Join(dir, "copies.exe")
}
