package play_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// A notation writes a run of a model as a story.
type notation struct {
	name  string
	write func(run []explorer.Step) string
	// hurried reports whether the notation has no way to delay a step, given the one before it. It may be nil.
	hurried func(last, next explorer.Step) bool
	// says has the variables that the story determines. If it is nil, it determines the whole state.
	says []string
}

var (
	inActions = notation{name: "actions", write: lineByLine(func(s explorer.Step) string { return s.Label })}
	// An arrow of Raft also adopts the message's term.
	inArrows = notation{name: "arrows", write: lineByLine(arrowFor), hurried: func(last, next explorer.Step) bool {
		if len(next.Received) != 1 {
			return false
		}
		isOwn := next.Received[0].From == next.Received[0].To
		return isOwn && !isDecision(next) || last.Action == "UpdateTerm" && slices.Equal(last.Received, next.Received)
	}}
	inWords = notation{name: "words", write: lineByLine(wordsFor), says: []string{"rmState"}}
	inRows  = notation{name: "rows", write: rowsFor}
)

// phrasesOf has the words of the manual for each action.
var phrasesOf = map[string]string{
	"Timeout": "times out", "Restart": "restarts", "RMPrepare": "votes yes", "RMChooseToAbort": "votes no",
	"TMCommit": "commits", "TMAbort": "aborts", "TMPreCommit": "precommits", "RMRcvPreCommit": "precommits",
	"RMRcvCommitMsg": "commits", "RMRcvAbortMsg": "aborts", "RMRcvCommit": "commits", "RMRcvAbort": "aborts",
	"RMCrash": "crashes", "TMCrash": "crashes", "RMRestart": "restarts", "TMRestart": "restarts", "TakeOver": "takes over",
}

func lineByLine(line func(explorer.Step) string) func([]explorer.Step) string {
	return func(run []explorer.Step) (text string) {
		for k, s := range run {
			if k == 0 || run[k-1].Action != "UpdateTerm" || line(run[k-1]) != line(s) {
				text += line(s) + "\n"
			}
		}
		return text
	}
}

func wordsFor(s explorer.Step) string {
	if s.Label == "Commit(c1)" {
		return "TM commits"
	}
	if verb, ok := phrasesOf[s.Action]; ok {
		return s.Node + " " + verb
	}
	return ""
}

// isDecision reports whether a coordinator of three-phase commit acts on its replies.
func isDecision(s explorer.Step) bool {
	return s.Action == "TMPreCommit" || s.Action == "Commit" || strings.HasPrefix(s.Action, "Terminate")
}

func arrowFor(s explorer.Step) (text string) {
	for _, m := range s.Received {
		if m.From != m.To {
			text += fmt.Sprintf("%s -> %s: %s\n", m.From, m.To, strings.Replace(m.Text, m.From+"->"+m.To, "", 1))
		}
	}
	switch {
	case text != "" && !isDecision(s):
		return text
	case len(s.Received) == 0 && wordsFor(s) != "":
		return wordsFor(s)
	}
	return text + s.Label
}

var paxosEvent = regexp.MustCompile(`^(Phase1b|Phase2b|Restart)\(a(\d)(?:, (\d))?(?:, v(\d))?\)$`)

// rowsFor numbers the ballots from 10, and calls the values x1 and x2.
func rowsFor(run []explorer.Step) string {
	rows := []string{"A1:", "A2:", "A3:"}
	for _, s := range run {
		if m := paxosEvent.FindStringSubmatch(s.Label); m != nil {
			events := map[string]string{
				"Phase1b": " p1" + m[3], "Phase2b": " a1" + m[3] + "(x" + m[4] + ")", "Restart": " reboot",
			}
			rows[m[2][0]-'1'] += events[m[1]]
		}
	}
	return strings.Join(rows, "\n")
}

// randomRun returns the steps of a run that changes the state each time, and the key of its last state. Failures are
// rare in it, so that the protocol gets somewhere.
func randomRun(
	e *catalog.Entry, model catalog.Checkable, in notation, rng *rand.Rand,
) (run []explorer.Step, end string) {
	n := explorer.NewNavigator(must(model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})))
	at, last := must(n.Initial())[0], explorer.Step{}
	for length := 4 + rng.IntN(24); ; {
		var free, hurried []*explorer.Place
		for _, next := range must(n.Ahead(at)).Places {
			if next.Key() == at.Key() || next.Excluded != "" {
				continue
			}
			switch s := must(n.Show(next, nil)); {
			case slices.Contains(e.Questions.Stories.Prompt, s.Action), in.hurried != nil && in.hurried(last, s):
				hurried = append(hurried, next)
			case s.Action == "LoseDecision" && in.name == inWords.name: // it has no phrase
			case s.Event == "":
				free = append(free, next, next, next, next, next, next)
			default:
				free = append(free, next)
			}
		}
		switch {
		case hurried != nil:
			at = hurried[0]
		case free == nil || len(run) >= length:
			return run, at.Key()
		default:
			at = free[rng.IntN(len(free))]
		}
		last = must(n.Show(at, nil))
		run = append(run, last)
	}
}

