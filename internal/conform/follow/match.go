package follow

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// likeness has the steps from a state that match a line, as far as they are known.
type likeness struct {
	moves   []*move
	ignored []*move // the line may also be about one of these messages, which had no effect

	seen     [3]int // how many of the state's moves, sends and messages were looked at
	answered int    // and how many messages for their answers
}

// like finds the steps from a state that match a line. Systems log a message before they look at it, so that the line
// may be about one that the node ignores. Text may tell one step in several lines.
func (g *locals) like(l *local, line *Line) *likeness {
	g.expand(l)
	if g.isBatch(line) {
		return g.batches(l, line)
	}
	k := l.likeness[line]
	if k != nil && g.closed {
		return k
	}
	if k == nil {
		k = &likeness{}
		l.likeness[line] = k
		for _, kind := range line.Kinds {
			again := &move{idle: true, action: g.action(kind), node: g.names.in(line.Node), received: -1, from: l, to: l}
			if line.Prose && l.by.has(again.action) && (kind.After || !slices.Contains(g.handlers, again.action)) && g.fits(again, line.Facts) {
				k.ignored = append(k.ignored, again)
			}
		}
	}
	heard := g.hears(line, l)
	for _, kind := range line.Kinds {
		if kind.After {
			continue
		}
		a := g.action(kind)
		is := func(m *move) bool {
			return m.action == a && g.mayTake(line, m) && g.matches(m, kind, line)
		}
		for _, m := range slices.Concat(l.moves[k.seen[0]:], l.sends[k.seen[1]:]) {
			if is(m) {
				k.moves = append(k.moves, m)
			}
		}
		if !slices.Contains(g.handlers, a) {
			continue
		}
		for _, received := range heard[k.seen[2]:] {
			m := &move{idle: true, action: a, node: g.nodes[l.node], received: received, from: l, to: l}
			if l.takes.has(received) {
				if m := g.receive(l, a, received); m != nil && m.to == l && is(m) {
					k.moves = append(k.moves, m)
				}
			} else if g.handles(a, received) && g.hasAll(m, kind.Facts) && g.hasAll(m, line.Facts) {
				k.ignored = append(k.ignored, m)
			}
		}
	}
	k.seen = [3]int{len(l.moves), len(l.sends), len(heard)}
	if g.answered && len(k.moves) == 0 {
		g.answers(k, l, line)
	}
	return k
}

// answers looks for steps that match a line only because of a value in the answer that the node sends.
func (g *locals) answers(k *likeness, l *local, line *Line) {
	to := g.messagesTo(l.node)
	for _, kind := range line.Kinds {
		if a := g.action(kind); slices.Contains(g.handlers, a) && !kind.After {
			for _, received := range to[k.answered:] {
				if m := g.receive(l, a, received); m != nil && m.to == l && g.matches(m, kind, line) {
					k.moves = append(k.moves, m)
				}
			}
		}
	}
	k.answered = len(to)
}

// receive returns the step in which a node receives a message; or nil if it does not.
func (g *locals) receive(l *local, action, message int) (m *move) {
	g.poll()
	g.s.Load(l.state)
	g.s.Receive(action, message, func(t *machine.Taken) {
		if t.Excess != "" {
			g.excess = t.Excess
			return
		}
		m = &move{action: action, node: t.Node, received: message, sent: slices.Clone(t.Sent), from: l, to: l}
		if !t.Still {
			m.to = g.led(l, t)
		}
	})
	return m
}

// hearing is which messages to its node a line may be about.
type hearing struct {
	messages []int
	seen     int
}

// hears lists the messages to its node that a line may be about, of those found so far. A message is out if one of
// its fields differs from the line's value of that name, unless a variable has that name, too.
func (g *locals) hears(line *Line, l *local) []int {
	h := g.hearings[line]
	if h == nil {
		h = &hearing{}
		g.hearings[line] = h
	}
	to := g.messagesTo(l.node)
	for ; h.seen < len(to); h.seen++ {
		fields := g.fieldsOf(to[h.seen])
		if !slices.ContainsFunc(line.Facts, func(f Fact) bool {
			if value, ok := fields[f.Name]; !ok || g.same(f.Value, value) {
				return false
			}
			_, variable := g.variable(l, f.Name, g.names.in(line.Node))
			return !variable
		}) {
			h.messages = append(h.messages, to[h.seen])
		}
	}
	return h.messages
}

