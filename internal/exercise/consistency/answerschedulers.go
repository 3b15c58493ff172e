package consistency

// This file words what locking and timestamp ordering make of a schedule. Courses define both in several ways, so each
// answer names its rules, and other common rules get an answer of their own where it differs.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/base/worked"
)

type schedulerFacts struct {
	TwoPhase   map[string]bool `json:"two_phase"` // whether each form can produce the schedule
	Locking    []lockRun       `json:"locking"`
	Timestamps []stampRun      `json:"timestamps"`
}

// schedulerAnswer is the part of an answer that is about schedulers.
type schedulerAnswer struct {
	s       *schedule
	facts   schedulerFacts
	brief   worked.Table // goes with the headline
	summary worked.Section
	details []worked.Section

	terminal worked.Section // replaces brief, summary and details on a terminal
}

var twoPhaseForms = []struct {
	key, name string
	kept      []action
}{
	{"basic", "2PL", nil},
	{"write_locks_kept", "2PL, write locks kept", []action{writing}},
	{"all_locks_kept", "2PL, all locks kept", []action{reading, writing}},
}

var otherLockRules = []struct {
	rules     lockRules
	condition string
}{
	{noCommits, "no transaction commits"},
	{noUpgrades, "a read takes the write lock at once when its transaction will write the item"},
	{queued, "requests other than upgrades queue behind conflicting ones that wait"},
}

func (s *schedule) schedulers() *schedulerAnswer {
	a := &schedulerAnswer{s: s, facts: schedulerFacts{TwoPhase: map[string]bool{}}}
	ends := "A transaction without a commit or abort is still running."
	if !s.hasEnds() {
		ends = "Each transaction is assumed to commit right after its last step."
	}
	a.summary = worked.Section{
		Title: "Could a scheduler produce this schedule?",
		Paragraphs: []string{"Two-phase locking (2PL) has read and write locks. It may lock early, upgrade before its " +
			"first unlock, and downgrade as an unlock. Strict 2PL keeps write locks to the end in some books, and all " +
			"locks (rigorous 2PL) in others. " + ends,
			"The step sl takes a read (shared) lock, xl takes a write (exclusive) lock, and u unlocks."},
		Table: worked.Table{Head: []string{"scheduler", "could", "reason"}},
	}
	a.brief.Head = []string{"scheduler", "result"}
	a.terminal = worked.Section{Title: "Schedulers", Paragraphs: []string{
		ends + " sl and xl take a shared and an exclusive lock; u unlocks. --out DIR writes all steps and conventions.",
	}}
	a.addTwoPhase()
	a.addLocking(ends)
	ages, bases := s.starts, []string{"by number", "by first access"}
	switch {
	case s.given != nil:
		ages, bases = s.given, []string{"as given"}
	case s.starts != nil:
		bases = []string{"by begin", "by begin, then access"}
	}
	if s.unusedStamps {
		const unused = `not used: each transaction needs one of its own, as in "TS(T1) = 5, TS(T2) = 7".`
		a.addBrief("given timestamps", unused)
		a.addLine("given timestamps", unused)
	}
	for k, order := range s.stampOrders(ages) {
		a.addTimestamps(order, bases[k])
	}
	return a
}

func (a *schedulerAnswer) addBrief(scheduler, result string) {
	a.brief.Rows = append(a.brief.Rows, []string{scheduler, result})
}

func (a *schedulerAnswer) addLine(scheduler, result string) {
	a.terminal.Table.Rows = append(a.terminal.Table.Rows, []string{scheduler, result})
}

func (a *schedulerAnswer) addTwoPhase() {
	const converting = "only if locks can be upgraded or downgraded"
	above := ""
	for _, form := range twoPhaseForms {
		result := "could produce this schedule, even without lock upgrades."
		possible, reason := a.s.withoutConversions().twoPhase(form.kept...)
		if !possible {
			result = "could not produce this schedule."
			if possible, reason = a.s.twoPhase(form.kept...); possible {
				result = "could produce this schedule, but " + converting + "."
				reason = converting + ": " + reason
			}
		}
		if form.kept == nil {
			a.addBrief("two-phase locking (2PL)", result)
		}
		a.facts.TwoPhase[form.key] = possible
		if reason == above {
			reason = "as above"
		} else {
			above = reason
		}
		a.addRow(form.name, possible, reason)
		if possible {
			a.addLine(form.name, "could produce it: "+reason)
		} else {
			a.addLine(form.name, "could not produce it: "+reason)
		}
	}
}

func (a *schedulerAnswer) addRow(scheduler string, possible bool, reason string) {
	v := violated
	if possible {
		v = holds
	}
	a.summary.Table.Rows = append(a.summary.Table.Rows, []string{scheduler, v.word(), reason})
}

