package figure

import (
	"fmt"

	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// Path collects the lines and curves of an outline.
type Path interface {
	MoveTo(x, y float64)
	LineTo(x, y float64)
	QuadraticTo(x1, y1, x2, y2 float64)
	CubicTo(x1, y1, x2, y2, x3, y3 float64)
}

// Outline adds the glyphs of t to a path, at exactly the positions that [TextWidth] assumes.
func (t Text) Outline(path Path) error {
	f, left := fonts()[t.Bold], t.X
	em := fixed.Int26_6(f.UnitsPerEm())
	var buf sfnt.Buffer
	for _, r := range t.Text {
		glyph, _ := f.GlyphIndex(&buf, r) // on failure 0, the glyph for missing characters
		segments, err := f.LoadGlyph(&buf, glyph, em, nil)
		if err != nil {
			return fmt.Errorf("drawing %q: %w", r, err)
		}
		for _, s := range segments {
			var p [3]Point
			for k, a := range s.Args {
				p[k] = Point{left + t.Size*float64(a.X)/float64(em), t.Y + t.Size*float64(a.Y)/float64(em)}
			}
			switch s.Op {
			case sfnt.SegmentOpMoveTo:
				path.MoveTo(p[0].X, p[0].Y)
			case sfnt.SegmentOpLineTo:
				path.LineTo(p[0].X, p[0].Y)
			case sfnt.SegmentOpQuadTo:
				path.QuadraticTo(p[0].X, p[0].Y, p[1].X, p[1].Y)
			case sfnt.SegmentOpCubeTo:
				path.CubicTo(p[0].X, p[0].Y, p[1].X, p[1].Y, p[2].X, p[2].Y)
			}
		}
		left += advance(f, &buf, r) * t.Size
	}
	return nil
}
