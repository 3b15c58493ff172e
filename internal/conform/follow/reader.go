package follow

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"github.com/mcheck/mcheck/internal/base/input"
)

// reader turns the lines of a log into events and statements.
type reader struct {
	log           *Log
	events        map[string]*Kind // by action
	user, builtIn *Patterns        // not nil
	run           *run             // the current run
	early         map[string]bool  // the forms of candidacies that show the term before the election
}

func readLog(
	ctx context.Context, in io.Reader, actions []string, user, builtIn *Patterns, words *vocabulary,
) (*Log, error) {
	r := &reader{log: &Log{words: words}, events: map[string]*Kind{}, user: user.orEmpty(), builtIn: builtIn.orEmpty()}
	r.early = map[string]bool{}
	r.log.raft = slices.ContainsFunc(r.builtIn.steps, func(p pattern) bool { return p.states != "" })
	r.log.basic = r.log.raft && words.Snapshots != ""
	for _, a := range actions {
		r.events[a] = &Kind{Action: a}
	}
	r.beginRun()
	lines := bufio.NewReader(input.Limits{File: MaxLogSize, Line: MaxLineSize}.Reader(ctx, input.UTF8(in)))
	for n, atEnd := 0, false; !atEnd; {
		text, err := lines.ReadString('\n')
		if atEnd = errors.Is(err, io.EOF); err != nil && !atEnd {
			return nil, err
		}
		if text == "" {
			break
		}
		for part := range strings.SplitSeq(strings.TrimRight(text, "\r\n"), "\r") {
			n++
			if strings.Contains(part, "\x1b") {
				part = colours.ReplaceAllString(part, "")
			}
			if err := r.read(&Line{Number: n, Text: part}); err != nil {
				return nil, fmt.Errorf("line %d: %w", n, err)
			}
		}
	}
	return r.log, nil
}

func (r *reader) beginRun() {
	r.run = &run{unreadOf: map[string]*Line{}, clocks: clocks{}}
	r.log.runs = append(r.log.runs, r.run)
}

// colours are the escape sequences that change the colour of text in a terminal.
var colours = regexp.MustCompile(`\x1b\[[\d;]*m`)

func (r *reader) read(line *Line) error {
	if strings.TrimSpace(line.Text) == "" {
		r.log.Other++
		return nil
	}
	object, broken, err := parseObject(line.Text)
	if err != nil {
		return err
	}
	event := scalar(object["event"])
	if kind := r.events[event]; kind != nil {
		r.readJSON(line, kind, object)
		return nil
	}
	if object["program"] != nil {
		r.beginRun()
		r.log.OneProgram, r.log.traced = true, true
		return nil
	}
	own := newSubject(line.Text)
	text := r.normalise(line, object != nil)
	begins := r.user.begins(own, false) || r.builtIn.begins(text, !r.run.explicit)
	if begins {
		r.beginRun()
	}
	if r.log.raft {
		r.run.notice(line, text)
	}
	p, captures := r.user.match(own)
	// A map file may declare that a snapshot is not an event, but the snapshot still changes the node's log.
	if r.run.snapshot == nil && !begins && (p == nil || p.kinds == nil) && r.log.words.snapshots.matches(own) {
		r.run.snapshot = line
	}
	switch {
	case p != nil:
		line.source = mapped
	case broken && (strings.Contains(own.lower, `"event`) || strings.HasPrefix(strings.TrimSpace(own.text), "{")):
		r.log.report(line, "is not valid JSON", true, true)
		return nil
	case bytes.HasPrefix(object["event"], []byte(`"`)):
		r.unknownEvent(line, event, object)
		return nil
	case r.misspeltEventKey(line, object):
		return nil
	default:
		if r.log.basic {
			line.labels = r.log.words.labels(object)
		}
		if p, captures = r.builtIn.match(text); p != nil && p.guess {
			line.source = guessed
		} else if line.source = dialect; !r.builtIn.guesses && p != nil && p.states == "" {
			line.source = structured
		}
	}
	if p != nil && p.kinds == nil && p.states == "" || p == nil && begins {
		r.log.Other++
		return nil
	}
	r.capture(line, captures, own, text)
	stated := len(r.run.statements)
	read := p != nil && r.readText(line, p)
	if r.builtIn.guesses {
		var s *statement
		if len(r.run.statements) > stated {
			s = r.run.statements[stated]
		}
		r.run.clocks.observe(line, s)
	}
	if !read {
		r.log.skip(line, r.run)
		if object["node"] != nil && object["msg"] == nil && object["message"] == nil {
			r.log.nameless = cmp.Or(r.log.nameless, line)
		}
		if r.log.basic || r.log.raft && object == nil {
			r.run.noticeBoundary(line, captured(line.captures, "node"))
		}
	}
	return nil
}

