package traffic

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// nodes knows the nodes of a trace, and the parts of the state that belong to each.
type nodes struct {
	byKey     map[string][]string // the lanes that a key can stand for; several kinds of nodes may share a number
	prefixes  map[string]string   // by the shape of a table of nodes: what precedes a numeric key in a lane's name
	records   map[string]string   // by variable: the lane of a record that is a single node, such as Server
	stateful  map[string]bool     // the lanes that have variables of their own
	aliases   map[string]string   // by the lane that an address would have: the record that the address stands for
	resolved  map[string]bool     // the addresses that are no node's key, and that have been given a lane
	unclear   map[string]bool     // the addresses that nodes act for, but that stand for no single one
	constants map[string]string   // the names that replace those of numbered lanes
}

func (n *nodes) add(key, lane string) {
	if key != "" && !slices.Contains(n.byKey[key], lane) {
		n.byKey[key] = append(n.byKey[key], lane)
	}
}

// findNodes collects the declared nodes, the names in messages, the keys of tables of nodes, the records that are
// nodes, and the arguments that the state stores in a field such as Holder.
func findNodes(steps []explorer.Step, s *survey, states [][]part) *nodes {
	n := &nodes{
		byKey: map[string][]string{}, prefixes: map[string]string{}, records: map[string]string{},
		stateful: map[string]bool{}, aliases: map[string]string{}, resolved: map[string]bool{},
		unclear: map[string]bool{},
	}
	for _, lane := range behaviour.Lanes(steps) {
		if lane != behaviour.Elsewhere {
			n.add(lane, lane)
		}
	}
	declared := len(n.byKey) > 0
	first, args := map[string]bool{}, map[string]bool{}
	processes, areData := map[string]bool{}, argumentsAreData(steps, slices.Concat(states...))
	for _, step := range steps {
		switch process := processOf(&step); {
		case declared: // the model names its processes, so this argument may be anything, such as a stream's number
		case numeric(process):
			processes[process] = true // it may be an amount, so it needs a table
		case !areData:
			n.add(process, process)
		}
		for k, arg := range step.Args {
			arg = unquoted(arg)
			first[arg], args[arg] = first[arg] || k == 0, true
		}
	}
	ends := map[string]bool{}
	for _, p := range slices.Concat(states...) {
		if name := text(p.value); !declared && first[name] && !numeric(name) && is(p.name, nodeWords) {
			n.add(name, name)
		}
		for _, it := range p.items {
			from, to, parties := endsOf(it.value)
			for _, name := range append(parties, from, to) {
				ends[name] = ends[name] || p.network()
				named := p.network() && (name == from || name == to) || first[name] && !declared
				if named && !numeric(name) {
					n.add(name, name)
				}
			}
		}
	}
	n.addTables(s, func(t *table) bool {
		some := func(f func(string) bool) bool { return slices.ContainsFunc(t.keys, f) }
		if some(func(key string) bool { return n.byKey[key] != nil }) {
			return true
		}
		likeNodes := mentions(t.name, nodeWords) || t.network() || is(t.name, []string{"pc", "role", "phase"})
		if !s.varies[t.shape] && !t.network() && some(func(key string) bool { return processes[key] }) {
			return true
		}
		if declared {
			return likeNodes && !t.network() && some(func(key string) bool { return ends[key] })
		}
		if likeNodes {
			return some(func(key string) bool { return args[key] || ends[key] || t.records })
		}
		// A map that gains keys, or an array that is no table of records, more likely holds data.
		return !s.varies[t.shape] && some(func(key string) bool {
			return ends[key] || first[key] && (t.records || !numeric(key))
		})
	})
	for _, step := range steps {
		if process := processOf(&step); !declared && step.ProcessConstant != "" && n.byKey[process] == nil {
			n.add(process, process)
		}
	}
	if len(states) > 0 {
		n.addRecords(states[0], declared)
	}
	if !declared {
		n.addCorrespondents(slices.Concat(states...))
	}
	return n
}

// addCorrespondents adds the numbers that are in no table, but both send to a node and receive from one: a server 0
// beside clients 1 and 2, say. A number that only sends or only receives may mean nobody or everybody.
func (n *nodes) addCorrespondents(parts []part) {
	sends, receives := map[string]bool{}, map[string]bool{}
	for _, p := range parts {
		for _, it := range p.items {
			if from, to, _ := endsOf(it.value); p.network() {
				sends[from] = sends[from] || n.byKey[to] != nil
				receives[to] = receives[to] || n.byKey[from] != nil
			}
		}
	}
	for key := range sends {
		if sends[key] && receives[key] && numeric(key) && n.byKey[key] == nil {
			n.add(key, "node"+key)
		}
	}
}

