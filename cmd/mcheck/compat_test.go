package main

import (
	"bytes"
	"flag"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/spec"
)

// The file api/RELEASE/commands.txt lists the command line of a release, in lines of three kinds:
//
//	command WORD... FLAG...  the command accepts each of these flags, with that value
//	model NAME ITEM...       the model has each of these values of constants, bugs and properties
//	status N SITUATION       the program exits with status N in the situation
var recordCommands = flag.String("record-commands", "", "write the command line of this tree to `FILE`")

func TestReleasedCommandLines(t *testing.T) {
	if *recordCommands != "" {
		if err := os.WriteFile(*recordCommands, []byte(describeCommandLine(t)), 0o666); err != nil {
			t.Fatal(err)
		}
		return
	}
	lists, err := filepath.Glob("../../api/*/commands.txt")
	if err != nil || len(lists) == 0 {
		t.Fatalf("found no list of commands: %v", err)
	}
	for _, list := range lists {
		text, err := os.ReadFile(list)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if lost := lostFrom(t, line); len(lost) > 0 {
				t.Errorf("%s: %.40s...: no longer supported: %q", list, line, lost)
			}
		}
	}
}

func TestCommandLineRemovalsAreCaught(t *testing.T) {
	for line, want := range map[string][]string{
		"command twopc --json --gone --order=dfs --order=gone":    {"--gone", "--order=gone"},
		"command replay twopc --gone":                             {"--gone"},
		"command gone":                                            {"gone"},
		"command gone twopc --json":                               {"gone twopc"},
		"model gone":                                              {"gone"},
		"model twopc --rms=2 --rms=99 --bug=gone --property=Gone": {"--rms=99", "--bug=gone", "--property=Gone"},
		"status 12 deadlock":                                      {"status 12, now 11"},
	} {
		if got := lostFrom(t, line); !slices.Equal(got, want) {
			t.Errorf("%s: lost %q, want %q", line, got, want)
		}
	}
}

// lostFrom returns the parts of a line of commands.txt that this tree does not support.
func lostFrom(t *testing.T, line string) []string {
	head, _, _ := strings.Cut(line, " -")
	words := strings.Fields(head)
	items := strings.Fields(line)[len(words):]
	switch words[0] {
	case "command":
		return lostFlags(t, words[1:], items)
	case "model":
		k := slices.IndexFunc(program.Models, func(e catalog.Entry) bool { return e.Name == words[1] })
		if k < 0 {
			return words[1:]
		}
		return lostItems(t, &program.Models[k], items)
	case "status":
		if got := strconv.Itoa(statusIn(t, words[2])); got != words[1] {
			return []string{"status " + words[1] + ", now " + got}
		}
	case "#":
	default:
		t.Fatalf("invalid line %q", line)
	}
	return nil
}

func lostFlags(t *testing.T, command, flags []string) []string {
	// The second condition shows that --help does not make the command ignore its flags.
	if !acceptsFlags(t, command) || len(flags) > 0 && acceptsFlags(t, command, "--no-such-flag") {
		return []string{strings.Join(command, " ")}
	}
	if acceptsFlags(t, command, flags...) {
		return nil
	}
	return slices.DeleteFunc(flags, func(f string) bool { return acceptsFlags(t, command, f) })
}

func lostItems(t *testing.T, e *catalog.Entry, items []string) (lost []string) {
	properties := defaultProperties(t, e)
	var flags []string
	for _, item := range items {
		name, value, _ := strings.Cut(strings.TrimPrefix(item, "--"), "=")
		var ok bool
		switch name {
		case "bug":
			ok = slices.ContainsFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == value })
		case "property":
			ok = slices.Contains(properties, value)
		default:
			_, err := e.Parse(map[string]string{name: value})
			if ok = err == nil; ok {
				flags = append(flags, item)
			}
		}
		if !ok {
			lost = append(lost, item)
		}
	}
	if !acceptsFlags(t, []string{e.Name}, flags...) {
		lost = append(lost, lostFlags(t, []string{e.Name}, flags)...)
	}
	return lost
}

func defaultProperties(t *testing.T, e *catalog.Entry) (names []string) {
	constants, err := e.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range model.Untyped().Properties {
		names = append(names, strings.Join(strings.Fields(p.Name), "_"))
	}
	return names
}

