package consistency

import (
	"context"
	"slices"
	"strings"
)

// maxWork is the number of steps that one model may take. Unlike a time limit, it gives the same answer everywhere.
const maxWork = 1 << 20

// checker decides one model.
type checker struct {
	*history
	model model
	ctx   context.Context
	work  int // that is left
}

func newChecker(ctx context.Context, h *history, m model) *checker {
	own := *h // blanks are filled in place
	own.operations = slices.Clone(h.operations)
	return &checker{history: &own, model: m, ctx: ctx, work: maxWork}
}

// exhausted reports whether the work ran out. From then on, a search that fails shows nothing.
func (c *checker) exhausted() bool { return c.work <= 0 }

// spend counts a step, and reports whether it may be taken.
func (c *checker) spend() bool {
	if c.work%1024 == 0 && c.ctx.Err() != nil {
		c.work = 0
	}
	c.work--
	return !c.exhausted()
}

// problem is what an order must satisfy.
type problem struct {
	members set         // the operations to order
	checked set         // those whose responses count
	before  []set       // what precedes each operation; transitive
	sources map[int]set // the updates that a read must take its value from, where those are chosen
}

func (c *checker) problem(members, checked set) problem {
	p := problem{members: members, checked: checked & members, before: make([]set, len(c.operations))}
	for b := range members.each() {
		for a := range members.each() {
			first, second := &c.operations[a], &c.operations[b]
			inTurn := first.client == second.client && a < b
			if inTurn || c.model.realTime && first.to < second.from {
				p.before[b] |= only(a)
			}
		}
	}
	return p
}

// precede adds to a transitive relation that a precedes b.
func precede(before []set, a, b int) {
	for k := range before {
		if k == b || before[k].has(b) {
			before[k] |= before[a] | only(a)
		}
	}
}

// everybody is the client of a view that all share.
const everybody = -1

// view is an order that explains the responses of a client.
type view struct {
	client int
	order  []int
}

// seenBy restricts a problem to the operations in the view of a client.
func (c *checker) seenBy(p problem, client int) problem {
	if c.model.perClient {
		p.members &= c.ofClient(client) | ^c.ofKind(reads)
	}
	return p
}

// viewers returns the clients that need a view. One that reads nothing is content with any.
func (c *checker) viewers() (clients []int) {
	for client := range c.clients {
		if c.model.perClient && c.ofClient(client)&c.ofKind(reads) != 0 {
			clients = append(clients, client)
		}
	}
	if clients == nil {
		return []int{everybody}
	}
	return clients
}

// explain returns orders of the members that give the checked responses, or nil.
func (c *checker) explain(members, checked set) []view {
	p := c.problem(members, checked)
	if !c.model.causal {
		return c.views(p)
	}
	p.sources = map[int]set{}
	return c.chooseSources(p, slices.Collect(p.checked.each()))
}

func (c *checker) views(p problem) (views []view) {
	for _, client := range c.viewers() {
		w := c.newWalk(c.seenBy(p, client))
		if !w.extend(0) {
			return nil
		}
		views = append(views, view{client, w.order})
	}
	return views
}

// chooseSources tries the causal orders. There are several if the value of an open read has several origins.
func (c *checker) chooseSources(p problem, open []int) []view {
	if len(open) == 0 {
		return c.views(p)
	}
	read := open[0]
	origins := c.origins(p.members, read)
	if len(origins) > 1 && c.views(p) == nil {
		return nil
	}
	defer delete(p.sources, read)
	for _, sources := range origins {
		next := p
		next.before = slices.Clone(p.before)
		next.sources[read] = sources
		for source := range sources.each() {
			precede(next.before, source, read)
		}
		if cyclic := next.before[read].has(read); cyclic || !c.spend() {
			continue
		}
		if views := c.chooseSources(next, open[1:]); views != nil {
			return views
		}
	}
	return nil
}

// origins returns the sets of updates that can make up the response of a read: at most one write, and then appends.
func (c *checker) origins(members set, read int) (all []set) {
	o := &c.operations[read]
	updates := c.updatesOf(o.key) & members
	appended := updates & c.ofKind(appends)
	seen := map[set]bool{}
	var grow func(value string, used set)
	grow = func(value string, used set) {
		if !strings.HasPrefix(o.response, value) || seen[used] || !c.spend() {
			return
		}
		seen[used] = true
		if value == o.response {
			all = append(all, used)
		}
		for k := range (appended &^ used).each() {
			grow(value+c.operations[k].value, used|only(k))
		}
	}
	grow(c.initial[o.key], 0)
	for k := range (updates &^ appended).each() {
		grow(c.operations[k].value, only(k))
	}
	return all
}

// walk is a depth-first search for an order.
type walk struct {
	checker *checker
	problem
	values  []string // of each key
	made    []set    // the updates that make up each value
	order   []int
	visited map[position]bool

	// If responses is not nil, the walk collects there what the operation probed can return, and never gets past it.
	probed    int
	responses map[string]bool
}

type position struct {
	done, made set
	values     string
}

func (c *checker) newWalk(p problem) *walk {
	return &walk{
		checker: c, problem: p,
		values: slices.Clone(c.initial), made: make([]set, len(c.keys)), visited: map[position]bool{},
	}
}

// visit reports whether the walk is in a position for the first time.
func (w *walk) visit(done set) bool {
	at := position{done: done, values: strings.Join(w.values, "\n")}
	if len(w.sources) > 0 {
		for _, made := range w.made {
			at.made |= made
		}
	}
	known := w.visited[at]
	w.visited[at] = true
	return !known
}

// extend reports whether the order of the operations that are done can be completed, and completes it.
func (w *walk) extend(done set) bool {
	if done == w.members {
		return true
	}
	if !w.checker.spend() || !w.visit(done) {
		return false
	}
	var updates set
	for k := range (w.members &^ done).each() {
		if !w.enabled(k, done) {
			continue
		}
		if w.checker.operations[k].kind == reads {
			return w.take(k, done) // a read changes nothing, so postponing it cannot help
		}
		updates |= only(k)
	}
	for k := range updates.each() {
		if w.take(k, done) {
			return true
		}
	}
	return false
}

func (w *walk) enabled(k int, done set) bool {
	if w.before[k]&w.members&^done != 0 {
		return false
	}
	o := &w.checker.operations[k]
	_, response := o.apply(w.values[o.key])
	if w.responses != nil && k == w.probed {
		w.responses[response] = true
		return false
	}
	if sources, chosen := w.sources[k]; chosen && sources != w.made[o.key] {
		return false
	}
	return !w.checked.has(k) || response == o.response
}

func (w *walk) take(k int, done set) bool {
	o := &w.checker.operations[k]
	value, made := w.values[o.key], w.made[o.key]
	w.values[o.key], _ = o.apply(value)
	switch o.kind {
	case writes:
		w.made[o.key] = only(k)
	case appends:
		w.made[o.key] |= only(k)
	}
	w.order = append(w.order, k)
	if w.extend(done | only(k)) {
		return true
	}
	w.order = w.order[:len(w.order)-1]
	w.values[o.key], w.made[o.key] = value, made
	return false
}
