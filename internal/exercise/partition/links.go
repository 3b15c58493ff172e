package partition

// This file reads and describes a partial partition, which does not divide the nodes into sides. Its text lists what
// still works: in "a b | b c" two groups share a node, and in "a -> b c" messages pass only along the arrow.

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
	"github.com/mcheck/mcheck/internal/exercise/rowtext"
	"github.com/mcheck/mcheck/spec"
)

var (
	twoWayArrow = rowtext.Pattern(`<[-=]+>|[↔⟷⇔⇄]`)
	oneWayArrow = rowtext.Pattern(`[-=]+>|[→⟶⇒⟹➔➜➝➞➡↦⇝]`)
	leftArrow   = rowtext.Pattern(`<[-=]|[←⟵⇐]`)
)

// chain lists groups of nodes. The nodes of a group hear each other, and those of the group before it.
type chain [][]string

// links has the part of the network that works in a partial partition.
type links struct {
	nodes  []string
	chains []chain
}

// Link is a link that a partial partition breaks.
type Link struct {
	From, To string
	OneWay   bool // messages still pass in the other direction
}

// String says in a clause that the link is broken.
func (l Link) String() string {
	if l.OneWay {
		return l.To + " receives nothing from " + l.From
	}
	return "the link between " + l.From + " and " + l.To + " is broken"
}

func (l *links) works(from, to string) bool {
	for _, groups := range l.chains {
		for k, group := range groups {
			isHeard := slices.Contains(group, from) || k > 0 && slices.Contains(groups[k-1], from)
			if isHeard && slices.Contains(group, to) {
				return true
			}
		}
	}
	return from == to
}

func (l *links) blocks(m spec.Envelope) bool {
	return slices.Contains(l.nodes, m.From) && slices.Contains(l.nodes, m.To) && !l.works(m.From, m.To)
}

func (l *links) renamed(each func([]string) []string) *links {
	out := &links{nodes: each(l.nodes)}
	for _, groups := range l.chains {
		var renamed chain
		for _, group := range groups {
			renamed = append(renamed, each(group))
		}
		out.chains = append(out.chains, renamed)
	}
	return out
}

func (l *links) String() string {
	var parts []string
	for _, groups := range l.chains {
		var texts []string
		for _, group := range groups {
			texts = append(texts, braced(group))
		}
		parts = append(parts, strings.Join(texts, " -> "))
	}
	return strings.Join(parts, " | ")
}

// checkArrows rejects a text whose network depends on whether the nodes beside an arrow also hear each other. They do
// if the text says nothing else about them, as in "a -> others". Otherwise they may only be the ends of arrows.
func (l *links) checkArrows() error {
	var single, doubtful []chain // the text with one node at each end of an arrow, and the groups in question
	mentions := map[string]int{}
	for _, node := range slices.Concat(slices.Concat(l.chains...)...) {
		mentions[node]++
	}
	for _, groups := range l.chains {
		for k, group := range groups {
			if len(groups) > 1 && slices.ContainsFunc(group, func(node string) bool { return mentions[node] > 1 }) {
				doubtful = append(doubtful, chain{group})
			} else if len(groups) == 1 || len(group) > 1 {
				single = append(single, chain{group})
			}
			for _, from := range slices.Concat(groups[max(0, k-1):k]...) {
				for _, to := range group {
					single = append(single, chain{{from}, {to}})
				}
			}
		}
	}
	apart := &links{nodes: l.nodes, chains: single}
	if slices.Equal(Partition{links: apart}.Broken(), Partition{links: l}.Broken()) {
		return nil
	}
	doubtful = slices.DeleteFunc(doubtful, func(c chain) bool { return len(c[0]) == 1 })
	typed := strings.NewReplacer("{", "", "}", "", ",", "").Replace
	return fmt.Errorf("it is ambiguous whether %s also hear each other; if not, write '%s'; if so, write '%[2]s | %s'",
		text.Series(doubtful[0][0], "and"), typed(apart.String()), typed((&links{chains: doubtful}).String()))
}

// Partial reports whether only some links are broken, so that the nodes have no sides.
func (p Partition) Partial() bool { return p.links != nil }

// Has reports whether a partial partition knows a node.
func (p Partition) Has(node string) bool { return p.Partial() && slices.Contains(p.links.nodes, node) }

// Broken lists the links that a partial partition breaks. It returns nil for one with sides.
func (p Partition) Broken() (all []Link) {
	if !p.Partial() {
		return nil
	}
	for k, a := range p.links.nodes {
		for _, b := range p.links.nodes[k+1:] {
			switch forth, back := p.links.works(a, b), p.links.works(b, a); {
			case !forth:
				all = append(all, Link{From: a, To: b, OneWay: back})
			case !back:
				all = append(all, Link{From: b, To: a, OneWay: true})
			}
		}
	}
	return all
}