func runProgram(t *testing.T, p *cli.Program, args ...string) (status int, stdout string) {
	var out, errs bytes.Buffer
	status = p.Run(t.Context(), append([]string{"mcheck"}, args...), strings.NewReader(""), &out, &errs)
	return status, out.String()
}

// acceptsFlags reports whether a command parses the flags. With --help it does not run.
func acceptsFlags(t *testing.T, command []string, flags ...string) bool {
	status, _ := runProgram(t, &program, slices.Concat(command, []string{"--help"}, flags)...)
	return status == 0
}

// situations are those in which the exit status is promised, apart from "forged". Each has a command line for
// statusEntry.
var situations = [][2]string{
	{"holds", "m"},
	{"unreadable", "m --from missing.json"},
	{"usage", "m --no-such-flag"},
	{"incomplete", "m --max-depth 1"},
	{"assumption", "m --fault assumption"},
	{"deadlock", "m --fault deadlock"},
	{"safety", "m --fault safety"},
	{"liveness", "m --fault liveness --liveness"},
	{"unreachable", "m --fault unreachable"},
	{"stale-proof", "prove m"},
}

func statusIn(t *testing.T, situation string) int {
	p := &cli.Program{Models: []catalog.Entry{statusEntry()}}
	if k := slices.IndexFunc(situations, func(s [2]string) bool { return s[0] == situation }); k >= 0 {
		status, _ := runProgram(t, p, strings.Fields(situations[k][1])...)
		return status
	}
	if situation != "forged" {
		t.Fatalf("unknown situation %q", situation)
	}
	dir := filepath.Join(t.TempDir(), "report")
	runProgram(t, p, "report", "m", "--out", dir, "--proof", "none")
	file := filepath.Join(dir, "evidence.json")
	evidence, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	forged := regexp.MustCompile(`("(?:states|distinct)": *)4\b`).ReplaceAll(evidence, []byte("${1}5"))
	if err := os.WriteFile(file, forged, 0o666); err != nil {
		t.Fatal(err)
	}
	status, _ := runProgram(t, p, "verify", dir)
	return status
}

// statusEntry is a counter from 0 to 3 with a choice of faults, and a written proof that is out of date.
func statusEntry() catalog.Entry {
	type state struct{ X int8 }
	const proof = "### Lemma 1\n\nIt holds.\n\nPROOF: By inspection.\n\nCHECKED: `Safe`: true.\n"
	faults := []string{"none", "assumption", "deadlock", "safety", "liveness", "unreachable"}
	return catalog.Entry{
		Name: "m", Params: []catalog.Param{{Name: "fault", Choices: faults}},
		Proof: &catalog.Proof{
			File: "proof.md", Files: fstest.MapFS{"proof.md": {Data: []byte(proof)}},
			Obligations: []catalog.Obligation{catalog.Holds("Safe", catalog.Scope{})},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			fault := faults[c.Int("fault")]
			failing := func(name string) error {
				if fault == name {
					return fmt.Errorf("injected %s fault", name)
				}
				return nil
			}
			return spec.Model[state]{
				Name: "m", Assume: func() error { return failing("assumption") },
				Init: slices.Values([]state{{}}), AllowDeadlock: fault != "deadlock",
				Actions: []spec.Action[state]{spec.Do("Count", func(s *state) bool {
					if s.X == 3 {
						return false
					}
					s.X++
					return true
				})},
				Properties: []spec.Property[state]{
					spec.Invariant("Safe", func(*state) error { return failing("safety") }),
					spec.Eventually("Live", func(*state) bool { return fault != "liveness" }),
					spec.Reachable("Seen", func(*state) bool { return fault != "unreachable" }),
				},
			}, nil
		},
	}
}