// normalise returns the text for the built-in patterns, and sets the line's group.
func (r *reader) normalise(line *Line, isJSON bool) subject {
	text := line.Text
	var compact bytes.Buffer
	if isJSON && r.log.raft && json.Compact(&compact, []byte(text)) == nil {
		text = compact.String()
	}
	if r.builtIn.guesses {
		text = strings.Join(strings.Fields(text), " ")
	}
	line.matched = text
	s := newSubject(text)
	if !r.log.raft {
		return s
	}
	if found, ok := groupMarker.find(s); ok {
		marker := found[0]
		line.group = found[1].Value
		s = newSubject(text[:marker.from] + strings.Repeat(" ", marker.to-marker.from) + text[marker.to:])
	}
	return s
}

// capture collects the values of a line. The map file takes precedence over the built-in patterns.
func (r *reader) capture(line *Line, ofPattern []capture, own, text subject) {
	user, builtIn := r.user.captures(own), r.builtIn.captures(text)
	switch line.source {
	case mapped:
		line.captures = append(user, ofPattern...)
		line.certain = len(line.captures)
		line.captures = append(line.captures, without(builtIn, line.captures)...)
		return
	case dialect, guessed: // the pattern knows more about the line
		builtIn = without(builtIn, ofPattern)
	}
	line.captures = slices.Concat(user, without(slices.Concat(builtIn, ofPattern), user))
	line.certain = len(line.captures)
}

// without returns the captures whose names do not occur in others.
func without(captures, others []capture) []capture {
	return slices.DeleteFunc(captures, func(c capture) bool { return captured(others, c.Name) != "" })
}

// readText records the event or statement of a line that matches a pattern. It reports false if values are missing.
func (r *reader) readText(line *Line, p *pattern) bool {
	if p.states != "" {
		return r.state(line, p)
	}
	line.Node = canonical(captured(line.captures, "node"))
	if line.Node == "" && (r.user.nameNodes() || r.builtIn.nameNodes()) {
		return false // it is about somebody's steps, as a test's report may be
	}
	for _, c := range line.captures[:line.certain] {
		if c.Name != "node" && c.Name != anyTerm {
			line.Facts = append(line.Facts, Fact{c.Name, canonical(c.Value)})
		}
	}
	line.Prose, line.Kinds, line.Dispensable = true, p.kinds, p.dispensable
	if !r.builtIn.complete && line.toItself() {
		r.log.Other++
		return true
	}
	r.log.OneProgram = true
	r.add(line)
	return true
}

func (r *reader) add(line *Line) {
	r.log.Lines, r.run.lines = append(r.log.Lines, line), append(r.run.lines, line)
	r.run.explicit = r.run.explicit || line.explicit()
	if r.log.raft {
		r.imply(line)
	}
}

var beginsObject = regexp.MustCompile(`\{\s*"`)

// parseObject parses the JSON object that ends a line; a logger may print the time before it.
func parseObject(text string) (object map[string]json.RawMessage, broken bool, err error) {
	at := beginsObject.FindStringIndex(text)
	if at == nil {
		return nil, strings.HasPrefix(strings.TrimSpace(text), "{") && strings.Contains(text, "event"), nil
	}
	if json.Unmarshal([]byte(text[at[0]:]), &object) != nil {
		return nil, true, input.CheckDepth(text[at[0]:], input.MaxDepth)
	}
	if version, ok := object[input.FormatKey]; ok {
		err = input.CheckVersion("trace log", canonical(string(version)), logVersion)
	}
	return object, false, err
}

