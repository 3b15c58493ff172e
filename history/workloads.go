package history

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/mcheck/mcheck/spec"
)

// Count is the state of a counter.
type Count struct{ N int64 }

// Counter adds integers, which may be negative.
func Counter() spec.Model[Count] {
	return spec.Model[Count]{
		Name: "counter", Doc: "add (an integer) and read (returns the sum)",
		Init: spec.Only(Count{}),
		Actions: []spec.Action[Count]{
			spec.ForAll("add", spec.Only[int64](1, -1), func(c *Count, n int64) bool {
				c.N += n
				return true
			}),
			Call("read", nil, func(c *Count, _ struct{}) int64 { return c.N }),
		},
	}
}

// distinct are values that a history may have in any order, and more than once.
type distinct []Value

// UnmarshalJSON implements json.Unmarshaler.
func (d *distinct) UnmarshalJSON(b []byte) error {
	err := (*sorted)(d).UnmarshalJSON(b)
	*d = slices.Compact(*d)
	return err
}

// Broadcast is the set of messages in Maelstrom's workload of that name.
func Broadcast() spec.Model[Members] {
	return spec.Model[Members]{
		Name: "broadcast", Doc: "broadcast and read (returns all messages); eventual by default",
		Init: spec.Only(Members{}),
		Actions: []spec.Action[Members]{
			spec.ForAll("broadcast", someValues, add),
			Call("read", nil, func(s *Members, _ struct{}) distinct { return s.Items }),
		},
	}
}

// UniqueID returns any value that it has not returned before.
func UniqueID() spec.Model[Members] {
	type generated = Called[struct{}, literal]
	return spec.Model[Members]{
		Name: "unique-id", Doc: "generate (never returns the same value twice)",
		Init: spec.Only(Members{}),
		Actions: []spec.Action[Members]{
			spec.ForAll("generate", spec.Only(generated{}), func(s *Members, c generated) bool {
				return !c.known || !slices.Contains(s.Items, Value(c.answer)) && add(s, c.answer)
			}),
		},
	}
}

// DefaultConsistency returns the model that a workload promises: Eventual for broadcasts, and for counters and
// growing sets that end with final reads, as Maelstrom's do; otherwise Linearizable.
func DefaultConsistency(s Specification, operations []Operation) Consistency {
	if s.builtIn() == "broadcast" || s.accumulates() && hasFinal(operations) && usageOf(operations).only("add", "read") {
		return Eventual
	}
	return Linearizable
}

// minRecovery is a little less than the ten seconds that Maelstrom waits before the final reads.
const minRecovery = 9 * time.Second

// recovery finds the final reads of Maelstrom's g-set workload, which have no mark. They follow a pause of all clients.
type recovery struct {
	latest int64 // the time of the previous event of a client
	first  int   // the first operation after the pause, if only plain reads have followed; otherwise 0
}

// observe takes the next event of a client, which follows the invocations of so many operations.
func (r *recovery) observe(e *event, operations int) {
	switch {
	case e.Type != "invoke":
	case e.F != "read" || e.Value != nil || e.Key != nil:
		r.first = 0
	case r.first == 0 && r.latest > 0 && time.Duration(e.nanos-r.latest) >= minRecovery:
		r.first = operations
	}
	r.latest = e.nanos
}

// markFinal marks the reads after the pause, if the operations are those of a growing set and none has a mark.
func (r *recovery) markFinal(operations []Operation) {
	if r.first == 0 || hasFinal(operations) {
		return
	}
	if u := usageOf(operations); u.only("add", "read") && !u.scalars {
		for k := r.first; k < len(operations); k++ {
			operations[k].final = true
		}
	}
}

func hasFinal(operations []Operation) bool {
	final := func(o Operation) bool { return o.final }
	return slices.ContainsFunc(operations, final) ||
		len(operations) > 0 && slices.ContainsFunc(operations[0].failed, final)
}

