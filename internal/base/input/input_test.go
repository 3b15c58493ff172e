package input_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/mcheck/mcheck/internal/base/input"
)

// The limits are exact, wherever the reads of the source end.
func TestLimits(t *testing.T) {
	for text, want := range map[string]string{
		"1234\n1234":      "<nil>",
		"\n\n12345":       "line 3 exceeds the size limit of 4 B",
		"12345\n1":        "line 1 exceeds the size limit of 4 B",
		"1234\n1234\n":    "<nil>",
		"1234\n1234\n123": "file exceeds the size limit of 10 B",
	} {
		for _, r := range []io.Reader{strings.NewReader(text), iotest.OneByteReader(strings.NewReader(text))} {
			got, err := input.Limits{File: 10, Line: 4}.ReadAll(t.Context(), r)
			if fmt.Sprint(err) != want || err == nil && got != text || err != nil && !input.IsLimit(err) {
				t.Errorf("ReadAll(%q) = %q, %v; expected the error %s", text, got, err, want)
			}
		}
	}
}

func TestCheckDepth(t *testing.T) {
	for text, tooDeep := range map[string]bool{
		`[[1], [2]]`: false, `[{"a": [1]}]`: true, `["[[[", "\"[[["]`: false, `["\\", [[`: true, `[] [[[`: false,
	} {
		if err := input.CheckDepth(text, 2); (err != nil) != tooDeep {
			t.Errorf("CheckDepth(%s, 2) = %v", text, err)
		}
	}
}

func TestExcerpt(t *testing.T) {
	for text, want := range map[string]string{
		"a\x1b\nb": `a\x1b\nb`, "0123456789": "012...789", "äöüäöü": "ä...ü",
	} {
		if got := input.Excerpt(text, 6); got != want {
			t.Errorf("Excerpt(%q, 6) = %q; expected %q", text, got, want)
		}
	}
}

// Files are read as programs on Windows write them, too. Other text stays as it is.
func TestUTF8(t *testing.T) {
	for text, want := range map[string]string{
		"\xff\xfe{\x00}\x00\r\x00\n\x00": "{}\r\n", "\xef\xbb\xbf{}": "{}", "{}\xff": "{}\xff", "": "",
	} {
		if got, err := io.ReadAll(input.UTF8(strings.NewReader(text))); string(got) != want || err != nil {
			t.Errorf("%q is read as %q, %v, want %q", text, got, err, want)
		}
	}
}
