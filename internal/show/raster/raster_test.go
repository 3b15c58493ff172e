package raster_test

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/raster"
)

var (
	red   = figure.Color{R: 255, A: 255}
	white = figure.Color{R: 255, G: 255, B: 255, A: 255}
)

// paint returns the image of a figure of 40 by 20 points, which are 100 by 50 pixels.
func paint(t *testing.T, shapes ...figure.Shape) image.Image {
	t.Helper()
	var file bytes.Buffer
	if err := raster.PNG(&file, figure.Figure{Width: 40, Height: 20, Shapes: shapes}); err != nil {
		t.Fatal(err)
	}
	img, err := png.Decode(&file)
	if err != nil {
		t.Fatal(err)
	}
	if want := image.Rect(0, 0, 100, 50); img.Bounds() != want {
		t.Fatalf("the image covers %v, want %v", img.Bounds(), want)
	}
	return img
}

// TestShapes paints shapes that cover the point (10, 10), and that stay in the left half of the figure.
func TestShapes(t *testing.T) {
	for _, shape := range []figure.Shape{
		figure.Line{From: figure.Point{X: 5, Y: 10}, To: figure.Point{X: 15, Y: 10}, Color: red, Width: 2},
		figure.Polygon{Points: []figure.Point{{X: 5, Y: 5}, {X: 15, Y: 5}, {X: 10, Y: 18}}, Fill: red},
		figure.Rect{X: 5, Y: 5, W: 10, H: 10, Fill: red},
		figure.Circle{Center: figure.Point{X: 10, Y: 10}, R: 5, Fill: red},
		figure.Text{X: 5, Y: 15, Size: 14, Color: red, Text: "█"},
	} {
		img := paint(t, shape)
		inside, outside := color.RGBAModel.Convert(img.At(25, 25)), color.RGBAModel.Convert(img.At(75, 25))
		if inside != red || outside != white {
			t.Errorf("%T: the colour is %v inside and %v outside, want red and white", shape, inside, outside)
		}
	}
}

func TestCharactersThatTheFontLacks(t *testing.T) {
	paint(t, figure.Text{X: 1, Y: 15, Size: 8, Color: red, Text: "</text>&\x1b\xff\uffff中"})
}
