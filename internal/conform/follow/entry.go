package follow

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// Answer says whether a protocol allows a log.
type Answer struct {
	*Result
	Log       *Log
	Names     *Names
	Constants catalog.Constants
	// Sure says that the refused line is impossible whatever steps the log leaves out. If it is false, a behaviour
	// with more steps that the log does not tell may explain the line: steps of kinds that the log tells elsewhere,
	// crashes, or terms of which it says nothing.
	Sure bool
	// LeftOut is how many dispensable lines were left out, because the search reached no verdict with them: see
	// Patterns.
	LeftOut int
	// Mistakes are the known bugs of the protocol that explain the log: the model with such a bug allows all of it,
	// and the correct model does not.
	Mistakes []Mistake
	// First is the first wrong line, or nil: that of the refusal, or an earlier one about a message that had an
	// effect in the system and must not have had one.
	First *Refusal
	// BugsUnchecked is the reason why not all known bugs were tried, or empty if all were.
	BugsUnchecked string

	// Conflict is a pair of lines that contradict an invariant by themselves, or nil. It is a violation unless the
	// answer is undecided.
	Conflict *Conflict
	// Guesses are the readings on which a contradiction depends, if that is why the answer is undecided.
	Guesses []Guess
	// Evidence describes what was checked.
	Evidence Evidence
	// Starter is a map file for the commonest unread lines, if the answer is undecided for lack of evidence.
	Starter []string

	suspected bool
	doubted   bool       // a rejection was made undecided, because it is not certain
	limited   string     // the reason why a rejection may be due to the size of the model, or empty
	assumed   assumption // the weakest under which the line is refused
}

// Mistake is a known bug, with the behaviour of the model that has it.
type Mistake struct {
	catalog.Bug
	*Result
}

// Explain reads a log by the patterns, which may be nil, and then by those of the entry's protocol. It validates it by
// the entry's model. Constants that are not given are taken from the log. A bug, if it is not empty, is the name of one
// that the model shall have.
func Explain(e *catalog.Entry, r io.Reader, patterns *Patterns, given map[string]int, bug string) (*Answer, error) {
	a, err := validate(context.Background(), e, r, patterns, given, bug)
	return a, input.Printable(err)
}

// ExplainContext is like Explain, but returns an undecided answer promptly when ctx is done, even if r is blocked.
// A deadline of ctx replaces the default time limit of two minutes for each run in the log.
func ExplainContext(
	ctx context.Context, e *catalog.Entry, r io.Reader, patterns *Patterns, given map[string]int, bug string,
) (*Answer, error) {
	a, err := limit.Await(ctx, grace, func() (*Answer, error) { return validate(ctx, e, r, patterns, given, bug) })
	if ctx.Err() != nil && (errors.Is(err, limit.ErrAbandoned) || errors.Is(err, context.Cause(ctx))) {
		return Unfinished(e, given, bug, limit.Reason(ctx)), nil
	}
	return a, input.Printable(err)
}

func validate(
	ctx context.Context, e *catalog.Entry, r io.Reader, patterns *Patterns, given map[string]int, bug string,
) (*Answer, error) {
	e = e.ForLog()
	constants, err := e.Constants(given, "")
	if err != nil {
		return nil, err
	}
	model, err := e.New(constants)
	if err != nil {
		return nil, err
	}
	actions, crash, err := actionsOf(model)
	if err != nil {
		return nil, err
	}
	builtIn := &Patterns{}
	if e.Log != nil {
		if builtIn, err = ParsePatterns(e.Log.Patterns); err != nil {
			return nil, err
		}
		builtIn.complete = e.Log.Told != nil
	}
	actionNames := strings.Join(actions, ", ")
	for _, name := range slices.Concat(patterns.actions(), builtIn.actions()) {
		if !slices.Contains(actions, name) {
			return nil, fmt.Errorf("unknown action %q in a pattern; expected one of %s", name, actionNames)
		}
	}
	words, err := newVocabulary(e.Log)
	if err != nil {
		return nil, err
	}
	log, err := readLog(ctx, r, actions, patterns, builtIn, words)
	if err != nil {
		return nil, err
	}
	if log.empty() && len(log.Faults) > 0 {
		f := log.Faults[0]
		return nil, fmt.Errorf("no events found: line %d %s (events: %s)", f.Line.Number, f.Problem, actionNames)
	}
	if log.empty() && len(log.unread) == 0 {
		const text = `no events found; expected text that matches a pattern (see --map), or JSON whose "event" is one of %s`
		return nil, fmt.Errorf(text, actionNames)
	}
	log.limits.ctx = ctx
	if e.Log != nil {
		log.batch = e.Log.Batch
	}
	if log.batch != nil && log.batch.Index == "prevLogIndex" {
		log.rebase()
	}
	if builtIn.complete {
		told := *e
		told.New, e = e.Log.Told(log.complete(patterns.orEmpty(), builtIn)), &told
	}
	v := &validator{
		entry: e, given: given, constants: constants.WithBug(bug), crash: crash, actions: actions,
		ownNodes: patterns.orEmpty().nameNodes(),
	}
	return v.validate(log)
}

