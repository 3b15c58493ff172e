package report

import (
	"slices"
	"testing"
)

func TestSplitConfiguration(t *testing.T) {
	const own = "\\* mine\nINVARIANT _Mine"
	for added, want := range map[string][]string{
		"": nil,

		"\\*! _Goal1 == n = 3\n_POSSIBLE _Goal1": {"--reach n = 3"},
		"\\*! _Invariant1 == n < 2\nINVARIANT _Invariant1\n\\*! _Property1 == <>p\nPROPERTY _Property1\n": {
			"--invariant n < 2", "--temporal <>p",
		},
		"\\*! _Constant1 == 1..3\nCONSTANT S <- _Constant1\nCONSTANT S <- [M] _Constant1": {"--const S=1..3"},

		"\\*! _Goal1 ==\n\\*!  /\\ p\n\\*!  /\\ q\n_POSSIBLE _Goal1": {"--reach \n /\\ p\n /\\ q"},
	} {
		statements, flags := splitConfiguration(own + "\n" + added)
		if statements != own || !slices.Equal(flags, want) {
			t.Errorf("%q: got %q and %q, want %q and %q", added, statements, flags, own, want)
		}
	}
}
