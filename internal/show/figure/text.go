package figure

import (
	"fmt"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"github.com/mcheck/mcheck/internal/base/safe"
)

// Font sizes, and vertical metrics as fractions of the size.
const (
	bodySize  = 8.5
	smallSize = 7.0
	ascent    = 0.78
	leading   = 1.2
)

var fonts = sync.OnceValue(func() map[bool]*sfnt.Font {
	parsed := map[bool]*sfnt.Font{}
	for bold, data := range map[bool][]byte{false: goregular.TTF, true: gobold.TTF} {
		f, err := sfnt.Parse(data)
		if err != nil {
			panic(err) // the fonts are compiled in
		}
		parsed[bold] = f
	}
	return parsed
})

// TextWidth returns the width of a line of text. A character that the font lacks counts as one em.
func TextWidth(s string, size float64, bold bool) float64 {
	f, ems := fonts()[bold], 0.0
	var buf sfnt.Buffer
	for _, r := range s {
		ems += advance(f, &buf, r)
	}
	return ems * size
}

// advance returns the width of a character in ems.
func advance(f *sfnt.Font, buf *sfnt.Buffer, r rune) float64 {
	glyph, err := f.GlyphIndex(buf, r)
	if err != nil || glyph == 0 {
		return 1
	}
	em := fixed.Int26_6(f.UnitsPerEm())
	width, err := f.GlyphAdvance(buf, glyph, em, font.HintingNone)
	if err != nil {
		return 1
	}
	return float64(width) / float64(em)
}

// style is the appearance of text.
type style struct {
	size  float64
	bold  bool
	color Color
}

// block is text broken into lines. Each line's Y is relative to the top of the block.
type block struct {
	lines         []Text
	width, height float64
}

// maxLines limits a paragraph, so that a row of a diagram always fits on a page.
const maxLines = 12

// wrap returns text as a block that is at most width wide.
func (s style) wrap(text string, width float64) block {
	var b block
	b.append(s, text, width)
	return b
}

// line returns text as a block of one line.
func (s style) line(text string) block { return s.wrap(text, 1e6) }

// append adds a paragraph to the block. Control characters are escaped.
func (b *block) append(s style, text string, width float64) {
	rest := []rune(safe.Line(strings.Join(strings.Fields(text), " ")))
	for n := 1; len(rest) > 0; n++ {
		end := s.lineEnd(rest, width)
		line := strings.TrimSpace(string(rest[:end]))
		if rest = []rune(strings.TrimSpace(string(rest[end:]))); n == maxLines && len(rest) > 0 {
			kept := []rune(line)
			line, rest = string(kept[:s.lineEnd(kept, width-s.size)])+"…", nil
		}
		baseline := b.height + (ascent+(leading-1)/2)*s.size
		b.lines = append(b.lines, Text{Y: baseline, Size: s.size, Bold: s.bold, Color: s.color, Text: line})
		b.width = max(b.width, TextWidth(line, s.size, s.bold))
		b.height += leading * s.size
	}
}

// appendAll adds a paragraph for each text. If they are too many, the last says how many are left out.
func (b *block) appendAll(s style, texts []string, rename func(string) string, width float64) {
	for k, text := range texts {
		if len(b.lines) > 2*maxLines && k < len(texts)-1 {
			b.append(s, fmt.Sprintf("and %d more; see the trace", len(texts)-k), width)
			return
		}
		b.append(s, rename(text), width)
	}
}

// lineEnd returns how many characters go on the next line. It breaks at a space if possible, otherwise after
// punctuation or inside a CamelCase name, and otherwise anywhere.
func (s style) lineEnd(text []rune, width float64) int {
	f, used, space, joint := fonts()[s.bold], 0.0, 0, 0
	var buf sfnt.Buffer
	for k, r := range text {
		if r == ' ' {
			space = k
		} else if k > 0 && (unicode.IsUpper(r) && unicode.IsLower(text[k-1]) || strings.ContainsRune("(,.-_/", text[k-1])) {
			joint = k
		}
		if used += advance(f, &buf, r) * s.size; used <= width+1e-6 {
			continue
		}
		switch {
		case space > 0:
			return space
		case joint > 0:
			return joint
		}
		return max(k, 1)
	}
	return len(text)
}

// write draws a block with its top left corner at (x, y).
func (f *Figure) write(b block, x, y float64) {
	for _, t := range b.lines {
		t.X, t.Y = x, y+t.Y
		f.add(t)
	}
}

// center draws a block with its middle at p.
func (f *Figure) center(b block, p Point) {
	for _, t := range b.lines {
		t.X, t.Y = p.X-TextWidth(t.Text, t.Size, t.Bold)/2, p.Y-b.height/2+t.Y
		f.add(t)
	}
}
