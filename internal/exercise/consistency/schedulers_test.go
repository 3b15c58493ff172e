package consistency

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/worked"
)

func TestSchedulerAnswers(t *testing.T) {
	for text, wants := range map[string][]string{
		"r1(k) r2(l) w1(l) w2(k)": {"a deadlock: T1 -> T2 -> T1.", "aborts T1 with", "T1 -> T2 on l, T2 -> T1 on k."},
		"r1(k) w2(k) r1(l)": {
			"w2(k) waits for T1; there is no deadlock.", "[2PL yes", "write locks kept yes", "all locks kept no",
			"run, in order: r1(k), r1(l), w2(k).",
		},
		"r1(x) r2(x) w1(x) w2(x)": {"a deadlock: T1 -> T2 -> T1. If a read", "the item, there is no deadlock."},
		"w1(x) r2(x) r3(y) w1(y)": {"is conflict serializable", "[2PL no T1 must stop locking and unlock before r2(x)"},
		"r1(x) w2(x) w1(x) a2 c1": {"is conflict serializable", "[2PL no", "Thomas's rule yes w1(x) is skipped"},
		"w1(x) r2(x)":             {"no step waits. All", "last step (rig", "no transaction commits, r2(x) waits for T1"},
		"w1(x) r2(x) c2":          {"all locks kept r2(x) waits for T1", "end (rigorous 2PL).", "write locks kept no"},
		"r2(x) w1(x)":             {"aborts T1 with timestamps T1 < T2, by number", "no transaction with timestamps T2 < T1"},

		"r1(k) w1(k) r2(k) w1(l) c1 c2": {
			"even without lock upgrades",
			"[2PL yes xl1(k), r1(k), w1(k), xl1(l), u1(k), sl2(k), r2(k), w1(l), c1, u1(l), c2, u2(k)]",
		},
		"r1(x) r2(x) w1(x)": {"but only if locks can be upgraded", "u2(x), upgrade1(x), w1(x)"},
		"w1(x) r2(x) r1(x)": {"but only if", "downgrade1(x), sl2(x)"},

		"r1(x) w2(x)\nT1=20, T2=3": {"aborts T2 with timestamps T2 (3) < T1 (20), as given.", "[r1(x) T1 (20) - runs]"},
		"T1=2, T2=1\nr1(x) w2(x)":  {"2 steps|The", "as given"},
		"r1(x) w2(x)\nT1=20":       {"given timestamps not used"},
		"r1(x) w2(x)\nT1=2, T2=2":  {"given timestamps not used"},

		"r1(x) w3(y) w2(x) r3(x) r1(y)": {"that wait, there is a deadlock: T1 -> T3 -> T2 -> T1."},
		"r1(x) r2(y) w3(y) r1(y) w2(x)": {"[2PL no"},
		// T2 must lock y before r4(z), so T1 must unlock y by then.
		"w1(y) w2(z) r4(z) w3(x) w1(x) w2(y)": {"[2PL no T1 must stop locking and unlock before r4(z)"},
	} {
		a, err := Solve(t.Context(), worked.Input{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range wants {
			if got := fmt.Sprint(a.Reading, "|", a.Headline, a.Sections); !strings.Contains(got, want) {
				t.Errorf("%s: no %q in\n%s", text, want, got)
			}
		}
	}
}

func TestTimestampOrders(t *testing.T) {
	const reversed, both = "[[T2 T1]]", "[[T1 T2] [T2 T1]]"
	for _, c := range []struct{ text, want string }{
		{"r1(x) w2(x)\nTS(T1) = 10,\nTS(T2) = 9", reversed},
		{"Assume ts(T1)=2 and ts(T2)=1.\nb1 b2 r1(x) w2(x)", reversed},
		{"Timestamps: T1=20, T2=10\nr1(x) w2(x)", reversed},
		{"x=0, TS1=20, TS2=10\nr1(x) w2(x)", reversed},
		{"T1\tT2\nTS=2\tTS=1\nR(x)\n\tW(x)", reversed},
		{"b2 b1 r1(x) w2(x)", reversed},
		{"b2 r1(x) w2(x)", reversed},
		{"B2 B1 R1(x) W2(x)", reversed},
		{"b2; b1; r1(x); e1; w2(x)", reversed},
		{"T2: begin\nT1: begin\nT1: R(x)\nT2: W(x)\nT1: commit", reversed},
		{"T1:       begin R(x)\nT2: begin            W(x)", reversed},
		{"T1\tT2\n\tBEGIN\nBEGIN\nR(x)\n\tW(x)", reversed},
		{"T1\tT2\nBEGIN\tBEGIN\n\tW(x)\nR(x)", both},
		{"T1: begin R(x)\nT2: begin W(x)\nw2(x) r1(x)", both},
	} {
		a, err := Solve(t.Context(), worked.Input{Text: c.text})
		if err != nil {
			t.Errorf("%s\n%v", c.text, err)
			continue
		}
		var orders [][]string
		for _, run := range a.Facts.(scheduleFacts).Schedulers.Timestamps {
			if !run.Thomas {
				orders = append(orders, run.Order)
			}
		}
		if fmt.Sprint(orders) != c.want {
			t.Errorf("%s\ngot %v, want %s", c.text, orders, c.want)
		}
	}
}

func TestHintShowsSchedule(t *testing.T) {
	if got := brief(t.Context(), "read(K) in T2, write(K) in T1", ""); !strings.Contains(got, `"r1(x) w2(x)"`) {
		t.Error(got)
	}
}

// Modes of a lock.
const (
	unlocked int8 = iota
	shared
	exclusive
)

// lockTable has the modes by transaction and item.
type lockTable [3][2]int8

func (l lockTable) against(txn, item int, mode int8) (holders []int) {
	for other := range l {
		if other != txn && l[other][item]+mode > exclusive {
			holders = append(holders, other)
		}
	}
	return holders
}

func needs(t step) (item int, mode int8) {
	return max(0, strings.Index("xy", t.item)), []int8{shared, exclusive, unlocked, unlocked}[t.action]
}

func finishes(steps []step, k int, assume bool) bool {
	explicit := slices.ContainsFunc(steps, func(t step) bool { return t.action >= committing })
	more := slices.ContainsFunc(steps[k+1:], func(t step) bool { return t.txn == steps[k].txn })
	return steps[k].action >= committing || assume && !explicit && !more
}

// someLocking tries every sequence of lock operations. Only a lock of at most the given mode can be released early.
func someLocking(steps []step, releasable int8) bool {
	type state struct {
		locks     lockTable
		shrinking [3]bool
		next      int
	}
	var useful lockTable
	for _, t := range steps {
		item, mode := needs(t)
		useful[t.txn][item] = max(useful[t.txn][item], mode)
	}
	seen := map[state]bool{}
	var search func(state) bool
	search = func(s state) bool {
		if s.next == len(steps) || seen[s] {
			return s.next == len(steps)
		}
		seen[s] = true
		t := steps[s.next]
		if item, mode := needs(t); s.locks[t.txn][item] >= mode { // taking a step never hinders a later one
			if finishes(steps, s.next, true) {
				s.locks[t.txn], s.shrinking[t.txn] = [2]int8{}, true
			}
			s.next++
			return search(s)
		}
		for k := range 6 {
			txn, item := k/2, k%2
			mode, up, down := s.locks[txn][item], s, s
			up.locks[txn][item]++
			down.locks[txn][item]--
			down.shrinking[txn] = true
			canLock := !s.shrinking[txn] && mode < useful[txn][item] && s.locks.against(txn, item, mode+1) == nil
			canUnlock := mode > unlocked && mode <= releasable
			if canLock && search(up) || canUnlock && search(down) {
				return true
			}
		}
		return false
	}
	return search(state{})
}

// obeysTwoPhase replays a printed schedule with lock steps. It may convert locks only if it says so.
func obeysTwoPhase(steps []step, printed string, releasable int8) bool {
	printed, converts := strings.CutPrefix(printed, "only if locks can be upgraded or downgraded: ")
	modes := map[string]int8{"sl": shared, "xl": exclusive, "upgrade": exclusive, "downgrade": shared, "u": unlocked}
	var locks lockTable
	var shrinking, ended [3]bool
	next := 0
	for word := range strings.SplitSeq(printed, ", ") {
		if next < len(steps) && word == steps[next].text {
			t := steps[next]
			if item, mode := needs(t); locks[t.txn][item] < mode {
				return false
			}
			ended[t.txn] = finishes(steps, next, true)
			next++
			continue
		}
		at := strings.IndexAny(word, "012")
		txn, item := int(word[at]-'0'), int(word[at+2]-'x')
		from, to := locks[txn][item], modes[word[:at]]
		canLock := to > from && !shrinking[txn] && locks.against(txn, item, to) == nil
		canUnlock := to < from && (ended[txn] || from <= releasable)
		if !canLock && !canUnlock || min(from, to) > unlocked && !converts {
			return false
		}
		locks[txn][item], shrinking[txn] = to, canUnlock
	}
	return next == len(steps)
}

// simulateLocks receives one request at a time, and keeps a table of locks.
func simulateLocks(s *schedule, rules lockRules) (executed []int, waits []lockWait, graph [3][]int) {
	var locks, strongest lockTable
	var pending []int
	var queues [2][]int
	for _, t := range s.steps {
		item, mode := needs(t)
		strongest[t.txn][item] = max(strongest[t.txn][item], mode)
	}
	try := func(k int) bool {
		txn := s.steps[k].txn
		if slices.ContainsFunc(pending, func(j int) bool { return j < k && s.steps[j].txn == txn }) {
			return false
		}
		item, mode := needs(s.steps[k])
		if rules == noUpgrades && mode == shared {
			mode = strongest[txn][item]
		}
		claims, place := locks, slices.Index(queues[item], k)
		for n, j := range queues[item] {
			if isAhead := place < 0 || n < place; isAhead && rules == queued && locks[txn][item] == unlocked {
				_, claims[s.steps[j].txn][item] = needs(s.steps[j])
			}
		}
		if graph[txn] = claims.against(txn, item, mode); graph[txn] != nil {
			if place < 0 {
				queues[item] = append(queues[item], k)
				waits = append(waits, lockWait{k, s.names(graph[txn])})
			}
			return false
		}
		if place >= 0 {
			queues[item] = slices.Delete(queues[item], place, place+1)
		}
		locks[txn][item] = max(locks[txn][item], mode)
		if finishes(s.steps, k, rules != noCommits) {
			locks[txn] = [2]int8{}
		}
		executed = append(executed, k)
		return true
	}
	for k := range s.steps {
		pending = append(pending, k)
		for n := slices.IndexFunc(pending, try); n >= 0; n = slices.IndexFunc(pending, try) {
			pending = slices.Delete(pending, n, n+1)
		}
	}
	return executed, waits, graph
}

func agreesWithLockTable(s *schedule, run lockRun) bool {
	executed, waits, graph := simulateLocks(s, run.Rules)
	isEdge := func(from, to string) bool {
		return slices.Contains(s.names(graph[slices.Index(s.transactions, from)]), to)
	}
	agrees := slices.Equal(run.Executed, executed) && fmt.Sprint(run.Waits) == fmt.Sprint(waits)
	for _, e := range run.WaitsFor {
		agrees = agrees && isEdge(e.From, e.To)
	}
	for k, name := range run.Deadlock {
		agrees = agrees && isEdge(name, run.Deadlock[(k+1)%len(run.Deadlock)])
	}
	acyclic := somePermutation([]int{0, 1, 2}, 0, func(rank []int) bool {
		for txn, others := range graph {
			if slices.ContainsFunc(others, func(other int) bool { return rank[other] > rank[txn] }) {
				return false
			}
		}
		return true
	})
	return agrees && acyclic == (run.Deadlock == nil) && len(run.WaitsFor) == len(slices.Concat(graph[:]...))
}

// simulateStamps keeps no timestamps of items, but compares each step with all that have run.
func simulateStamps(s *schedule, order []string, thomas bool) (aborted []string, ran []int) {
	age := func(t step) int { return slices.Index(order, s.transactions[t.txn]) }
	for k, t := range s.steps {
		if t.item == "" || slices.Contains(aborted, s.transactions[t.txn]) {
			continue
		}
		late, fatal := false, false
		for _, j := range ran {
			if e := s.steps[j]; e.item == t.item && age(e) > age(t) && max(e.action, t.action) == writing {
				late = true
				fatal = fatal || !thomas || e.action != t.action
			}
		}
		if fatal {
			aborted = append(aborted, s.transactions[t.txn])
		} else if !late {
			ran = append(ran, k)
		}
	}
	return aborted, ran
}

func TestSchedulersAgreeWithSimulations(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 10))
	kinds := map[string]int{}
	for n := range 1000 {
		steps, text := randomSteps(r)
		if n%2 == 0 {
			steps = slices.DeleteFunc(steps, func(t step) bool { return t.item == "" })
			text += "without its ends"
		}
		s := &schedule{transactions: []string{"T0", "T1", "T2"}, steps: steps}
		a := s.schedulers()
		facts, printed := a.facts, ""
		for k, mode := range []int8{exclusive, shared, unlocked} {
			form := twoPhaseForms[k].key
			if got := facts.TwoPhase[form]; got != someLocking(steps, mode) {
				t.Fatalf("%s: %s: got %t", text, form, got)
			}
			if reason := a.summary.Table.Rows[k][2]; reason != "as above" {
				printed = reason
			}
			if facts.TwoPhase[form] && !obeysTwoPhase(steps, printed, mode) {
				t.Fatalf("%s: %s: illegal locks: %s", text, form, printed)
			}
		}
		for _, run := range facts.Locking {
			if !agreesWithLockTable(s, run) {
				t.Fatalf("%s: got %+v", text, run)
			}
		}
		for _, run := range facts.Timestamps {
			aborted, ran := simulateStamps(s, run.Order, run.Thomas)
			differs := func(one stampStep) bool { return (one.Result == accepted) != slices.Contains(ran, one.Step) }
			if !slices.Equal(run.Aborted, aborted) || slices.ContainsFunc(run.Steps, differs) {
				t.Fatalf("%s: got %+v; want %v to abort and %v to run", text, run, aborted, ran)
			}
		}
		kinds[fmt.Sprint(facts.TwoPhase, facts.Locking[0].Deadlock != nil)]++
	}
	if len(kinds) < 5 {
		t.Errorf("the schedules do not separate the forms of locking, or never deadlock: %v", kinds)
	}
}