// fits reports whether a step matches the values that the log tells. Each must be a value of the message that the
// step receives, or of one that it sends, or of a variable of its node, before or after the step: a log is written
// somewhere in between. A value whose name none of these has is ignored.
func (g *locals) fits(m *move, facts []Fact) bool {
	g.poll()
	var room [8]Fact
	open := room[:0]
	for _, fact := range facts {
		if value, ok := g.received(m)[fact.Name]; ok && g.same(fact.Value, value) ||
			g.shows(m, m.from, fact) || g.shows(m, m.to, fact) {
			continue
		}
		if slices.ContainsFunc(m.from.from[m.received], func(first *local) bool { return g.shows(m, first, fact) }) {
			continue
		}
		if open = append(open, fact); len(m.sent) == 0 && g.known(m, fact.Name) {
			return false
		}
	}
	// One sent message must have all the values that are still open, except those whose names neither it nor the step
	// has.
	isOpen := func(fields map[string]string) bool {
		return slices.ContainsFunc(open, func(fact Fact) bool {
			value, ok := fields[fact.Name]
			return ok && !g.same(fact.Value, value) || !ok && g.known(m, fact.Name)
		})
	}
	return len(open) == 0 || len(m.sent) == 0 || slices.ContainsFunc(m.sent, func(sent int) bool { return !isOpen(g.fieldsOf(sent)) })
}

// hasAll reports whether a step matches all facts, and has a value for each of their names apart from the messages
// that it sends.
func (g *locals) hasAll(m *move, facts []Fact) bool {
	return g.fits(m, facts) && !slices.ContainsFunc(facts, func(f Fact) bool { return !g.known(m, f.Name) })
}

// states lists the states that a line may tell the variables of: that before the step, and that after it. Systems do at
// once what are several steps of the model, in which a node receives the same message: they adopt its term, and handle it.
func (m *move) states() []*local {
	return append(slices.Clone(m.from.from[m.received]), m.from, m.to)
}

// holds reports whether a variable of a node has a value in a state.
func (g *locals) holds(l *local, fact Fact, node string) bool {
	key := holding{fact, node}
	is, known := l.holds[key]
	if !known {
		value, ok := g.variable(l, fact.Name, node)
		numbers := g.numbers
		if is = ok && g.is(value, fact.Value); ok && !is && g.m.Interpreted != nil && !number.MatchString(fact.Value) {
			whole, _ := g.variable(l, fact.Name, "") // the log may have the values of all nodes
			is = g.is(whole, fact.Value)
		}
		if is && g.numbers > numbers {
			g.numbered[fact.Name] = true
		}
		l.holds[key] = is
	}
	return is
}

// holding is a value that a variable of a node may have.
type holding struct {
	Fact
	node string
}

// known reports whether a step has a value of this name, apart from the messages that it sends.
func (g *locals) known(m *move, name string) bool {
	_, inMessage := g.received(m)[name]
	_, inState := g.variable(m.from, name, m.node)
	return inMessage || inState
}

// misfit is a value that a step does not have.
type misfit struct {
	Fact
	has []string // the values that it has instead; nil if it has none of this name
}

// open lists the values that neither the received message nor the variables of the node have.
func (g *locals) open(m *move, facts []Fact) (open []misfit) {
	for _, fact := range facts {
		not := misfit{Fact: fact}
		if value, ok := g.received(m)[fact.Name]; ok {
			not.has = append(not.has, value)
		}
		for _, l := range m.states() {
			if value, ok := g.variable(l, fact.Name, m.node); ok {
				if text := value.String(); g.shows(m, l, fact) {
					not.has = append(not.has, fact.Value)
				} else if !slices.Contains(not.has, text) {
					not.has = append(not.has, text)
				}
			}
		}
		if !slices.ContainsFunc(not.has, func(value string) bool { return g.same(fact.Value, value) }) {
			open = append(open, not)
		}
	}
	return open
}

// misfits lists the values of a line that a step does not have.
func (g *locals) misfits(m *move, facts []Fact) []misfit {
	open := g.open(m, facts)
	if len(open) == 0 {
		return nil
	}
	// The open values may be those of a sent message: take the message with the fewest that differ.
	best := slices.DeleteFunc(slices.Clone(open), func(m misfit) bool { return m.has == nil })
	for k, id := range m.sent {
		fields := g.fieldsOf(id)
		var not []misfit
		for _, o := range open {
			if value, ok := fields[o.Name]; ok && !g.same(o.Value, value) {
				o.has = append(slices.Clone(o.has), value)
				not = append(not, o)
			} else if !ok && o.has != nil {
				not = append(not, o)
			}
		}
		if k == 0 || len(not) < len(best) {
			best = not
		}
	}
	return best
}

// received returns the fields of the message that a step receives, or of what its label has in their place.
func (g *locals) received(m *move) map[string]string {
	if m.received >= 0 {
		return g.fieldsOf(m.received)
	}
	if m.fields == nil && g.m.Interpreted == nil {
		_, message, _ := strings.Cut(strings.TrimSuffix(m.label, ")"), "(")
		m.fields = fields(message)
	}
	return m.fields
}

