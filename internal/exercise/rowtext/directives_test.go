package rowtext

import (
	"fmt"
	"strings"
	"testing"
)

func TestDirectives(t *testing.T) {
	directed := toy
	directed.Directs = func(text string) bool { return strings.HasPrefix(text, "cut ") }
	for text, want := range map[string]string{
		"cut a | b":                              "1 cut a | b",
		"Title\n(a) **cut** a\u00a0| b // why":   "2 cut a | b",
		"f(x)\r\nCase 2: (b) cut a │ b # why":    "2 cut a | b",
		"## cut a | b\n# cut b | a\nf(x)":        "1 cut a | b",
		"P: cut a\nf(x)\na -> b: cut a\n- cut b": "4 cut b",
	} {
		if _, err := Read(strings.TrimPrefix(text, "P: cut a"), directed); err != nil {
			t.Errorf("%q: %v", text, err)
		}
		var got []string
		for _, l := range Directives(text, directed.Directs) {
			got = append(got, fmt.Sprint(l.Number, " ", l.Text))
		}
		if strings.Join(got, "; ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestExpand(t *testing.T) {
	for text, want := range map[string]string{
		"s1..s3 | s4..5": "s1 s2 s3 | s4 s5", "{S0, ..., S2}": "{S0 S1 S2}", "A…C": "A B C", "С1..С2": "С1 С2",
		"n9..n11": "n9 n10 n11", "s3..s1": "s3..s1", "s1..r3": "s1..r3", "wait... now": "wait... now", "3.1": "3.1",
	} {
		if got := Expand(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestProseThatNamesANodeIsQuoted(t *testing.T) {
	for prose, quoted := range map[string]bool{
		"The loss of S1": true, "## Without s4": true, "Can s1 win?": true, "When Server 2 is away": true,
		"Partition B": true, "Plan b": false, "# about s1": false, "Exercise 1": false, "Who wins?": false,
	} {
		s, err := Read(prose+"\nf(x)", toy)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Ignored("s1", "B", "Server 2"); (got != "") != quoted {
			t.Errorf("%q: got %q", prose, got)
		}
	}
}

func TestArrowInAnotherAlphabetIsNoAxis(t *testing.T) {
	if s, err := Read("С1 -> С2 С3", toy); err != nil || len(s.Of(Arrow)) != 1 {
		t.Errorf("got %+v, %v", s, err)
	}
}
