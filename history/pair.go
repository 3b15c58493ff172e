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
	rest         recovery
}

// pair joins each call with its result to an operation.
func pair(events []event) ([]Operation, error) {
	p := &pairing{open: map[string]int{}, transactions: transactionNames(events)}
	implicit, previous := completionsOnly(events), map[string]int{}
	for place := range events {
		e := &events[place]
		if n, ok := e.stamp.(json.Number); ok && e.index != nil {
			e.nanos, _ = n.Int64() // 0 if it is a fraction
		}
		var err error
		if client, call := e.names(); implicit && client != nemesis {
			start := previous[client]
			previous[client] = place
			err = p.invoke(e, call, Operation{Client: client, Call: events[start].at, called: start})
			if err == nil {
				err = p.respond(e, call, place)
			}
		} else {
			err = p.add(e, place)
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", e.line, err)
		}
	}
	kept := p.finish()
	if implicit {
		sort.SliceStable(kept, func(i, j int) bool { return kept[i].Call < kept[j].Call })
	}
	return kept, nil
}

// names returns the name of an event's client, and one that is shared by an invocation and its response.
func (e *event) names() (client, call string) {
	if n, ok := e.Process.(json.Number); ok {
		client = string(n)
	} else {
		client = fmt.Sprint(e.Process)
	}
	if e.Call == nil {
		return client, client
	}
	return client, fmt.Sprint(client, "\x00", e.Call)
}

// add takes the next event of a history that has invocations.
func (p *pairing) add(e *event, place int) error {
	switch client, call := e.names(); {
	case client == nemesis:
		return nil
	case e.Type == "invoke":
		return p.invoke(e, call, Operation{Client: client, Call: e.at, called: place})
	default:
		return p.respond(e, call, place)
	}
}

// finish returns the operations that did not fail.
func (p *pairing) finish() []Operation {
	p.keys.disambiguate()
	p.rest.markFinal(p.operations)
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
	return kept
}

func (p *pairing) invoke(e *event, call string, o Operation) (err error) {
	if err := e.checkText(); err != nil {
		return err
	}
	if _, waits := p.open[call]; waits && e.Call != nil {
		const text = "client %s: duplicate call number %v; use distinct client names in concatenated files"
		return fmt.Errorf(text, o.Client, e.Call)
	}
	if _, waits := p.open[call]; waits && o.Client == anonymous {
		return errors.New("event has no process field, which is required because transactions overlap")
	}
	o.Return, o.transaction, o.final, o.whole = Never, p.transactions[e.F], e.final, e.whole
	o.versioned, o.tied = e.versioned, e.tied
	if e.ignored != nil {
		o.remarks = &remarks{call: e.ignored, indexed: e.index != nil, timed: e.stamp != nil}
	}
	p.rest.observe(e, len(p.operations))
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
	if err := e.checkText(); err != nil {
		return err
	}
	delete(p.open, call)
	p.rest.observe(e, len(p.operations))
	o := &p.operations[k]
	if o.transaction && o.Steps == nil && isTransaction(e.Value) { // it was invoked without its accesses
		o.Steps, err = transactionSteps(e.Value, &p.keys)
	}
	if o.blank = e.reply.blank; o.remarks != nil {
		o.remarks.response = e.ignored
	}
	if e.reply.maybe {
		o.maybe, o.answered = e.at, place
	}
	if p.failed[k] = e.Type == "fail"; err != nil || e.Type == "fail" || e.Type == "info" {
		return err
	}
	o.Return, o.answered, o.Refused = e.at, place, e.Type == refused
	o.doubtful, o.zeroed = e.reply.doubtful, e.reply.zeroed
	elements, _ := e.Value.([]any)
	if o.transaction {
		o.readsSet = slices.ContainsFunc(elements, func(v any) bool {
			access, _ := v.([]any)
			return len(access) == 3 && isSet(access[2]) && readNames[fmt.Sprint(access[0])]
		})
		return o.completeTransaction(e.Value)
	}
	if readNames[e.F] || e.F == "drain" {
		o.readsSet, o.pairsSet = isSet(e.Value), len(elements) == 2 && isSet(elements[1])
	}
	o.Steps[0].Answer = encode(e.Value)
	return nil
}

// encode returns a value as JSON. Equal numbers are written alike, such as 1 and 1.0, and none is rounded.
func encode(v any) json.RawMessage {
	if v == nil {
		return json.RawMessage("null")
	}
	if n, ok := v.(json.Number); ok && isInteger(n) {
		return json.RawMessage(n)
	}
	if text, ok := v.(string); ok && !strings.ContainsFunc(text, needsEscape) {
		return json.RawMessage(`"` + text + `"`)
	}
	b, err := json.Marshal(alike(v))
	if err != nil {
		return json.RawMessage("null") // of nothing that was read
	}
	return b
}

func needsEscape(c rune) bool {
	return c < ' ' || c > '~' || c == '"' || c == '\\' || c == '<' || c == '>' || c == '&'
}

func alike(v any) any {
	switch v := v.(type) {
	case json.Number:
		if !strings.ContainsAny(string(v), ".eE") && v != "-0" {
			break
		}
		if len(v) <= maxTimeDigits && decimal.MatchString(string(v)) { // the exponent has at most three digits
			if r, ok := new(big.Rat).SetString(string(v)); ok {
				digits, _ := r.FloatPrec()
				return json.Number(r.FloatString(digits))
			}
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
