package source

import (
	"strings"
	"testing"
)

func TestExcerpt(t *testing.T) {
	for _, c := range []struct{ text, part, want string }{
		{"a\r\nx\t≜ foo\r\nb", "foo", "    2 | x ≜ foo\n      |     ^^^\n"},
		{"ab\ncd", "b\ncd", "    1 | ab\n      |  ^\n"},
		{"a\x1b[2Jb", "b", "    1 | a\ufffd[2Jb\n      |      ^\n"},
		{"old\rmac", "mac", "    2 | mac\n      | ^^^\n"},
		{strings.Repeat("x", 500) + "y", "y",
			"    1 | ..." + strings.Repeat("x", 40) + "y\n      | " + strings.Repeat(" ", 43) + "^\n"},
	} {
		i := strings.Index(c.text, c.part)
		if got := Excerpt(Pos{&File{Text: c.text}, i, i + len(c.part)}); got != c.want {
			t.Errorf("%q: got\n%swant\n%s", c.text, got, c.want)
		}
	}
}

func TestSuggest(t *testing.T) {
	names := []string{"TypeOK", "Init", "Next", "x", "y", "Cardinality"}
	for name, want := range map[string]string{
		"TypeOk": "TypeOK", "Nxet": "Next", "init": "Init", "Cardnality": "Cardinality", "X": "x", "z": "", "Spec": "",
	} {
		if want != "" {
			want = "; did you mean " + want + "?"
		}
		if got := Suggest(name, names); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