func (a *schedulerAnswer) addLocking(ends string) {
	run := a.s.lock(defaultRules)
	a.facts.Locking = []lockRun{run}
	var executed []string
	for _, k := range run.Executed {
		executed = append(executed, a.s.steps[k].text)
	}
	paragraphs := []string{
		"The steps are requests. Each takes a read or write lock, or upgrades one, and all locks are kept to the end. " +
			"A step waits only for locks that are held, and delays the rest of its transaction. The earliest step that " +
			"can run is next, and no deadlock is resolved. " + ends,
		"Then " + a.waits(run) + run.ending(),
		"The steps that run, in order: " + strings.Join(executed, ", ") + ".",
	}
	caveat := ""
	for _, o := range otherLockRules {
		other := a.s.lock(o.rules)
		a.facts.Locking = append(a.facts.Locking, other)
		if a.waits(other) != a.waits(run) {
			paragraphs = append(paragraphs, "If instead "+o.condition+", "+a.waits(other)+other.ending())
		}
		if (other.Deadlock == nil) != (run.Deadlock == nil) {
			caveat += " If " + o.condition + ", " + other.deadlock() + "."
		}
	}
	a.details = append(a.details, worked.Section{Title: "What strict two-phase locking does", Paragraphs: paragraphs})

	const mostNamed = 4
	outcome, end := a.waits(run), "end"
	if len(run.Waits) > mostNamed {
		outcome = fmt.Sprintf("%d steps wait; %s.", len(run.Waits), run.deadlock())
	}
	if !a.s.hasEnds() {
		end = "last step"
	}
	outcome += caveat + " All locks are kept to a transaction's " + end + " (rigorous 2PL)."
	a.addBrief("strict 2PL, all locks kept", outcome)
	a.addLine("waits under strict 2PL", outcome)
}

func (a *schedulerAnswer) waits(run lockRun) string {
	var parts []string
	for _, w := range run.Waits {
		parts = append(parts, a.s.steps[w.Step].text+" waits for "+text.Series(w.For, "and"))
	}
	if parts == nil {
		return "no step waits."
	}
	return strings.Join(parts, ", ") + "; " + run.deadlock() + "."
}

func (r lockRun) deadlock() string {
	if r.Deadlock == nil {
		return "there is no deadlock"
	}
	return "there is a deadlock: " + arrows(r.Deadlock)
}

func (r lockRun) ending() string {
	if len(r.WaitsFor) == 0 {
		return ""
	}
	return " The final waits-for graph has " + edgeList(r.WaitsFor) + "."
}

func (a *schedulerAnswer) addTimestamps(order []string, basis string) {
	basic, thomas := a.s.stamp(order, false), a.s.stamp(order, true)
	a.facts.Timestamps = append(a.facts.Timestamps, basic, thomas)
	var labels []string
	for _, name := range order {
		labels = append(labels, a.stampOf(name))
	}
	ages := strings.Join(labels, " < ")
	section := worked.Section{
		Title: "What timestamp ordering does, " + basis,
		Paragraphs: []string{"The timestamps are " + ages + ". Each item has one version, and the timestamps of its " +
			"youngest reader (RTS) and writer (WTS). No step waits. An abort leaves RTS and WTS as they are; restarts " +
			"and cascading aborts are left out."},
		Table: worked.Table{Head: []string{"step", "RTS after", "WTS after", "result"}},
	}
	for _, one := range basic.Steps {
		row := []string{a.s.steps[one.Step].text, a.stampOf(one.Read), a.stampOf(one.Write), a.result(one)}
		section.Table.Rows = append(section.Table.Rows, row)
	}
	a.addRow("timestamps "+basis, len(basic.Aborted) == 0, a.objections(basic))
	a.addLine("timestamps "+basis, "with "+ages+", "+a.abortsOf(basic))
	if !slices.Equal(basic.Steps, thomas.Steps) {
		a.addLine("the same, Thomas's rule", a.abortsOf(thomas))
		a.addRow("the same, Thomas's rule", len(thomas.Aborted) == 0, a.objections(thomas))
	}
	a.details = append(a.details, section)
	aborted := cmp.Or(text.Series(basic.Aborted, "and"), "no transaction")
	a.addBrief("basic timestamp ordering", "aborts "+aborted+" with timestamps "+ages+", "+basis+".")
}

func (a *schedulerAnswer) stampOf(name string) string {
	if value, isGiven := a.s.given[name]; isGiven {
		return fmt.Sprintf("%s (%.16g)", name, value)
	}
	return cmp.Or(name, "-")
}

// abortsOf says whether a run aborts a transaction, and why.
func (a *schedulerAnswer) abortsOf(run stampRun) string {
	if len(run.Aborted) == 0 {
		return "no transaction aborts: " + a.objections(run)
	}
	return a.objections(run)
}

// objections explains the steps that were not accepted.
func (a *schedulerAnswer) objections(run stampRun) string {
	var parts []string
	for _, one := range run.Steps {
		if one.Result != accepted {
			parts = append(parts, a.s.steps[one.Step].text+" "+a.result(one))
		}
	}
	return cmp.Or(strings.Join(parts, "; "), "in each conflict, the older transaction is first")
}

func (a *schedulerAnswer) result(one stampStep) string {
	t := a.s.steps[one.Step]
	switch name := a.s.transactions[t.txn]; one.Result {
	case afterRead:
		return fmt.Sprintf("aborts %s: the younger %s has read %s", name, one.Read, t.item)
	case afterWrite:
		return fmt.Sprintf("aborts %s: the younger %s has written %s", name, one.Write, t.item)
	case skipped:
		return fmt.Sprintf("is skipped: the younger %s has written %s", one.Write, t.item)
	}
	return "runs"
}
