package page_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/page"
)

// TestFragment checks that a link has a version, and that no constant can be mistaken for one of its keys.
func TestFragment(t *testing.T) {
	r := explore.Request{Model: "m", Constants: map[string]string{"v": "2", "step": "3", "n": "a&b"}, Path: "0.1"}
	if got, want := page.Fragment(r), "model=m&n=a%26b&--step=3&v=2&path=0.1&-v=1"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
