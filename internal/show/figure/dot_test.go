package figure_test

import (
	"bytes"
	"html"
	"image/color"
	"image/png"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/show/draw"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// Graphviz keeps the positions, the painting order and the text of a figure.
func TestGraphvizDrawsDOT(t *testing.T) {
	const text = `x \in S /\ "a" \N <b> & &lt; → \`
	red, blue := figure.Color{R: 255, A: 255}, figure.Color{B: 255, A: 255}
	f := figure.Figure{Width: 200, Height: 100, Shapes: []figure.Shape{
		figure.Rect{W: 100, H: 50, Fill: red},
		figure.Circle{Center: figure.Point{X: 20, Y: 20}, R: 10, Fill: blue},
		figure.Line{From: figure.Point{X: 150}, To: figure.Point{X: 150, Y: 50}, Color: blue, Width: 6},
		figure.Text{X: 5, Y: 90, Size: 8, Color: blue, Text: text},
	}}
	var dot, svg, picture bytes.Buffer
	if err := f.DOT(&dot); err != nil {
		t.Fatal(err)
	}
	for format, out := range map[draw.Format]*bytes.Buffer{draw.SVG: &svg, draw.PNG: &picture} {
		if err := draw.Render(t.Context(), out, dot.Bytes(), format); err != nil {
			t.Fatal(err)
		}
	}
	if !strings.Contains(html.UnescapeString(svg.String()), ">"+text+"<") {
		t.Errorf("the text %q is not in\n%s", text, &svg)
	}
	img, err := png.Decode(&picture)
	if err != nil {
		t.Fatal(err)
	}
	const margin, zoom = 8, 2 // of package draw
	white := figure.Color{R: 255, G: 255, B: 255, A: 255}
	for at, want := range map[[2]int]figure.Color{{20, 20}: blue, {80, 40}: red, {152, 20}: blue, {80, 60}: white} {
		if got := color.RGBAModel.Convert(img.At((at[0]+margin)*zoom, (at[1]+margin)*zoom)); got != want {
			t.Errorf("at %v: %v, want %v", at, got, want)
		}
	}
}
