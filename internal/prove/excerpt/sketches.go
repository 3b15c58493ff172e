package excerpt

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// Sketches has the sketches of single properties, by their names. One that consists of a claim continues with the
// figure and the argument of the proof's sketch.
type Sketches map[string]proof.Sketch

// SketchesSuffix replaces ".md" in the name of a written proof, to give that of the file with its [Sketches].
const SketchesSuffix = "-properties.md"

// ReadSketches returns the sketches that accompany a written proof, if any. In their file, each follows a heading of
// level 2 that lists its properties.
func ReadSketches(p *catalog.Proof) (Sketches, error) {
	name := strings.TrimSuffix(p.File, ".md") + SketchesSuffix
	source, err := fs.ReadFile(p.Files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return Sketches{}, nil
	} else if err != nil {
		return nil, err
	}
	sketches := Sketches{}
	for _, section := range strings.Split(strings.ReplaceAll(string(source), "\r\n", "\n"), "\n## ")[1:] {
		heading, text, _ := strings.Cut(section, "\n")
		d, err := proof.Parse([]byte("## Proof sketch\n" + text))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		for property := range strings.SplitSeq(heading, ",") {
			sketches[strings.TrimSpace(property)] = *d.Sketch
		}
	}
	return sketches, nil
}

// of returns the sketch of the last property that has one, or an empty one. Later properties build on earlier ones.
func (s Sketches) of(properties []string) proof.Sketch {
	for _, property := range slices.Backward(properties) {
		if own, ok := s[property]; ok {
			return own
		}
	}
	return proof.Sketch{}
}

// Fit returns the sketch of a whole proof with the claim of the variant that the constants select, if that has its own.
// Such a claim has a heading like "promise = at-most-once" or, with lower priority, "reads + writes <= nodes".
func (s Sketches) Fit(whole proof.Sketch, params []catalog.Param, c catalog.Constants) *proof.Sketch {
	if heading := s.Separate(params, c); heading != "" {
		return new(s[heading])
	}
	for _, heading := range s.variants(params, c) {
		if own, ok := s[heading]; ok {
			_, argument, _ := strings.Cut(whole.Text, "\n\n")
			whole.Text = own.Text + "\n\n" + argument
		}
	}
	return &whole
}

// Separate returns the heading of the selected variant if its sketch has an argument after the claim, and otherwise "".
// Such a variant has theorems of its own, so the sketches of the other properties say nothing about it.
func (s Sketches) Separate(params []catalog.Param, c catalog.Constants) string {
	for _, heading := range s.variants(params, c) {
		if strings.Contains(strings.TrimSpace(s[heading].Text), "\n\n") {
			return heading
		}
	}
	return ""
}

// variants returns the headings that the constants can select, from the lowest priority to the highest.
func (s Sketches) variants(params []catalog.Param, c catalog.Constants) []string {
	headings := slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(h string) bool { return !isTrueBound(h, c) })
	for _, p := range params {
		headings = append(headings, fmt.Sprintf("%s = %v", p.Name, p.Value(c.Values[p.Name])))
	}
	return headings
}

// isTrueBound reports whether a heading has the form "a + b <= c", and is true of the constants.
func isTrueBound(heading string, c catalog.Constants) bool {
	terms, bound, ok := strings.Cut(heading, " <= ")
	sum := 0
	for name := range strings.SplitSeq(terms, " + ") {
		sum += c.Values[name]
	}
	return ok && sum <= c.Values[bound]
}

var headline = regexp.MustCompile(`^\*\*Claim: ([^*]+)\.\*\*`)

// Headline returns the words of a sketch that begins with "**Claim: WORDS.**", or else "".
func Headline(s *proof.Sketch) string {
	if m := headline.FindStringSubmatch(s.Text); m != nil {
		return strings.Join(strings.Fields(m[1]), " ")
	}
	return ""
}