func (g *locals) fieldsOf(message int) map[string]string {
	for k := len(g.fields); k <= message; k++ {
		g.fields = append(g.fields, fields(g.s.Messages[k].Text))
		if of := g.fields[k]["type"]; !slices.Contains(g.types, of) {
			g.types = append(g.types, of)
		}
	}
	return g.fields[message]
}

// fields reads a message as it is printed, RequestVoteResponse s2->s1 term=1 granted=true, which has the fields of
// its type only.
func fields(text string) map[string]string {
	out, last := map[string]string{}, ""
	for k, word := range strings.Fields(text) {
		name, value, ok := strings.Cut(word, "=")
		from, to, ends := strings.Cut(word, "->")
		switch {
		case ok:
			out[name], last = value, name
		case ends:
			out["from"], out["to"] = from, to
		case k == 0:
			out["type"] = word
		case last != "":
			out[last] += " " + word
		}
	}
	return out
}

// is reports whether a variable has the value that a log tells, as text or as JSON. A record in JSON may lack some of
// the fields. Of a set or a sequence the log may tell the number of elements. An empty set of Raft matches any
// elements, since the model clears the votes of a node that is not a candidate.
func (g *locals) is(v machine.Value, told string) bool {
	if g.m.Interpreted != nil {
		return g.isValue(v, told)
	}
	if g.raft && v.Kind == machine.SetValue && len(v.Elems) == 0 {
		return true
	}
	told = canonical(told)
	if number.MatchString(told) && v.Kind != machine.AtomValue && v.Kind != machine.RecordValue && v.Kind != machine.FunctionValue {
		return told == strconv.Itoa(len(v.Elems))
	}
	if !strings.HasPrefix(told, "[") && !strings.HasPrefix(told, "{") {
		return g.same(told, v.String())
	}
	var elems []json.RawMessage
	if json.Unmarshal([]byte(told), &elems) == nil {
		return g.hasElements(v, elems)
	}
	var fields map[string]json.RawMessage
	if json.Unmarshal([]byte(told), &fields) != nil {
		return false
	}
	agrees, _ := g.hasFields(v, fields)
	return agrees
}

// scalar returns a JSON value as a log of text would tell it: strings without quotes.
func scalar(told json.RawMessage) string {
	var text string
	if json.Unmarshal(told, &text) == nil && string(told) != "null" {
		return text
	}
	return string(told)
}

var (
	word   = regexp.MustCompile(`^[A-Za-z][A-Za-z_]*$`)
	number = regexp.MustCompile(`^-?\d+$`)
	none   = []string{"nil", "none", "null", "-1", ""}
)

// same reports whether a value of the log is that of the model. The log may abbreviate a value of an enumeration,
// such as C for candidate. If it numbers the values, any number matches.
func (g *locals) same(log, model string) bool {
	key := [2]string{log, model}
	is, known := g.alike[key]
	if !known {
		is = g.compare(log, model)
		g.alike[key] = is
	}
	if is && g.numbersName(log, model) {
		g.numbers++
	}
	return is
}

// numbersName reports whether two matching values are a number and a name that is neither a node nor none.
func (g *locals) numbersName(log, model string) bool {
	return log != "" && log[0] <= '9' && model != "" && model[0] >= 'A' && number.MatchString(log) &&
		!slices.Contains(g.names.nodes, model) && !nobody.MatchString(model)
}

// nobody matches the names that modules give to an absent node or value. Unlike other names, they are no enumeration
// that a log may number.
var nobody = regexp.MustCompile(`(?i)^(nil|null|none|nobody|no_?(one|vote|node|leader|owner|holder|val|value))$`)

func (g *locals) compare(log, model string) bool {
	switch {
	case g.mayBe(canonical(log), model), g.names.cast.is(log, anyNode), model != "" && g.names.cast.is(log, model):
		return true
	case slices.Contains(g.names.nodes, model): // S3 of the log may be s4
		return g.names.in(canonical(log)) == model
	case canonical(log) == canonical(model), isStructure(log):
		return true
	case slices.Contains(none, model), g.m.Interpreted != nil && nobody.MatchString(model):
		if strings.EqualFold(log, model) {
			return true
		}
		return slices.Contains(none, strings.ToLower(log)) || log == "0" && g.names.first > 0
	case word.MatchString(model) && model != "true" && model != "false":
		return number.MatchString(log) || word.MatchString(log) && strings.HasPrefix(strings.ToLower(model), strings.ToLower(log))
	}
	return strings.EqualFold(log, model)
}
