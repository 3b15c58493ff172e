package proof

import (
	"regexp"
	"strconv"
	"strings"
)

// Write-ups store the generated text of each outcome. Earlier releases generated other phrases, and counted the
// states of a trace where this one counts steps.
var (
	oldWitness        = regexp.MustCompile(`, in state (\d+) of a (shortest )?behaviour`)
	oldCounterexample = regexp.MustCompile(` has (\d+) states and ends with `)
	oldPhrases        = strings.NewReplacer(
		" states, and goes on for ever", " states and then repeats forever",
		" is an abstract step or changes nothing there", " is an abstract step or a stuttering step",
	)
)

// upgrade converts stored text to the current wording, so that a write-up is stale only if a result has changed.
func upgrade(stored string) string {
	stored = replaceTraceLength(oldWitness, stored, func(length string, m []string) string {
		return " by a " + m[2] + "trace of " + length
	})
	stored = replaceTraceLength(oldCounterexample, stored, func(length string, _ []string) string {
		return " has " + length + " and ends with "
	})
	return oldPhrases.Replace(stored)
}

// replaceTraceLength replaces the matches of a pattern whose first group is a number of states.
func replaceTraceLength(pattern *regexp.Regexp, text string, with func(length string, match []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(phrase string) string {
		match := pattern.FindStringSubmatch(phrase)
		states, err := strconv.Atoi(match[1])
		if err != nil {
			return phrase
		}
		return with(steps(states), match)
	})
}

// steps returns the length of a trace with the given number of states.
func steps(states int) string {
	if states == 2 {
		return "1 step"
	}
	return strconv.Itoa(states-1) + " steps"
}