// checkIDs looks for a value that was generated twice.
func checkIDs(operations []Operation) finding {
	if !usageOf(operations).only("generate") {
		return undecided
	}
	first := map[literal]*Operation{}
	for k := range operations {
		o := &operations[k]
		if !o.Answered() {
			continue
		}
		id := literalOf(o.Steps[0].Answer)
		switch other := first[id]; {
		case other == nil:
			first[id] = o
		case other.Return > o.Return:
			return contradiction(other, o)
		default:
			return contradiction(o, other)
		}
	}
	return explained
}

// split returns the updates and the answered reads, or false if there is an operation of another kind.
func split(operations []Operation, update string) (updates, reads []*Operation, ok bool) {
	for k := range operations {
		switch o := &operations[k]; {
		case o.Steps[0].Name == update:
			updates = append(updates, o)
		case o.Steps[0].Name != "read":
			return nil, nil, false
		case o.Answered():
			reads = append(reads, o)
		}
	}
	return updates, reads, true
}

// finalReads returns the last read of each client after all updates have ended. If the history marks final reads,
// only those count. It returns a finding in their place if there are none, or if a client has several at once.
func finalReads(updates, reads []*Operation, marked bool) ([]*Operation, finding) {
	var ended []*Operation // last
	for _, u := range updates {
		if u.Answered() && (ended == nil || u.Return >= ended[0].Return) {
			ended = append(slices.DeleteFunc(ended, func(o *Operation) bool { return o.Return < u.Return }), u)
		}
	}
	var last []*Operation
	at := map[string]int{}
	for _, r := range reads {
		if slices.ContainsFunc(ended, func(u *Operation) bool { return u.Client == r.Client && u.Return == r.Call }) {
			return nil, undecided
		}
		if marked && !r.final || ended != nil && r.Call <= ended[0].Return {
			continue
		}
		k, known := at[r.Client]
		switch {
		case !known:
			at[r.Client], last = len(last), append(last, r)
		case last[k].precedes(r):
			last[k] = r
		default:
			return nil, undecided
		}
	}
	if last == nil && marked {
		return nil, finding{verdict: Unknown, limit: errors.New("no final read after the last update has a response")}
	} else if last == nil {
		return nil, finding{verdict: Unknown, limit: errors.New("no client reads after the last update")}
	}
	return last, undecided
}

// unsettled is the finding if final reads differ only by updates that have no response.
func unsettled(pending *Operation) finding {
	const text = "%s (client %s) has no response and may have taken effect between the final reads"
	return finding{verdict: Unknown, limit: fmt.Errorf(text, pending, pending.Client)}
}

// member is an element of a set that only grows.
type member struct {
	value literal
	added *Operation // the first call that adds it
	known *Operation // the first response that shows it to be in the set
	reads int        // how many reads have it
	last  *Operation // the last of them that was examined
}

// checkSet decides eventual consistency of a set that only grows, and finds reads that are not linearizable because
// they have an element too early or lack one too late. Repeats says that a read may list an element several times.
func checkSet(operations []Operation, c Consistency, repeats bool) finding {
	adds, reads, ok := split(operations, map[bool]string{false: "add", true: "broadcast"}[repeats])
	malformed := func(r *Operation) bool { return !isNull(r.Steps[0].Answer) && r.Steps[0].Answer[0] != '[' }
	if !ok || c != Linearizable && c != Eventual || slices.ContainsFunc(reads, malformed) {
		return undecided
	}
	if c == Eventual {
		var f finding
		if reads, f = finalReads(adds, reads, hasFinal(operations)); reads == nil {
			return f
		}
	}
	var all []*member
	members := map[literal]*member{}
	for _, a := range adds {
		value := literalOf(a.Steps[0].Input)
		if members[value] == nil {
			members[value] = &member{value: value, added: a, known: a}
			all = append(all, members[value])
		} else if a.Return < members[value].known.Return {
			members[value].known = a
		}
	}
	slices.SortStableFunc(reads, func(a, b *Operation) int { return cmp.Compare(a.Return, b.Return) })
	for _, r := range reads {
		elements, _ := listOf(r.Steps[0].Answer)
		for _, e := range elements {
			m := members[literalOf(e)]
			switch {
			case m == nil || c == Linearizable && m.added.Call > r.Return:
				return contradiction(r).because("the read has %s, which had not been added", e)
			case m.last == r && !repeats:
				return contradiction(r).because("the read has %s twice", e)
			case m.last != r:
				m.last = r
				m.reads++
			}
			if c == Linearizable && r.Return < m.known.Return {
				m.known = r
			}
		}
		for _, m := range all {
			if m.added.Call > r.Call {
				break
			}
			if m.last != r && m.known.Return < r.Call {
				return contradiction(r, m.known).because("the read lacks %s", cmp.Or(m.value, "nil"))
			}
		}
	}
	if c != Eventual {
		return undecided
	}
	for _, m := range all {
		if m.reads > 0 && m.reads < len(reads) {
			return unsettled(m.added)
		}
	}
	return explained
}

