package export

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// itf writes the Informal Trace Format of Apalache and Quint (ADR 015 of Apalache).
// Functions and bags are maps, from names and from elements to how many there are of
// them; all integers are big.
func itf(c *Counterexample) (string, error) {
	trace := c.Behaviour.Trace
	var states []any
	var vars []string
	values := map[string][]machine.Value{}
	for k, s := range trace {
		state := object{{"#meta", object{{"index", k}, {"action", s.Label}}}}
		for _, v := range variables(s.State) {
			state = append(state, member{v.Name, itfValue(v.Value)})
			if k == 0 {
				vars = append(vars, v.Name)
			}
			values[v.Name] = append(values[v.Name], v.Value)
		}
		states = append(states, state)
	}
	varTypes := object{}
	for _, name := range vars {
		if text, ok := itfType(values[name]); ok {
			varTypes = append(varTypes, member{name, text})
		}
	}
	document := object{
		{"#meta", object{
			{"format", "ITF"}, {"format-description", "https://apalache-mc.org/docs/adr/015adr-trace.html"},
			{"source", c.title()}, {"description", c.shows()}, {"varTypes", varTypes}, {"mcheck", c.origin()},
		}},
		{"params", []string{}}, {"vars", vars},
	}
	if loop := c.loop(); loop >= 0 {
		document = append(document, member{"loop", loop})
	}
	return indented(append(document, member{"states", states}))
}

// origin returns what mcheck replay needs besides the labels of the steps, with the keys of a JSON result.
func (c *Counterexample) origin() object {
	params := object{}
	for _, p := range entries.Stated(c.Entry, c.Constants) {
		params = append(params, member{p.Name, p.Value(c.Constants.Int(p.Name))})
	}
	origin := object{{"model", c.Entry.Name}, {"params", params}}
	if !c.Blind {
		origin = append(origin, member{"bug", c.Constants.Bug})
	}
	// The initial state tells apart behaviours that have the same steps.
	shown := object{{"property", c.Behaviour.Property}, {"trace", []object{{{"state", c.Behaviour.Trace[0].State}}}}}
	if lasso := c.Behaviour.Lasso; lasso != nil {
		shown = append(shown, member{"loop", lasso.Loop})
		if lasso.Back != nil {
			shown = append(shown, member{"lasso", object{{"back", object{{"action", lasso.Back.Label}}}}})
		}
	}
	if c.Behaviour.Kind == explorer.Reached {
		return append(origin, member{"witness", shown})
	}
	return append(origin, member{"violation", shown})
}

func itfValue(v machine.Value) any {
	switch v.Kind {
	case machine.RecordValue:
		out := object{}
		for _, f := range v.Fields {
			out = append(out, member{f.Name, itfValue(f.Value)})
		}
		return out
	case machine.FunctionValue:
		pairs := [][2]any{}
		for k, f := range v.Fields {
			pairs = append(pairs, [2]any{itfValue(key(v, k)), itfValue(f.Value)})
		}
		return object{{"#map", pairs}}
	case machine.SetValue:
		return object{{"#set", itfValues(v.Elems)}}
	case machine.BagValue:
		pairs := [][2]any{}
		for _, e := range counted(v.Elems) {
			pairs = append(pairs, [2]any{itfValue(e.value), bigint(e.count)})
		}
		return object{{"#map", pairs}}
	case machine.SequenceValue, machine.ArrayValue:
		return itfValues(v.Elems)
	}
	switch atom := v.Atom.(type) {
	case nil:
		return none
	case bool, string:
		return atom
	}
	return bigint(v.Atom)
}

// none stands for no element of an index type.
const none = "nil"

func itfValues(elems []machine.Value) []any {
	out := []any{}
	for _, e := range elems {
		out = append(out, itfValue(e))
	}
	return out
}

func bigint(n any) object { return object{{"#bigint", fmt.Sprint(n)}} }

// multiple is an element of a bag, and how often it is there.
type multiple struct {
	value machine.Value
	count int
}

func counted(elems []machine.Value) (out []multiple) {
	at := map[string]int{}
	for _, e := range elems {
		k, ok := at[e.Key()]
		if !ok {
			k = len(out)
			at[e.Key()] = k
			out = append(out, multiple{value: e})
		}
		out[k].count++
	}
	return out
}

// object is a JSON object whose members keep their order.
type object []member

type member struct {
	name  string
	value any
}

// MarshalJSON implements json.Marshaler.
func (o object) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	b.WriteByte('{')
	for k, m := range o {
		if k > 0 {
			b.WriteByte(',')
		}
		name, err := marshal(m.name)
		if err != nil {
			return nil, err
		}
		value, err := marshal(m.value)
		if err != nil {
			return nil, err
		}
		b.Write(name)
		b.WriteByte(':')
		b.Write(value)
	}
	b.WriteByte('}')
	return b.Bytes(), nil
}

func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimRight(b.Bytes(), "\n"), err
}

func indented(v any) (string, error) {
	text, err := marshal(v)
	if err != nil {
		return "", err
	}
	var b bytes.Buffer
	err = json.Indent(&b, text, "", "  ")
	b.WriteByte('\n')
	return b.String(), err
}
