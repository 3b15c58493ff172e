package draw_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/show/draw"
)

// Any line of text can be read back from a drawing, in both kinds of label.
func TestTextSurvivesGraphviz(t *testing.T) {
	pieces := strings.Fields(`\ \ \ \\ E N G L H T n l r A in " ' < > & amp; #38; { } | ] / ~ é ∃ x`)
	r := rand.New(rand.NewPCG(1, 193))
	var want []string
	dot := "digraph {\n"
	for k := range 150 {
		line := ""
		for range 1 + r.IntN(8) {
			line += pieces[r.IntN(len(pieces))]
		}
		markup, quoted := text.EscapeDOTMarkup(line), text.EscapeDOTString(line)
		const format = "a%d [label=<%s>]; b%[1]d [label=\"%[3]s\"]; a%[1]d -> b%[1]d [label=<%[2]s>]\n"
		dot += fmt.Sprintf(format, k, markup, quoted)
		want = append(want, line)
	}
	var svg struct {
		Groups []struct {
			Title string `xml:"title"`
			Text  string `xml:"text"`
		} `xml:"g>g"`
	}
	if err := xml.NewDecoder(bytes.NewReader(draws(t, dot+"}", draw.SVG))).Decode(&svg); err != nil {
		t.Fatal(err)
	}
	drawn := map[string]string{}
	for _, g := range svg.Groups {
		drawn[g.Title] = g.Text
	}
	for k, line := range want {
		for _, title := range []string{fmt.Sprint("a", k), fmt.Sprint("b", k), fmt.Sprintf("a%d->b%[1]d", k)} {
			if drawn[title] != line {
				t.Errorf("%s: %q is drawn as %q", title, line, drawn[title])
			}
		}
	}
}
