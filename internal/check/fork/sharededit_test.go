package fork

import (
	"strings"
	"testing"
)

// Both forms call quorum, but each has its own rule. An edit of quorum does not repeat one of the main form's rule.
func TestSharedEditClosesNoGap(t *testing.T) {
	const source = `package main
func model()           { spec.Do("Vote", vote) }
func liveModel()       { spec.Do("Vote", liveVote) }
func vote() bool       { return quorum() > 1 }
func liveVote() bool   { return quorum() > 2 }
func quorum() int      { return 3 }
`
	main := shape{updates: map[string]string{"Vote": "main.vote"}}
	other := shape{updates: map[string]string{"Vote": "main.liveVote"}}
	before := must(newGraph(map[string]string{"model.go": source}))
	for name, test := range map[string]struct {
		edits []string // pairs of old and new text
		want  string
	}{
		"the rule":              {[]string{"> 1", "> 0"}, "liveVote"},
		"the helper":            {[]string{"return 3", "return 4"}, ""},
		"the rule and a helper": {[]string{"> 1", "> 0", "return 3", "return 4"}, "liveVote"},
		"both rules":            {[]string{"> 1", "> 0", "> 2", "> 0"}, ""},
	} {
		after := must(newGraph(map[string]string{"model.go": strings.NewReplacer(test.edits...).Replace(source)}))
		if got := places(gaps(before, after, main, main, other)); got != test.want {
			t.Errorf("%s: the places to edit are %q; want %q", name, got, test.want)
		}
	}
}

// The other form calls the edited function through a local variable, so it has the edit.
func TestCallInALocalClosureClosesAGap(t *testing.T) {
	const source = `package main
func model()     { spec.ForEach("Vote", voters, vote) }
func liveModel() {
	lifted := func() int { return voters() }
	spec.ForEach("Vote", lifted, liveVote)
}
func vote() bool     { return true }
func liveVote() bool { return vote() }
func voters() int    { return 3 }
`
	main := shape{updates: map[string]string{"Vote": "main.vote"}}
	other := shape{updates: map[string]string{"Vote": "main.liveVote"}}
	for call, want := range map[string]string{"return voters()": "", "return 2": "liveVote"} {
		text := strings.Replace(source, "return voters()", call, 1)
		before := must(newGraph(map[string]string{"model.go": text}))
		after := must(newGraph(map[string]string{"model.go": strings.Replace(text, "return 3", "return 4", 1)}))
		if got := places(gaps(before, after, main, main, other)); got != want {
			t.Errorf("%s: the places to edit are %q; want %q", call, got, want)
		}
	}
}