// describeCommandLine returns the text of commands.txt for this tree.
func describeCommandLine(t *testing.T) string {
	lines := []string{"# The command line of a release. Generated; see cmd/mcheck/compat_test.go for the format."}
	for _, s := range append(situations, [2]string{"forged"}) {
		lines = append(lines, fmt.Sprintf("status %d %s", statusIn(t, s[0]), s[0]))
	}
	verbs := [][]string{nil} // a model's name alone is a command too
	for name := range shellCompletions(t, "") {
		isModel := slices.ContainsFunc(program.Models, func(e catalog.Entry) bool { return e.Name == name })
		if !isModel && name != "__complete" {
			verbs = append(verbs, []string{name})
		}
	}
	for _, verb := range verbs {
		lines = append(lines, describeCommand(t, verb)...)
	}
	for _, e := range program.Models {
		lines = append(lines, describeModel(t, &e))
	}
	return strings.Join(lines, "\n") + "\n"
}

// describeCommand returns a line for the command, and one for each of its subcommands. Of the models that
// have the same flags, apart from their constants, only the first is listed.
func describeCommand(t *testing.T, verb []string) (lines []string) {
	describe := func(command []string, own []catalog.Param, seen map[string]bool) {
		var names, flags []string
		usages := map[string]string{}
		for name, usage := range shellCompletions(t, append(command, "-")...) {
			if !slices.ContainsFunc(own, func(p catalog.Param) bool { return "--"+p.Name == name }) {
				names, usages[name] = append(names, name), usage
			}
		}
		if key := strings.Join(names, " "); !seen[key] {
			seen[key] = true
			for _, name := range names {
				flags = append(flags, flagSamples(t, command, name, usages[name])...)
			}
			lines = append(lines, strings.Join(slices.Concat([]string{"command"}, command, flags), " "))
		}
	}
	seen := map[string]bool{}
	for name := range shellCompletions(t, append(verb, "")...) {
		k := slices.IndexFunc(program.Models, func(e catalog.Entry) bool { return e.Name == name })
		switch {
		case k >= 0 && !slices.Equal(verb, []string{"help"}):
			describe(append(verb, name), program.Models[k].Params, seen)
		case slices.Equal(verb, []string{"completion"}):
			describe(append(verb, name), nil, map[string]bool{})
		}
	}
	if lines == nil {
		describe(verb, nil, seen)
	}
	return lines
}

// flagSamples returns uses of a flag that the command accepts: one for each choice, or else a single one.
func flagSamples(t *testing.T, command []string, name, usage string) (samples []string) {
	if acceptsFlags(t, command, name) {
		return []string{name}
	}
	choices := strings.Split(regexp.MustCompile(`[\w-]+(\|[\w-]+)+`).FindString(usage), "|")
	for choice := range shellCompletions(t, append(command, name, "")...) {
		choices = append(choices, choice)
	}
	for _, choice := range choices {
		sample := name + "=" + choice
		if choice != "" && !slices.Contains(samples, sample) && acceptsFlags(t, command, sample) {
			samples = append(samples, sample)
		}
	}
	for _, value := range []string{"x", "2s", "1GiB", "2", "127.0.0.1:0", "consensus"} {
		if sample := name + "=" + value; samples == nil && acceptsFlags(t, command, sample) {
			return []string{sample}
		}
	}
	if samples == nil {
		t.Fatalf("%q: found no value for %s", command, name)
	}
	return samples
}

func describeModel(t *testing.T, e *catalog.Entry) string {
	words := []string{"model", e.Name}
	for _, p := range e.Params {
		low, high := p.Range()
		for v := low; v <= high; v++ {
			if v == low || v == high || p.Choices != nil {
				words = append(words, fmt.Sprintf("--%s=%v", p.Name, p.Value(v)))
			}
		}
	}
	for _, b := range e.Bugs {
		words = append(words, "--bug="+b.Name)
	}
	for _, name := range defaultProperties(t, e) {
		words = append(words, "--property="+name)
	}
	return strings.Join(words, " ")
}

// shellCompletions yields the completions of the last argument, with their descriptions.
func shellCompletions(t *testing.T, args ...string) iter.Seq2[string, string] {
	_, out := runProgram(t, &program, append([]string{"__complete"}, args...)...)
	return func(yield func(string, string) bool) {
		for line := range strings.Lines(out) {
			word, usage, _ := strings.Cut(strings.TrimSpace(line), "\t")
			if !strings.HasPrefix(word, ":") && !yield(word, usage) {
				return
			}
		}
	}
}
