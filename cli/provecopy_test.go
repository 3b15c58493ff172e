package cli_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

// The author's own proof is checked with three members, where half of them are a majority. With four they are not.
func TestOwnProofDoesNotHoldForRefutedEdit(t *testing.T) {
	for name, test := range map[string]struct {
		passes func(*motion.State, int8) bool
		status int
		says   string
	}{
		"unsafe":   {motion.Half, 12, "The variant is not safe"},
		"harmless": {motion.Acclaims, 15, "HOLD: all 2 checks"}, // the text has no stored results, so it is stale
	} {
		e := motion.Copy(motion.Edit{Passes: test.passes})
		variant.Of(e).InheritsProof = false
		var out strings.Builder
		status := cli.Run(t.Context(), []string{"mine", "prove", "--quiet"}, nil, &out, &out, *e)
		if status != test.status || !strings.Contains(out.String(), test.says) {
			t.Errorf("%s: status %d; want %d and %q in\n%s", name, status, test.status, test.says, &out)
		}
	}
}
