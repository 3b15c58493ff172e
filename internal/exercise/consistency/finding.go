package consistency

import (
	"context"
	"maps"
	"slices"
	"strings"
)

// maxSolutions is the number of ways to fill the blanks that are listed.
const maxSolutions = 256

// finding is what one model says about a history. Without solutions and a conflict, it is undecided.
type finding struct {
	model     model
	solutions []solution
	partial   bool // there may be more solutions
	conflict  set
	culprit   set      // at most one read of the conflict, without which the whole history holds
	reasons   []string // why the conflict is one
	implied   bool     // the model was not checked: the conflict is a weaker one's
}

// solution is a response for each blank, and the orders that explain the history then.
type solution struct {
	responses []string
	views     []view
}

func decide(ctx context.Context, h *history, m model) finding {
	c := newChecker(ctx, h, m)
	f := finding{model: m}
	c.fill(&f, h.observed(), slices.Collect(h.blanks().each()), nil)
	f.partial = f.partial || c.exhausted()
	if len(f.solutions) == 0 && !f.partial {
		f.conflict = c.conflict()
		f.reasons = newChecker(ctx, h, m).reasons(f.conflict)
		f.culprit = newChecker(ctx, h, m).culprit(f.conflict)
	}
	return f
}

// fill adds the solutions that begin with the given responses.
func (c *checker) fill(f *finding, checked set, open []int, responses []string) {
	views := c.explain(c.all(), checked)
	switch {
	case views == nil:
	case len(open) > 0:
		blank := open[0]
		for _, response := range c.candidates(checked, blank) {
			if f.partial || c.exhausted() {
				return
			}
			c.operations[blank].response = response
			c.fill(f, checked|only(blank), open[1:], append(responses, response))
		}
	case len(f.solutions) == maxSolutions:
		f.partial = true
	default:
		f.solutions = append(f.solutions, solution{slices.Clone(responses), views})
	}
}

// candidates returns a superset of an operation's possible responses: those that some beginning of an order gives it.
func (c *checker) candidates(checked set, k int) []string {
	w := c.newWalk(c.seenBy(c.problem(c.all(), checked), c.operations[k].client))
	w.probed = k
	w.responses = map[string]bool{}
	w.extend(0)
	return slices.Sorted(maps.Keys(w.responses))
}

// conflict returns few operations of a violating history that violate the model too, whatever the others return.
func (c *checker) conflict() set {
	members := c.all()
	drop := func(k int) {
		rest := members &^ only(k)
		if c.explain(rest, c.observed()) == nil && !c.exhausted() {
			members = rest
		}
	}
	for _, k := range slices.Backward(slices.Collect(c.ofKind(reads).each())) {
		drop(k)
	}
	for k := range (members &^ c.ofKind(reads)).each() {
		if !c.mayExplain(k, members&^only(k)) {
			drop(k)
		}
	}
	return members
}

// culprit returns the read of a conflict that starts last in real time, among those without whose response the whole
// history holds. It returns nothing if there is no such read, or no real time to prefer one by.
func (c *checker) culprit(conflict set) (found set) {
	if !c.timed {
		return 0
	}
	latest := -1
	for k := range (conflict & c.ofKind(reads) & c.observed()).each() {
		if start := c.operations[k].from; start > latest && c.explain(c.all(), c.observed()&^only(k)) != nil {
			found, latest = only(k), start
		}
	}
	return found
}

// mayExplain reports whether one of the others may owe its response to an update. Dropping such an update would
// construct a violation that the history does not have.
func (c *checker) mayExplain(update int, others set) bool {
	u := &c.operations[update]
	appended := c.updatesOf(u.key)&c.ofKind(appends) != 0
	for k := range others.each() {
		o := &c.operations[k]
		shows := o.response == u.value || appended && strings.Contains(o.response, u.value)
		if o.key == u.key && (o.kind == swaps || o.kind == reads && shows) {
			return true
		}
	}
	return false
}
