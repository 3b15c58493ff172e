package figure

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/text"
)

// DOT writes the figure for Graphviz, with every position fixed. Each line of text is a node. The other shapes form
// the graph's background, because nodes and edges cannot be painted in a given order.
func (f Figure) DOT(w io.Writer) error {
	var background, nodes strings.Builder
	for k, shape := range f.Shapes {
		t, isText := shape.(Text)
		if !isText {
			background.WriteString(f.xdot(shape) + "\n")
			continue
		}
		// The fonts that stand in for Courier are no wider, so the text can be made to fit its place.
		// It is never bold, because the embedded Graphviz cannot measure Courier-Bold.
		box := t.Bounds()
		size := min(0.85*t.Size, box.W/(courierWidth*float64(max(1, utf8.RuneCountInString(t.Text)))))
		fmt.Fprintf(&nodes, `  t%d [pos="%s,%s", width=%.4f, fontsize=%s, fontcolor=%q, label="%s\l"];`+"\n",
			k, number(box.X+box.W/2), number(f.Height-box.Y-box.H/2), box.W/pointsPerInch, number(size),
			hex(t.Color), text.EscapeDOTString(safe.Line(t.Text)))
	}
	var b bytes.Buffer
	fmt.Fprintf(&b, "digraph figure {\n  graph [layout=nop2, notranslate=true, bb=\"0,0,%s,%s\", dpi=144];\n",
		number(f.Width), number(f.Height))
	b.WriteString("  node [shape=plaintext, fixedsize=shape, margin=0, height=0.1, fontname=Courier];\n")
	fmt.Fprintf(&b, "%s  _background=\"\n%s\";\n}\n", &nodes, &background)
	_, err := b.WriteTo(w)
	return err
}

const (
	pointsPerInch = 72
	courierWidth  = 0.6 // of each character, in ems
)

// xdot returns the operations that draw a shape; see https://graphviz.org/docs/outputs/canon/#xdot.
func (f Figure) xdot(shape Shape) string {
	switch s := shape.(type) {
	case Line:
		return pen(Color{}, s.Color, s.Width, s.Dashed) + "L " + f.points(s.From, s.To)
	case Polygon:
		return pen(s.Fill, Color{}, 0, false) + "P " + f.points(s.Points...)
	case Rect:
		corners := []Point{{s.X, s.Y}, {s.X + s.W, s.Y}, {s.X + s.W, s.Y + s.H}, {s.X, s.Y + s.H}}
		return pen(s.Fill, s.Stroke, s.Width, false) + "P " + f.points(corners...)
	case Circle:
		return pen(s.Fill, s.Stroke, s.Width, false) +
			fmt.Sprintf("E %s %s %s %[3]s", number(s.Center.X), number(f.Height-s.Center.Y), number(s.R))
	}
	return ""
}

// points returns a list of points in Graphviz's coordinates, which grow upwards.
func (f Figure) points(all ...Point) string {
	text := fmt.Sprint(len(all))
	for _, p := range all {
		text += " " + number(p.X) + " " + number(f.Height-p.Y)
	}
	return text
}

func pen(fill, stroke Color, width float64, dashed bool) string {
	operation := func(name, value string) string { return fmt.Sprintf("%s %d -%s ", name, len(value), value) }
	rgba := func(c Color) string { return fmt.Sprintf("#%02x%02x%02x%02x", c.R, c.G, c.B, c.A) }
	style := "solid"
	if dashed {
		style = "dashed"
	}
	return operation("C", rgba(fill)) + operation("c", rgba(stroke)) +
		operation("S", "setlinewidth("+number(width)+")") + operation("S", style)
}
