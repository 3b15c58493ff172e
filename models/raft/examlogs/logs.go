// Package examlogs implements Raft's flag --given-logs, which takes logs as exams write them: by the terms of their
// entries. It knows the model only by the names that traces print, so it also serves edited copies.
package examlogs

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/exercise/story"
)

// The limits of the model's constants.
const (
	maxServers          = 7
	maxEntries          = 16
	maxTerm             = 16
	maxCrashes          = 3
	maxTermAfterCrashes = 8
)

// Notation is the flag.
var Notation = story.WithPlainForm(plain, &catalog.Notation{
	Flag:  "given-logs",
	Doc:   "can `LOGS` such as '1 2; 1; -' occur? With --reach, start there",
	Read:  read,
	Round: "election",
})

// A log has a byte for each entry, its term. So comparing prefixes and using logs as keys need no code.
type log = string

// anyLog stands for a log that the question leaves open.
const anyLog log = "?"

// hole stands for a missing entry. No entry of the model has term 0.
const hole log = "\x00"

func entry(term int) log { return string(rune(term)) }

func lastTerm(l log) int {
	if l == "" {
		return 0
	}
	return int(l[len(l)-1])
}

// common returns the longest common prefix.
func common(a, b log) log {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return a[:n]
}

// upTo returns the entries of an ordered log whose terms are at most the given one.
func upTo(l log, term int) log {
	return strings.TrimRightFunc(l, func(t rune) bool { return int(t) > term })
}

func terms(l log, separator string) string {
	var words []string
	for _, term := range []byte(l) {
		words = append(words, strconv.Itoa(int(term)))
	}
	return strings.Join(words, separator)
}

func shown(l log) string {
	return strings.NewReplacer("[0", "[-", " 0", " -").Replace("[" + terms(l, " ") + "]")
}

func server(i int) string { return "s" + strconv.Itoa(i+1) }

// extent returns the highest term and the greatest length.
func extent(logs []log) (term, length int) {
	for _, l := range logs {
		if l != anyLog && l != "" {
			term = max(term, int(slices.Max([]byte(l))))
			length = max(length, len(l))
		}
	}
	return term, length
}

func read(text string, given map[string]int, assumed bool) (*catalog.Situation, error) {
	x, err := parse(text)
	if err != nil {
		return nil, err
	}
	logs := x.logs
	if why := firstHole(logs); why != "" && assumed {
		return nil, errors.New(x.named(why))
	}
	term, length := extent(logs)
	nodes := max(len(logs), 3) // exams often show only some servers of a cluster
	c := map[string]int{"nodes": nodes, "terms": term + 1, "log": min(length+1, maxEntries), "timers": 0}
	maps.Copy(c, given)
	switch {
	case c["timers"] != 0:
		return nil, errors.New("expected --timers any")
	case c["nodes"] < len(logs) || c["terms"] < term || c["log"] < length:
		return nil, fmt.Errorf("these logs need at least --nodes %d --terms %d --log %d", len(logs), term, length)
	}
	if err := x.sheet.Covers(x.typed, c["nodes"], "give each a log, or set --nodes"); err != nil {
		return nil, err
	}
	if assumed && len(logs) < c["nodes"] {
		return nil, fmt.Errorf("a search cannot start without the log of %s; add it, as - if it is empty, or set --nodes %d",
			server(len(logs)), len(logs))
	}
	logs = append(logs, slices.Repeat([]log{anyLog}, c["nodes"]-len(logs))...)
	s := &catalog.Situation{Words: inWords(logs) + x.reading(), Constants: c, Names: x.inStories()}
	s.Ignored = x.sheet.Ignored()
	if assumed {
		if open := slices.Index(logs, anyLog); open >= 0 {
			return nil, fmt.Errorf("a search cannot start without the log of %s; write - for an empty one", server(open))
		}
		s.Expr, s.Remark = assignments(logs), startingTerm+x.named(votes(logs))
		s.Condition = condition(logs)
		s.Solve = sync.OnceValue(func() catalog.Solution { return x.explained(solveUnbounded(logs)) })
		return s, nil
	}
	makeRoom(logs, c, given)
	s.Expr = condition(logs)
	s.Solve = func() catalog.Solution {
		solution := solve(logs, bounds{c["terms"], c["log"], c["crashes"]})
		solution.Bounded = solution.Impossible != "" && neverOccur(logs) == ""
		if solution.Phases != nil {
			solution.Findings, solution.Commits = future(logs), commits(logs)
		}
		return x.explained(solution)
	}
	return s, nil
}

