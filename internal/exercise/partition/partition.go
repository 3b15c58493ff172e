// Package partition reads network partitions, and decides which messages they block. It takes the nodes and the
// messages of a step only from a model's declarations, since a guess could turn a "yes" into a "no".
package partition

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/spec"
)

// Partition divides the nodes, or breaks some of their links. The zero value is a whole network.
type Partition struct {
	Sides   [][]string        // nil if it is partial
	Roaming []string          // the nodes that Sides omits; each is on one side, which may be any
	Legend  string            // a clause that gives the model's name for each of the user's own; it may be empty
	meant   map[string]string // the same, by the user's name
	side    map[string]int
	links   *links // nil unless it is partial
}

// Whole reports whether nothing is cut off.
func (p Partition) Whole() bool { return len(p.Sides) == 0 && !p.Partial() }

// Side numbers the sides from 1. It returns 0 for a node whose side is open.
func (p Partition) Side(node string) int { return p.side[node] }

// Pin puts a roaming node on the side of another, unless it has a side. Copies of p change too.
func (p Partition) Pin(roaming, beside string) {
	if p.Sides != nil && p.side[roaming] == 0 {
		p.side[roaming] = p.side[beside]
	}
}

// Separates is Blocks for the names of two nodes.
func (p Partition) Separates(from, to string) bool {
	return p.Blocks(spec.Envelope{From: from, To: to})
}

// Blocks reports whether the link of a message is broken, or its ends are known to be on different sides.
func (p Partition) Blocks(m spec.Envelope) bool {
	if p.Partial() {
		return p.links.blocks(m)
	}
	from, to := p.side[m.From], p.side[m.To]
	return from != to && from != 0 && to != 0
}

// Obstacle explains why a blocked message cannot arrive.
func (p Partition) Obstacle(m spec.Envelope) string {
	return fmt.Sprintf("%s cannot reach %s during the partition %s", m.From, m.To, p)
}

// Renamed returns the partition with other names.
func (p Partition) Renamed(rename func(string) string) Partition {
	each := func(names []string) (all []string) {
		for _, name := range names {
			all = append(all, rename(name))
		}
		return all
	}
	if p.Partial() {
		return Partition{links: p.links.renamed(each)}
	}
	out := Partition{Roaming: each(p.Roaming), side: map[string]int{}}
	for _, names := range p.Sides {
		out.Sides = append(out.Sides, each(names))
	}
	for name, side := range p.side {
		out.side[rename(name)] = side
	}
	return out
}

// String formats the sides as in "{s1, s2} | {s3}".
func (p Partition) String() string {
	if p.Partial() {
		return p.links.String()
	}
	var sides []string
	for _, names := range p.Sides {
		sides = append(sides, braced(names))
	}
	return strings.Join(sides, " | ")
}

func braced(names []string) string { return "{" + strings.Join(names, ", ") + "}" }

// Sentence describes the change to p.
func (p Partition) Sentence() string {
	if p.Whole() {
		return "the partition heals"
	}
	if p.Partial() {
		return "from now on, " + p.BrokenInWords()
	}
	return "the network splits into " + p.String()
}

// ErrUnknownNode begins the error about a name that larger constants may have.
var ErrUnknownNode = errors.New("no node")

// ErrOmittedNode begins the error about a node that smaller constants may lack.
var ErrOmittedNode = errors.New("no side has")

var errNoRest = errors.New("no node is left for others; name them, or give the number of nodes")

func unknown(name string, known []string) error {
	return fmt.Errorf("%w %.40q at these constants; expected one of %s", ErrUnknownNode, name, strings.Join(known, ", "))
}

func omitted(nodes []string) error {
	return fmt.Errorf("%w %s; name every node, add the word others to one side, or set fewer nodes",
		ErrOmittedNode, text.Series(nodes, "or"))
}

// Read divides the nodes as a text says. Each needs a side, except for the roaming ones. In a partial partition, these
// are nodes like the others.
func Read(text string, nodes, roaming []string) (Partition, error) {
	written, known := split(text), slices.Concat(nodes, roaming)
	if isPartial(text, known) {
		return readLinks(text, known)
	}
	if len(written) < 2 || slices.ContainsFunc(written, func(names []string) bool { return names == nil }) {
		return Partition{}, fmt.Errorf("expected two or more sides, such as '%s | others'", nodes[0])
	}
	p, rest := Partition{Sides: make([][]string, len(written)), side: map[string]int{}}, -1
	put := func(node string, side int) {
		p.Sides[side] = append(p.Sides[side], node)
		p.side[node] = side + 1
	}
	for side, names := range written {
		for _, name := range names {
			switch k := find(known, name); {
			case k >= 0:
				put(known[k], side)
			case isRest(name):
				rest = side
			default:
				return p, unknown(name, known)
			}
		}
	}
	placed := func(node string) bool { return p.side[node] > 0 }
	missing := slices.DeleteFunc(slices.Clone(nodes), placed)
	if len(missing) > 0 && rest < 0 {
		return p, omitted(missing)
	}
	for _, node := range missing {
		put(node, rest)
	}
	if rest >= 0 && p.Sides[rest] == nil {
		return p, errNoRest
	}
	p.Roaming = slices.DeleteFunc(slices.Clone(roaming), placed)
	return p, nil
}

// find also accepts "client1" for "client 1".
func find(known []string, name string) int {
	if k := rowtext.Find(known, name); k >= 0 {
		return k
	}
	return slices.IndexFunc(known, func(node string) bool { return strings.ReplaceAll(node, " ", "") == name })
}
