package render_test

import (
	"bytes"
	"html"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/draw"
)

// TestLabelsAreLiteral checks that Graphviz draws text as it is, though it looks like an escape or markup.
func TestLabelsAreLiteral(t *testing.T) {
	const text = `a\N\G\n\\"<B>&lt;&#65;\`
	v := &explorer.Behaviour{Kind: explorer.Safety, Property: "P", Trace: []explorer.Step{{}, {Action: text, Label: text}}}
	run := display.Run{Result: &explorer.Result{Model: "m"}}
	var dot, svg bytes.Buffer
	if err := display.TraceDOT(&dot, run, v); err != nil {
		t.Fatal(err)
	}
	if err := draw.Render(t.Context(), &svg, dot.Bytes(), "svg"); err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(html.UnescapeString(svg.String()), text); n != 1 {
		t.Errorf("%s is drawn %d times, expected 1:\n%s", text, n, &svg)
	}
}
