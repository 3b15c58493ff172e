// Package story defines how a notation for runs uses a model. A story is a run as an exercise gives it: in its own
// names, and without the steps that it implies. Package play replays one.
package story

import (
	"regexp"
	"slices"

	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// MaxEvents limits the messages and steps that a story lists.
const MaxEvents = 200

// Reader is the implementation of catalog.Stories.Rows.
type Reader struct {
	Notation rowtext.Notation
	// Read is given only rows, and the changes of the network between them. It is also given the expressions and
	// steps of the question, and the constants that are already chosen.
	Read func(sheet *rowtext.Sheet, changes []partition.Change, question []string, given map[string]int) (*Script, error)
}

// Example returns a row.
func (r *Reader) Example() string { return r.Notation.Example }

// Script is a story that has been read.
type Script struct {
	Constants map[string]int // that fit it, and agree with the given ones
	Reading   string         // what was read, in one line
	Nodes     []string       // as the story calls them
	Notes     []string       // how it and the question were understood
	// ToModel rewrites a part of the question in the model's names. ToUser rewrites the model's text in the story's.
	ToModel, ToUser func(string) string
	Play            func(initial []Position) (Outcome, error)
	// Excluded has patterns, in the model's names, for steps that cannot follow the story.
	Excluded []string
	// Paraphrased reports that a story of arrows has steps in words, or own names in a model without a spec.Network.
	Paraphrased bool
	// Ignored quotes the lines that have no effect in the model, but may have one in the protocol. Play sets it.
	Ignored []string
}

// Position is a state of the model, and the step that led to it.
type Position interface {
	Label() string
	Key() string // identifies the state
	Next() []Position
	Value(path ...string) string // a part of the state, as traces print it
	Picture() picture.State
}

// Event is a step, or something for which the model takes none, such as a refused message. It has the model's names.
type Event struct {
	After    Position
	Refused  *spec.Envelope       // nil for a step
	Cut      *partition.Partition // the network from here on; nil unless the event cuts or heals it
	Idle     string               // the node to which something happens without a step, such as a timeout in vain
	Sentence string               // replaces that of the step; a refusal and an idle event always have one
	Kind     spec.EventKind       // replaces that of the step, if there is a Sentence
	Down     []string             // the nodes that are down afterwards, although the model's state does not say so
	Line     int                  // of the story, or 0 if no single line causes the event
	Assumed  bool                 // the story does not mention the step, but a later line needs it
	Tallied  bool                 // the message of Refused is not refused, but kept for a later step
}

// Way is a run that agrees with a story. Its first event is an initial state.
type Way []Event

// End returns the last position.
func (w Way) End() Position { return w[len(w)-1].After }

// With returns a longer copy.
func (w Way) With(e Event) Way { return append(slices.Clip(w), e) }

// Outcome is the result of replaying a story. Its texts have the story's names.
type Outcome struct {
	// Ways has a run to each state in which the story can end. If there is none, it has the part that can happen.
	Ways       []Way
	Impossible string   // the first thing that cannot happen, and why
	Done       int      // the arrows and steps before that
	States     []string // describe the nodes after all ways; if nil, the variables after one are shown
	Findings   []string
	Summary    []string            // the findings that belong in the headline
	Facts      map[string][]string // the findings without prose
	// Conventions has the rules by which the replay has filled in what the story leaves unsaid.
	Conventions []string
	// Reasons says which rules of the correct protocol have led to the findings.
	Reasons []string
}

var (
	// word includes a leading backslash or dot, so that no name matches an operator or a field.
	word  = regexp.MustCompile(`[\\.]?[\pL\pN_]+`)
	bound = regexp.MustCompile(`(?:\\[AE]|CHOOSE|[,{[])\s*(\w+(?:\s*,\s*\w+)*)\s*\\in\b`)
)

// Rewrite replaces each word of a text, except for the variables of quantifiers. The function is also given the text on
// both sides.
func Rewrite(text string, replace func(before, word, after string) string) string {
	var variables []string
	for _, m := range bound.FindAllStringSubmatch(text, -1) {
		variables = append(variables, word.FindAllString(m[1], -1)...)
	}
	out, done := "", 0
	for _, at := range word.FindAllStringIndex(text, -1) {
		if name := text[at[0]:at[1]]; !slices.Contains(variables, name) {
			out += text[done:at[0]] + replace(text[:at[0]], name, text[at[1]:])
			done = at[1]
		}
	}
	return out + text[done:]
}

// Renamer returns a function that replaces each word of from by the one at the same index of to.
func Renamer(from, to []string) func(string) string {
	return func(text string) string {
		return Rewrite(text, func(_, name, _ string) string {
			if k := rowtext.Find(from, name); k >= 0 {
				return to[k]
			}
			return name
		})
	}
}
