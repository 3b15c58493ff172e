package checktest

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/show/display"
)

// Follow fails the test unless a model can explain the log of a running system, such as package trace writes:
//
//	checktest.Follow(t, raft.Protocol, log)
//	checktest.Follow(t, catalog.Single(myModel), log)
//
// Package follow documents the contents of a log, and the assumptions about it. A test that fails shows the first line
// that the protocol does not allow.
func Follow(t testing.TB, model catalog.Entry, log string) {
	t.Helper()
	answer, err := follow.Explain(&model, strings.NewReader(log), nil, nil, "")
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	shown := display.Followed{Answer: answer, Name: "the log", Title: model.Name}
	if err := display.FollowedText(&text, shown); err != nil {
		t.Error(err)
	}
	if answer.Refusal != nil {
		t.Attr(violatedAttribute, "Conformance to "+model.Name)
	}
	if answer.Refusal != nil || answer.Undecided != "" {
		t.Fatalf("%s", text.String())
	}
	t.Logf("%s", text.String())
}
