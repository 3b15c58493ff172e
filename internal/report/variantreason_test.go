package report

import "testing"

func TestOnlyProseIsQuotedAsAWitness(t *testing.T) {
	for message, want := range map[string]bool{
		"s1 counts the vote of s2":                  true,
		`"[1, 0]" merged with itself is "[2, 0]"`:   true,
		"1:x1@0 has prepared":                       false,
		`"a" is at log[s1], and "b" is at the rest`: false,
	} {
		if got := isProse(message); got != want {
			t.Errorf("isProse(%s) = %v; want %v", message, got, want)
		}
	}
}