// addTables adds the keys of the tables of nodes. A table of records with numeric keys is a kind of node, named
// after the table. Other tables with numeric keys belong to the only kind that has those keys.
func (n *nodes) addTables(s *survey, ofNodes func(*table) bool) {
	tables := slices.DeleteFunc(slices.Clone(s.tables), func(t *table) bool { return !ofNodes(t) })
	declared := func(t *table) bool { return slices.Contains(n.byKey[t.keys[0]], t.keys[0]) }
	kinds := slices.DeleteFunc(slices.Clone(tables), func(t *table) bool {
		named := t.records || t.name != singular(t.name) && is(singular(t.name), nodeWords) // as in Workers []Status
		return !named || !numeric(t.keys[0]) || declared(t)
	})
	for _, t := range tables {
		prefix := ""
		switch fitting := slices.DeleteFunc(slices.Clone(kinds), func(kind *table) bool {
			return slices.ContainsFunc(t.keys, func(key string) bool { return !slices.Contains(kind.keys, key) })
		}); {
		case !numeric(t.keys[0]) || declared(t):
		case slices.Contains(kinds, t):
			prefix = singular(t.name)
		case len(kinds) == 0:
			prefix = "node"
		case len(fitting) == 1:
			prefix = singular(fitting[0].name)
		default:
			continue
		}
		n.prefixes[t.shape] = prefix
		for _, key := range t.keys {
			n.add(key, prefix+key)
			n.stateful[prefix+key] = n.stateful[prefix+key] || !t.network()
		}
	}
}

// addRecords adds the top-level records that messages name, that are named like nodes, or that have an inbox.
func (n *nodes) addRecords(state []part, declared bool) {
	for _, p := range state {
		name := p.variable()
		if !strings.HasPrefix(p.shape, "."+name+".") || mentions(name, networkWords) {
			continue
		}
		lane := ""
		for key := range n.byKey {
			if strings.EqualFold(key, name) {
				lane = max(lane, key)
			}
		}
		if lane == "" && !declared && p.table == "" && (is(name, nodeWords) || mentions(p.name, networkWords)) {
			lane = name
		}
		if lane != "" {
			n.add(lane, lane)
			n.records[name], n.stateful[lane] = lane, true
		}
	}
}

// owner returns the node to which a place belongs, or "".
func (n *nodes) owner(p place) string {
	if lane := n.records[p.variable()]; lane != "" {
		return lane
	}
	if prefix, ok := n.prefixes[p.table]; ok && len(p.keys) > 0 {
		return cmp.Or(n.aliases[prefix+p.keys[0]], prefix+p.keys[0])
	}
	return ""
}

// lane returns the node that a key stands for. If it can stand for several, that is the only one of them among the
// likely nodes. It returns "" if there is none.
func (n *nodes) lane(key string, likely ...string) string {
	lanes := n.byKey[key]
	if len(lanes) > 1 {
		lanes = slices.DeleteFunc(slices.Clone(lanes), func(l string) bool { return !slices.Contains(likely, l) })
	}
	if len(lanes) != 1 {
		return ""
	}
	return lanes[0]
}

// named returns the first node among the arguments of a step. A number counts only if that node's variables
// change, since it may as well be an amount or a position.
func (n *nodes) named(args, changed []string) string {
	for _, arg := range args {
		arg = unquoted(arg)
		if lane := n.lane(arg, changed...); lane != "" && (!numeric(arg) || slices.Contains(changed, lane)) {
			return lane
		}
	}
	return ""
}

func unquoted(arg string) string { return strings.Trim(arg, `"`) }

// endsOf returns the keys of a message's sender and receiver, and those in fields that may be either.
func endsOf(v machine.Value) (from, to string, parties []string) {
	if v.Kind != machine.RecordValue {
		return "", "", nil
	}
	for _, f := range v.Fields {
		switch key := text(f.Value); {
		case key == "" || f.Value.Atom == true || f.Value.Atom == false:
		case from == "" && is(f.Name, senderFields):
			from = key
		case to == "" && is(f.Name, receiverFields):
			to = key
		case is(f.Name, nodeWords):
			parties = append(parties, key)
		}
	}
	return from, to, parties
}
