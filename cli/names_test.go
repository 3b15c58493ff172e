package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/spec"
)

// named returns a model with the given name and constants in 1..9.
func named(name string, constants ...string) catalog.Entry {
	e := catalog.Entry{Name: name, New: func(catalog.Constants) (spec.Checkable, error) {
		m := light("")
		m.Name = name
		return m, nil
	}}
	for _, c := range constants {
		e.Params = append(e.Params, catalog.Param{Name: c, Min: 1, Max: 9, Default: 1})
	}
	return e
}

// checked runs a command line with --json, and returns the model and the constants that were checked.
func checked(t *testing.T, p *Program, line string) (model string, constants map[string]int) {
	t.Helper()
	got := runLine(t.Context(), p, nil, strings.Fields(line+" --json")...)
	var doc struct {
		Model  string
		Params map[string]int
	}
	if err := json.Unmarshal([]byte(got.stdout), &doc); err != nil || got.status != statusHolds {
		t.Fatalf("%s: got %+v: %v", line, got, err)
	}
	return doc.Model, doc.Params
}

func saying(name string) Command {
	return NewCommand(name, "", "", func(_ context.Context, _ *Program, _ io.Reader, stdout io.Writer) error {
		_, err := io.WriteString(stdout, "own "+name)
		return err
	})
}

func wholeTree(entries ...catalog.Entry) *cobra.Command {
	a := &app{entries: entries, out: &remembering{w: io.Discard}, err: io.Discard}
	a.commands = []Command{New(nil), Lab, History(history.Specifications()...), saying("mcp")}
	for _, v := range verbs {
		a.arguments = append(a.arguments, v.name)
	}
	return a.root("prog")
}

// Every flag of every command, present or future, is either reserved or gives way to a constant of the same name.
func TestConstantsWinOverFlags(t *testing.T) {
	names := map[string]bool{"time": true, "nodes": true, "version": true, "q": true}
	var collect func(*cobra.Command)
	collect = func(c *cobra.Command) {
		c.Flags().VisitAll(func(f *pflag.Flag) { names[f.Name] = true })
		for _, sub := range c.Commands() {
			collect(sub)
		}
	}
	collect(wholeTree(named("m")))
	for _, name := range slices.Sorted(maps.Keys(names)) {
		e := named("m", name, "servers")
		e.Nodes.Param = "servers"
		p := &Program{Models: []catalog.Entry{e}}
		if slices.Contains(reservedFlags, name) {
			if got := runLine(t.Context(), p, nil); got.status != statusFailed {
				t.Errorf("a constant with the reserved name %s: got %+v", name, got)
			}
			continue
		}
		if _, got := checked(t, p, "--"+name+" 7"); got[name] != 7 || got["servers"] != 1 {
			t.Errorf("--%s 7 sets %v", name, got)
		}
		root := wholeTree(e)
		for _, v := range verbs {
			c, _, err := root.Find([]string{v.name, "m"})
			if err != nil {
				t.Fatal(err)
			}
			constants := new(app{out: &remembering{}}).usages(c.Flags(), true)
			if v.name != "prove" && !strings.Contains(constants, "--"+name+" ") { // prove has no constants
				t.Errorf("--%s of %s is not the constant", name, v.name)
			}
		}
	}
}

func TestModelsWinOverCommands(t *testing.T) {
	names := []string{"2pc", "Raft", "two-phase-commit", "List"}
	for _, c := range wholeTree().Commands() {
		names = append(names, c.Name())
	}
	for _, name := range append(reservedCommands, "check", "history", "mcp") {
		if !slices.Contains(names, name) {
			t.Errorf("there is no command %s", name)
		}
	}
	commands := []Command{History(history.Specifications()...), saying("mcp")}
	for _, name := range names {
		several := &Program{Models: []catalog.Entry{named("twopc"), named("raft"), named(name)}, Commands: commands}
		if slices.Contains(reservedCommands, name) {
			if got := runLine(t.Context(), several, nil, "version"); got.status != statusFailed {
				t.Errorf("a model with the reserved name %s: got %+v", name, got)
			}
			continue
		}
		alone := &Program{Models: []catalog.Entry{named(name)}, Commands: commands}
		for _, tt := range []struct {
			program *Program
			line    string
		}{{several, name}, {several, "fairness " + name}, {alone, name}, {alone, ""}} {
			if got, _ := checked(t, tt.program, tt.line); got != name {
				t.Errorf("%q checks the model %s, want %s", tt.line, got, name)
			}
		}
		if help := runLine(t.Context(), several, nil, "help").stdout; strings.Contains(help, "\n    "+name+" ") {
			t.Errorf("help lists the command %s, which the model hides", name)
		}
	}
}

