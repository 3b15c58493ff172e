package play

// This file tells a step that is misspelled from one that is not enabled. An action whose arguments depend on the state
// has no list of them, so they are collected from the states nearby.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
)

const (
	sampledStates = 100 // whose steps show the arguments of an action
	mostListed    = 12  // arguments in an error
)

// quantity matches a number that is not a part of a name such as e1.
var quantity = rowtext.Pattern(`(^|[^\pL\d])\d+`)

// checkArguments rejects a step with an argument that its action was not seen to take in any state.
func (s *stage) checkArguments(at *position, pattern typedstep.Pattern) error {
	action := s.model.Actions[slices.Index(s.actions(), pattern.Action)]
	if action.Fixed || action.Receives != nil || action.Mailbox != nil || pattern.HasWildcard() {
		return nil
	}
	known := s.sampleArguments(at, pattern.Action)
	for k, typed := range argumentsOf(pattern.Text) {
		sameKind := func(other string) bool {
			return quantity().ReplaceAllString(other, "${1}0") == quantity().ReplaceAllString(typed, "${1}0")
		}
		if k >= len(known) || slices.ContainsFunc(known[k], sameKind) {
			continue
		}
		listed := slices.Sorted(slices.Values(known[k][:min(len(known[k]), mostListed)]))
		err := fmt.Errorf("unknown argument %q of %s at these constants; expected one of %s",
			typed, pattern.Action, strings.Join(listed, ", "))
		if rowtext.Mentions(typed, s.nodes()) && slices.Contains(s.nodes(), known[k][0]) {
			return &roomError{error: err, nodes: true}
		}
		if n, invalid := strconv.Atoi(typed[len(strings.TrimRight(typed, "0123456789")):]); invalid == nil {
			return &roomError{error: err, least: n}
		}
		return err
	}
	return nil
}

// sampleArguments lists the values of each argument of an action, in the states up to a position and near those.
func (s *stage) sampleArguments(at *position, action string) (known [][]string) {
	note := func(label string) {
		if !strings.HasPrefix(label, action+"(") {
			return
		}
		for k, argument := range argumentsOf(s.machine.WithoutChoice(label)) {
			if k == len(known) {
				known = append(known, nil)
			}
			if !slices.Contains(known[k], argument) {
				known[k] = append(known[k], argument)
			}
		}
	}
	var queue []*position
	for p := at; p != nil; p = p.before {
		queue = append(queue, p)
	}
	for seen := map[string]bool{}; len(queue) > 0 && len(seen) < sampledStates; queue = queue[1:] {
		if p := queue[0]; !seen[p.Key()] {
			seen[p.Key()] = true
			for _, q := range p.next() {
				note(q.Label())
				queue = append(queue, q)
			}
			for _, refused := range p.ahead.Refused {
				note(refused.Label)
			}
		}
	}
	return known
}

func argumentsOf(label string) (arguments []string) {
	_, list, _ := strings.Cut(strings.TrimSuffix(label, ")"), "(")
	for argument := range strings.SplitSeq(list, ",") {
		arguments = append(arguments, strings.TrimSpace(argument))
	}
	return arguments
}
