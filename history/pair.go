package history

import (
	"encoding/json"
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
	}
	sorted := inOrder(events)
	unknown := slices.IndexFunc(events, func(e event) bool { return e.time == nil })
	switch {
	case counted(events), sorted && (unknown >= 0 || ofOneRecorder(events)):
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

// pair joins each call with its result to an operation.
func pair(events []event) (operations []Operation, err error) {
	open := map[string]int{} // the operation that a client waits for
	var names []string       // of what was called
	var failed []bool        // operations that had no effect
	for place, e := range events {
		wrong := func(err error) error { return fmt.Errorf("line %d: %w", e.line, err) }
		client := fmt.Sprint(e.Process)
		call := fmt.Sprint(client, " ", e.Call)
		k, waits := open[call]
		switch {
		case client == nemesis:
			continue
		case e.Type == "invoke" && waits && e.Call != nil:
			const text = "client %s: duplicate call number %v; use distinct client names in concatenated files"
			return nil, wrong(fmt.Errorf(text, client, e.Call))
		case e.Type == "invoke":
			o := Operation{Client: client, Call: e.at, Return: Never, called: place}
			if o.Steps, err = stepsOf(&e); err != nil {
				return nil, wrong(err)
			}
			open[call] = len(operations)
			operations, names, failed = append(operations, o), append(names, e.F), append(failed, false)
			continue
		case !slices.Contains([]string{"ok", "fail", "info", refused}, e.Type):
			return nil, wrong(fmt.Errorf("invalid type %q; expected invoke, ok, fail, info or refused", e.Type))
		case !waits || names[k] != e.F:
			return nil, wrong(fmt.Errorf("client %s: response to %s without a pending invocation", client, e.F))
		}
		delete(open, call)
		switch o := &operations[k]; e.Type {
		case "ok", refused:
			o.Return, o.answered, o.Refused = e.at, place, e.Type == refused
			if err := o.answer(&e); err != nil {
				return nil, wrong(err)
			}
		case "fail":
			failed[k] = true
		}
	}
	kept := operations[:0]
	for k, o := range operations {
		if !failed[k] {
			kept = append(kept, o)
		}
	}
	return kept, nil
}

// stepsOf returns the steps that a call asks for: several if it is a transaction.
func stepsOf(e *event) ([]Step, error) {
	if e.F != "txn" {
		s := Step{Name: e.F, Input: encode(e.Value)}
		if e.Key != nil {
			s.Key = plain(encode(e.Key))
		}
		return []Step{s}, nil
	}
	accesses, err := accessesOf(e)
	steps := make([]Step, len(accesses))
	for k, a := range accesses {
		steps[k] = Step{Name: fmt.Sprint(a[0]), Key: plain(encode(a[1])), Input: encode(a[2])}
	}
	return steps, err
}

// accessesOf returns the accesses of a transaction, each a name, a key and a value.
func accessesOf(e *event) (accesses [][]any, err error) {
	all, ok := e.Value.([]any)
	for _, one := range all {
		access, isList := one.([]any)
		ok = ok && isList && len(access) == 3
		accesses = append(accesses, access)
	}
	if !ok {
		return nil, fmt.Errorf("invalid transaction %s; expected a list of accesses such as [r x nil]", encode(e.Value))
	}
	return accesses, nil
}

// answer adds what the client was told.
func (o *Operation) answer(e *event) error {
	if e.F != "txn" {
		o.Steps[0].Answer = encode(e.Value)
		return nil
	}
	accesses, err := accessesOf(e)
	if err == nil && len(accesses) != len(o.Steps) {
		err = fmt.Errorf("transaction has %d accesses in its invocation but %d in its response", len(o.Steps), len(accesses))
	}
	for k := range accesses {
		if err == nil {
			o.Steps[k].Answer = encode(accesses[k][2])
		}
	}
	return err
}

// encode returns a value as JSON. Equal numbers are written alike, such as 1 and 1.0; integers of any size are exact.
func encode(v any) json.RawMessage {
	b, err := json.Marshal(alike(v))
	if err != nil {
		return json.RawMessage("null") // of nothing that was read
	}
	return b
}

func alike(v any) any {
	switch v := v.(type) {
	case json.Number:
		if f, err := v.Float64(); err == nil && strings.ContainsAny(string(v), ".eE") {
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
