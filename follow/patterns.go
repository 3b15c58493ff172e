package follow

import (
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/input"
)

// Patterns say what the lines of a log tell. Each is on a line of its own:
//
//	S(?<node>\d+) \[T(?<currentTerm>\d+)
//	election timeout                          => Timeout
//	grant vote to S(?<from>\d+) T(?<term>\d+) => HandleRequestVoteRequest granted=true
//
// A regular expression that is found in a line tells values by the names of its groups. The first one with
// => that is found in a line says which action of the model the step is of, or which ones, with | between
// them; and the values that all such steps have. Those without => only tell values, of all lines that they
// are found in. Lines that begin with # are comments.
//
//	commit index (?<commitIndex>\d+) =>? AdvanceCommitIndex | after HandleAppendEntriesRequest
//
// The first pattern with => that is found counts, so that one with nothing after => keeps a line from others.
//
// With after, the line tells of no new step, but more about the last step of its node, which was of that action. A
// line that a pattern with =>? finds is left out if the search reaches no verdict with it. With => anew, the line
// begins another run, with other nodes.
//
// The comment "# mcheck_format: 1" specifies the format version, which is 1 by default.
type Patterns struct {
	always []*regexp.Regexp
	steps  []pattern
	anew   []*regexp.Regexp
	// complete says that the lines are of a program that tells all its steps, each once: see catalog.Log.Told.
	complete bool
}

// pattern is one that tells of a step.
type pattern struct {
	*regexp.Regexp
	kinds       []*Kind
	dispensable bool
}

// Kind is a kind of steps: those of an action that have some values.
type Kind struct {
	Action string
	Facts  []Fact
	After  bool // the step was told before
}

// Fact is a value that a log tells: of a variable, or of a field of a message.
type Fact struct{ Name, Value string }

// MaxMapSize is the size limit of a map file, in bytes.
const MaxMapSize = 1 << 20

// maxExpandedSize limits the total size of all patterns after counted repetitions such as x{1000} are expanded.
const maxExpandedSize = 1 << 20

// mapVersion is the newest format of map files.
const mapVersion = 1

var versionComment = regexp.MustCompile(`^\x{FEFF}?#\s*` + input.FormatKey + `:\s*(.*)$`)

// ParsePatterns parses the contents of a map file.
func ParsePatterns(text string) (*Patterns, error) {
	if len(text) > MaxMapSize {
		return nil, input.TooLarge("file", MaxMapSize)
	}
	p, err := parsePatterns(text)
	return p, input.Printable(err)
}

func parsePatterns(text string) (*Patterns, error) {
	p := &Patterns{}
	n, allowance := 0, maxExpandedSize
	for line := range strings.Lines(text) {
		n++
		line = strings.TrimSpace(line)
		if found := versionComment.FindStringSubmatch(line); found != nil {
			if err := input.CheckVersion("map file", found[1], mapVersion); err != nil {
				return nil, fmt.Errorf("line %d: %w", n, err)
			}
			continue
		}
		if line == "" || line[0] == '#' {
			continue
		}
		expression, step, tells := strings.Cut(line, "=>")
		re, err := compile(strings.TrimSpace(expression), &allowance)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		if !tells {
			p.always = append(p.always, re)
			continue
		}
		if strings.TrimSpace(step) == "anew" {
			p.anew = append(p.anew, re)
			continue
		}
		one := pattern{Regexp: re}
		step, one.dispensable = strings.CutPrefix(step, "?")
		if strings.TrimSpace(step) == "" {
			p.steps = append(p.steps, one)
			continue
		}
		for part := range strings.SplitSeq(step, "|") {
			kind, err := parseKind(part)
			if err != nil {
				return nil, fmt.Errorf("line %d: %w", n, err)
			}
			one.kinds = append(one.kinds, kind)
		}
		p.steps = append(p.steps, one)
	}
	return p, nil
}

