package pluscal

import (
	"errors"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
)

// TestEditedAlgorithms deletes, inserts and replaces words of algorithms. Each result is translated or rejected,
// without a panic, and a file that has its own translation is never out of date.
func TestEditedAlgorithms(t *testing.T) {
	words, random := regexp.MustCompile(`\w+\s*|:=\s*|\S\s*`), rand.New(rand.NewPCG(1, 2))
	translated, rejected := 0, 0
	for _, name := range []string{"Steps", "Loop", "Added", "Calls", "Fair"} {
		text := module(t, name)
		from, to := beginning.FindStringIndex(text)[1], markers.FindStringIndex(text)[0]
		original := words.FindAllString(text[from:to], -1)
		for range 60 {
			edited := slices.Clone(original)
			for range 1 + random.IntN(2) {
				at, word := random.IntN(len(edited)), original[random.IntN(len(original))]
				edited[at] = []string{"", word, word + " " + edited[at]}[random.IntN(3)]
			}
			head := text[:from] + " " + strings.Join(edited, "")
			for _, tail := range []string{text[to:], "\n====\n"} {
				m, err := new(Reader).Parse(&source.File{Text: head + tail})
				if located, ok := errors.AsType[*source.Error](err); err != nil && (!ok || source.Excerpt(located.Pos) == "") {
					t.Errorf("%v has no position in\n%s", err, head)
				} else if err == nil && m.End != len(strings.TrimSpace(head+tail)) {
					t.Errorf("the module ends at %d in\n%s", m.End, head+tail)
				}
			}
			ours, err := withLabels(head + "\n====\n")
			if err != nil {
				rejected++
				continue
			}
			translated++
			file := head + "\n\\* BEGIN TRANSLATION\n" + ours + "\\* END TRANSLATION\n====\n"
			if status := Check(file); status != Current && outlineOf(ours).definitions != nil {
				t.Errorf("status %d for\n%s", status, file)
			}
		}
	}
	if translated < 20 || rejected < 20 {
		t.Errorf("%d translated and %d rejected; expected at least 20 of each", translated, rejected)
	}
}
