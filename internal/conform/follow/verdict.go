package follow

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
)

// validator decides the verdict on a log from the audit of its statements and the search for its steps.
type validator struct {
	entry     *catalog.Entry
	given     map[string]int
	constants catalog.Constants
	actions   []string
	crash     []string // the actions by which a node crashes
	ownNodes  bool     // the map file finds the node of a line without the built-in patterns

	evidence     Evidence
	statedEvents int // the number of events that were checked only as statements
	checked      int // the number of lines that the evidence covers
}

// validate returns the answer for the first rejected run, or else for the gravest undecided one, or else for the last.
func (v *validator) validate(log *Log) (*Answer, error) {
	var runs []*run
	for _, r := range log.runs {
		runs = append(runs, r.split()...)
	}
	log.parts = len(runs)
	v.evidence = Evidence{Steps: map[string]int{}, Statements: map[string]int{}}
	v.evidence.Assumed, v.evidence.Ignored = map[string]int{}, map[string][]string{}
	answer := v.blank(log)
	var valid []*Log
	explained, leftOut := 0, 0
	for k, r := range runs {
		part := log.with(r.lines)
		a, err := v.validateRun(part, r, k > 0)
		if err != nil {
			return nil, err
		}
		explained, leftOut = explained+a.Explained, leftOut+a.LeftOut
		if a.rejected() {
			answer = a
			if err := a.compare(v.entry, valid, v.given, v.constants, v.crash); err != nil {
				return nil, err
			}
			break
		}
		if a.Undecided == "" && a.Drawable() {
			valid = append(valid, a.Log)
		}
		if answer.Undecided == "" || a.gravity() > answer.gravity() {
			answer = a
		}
		if log.limits.ctx.Err() != nil && a.Stopped {
			break
		}
	}
	answer.Lines, answer.Explained, answer.LeftOut = len(log.Lines)-leftOut-v.statedEvents, explained, leftOut
	answer.Evidence = v.evidence
	v.requireEvidence(answer, log)
	return answer, nil
}

func (a *Answer) rejected() bool { return a.Refusal != nil && a.Undecided == "" }

// gravity ranks undecided answers.
func (a *Answer) gravity() int {
	switch {
	case a.suspected:
		return 2
	case a.Conflict != nil:
		return 1
	}
	return 0
}

// covers reports whether the search has found a behaviour that matches the currentTerm of an explicit line.
func (a *Answer) covers(l *Line) bool {
	return a.Refusal == nil && a.Drawable() && a.LeftOut == 0 && l.explicit() && l.Kinds != nil &&
		l.fact("currentTerm") != ""
}

// blank returns an answer without steps.
func (v *validator) blank(log *Log) *Answer {
	return &Answer{Result: &Result{}, Log: log, Names: &Names{}, Constants: v.constants}
}

// requireEvidence makes an answer undecided if events were lost, or if too little of a text log was checked.
func (v *validator) requireEvidence(a *Answer, log *Log) {
	explicit := slices.ContainsFunc(log.runs, func(r *run) bool { return r.explicit })
	if a.exhausted() && a.Conflict == nil && !explicit && log.limits.ctx.Err() == nil {
		a.Starter = log.starter(v.actions)
	}
	if a.Undecided != "" || a.Conflict != nil {
		return
	}
	if f := log.lostEvent(); f != nil {
		last := len(log.Lines) > 0 && f.Line.Number > log.Lines[len(log.Lines)-1].Number
		// The end of a log may be missing.
		unclosed := strings.Count(f.Line.Text, "{") > strings.Count(f.Line.Text, "}")
		only := !slices.ContainsFunc(log.Faults, func(other Fault) bool { return other.lost && other.Line != f.Line })
		truncated := last && unclosed && f.broken && only
		if a.Refusal == nil && !truncated || a.Refusal != nil && !a.Sure && f.Line.Number < a.Refusal.Line.Number+window {
			a.Undecided = fmt.Sprintf("line %d %s", f.Line.Number, f.Problem)
			return
		}
	}
	if a.Refusal != nil {
		return
	}
	if explicit {
		a.Undecided = log.insufficientJSON(&v.evidence, v.checked)
	} else if a.Undecided = log.insufficient(&v.evidence, v.checked); a.Undecided != "" {
		a.Starter = log.starter(v.actions)
	}
}