// "Cannot happen" is a claim about the protocol, so no notation may give that answer for a run of the model.
func TestEveryRunCanBeToldAsAStory(t *testing.T) {
	const runs = 25
	for _, c := range []struct {
		entry     *catalog.Entry
		at        map[string]int
		notations []notation
	}{
		{&raft.Protocol, map[string]int{"nodes": 3, "terms": 3, "log": 2, "crashes": 1}, []notation{inActions, inArrows}},
		{&paxos.Protocol, map[string]int{"acceptors": 3, "ballots": 3, "values": 2, "crashes": 1}, []notation{inRows}},
		{&twopc.Protocol, map[string]int{"rms": 2}, []notation{inActions, inArrows, inWords}},
		{
			&twopc.Protocol, map[string]int{"rms": 3, "log-recovery": 1, "coordinator-crashes": 2, "participant-crashes": 2},
			[]notation{inActions, inArrows, inWords},
		},
		{&threepc.Protocol, map[string]int{"rms": 3, "crashes": 2}, []notation{inActions, inArrows, inWords}},
	} {
		constants := must(c.entry.Constants(c.at, ""))
		model := must(c.entry.New(constants))
		for _, in := range c.notations {
			t.Run(c.entry.Name+" in "+in.name, func(t *testing.T) {
				for seed := range uint64(runs) {
					run, end := randomRun(c.entry, model, in, rand.New(rand.NewPCG(seed, 1)))
					q := asking.Question{Story: in.write(run), Method: asking.Latest}
					if why := mismatch(c.entry, constants, q, in, run[len(run)-1], end); why != "" {
						t.Errorf("seed %d: %s, in the story\n%s", seed, why, q.Story)
					}
				}
			})
		}
	}
}

// mismatch says why a story does not end as its run does, or returns "".
func mismatch(
	e *catalog.Entry, c catalog.Constants, q asking.Question, in notation, last explorer.Step, end string,
) string {
	if in.name == inRows.name && !strings.Contains(q.Story, " p") { // no message has reached an acceptor
		return ""
	}
	if in.name == inRows.name { // the story numbers its ballots anew
		c = must(e.Constants(must(play.Fit(e, q, nil, "", builder(e))), ""))
	}
	a, err := play.Replay(e, c, must(e.New(c)), q)
	switch {
	case err != nil:
		return err.Error()
	case a.Outcome.Impossible != "":
		return a.Outcome.Impossible
	case in.name == inRows.name:
		if want := acceptorsIn(last.State); !slices.Equal(a.Outcome.States, want) {
			return fmt.Sprintf("it ends in %q, and not in %q", a.Outcome.States, want)
		}
		return ""
	}
	for k, way := range a.Outcome.Ways {
		differs := func(name string) bool { return valueAt(last.State, name) != way.End().Value(name) }
		if in.says == nil && way.End().Key() == end || in.says != nil && !slices.ContainsFunc(in.says, differs) {
			return ""
		} else if k == len(a.Outcome.Ways)-1 {
			return fmt.Sprintf("it ends in %s, and not in %v", way.End().Value(), last.State)
		}
	}
	return "it has no end"
}

func valueAt(v machine.Value, path ...string) string {
	for _, name := range path {
		v, _ = v.At(name)
	}
	return fmt.Sprint(v)
}

// acceptorsIn describes a state of Paxos in the names of rowsFor.
func acceptorsIn(state machine.Value) (lines []string) {
	for _, a := range []string{"a1", "a2", "a3"} {
		promised, accepted := "nothing", "nothing"
		if b := valueAt(state, "maxBal", a); b != "-1" {
			promised = "1" + b
		}
		if b := valueAt(state, "maxVBal", a); b != "-1" {
			accepted = "x" + valueAt(state, "maxVal", a)[1:] + " in proposal 1" + b
		}
		lines = append(lines, fmt.Sprintf("%s: promised %s, accepted %s", strings.ToUpper(a), promised, accepted))
	}
	return lines
}
