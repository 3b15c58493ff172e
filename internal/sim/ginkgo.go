package sim

import (
	"regexp"
	"strings"
)

var (
	colour       = regexp.MustCompile("\x1b\\[[0-9;]*m")
	ginkgoPlace  = regexp.MustCompile(`\n +In \[.+\] at: (.+\.go:\d+) `)
	ginkgoReport = regexp.MustCompile(`(?s)^.*\n +\[(?:FAILED|PANICKED|TIMEDOUT)\] (.*)`)
)

// describeSpec gives a problem the message and place of the spec that has failed, and reports whether there is one.
func (t *Target) describeSpec(problem *Problem, r *Run) bool {
	text, file := ginkgoFailure(string(r.stdout))
	if text == "" {
		return false
	}
	problem.Message = text
	if place, shown := t.place(file); shown {
		problem.Place = place
	}
	return true
}

// ginkgoFailure returns the first failure that Ginkgo has printed, which it does not pass to package testing.
func ginkgoFailure(output string) (text, place string) {
	output = colour.ReplaceAllString(output, "")
	end := ginkgoPlace.FindStringSubmatchIndex(output)
	if end == nil {
		return "", ""
	}
	report := ginkgoReport.FindStringSubmatch(output[:end[0]])
	if report == nil {
		return "", ""
	}
	return strings.Join(strings.Fields(report[1]), " "), output[end[2]:end[3]]
}