// because adds the cause to a violation.
func (f finding) because(format string, args ...any) finding {
	f.conflict.Cause = fmt.Sprintf(format, args...)
	return f
}

// maxSums is the number of different sums that the additions without a response may have in a direct check.
const maxSums = 100_000

// checkCounter decides eventual consistency of a counter, and finds reads outside the bounds of linearizability.
func checkCounter(operations []Operation, c Consistency) finding {
	adds, reads, ok := split(operations, "add")
	amount := map[*Operation]int64{}
	for _, o := range slices.Concat(adds, reads) {
		text, n := o.Steps[0].Input, int64(0)
		if o.Steps[0].Name == "read" {
			text = o.Steps[0].Answer
		}
		// Larger numbers might overflow in a sum.
		ok = ok && (isNull(text) || json.Unmarshal(text, &n) == nil) && -1<<38 < n && n < 1<<38
		amount[o] = n
	}
	switch {
	case ok && c == Linearizable:
		return outOfBounds(adds, reads, amount)
	case !ok || c != Eventual:
		return undecided
	}
	reads, f := finalReads(adds, reads, hasFinal(operations))
	if reads == nil {
		return f
	}
	var pending *Operation
	sum, extra := int64(0), map[int64]bool{0: true}
	for _, a := range adds {
		if a.Answered() {
			sum += amount[a]
			continue
		}
		if len(extra) > maxSums {
			return undecided
		}
		pending = a
		for _, n := range slices.Collect(maps.Keys(extra)) {
			extra[n+amount[a]] = true
		}
	}
	for _, r := range reads {
		if !extra[amount[r]-sum] && pending == nil {
			return contradiction(r).because("the additions sum to %d", sum)
		} else if !extra[amount[r]-sum] {
			const text = "the acknowledged additions sum to %d, and those without a response do not explain the difference"
			return contradiction(r).because(text, sum)
		}
	}
	if slices.ContainsFunc(reads, func(r *Operation) bool { return amount[r] != amount[reads[0]] }) {
		return unsettled(pending)
	}
	return explained
}

// outOfBounds returns the first read that the additions before it and concurrent with it cannot sum to.
func outOfBounds(adds, reads []*Operation, amount map[*Operation]int64) finding {
	// sums returns the totals of the positive and of the negative additions with an event before a time.
	sums := func(event func(*Operation) int) func(time int) [2]int64 {
		order := slices.SortedFunc(slices.Values(adds), func(a, b *Operation) int { return cmp.Compare(event(a), event(b)) })
		totals := make([][2]int64, len(order)+1)
		for k, a := range order {
			totals[k+1] = [2]int64{totals[k][0] + max(amount[a], 0), totals[k][1] + min(amount[a], 0)}
		}
		return func(time int) [2]int64 {
			return totals[sort.Search(len(order), func(k int) bool { return event(order[k]) >= time })]
		}
	}
	begun, ended := sums(func(o *Operation) int { return o.Call }), sums(func(o *Operation) int { return o.Return })
	for _, r := range reads {
		may, must := begun(r.Return+1), ended(r.Call)
		switch low, high := must[0]+may[1], may[0]+must[1]; {
		case low <= amount[r] && amount[r] <= high:
		case low == high:
			return contradiction(r).because("the additions before the read sum to %d", low)
		default:
			return contradiction(r).because("the additions before and during the read allow %d to %d", low, high)
		}
	}
	return undecided
}
