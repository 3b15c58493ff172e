package export

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// tla writes a TLA+ module of which the trace is the only behaviour, with a
// configuration in it that makes TLC print it: the invariant NotTheEnd is false in the
// last state.
func tla(c *Counterexample) (string, error) {
	trace := c.Behaviour.Trace
	var names []string
	for _, v := range variables(trace[0].State) {
		names = append(names, v.Name)
	}
	m := &module{vars: names, action: unused("action", names), step: unused("step", names), tuple: unused("vars", names)}
	m.linef("%s MODULE %s %s", dashes, c.Name, dashes)
	m.linef(`\* %s`, display.OneLine(c.title()))
	m.linef(`\* %s`, display.OneLine(c.shows()))
	m.linef(`\* To print the trace: tlc2.TLC -config %s.tla %s.tla`, c.Name, c.Name)
	m.linef(`\* TLC 1.7 needs the CONFIG lines below in %s.cfg: tlc2.TLC %s.tla`, c.Name, c.Name)
	m.linef("EXTENDS Integers, Sequences, TLC")
	m.linef("")
	all := append([]string{m.step, m.action}, names...)
	m.linef("VARIABLES %s", strings.Join(all, ", "))
	m.linef("%s == <<%s>>", m.tuple, strings.Join(all, ", "))
	m.linef("")
	m.linef("Trace == <<")
	for k, s := range trace {
		fields := []string{fmt.Sprintf("%s |-> %s", m.action, tlaString(s.Label))}
		for _, v := range variables(s.State) {
			fields = append(fields, fmt.Sprintf("%s |-> %s", v.Name, tlaValue(v.Value)))
		}
		comma := ","
		if k == len(trace)-1 {
			comma = ""
		}
		m.linef("  [ %s ]%s", strings.Join(fields, ",\n    "), comma)
	}
	m.linef(">>")
	m.linef("")
	m.steps(c.loop())
	m.linef("%s", strings.Repeat("=", 2*len(dashes)+len(" MODULE  ")+len(c.Name)))
	m.linef("")
	m.linef("%s CONFIG %s %s", dashes, c.Name, dashes)
	m.WriteString(TLAConfig)
	m.linef("%s", strings.Repeat("=", 2*len(dashes)+len(" CONFIG  ")+len(c.Name)))
	return m.String(), nil
}

// TLAConfig is the TLC configuration of an exported module. The module contains it, but TLC before 1.8 reads it only
// from a .cfg file.
const TLAConfig = "SPECIFICATION Spec\nINVARIANT NotTheEnd\nCHECK_DEADLOCK FALSE\n"

const dashes = "----------------"

// module is a TLA+ module.
type module struct {
	printer
	vars                []string
	step, action, tuple string
}

// unused is name, or as many underscores after it as no variable has.
func unused(name string, vars []string) string {
	for slices.Contains(vars, name) {
		name += "_"
	}
	return name
}

// steps writes the specification.
func (m *module) steps(loop int) {
	m.linef("Init ==")
	m.linef("  /\\ %s = 1", m.step)
	for _, v := range append([]string{m.action}, m.vars...) {
		m.linef("  /\\ %s = Trace[1].%s", v, v)
	}
	m.linef("")
	m.linef("Next ==")
	if loop >= 0 {
		m.linef("  /\\ %s' = IF %s < Len(Trace) THEN %s + 1 ELSE %d", m.step, m.step, m.step, loop+1)
	} else {
		m.linef("  /\\ %s < Len(Trace)", m.step)
		m.linef("  /\\ %s' = %s + 1", m.step, m.step)
	}
	for _, v := range append([]string{m.action}, m.vars...) {
		m.linef("  /\\ %s' = Trace[%s'].%s", v, m.step, v)
	}
	m.linef("")
	m.linef("Spec == Init /\\ [][Next]_%s", m.tuple)
	m.linef("")
	m.linef("NotTheEnd == %s < Len(Trace)", m.step)
	m.linef("")
}

var tlaEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`)

// tlaString quotes a string. A control character for which TLA+ has no escape sequence is spelled out as in Go.
func tlaString(s string) string {
	parts := strings.Split(s, "\r")
	for k := range parts {
		parts[k] = tlaEscapes.Replace(safe.Text(parts[k]))
	}
	return `"` + strings.Join(parts, `\r`) + `"`
}

// tlaValue writes a value. Elements of index types are strings; a bag is the function
// to how many there are of each element; an array is a function from 0 on.
func tlaValue(v machine.Value) string {
	switch v.Kind {
	case machine.RecordValue:
		var fields []string
		for _, f := range v.Fields {
			fields = append(fields, f.Name+" |-> "+tlaValue(f.Value))
		}
		if fields == nil {
			return "<<>>"
		}
		return "[" + strings.Join(fields, ", ") + "]"
	case machine.FunctionValue:
		var pairs []string
		for k, f := range v.Fields {
			pairs = append(pairs, tlaValue(key(v, k))+" :> "+tlaValue(f.Value))
		}
		return tlaFunction(pairs)
	case machine.BagValue:
		var pairs []string
		for _, e := range counted(v.Elems) {
			pairs = append(pairs, fmt.Sprintf("%s :> %d", tlaValue(e.value), e.count))
		}
		return tlaFunction(pairs)
	case machine.ArrayValue:
		var pairs []string
		for k, e := range v.Elems {
			pairs = append(pairs, fmt.Sprintf("%d :> %s", k, tlaValue(e)))
		}
		return tlaFunction(pairs)
	case machine.SetValue:
		return "{" + tlaValues(v.Elems) + "}"
	case machine.SequenceValue:
		return "<<" + tlaValues(v.Elems) + ">>"
	}
	switch atom := v.Atom.(type) {
	case nil:
		return tlaString(none)
	case bool:
		return strings.ToUpper(strconv.FormatBool(atom))
	case string:
		return tlaString(atom)
	}
	return fmt.Sprint(v.Atom)
}

// key returns an argument of a function. Those of a Go model are names.
func key(f machine.Value, k int) machine.Value {
	if f.Keys != nil {
		return f.Keys[k]
	}
	return machine.Value{Atom: f.Fields[k].Name}
}

func tlaValues(elems []machine.Value) string {
	var parts []string
	for _, e := range elems {
		parts = append(parts, tlaValue(e))
	}
	return strings.Join(parts, ", ")
}

// tlaFunction merges pairs; the function with none is the empty sequence.
func tlaFunction(pairs []string) string {
	if len(pairs) == 0 {
		return "<<>>"
	}
	return "(" + strings.Join(pairs, " @@ ") + ")"
}
