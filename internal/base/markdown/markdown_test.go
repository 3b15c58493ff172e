package markdown

import "testing"

func TestWithoutComments(t *testing.T) {
	const arrows = "A lost message is s1 <!-- s2.\n\nThe leader wins.\n\nThen s2 --> s3.\n"
	const code = "`<!-- a -->`\n```\n<!-- b -->\n```\n~~~\n<!-- c -->\n~~~\n\n    <!-- d -->\n"
	for written, want := range map[string]string{
		arrows:                             arrows,
		code:                               code,
		"a<!-- `x`\r\ny --> b\r<!-- -->c":  "a b\nc",
		"<!-- one\n\ntwo --> kept\n\nmore": " kept\n\nmore",
		"- item <!-- x -->\n> <!-- y -->":  "- item \n> ",
		"<!-- never closed\n\ntext":        "<!-- never closed\n\ntext",
	} {
		if got := WithoutComments(written); got != want {
			t.Errorf("%q: got %q; want %q", written, got, want)
		}
	}
}
