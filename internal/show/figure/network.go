package figure

// This file draws the nodes of a network and the links that work.

import (
	"fmt"
	"math"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
)

// Network is a set of nodes, of which some reach others.
type Network struct {
	Nodes   []string
	Reaches func(from, to int) bool // by position in Nodes
}

// networkLink is a link that works from one node to another, and perhaps back.
type networkLink struct {
	from, to int
	twoWay   bool
}

func (n Network) links() (all []networkLink) {
	for from := range n.Nodes {
		for to := range n.Nodes {
			if twoWay := n.Reaches(to, from); from != to && n.Reaches(from, to) && (from < to || !twoWay) {
				all = append(all, networkLink{from, to, twoWay})
			}
		}
	}
	return all
}

// DOT returns the network for one of Graphviz's layouts.
func (n Network) DOT(layout string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "digraph network {\n\tlayout=%s; mindist=0.4; pack=24; packmode=array_i9\n", layout)
	b.WriteString("\tnode [shape=circle]\n")
	for k, name := range n.Nodes {
		fmt.Fprintf(&b, "\tn%d [label=\"%s\"]\n", k, text.EscapeDOTString(name))
	}
	for _, l := range n.links() {
		direction := "forward"
		if l.twoWay {
			direction = "both"
		}
		fmt.Fprintf(&b, "\tn%d -> n%d [dir=%s]\n", l.from, l.to, direction)
	}
	return []byte(b.String() + "}\n")
}

// Draw returns the figure, given the position that Graphviz has chosen for each node of DOT. It also reports
// whether every link keeps clear of the nodes that it passes.
func (n Network) Draw(positions [][2]float64) (f Figure, isClear bool) {
	const radius, size, shortest, margin = 11.0, 9.0, 50.0, 13.0
	nearest := math.Inf(1)
	low, high := positions[0], positions[0]
	for k, p := range positions {
		for _, q := range positions[:k] {
			nearest = min(nearest, math.Hypot(p[0]-q[0], p[1]-q[1]))
		}
		low, high = [2]float64{min(low[0], p[0]), min(low[1], p[1])}, [2]float64{max(high[0], p[0]), max(high[1], p[1])}
	}
	x, y, scale := 0, 1, shortest/nearest
	if high[1]-low[1] > high[0]-low[0] { // a page has more width to spare than height
		x, y = y, x
	}
	at := func(k int) Point {
		return Point{margin + scale*(positions[k][x]-low[x]), margin + scale*(positions[k][y]-low[y])}
	}
	isClear, f = true, Figure{
		Width: 2*margin + scale*(high[x]-low[x]), Height: 2*margin + scale*(high[y]-low[y]),
		Title: "The nodes and the links that work",
	}
	for _, l := range n.links() {
		from, to, color := at(l.from), at(l.to), brown
		gap := (radius + 1) / math.Hypot(to.X-from.X, to.Y-from.Y)
		for k := range n.Nodes {
			const room = radius + 4
			around := Rect{X: at(k).X - room, Y: at(k).Y - room, W: 2 * room, H: 2 * room}
			isClear = isClear && (k == l.from || k == l.to || !around.crossedBy(from, to))
		}
		if l.twoWay {
			color = navy
			f.add(arrowhead(to, between(from, to, gap), color))
		}
		f.add(Line{from, to, color, 1, false}, arrowhead(from, between(to, from, gap), color))
	}
	for k, name := range n.Nodes {
		c := at(k)
		f.add(Circle{c, radius, stripe, ink, 0.9},
			Text{c.X - TextWidth(name, size, true)/2, c.Y + 0.35*size, size, true, ink, name})
	}
	return f, isClear
}