// makeRoom raises the constants that were not given, if only further elections or restarts lead to the logs.
func makeRoom(logs []log, c, given map[string]int) {
	wide := map[string]int{"terms": min(c["terms"]+2, maxTerm), "crashes": maxCrashes}
	_, hasTerms := given["terms"]
	_, hasCrashes := given["crashes"]
	if hasTerms && hasCrashes || violated(logs) != "" {
		return
	}
	maps.Copy(wide, given)
	var moves []move
	found := false
	for terms := c["terms"]; terms <= wide["terms"] && !found; terms++ {
		moves, found = findPlan(logs, bounds{terms, c["log"], wide["crashes"]})
	}
	if !found && neverOccur(logs) == "" { // a "no" at the first bounds might be due to them
		c["terms"] = wide["terms"]
	}
	if len(moves) == 0 {
		return
	}
	last, crashes := moves[len(moves)-1].term, restarts(moves)
	c["terms"] = max(c["terms"], last)
	if crashes > 0 && last <= maxTermAfterCrashes {
		c["crashes"] = crashes
		c["terms"] = min(c["terms"], maxTermAfterCrashes)
	}
	maps.Copy(c, given)
}

func inWords(logs []log) string {
	var parts []string
	for i, l := range logs {
		if l == anyLog {
			parts = append(parts, server(i)+" any log")
		} else {
			parts = append(parts, server(i)+" "+shown(l))
		}
	}
	return "the terms in the logs are " + strings.Join(parts, ", ")
}

const startingTerm = "Terms count on from the highest one in the logs, although a run to these logs may have used " +
	"later ones. "

// votes says who can vote for whom.
func votes(logs []log) string {
	text := fmt.Sprintf("A server votes only for a candidate whose log is at least as up to date as its own, and a "+
		"leader needs %d of %d votes, including its own. With the initial logs:", len(logs)/2+1, len(logs))
	for i := range logs {
		var names []string
		for _, j := range voters(logs, i) {
			names = append(names, server(j))
		}
		if names == nil {
			names = []string{"no other server"}
		}
		text += fmt.Sprintf(" %s can get the vote of %s.", server(i), series(names))
	}
	return text
}

// condition returns the expression that is true in the states with these logs.
func condition(logs []log) string {
	var conjuncts []string
	for i, l := range logs {
		if l != anyLog {
			conjuncts = append(conjuncts, fmt.Sprintf("Terms(%s) = <<%s>>", server(i), terms(l, ", ")))
		}
	}
	return cmp.Or(strings.Join(conjuncts, ` /\ `), "TRUE")
}

// assignments describes the state in which all servers are followers in the highest term. The model also records who
// made an entry. No rule reads that, so it is taken to be the server with the most entries of the term.
func assignments(logs []log) string {
	highest, _ := extent(logs)
	var conjuncts []string
	for i, l := range logs {
		var entries []string
		for _, term := range []byte(l) {
			creator := slices.MaxFunc(logs, func(a, b log) int {
				return strings.LastIndexByte(a, term) - strings.LastIndexByte(b, term)
			})
			entries = append(entries, fmt.Sprintf("[term |-> %d, leader |-> %s]", term, server(slices.Index(logs, creator))))
		}
		conjuncts = append(conjuncts, fmt.Sprintf(`server[%s].currentTerm = %d /\ server[%[1]s].log = <<%[3]s>>`,
			server(i), highest, strings.Join(entries, ", ")))
	}
	return strings.Join(conjuncts, ` /\ `)
}
