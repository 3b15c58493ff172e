package display_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
)

func TestSentencesInText(t *testing.T) {
	long := "Handle(" + strings.Repeat("x", 75) + ")"
	run := display.Run{Bug: "careless", Why: "Majorities intersect.", Result: &explorer.Result{
		Model: "m", Verdict: explorer.Violated,
		Violations: []*explorer.Behaviour{{Kind: explorer.Safety, Property: "Safe", Trace: []explorer.Step{
			{Label: "Init"},
			{Action: "Plain", Label: "Plain(a)", Args: []string{"a"}},
			{Action: "Ask", Label: "Ask(a)", Args: []string{"a"}, Sentence: "a asks"},
			{Action: "Handle", Label: long, Args: []string{"x"}, Sentence: "b answers the question"},
		}}},
	}}
	var short, full, blind strings.Builder
	if err := display.Text(&short, run); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"  1  Plain(a)\n", "  2  a asks  [Ask(a)]\n", "  3  b answers the question  [Handle(...)]\n",
		"3, b answers the question\n", run.Why,
	} {
		if !strings.Contains(short.String(), want) {
			t.Errorf("%q is missing from\n%s", want, &short)
		}
	}
	if err := display.FullText(&full, run); err != nil || !strings.Contains(full.String(), "["+long+"]") {
		t.Errorf("got %v, want the whole label in\n%s", err, &full)
	}
	run.Bug = ""
	if err := display.Text(&blind, run); err != nil || strings.Contains(blind.String(), run.Why) {
		t.Errorf("got %v, want no explanation of a hidden bug in\n%s", err, &blind)
	}
}
