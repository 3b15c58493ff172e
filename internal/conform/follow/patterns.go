package follow

import (
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/input"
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
// With "=> states leader", the line is not a step but a statement that is checked against Raft's invariants directly.
// The other statements are leading, vote, candidate, term, applied and start; see docs/reference/logs.md.
//
// In the built-in patterns of a model, those after the comment "# mcheck_guesses" are guesses. No rejection rests on
// a line that one of them matches.
//
// The comment "# mcheck_format: 1" specifies the format version, which is 1 by default.
type Patterns struct {
	always []expression
	steps  []pattern
	anew   []pattern
	// guesses reports whether some patterns are guesses.
	guesses bool
	// complete says that the lines are of a program that tells all its steps, each once: see catalog.Log.Told.
	complete bool
}

// pattern is one that tells of a step.
type pattern struct {
	expression
	states      string // the kind of statement, if the line is not a step
	guess       bool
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

var versionComment = regexp.MustCompile(`^#\s*` + input.FormatKey + `:\s*(.*)$`)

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
	for line := range strings.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)) {
		n++
		line = strings.TrimSpace(line)
		if found := versionComment.FindStringSubmatch(line); found != nil {
			if err := input.CheckVersion("map file", found[1], mapVersion); err != nil {
				return nil, fmt.Errorf("line %d: %w", n, err)
			}
			continue
		}
		p.guesses = p.guesses || line == "# mcheck_guesses"
		if line == "" || line[0] == '#' {
			continue
		}
		written, step, tells := strings.Cut(line, "=>")
		re, err := compile(strings.TrimSpace(written), &allowance)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		if !tells {
			p.always = append(p.always, re)
			continue
		}
		one := pattern{expression: re, guess: p.guesses}
		if strings.TrimSpace(step) == "anew" {
			p.anew = append(p.anew, one)
			continue
		}
		if words := strings.Fields(step); len(words) == 2 && words[0] == "states" {
			if one.states = words[1]; !slices.Contains(statementKinds, one.states) {
				const text = "line %d: unknown statement %q; expected one of %s"
				return nil, fmt.Errorf(text, n, one.states, strings.Join(statementKinds, ", "))
			}
			p.steps = append(p.steps, one)
			continue
		}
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
func compile(text string, allowance *int) (expression, error) {
	tree, err := syntax.Parse(text, syntax.Perl)
	if err != nil {
		return expression{}, err
	}
	if *allowance -= expandedSize(tree); *allowance < 0 {
		return expression{}, input.TooLarge("the expansion of counted repetitions", maxExpandedSize)
	}
	re, err := regexp.Compile(text)
	return expression{re, newFilter(tree)}, err
}

func mustCompile(text string) expression {
	allowance := maxExpandedSize
	e, err := compile(text, &allowance)
	if err != nil {
		panic(err)
	}
	return e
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

func (p *Patterns) orEmpty() *Patterns {
	if p == nil {
		return &Patterns{}
	}
	return p
}

// match returns the first pattern with => that matches, or nil.
func (p *Patterns) match(s subject) (*pattern, []capture) {
	for k := range p.steps {
		if captures, ok := p.steps[k].find(s); ok {
			return &p.steps[k], captures
		}
	}
	return nil, nil
}

// captures returns the values of the patterns without =>.
func (p *Patterns) captures(s subject) (all []capture) {
	for _, e := range p.always {
		found, _ := e.find(s)
		all = append(all, found...)
	}
	return all
}

// toItself reports whether a line is about a message from a node to itself, such as a candidate's own vote. The model
// has no such message.
func (l *Line) toItself() bool {
	from := strings.TrimLeftFunc(l.fact("from"), unicode.IsLetter)
	return from != "" && from == strings.TrimLeftFunc(l.Node, unicode.IsLetter)
}

// begins reports whether a line begins another run.
func (p *Patterns) begins(s subject, guess bool) bool {
	return slices.ContainsFunc(p.anew, func(one pattern) bool {
		_, ok := one.find(s)
		return ok && (guess || !one.guess)
	})
}

// nameNodes reports whether the patterns find out which node a line is of.
func (p *Patterns) nameNodes() bool {
	return slices.ContainsFunc(p.always, func(e expression) bool { return slices.Contains(e.SubexpNames(), "node") })
}
