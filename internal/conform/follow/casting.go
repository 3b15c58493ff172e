package follow

// This file decides which node of the model a name in the log is, and which argument of an action is its actor.
// Both are guesses: a valid log needs one casting for all its lines, and a rejection must hold for any.

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// casting is a reading of the nodes in a log. Names that it does not mention stand for themselves.
type casting struct {
	nodes   map[string]string // by name: a node of the model, each at most once, or outsider, or anyNode
	actors  map[string]int    // by action: the position of the actor among its node arguments, or anyActor
	loosest bool              // nothing is chosen, so a rejection is a verdict
}

const (
	outsider = "" // a process that the model does not name, such as a server
	anyNode  = "*"
	anyActor = -1

	mostCastings = 100 // searches
)

// is reports whether a name is cast in a certain way.
func (c *casting) is(name, node string) bool {
	if c == nil {
		return false
	}
	cast, ok := c.nodes[name]
	return ok && cast == node
}

// has reports whether any name is cast in a certain way.
func (c *casting) has(node string) bool {
	return c != nil && slices.Contains(slices.Collect(maps.Values(c.nodes)), node)
}

func (c *casting) clone() *casting {
	return &casting{nodes: maps.Clone(c.nodes), actors: maps.Clone(c.actors)}
}

// describe lists the choices.
func (c *casting) describe() (choices []string) {
	for name, node := range c.nodes {
		if node != outsider {
			choices = append(choices, name+" is "+node)
		} else if role.MatchString(name) {
			choices = append(choices, name+" acts for any node")
		}
	}
	for action, k := range c.actors {
		if k > 0 {
			choices = append(choices, fmt.Sprintf(`"node" of %s is its node argument %d`, action, k+1))
		}
	}
	return choices
}

// role matches the names of processes that act for others. Nothing else tells a server that releases a client's lock
// from another client that does.
var role = regexp.MustCompile(`(?i)(?:^tm|server|service|coord(?:inator)?|master|manager|controller|broker|admin)$`)

// usage is how a log uses the names of nodes.
type usage struct {
	names     []string            // of the lines, sorted
	agent     string              // the only one of them that denotes a role, or ""
	loggers   map[string][]string // by action
	mentioned map[string]bool     // the words in values, except numbers
	asNodes   map[string]bool     // the values that a loose search has compared with nodes
	arity     map[string]int      // by action: the greatest number of node arguments, if that is more than one
}

func newUsage(log *Log) usage {
	u := usage{nil, "", map[string][]string{}, map[string]bool{}, map[string]bool{}, map[string]int{}}
	for _, line := range log.Lines {
		for _, kind := range line.Kinds {
			if line.Node != "" && !slices.Contains(u.loggers[kind.Action], line.Node) {
				u.loggers[kind.Action], u.names = append(u.loggers[kind.Action], line.Node), append(u.names, line.Node)
			}
		}
		for _, fact := range line.Facts {
			for _, word := range loggedWords(fact.Value) {
				u.mentioned[word] = !number.MatchString(word)
			}
		}
	}
	slices.Sort(u.names)
	u.names = slices.Compact(u.names)
	roles := slices.DeleteFunc(slices.Clone(u.names), func(name string) bool { return !role.MatchString(name) })
	if len(roles) == 1 {
		u.agent = roles[0]
	}
	return u
}

// guessed returns the names that the model lacks, and the processes that are left for them. If it lacks a number, the
// log may count differently, so all numbers are guessed.
func (u usage) guessed(processes []string) (names, left []string) {
	lacks := func(name string) bool { return !slices.Contains(processes, name) }
	shifted := slices.ContainsFunc(u.names, func(name string) bool { return lacks(name) && number.MatchString(name) })
	for _, name := range u.names {
		if len(processes) > 0 && (lacks(name) || shifted && number.MatchString(name)) {
			names = append(names, name)
		}
	}
	return names, slices.DeleteFunc(slices.Clone(processes), func(p string) bool {
		return (u.mentioned[p] || slices.Contains(u.names, p)) && !slices.Contains(names, p)
	})
}

// obvious returns the casting of a TLA+ module that is tried first: names in order, and first arguments.
func (u usage) obvious(n *Names) *casting {
	c := &casting{nodes: map[string]string{}}
	names, left := u.guessed(n.nodes)
	for _, name := range names {
		c.nodes[name] = outsider
		if len(left) > 0 && name != u.agent {
			k := max(0, slices.Index(left, n.find(name)))
			c.nodes[name] = left[k]
			left = slices.Delete(left, k, k+1)
		}
	}
	return c
}

// processes returns the nodes of the model, and the other processes that have steps in the states found so far.
func (g *locals) processes() []string {
	others := map[string]bool{}
	for _, states := range g.all {
		for _, l := range states {
			for _, m := range slices.Concat(l.moves, l.sends) {
				if m.node != "" && !slices.Contains(g.names.nodes, m.node) {
					others[m.node] = true
				}
			}
		}
	}
	return slices.Concat(g.names.nodes, slices.Sorted(maps.Keys(others)))
}

// guesses reports whether the first casting may be the reason for a rejection. It is not if all nodes are alike.
func (f *follower) guesses() bool {
	if f.raft || len(f.names.nodes) == 0 || slices.ContainsFunc(f.usage.names, f.missingNode) {
		return false
	}
	all := f.processes()
	names, _ := f.usage.guessed(all)
	if f.m.Interpreted != nil {
		return len(names)+len(f.usage.arity) > 0
	}
	kind := func(node string) string { return strings.TrimRight(node, "0123456789") }
	return names != nil && slices.ContainsFunc(all, func(p string) bool { return kind(p) != kind(all[0]) })
}