// validateRun validates one run. If later is set, another run precedes it.
func (v *validator) validateRun(log *Log, r *run, later bool) (*Answer, error) {
	r.doubtVoteTerms()
	prose, events := r.isProse(), len(log.Lines)
	audit := auditRun(r)
	if prose {
		log = log.with(r.certainLines())
	}
	a, err := v.search(log, r)
	if err != nil {
		return nil, err
	}
	if a.rejected() {
		v.doubt(a, r, audit, later)
	}
	if prose && !r.explicit && a.Undecided != "" && log.limits.ctx.Err() == nil {
		a = v.blank(log) // a part of the steps proves nothing, unless it is certainly invalid
		a.LeftOut = len(log.Lines)
	}
	a.LeftOut += events - len(log.Lines)
	if !r.explicit && (!a.Drawable() || a.Undecided != "") {
		audit.checkCandidates()
	}
	if v.constants.Bug != "" { // a model with a bug need not satisfy the invariants
		audit.conflict = nil
	}
	if c := audit.conflict; c != nil && c.Invariant == monotonicTerms && a.covers(c.Earlier) && a.covers(c.Later) {
		audit.conflict = nil // the model allows it, for example after a restart that loses an unsaved term
	}
	switch c := audit.conflict; {
	case c == nil:
		mayFallBack := !r.explicit && v.constants.Bug == "" && log.limits.ctx.Err() == nil
		if a.exhausted() && mayFallBack && votesAudited(log, audit) {
			v.evidence.Unsearched = cmp.Or(v.evidence.Unsearched, a.Undecided)
			a = v.blank(log)
			a.LeftOut = events
		}
	case a.rejected() && a.First.Line.Number <= c.Later.Number:
		if !c.guess && audit.mixedAt(c.Later) == "" {
			a.Conflict, a.Sure = c, a.Sure || a.First.Line.Number == c.Later.Number
		}
	default:
		if stated := v.conflict(log, c, r, audit); stated.rejected() || !a.rejected() {
			a = stated
		}
	}
	v.count(a, audit)
	return a, nil
}

// exhausted reports whether the search ended without a verdict because of its own limits.
func (a *Answer) exhausted() bool { return a.Undecided != "" && !a.doubted }

// votesAudited reports whether the audit covers the run well enough to stand in for the search: it has checked
// something, including every line that grants a vote.
func votesAudited(log *Log, a *audit) bool {
	checked := map[*Line]bool{}
	for _, s := range a.checked {
		checked[s.line] = true
	}
	return len(checked) > 0 && !slices.ContainsFunc(log.Lines, func(l *Line) bool {
		return l.Kinds[0].Action == log.words.Vote && l.fact("granted") == "true" && !checked[l]
	})
}

// search looks for the steps of a run. If the lines of built-in dialects prevent a valid behaviour, and JSON or
// mapped lines describe the run alone, it searches again with only those.
func (v *validator) search(log *Log, r *run) (*Answer, error) {
	if len(log.Lines) == 0 {
		return v.blank(log), nil
	}
	a, err := judgeRun(v.entry, log, v.given, v.constants, v.crash)
	if err != nil && (!r.explicit || !log.explicit()) { // for example, more nodes than the model can have
		a = v.blank(log)
		a.Undecided, err = "the recognised lines do not fit the model: "+err.Error(), nil
	}
	if err == nil && a.Undecided != "" && a.Log.limits.spent() && log.explicit() {
		a.Undecided += "; --timeout lifts this limit"
	}
	if err != nil || a.Refusal == nil && a.Undecided == "" || !r.explicit || log.explicit() {
		return a, err
	}
	// JSON events, and a map that has its own pattern for nodes, describe the log without the built-in patterns.
	selfContained := v.ownNodes || slices.ContainsFunc(log.Lines, func(l *Line) bool { return l.source == structured })
	if !selfContained {
		return a, nil
	}
	rest := log.with(slices.DeleteFunc(slices.Clone(log.Lines), func(l *Line) bool { return !l.explicit() }))
	if a, err = judgeRun(v.entry, rest, v.given, v.constants, v.crash); err == nil {
		a.LeftOut += len(log.Lines) - len(rest.Lines)
	}
	return a, err
}

const mayMix = "the log may mix several tests or Raft groups: "

