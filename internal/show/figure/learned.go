package figure

import (
	"math"
	"slices"

	"github.com/mcheck/mcheck/internal/check/behaviour"
)

// learnedPitch is the distance between the arrows of one step, which leaves room for their labels.
const learnedPitch = 12.0

// learnedIn returns the arrows for what step k carries between nodes, unless a message is drawn for it.
func (d *diagram) learnedIn(k int) (all []arrow) {
	for _, e := range behaviour.Learned(&d.steps[k]) {
		a := arrow{from: laneOf(d.lanes, e.From), to: laneOf(d.lanes, e.To), sent: k, received: k, text: e.Text}
		asMessage := func(m arrow) bool { return m.received == k && m.fate < lost && m.from == a.from && m.to == a.to }
		if a.from >= 0 && a.to >= 0 && !slices.Contains(all, a) && !slices.ContainsFunc(d.arrows, asMessage) {
			all = append(all, a)
		}
	}
	return all
}

// drawLearned draws those arrows for the rows of the sheet. They take no time, so they are level.
func (p *sheet) drawLearned() {
	for _, r := range p.rows[p.first:p.end] {
		if r.step < 0 {
			continue
		}
		all := p.learnedIn(r.step)
		for n, a := range all {
			y := r.middle() + p.shift + (float64(n)-float64(len(all)-1)/2)*learnedPitch
			from, to := Point{p.x(a.from), y}, Point{p.x(a.to), y}
			p.Figure.add(learnedArrow(from, to, dotRadius+1)...)
			p.labelLearned(a, from, to)
		}
	}
}

// labelLearned writes the text of an arrow above it, between two lifelines, and shortens it if it does not fit.
func (p *sheet) labelLearned(a arrow, from, to Point) {
	const clearance = 8.0
	left, right := min(from.X, to.X), max(from.X, to.X)
	st, text := style{smallSize, false, teal}, []rune(p.Rename(a.text))
	label := st.line(string(text))
	if room := right - left - 2*clearance; label.width > room {
		label = st.line(string(text[:st.lineEnd(text, room-st.size)]) + "…")
	}
	box := Rect{X: left + clearance - 1, Y: from.Y - label.height - 1, W: label.width + 2, H: label.height, Fill: white}
	if from.X > to.X {
		box.X = right - clearance - label.width - 1
	}
	p.labelled = append(p.labelled, func() {
		p.Figure.add(box)
		p.Figure.center(label, box.middle())
	})
	p.taken = append(p.taken, box)
}

func learnedArrow(from, to Point, clearance float64) []Shape {
	length := math.Abs(to.X - from.X)
	const r = 2.4
	tail := Polygon{[]Point{{from.X - r, from.Y}, {from.X, from.Y - r}, {from.X + r, from.Y}, {from.X, from.Y + r}}, teal}
	shaft := Line{from, between(to, from, (clearance+4)/length), teal, 1.1, false}
	return []Shape{shaft, tail, arrowhead(from, between(to, from, clearance/length), teal)}
}
