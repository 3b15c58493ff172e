package fork

import (
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/models/tcommit"
)

func TestOutdatedSentencesAreNotUsed(t *testing.T) {
	for difference, want := range map[string]string{"": "r1 commits", "// of an earlier release\n": ""} {
		c, err := New(&tcommit.Protocol, "mine", nil)
		if err != nil {
			t.Fatal(err)
		}
		c.Files = c.Sources()
		c.Files["sentences.go"] += difference
		if err := c.seal(); err != nil {
			t.Fatal(err)
		}
		files := fstest.MapFS{}
		for name, text := range c.Files {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
		e := catalog.Entry{Name: "mine", New: tcommit.Protocol.New, Original: &tcommit.Protocol, Sources: files}
		describe := WithCurrentWords(e, func(step variant.Changed) string { return step.Own })
		if got := describe(variant.Changed{Own: "r1 commits"}); got != want {
			t.Errorf("with %q: got %q, want %q", difference, got, want)
		}
	}
}
