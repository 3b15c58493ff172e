package consistency

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/text"
)

// reasons explains a conflict. Where each read has one possible source, that is usually a cycle of operations, each of
// which must precede the next. Otherwise it is what the last response could have been.
func (c *checker) reasons(conflict set) []string {
	checked := conflict & c.observed()
	sources := map[int]set{}
	for read := range (checked & c.ofKind(reads)).each() {
		origins := c.origins(c.all(), read)
		switch {
		case c.exhausted():
			return nil
		case len(origins) == 0:
			const text = "%s returns a value that is not the initial one, and that no writes produce."
			return []string{fmt.Sprintf(text, c.name(read))}
		case len(origins) == 1:
			sources[read] = origins[0]
		}
	}
	if plain := conflict&(c.ofKind(appends)|c.ofKind(swaps)) == 0; plain {
		for _, client := range c.viewers() {
			if lines := c.argue(conflict, sources, client); lines != nil {
				return lines
			}
		}
	}
	for _, k := range slices.Backward(slices.Collect(checked.each())) {
		var f finding
		other := newChecker(c.ctx, c.history, c.model)
		other.fill(&f, checked&^only(k), []int{k}, nil)
		if f.partial || other.exhausted() {
			break
		}
		if len(f.solutions) > 0 {
			const text = "If the other operations of this conflict are right, %s can only return %s."
			return []string{fmt.Sprintf(text, c.name(k), f.values())}
		}
	}
	return nil
}

// argument collects what must precede what in one view.
type argument struct {
	history *history
	before  []set // transitive
	facts   []fact
}

// fact is an edge of a graph of precedence.
type fact struct {
	from, to int
	why      string
	premises []int // earlier facts
}

func (a *argument) add(from, to int, why string, premises []int) {
	a.facts = append(a.facts, fact{from, to, why, premises})
	precede(a.before, from, to)
}

// argue derives a contradiction in the view of a client, or returns nil.
func (c *checker) argue(conflict set, sources map[int]set, client int) []string {
	p := c.problem(conflict, 0)
	seen := c.seenBy(p, client).members
	a := &argument{history: c.history, before: make([]set, len(c.operations))}
	for to := range conflict.each() {
		for from := range p.before[to].each() {
			why := "it ends before the other starts"
			if own := c.operations[from].client; own == c.operations[to].client {
				why = c.clients[own] + " issues them in this order"
			}
			a.add(from, to, why, nil)
		}
		if seen.has(to) || c.model.causal {
			for from := range sources[to].each() {
				a.add(from, to, "the read returns this write's value", nil)
			}
		}
	}
	cycle := shortestCycle(a.facts)
	for cycle == nil && a.derive(seen, sources) {
		cycle = shortestCycle(a.facts)
	}
	if cycle == nil {
		return nil
	}
	end := "So " + c.name(a.facts[cycle[0]].from) + " would precede itself"
	if client != everybody {
		end += " in the order that " + c.clients[client] + " sees"
	}
	return append(a.sentences(nil, cycle), end+".")
}

// derive adds one consequence of the rule that no other write comes between a read and its source, if there is any.
func (a *argument) derive(seen set, sources map[int]set) bool {
	h := a.history
	for read := range seen.each() {
		origin, known := sources[read]
		if !known {
			continue
		}
		for other := range (h.updatesOf(h.operations[read].key) & seen &^ origin).each() {
			if origin == 0 && !a.before[other].has(read) {
				a.add(read, other, "the read returns the initial value", nil)
				return true
			}
			for source := range origin.each() {
				switch {
				case a.before[other].has(source) && !a.before[other].has(read):
					a.add(read, other, "that write overwrites the value read", shortestPath(a.facts, source, other))
					return true
				case a.before[read].has(other) && !a.before[source].has(other):
					why := "otherwise it would overwrite the value that " + h.name(read) + " returns"
					a.add(other, source, why, shortestPath(a.facts, other, read))
					return true
				}
			}
		}
	}
	return false
}

// sentences appends the facts that are not stated yet, each after its premises.
func (a *argument) sentences(lines []string, facts []int) []string {
	for _, k := range facts {
		f := a.facts[k]
		line := fmt.Sprintf("%s precedes %s: %s.", a.history.name(f.from), a.history.name(f.to), f.why)
		if !slices.Contains(lines, line) {
			lines = append(a.sentences(lines, f.premises), line)
		}
	}
	return lines
}

// shortestPath returns the indexes of at least one edge that lead from one node to another, or nil.
func shortestPath(edges []fact, from, to int) []int {
	paths := map[int][]int{from: nil}
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		for k, e := range edges {
			if e.from != queue[0] {
				continue
			}
			path := append(slices.Clone(paths[e.from]), k)
			if e.to == to {
				return path
			}
			if _, reached := paths[e.to]; !reached {
				paths[e.to] = path
				queue = append(queue, e.to)
			}
		}
	}
	return nil
}

func shortestCycle(edges []fact) (best []int) {
	var nodes set
	for _, e := range edges {
		nodes |= only(e.from)
	}
	for node := range nodes.each() {
		cycle := shortestPath(edges, node, node)
		if cycle != nil && (best == nil || len(cycle) < len(best)) {
			best = cycle
		}
	}
	return best
}

// name identifies an operation by its client and text, and by a number if the client repeats it.
func (h *history) name(k int) string {
	o := &h.operations[k]
	name := h.clients[o.client] + ":" + o.text
	same := h.where(func(other *operation) bool { return other.client == o.client && other.text == o.text })
	if same.size() > 1 {
		name += fmt.Sprintf("#%d", (same&(only(k)-1)).size()+1)
	}
	return name
}

func (h *history) names(operations []int) (names []string) {
	for _, k := range operations {
		names = append(names, h.name(k))
	}
	return names
}

// shown returns a value as it can be typed.
func shown(value string) string {
	switch {
	case value == "":
		return "nil"
	case isNil(value) || strings.ContainsAny(value, " ,()?"):
		return `"` + value + `"`
	}
	return value
}

func (s solution) String() string {
	var values []string
	for _, response := range s.responses {
		values = append(values, shown(response))
	}
	return tuple(values)
}

func tuple(parts []string) string {
	if len(parts) == 1 {
		return parts[0]
	}
	return "(" + strings.Join(parts, ", ") + ")"
}

// values lists the ways to fill the blanks.
func (f *finding) values() string {
	var all []string
	for _, s := range f.solutions {
		all = append(all, s.String())
	}
	if f.partial {
		all = append(all, "perhaps others (the search stopped early)")
	}
	return text.Series(all, "or")
}
