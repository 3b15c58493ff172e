package follow

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/input"
)

// Log has the lines of a log that tell of steps.
type Log struct {
	Lines []*Line
	Other int // lines that tell of no step
	// Silent is the first of those that name a node all the same, or nil: its text may be unknown.
	Silent *Line

	limits limits // of the current search
	// OneProgram reports that all nodes run the same program, and so log the same kinds of event. It is assumed for
	// text logs, and for JSON logs with a "program" key.
	OneProgram bool

	batch *catalog.Batch
	runs  []int   // the positions in Lines at which another run begins
	kinds []*Kind // the log tells all steps of these kinds, even if it has none
}

// split returns the log of each run: a test has other servers than the one before it.
func (l *Log) split() (parts []*Log) {
	from := 0
	for _, to := range append(slices.Clone(l.runs), len(l.Lines)) {
		if to > from {
			part := *l
			part.Lines = l.Lines[from:to:to]
			parts, from = append(parts, &part), to
		}
	}
	return parts
}

// Line is a line that tells of a step.
type Line struct {
	Number int // from 1
	Text   string
	Prose  bool    // it is text that a pattern was found in, and no JSON
	Kinds  []*Kind // the step is of one of these
	Node   string  // the node that takes the step, as the log calls it; empty if the line does not say
	Facts  []Fact
	// Dispensable says that the line may be left out of account: see Patterns.
	Dispensable bool
}

// colours are what a program writes for a terminal to change the colour of text.
var colours = regexp.MustCompile(`\x1b\[[\d;]*m`)

// Size limits of a log, in bytes. In addition, JSON values may be nested at most 10,000 levels deep.
const (
	MaxLogSize  = 1 << 30
	MaxLineSize = 1 << 20
)

// logVersion is the newest format that package trace writes. A log without a version has version 1.
const logVersion = 1

// Read reads a log: of lines that are JSON objects with an "event" that is one of the actions, and of others
// by the patterns, which may be nil.
func Read(r io.Reader, actions []string, patterns *Patterns) (*Log, error) {
	return readLog(context.Background(), r, actions, patterns)
}

func readLog(ctx context.Context, r io.Reader, actions []string, patterns *Patterns) (*Log, error) {
	log, lines := &Log{}, bufio.NewReader(input.Limits{File: MaxLogSize, Line: MaxLineSize}.Reader(ctx, r))
	events := map[string]*Kind{}
	for _, a := range actions {
		events[a] = &Kind{Action: a}
	}
	for n, atEnd := 1, false; !atEnd; n++ {
		text, err := lines.ReadString('\n')
		if atEnd = errors.Is(err, io.EOF); err != nil && !atEnd {
			return nil, err
		}
		if text == "" {
			break
		}
		line := &Line{Number: n, Text: colours.ReplaceAllString(strings.TrimRight(text, "\r\n"), "")}
		ok, program, err := line.readJSON(events)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		if program || patterns.begins(line.Text) {
			log.runs = append(log.runs, len(log.Lines))
		}
		if program {
			log.OneProgram = true
			continue
		}
		if !ok && patterns != nil {
			ok = patterns.read(line)
			log.OneProgram = log.OneProgram || ok
		}
		if !ok {
			if log.Other++; log.Silent == nil && patterns.names(line.Text) {
				log.Silent = line
			}
			continue
		}
		line.Facts = slices.DeleteFunc(line.Facts, func(f Fact) bool {
			if f.Name == "node" && line.Node == "" {
				line.Node = f.Value
			}
			return f.Name == "node"
		})
		if line.Prose && line.Node == "" && patterns.nameNodes() {
			log.Other++ // it is about somebody's steps, as a test's report may be
			continue
		}
		log.Lines = append(log.Lines, line)
	}
	return log, nil
}

var beginsObject = regexp.MustCompile(`\{\s*"`)

// readJSON reads a line that ends with a JSON object: a test may print where it is before that, or a logger the time. It
// reports whether it tells of a step, and whether it names the program that has written the log.
func (l *Line) readJSON(events map[string]*Kind) (step, program bool, err error) {
	var object map[string]json.RawMessage
	at := beginsObject.FindStringIndex(l.Text)
	if at == nil {
		return false, false, nil
	}
	if json.Unmarshal([]byte(l.Text[at[0]:]), &object) != nil {
		return false, false, input.CheckDepth(l.Text[at[0]:], input.MaxDepth)
	}
	if version, ok := object[input.FormatKey]; ok {
		if err := input.CheckVersion("trace log", string(version), logVersion); err != nil {
			return false, false, err
		}
	}
	kind := events[scalar(object["event"])]
	if kind == nil {
		return false, object["program"] != nil, nil
	}
	delete(object, "event")
	l.Kinds = []*Kind{kind}
	for _, name := range slices.Sorted(maps.Keys(object)) {
		l.Facts = append(l.Facts, Fact{name, scalar(object[name])})
	}
	return true, false, nil
}

// complete marks the log as written by a program that tells all steps that there are patterns for, each once. It
// returns the values that each line tells.
func (l *Log) complete(patterns *Patterns) (all []map[string]string) {
	for _, p := range patterns.steps {
		l.kinds = append(l.kinds, p.kinds...)
	}
	for _, line := range l.Lines {
		values := map[string]string{"node": line.Node}
		for _, f := range line.Facts {
			values[f.Name] = f.Value
		}
		line.Prose, all = false, append(all, values)
	}
	return all
}
