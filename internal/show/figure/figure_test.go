package figure

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

var layouts = map[string]func(*explorer.Behaviour, Options) []Figure{"space-time": SpaceTime, "states": Panels}

// words returns all text of the figures.
func words(figures ...Figure) string {
	var all []string
	for _, f := range figures {
		for _, s := range f.Shapes {
			if text, ok := s.(Text); ok {
				all = append(all, text.Text)
			}
		}
	}
	return strings.Join(all, " ")
}

func (r Rect) contains(o Rect) bool {
	const slack = 0.02
	return o.X >= r.X-slack && o.Y >= r.Y-slack && o.X+o.W <= r.X+r.W+slack && o.Y+o.H <= r.Y+r.H+slack
}

// checkGeometry checks that all text is inside its figure and any box that it touches, that nothing is painted over
// it, and that no line shows through it.
func checkGeometry(t *testing.T, parts []Figure, o Options) {
	t.Helper()
	for _, f := range parts {
		if o.MaxHeight > 0 && f.Height > o.MaxHeight {
			t.Errorf("a part is %.0f high; the limit is %.0f", f.Height, o.MaxHeight)
		}
		page := Rect{W: f.Width, H: f.Height}
		for k, shape := range f.Shapes {
			switch s := shape.(type) {
			case Line:
				if !page.contains(Rect{X: s.From.X, Y: s.From.Y}) || !page.contains(Rect{X: s.To.X, Y: s.To.Y}) {
					t.Errorf("%v leaves the figure", s)
				}
			case Text:
				if !page.contains(s.Bounds()) {
					t.Errorf("%q leaves the figure", s.Text)
				}
				if other := obstacle(f.Shapes, k); other != nil {
					t.Errorf("%q at (%.0f, %.0f) collides with %T%v", s.Text, s.X, s.Y, other, other)
				}
			}
		}
	}
}

// obstacle returns a shape that interferes with the text at position k, or nil.
func obstacle(shapes []Shape, k int) Shape {
	box, covered := shapes[k].(Text).Bounds(), false
	for j, shape := range slices.Backward(shapes) {
		switch s := shape.(type) {
		case Text:
			if j != k && s.Bounds().Overlaps(box) {
				return s
			}
		case Rect:
			if !covered && s.Overlaps(box) && (!s.contains(box) || j > k && s.Fill.A != 0) {
				return s
			}
			covered = covered || s.contains(box) && s.Fill.A != 0
		case Circle:
			near, far := distances(s.Center, box)
			inside := far <= s.R && (j < k || s.Fill.A == 0) // as the name of a position on a ring
			if near < s.R-0.01 && !inside && (!covered || s.Fill.A != 0) {
				return s
			}
			covered = covered || inside && s.Fill.A != 0
		case Line:
			if !covered && box.crossedBy(s.From, s.To) {
				return s
			}
		}
	}
	return nil
}

// randomBehaviour returns a behaviour in which nodes send, receive, lose messages and crash at random.
func randomBehaviour(r *rand.Rand) *explorer.Behaviour {
	text := func(n int) string { return strings.Repeat("Wm"[r.IntN(2):]+"ord "[:3+r.IntN(2)], 1+r.IntN(n)) }
	rows := make([]picture.Row, 1+r.IntN(8))
	for k := range rows {
		rows[k] = picture.Row{Name: fmt.Sprint(text(2), k), Faulty: r.IntN(9) == 0}
	}
	v := &explorer.Behaviour{Property: "P", Message: text(30)}
	var network []spec.Envelope
	for k := range 1 + r.IntN(40) {
		row := &rows[r.IntN(len(rows))]
		step := explorer.Step{Sentence: text(20), Node: row.Name, Bookkeeping: r.IntN(3) == 0}
		if at := slices.IndexFunc(network, func(m spec.Envelope) bool { return m.To == row.Name }); at >= 0 {
			if r.IntN(5) > 0 {
				step.Received = []spec.Envelope{network[at]}
			}
			if r.IntN(3) > 0 {
				network = slices.Delete(network, at, at+1)
			}
		}
		for range r.IntN(3) {
			network = append(network, spec.Envelope{From: row.Name, To: rows[r.IntN(len(rows))].Name, Text: text(4)})
		}
		row.Role, row.Down, row.Badges = fmt.Sprint("role", r.IntN(12)), r.IntN(9) == 0, []string{text(3)}
		row.Cells = append(slices.Clone(row.Cells), picture.Cell{Text: text(2), Color: k, Marked: r.IntN(2) == 0})
		row.Cells = row.Cells[:min(len(row.Cells), 5)]
		if r.IntN(8) == 0 {
			step.Node, step.Event = "", spec.Loss
		}
		step.InFlight, step.Picture = slices.Clone(network), &picture.State{Rows: slices.Clone(rows)}
		v.Trace = append(v.Trace, step)
	}
	if r.IntN(3) == 0 {
		loop := r.IntN(len(v.Trace))
		v.Kind, v.Lasso = explorer.Liveness, &explorer.Lasso{Loop: loop, Back: &v.Trace[loop]}
	}
	return v
}

