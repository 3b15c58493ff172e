package catalog

import (
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// Stories declares what the file of --story leaves unsaid. Arrows also work without it.
type Stories struct {
	// Prompt names the actions that a node takes as soon as it can, such as becoming leader.
	Prompt []string
	// Sends has the labels of the steps by which {from} sends {to} a new message. An arrow takes the first enabled one.
	Sends []string
	// Shown names the fields that describe a node after a story, such as its term and its log. If it is nil, all do.
	Shown []string
	// Rows reads stories with a row per node. It is nil, or the reader of a built-in model.
	Rows interface{ Example() string }
	// Convention is a clause on what the message of an arrow carries. Answers list it as an assumption. It may be empty.
	Convention string
	// Cumulative names an action that receives whole states. If the model has it, an arrow carries the newest one.
	Cumulative string
	// Legend is a sentence that explains the values of Shown. It may be empty.
	Legend string
	// NeedsLegend reports whether a state has a value that Legend explains. If it is nil, every state has one.
	NeedsLegend func(state any) bool
	// Phrases gives the steps that a story may have in words. Of several with one Text, the first enabled one is taken.
	Phrases []Phrase
	// Needs names, for an action that some forms of the model lack, the constant that adds it at the value 1.
	Needs map[string]string
	// NamesAll declares that a story which names several elements of the model's first domain is about no others.
	NamesAll bool
	// Values lists the words that precede an element of the model's second domain in the argument of a step. If it is
	// set, a story may have its own names for the elements of the first two domains.
	Values []string
	// Outcome says what has happened in a story, with the most important sentence first. It may be nil.
	Outcome func(c Constants, run []Moment) []string
	// Obstacle says why a step is not enabled in a state, or returns "". It is not asked about a bug or an edited copy,
	// and may be nil.
	Obstacle func(c Constants, state any, action string, arguments []string) string
	// Reasons says which rules of the protocol have led to the outcome. It is not asked about a bug or an edited copy,
	// and may be nil.
	Reasons func(c Constants, run []Moment) []string

	// Omitted lists the messages that textbooks draw, but that the model leaves out.
	Omitted []Omission
	// Synonyms maps a word that may label an arrow, in lower case, to the beginning of the message that it stands for.
	Synonyms map[string]string
	// Implicit names the actions that a story in words may leave out, besides those that receive messages.
	Implicit []string
	// Tallied describes a reply that has no step of its own, because its receiver later acts on all such replies at once.
	// It returns "" for other messages, and may be nil.
	Tallied func(m spec.Envelope) string
	// Done reports whether a state already has the effect of a step, so that a line which names the step only repeats
	// what has happened. It may be nil.
	Done func(state any, action string, arguments []string) bool
	// StaysDown declares that a node which is down at the end of a story never takes the step of its phrase "restarts".
	StaysDown bool

	// Arrivals names the actions that merely receive a message. A story in words gets any other receiving step only if
	// its next line needs that, and no other handler at all. If it is nil, the handlers of messages are the arrivals.
	Arrivals []string
	// Outdated reports whether the sender of a reply has since moved on, as to a later term. An arrow then prefers any
	// other message. It may be nil.
	Outdated func(state any, m spec.Envelope) bool
	// IfLost says in a clause what follows in a state if a crashed node's message never arrives. It is not asked about
	// a bug or an edited copy, and may be nil.
	IfLost func(c Constants, state any, m spec.Envelope) string
}

// Omission is a message that textbooks draw, but that a model leaves out. An arrow for it has no effect.
type Omission struct {
	Name  string   // such as "the request to prepare"
	Words []string // in lower case; an arrow with a label stands for the message only if the label has one of them
	// Sent reports whether one node can have sent the message to another, given a pointer to a state.
	Sent func(state any, from, to string) bool
	// Matters declares that the message can change the outcome in the protocol. A headline then says that it was ignored.
	Matters bool
	// Refusal declares that the message is a no vote, so that an arrow with its label casts that vote.
	Refusal bool
}

// Phrase is a step in words. In its fields, {node} stands for the name of any node.
//
// If the step for "crashes" is a spec.Restart, the story keeps the node down until it says that the node restarts.
type Phrase struct {
	Text string // a node, and then a verb such as "times out", "crashes", "restarts", "votes yes" or "commits"
	// Step is the label. It is empty for the restart of a node that the model keeps down; Otherwise then describes it.
	Step string
	// Otherwise says what happens if a node that is up times out, but the step is not enabled. If it is empty, the story
	// is then impossible.
	Otherwise string
	// Prefers names a switch among Stories.Needs that a story with this phrase turns on, unless the user has given it or
	// other constants exclude it. It may be empty.
	Prefers string
	// After has the lines that this one presupposes. A story that lacks only those is incomplete, and not impossible.
	After []string
	// Message is for a Text with a second node, {other}. It has the label of the arrow from that node which the phrase
	// stands for. The phrase is true if Stories.Done then reports Step, which has both nodes as its arguments.
	Message string
}

// Moment is a point in a story.
type Moment struct {
	State   any // a pointer to the model's state
	Picture picture.State
	Sides   [][]string  // of the partition; nil if the network is whole, or if only some of its links are broken
	Broken  BrokenLinks // nil if the network is whole
	// Sentence and Event describe what has just happened.
	Sentence string
	Event    spec.EventKind
	// Received has the messages that have just arrived, even if they were refused.
	Received []spec.Envelope
}
