package figure

import (
	"fmt"
	"io"
	"math"

	"github.com/fogleman/gg"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"github.com/mcheck/mcheck/internal/base/limit"
)

// A point takes pixelsPerPoint pixels, unless the image would then have more than maxPixels.
const (
	pixelsPerPoint = 2.5
	maxPixels      = 40e6
)

// PNG writes the figure as an image.
func (f Figure) PNG(w io.Writer) error {
	zoom := min(pixelsPerPoint, math.Sqrt(maxPixels/(f.Width*f.Height)))
	limit.Announce(int64(4 * f.Width * zoom * f.Height * zoom))
	c := gg.NewContext(int(math.Ceil(f.Width*zoom)), int(math.Ceil(f.Height*zoom)))
	c.SetColor(white)
	c.Clear()
	c.Scale(zoom, zoom)
	c.SetLineCapButt()
	finish := func(fill, stroke Color, width float64) {
		if fill.A != 0 {
			c.SetColor(fill)
			c.FillPreserve()
		}
		if stroke.A != 0 {
			c.SetColor(stroke)
			c.SetLineWidth(width * zoom)
			c.StrokePreserve()
		}
		c.ClearPath()
		c.SetDash()
	}
	for _, shape := range f.Shapes {
		switch s := shape.(type) {
		case Line:
			if s.Dashed {
				c.SetDash(Dash*zoom, Dash*zoom)
			}
			c.DrawLine(s.From.X, s.From.Y, s.To.X, s.To.Y)
			finish(Color{}, s.Color, s.Width)
		case Polygon:
			for _, p := range s.Points {
				c.LineTo(p.X, p.Y)
			}
			finish(s.Fill, Color{}, 0)
		case Rect:
			c.DrawRectangle(s.X, s.Y, s.W, s.H)
			finish(s.Fill, s.Stroke, s.Width)
		case Circle:
			c.DrawCircle(s.Center.X, s.Center.Y, s.R)
			finish(s.Fill, s.Stroke, s.Width)
		case Text:
			if err := outline(c, s); err != nil {
				return err
			}
			finish(s.Color, Color{}, 0)
		}
	}
	return c.EncodePNG(w)
}

// outline adds the glyphs of t to the path, at exactly the positions that [TextWidth] assumes.
func outline(c *gg.Context, t Text) error {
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
				c.MoveTo(p[0].X, p[0].Y)
			case sfnt.SegmentOpLineTo:
				c.LineTo(p[0].X, p[0].Y)
			case sfnt.SegmentOpQuadTo:
				c.QuadraticTo(p[0].X, p[0].Y, p[1].X, p[1].Y)
			case sfnt.SegmentOpCubeTo:
				c.CubicTo(p[0].X, p[0].Y, p[1].X, p[1].Y, p[2].X, p[2].Y)
			}
		}
		left += advance(f, &buf, r) * t.Size
	}
	return nil
}
