package follow

// This file ties a node that only the log has to one node of a TLA+ module. The first search lets it take any step, so
// it may stand for different nodes on different lines.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// untied returns the first step in which a node of the log stands for a node of the module without being tied to it,
// or nil. A coordinator does not: it alone logs its actions, and changes no variables of a node that logs nothing.
func (r *Result) untied() *step {
	g := r.f.locals
	for _, s := range r.logged() {
		if s.node == "" || !slices.Contains(g.foreign, s.node) || g.ties[s.node] != "" {
			continue
		}
		peer := slices.ContainsFunc(g.foreign, func(n string) bool {
			return n != "" && n != s.node && g.usage.first[[2]string{n, g.m.Actions[s.action].Name}] != nil
		})
		for _, node := range s.among {
			if !g.usage.writes[node] && (peer || g.changes(node, s.from.state, s.to.state)) {
				return s
			}
		}
	}
	return nil
}

// tie returns a consistent answer in which the node of a step is one node of the module that no other node of the log
// is, or else the reason why it has found none.
func (r *rereader) tie(a *Answer, s *step) (b *Answer, reason string, err error) {
	taken := slices.Collect(maps.Values(a.Log.ties))
	for _, node := range slices.Concat(s.among, a.f.names.nodes) {
		if a.f.usage.writes[node] || slices.Contains(taken, node) || r.tries > mostReadings {
			continue
		}
		taken = append(taken, node)
		log := *a.Log
		log.ties = map[string]string{s.node: node}
		maps.Copy(log.ties, a.Log.ties)
		if b, err = r.search(&log); err != nil {
			return nil, "", err
		}
		if b.Stopped {
			return nil, fmt.Sprintf("the search for the module's name of node %s stopped: %s", s.line.Node, b.Undecided), nil
		}
		if b.valid() {
			var why string
			if b, why, err = r.consistent(b); b != nil || err != nil {
				return b, "", err
			}
			reason = cmp.Or(reason, why)
		}
		r.tries++
	}
	const text = `the module has no node %[1]s, and no behaviour was found in which %[1]s is one of its nodes ` +
		`throughout and differs from the others; use the log's names in the configuration, ` +
		`or omit "node" if %[1]s is a coordinator`
	return nil, cmp.Or(reason, fmt.Sprintf(text, s.line.Node)), nil
}