// compile compiles a regular expression and subtracts its expanded size from allowance.
func compile(expression string, allowance *int) (*regexp.Regexp, error) {
	tree, err := syntax.Parse(expression, syntax.Perl)
	if err != nil {
		return nil, err
	}
	if *allowance -= expandedSize(tree); *allowance < 0 {
		return nil, input.TooLarge("the expansion of counted repetitions", maxExpandedSize)
	}
	return regexp.Compile(expression)
}

// expandedSize estimates the number of instructions in the compiled expression.
func expandedSize(re *syntax.Regexp) int {
	size := 1
	if re.Op == syntax.OpLiteral {
		size = len(re.Rune)
	}
	for _, sub := range re.Sub {
		size += expandedSize(sub)
	}
	if re.Op == syntax.OpRepeat {
		size = 1 + (size-1)*max(1, re.Min, re.Max)
	}
	return size
}

func parseKind(text string) (*Kind, error) {
	words := strings.Fields(text)
	after := len(words) > 1 && words[0] == "after"
	if after {
		words = words[1:]
	}
	if len(words) == 0 {
		return nil, errors.New("expected an action name after => and after each |")
	}
	kind := &Kind{Action: words[0], After: after}
	for _, word := range words[1:] {
		name, value, ok := strings.Cut(word, "=")
		if !ok || name == "" {
			return nil, fmt.Errorf("invalid value %q; expected NAME=VALUE", word)
		}
		kind.Facts = append(kind.Facts, Fact{name, value})
	}
	return kind, nil
}

// actions lists the actions that the patterns name.
func (p *Patterns) actions() (names []string) {
	if p == nil {
		return nil
	}
	for _, one := range p.steps {
		for _, k := range one.kinds {
			names = append(names, k.Action)
		}
	}
	return names
}

// read reads a line of text, and reports whether it tells of a step.
func (p *Patterns) read(line *Line) bool {
	for _, one := range p.steps {
		found := one.FindStringSubmatch(line.Text)
		if found == nil {
			continue
		}
		if len(one.kinds) == 0 {
			return false
		}
		for _, re := range p.always {
			line.Facts = appendFacts(line.Facts, re, re.FindStringSubmatch(line.Text))
		}
		line.Facts = appendFacts(line.Facts, one.Regexp, found)
		line.Prose, line.Kinds, line.Dispensable = true, one.kinds, one.dispensable
		return p.complete || !line.toItself()
	}
	return false
}

// toItself reports whether a line is about a message from a node to itself, such as a candidate's own vote. The model
// has no such message.
func (l *Line) toItself() bool {
	number := func(name string) string {
		k := slices.IndexFunc(l.Facts, func(f Fact) bool { return f.Name == name })
		if k < 0 {
			return ""
		}
		return strings.TrimLeftFunc(l.Facts[k].Value, unicode.IsLetter)
	}
	return number("from") != "" && number("from") == number("node")
}

// begins reports whether a line begins another run.
func (p *Patterns) begins(text string) bool {
	return p != nil && slices.ContainsFunc(p.anew, func(re *regexp.Regexp) bool { return re.MatchString(text) })
}

// nameNodes reports whether the patterns find out which node a line is of.
func (p *Patterns) nameNodes() bool {
	return slices.ContainsFunc(p.always, func(re *regexp.Regexp) bool { return slices.Contains(re.SubexpNames(), "node") })
}

// names reports whether a line names a node.
func (p *Patterns) names(text string) bool {
	return p != nil && slices.ContainsFunc(p.always, func(re *regexp.Regexp) bool {
		return slices.ContainsFunc(appendFacts(nil, re, re.FindStringSubmatch(text)), func(f Fact) bool { return f.Name == "node" })
	})
}

// appendFacts appends the values of the groups that have names.
func appendFacts(facts []Fact, re *regexp.Regexp, found []string) []Fact {
	for k, value := range found {
		if name := re.SubexpNames()[k]; name != "" && value != "" {
			facts = append(facts, Fact{name, value})
		}
	}
	return facts
}
