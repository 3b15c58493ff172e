package main

import (
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
)

// describeCommandLine returns the text of commands.txt for this tree.
func describeCommandLine(t *testing.T) string {
	lines := []string{"# The command line of a release. Generated; see cmd/mcheck/compat_test.go for the format."}
	for _, s := range append(situations, [2]string{"forged"}) {
		lines = append(lines, fmt.Sprintf("status %d %s", statusIn(t, s[0]), s[0]))
	}
	for _, command := range jsonCommands {
		fields := jsonPaths(t, command)
		if fields == nil {
			t.Fatalf("cannot record %q", command)
		}
		lines = append(lines, "json "+command+" --json "+strings.Join(fields, " "))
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
		lines = append(lines, describeDefaults("defaults", e.Current())...)
		if e.Current() != &e {
			lines = append(lines, describeDefaults("omitted", &e)...)
		}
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
	for _, value := range []string{"x", "2s", "1GiB", "2", "127.0.0.1:0", "consensus", "1/2", "Term=x"} {
		if sample := name + "=" + value; samples == nil && acceptsFlags(t, command, sample) {
			return []string{sample}
		}
	}
	if samples != nil {
		return samples
	}
	for _, word := range regexp.MustCompile(`\w[\w-]*`).FindAllString(usage, -1) { // it may list the choices in prose
		if sample := name + "=" + word; !slices.Contains(samples, sample) && acceptsFlags(t, command, sample) {
			samples = append(samples, sample)
		}
	}
	if samples == nil {
		t.Errorf("%q: found no value for %s", command, name)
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

func describeDefaults(kind string, e *catalog.Entry) (lines []string) {
	for _, b := range slices.Concat([]catalog.Bug{{}}, e.Bugs) {
		lines = append(lines, kind+" "+e.Name+" "+strings.Join(defaultFlags(e, b.Name), " "))
	}
	return lines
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
