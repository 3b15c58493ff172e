package safe

import (
	"os/exec"
	"runtime"
	"testing"
)

func TestEscapes(t *testing.T) {
	for _, c := range []struct{ in, line, text string }{
		{"é → x", "é → x", "é → x"},
		{"a\x1b[2J", `a\x1b[2J`, `a\x1b[2J`},
		{"a\n\tb\r", `a\n\tb\r`, "a\n\tb" + `\r`},
		{"\u009b\u202e\xff", `\u009b\u202e\xff`, `\u009b\u202e\xff`},
	} {
		if line, text := Line(c.in), Text(c.in); line != c.line || text != c.text {
			t.Errorf("%q: Line = %q, Text = %q; want %q, %q", c.in, line, text, c.line, c.text)
		}
	}
}

func TestShellReadsWordBack(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil || runtime.GOOS == "windows" {
		t.Skip("needs bash")
	}
	for _, word := range []string{"plain", "", "my ck;x", "it's", "$(echo x)", "~", "a\nb\x1b[0m'\\"} {
		quoted := ShellWord(word)
		out, err := exec.CommandContext(t.Context(), bash, "-c", "printf '[%s]' "+quoted).Output()
		if err != nil || string(out) != "["+word+"]" || Line(quoted) != quoted {
			t.Errorf("%q is quoted as %q, which bash reads as %q (error %v)", word, quoted, out, err)
		}
	}
}
