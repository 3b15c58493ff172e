package figure

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/picture"
)

func TestANodeKeepsItsRow(t *testing.T) {
	panels := []picture.State{
		{Rows: []picture.Row{{Name: "alice"}, {Name: ""}}},
		{Rows: []picture.Row{{Name: "bob", Role: "holding"}, {Name: "alice"}, {Name: ""}}},
	}
	alignRows(panels, []string{"bob", "alice", "idle"})
	got := ""
	for _, p := range panels {
		for _, row := range p.Rows {
			got += fmt.Sprintf("%s(%s) ", row.Name, row.Role)
		}
	}
	if want := "alice() bob() () alice() bob(holding) () "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
