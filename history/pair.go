package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"sort"
	"strings"
)

// nemesis is the process that injects faults, in histories of Jepsen.
const nemesis = "nemesis"

// arrange gives each event its position in the history. That is the position of its line if an index counts the
// lines, if the lines have no times, or if one recorder wrote them all. Otherwise the lines may come from several
// files, even if they are in the order of their times: then the times decide, and events at the same time have the
// same position. The note says so if that can matter. The error says that an event has no time then.
func arrange(events []event) (note string, err error) {
	for k := range events {
		events[k].at = k
		if events[k].Process == nemesis && k > 0 { // its own time is not used, and need not be valid
			if t, _ := instant(events[k].stamp); t == nil {
				events[k].stamp = events[k-1].stamp
			}
		}
	}
	if counted(events) {
		return "", nil
	}
	if err := readTimes(events); err != nil {
		return "", err
	}
	sorted := inOrder(events)
	unknown := slices.IndexFunc(events, func(e event) bool { return e.time == nil })
	switch {
	case sorted && (unknown >= 0 || ofOneRecorder(events)):
		return "", nil
	case unknown >= 0:
		const text = "line %d: event has no time field, which is required because the other events are not in time order"
		return "", fmt.Errorf(text, events[unknown].line)
	}
	sort.SliceStable(events, func(i, j int) bool { return events[i].time.Cmp(events[j].time) < 0 })
	for k := range events {
		events[k].at = k
		if k > 0 && events[k].time.Cmp(events[k-1].time) == 0 {
			events[k].at = events[k-1].at
		}
	}
	switch {
	case !sorted:
		note = "events were sorted by time, which differs from the line order"
	case touch(events):
		note = "events of different clients with equal times are treated as concurrent; add an index field to order them"
	}
	return note, nil
}

// inOrder reports whether the times that are known never go back from line to line.
func inOrder(events []event) bool {
	var last *big.Float
	for _, e := range events {
		if e.time == nil {
			continue
		}
		if last != nil && e.time.Cmp(last) < 0 {
			return false
		}
		last = e.time
	}
	return true
}

// counted reports whether the events have an index that goes up from line to line: that of joined files begins again.
func counted(events []event) bool {
	for k, e := range events {
		if e.index == nil || k > 0 && e.index.Cmp(events[k-1].index) <= 0 {
			return false
		}
	}
	return true
}

// ofOneRecorder reports whether one Recorder wrote all events, which it does in their order.
func ofOneRecorder(events []event) bool {
	return !slices.ContainsFunc(events, func(e event) bool { return e.Recorder == "" || e.Recorder != events[0].Recorder })
}

// touch reports whether a client called after the line of another's answer, at the same position.
func touch(events []event) bool {
	const several = nemesis // who has no answers
	at, answered := -1, ""
	for _, e := range events {
		if e.at != at {
			at, answered = e.at, ""
		}
		switch client := fmt.Sprint(e.Process); {
		case client == nemesis || answered == "" && e.Type == "invoke":
		case answered == "":
			answered = client
		case answered != client && e.Type == "invoke":
			return true
		case answered != client:
			answered = several
		}
	}
	return false
}

// completionsOnly reports whether clients have responses but no invocations, as Elle allows.
func completionsOnly(events []event) bool {
	ofClient := func(kind string) bool {
		return slices.ContainsFunc(events, func(e event) bool { return e.Type == kind && e.Process != nemesis })
	}
	return !ofClient("invoke") && ofClient("ok")
}

// pairing joins invocations with their responses.
type pairing struct {
	operations   []Operation
	names        []string       // the f of each operation
	failed       []bool         // whether each operation had no effect
	open         map[string]int // the operation that a client waits for
	transactions map[string]bool
	keys         keyNames
}

