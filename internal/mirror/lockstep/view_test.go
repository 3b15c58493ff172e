package lockstep_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/models"
)

func TestSharedViewsAreThoseOfTheModel(t *testing.T) {
	var sharing []string
	for _, e := range models.All() {
		c, err := e.Constants(nil, "")
		if err != nil {
			t.Fatal(err)
		}
		model, err := e.New(c)
		if err != nil {
			t.Fatal(err)
		}
		if !lockstep.ViewsOnce(model.Untyped()) {
			continue
		}
		sharing = append(sharing, e.Name)
		got, want, err := lockstep.BothViews(model.Untyped())
		if err != nil || len(want) == 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the views of %d states differ: %v", e.Name, len(want), err)
		}
	}
	if !slices.Contains(sharing, "raft") {
		t.Errorf("only %v share views", sharing)
	}
}
