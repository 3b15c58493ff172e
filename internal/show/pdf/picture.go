package pdf

import (
	"bytes"

	"codeberg.org/go-pdf/fpdf"

	"github.com/mcheck/mcheck/internal/show/doc"
)

// picture lays out an author's image, centred, above its caption.
func (col column) picture(p *doc.Picture) []row {
	const maxHeight = 0.6 * textHeight
	if p.Data == nil {
		return col.text(col.pen(), p.Placeholder().Text)
	}
	scale := min(doc.PointsPerPixel, col.width/float64(p.Width), maxHeight/float64(p.Height))
	width := scale * float64(p.Width)
	image := row{height: scale * float64(p.Height), keep: true}
	image.draw = func(c *canvas, y, height float64) {
		c.picture(*p, col.x+(col.width-width)/2, y, scale, height)
	}
	caption := col.text(pen{sans, 0.85 * col.size, grey}, doc.Plain(p.Caption))
	return append([]row{image}, spaced(0.3*col.size, caption)...)
}

// picture draws a picture with its upper left corner at x and y. The scale is in points per pixel.
//
// fpdf takes its images from a map and sorts them only by width, so the order of two equally wide ones would vary
// between runs. A picture whose width is taken therefore gets a white margin of a few pixels.
func (c *canvas) picture(p doc.Picture, x, y, scale, height float64) {
	width := p.Width
	for c.pictures[width] != "" && c.pictures[width] != p.Path {
		width++
	}
	c.pictures[width] = p.Path
	if width > p.Width {
		c.Fpdf.SetError(p.Widen(width))
	}
	options := fpdf.ImageOptions{ImageType: p.Format}
	c.Fpdf.RegisterImageOptionsReader(p.Path, options, bytes.NewReader(p.Data))
	c.Fpdf.ImageOptions(p.Path, x, y, scale*float64(width), height, false, options, 0, "")
}
