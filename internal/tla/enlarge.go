package tla

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Sizes returns the size of each constant that the behaviours depend on, and of each number, set or interval that the
// module writes out: the magnitude of a number, the greatest element of a set of numbers, the cardinality of a set of
// names, or -1 if it cannot be enlarged. Switches, single names and quorum systems have no size. It also returns the
// greatest number that the behaviours mention.
func (m *Module) Sizes() (sizes map[string]int, greatest int) {
	sizes = map[string]int{}
	ir.Reach(&ir.Builtin{Op: ir.And, Args: []ir.Expr{m.init, m.next}}, func(e ir.Expr) bool {
		switch e := e.(type) {
		case *ir.Literal:
			n, _ := e.Value.(int64)
			greatest = max(greatest, int(n))
		case *ir.Binder:
			for _, b := range e.Bounds {
				if name, most := numbers(b.Set); name != "" {
					sizes[name] = most
				}
			}
		case *ir.Apply:
			if name, end := interval(e); end != nil {
				sizes[name] = int(max(0, end.Value.(int64)))
			}
			if !m.configures(e.Def) && !isWrittenOut(e.Def) {
				break
			}
			if size, ok := m.size(e.Def); ok {
				sizes[e.Def.Name] = size
			}
		}
		return true
	})
	return sizes, greatest
}

// Words returns the strings and model values of the configuration, and the strings that the behaviours mention.
func (m *Module) Words() []string {
	words := slices.Clone(m.Config.Strings)
	ir.Reach(&ir.Builtin{Op: ir.And, Args: []ir.Expr{m.init, m.next}}, func(e ir.Expr) bool {
		if l, ok := e.(*ir.Literal); ok && !isNumber(l) {
			words = append(words, fmt.Sprint(l.Value))
		}
		return true
	})
	return words
}

func (m *Module) configures(d *ir.Def) bool {
	return slices.ContainsFunc(m.Config.Constants, func(b config.Binding) bool { return b.Name.Text == d.Name })
}

// interval returns a name and the upper end of an interval, if that is a literal.
func interval(e *ir.Apply) (name string, end *ir.Literal) {
	if e.Def.Name != ".." || len(e.Args) < 2 {
		return "", nil
	}
	end, _ = e.Args[len(e.Args)-1].(*ir.Literal)
	if end == nil || !isNumber(end) {
		return "", nil
	}
	return fmt.Sprintf("range ..%v", end.Value), end
}

// numbers returns a name and the greatest element of a set whose numbers are written out, or "".
func numbers(e ir.Expr) (name string, most int) {
	set, ok := e.(*ir.Builtin)
	if !ok || set.Op != ir.Set || len(set.Args) == 0 {
		return "", 0
	}
	for _, arg := range set.Args {
		l, ok := arg.(*ir.Literal)
		if !ok || !isNumber(l) {
			return "", 0
		}
		most = max(most, int(l.Value.(int64)))
	}
	return fmt.Sprintf("set {..., %d}", most), most
}

func isNumber(e *ir.Literal) bool {
	_, is := e.Value.(int64)
	return is
}

// isWrittenOut reports whether a definition is a number, or lists the elements of a set.
func isWrittenOut(d *ir.Def) bool {
	switch body := d.Body.(type) {
	case *ir.Literal:
		return len(d.Params) == 0 && isNumber(body)
	case *ir.Builtin:
		return len(d.Params) == 0 && body.Op == ir.Set && len(body.Args) > 0 &&
			!slices.ContainsFunc(body.Args, func(e ir.Expr) bool {
				_, literal := e.(*ir.Literal)
				return !literal
			})
	}
	return false
}

// widenIntervals extends the intervals and lists of numbers in a definition that have a size, from least to it.
func widenIntervals(d *ir.Def, sizes map[string]int, least int64, done map[*ir.Literal]bool) {
	if d.Body == nil {
		return
	}
	ir.Walk(d.Body, func(e ir.Expr) bool {
		if call, ok := e.(*ir.Apply); ok {
			if name, end := interval(call); sizes[name] > 0 && !done[end] {
				end.Value, done[end] = int64(sizes[name]), true
				if start, ok := call.Args[len(call.Args)-2].(*ir.Literal); ok && isNumber(start) {
					start.Value = min(start.Value.(int64), least)
				}
			}
		}
		binder, _ := e.(*ir.Binder)
		for k := 0; binder != nil && k < len(binder.Bounds); k++ {
			name, _ := numbers(binder.Bounds[k].Set)
			for n := least; sizes[name] > 0 && n <= int64(sizes[name]); n++ {
				set := binder.Bounds[k].Set.(*ir.Builtin)
				set.Args = append(set.Args, &ir.Literal{Node: set.Node, Value: n})
			}
		}
		return true
	})
}

