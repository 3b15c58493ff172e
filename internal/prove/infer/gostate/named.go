package gostate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// named adds the atom of a predicate that the author has supplied.
func (d *deriver) named(p *machine.Predicate) error {
	if camel(p.Name) != strings.ToUpper(p.Name[:min(1, len(p.Name))])+p.Name[min(1, len(p.Name)):] || p.Name == "" ||
		p.Name[0] <= '9' {
		return fmt.Errorf("invalid name of a predicate %q: expected letters and digits, such as SafeAt", p.Name)
	}
	if slices.ContainsFunc(d.atoms, func(a atom) bool { return a.named != nil && a.word == camel(p.Name) }) {
		return fmt.Errorf("two predicates are named %s", p.Name)
	}
	a := atom{named: p, word: camel(p.Name)}
	var guards, domains []string
	var values [][]any // by parameter and element of its sort; nil outside of the parameter's values
	code := []string{"s"}
	for k, param := range p.Params {
		of, numbers, arg := d.sorts.of(param.Type), integers(param), hole(k)
		slices.Sort(numbers)
		if numbers = slices.Compact(numbers); !of.usable() || !of.ordered && len(param.Values()) != of.size() ||
			of.ordered && (len(numbers) == 0 || numbers[len(numbers)-1]-numbers[0] != int64(len(numbers)-1)) {
			return fmt.Errorf("predicate %s: parameter %d has unsupported values of type %v; "+
				"expected a whole domain, or up to %d consecutive integers", p.Name, k+1, param.Type, maxRange)
		}
		all := make([]any, of.size())
		for i := range all {
			if v := of.low + int64(i); !of.ordered {
				all[i] = codec.IndexOf(of.typ, i+1).Interface()
			} else if slices.Contains(numbers, v) {
				all[i] = reflect.ValueOf(v).Convert(param.Type).Interface()
			}
		}
		if all[0] == nil {
			guards = append(guards, fmt.Sprint(arg, " >= ", numbers[0]))
		}
		if all[len(all)-1] == nil {
			guards = append(guards, fmt.Sprint(arg, " <= ", numbers[len(numbers)-1]))
		}
		if param.Type != of.typ {
			arg = param.Type.Name() + "(" + arg + ")"
		}
		a.params, values, code, domains = append(a.params, of), append(values, all), append(code, arg), guards
	}
	tla := p.Name
	if len(p.Params) > 0 {
		tla += "(" + strings.Join(holes(0, len(p.Params)), ", ") + ")"
	}
	a.code, a.tla = call(functionParameter(p.Name)+"("+strings.Join(code, ", ")+")"), form{tla, "~" + tla}
	a.say = form{tla + " holds", tla + " does not hold"}
	a.holds = func(s unsafe.Pointer, args []int) bool {
		given := make([]any, len(values))
		for k := range given {
			if given[k] = values[k][args[k]]; given[k] == nil {
				return false
			}
		}
		return p.Holds(s, given)
	}
	d.guarded(a, guards, domains)
	return nil
}
