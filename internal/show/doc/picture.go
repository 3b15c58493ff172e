package doc

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
)

// PointsPerPixel is the size at which a picture is printed, if the page has room for it.
const PointsPerPixel = 0.75

// Picture is an author's image file. Until it is loaded, its Placeholder is shown.
type Picture struct {
	Source  string // as the author has named it
	Caption string

	Path          string // of its copy, relative to the document
	Format        string // png or jpeg
	Data          []byte
	Width, Height int // in pixels
}

func (*Picture) block() {}

// Placeholder names the picture.
func (p *Picture) Placeholder() Paragraph {
	return Para(Styled(Italic, fmt.Sprintf("[Picture not shown: %.80s] %s", p.Source, p.Caption)))
}

// Load reads the content of a PNG or JPEG file. It encodes it anew, because a PDF takes only some kinds of each.
func (p *Picture) Load(content []byte) error {
	const maxPixels = 64_000_000
	size, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil {
		return errors.New("expected a PNG or JPEG file")
	}
	if int64(size.Width)*int64(size.Height) > maxPixels {
		return errors.New("it has more than 64 million pixels")
	}
	decoded, _, err := image.Decode(bytes.NewReader(content))
	if err != nil {
		return err
	}
	flat := onWhite(decoded, size.Width, size.Height)
	if format == "jpeg" {
		for range quarterTurns(content) {
			flat = turned(flat)
		}
	}
	return p.encode(flat, format)
}

// Widen adds a white margin on the right of a loaded picture, so that it has the given width.
func (p *Picture) Widen(width int) error {
	decoded, _, err := image.Decode(bytes.NewReader(p.Data))
	if err != nil {
		return err
	}
	return p.encode(onWhite(decoded, width, p.Height), p.Format)
}

// onWhite draws an image on a white background of the given size.
func onWhite(from image.Image, width, height int) *image.RGBA {
	flat := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(flat, flat.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(flat, flat.Rect, from, image.Point{}, draw.Over)
	return flat
}

// encode makes an image the content of p: a JPEG file if the format says so, or else a PNG file.
func (p *Picture) encode(flat *image.RGBA, format string) (err error) {
	var encoded bytes.Buffer
	if format == "jpeg" {
		err = jpeg.Encode(&encoded, flat, &jpeg.Options{Quality: 90})
	} else {
		format = "png"
		err = png.Encode(&encoded, flat)
	}
	if err != nil {
		return err
	}
	p.Format, p.Data = format, encoded.Bytes()
	p.Width, p.Height = flat.Rect.Dx(), flat.Rect.Dy()
	return nil
}

// quarterTurns returns how often a photo must be turned clockwise. Phones store it sideways, with an Exif entry.
func quarterTurns(photo []byte) int {
	// The entry Orientation up to its value, in both byte orders.
	for _, entry := range []string{"\x01\x12\x00\x03\x00\x00\x00\x01\x00", "\x12\x01\x03\x00\x01\x00\x00\x00"} {
		if _, value, _ := bytes.Cut(photo, []byte(entry)); len(value) > 0 {
			return map[byte]int{6: 1, 3: 2, 8: 3}[value[0]]
		}
	}
	return 0
}

func turned(from *image.RGBA) *image.RGBA {
	width, height := from.Rect.Dx(), from.Rect.Dy()
	to := image.NewRGBA(image.Rect(0, 0, height, width))
	for y := range height {
		for x := range width {
			to.SetRGBA(height-1-y, x, from.RGBAAt(x, y))
		}
	}
	return to
}
