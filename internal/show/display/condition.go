package display

// This file finds the condition under which an edited step differs from the original's. The code is opaque, so it
// looks for a fact that tells the states in which the two differ from those in which they agree.

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// fact says that a part of a state has a value, or that some entry of that part has it.
type fact struct {
	path, field, value string // field is the last name in the path
	ofEntry            bool
}

func (f fact) words(holds bool) string {
	subject := Change{Path: f.path}.subject()
	switch {
	case f.ofEntry && holds:
		return "some entry of " + subject + " is " + f.value
	case f.ofEntry:
		return "no entry of " + subject + " is " + f.value
	case holds:
		return subject + " is " + f.value
	}
	return subject + " is not " + f.value
}

// addFacts adds what is true of a part of a state.
func addFacts(all map[fact]bool, path, field string, v machine.Value) {
	entry := func(key string, part machine.Value) {
		if part.Kind == machine.AtomValue {
			all[fact{path, field, nested(part), true}] = true
		}
		addFacts(all, path+"["+key+"]", field, part)
	}
	switch {
	case v.Messages:
	case v.Kind == machine.RecordValue:
		for _, f := range v.Fields {
			addFacts(all, strings.TrimPrefix(path+"."+f.Name, "."), f.Name, f.Value)
		}
	case v.Kind == machine.FunctionValue:
		for _, f := range v.Fields {
			entry(f.Name, f.Value)
		}
	case v.Kind == machine.SequenceValue:
		for k, part := range v.Elems {
			entry(fmt.Sprint(k+1), part)
		}
	default:
		all[fact{path, field, nested(v), false}] = true
	}
}

// countFacts returns, for each fact, the number of states of which it is true.
func countFacts(states []machine.Value) map[fact]int {
	counts := map[fact]int{}
	for _, state := range states {
		all := map[fact]bool{}
		addFacts(all, "", "", state)
		for f := range all {
			counts[f]++
		}
	}
	return counts
}

// condition words a fact that holds wherever a step differs, and its opposite, which holds wherever it does not. Many
// facts are so only by chance, so the changed code must mention the variable. Both are empty if there is no such fact.
func condition(around variant.Circumstances, code string) (differs, agrees string) {
	if len(around.Alike) == 0 || len(around.Unlike) == 0 {
		return "", ""
	}
	alike := countFacts(Convert(around.Alike, func(o variant.Occasion) machine.Value { return o.State }))
	unlike := countFacts(around.Unlike)
	mentions := func(word string) bool { return strings.Contains(strings.ToLower(code), strings.ToLower(word)) }
	best := 0
	consider := func(f fact, whereDiffers bool) {
		score, text := 1, f.words(whereDiffers)
		if mentions(f.value) {
			score++
		}
		isPlainer := len(text) < len(differs) || len(text) == len(differs) && text < differs
		if mentions(f.field) && (score > best || score == best && isPlainer) {
			best, differs, agrees = score, text, f.words(!whereDiffers)
		}
	}
	for f, n := range unlike {
		if n == len(around.Unlike) && alike[f] == 0 {
			consider(f, true)
		}
	}
	for f, n := range alike {
		if n == len(around.Alike) && unlike[f] == 0 {
			consider(f, false)
		}
	}
	return differs, agrees
}

// addedTest matches an added line with the condition of an if statement.
var addedTest = regexp.MustCompile(`(?m)^\+.*\bif (.+) \{$`)

// prerequisite says in a sentence what the changed code requires, for a step that no single fact explains. It prefers a
// fact of all states in which the step differs, and otherwise quotes the only added test. It may return "".
func prerequisite(around variant.Circumstances, code string) string {
	alike := countFacts(Convert(around.Alike, func(o variant.Occasion) machine.Value { return o.State }))
	var facts []string
	for f, n := range countFacts(around.Unlike) {
		isUsual := len(around.Alike) > 0 && alike[f] == len(around.Alike)
		tested := regexp.MustCompile(`(?im)^\+.*` + regexp.QuoteMeta(f.field) + `.*== *` + regexp.QuoteMeta(f.value) + `\b`)
		if n == len(around.Unlike) && !isUsual && tested.MatchString(code) {
			facts = append(facts, f.words(true))
		}
	}
	if facts != nil {
		return " That happens only when " + slices.Max(facts) + "."
	}
	if tests := addedTest.FindAllStringSubmatch(code, -1); len(tests) == 1 {
		return " Whether that happens depends on the new test “" + tests[0][1] + "”."
	}
	return ""
}
