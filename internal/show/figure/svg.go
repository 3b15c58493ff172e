package figure

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"strings"
)

// SVG writes the figure as an svg element that can stand alone or inside HTML. The fallback fonts have nearly the
// metrics of the Go fonts, and textLength holds each line to the width that was laid out.
func (f Figure) SVG(w io.Writer) error {
	var b bytes.Buffer
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%[1]spt" height="%[2]spt" viewBox="0 0 %[1]s %[2]s" `+
		`role="img" aria-label="%s" font-family="Go, Helvetica, Arial, 'Liberation Sans', sans-serif">`+"\n",
		number(f.Width), number(f.Height), escape(f.Title))
	b.WriteString(`<rect width="100%" height="100%" fill="#ffffff"/>` + "\n")
	for _, s := range f.Shapes {
		b.WriteString(element(s) + "\n")
	}
	b.WriteString("</svg>\n")
	_, err := b.WriteTo(w)
	return err
}

func element(shape Shape) string {
	switch s := shape.(type) {
	case Line:
		dash := ""
		if s.Dashed {
			dash = fmt.Sprintf(` stroke-dasharray="%s"`, number(Dash))
		}
		return fmt.Sprintf(`<path d="M%sL%s"%s%s/>`, pair(s.From), pair(s.To), paint(Color{}, s.Color, s.Width), dash)
	case Polygon:
		var points []string
		for _, p := range s.Points {
			points = append(points, pair(p))
		}
		return fmt.Sprintf(`<polygon points="%s" fill="%s"/>`, strings.Join(points, " "), hex(s.Fill))
	case Rect:
		return fmt.Sprintf(`<rect x="%s" y="%s" width="%s" height="%s"%s/>`,
			number(s.X), number(s.Y), number(s.W), number(s.H), paint(s.Fill, s.Stroke, s.Width))
	case Circle:
		return fmt.Sprintf(`<circle cx="%s" cy="%s" r="%s"%s/>`,
			number(s.Center.X), number(s.Center.Y), number(s.R), paint(s.Fill, s.Stroke, s.Width))
	case Text:
		weight := ""
		if s.Bold {
			weight = ` font-weight="bold"`
		}
		return fmt.Sprintf(`<text x="%s" y="%s" font-size="%s"%s fill="%s" textLength="%s" `+
			`lengthAdjust="spacingAndGlyphs">%s</text>`,
			number(s.X), number(s.Y), number(s.Size), weight, hex(s.Color), number(s.Bounds().W), escape(s.Text))
	}
	return ""
}

func paint(fill, stroke Color, width float64) string {
	if stroke.A == 0 {
		return fmt.Sprintf(` fill="%s"`, hex(fill))
	}
	return fmt.Sprintf(` fill="%s" stroke="%s" stroke-width="%s"`, hex(fill), hex(stroke), number(width))
}

func hex(c Color) string {
	if c.A == 0 {
		return "none"
	}
	return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B)
}

// number formats a length. The offset keeps values that lie halfway between two hundredths from being rounded
// differently on processors that fuse multiplication and addition.
func number(v float64) string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%.2f", v+1e-7), "0"), ".")
}

func pair(p Point) string { return number(p.X) + "," + number(p.Y) }

func escape(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a Builder does not fail
	return b.String()
}
