// Package raster writes a figure as a PNG image. It is separate from package figure so that the programs of the static
// site, which show only SVG, contain no image codecs.
package raster

import (
	"image/color"
	"io"
	"math"

	"github.com/fogleman/gg"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/show/figure"
)

// A point takes pixelsPerPoint pixels, unless the image would then have more than maxPixels.
const (
	pixelsPerPoint = 2.5
	maxPixels      = 40e6
)

// PNG writes the figure as an image.
func PNG(w io.Writer, f figure.Figure) error {
	zoom := min(pixelsPerPoint, math.Sqrt(maxPixels/(f.Width*f.Height)))
	limit.Announce(int64(4 * f.Width * zoom * f.Height * zoom))
	c := gg.NewContext(int(math.Ceil(f.Width*zoom)), int(math.Ceil(f.Height*zoom)))
	c.SetColor(color.White)
	c.Clear()
	c.Scale(zoom, zoom)
	c.SetLineCapButt()
	finish := func(fill, stroke figure.Color, width float64) {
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
		case figure.Line:
			if s.Dashed {
				c.SetDash(figure.Dash*zoom, figure.Dash*zoom)
			}
			c.DrawLine(s.From.X, s.From.Y, s.To.X, s.To.Y)
			finish(figure.Color{}, s.Color, s.Width)
		case figure.Polygon:
			for _, p := range s.Points {
				c.LineTo(p.X, p.Y)
			}
			finish(s.Fill, figure.Color{}, 0)
		case figure.Rect:
			c.DrawRectangle(s.X, s.Y, s.W, s.H)
			finish(s.Fill, s.Stroke, s.Width)
		case figure.Circle:
			c.DrawCircle(s.Center.X, s.Center.Y, s.R)
			finish(s.Fill, s.Stroke, s.Width)
		case figure.Text:
			if err := s.Outline(c); err != nil {
				return err
			}
			finish(s.Color, figure.Color{}, 0)
		}
	}
	return c.EncodePNG(w)
}