// Suspected reports whether two lines contradict an invariant if they mean what they seem to. The answer is then
// undecided. A contradiction for which the log suggests an innocent cause, such as a second test, is not suspected.
func (a *Answer) Suspected() bool { return a.suspected }

// compare leaves only mistakes that the runs before the refusal do not refute: all runs are of one program.
func (a *Answer) compare(e *catalog.Entry, before []*Log, given map[string]int, constants catalog.Constants, crash []string) (err error) {
	limits, all := a.Log.limits.renew(0), len(a.Mistakes)
	a.Mistakes = slices.DeleteFunc(a.Mistakes, func(m Mistake) bool {
		return slices.ContainsFunc(before, func(run *Log) bool {
			if err != nil {
				return false
			}
			run.limits = limits.renew(run.allowance())
			var with *Answer
			with, err = searched(e, run, given, constants.WithBug(m.Name), crash)
			if err == nil && with.Stopped {
				a.BugsUnchecked = with.Undecided
			}
			return err == nil && with.rejected() && with.limited == ""
		})
	})
	if len(a.Mistakes) < all {
		a.First = a.first()
	}
	return err
}

// judgeRun explains the log of one run. If the search reaches no verdict, it starts again without the dispensable
// lines.
func judgeRun(e *catalog.Entry, log *Log, given map[string]int, constants catalog.Constants, crash []string) (*Answer, error) {
	log.limits = log.limits.renew(log.allowance())
	a, err := judge(e, log, given, constants, crash)
	if err != nil || a.Undecided == "" || log.limits.ctx.Err() != nil {
		return a, err
	}
	rest := *log
	rest.limits = log.limits.renew(log.allowance())
	rest.Lines = slices.DeleteFunc(slices.Clone(log.Lines), func(l *Line) bool { return l.Dispensable })
	if len(rest.Lines) == 0 || len(rest.Lines) == len(log.Lines) {
		return a, nil
	}
	less, err := judge(e, &rest, given, constants, crash)
	if err != nil || less.Undecided != "" {
		return a, err
	}
	less.LeftOut = len(log.Lines) - len(rest.Lines)
	return less, nil
}

// judge explains a log, and looks for known bugs that explain it if the model does not.
func judge(e *catalog.Entry, log *Log, given map[string]int, constants catalog.Constants, crash []string) (*Answer, error) {
	a, err := searched(e, log, given, constants, crash)
	if err != nil {
		return nil, err
	}
	if a.Refusal != nil && !a.Stopped && a.f.guesses() {
		a, err = recast(a, func(log *Log) (*Answer, error) { return searched(e, log, given, constants, crash) })
		if err != nil {
			return nil, err
		}
	}
	if a.valid() && a.misnamed() != "" {
		a = byArguments(a, func(log *Log) (*Answer, error) { return searched(e, log, given, constants, crash) })
	}
	if a.valid() {
		if a, err = reread(a, e, given, constants, crash); err != nil {
			return nil, err
		}
	}
	a.Constants = a.raised(e, a.Constants)
	if a.First = a.Refusal; a.Refusal == nil || a.Undecided != "" || log.guessesBefore(a.Refusal.Line) != nil {
		return a, nil
	}
	for _, crashes := range []bool{false, true} {
		if len(a.Mistakes) > 0 || a.BugsUnchecked != "" || crashes && !a.assumed.crashes {
			break
		}
		for _, b := range e.Bugs {
			if b.Name == constants.Bug {
				continue
			}
			log.refill()
			r, err := a.by(e, b.Name, assumption{constants: a.Constants, told: a.assumed.told, crashes: crashes})
			if err != nil {
				return nil, err
			}
			if r.Stopped {
				a.BugsUnchecked = r.Undecided
				break
			}
			if r.Refusal == nil {
				a.Mistakes = append(a.Mistakes, Mistake{b, r})
			}
		}
	}
	a.First = a.first()
	return a, nil
}

// searched explains a log by the model with the bug that is among the constants.
func searched(e *catalog.Entry, log *Log, given map[string]int, constants catalog.Constants, crash []string) (*Answer, error) {
	a := &Answer{Log: log, Names: log.Names(mostNodes(e))}
	a.Constants = sized(e, a.Log, a.Names, constants, given)
	return a, a.searchBeyondBounds(e, given, crash)
}

// assumption is what the search assumes of a log to stay small. It may be wrong.
type assumption struct {
	constants catalog.Constants
	told      telling
	crashes   bool         // nodes may have crashed although the log does not tell it
	unbounded bool         // unlogged steps may exceed the bounds of the model
	kept      *keptEntries // the entries to which unlogged client requests of Raft are limited, or nil
}

// spare is added to constants that were taken from the greatest values in the log: there may be terms in which no
// line was written, or entries that no line mentions.
const spare = 2

