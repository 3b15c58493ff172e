package library

import (
	"slices"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var relation = map[string]*Operator{"TransitiveClosure": {F2: transitiveClosure}}

// graphs holds the local operators of both modules of graphs. Their operator argument gives the successors of a node.
var graphs = map[string]*Operator{
	// Reach is the set of the nodes that can be reached from a set, including the set.
	"Reach": {F: func(_ *Env, args []val, ops []Op) val {
		seen := args[0]
		for queue := slices.Clone(seen.Elems()); len(queue) > 0; queue = queue[1:] {
			fresh := value.Minus(ops[0](queue[0]), seen)
			seen, queue = value.Union(seen, fresh), append(queue, fresh.Elems()...)
		}
		return seen
	}},
	// Walks is the set of the paths that start in a set and repeat no node.
	"Walks": {F: func(_ *Env, args []val, ops []Op) val {
		var all []val
		var extend func(path []val, next val)
		extend = func(path []val, next val) {
			for _, n := range next.Elems() {
				if !slices.ContainsFunc(path, func(m val) bool { return value.Same(m, n) }) {
					all = collect(all, value.Concat(path, []val{n}))
					extend(append(path, n), ops[0](n))
				}
			}
		}
		extend(nil, args[0])
		return value.Set(all...)
	}},
}

// transitiveClosure is Warshall's algorithm.
func transitiveClosure(r, s val) val {
	pairs, n := value.Product(s, s).Norm(), len(s.Elems())
	related := make([]val, n*n)
	for i, pair := range pairs.Elems() {
		related[i] = value.Bool(r.Apply(pair).Bool())
	}
	for via := range n {
		for from := range n {
			for to := 0; to < n && related[from*n+via].Bool(); to++ {
				if related[via*n+to].Bool() {
					related[from*n+to] = value.Bool(true)
				}
			}
		}
	}
	return value.Func(pairs, related...)
}