func (r *reader) readJSON(line *Line, kind *Kind, object map[string]json.RawMessage) {
	node := "node"
	if object[node] == nil && object["Node"] != nil && !r.log.basic { // as Go encodes a field without a tag
		node = "Node"
	}
	line.Kinds, line.Node = []*Kind{kind}, canonical(scalar(object[node]))
	for _, name := range slices.Sorted(maps.Keys(object)) {
		value := canonical(scalar(object[name]))
		switch {
		case r.log.raft && (name == "group" || name == "gid"):
			line.group = value
		case name != "event" && name != node:
			line.Facts = append(line.Facts, Fact{name, value})
		}
	}
	r.add(line)
	if r.log.basic {
		line.labels = r.log.words.labels(object)
		r.misspeltKeys(line, object)
	}
}

const misspeltKey = "has the key %.60q; did you mean %q?"

// misspeltKeys reports the keys of an event that the search ignores because of their spelling. The statement that the
// event would imply with the right spelling is checked as a guess.
func (r *reader) misspeltKeys(line *Line, object map[string]json.RawMessage) {
	meant, problem, ignored := *line, "", ""
	for _, f := range line.Facts {
		if name := r.log.words.keys[fold(f.Name)]; name != "" && object[name] == nil {
			meant.Facts = append(slices.Clip(meant.Facts), Fact{name, f.Value})
			problem = cmp.Or(problem, fmt.Sprintf(misspeltKey, f.Name, name))
			if !strings.EqualFold(name, f.Name) || !slices.Contains(r.log.words.Variables, name) { // see Answer.respelt
				ignored = cmp.Or(ignored, fmt.Sprintf(misspeltKey, f.Name, name))
			}
		}
	}
	if ignored != "" {
		r.log.fault(line, ignored, false, !r.log.traced)
	}
	if problem != "" {
		r.suppose(line, &meant, problem)
	}
}

// suppose records the statement that a line would imply if it were the other one, as a guess.
func (r *reader) suppose(line, meant *Line, problem string) {
	n := len(r.run.statements)
	r.imply(meant)
	for _, s := range r.run.statements[n:] {
		s.line, s.guess, s.doubt = line, true, fmt.Sprintf("line %d %s", line.Number, problem)
	}
}

// misspeltEventKey reports an object that names an action under a key such as "Event".
func (r *reader) misspeltEventKey(line *Line, object map[string]json.RawMessage) bool {
	for _, key := range slices.Sorted(maps.Keys(object)) {
		if r.log.basic && fold(key) == "event" && r.events[scalar(object[key])] != nil {
			r.log.report(line, fmt.Sprintf(misspeltKey, key, "event"), false, !r.log.traced)
			return true
		}
	}
	return false
}

// unknownEvent reports an event that is not an action. Programs may log events of their own, so it affects the
// verdict only if it resembles an action or, unless package trace wrote the log, mentions what the audit checks.
func (r *reader) unknownEvent(line *Line, event string, object map[string]json.RawMessage) {
	name, closest, least := fold(event), "", 3
	for _, action := range slices.Sorted(maps.Keys(r.events)) {
		if len(name) >= len(action)+least { // a log may have very long names
			continue
		}
		if d := edlib.LevenshteinDistance(name, strings.ToLower(action)); d < least && 3*d < len(action) {
			closest, least = action, d
		}
	}
	if closest == "" {
		problem := fmt.Sprintf("has the event %.60q, which the model does not have", event)
		r.log.report(line, problem, false, !r.log.traced && r.log.words.checkedEvents.matches(newSubject(name)))
		if !r.log.basic {
			return
		}
		node := canonical(scalar(object["node"]))
		r.run.noticeBoundary(line, node)
		if r.log.words.victoryEvents.matches(newSubject(name)) && object["leader"] == nil {
			term := Fact{"term", cmp.Or(scalar(object["currentTerm"]), scalar(object["term"]))}
			r.suppose(line, &Line{Kinds: []*Kind{{Action: r.log.words.Victory}}, Node: node, Facts: []Fact{term}}, problem)
		}
		return
	}
	r.log.report(line, fmt.Sprintf("has the unknown event %.60q; did you mean %s?", event, closest), false, true)
}