// provisional reports whether a rejection will be replaced by that of the loosest casting.
func (a *Answer) provisional() bool {
	if c := a.Log.cast; c != nil {
		return !c.loosest
	}
	return a.f.m.Interpreted != nil && a.f.guesses()
}

// caster searches for a casting with which a log is valid.
type caster struct {
	search  func(*casting) (*Answer, error)
	names   []string // to be cast
	actions []string // with several node arguments
	left    []string // the processes that the names may be
	arity   map[string]int
	apart   bool // the search needs the node of every line
	tries   int
	stuck   string // the name or action that no choice fitted, after the most choices
	depth   int
	stopped string // why a search stopped
}

// recast replaces an answer that failed with the first casting.
func recast(first *Answer, search func(*Log) (*Answer, error)) (a *Answer, err error) {
	s := &caster{apart: first.f.s.Local, search: func(c *casting) (*Answer, error) {
		log := *first.Log
		log.cast = c
		log.refill()
		return search(&log)
	}}
	open := &casting{nodes: map[string]string{}, actors: map[string]int{}, loosest: true}
	s.names, s.left = first.f.usage.guessed(first.f.processes())
	tooSmall := first.f.m.Interpreted == nil && first.limited != ""
	if tooSmall && len(s.names) > len(s.left) {
		return first, nil
	}
	for _, name := range s.names {
		open.nodes[name] = anyNode
	}
	for action := range first.f.usage.loggers {
		open.actors[action] = anyActor
	}
	a = first
	if !s.apart {
		if a, err = s.search(open); err != nil || a.rejected() || a.Stopped {
			return a, err
		}
	}
	u := a.f.usage
	_, s.left = u.guessed(a.f.processes())
	for _, name := range slices.Sorted(maps.Keys(u.asNodes)) {
		if !slices.Contains(u.names, name) {
			s.names, open.nodes[name] = append(s.names, name), anyNode
		}
	}
	s.actions, s.arity = slices.Sorted(maps.Keys(u.arity)), u.arity
	if b, err := s.extend(open, 0); b != nil || err != nil {
		return b, err
	}
	switch {
	case tooSmall:
		return first, nil
	case a.Undecided == "":
		a.Undecided, a.doubted = s.reason(), true
	}
	return a, nil
}

// extend makes the remaining choices, and returns a valid answer or nil.
func (s *caster) extend(c *casting, depth int) (*Answer, error) {
	var choices []*casting
	var subject string
	if depth < len(s.names) {
		subject = s.names[depth]
		for _, node := range append(slices.Clip(s.left), outsider) {
			if node == outsider || !c.has(node) {
				choices = append(choices, c.clone())
				choices[len(choices)-1].nodes[subject] = node
			}
		}
	} else if depth < len(s.names)+len(s.actions) {
		subject = s.actions[depth-len(s.names)]
		for k := range s.arity[subject] {
			choices = append(choices, c.clone())
			choices[k].actors[subject] = k
		}
	}
	if depth >= s.depth {
		s.stuck, s.depth = subject, depth
	}
	last := depth+1 == len(s.names)+len(s.actions)
	for _, next := range choices {
		if s.tries >= mostCastings {
			break
		}
		if last || !s.apart {
			s.tries++
			a, err := s.search(next)
			switch {
			case err != nil && !s.apart:
				return nil, err
			case err != nil: // an outsider
				continue
			case a.Stopped:
				s.tries, s.stopped = mostCastings, a.Undecided
				return nil, nil
			case last && a.valid() && !a.miscast():
				return a, nil
			case last || a.rejected():
				continue
			}
		}
		if a, err := s.extend(next, depth+1); a != nil || err != nil {
			return a, err
		}
	}
	return nil, nil
}

func (s *caster) reason() string {
	if s.stopped != "" {
		return "the search for a reading of the log's nodes stopped: " + s.stopped
	}
	if s.depth >= len(s.names) {
		return fmt.Sprintf(`no behaviour was found in which "node" is the same argument of %s on all lines`, s.stuck)
	}
	return fmt.Sprintf(`the model has no node %.60[1]s, and no behaviour was found in which %.60[1]s is one of its `+
		`nodes throughout and differs from the others; use the same names in the log and the model, or omit "node" `+
		`if %.60[1]s is a coordinator`, s.stuck)
}

// miscast reports whether a logged step changes the variables of its first node argument, but not those of its actor.
func (r *Result) miscast() bool {
	return slices.ContainsFunc(r.logged(), func(s *step) bool {
		return len(s.among) > 1 && r.f.names.cast.actors[r.f.m.Actions[s.action].Name] > 0 &&
			r.f.changes(s.among[0], s.move) && !r.f.changes(s.node, s.move)
	})
}

// changes reports whether a step changes a node's own variables.
func (g *locals) changes(node string, m *move) bool {
	own := func(l *local) (texts []string) {
		g.s.Load(l.state)
		for _, f := range g.s.Variables(node) {
			if v, ok := f.Value.At(node); ok {
				texts = append(texts, v.String())
			}
		}
		return texts
	}
	return !slices.Equal(own(m.from), own(m.to))
}

// mayBe reports whether a logged value may be a node of the model, because not all names are cast.
func (g *locals) mayBe(logged, node string) bool {
	if !g.loose || !slices.Contains(g.names.nodes, node) || isNone(logged) || isStructure(logged) {
		return false
	}
	if cast, ok := g.names.cast.nodes[logged]; ok {
		return cast == anyNode
	}
	if slices.Contains(g.names.nodes, logged) || number.MatchString(node) && number.MatchString(logged) {
		return false
	}
	g.usage.asNodes[logged] = true
	return true
}
