package terminal

import "testing"

// A Chinese or Japanese character fills two cells, and a combining accent none.
func TestWidthCountsCells(t *testing.T) {
	if got := pad("日本e\u0301", 7); got != "日本e\u0301  " {
		t.Errorf("padded to %q", got)
	}
	if got := text("日本語の文").cut(8); len(got) != 1 || got[0].text != "日本..." {
		t.Errorf("cut to %+v", got)
	}
}
