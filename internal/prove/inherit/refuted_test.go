package inherit

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

// The plain check searches more states than the assessment does, so only its result may show that a copy stalls.
func TestStallOfPlainCheckStands(t *testing.T) {
	never := motion.Copy(motion.Edit{Passes: func(*motion.State, int8) bool { return false }})
	stalled, err := search.Run(t.Context(), never, variant.Defaults(never), search.Request{})
	if err != nil || stalled.Violation() == nil || stalled.Violation().Kind != explorer.Unreachable {
		t.Fatalf("got %+v, %v; want an unreachable witness", stalled, err)
	}
	// The assessment's own searches find nothing wrong with this edit.
	harmless := motion.Edit{Passes: motion.Acclaims}
	if a := assess(t, harmless, true, Evidence{Decided: stalled}); a.Blocks == nil {
		t.Errorf("the conclusion ignores the plain check: %s", a.Conclusion())
	}
	stalled.Shared = []string{stalled.Violation().Property}
	if a := assess(t, harmless, true, Evidence{Decided: stalled}); a.Blocks != nil {
		t.Errorf("the edit is blamed for what its original does too: %s", a.Conclusion())
	}
}