func TestRandomBehaviours(t *testing.T) {
	for seed := range uint64(25) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			v := randomBehaviour(r)
			o := Options{Faulty: r.IntN(len(v.Trace))}
			checkGeometry(t, Panels(v, o), o)
			o.MaxHeight = 450
			checkGeometry(t, SpaceTime(v, o), o)
			d := newDiagram(newStory(v, o))
			for _, a := range d.arrows {
				if a.received < a.sent {
					t.Errorf("%+v points back in time", a)
				}
			}
			if _, drawn := d.rowOf[o.Faulty]; o.Faulty > 0 && !drawn {
				t.Error("the faulty step is folded away")
			}
		})
	}
}

// exchange is a request that is sent and prepared for by bookkeeping steps, a lost message and one still under way.
func exchange() *explorer.Behaviour {
	ask, gone, late := spec.Envelope{From: "a", To: "b", Text: "Ask"}, spec.Envelope{From: "a", To: "c", Text: "Gone"},
		spec.Envelope{From: "b", To: "a", Text: "Late"}
	type all = []spec.Envelope
	return &explorer.Behaviour{Property: "P", Message: "wrong", Trace: []explorer.Step{
		{},
		{Node: "a", Sentence: "starts"},
		{Node: "a", Sentence: "sends", Bookkeeping: true, InFlight: all{ask, gone}},
		{Node: "b", Sentence: "prepares", Bookkeeping: true, Received: all{ask}, InFlight: all{ask, gone}},
		{Node: "c", Sentence: "waits", InFlight: all{ask}},
		{Node: "b", Sentence: "answers", Received: all{ask}, InFlight: all{late}},
	}}
}

func TestFolding(t *testing.T) {
	d := newDiagram(newStory(exchange(), Options{}))
	if got, want := d.fold(behaviour.Messages(d.steps)), []int{0, 1, 1, 5, 4, 5}; !slices.Equal(got, want) {
		t.Errorf("the steps are drawn in the rows %v, expected %v", got, want)
	}
	want := []arrow{{0, 1, 1, 5, "Ask", delivered}, {0, 2, 1, 1, "Gone", lost}, {1, 0, 5, 5, "Late", pending}}
	if !slices.Equal(d.arrows, want) {
		t.Errorf("the arrows are %v, expected %v", d.arrows, want)
	}
}

func TestSkippedNumbersAreExplained(t *testing.T) {
	const note = "A skipped number"
	v := exchange()
	if got := words(SpaceTime(v, Options{})...); !strings.Contains(got, note) {
		t.Errorf("steps 2 and 3 have no row, but the diagram does not say why: %s", got)
	}
	for k := range v.Trace {
		v.Trace[k].Bookkeeping = false
	}
	if got := words(SpaceTime(v, Options{})...); strings.Contains(got, note) {
		t.Errorf("every step has a row, but the diagram says: %s", got)
	}
}

func TestPartsShowEveryStep(t *testing.T) {
	v := &explorer.Behaviour{Trace: make([]explorer.Step, 101)}
	for k := range v.Trace {
		v.Trace[k] = explorer.Step{Node: "a", Sentence: fmt.Sprintf("<%d>", k)}
	}
	parts := SpaceTime(v, Options{MaxHeight: 300})
	checkGeometry(t, parts, Options{MaxHeight: 300})
	for k := 1; k <= 100; k++ {
		if n := strings.Count(words(parts...), fmt.Sprintf("<%d>", k)); n != 1 {
			t.Errorf("step %d appears %d times", k, n)
		}
	}
}

func TestManyLifelinesFitAPage(t *testing.T) {
	for name, most := range map[string]int{"s": 13, "acceptor": 10, "coordinator": 8} {
		v := &explorer.Behaviour{Trace: make([]explorer.Step, 1)}
		var mail []spec.Envelope
		for k := range most {
			step := explorer.Step{Node: fmt.Sprint(name, k), Sentence: "passes the token on", Received: mail}
			mail = []spec.Envelope{{From: step.Node, To: fmt.Sprint(name, (k+1)%most), Text: "Token"}}
			step.InFlight = mail
			v.Trace = append(v.Trace, step)

			o := Options{Width: 480, MaxHeight: 300}
			parts := SpaceTime(v, o)
			checkGeometry(t, parts, o)
			if parts[0].Width > o.Width || !strings.Contains(words(parts[0]), step.Node) {
				t.Errorf("up to %s: the width is %.0f, and the text is %q", step.Node, parts[0].Width, words(parts[0]))
			}
		}
	}
}

func TestTextStaysText(t *testing.T) {
	const markup = `</text><b>&"`
	v := exchange()
	v.Message, v.Trace[5].Sentence = markup+"\x1b\xff\uffff", markup
	for name, layout := range layouts {
		var svg bytes.Buffer
		f := layout(v, Options{})[0]
		if err := f.SVG(&svg); err != nil {
			t.Fatal(err)
		}
		var parsed struct {
			Text []string `xml:"text"`
		}
		if err := xml.Unmarshal(svg.Bytes(), &parsed); err != nil || !slices.Contains(parsed.Text, markup) {
			t.Errorf("%s: the SVG has the texts %q, error %v", name, parsed.Text, err)
		}
	}
}
