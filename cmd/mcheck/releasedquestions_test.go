package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/mcheck/mcheck/internal/dev/released"
)

// questionStarts are the kinds of start in each release's questions.txtar, which has evidence named START-GOAL.
var questionStarts = []string{"initial", "given", "steps", "restricted", "story", "logs"}

// questionGoals has the verdict of each kind of goal. Without a goal, it depends on the start.
var questionGoals = map[string]string{
	"none": "", "reached": "SHOWN", "unreached": "UNREACHABLE", "step": "SHOWN", "witness": "SHOWN",
	"invariant": "HOLDS", "violated": "VIOLATED (the given invariant)",
}

// correctedStarts lists the starts from which a release answered some goal by a method that was corrected later.
var correctedStarts = map[string][]string{"88116df6": questionStarts, "4e825de2": {"given", "restricted"}}

// releasedQuestions returns the evidence in a release's questions.txtar, by its name.
func releasedQuestions(t *testing.T, release string) map[string][]byte {
	evidence := map[string][]byte{}
	for _, f := range txtar.Parse(released.Read(t, release+"/questions.txtar")).Files {
		evidence[f.Name] = f.Data
	}
	return evidence
}

func expectQuestions(b *batch) {
	const first = "88116df6" // that had questions
	for _, release := range released.Since(first) {
		evidence := releasedQuestions(b.t, release)
		for _, start := range questionStarts {
			for goal, verdict := range questionGoals {
				name := start + "-" + goal
				refused := name == "story-witness" || name == "logs-witness" || start == "story" && release == first
				if refused {
					continue
				}
				corrected := slices.Contains(correctedStarts[release], start)
				b.expectOf(release+"/questions/"+name, withEvidence(evidence[name]), wantAnswer(verdict, corrected))
			}
		}
	}
}

func wantAnswer(verdict string, corrected bool) expectation {
	return func(t *testing.T, status int, out string) {
		last := "\nVERIFIED\n"
		if corrected && strings.Contains(out, "ask again") {
			last = "\nVERIFIED IN PART"
		}
		if status != 0 || !strings.Contains(out, verdict+" confirmed") || !strings.Contains(out, last) {
			t.Errorf("status %d; want 0, %s confirmed and %q\n%s", status, verdict, last, out)
		}
	}
}

// A model may change in ways that leave an answer as it was.
func expectQuestionsOfChangedModel(b *batch) {
	evidence := releasedQuestions(b.t, "b825f81d")
	hash := regexp.MustCompile(`("sources": ?"(?:sha256:)?)[0-9a-f]{8}`)
	for _, name := range []string{"given-invariant", "story-invariant"} {
		changed := withEvidence(hash.ReplaceAll(evidence[name], []byte("${1}00000000")))
		b.expectOf("b825f81d/changed-model/"+name, changed, func(t *testing.T, status int, out string) {
			if status != 0 || !strings.Contains(out, "hash differs") || !strings.Contains(out, "HOLDS confirmed") {
				t.Errorf("status %d\n%s", status, out)
			}
		})
	}
}

// A proved claim names the lemmas that it follows from, so today's module must still have them, and strong enough.
func expectProvedClaims(b *batch) {
	for _, name := range []string{"proved-claim", "proved-step", "proved-recovery"} {
		for _, report := range reportsNamed(b.t, name) {
			b.expect("proved-claims", report, func(t *testing.T, status int, out string) {
				skipWithoutZ3(t)
				if status != 0 || !strings.Contains(out, "proved again") || !strings.Contains(out, "\nVERIFIED\n") {
					t.Errorf("status %d\n%s", status, out)
				}
			})
		}
	}
}

// A proof ended these searches of twopc. Release 21337234 stored the size of the first only in a note.
func expectLongSearches(b *batch) {
	for name, want := range map[string]struct {
		status       int
		claim, final string
	}{
		"21337234/long-holds":     {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"21337234/long-invariant": {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"21337234/long-no":        {0, "UNREACHABLE for twopc --rms 14 ", "UNREACHABLE confirmed by the proof"},
		"6eec7609/long-holds":     {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"6eec7609/long-invariant": {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"6eec7609/long-no":        {0, "UNREACHABLE for twopc --rms 14 ", "UNREACHABLE confirmed by the proof"},
		"aa94685f/long-holds":     {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"aa94685f/long-invariant": {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"aa94685f/long-no":        {0, "UNREACHABLE for twopc --rms 14 ", "UNREACHABLE confirmed by the proof"},
		"4d877989/long-holds":     {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"4d877989/long-invariant": {0, "HOLDS for twopc --rms 14 ", "HOLDS confirmed by the proof"},
		"4d877989/long-no":        {0, "UNREACHABLE for twopc --rms 14 ", "UNREACHABLE confirmed by the proof"},
		// Termination was selected too, and is violated.
		"21337234/long-dropped": {3, "HOLDS for twopc --rms 8 ", "ask again"},
	} {
		b.expect("long-searches", name, func(t *testing.T, status int, out string) {
			skipWithoutZ3(t)
			claims := strings.Contains(out, "claims "+want.claim)
			if status != want.status || !claims || !strings.Contains(out, want.final) {
				t.Errorf("status %d; want %+v\n%s", status, want, out)
			}
		})
	}
}
