package report

import (
	"bytes"
	"runtime"
	"testing"
)

// The reports of lab quote what the command has printed.
func TestPrintedTextLacksTheHomeDirectory(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the paths are those of Unix")
	}
	for _, test := range [][3]string{
		{"/home/al", "at /home/al/a.go:7 and '/home/al'", "at ~/a.go:7 and '~'"},
		{"/root/", "/root/a /var/root/a /rooted ./root/a", "~/a /var/root/a /rooted ./root/a"},
		{"/", "a / b /c", "a / b /c"},
	} {
		t.Setenv("HOME", test[0])
		got := new(document).printed(func(b *bytes.Buffer) error { _, err := b.WriteString(test[1]); return err })
		if got != test[2] {
			t.Errorf("home %s: got %q, want %q", test[0], got, test[2])
		}
	}
}
