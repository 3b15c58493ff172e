package report

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/internal/safe"
)

func written(write func(*bytes.Buffer) error) (string, error) {
	var b bytes.Buffer
	err := write(&b)
	return b.String(), err
}

// plain returns text as Markdown, with all special characters escaped.
func plain(text string) string { return escape(strings.Join(strings.Fields(text), " ")) }

func escape(text string) string {
	var b strings.Builder
	for _, r := range text {
		if strings.ContainsRune("\\`*_{}[]<>()#+-.!|&~$", r) {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// plainWithCode is plain for text in which `this` is code.
func plainWithCode(text string) string {
	parts := strings.Split(strings.Join(strings.Fields(text), " "), "`")
	if len(parts)%2 == 0 {
		return plain(text)
	}
	for k, part := range parts {
		if k%2 == 0 {
			parts[k] = escape(part)
		} else {
			parts[k] = "`" + strings.ReplaceAll(part, "|", "\\|") + "`"
		}
	}
	return strings.Join(parts, "")
}

// tableOf makes a table, of which the first row is the head.
func tableOf(rows [][]string) string {
	var b strings.Builder
	for k, row := range rows {
		for _, cell := range row {
			b.WriteString("| " + plainWithCode(cell) + " ")
		}
		b.WriteString("|\n")
		if k == 0 {
			b.WriteString(strings.Repeat("| --- ", len(row)) + "|\n")
		}
	}
	return b.String()
}

// code makes a block of text that is shown as it is.
func code(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimRight(text, "\n"), "\n", "\n    ") + "\n"
}

func bullets(items []string) string {
	var b strings.Builder
	for _, i := range items {
		fmt.Fprintf(&b, "- %s\n", plain(i))
	}
	return b.String()
}

// command returns the command line that repeats the run, without the program's name.
func (s *Subject) command() string {
	words := []string{s.Entry.Name}
	for _, p := range s.Entry.Params {
		words = append(words, p.Flag(s.Constants.Int(p.Name)))
	}
	if s.Constants.Bug != "" {
		words = append(words, "--bug "+s.Constants.Bug)
	}
	o := &s.Options
	if o.Show != "" {
		words = append(words, "--show "+safe.ShellWord(o.Show))
	}
	for _, p := range o.Properties {
		words = append(words, "--property "+safe.ShellWord(p))
	}
	for _, f := range []struct {
		given bool
		flag  string
	}{
		{o.Order != "" && o.Order != "bfs" && o.Order != "simulate", "--order " + string(o.Order)},
		{o.Order == "simulate", "--simulate"},
		{o.Walks > 0, fmt.Sprintf("--walks %d", o.Walks)},
		{o.Seed > 0, fmt.Sprintf("--seed %d", o.Seed)},
		{o.MaxStates > 0, fmt.Sprintf("--max-states %d", o.MaxStates)},
		{o.MaxDepth > 0, fmt.Sprintf("--max-depth %d", o.MaxDepth)},
		{o.Continue, "--continue"}, {o.Exact, "--exact"}, {o.Bitstate > 0, fmt.Sprintf("--bitstate --mem %dMiB", o.Bitstate>>19)}, {o.NoReduction, "--no-reduction"}, {o.Certify, "--certify"}, {o.Liveness, "--liveness"},
	} {
		if f.given {
			words = append(words, f.flag)
		}
	}
	return strings.Join(words, " ")
}

const longest = 60 // characters of a value in a finding

func shorten(text string) string {
	if r := []rune(text); len(r) > longest {
		return string(r[:longest-1]) + "…"
	}
	return text
}