// constant returns the value of a definition, if it has one.
func (m *Module) constant(d *ir.Def) (value.Value, bool) {
	if len(d.Params) > 0 || new(ir.Analysis).Def(d).Level != ir.ConstantLevel {
		return value.Value{}, false
	}
	v, err := newEvaluator(m.Program, m.values, len(m.Spec.Variables)).value(reference(d), nil, nil)
	return v, err == nil
}

func (m *Module) size(d *ir.Def) (size int, sized bool) {
	isName := func(v value.Value) bool { return v.Kind() == value.KindString || v.Kind() == value.KindModel }
	isQuorum := func(v value.Value) bool { return v.Kind() == value.KindSet && all(v.Elems(), isName) }
	defer func() {
		if recover() != nil { // the set is infinite, or too large to list
			size, sized = -1, true
		}
	}()
	v, ok := m.constant(d)
	switch {
	case !ok:
		return -1, true
	case v.IsInt():
		return int(max(v.Int(), -v.Int())), true
	case isName(v), v.Kind() == value.KindBool:
		return 0, false
	case v.Kind() != value.KindSet:
		return -1, true
	case all(v.Elems(), isName):
		return len(v.Elems()), true
	case all(v.Elems(), value.Value.IsInt):
		return int(max(0, v.Elems()[len(v.Elems())-1].Int())), true
	}
	return -1, !all(v.Elems(), isQuorum)
}

// Enlarged returns the model in which some constants have greater sizes. Sets also gain those of the given numbers and
// strings that are not names in the module.
func (m *Module) Enlarged(sizes map[string]int, values []string) (*machine.Model, error) {
	bodies := map[string]func(ir.Expr) ir.Expr{}
	for _, d := range slices.Concat(m.Spec.Constants, m.Spec.Defs) {
		if size, ok := sizes[d.Name]; ok && bodies[d.Name] == nil {
			bodies[d.Name] = m.enlarger(d, size, values)
		}
	}
	least := int64(1)
	for _, text := range values {
		if n, err := strconv.ParseInt(text, 10, 16); err == nil {
			least = min(least, n)
		}
	}
	rebind := func(larger *Module) {
		done := map[*ir.Literal]bool{}
		for _, d := range slices.Concat(larger.Spec.Constants, larger.Spec.Defs) {
			widenIntervals(d, sizes, least, done)
			if enlarge := bodies[d.Name]; enlarge != nil && len(d.Params) == 0 {
				d.Body = enlarge(d.Body)
				ir.Walk(d.Body, func(e ir.Expr) bool { // only configured strings are taken for nodes
					if l, ok := e.(*ir.Literal); ok && m.configures(d) {
						if text, ok := l.Value.(string); ok && !slices.Contains(m.Spec.Strings, text) {
							larger.Config.Strings = append(larger.Config.Strings, text)
						}
					}
					return true
				})
			}
		}
	}
	opts := Options{Config: filepath.Base(m.Config.File.Name), Lenient: true, Legacy: true, rebind: rebind}
	larger, err := Load(m.Sources(), filepath.Base(m.Files[0].Name), opts)
	if err != nil {
		return nil, err
	}
	return larger.model, nil
}

// enlarger returns the function that gives the body of a constant a greater size.
func (m *Module) enlarger(d *ir.Def, size int, values []string) func(ir.Expr) ir.Expr {
	node := ir.Node{At: d.At}
	v, ok := m.constant(d)
	if !ok {
		return nil
	}
	if v.IsInt() {
		if v.Int() < 0 {
			size = -size
		}
		return func(ir.Expr) ir.Expr { return &ir.Literal{Node: node, Value: int64(size)} }
	}
	more := &ir.Builtin{Node: node, Op: ir.Set}
	add := func(x any) { more.Args = append(more.Args, &ir.Literal{Node: node, Value: x}) }
	if elems := v.Elems(); len(elems) > 0 && elems[0].IsInt() {
		for n := max(min(elems[0].Int(), 1), -int64(size)); n <= int64(size); n++ {
			add(n)
		}
	} else {
		for n := len(elems); n < size; n++ {
			add(d.Name + "_" + strconv.Itoa(n))
		}
	}
	for _, text := range values {
		switch n, err := strconv.ParseInt(text, 10, 64); {
		case !m.configures(d) && v.Elems()[0].IsInt() != (err == nil): // a set that is written out keeps its type
		case err == nil:
			add(n)
		case !slices.Contains(m.Words(), text):
			add(text)
		}
	}
	return func(body ir.Expr) ir.Expr { return &ir.Builtin{Node: node, Op: ir.Cup, Args: []ir.Expr{body, more}} }
}