// pair joins each call with its result to an operation.
func pair(events []event) ([]Operation, error) {
	p := &pairing{open: map[string]int{}, transactions: transactionNames(events)}
	implicit, previous := completionsOnly(events), map[string]int{}
	for place := range events {
		e := &events[place]
		client := fmt.Sprint(e.Process)
		call := fmt.Sprint(client, " ", e.Call)
		var err error
		switch {
		case client == nemesis:
		case e.Type == "invoke":
			err = p.invoke(e, call, Operation{Client: client, Call: e.at, called: place})
		case implicit:
			start := previous[client]
			previous[client] = place
			if err = p.invoke(e, call, Operation{Client: client, Call: events[start].at, called: start}); err == nil {
				err = p.respond(e, call, place)
			}
		default:
			err = p.respond(e, call, place)
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", e.line, err)
		}
	}
	p.keys.disambiguate()
	var failed []Operation
	kept := p.operations[:0]
	for k, o := range p.operations {
		if p.failed[k] {
			failed = append(failed, o)
		} else {
			kept = append(kept, o)
		}
	}
	for k := range kept {
		kept[k].failed = failed
	}
	if implicit {
		sort.SliceStable(kept, func(i, j int) bool { return kept[i].Call < kept[j].Call })
	}
	return kept, nil
}

func (p *pairing) invoke(e *event, call string, o Operation) (err error) {
	if _, waits := p.open[call]; waits && e.Call != nil {
		const text = "client %s: duplicate call number %v; use distinct client names in concatenated files"
		return fmt.Errorf(text, o.Client, e.Call)
	}
	if _, waits := p.open[call]; waits && o.Client == anonymous {
		return errors.New("event has no process field, which is required because transactions overlap")
	}
	o.Return, o.transaction = Never, p.transactions[e.F]
	if !o.transaction {
		o.Steps = []Step{{Name: e.F, Input: encode(e.Value)}}
		if e.Key != nil {
			p.keys.set(&o.Steps[0].Key, encode(e.Key))
		}
	} else if e.Value != nil {
		o.Steps, err = transactionSteps(e.Value, &p.keys)
	}
	p.open[call] = len(p.operations)
	p.operations, p.names, p.failed = append(p.operations, o), append(p.names, e.F), append(p.failed, false)
	return err
}

func (p *pairing) respond(e *event, call string, place int) (err error) {
	k, waits := p.open[call]
	_, named := e.Process.(string)
	switch {
	case !slices.Contains([]string{"ok", "fail", "info", refused}, e.Type):
		return fmt.Errorf("invalid type %q; expected invoke, ok, fail, info or refused", e.Type)
	case !waits && e.Type == "info" && named && number(e.Process) == nil:
		return nil // a message of a process that is not a client, like the nemesis
	case !waits || p.names[k] != e.F:
		return fmt.Errorf("client %v: response to %s without a pending invocation", e.Process, e.F)
	}
	delete(p.open, call)
	o := &p.operations[k]
	if o.transaction && o.Steps == nil && isTransaction(e.Value) { // it was invoked without its accesses
		o.Steps, err = transactionSteps(e.Value, &p.keys)
	}
	if p.failed[k] = e.Type == "fail"; err != nil || e.Type == "fail" || e.Type == "info" {
		return err
	}
	o.Return, o.answered, o.Refused = e.at, place, e.Type == refused
	if o.transaction {
		return o.completeTransaction(e.Value)
	}
	o.Steps[0].Answer = encode(e.Value)
	return nil
}

// encode returns a value as JSON. Equal numbers are written alike, such as 1 and 1.0; integers of any size are exact.
func encode(v any) json.RawMessage {
	if v == nil {
		return json.RawMessage("null")
	}
	if n, ok := v.(json.Number); ok && isInteger(n) {
		return json.RawMessage(n)
	}
	b, err := json.Marshal(alike(v))
	if err != nil {
		return json.RawMessage("null") // of nothing that was read
	}
	return b
}

func alike(v any) any {
	switch v := v.(type) {
	case json.Number:
		if !strings.ContainsAny(string(v), ".eE") {
			break
		}
		if f, err := v.Float64(); err == nil {
			return f
		}
	case []any:
		for k := range v {
			v[k] = alike(v[k])
		}
	case map[string]any:
		for k := range v {
			v[k] = alike(v[k])
		}
	}
	return v
}
