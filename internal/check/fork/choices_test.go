package fork

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/models/crdt"
)

// The new type comes first, so each old one has the next number.
func TestAddedChoice(t *testing.T) {
	written := catalog.Entry{
		Name: "mine", Original: &crdt.Protocol, New: crdt.Protocol.New, Params: slices.Clone(crdt.Protocol.Params),
	}
	p := &written.Params[0]
	p.Choices = append([]string{"new"}, p.Choices...)
	p.Default++
	e, err := Adopt(written, nil)
	if err != nil {
		t.Fatal(err)
	}
	usual := variant.Defaults(&e)
	if stored := p.Choices[e.Params[0].Default]; usual.Int("type") != 0 || stored != "or-set" {
		t.Errorf("the default is %v, and %s in stored files; want the new type, and or-set", usual, stored)
	}
	if _, err := original.Constants(&e, usual); err == nil {
		t.Error("the original has the new type")
	}
	if shared, err := original.Constants(&e, usual.With("type", 3)); err != nil || shared.Int("type") != 2 {
		t.Errorf("type 3 of the copy is %v, %v; want 2", shared, err)
	}
	if got := scopesInCopy(&e, []catalog.Scope{{Values: map[string]int{"type": 2}}}); got[0].Values["type"] != 3 {
		t.Errorf("an instance of type 2 becomes %v; want 3", got[0].Values)
	}
	theirs := variant.OfBugs(e.Original, usual)
	for k, x := range variant.OfBugs(&e, usual) {
		if got, want := x.Constants.Int("type"), theirs[k].Constants.Int("type")+1; got != want {
			t.Errorf("bug %s has type %d, want %d", x.Bug, got, want)
		}
	}
}
