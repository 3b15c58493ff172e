package fork

import "testing"

func TestOnlyAProgramThatReadsNothingIsClosed(t *testing.T) {
	for _, test := range []struct {
		name, text string
		want       bool
	}{
		{"a.go", `package main; import ("slices"; "github.com/mcheck/mcheck/spec")`, true},
		{"a_test.go", `package main; import "os"`, true},
		{"a.go", `package main; import slices "os"`, false},
		{"a.go", `package main; import "math/rand"`, false},
		{"a.go", `package main; import "mine/settings"`, false},
		{"a.go", `package main; import "fmt"; func init() { fmt.Scanln(&quorum) }`, false},
		{"a.go", `package mine`, false},
		{"tla/M.tla", `Quorum == IOEnv.QUORUM`, false},
	} {
		if got := closed(map[string]string{"main.go": "package main", test.name: test.text}); got != test.want {
			t.Errorf("%s with %s: got %t", test.name, test.text, got)
		}
	}
}