// BrokenInWords says which links a partial partition breaks.
func (p Partition) BrokenInWords() string { return strings.Join(p.BrokenClauses(), "; ") }

// BrokenClauses returns the clauses of BrokenInWords.
func (p Partition) BrokenClauses() []string {
	broken := p.Broken()
	if len(broken) == 1 {
		return []string{broken[0].String()}
	}
	var clauses, unheard []string
	deaf := map[string][]string{} // by the nodes that they do not hear, in words
	for _, node := range p.links.nodes {
		var apart, senders []string
		for _, l := range broken {
			if l.OneWay && l.To == node {
				senders = append(senders, l.From)
			} else if !l.OneWay && l.From == node {
				apart = append(apart, l.To)
			}
		}
		if apart != nil {
			clauses = append(clauses, node+" has no link to "+text.Series(apart, "or"))
		}
		if text := text.Series(senders, "or"); text != "" {
			if deaf[text] == nil {
				unheard = append(unheard, text)
			}
			deaf[text] = append(deaf[text], node)
		}
	}
	for _, senders := range unheard {
		verb := " receives"
		if len(deaf[senders]) > 1 {
			verb = " receive"
		}
		clauses = append(clauses, text.Series(deaf[senders], "and")+verb+" nothing from "+senders)
	}
	return clauses
}

// errOneWay rejects a one-way link in a model whose replies a partition cannot block.
var errOneWay = errors.New("in this model a reply has no step of its own, so a link cannot be broken in one direction")

// NeedsTwoWays returns an error if a link works in only one direction.
func (p Partition) NeedsTwoWays() error {
	if slices.ContainsFunc(p.Broken(), func(l Link) bool { return l.OneWay }) {
		return errOneWay
	}
	return nil
}

// isPartial reports whether a text has an arrow, or has a node in two places.
func isPartial(text string, known []string) bool {
	seen := map[int]bool{}
	for _, name := range slices.Concat(split(text)...) {
		k := find(known, name) // the word "others" has the position -1
		if k < 0 && !isRest(name) {
			continue
		}
		if seen[k] {
			return true
		}
		seen[k] = true
	}
	return hasArrow(text)
}

// MayBePartial reports whether a text is that of a partial partition, without knowing the nodes of the model.
func MayBePartial(text string) bool {
	text = strings.ToLower(text) // a model's names are found in either case
	return isPartial(text, slices.DeleteFunc(slices.Concat(split(text)...), isRest))
}

func hasArrow(text string) bool {
	plain := rowtext.Plain(text)
	return oneWayArrow().MatchString(plain) || twoWayArrow().MatchString(plain) || leftArrow().MatchString(plain)
}

// readLinks reads a partial partition. The word "others" stands for the nodes that the whole text does not name.
func readLinks(text string, nodes []string) (Partition, error) {
	text = twoWayArrow().ReplaceAllString(rowtext.Plain(text), " ")
	if leftArrow().MatchString(text) {
		return Partition{}, errors.New("expected arrows from the sender to the receiver, as in 'a -> b'")
	}
	names := slices.Concat(split(text)...)
	isNamed := func(node string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return find([]string{node}, name) == 0 })
	}
	rest := slices.DeleteFunc(slices.Clone(nodes), isNamed)
	p := Partition{links: &links{nodes: nodes}}
	for _, side := range divider().Split(text, -1) {
		var groups chain
		for _, part := range oneWayArrow().Split(side, -1) {
			group, err := readGroup(part, nodes, rest)
			if err != nil {
				return Partition{}, err
			}
			groups = append(groups, group)
		}
		p.links.chains = append(p.links.chains, groups)
	}
	switch {
	case len(rest) > 0 && !slices.ContainsFunc(names, isRest):
		return Partition{}, omitted(rest)
	case p.Broken() == nil:
		return Partition{}, errors.New("no link is broken; list only the links that still work, as in 'a b | b c'")
	}
	return p, nil
}

func readGroup(text string, nodes, rest []string) (group []string, err error) {
	for _, name := range slices.Concat(split(text)...) {
		named := rest
		if k := find(nodes, name); k >= 0 {
			named = nodes[k : k+1]
		} else if !isRest(name) {
			return nil, unknown(name, nodes)
		} else if len(rest) == 0 {
			return nil, errNoRest
		}
		if slices.Contains(group, named[0]) {
			return nil, fmt.Errorf("%s is named twice on one side", name)
		}
		group = append(group, named...)
	}
	if group == nil {
		return nil, errors.New("expected a node on each side of every | and ->")
	}
	return group, nil
}
