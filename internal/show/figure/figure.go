// Package figure lays out pictures of a behaviour: a space-time diagram ([SpaceTime]) and a strip of state pictures
// ([Panels]). A [Figure] is a list of positioned shapes, so SVG, PNG, PDF and DOT all show the same layout.
//
// Lengths are in points. The origin is the top left corner, and y grows downwards.
package figure

import "image/color"

// Figure is a finished layout.
type Figure struct {
	Width, Height float64
	Title         string  // a description for readers who cannot see the figure
	Shapes        []Shape // in painting order
}

// Shape is a [Line], [Polygon], [Rect], [Circle] or [Text].
type Shape interface{ shape() }

// Color is opaque, except for the zero value, which paints nothing.
type Color = color.RGBA

// Point is a position in a figure.
type Point struct{ X, Y float64 }

// Dash is the length of the dashes of a dashed line, and of the gaps between them.
const Dash = 2.5

// Line is a straight line with butt caps.
type Line struct {
	From, To Point
	Color    Color
	Width    float64
	Dashed   bool
}

// Polygon is a filled polygon without an outline.
type Polygon struct {
	Points []Point
	Fill   Color
}

// Rect is a rectangle. Width is that of its outline.
type Rect struct {
	X, Y, W, H   float64
	Fill, Stroke Color
	Width        float64
}

// Circle is a circle. Width is that of its outline.
type Circle struct {
	Center       Point
	R            float64
	Fill, Stroke Color
	Width        float64
}

// Text is one line in Go Regular or Go Bold, without kerning. X and Y are the left end of its baseline.
type Text struct {
	X, Y, Size float64
	Bold       bool
	Color      Color
	Text       string
}

func (Line) shape()    {}
func (Polygon) shape() {}
func (Rect) shape()    {}
func (Circle) shape()  {}
func (Text) shape()    {}

// Bounds returns the rectangle that the text occupies.
func (t Text) Bounds() Rect {
	return Rect{X: t.X, Y: t.Y - ascent*t.Size, W: TextWidth(t.Text, t.Size, t.Bold), H: t.Size}
}

// Overlaps reports whether two rectangles share more than an edge.
func (r Rect) Overlaps(o Rect) bool {
	const slack = 0.01
	return min(r.X+r.W, o.X+o.W)-max(r.X, o.X) > slack && min(r.Y+r.H, o.Y+o.H)-max(r.Y, o.Y) > slack
}

// crossedBy reports whether the segment from a to b passes through r.
func (r Rect) crossedBy(a, b Point) bool {
	enter, leave := 0.0, 1.0
	for _, axis := range [][4]float64{{a.X, b.X - a.X, r.X, r.X + r.W}, {a.Y, b.Y - a.Y, r.Y, r.Y + r.H}} {
		start, delta, low, high := axis[0], axis[1], axis[2], axis[3]
		if delta == 0 {
			if start < low || start > high {
				return false
			}
			continue
		}
		s, t := (low-start)/delta, (high-start)/delta
		enter, leave = max(enter, min(s, t)), min(leave, max(s, t))
	}
	return enter <= leave
}

func (f *Figure) add(shapes ...Shape) { f.Shapes = append(f.Shapes, shapes...) }

// between returns the point at fraction t of the way from a to b.
func between(a, b Point, t float64) Point { return Point{a.X + t*(b.X-a.X), a.Y + t*(b.Y-a.Y)} }
