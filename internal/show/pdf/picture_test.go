package pdf

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"testing"

	"github.com/mcheck/mcheck/internal/show/doc"
)

func TestPicturesOfEqualWidthGiveTheSameBytes(t *testing.T) {
	var blocks []doc.Block
	for k, width := range []int{40, 41, 40, 40, 40, 42} {
		var file bytes.Buffer
		if err := png.Encode(&file, image.NewGray(image.Rect(0, 0, width, 10+k))); err != nil {
			t.Fatal(err)
		}
		p := &doc.Picture{Path: fmt.Sprintf("picture-%d.png", k)}
		if err := p.Load(file.Bytes()); err != nil {
			t.Fatal(err)
		}
		blocks = append(blocks, p)
	}
	d := &doc.Document{Title: "Pictures", Sections: []doc.Section{{Title: "All", Blocks: blocks}}}
	first, err := Render(d, Regular)
	if n := bytes.Count(first, []byte("/Subtype /Image")); err != nil || n != len(blocks) {
		t.Fatalf("error %v and %d images; want %d", err, n, len(blocks))
	}
	for range 8 {
		if again, err := Render(d, Regular); err != nil || !bytes.Equal(first, again) {
			t.Fatalf("error %v, or the file differs from the first", err)
		}
	}
}
