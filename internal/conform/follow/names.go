package follow

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Names are those of the nodes in a log. A log numbers its nodes, from 0 or from 1, with or without letters
// before the number, or it has other names for them, such as 101 and 102, which are taken in their order. Nodes of several kinds, with
// several letters, have the names that the model gives them.
type Names struct {
	Count  int // of nodes
	prefix string
	first  int
	others []string // the names, if they are no numbers
	nodes  []string // as the model calls them
	known  map[string]string
	kinds  bool     // there are several kinds of nodes
	cast   *casting // replaces the order, unless it is nil
}

var numbered = regexp.MustCompile(`^([A-Za-z]*)(\d{1,3})$`)

// Names finds the names of the nodes in a log, for a model that has so many nodes at most.
func (l *Log) Names(most int) *Names {
	var all []string
	for _, line := range l.Lines {
		all = append(all, line.Node)
		for _, f := range line.Facts {
			if f.Name == "from" || f.Name == "to" || f.Name == "server" {
				all = append(all, f.Value)
			}
		}
	}
	slices.Sort(all)
	all = slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
	n := &Names{first: 1, known: map[string]string{}}
	for _, name := range all {
		if found := numbered.FindStringSubmatch(name); found != nil {
			if n.prefix != "" && found[1] != "" && found[1] != n.prefix {
				return &Names{kinds: true}
			}
			k, _ := strconv.Atoi(found[2])
			n.prefix, n.first, n.Count = cmp.Or(found[1], n.prefix), min(n.first, k), max(n.Count, k+1)
		}
	}
	if n.Count -= n.first; n.Count <= 0 || n.Count > most && len(all) <= most {
		n.others, n.Count = all, len(all)
	}
	return n
}

// in returns the model's name for a node of the log. Other text is returned as it is.
func (n *Names) in(name string) string {
	if n.cast != nil && n.cast.nodes[name] != anyNode {
		return cmp.Or(n.cast.nodes[name], name)
	}
	if n.kinds || n.cast != nil {
		return name
	}
	if known, ok := n.known[name]; ok {
		return known
	}
	node := n.find(name)
	n.known[name] = node
	return node
}

func (n *Names) find(name string) string {
	k := slices.Index(n.others, name)
	if n.others == nil {
		k = -1
		if found := numbered.FindStringSubmatch(name); found != nil {
			number, _ := strconv.Atoi(found[2])
			k = number - n.first
		}
	}
	if k < 0 || k >= len(n.nodes) {
		return name
	}
	return n.nodes[k]
}

// All returns the names in the log, by those of the model's nodes.
func (n *Names) All() map[string]string {
	all := map[string]string{}
	for _, name := range n.nodes {
		all[name] = n.Text(name)
		if n.cast != nil {
			all[name] = n.logged(name)
		}
	}
	return all
}

// logged returns the name that is cast as a node, or else that of the node.
func (n *Names) logged(node string) string {
	for name, cast := range n.cast.nodes {
		if cast == node {
			return name
		}
	}
	return node
}

// Text replaces the names of the model's nodes in a text by those that they have in the log; of nodes that
// are only numbered there, by the model's letter and that number.
func (n *Names) Text(text string) string {
	return names.ReplaceAllStringFunc(text, func(name string) string {
		if n.cast != nil {
			return n.logged(name)
		}
		k := slices.Index(n.nodes, name)
		switch {
		case k < 0 || n.kinds, len(n.others) > 0 && k >= len(n.others): // which the log does not name
			return name
		case len(n.others) > 0:
			return n.others[k]
		case n.prefix == "":
			return strings.TrimRight(name, "0123456789") + strconv.Itoa(k+n.first)
		}
		return n.prefix + strconv.Itoa(k+n.first)
	})
}

var names = regexp.MustCompile(`\b[A-Za-z]+\d+\b`)
