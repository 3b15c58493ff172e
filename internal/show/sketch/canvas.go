package sketch

import (
	"math"

	"github.com/mcheck/mcheck/internal/show/figure"
)

const (
	width    = 450.0 // of every figure, in points
	fontSize = 8.5
	leading  = 10.5
)

func rgb(v uint32) figure.Color {
	return figure.Color{R: uint8(v >> 16), G: uint8(v >> 8), B: uint8(v), A: 255}
}

var (
	none   figure.Color
	white  = rgb(0xFFFFFF)
	ink    = rgb(0x1A1A1A)
	grey   = rgb(0x666666)
	silver = rgb(0xB4BAC2)
	navy   = rgb(0x24476B)
	sky    = rgb(0xDCEAFB)
	brown  = rgb(0x9A4A00)
	cream  = rgb(0xFFF1C2)
	red    = rgb(0xB3261E)
	pink   = rgb(0xFDE4E1)
	green  = rgb(0x1B6E3C)
	mint   = rgb(0xE3F4E8)
)

// canvas collects the shapes of a figure.
type canvas struct{ figure.Figure }

func newCanvas(height float64, title string) *canvas {
	return &canvas{figure.Figure{Width: width, Height: height, Title: title}}
}

func (c *canvas) add(shapes ...figure.Shape) { c.Shapes = append(c.Shapes, shapes...) }

func at(x, y float64) figure.Point { return figure.Point{X: x, Y: y} }

// text writes lines that are centred on p.
func (c *canvas) text(p figure.Point, color figure.Color, lines ...string) {
	c.write(p, color, false, lines)
}

// bold is like text, in a bold font.
func (c *canvas) bold(p figure.Point, color figure.Color, lines ...string) {
	c.write(p, color, true, lines)
}

func (c *canvas) write(p figure.Point, color figure.Color, bold bool, lines []string) {
	const middleToBaseline = 0.35 * fontSize
	y := p.Y - leading*float64(len(lines)-1)/2 + middleToBaseline
	for _, line := range lines {
		x := p.X - figure.TextWidth(line, fontSize, bold)/2
		c.add(figure.Text{X: x, Y: y, Size: fontSize, Bold: bold, Color: color, Text: line})
		y += leading
	}
}

// box draws a rectangle that is centred on p, with the lines inside it.
func (c *canvas) box(p figure.Point, w, h float64, fill, stroke figure.Color, lines ...string) {
	c.add(figure.Rect{X: p.X - w/2, Y: p.Y - h/2, W: w, H: h, Fill: fill, Stroke: stroke, Width: 0.8})
	c.text(p, ink, lines...)
}

func (c *canvas) line(from, to figure.Point, color figure.Color) {
	c.add(figure.Line{From: from, To: to, Color: color, Width: 0.9})
}

func (c *canvas) arrow(from, to figure.Point, color figure.Color) {
	const headLength, headWidth = 5.5, 2.2
	length := math.Hypot(to.X-from.X, to.Y-from.Y)
	dx, dy := (to.X-from.X)/length, (to.Y-from.Y)/length
	base := at(to.X-headLength*dx, to.Y-headLength*dy)
	c.line(from, base, color)
	c.add(figure.Polygon{Fill: color, Points: []figure.Point{
		to, at(base.X-headWidth*dy, base.Y+headWidth*dx), at(base.X+headWidth*dy, base.Y-headWidth*dx),
	}})
}