func TestOwnCommandsWinOverBuiltInOnes(t *testing.T) {
	for _, name := range []string{"check", "2pc"} {
		p := &Program{Models: []catalog.Entry{named("twopc")}, Commands: []Command{saying(name)}}
		if got := runLine(t.Context(), p, nil, name); got != (ran{stdout: "own " + name}) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestSpellings(t *testing.T) {
	p := &Program{Models: []catalog.Entry{named("twopc", "rms"), named("multipaxos"), named("lock-server")}}
	for line, want := range map[string]string{
		"2pc": "twopc", "2PC": "twopc", "two-phase-commit": "twopc", "two phase commit": "twopc", "check 2pc": "twopc",
		"twopc check": "twopc", "--rms 2 twopc": "twopc", "CHECK TwoPC -q": "twopc", "twopc --time 1h": "twopc",
		"Multi-Paxos": "multipaxos", "multi_paxos": "multipaxos", "multi paxos": "multipaxos",
		"lockserver": "lock-server", "fairness LockServer": "lock-server", "lock-server fairness": "lock-server",
	} {
		if got, _ := checked(t, p, line); got != want {
			t.Errorf("%s checks %s, want %s", line, got, want)
		}
	}
	ambiguous := &Program{Models: []catalog.Entry{named("a-b"), named("ab")}}
	if got := runLine(t.Context(), ambiguous, nil, "AB"); got.status != statusUsage {
		t.Errorf("an ambiguous spelling: got %+v", got)
	}
	for _, p := range []*Program{p, {Models: p.Models[:1]}} {
		if got := runLine(t.Context(), p, nil, "--version"); got != runLine(t.Context(), p, nil, "version") {
			t.Errorf("--version: got %+v", got)
		}
	}
}

func TestNodes(t *testing.T) {
	plain, byzantine := named("plain", "rms"), named("byzantine", "faults")
	plain.Nodes = catalog.NodeCount{Param: "rms"}
	byzantine.Nodes, byzantine.Params[0].Max = catalog.NodeCount{Param: "faults", Times: 3, Plus: 1}, 3
	p := &Program{Models: []catalog.Entry{plain, byzantine, named("none", "delay")}}
	for line, want := range map[string]string{
		"plain --nodes 4": "map[rms:4]", "plain --nodes 4 --rms 4": "map[rms:4]", "byzantine --nodes 7": "map[faults:2]",
		"fairness byzantine --nodes=10": "map[faults:3]",
	} {
		if _, got := checked(t, p, line); fmt.Sprint(got) != want {
			t.Errorf("%s sets %v, want %s", line, got, want)
		}
	}
	for nodes, want := range map[string]string{"4..10": "[{{1}} {{2}} {{3}}]", "4,10": "[{{1}} {{3}}]"} {
		got := runLine(t.Context(), p, nil, "sweep", "byzantine", "--nodes", nodes, "--json")
		var doc struct {
			Runs []struct{ Params struct{ Faults int } }
		}
		if err := json.Unmarshal([]byte(got.stdout), &doc); err != nil || fmt.Sprint(doc.Runs) != want {
			t.Errorf("sweep --nodes %s: got %+v, want the faults %s", nodes, got, want)
		}
	}
	for line, want := range map[string]string{
		"plain --nodes 10":              "expected 1..9",
		"plain --nodes 2..3":            "expected 1..9",
		"plain --nodes 2 --rms 3":       "--nodes 2 means --rms 2, which conflicts with --rms 3",
		"plain --rms 3 --nodes 2":       "--nodes 2 means --rms 2, which conflicts with --rms 3",
		"byzantine --nodes 5":           "expected 4, 7 or 10 (3*faults+1)",
		"byzantine --nodes 1":           "expected 4, 7 or 10",
		"sweep byzantine --nodes 4..8":  "expected 4, 7 or 10",
		"sweep byzantine --nodes 10..4": "expected 4, 7 or 10",
		"none --nodes 3":                "model none does not take --nodes; its constants are --delay",
		"prove plain --nodes 3":         "prove does not take --nodes",
	} {
		got := runLine(t.Context(), p, nil, strings.Fields(line)...)
		if got.status != statusUsage || !strings.Contains(got.stderr, want) {
			t.Errorf("%s: got %+v, want %q", line, got, want)
		}
	}
}

func TestUsersTextStaysText(t *testing.T) {
	const evil = "\x1b[2J\u009b\u202e\a"
	e := catalog.Entry{
		Name: "m" + evil, Doc: evil, Topic: evil,
		Params: []catalog.Param{{Name: "kind" + evil, Doc: evil, Choices: []string{evil}}},
		Bugs:   []catalog.Bug{{Name: evil, Doc: evil, Rule: evil, Violates: evil}},
		New: func(catalog.Constants) (spec.Checkable, error) {
			m := light("")
			m.Properties = append(m.Properties, spec.Invariant(evil, func(*bool) error { return nil }).Doc(evil))
			return m, nil
		},
	}
	failing := catalog.Entry{Name: "failing", New: func(catalog.Constants) (spec.Checkable, error) { panic(evil) }}
	p := &Program{Models: []catalog.Entry{e, failing}}
	for _, args := range [][]string{
		{"help"}, {"list"}, {"list", "--json"}, {"list", e.Name}, {"list", "failing"}, {"failing"}, {e.Name, "--help"},
		{evil}, {e.Name, "--" + evil}, {e.Name, "--from", evil}, {e.Name, "--bug", "x"}, {"replay", e.Name, "-"},
	} {
		got := runLine(t.Context(), p, strings.NewReader("Step"+evil+"\n"), args...)
		text := got.stdout + got.stderr
		if strings.ContainsAny(text, "\x1b\u009b\u202e\a") || !strings.Contains(text, "[2J") {
			t.Errorf("%q prints %q, want the text with its control characters escaped", args, text)
		}
	}
}

func TestFirstUnwritableDirectoryIsNamed(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	p := &Program{Models: []catalog.Entry{named("m")}}
	c := newCheck(&app{}, &p.Models[0], false)
	c.dir.value, c.checkpoint.value = filepath.Join(file, "a"), filepath.Join(file, "b")
	for range 100 { // the order once was that of a map
		if err := c.writable(); err == nil || !strings.HasPrefix(err.Error(), "--dir: ") {
			t.Fatalf("got %v, want an error about --dir", err)
		}
	}
}