// search explains the log under the first assumption that allows it, or finds the line that no assumption allows.
// Each assumption allows all that the one before it does.
func (a *Answer) search(e *catalog.Entry, given map[string]int, crash []string) error {
	wide := a.Constants
	if e.Log != nil {
		for name := range e.Log.Greatest {
			if _, ok := given[name]; !ok {
				wide = wide.With(name, wide.Int(name)+spare)
			}
		}
	}
	all := []assumption{{constants: a.Constants}, {constants: wide}}
	if len(crash) > 0 {
		all = []assumption{{constants: a.Constants}, {constants: a.Constants, crashes: true}, {constants: wide, crashes: true}}
	}
	if !a.Log.OneProgram {
		// If an explanation exists where all nodes tell the same kinds of steps, it is found soon. If none exists,
		// that proves nothing.
		r, err := a.by(e, a.Constants.Bug, all[0])
		if err != nil || r.Refusal == nil || r.Stopped || r.f.excess != "" {
			a.Result = r
			return err
		}
		for k := range all {
			all[k].told = byNode
		}
	}
	for _, assumed := range all {
		r, err := a.by(e, a.Constants.Bug, assumed)
		if err != nil {
			return err
		}
		if a.Result != nil && a.Log.limits.spent() && !a.Log.explicit() {
			return nil // the refusal under a narrower assumption stands, subject to validator.doubt
		}
		if r.Stopped {
			a.Result = r // a refusal under a narrower assumption is not yet a verdict
			return nil
		}
		// Where one node has told that it crashed, others may have, too.
		crashed := assumed.crashes && slices.ContainsFunc(a.Log.Lines, func(l *Line) bool { return slices.Contains(crash, l.Kinds[0].Action) })
		if a.Result == nil || r.Refusal == nil || r.Explained > a.Explained || r.Undecided != "" && crashed {
			a.Result, a.Constants = r, assumed.constants
		}
		if r.Undecided == "" {
			a.assumed = assumed
		}
		if r.Refusal == nil || r.Undecided != "" {
			return nil
		}
	}
	return nil
}

// by follows the log with the entry's model that has the bug of this name, or with the correct model if the name is
// empty.
func (a *Answer) by(e *catalog.Entry, bug string, assumed assumption) (*Result, error) {
	constants := assumed.constants
	constants.Bug = bug
	model, err := e.New(constants)
	if err != nil {
		return nil, err
	}
	return explain(model, a.Log, a.Names, assumed)
}

// raised increases constants whose bounds refuse steps that the log tells.
func (a *Answer) raised(e *catalog.Entry, c catalog.Constants) catalog.Constants {
	for _, s := range a.Steps {
		if s.bound != "" && e.Log != nil && e.Log.Raises[s.bound] != "" {
			name := e.Log.Raises[s.bound]
			c = c.With(name, c.Int(name)+1)
		}
	}
	return c
}

// mostLeftOut is the length of the longest log, in lines, for which search finds out whether a refusal is Sure.
const mostLeftOut = 500

// Ignored returns the last line before the refusal in which a node tells of a message that has no effect, and why
// it has none; or nil.
func (r *Result) Ignored(node string) *Refusal {
	if k := slices.IndexFunc(r.ignored, func(o *Refusal) bool { return o.Line.Node == node }); k >= 0 {
		return r.ignored[k]
	}
	return nil
}

// first finds the line that is wrong first: a message may have had an effect that it must not have had.
func (a *Answer) first() *Refusal {
	for _, r := range slices.Backward(a.ignored) { // the last one is the first in the log
		hadNone := func(m Mistake) bool {
			return slices.ContainsFunc(m.ignored, func(o *Refusal) bool { return o.Line == r.Line })
		}
		if r.Line.Node == a.Refusal.Line.Node && len(a.Mistakes) > 0 && !slices.ContainsFunc(a.Mistakes, hadNone) {
			return r
		}
	}
	return a.Refusal
}

// mostNodes is how many nodes a model can have at most.
func mostNodes(e *catalog.Entry) int {
	for _, p := range e.Params {
		if e.Log != nil && p.Name == e.Log.Nodes {
			_, most := p.Range()
			return most
		}
	}
	return math.MaxInt
}

// sized sets the constants that are not given to what the log needs.
func sized(e *catalog.Entry, log *Log, names *Names, c catalog.Constants, given map[string]int) catalog.Constants {
	if e.Log == nil {
		return c
	}
	for _, p := range e.Params {
		if _, ok := given[p.Name]; ok {
			continue
		}
		if p.Name == e.Log.Nodes { // some nodes may write no line
			c = c.With(p.Name, max(p.Default, names.Count))
		} else if fields, ok := e.Log.Greatest[p.Name]; ok {
			c = c.With(p.Name, max(p.Min, log.greatest(fields)))
		}
	}
	return c
}

// greatest returns the greatest value of some names, see catalog.Log; of a batch, that of its last message.
func (l *Log) greatest(names []string) (greatest int) {
	for _, name := range names {
		name, more, _ := strings.Cut(name, "+")
		plus, _ := strconv.Atoi(more)
		for _, line := range l.Lines {
			for _, f := range line.Facts {
				if f.Name != name {
					continue
				}
				n := size(f.Value)
				if l.batch != nil && name == l.batch.Index {
					n += max(0, line.count(l.batch.Count)-1)
				}
				greatest = max(greatest, n+plus)
			}
		}
	}
	return greatest
}