// doubt makes a rejection by the search undecided unless it rests on certain lines of one group in one test.
func (v *validator) doubt(a *Answer, r *run, audit *audit, later bool) {
	line := a.Refusal.Line
	guesses, mixed := a.Log.guessesBefore(line), cmp.Or(r.mixed, audit.mixedAt(line))
	at := slices.IndexFunc(r.lines, func(l *Line) bool { return l.Number == line.Number })
	separation, boundary := r.separation(r.lines[:at+1], line)
	unread, stated := r.unreadBefore(line), r.guessedStep(a.Log, line)
	switch {
	case mixed != "":
		a.Undecided = mayMix + mixed
	case guesses != nil:
		a.Undecided, a.Guesses = "the contradiction depends on guessed readings", stepGuesses(guesses)
	case separation != "":
		a.Undecided, a.Guesses = mayMix+separation, boundary
	case r.snapshot != nil && r.snapshot.Number < line.Number+window:
		a.Undecided = fmt.Sprintf("line %d mentions a snapshot, and the model has no snapshots", r.snapshot.Number)
	case r.oldTerms != "":
		a.Undecided = r.oldTerms
	case !line.explicit() && line.Kinds[0].Action == "AppendEntries" && r.ledBefore(line):
		a.Undecided = "the node may have prepared the request earlier, and logged it late"
	case a.limited != "" && !audit.contradicts(line):
		a.Undecided = a.limited
	case !a.Sure && a.Log.nameless != nil && a.Log.nameless.Number < line.Number+window:
		a.Undecided = fmt.Sprintf(`line %d has no key "event"`, a.Log.nameless.Number)
	case !a.Sure && stated != nil:
		a.Undecided = fmt.Sprintf("line %d may be another %s event", stated.line.Number, a.Log.words.action(stated.kind))
	case r.explicit:
	case later && (line.Dispensable || !audit.leaderBefore(line)):
		a.Undecided = "a node of the previous test may have written the line; validate this test alone"
	case a.Sure:
	case r.prose != nil && r.prose.Number < line.Number+window:
		a.Undecided = fmt.Sprintf("line %d may be an event", r.prose.Number)
	case len(v.crash) > 0 && !a.assumed.crashes:
		a.Undecided = "a restart that the log does not record may explain the line"
	case len(audit.checked) > 0 && audit.checked[0].term > 1:
		a.Undecided = fmt.Sprintf("the log begins in term %d, so earlier lines may be missing", audit.checked[0].term)
	case unread != nil:
		a.Undecided = "the contradiction depends on unread lines not being events"
		a.Guesses = stepGuesses([]*Line{line})
		a.Guesses = append(a.Guesses, Guess{unread, "not an event", unread.shape(nil) + " =>"})
	}
	if a.doubted = a.Undecided != ""; a.doubted {
		a.First, a.Mistakes, a.BugsUnchecked, a.Sure = a.Refusal, nil, "", false
	}
}

// contradicts reports whether a line certainly contradicts an earlier one, whatever the size of the model.
func (a *audit) contradicts(line *Line) bool {
	return a.conflict != nil && !a.conflict.guess && a.conflict.Later.Number == line.Number
}

// conflict returns the answer for two lines that contradict each other.
func (v *validator) conflict(log *Log, c *Conflict, r *run, audit *audit) *Answer {
	mixed, doubt := cmp.Or(r.mixed, audit.mixedAt(c.Later)), c.doubt()
	separation, boundary := r.separation([]*Line{c.Earlier}, c.Later)
	if c.guess {
		mixed = cmp.Or(mixed, r.apart(c.Earlier, c.Later))
	}
	a := v.blank(log)
	a.Conflict = c
	step := "states " + c.statements[1].kind
	a.Refusal = &Refusal{Line: c.Later, Step: step, Why: c.Why, Rule: c.Invariant, received: -1}
	a.First = a.Refusal
	switch {
	case doubt != "":
		a.Undecided = doubt
	case mixed != "":
		a.Undecided, a.Guesses = mayMix+mixed, c.guesses()
	case separation != "":
		a.Undecided, a.Guesses = mayMix+separation, append(boundary, c.guesses()...)
	case c.guess:
		a.Undecided, a.Guesses = "the contradiction depends on guessed readings", c.guesses()
		a.suspected = true
		if a.Guesses == nil {
			a.Undecided = "they do not state both votes or leaders in full"
		}
	default:
		a.Sure = true
	}
	return a
}

// count adds what was checked in a run to the evidence.
func (v *validator) count(a *Answer, audit *audit) {
	validated := map[int]bool{}
	add := func(l *Line) {
		if v.checked++; l.source == guessed {
			v.evidence.Guessed++
		}
	}
	if a.Drawable() && a.Refusal == nil {
		v.evidence.addAssumptions(a.Result, audit)
	}
	if a.Drawable() {
		for _, l := range a.Log.Lines[:min(a.Explained, len(a.Log.Lines))] {
			validated[l.Number] = true
			v.evidence.Steps[l.Kinds[0].Action]++
			add(l)
		}
	}
	if v.constants.Bug != "" {
		return
	}
	v.evidence.Checked.Elections += audit.counts.Elections
	v.evidence.Checked.Votes += audit.counts.Votes
	v.evidence.Checked.Entries += audit.counts.Entries
	for _, s := range audit.termless {
		if !validated[s.line.Number] {
			v.evidence.termless = cmp.Or(v.evidence.termless, s)
		}
	}
	for _, s := range audit.checked {
		if v.evidence.Statements[s.kind]++; !validated[s.line.Number] && a.Refusal == nil {
			v.evidence.StatedOnly++
			add(s.line)
			if s.line.Kinds != nil && a.LeftOut > 0 {
				a.LeftOut--
				v.statedEvents++
			}
		}
	}
}
