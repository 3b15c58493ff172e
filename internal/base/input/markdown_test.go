package input

import "testing"

func TestFrontMatter(t *testing.T) {
	for _, c := range []struct{ settings, rest string }{
		{"---\ntitle: A\ntags:\n- b\n\n---\n", "Claim: c\n---\n"},
		{"+++\r\ntitle = 'A'\r\n+++\r\n", "Text"},
		{"---\ndate_created: 2024-01-22\n---\n", "Text"},
		{"+++\ntitle = 'A'\n[extra]\nmathjax = true\n+++\n", "Text"},
		{"", "---\nClaim: majorities meet\n---\n"},
		{"", "---\nTitle: A\nTwo majorities meet.\n---\n"},
		{"", "Text\n\n---\ntitle: A\n---\n"},
	} {
		if got := FrontMatter(c.settings + c.rest); got != c.settings {
			t.Errorf("%q: got %q; want %q", c.settings+c.rest, got, c.settings)
		}
	}
}
