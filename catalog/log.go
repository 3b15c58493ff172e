package catalog

import "slices"

// Log says how to read the log of a system that runs an entry's protocol.
type Log struct {
	// New returns the model that explains logs, at constants that may be larger than the entry's parameters allow;
	// nil if it is Entry.New.
	New func(Constants) (Checkable, error)
	// Told makes New for one log, from the values that each of its lines names; nil if New is for all. It is for models
	// with too many possible messages to try them all: a leader may send any part of its log.
	Told func(lines []map[string]string) func(Constants) (Checkable, error)
	// Patterns extract values from lines of text; follow.ParsePatterns documents them.
	Patterns string
	// Nodes names the constant that is the number of nodes.
	Nodes string
	// Greatest names for each other constant the values that are at most as large; or so many less, as
	// in prevLogIndex+1.
	Greatest map[string][]string
	// Raises names the constant that has to be larger by one for each step of an action that a bound refuses.
	Raises map[string]string
	// Batch says which messages of a system are several of the model; nil if none are.
	Batch *Batch
	// Consensus describes the logs of a protocol with terms, votes and leaders, as Raft has them; nil for others.
	Consensus *Consensus
}

// Consensus is the vocabulary of a protocol with terms, votes and leaders. Patterns are regular expressions.
type Consensus struct {
	// Candidacy, Vote and Victory are the actions by which a node enters a new term, votes, and becomes leader.
	Candidacy, Vote, Victory string
	// Variables and Fields name the variables of a node and the fields of messages, to detect misspelt keys.
	Variables, Fields []string
	// Relevant matches the unread lines that may be events, and Voting those that mention votes.
	Relevant, Voting string
	// Unread lists what else an unread line may record. A log with such a line is not accepted.
	Unread []Hint
	// Snapshots matches the lines that mention snapshots, which the model lacks.
	Snapshots string
	// CheckedEvents matches the names of unknown events that may concern an invariant, and VictoryEvents those that
	// probably announce a leader. Names are in lower case, without separators.
	CheckedEvents, VictoryEvents string
}

// Hint specifies that a line may record something, such as "a vote", if it matches Match and not Unless.
type Hint struct{ Records, Match, Unless string }

// Batch says that a message of a system stands for several messages of the model, which are received one after the other.
type Batch struct {
	Action string // the action that receives them
	Count  string // the log's name for how many there are, or for a list of them
	Index  string // the field that grows by one from each to the next
	Part   string // the field that is none in a message that stands for an empty one
	// Joins reports whether two messages of the model, given by their fields, can be neighbours in one message of a system.
	Joins func(part, next map[string]string) bool
}

// logged is the constant that only the form of an entry has that explains logs, and always: see ForLog.
const logged = "logged"

// mostLogged is the largest value of a constant there.
const mostLogged = 255

// ForLog returns the entry with the model that explains logs, whose constants may be as large as those of a log.
func (e *Entry) ForLog() *Entry {
	if e.Log == nil || e.Log.New == nil || e.isForLog() {
		return e
	}
	e = e.Stable()
	out := *e
	out.New, out.Correct, out.Small, out.TLA, out.Proof = e.Log.New, nil, nil, nil, nil
	variant := Param{Name: logged, Doc: "use the variant of the model for trace validation", Switch: true, Default: 1}
	out.Params = append(slices.Clone(e.Params), variant)
	for k, p := range out.Params {
		if e.Log.Greatest[p.Name] != nil {
			out.Params[k].Max = mostLogged
		}
	}
	return &out
}

func (e *Entry) isForLog() bool {
	return slices.ContainsFunc(e.Params, func(p Param) bool { return p.Name == logged })
}

// Of returns the entry that a saved run with these constants was made with: e, or e.ForLog().
func (e *Entry) Of(constants map[string]string) *Entry {
	if _, ok := constants[logged]; ok {
		return e.ForLog()
	}
	return e
}
