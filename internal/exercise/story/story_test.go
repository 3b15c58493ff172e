package story

import "testing"

func TestRenamer(t *testing.T) {
	rename := Renamer([]string{"A", "E", "s1", "log"}, []string{"s1", "s2", "s3", "s4"})
	for text, want := range map[string]string{
		`x[A] = s1 /\ x[e] = AE`:          `x[s1] = s3 /\ x[s2] = AE`,
		`\A a \in S : \E b \in S : a = A`: `\A a \in S : \E b \in S : a = s1`,
		`x[log].log`:                      `x[s4].log`,
	} {
		if got := rename(text); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
