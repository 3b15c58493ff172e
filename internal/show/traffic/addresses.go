package traffic

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
)

// address is what a whole trace shows about a key that messages use, but that names no node with variables.
type address struct {
	actors   []string // the nodes whose variables change when it sends or receives
	labelled bool     // it is in a From or To field; any other key of a network may be a topic or a kind of message
	active   bool     // it exchanges a message with a known node, so it does not mean nobody
	separate bool     // it takes steps under its own name, so it is no other name of a node
	indexes  bool     // it is a key of a table of queues, and has that table's lane
}

// directory collects the addresses of a trace.
type directory struct {
	*nodes
	declared  []string
	addresses map[string]*address
	addressed map[string]bool // the lanes that messages name directly
}

// resolveAddresses gives each unknown address one lane for the whole trace. That is the record, such as Server,
// whose variables change whenever any do as the address sends or receives. Otherwise it is a lane named after the
// address, except for a number that may mean nobody or everybody.
func (t *tracker) resolveAddresses(trace []explorer.Step, states [][]part) {
	d := &directory{t.nodes, behaviour.Lanes(trace), map[string]*address{}, map[string]bool{}}
	for _, p := range slices.Concat(states...) {
		d.collect(p)
	}
	if len(d.addresses) == 0 {
		return
	}
	for k := 1; k < len(trace); k++ {
		d.observe(t.newEvent(k, &trace[k], states[k-1], states[k]))
	}
	claims := map[string]int{}
	for _, a := range d.addresses {
		if len(a.actors) == 1 && !a.separate {
			claims[a.actors[0]]++
		}
	}
	for key, a := range d.addresses {
		switch sole := strings.Join(a.actors, " "); {
		case len(a.actors) == 1 && !a.separate && claims[sole] == 1 && t.isRecord(sole) && !d.addressed[sole]:
			for _, lane := range t.byKey[key] {
				t.aliases[lane] = sole
			}
			t.byKey[key], t.resolved[key] = []string{sole}, true
		case a.labelled && !numeric(key):
			t.add(key, key)
			t.resolved[key] = true
		case a.labelled && a.active && len(a.actors) == 0 && key[0] != '-' && !a.indexes:
			if t.byKey[key] == nil {
				t.add(key, "node"+key)
			}
			t.resolved[key] = true
		default:
			t.unclear[key] = len(a.actors) > 0
		}
	}
}

func (d *directory) known(key string) bool {
	return slices.ContainsFunc(d.byKey[key], func(lane string) bool {
		return d.stateful[lane] || slices.Contains(d.declared, lane)
	})
}

func (d *directory) entry(key string) *address {
	if d.addresses[key] == nil {
		d.addresses[key] = &address{}
	}
	return d.addresses[key]
}

// collect notes the addresses of the messages in a part of a state.
func (d *directory) collect(p part) {
	if !p.network() {
		return
	}
	if d.owner(p.place) != "" && len(p.keys) > 0 && !d.known(p.keys[0]) {
		d.entry(p.keys[0]).indexes = true
	}
	for _, it := range p.items {
		from, to, _ := endsOf(it.value)
		ends := []string{from, to, p.linkFrom, p.linkTo}
		for _, key := range slices.Concat(ends, p.keys) {
			if d.known(key) {
				d.addressed[d.lane(key)] = true
			} else if key != "" {
				a := d.entry(key)
				a.labelled = a.labelled || slices.Contains(ends, key)
			}
		}
	}
}

// observe notes what a step shows about the address that receives in it or, if none does, about those that send.
func (d *directory) observe(e *event) {
	if e.verb != receives && e.verb != unspecified {
		return
	}
	var removed, added []message
	for _, c := range e.changes {
		if c.network() {
			for _, it := range c.removed {
				removed = append(removed, message{place: c.place, item: it})
			}
			for _, it := range c.added {
				added = append(added, message{place: c.place, item: it})
			}
		}
	}
	if len(removed) == 1 {
		d.observeReceipt(e, &removed[0])
	}
	if len(removed) > 0 || e.verb == receives {
		return
	}
	for k := range added {
		d.observeSend(e, &added[k])
	}
}

func (d *directory) observeReceipt(e *event, m *message) {
	from, to, _ := endsOf(m.value)
	from = cmp.Or(from, m.linkFrom)
	changes := func(key string) bool { return slices.Contains(e.changed, d.lane(key, e.changed...)) }
	if e.verb != receives && (!d.known(from) || changes(from)) {
		return // the sender may be withdrawing it
	}
	if to == "" && !slices.ContainsFunc(m.keys, changes) {
		to = m.linkTo
		if unknown := slices.DeleteFunc(slices.Clone(m.keys), d.known); to == "" && len(unknown) == 1 {
			to = unknown[0]
		}
	}
	if a := d.addresses[to]; a != nil && to != from {
		a.actsAs(e.changed)
		a.active = a.active || e.verb == receives && (from == "" || d.known(from))
	}
}

func (d *directory) observeSend(e *event, m *message) {
	from, to, _ := endsOf(m.value)
	from, to = cmp.Or(from, m.linkFrom), cmp.Or(to, m.linkTo)
	if a := d.addresses[from]; a != nil {
		a.actsAs(e.changed)
		a.active = a.active || from != "0" && d.known(to) // an unset field looks like node 0
		a.separate = a.separate || slices.ContainsFunc(e.Args, func(arg string) bool { return unquoted(arg) == from })
	}
	if from != "" || len(e.changed) > 0 || d.stateful[e.named] {
		return
	}
	for _, key := range m.keys { // no other sender is in sight, so the queue may be the sender's
		if a := d.addresses[key]; a != nil && key != to {
			a.separate = true
		}
	}
}

func (a *address) actsAs(lanes []string) {
	for _, lane := range lanes {
		if !slices.Contains(a.actors, lane) {
			a.actors = append(a.actors, lane)
		}
	}
}
