package drive

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Mode stands in place of a function for an action that the driver does not perform.
type Mode int

// The modes.
const (
	Automatic Mode = iota + 1
	Skip
)

// Any is the type of a parameter whose value the system chooses.
type Any struct{}

// handler is a function of the driver, which performs one action or several.
type handler struct {
	name    string
	mode    Mode // 0 if there is a function
	fn      reflect.Value
	params  []reflect.Type // after the system
	refuses bool           // it is also called where the model does not enable it

	repeats int  // how often a call with several outcomes was made again in the same state
	varied  bool // and whether the outcome was ever another
}

// call is a handler with its arguments.
type call struct {
	handler *handler
	label   string
	name    string // label for people
	args    []any  // as the model has them; nil for a parameter of type Any
}

func newHandler(name string, f any, system reflect.Type) (*handler, error) {
	if mode, ok := f.(Mode); ok && (mode == Automatic || mode == Skip) {
		return &handler{name: name, mode: mode}, nil
	}
	h := &handler{name: name, fn: reflect.ValueOf(f)}
	t := reflect.TypeOf(f)
	if h.fn.Kind() != reflect.Func || h.fn.IsNil() || t.IsVariadic() || t.NumIn() == 0 || !system.AssignableTo(t.In(0)) {
		return nil, fmt.Errorf("the driver's %s is %T; expected a function whose first parameter is %v", name, f, system)
	}
	if t.NumOut() > 1 || t.NumOut() == 1 && t.Out(0) != reflect.TypeFor[error]() && t.Out(0) != reflect.TypeFor[bool]() {
		return nil, fmt.Errorf("the driver's %s is %T; expected it to return an error, a bool or nothing", name, f)
	}
	h.params = slices.Collect(t.Ins())[1:]
	return h, nil
}

// bind returns the handler of each action.
func bind(actions []*steps.Action, c *Config) ([]*handler, error) {
	var names, missing []string
	for _, a := range actions {
		names = append(names, a.Name)
	}
	handlers := make([]*handler, len(names))
	for _, key := range slices.Sorted(maps.Keys(c.Actions)) {
		h, err := newHandler(key, c.Actions[key], c.System)
		if err != nil {
			return nil, err
		}
		for name := range strings.SplitSeq(key, "|") {
			switch a := slices.Index(names, strings.TrimSpace(name)); {
			case a < 0:
				return nil, fmt.Errorf("the model has no action %q; expected one of %q", name, names)
			case handlers[a] != nil:
				return nil, fmt.Errorf("the driver has two entries for the action %s", name)
			default:
				handlers[a] = h
			}
		}
	}
	for a, h := range handlers {
		if h == nil {
			missing = append(missing, names[a])
		}
	}
	if missing != nil {
		return nil, fmt.Errorf("the driver's Actions lack %q; give each a function, checktest.Automatic or checktest.Skip",
			missing)
	}
	for _, name := range c.Refuses {
		a := slices.IndexFunc(handlers, func(h *handler) bool { return h.name == name })
		if a = max(a, slices.Index(names, name)); a < 0 || handlers[a].mode != 0 {
			return nil, fmt.Errorf("the driver's Refuses lists %q; expected an action that has a function", name)
		}
		handlers[a].refuses = true
	}
	return handlers, nil
}

// responds reports whether the function can say that the system has refused the call.
func (h *handler) responds() bool { return h.fn.IsValid() && h.fn.Type().NumOut() == 1 }

var errFalse = errors.New("the driver's function returned false")

// perform calls the function, and returns the system's refusal if there is one.
func (h *handler) perform(system reflect.Value, args []reflect.Value) error {
	if !h.fn.IsValid() {
		return nil
	}
	for _, result := range h.fn.Call(append([]reflect.Value{system}, args...)) {
		if err, ok := result.Interface().(error); ok {
			return err
		}
		if result.Kind() == reflect.Bool && !result.Bool() {
			return errFalse
		}
	}
	return nil
}

// calls holds the distinct calls that a model's steps make.
type calls struct {
	model    *model
	all      []*call
	labelled map[string]*call
	byValue  map[string]*call
}

// of returns the call that performs a step with these arguments. Steps whose arguments are equal for the handler have
// the same call.
func (cs *calls) of(h *handler, action string, args []any) *call {
	if len(args) < len(h.params) {
		abort("the driver's %s has %d parameters after the system, but the action %s has %d",
			h.name, len(h.params), action, len(args))
	}
	c := &call{handler: h, args: make([]any, len(h.params))}
	shown := slices.Clone(args[:len(h.params)])
	for k, t := range h.params {
		if t == reflect.TypeFor[Any]() {
			shown[k] = "_"
		} else {
			c.args[k] = cs.model.clone(args[k])
		}
	}
	key := h.name
	for _, v := range cs.arguments(c) {
		key += " " + identity(v, nil)
	}
	if known := cs.byValue[key]; known != nil {
		return known
	}
	cs.byValue[key] = c
	return cs.add(c, h.name, shown...)
}

// add gives a new call a label that no other has.
func (cs *calls) add(c *call, action string, args ...any) *call {
	label := steps.Label(action, args)
	c.label = label
	if cs.labelled[label] != nil {
		c.label = fmt.Sprintf("%s#%d", label, len(cs.all)+1)
	}
	c.name = machine.NameLabel(c.label, args, codec.Naming{})
	cs.labelled[c.label], cs.all = c, append(cs.all, c)
	return c
}

// arguments returns the values for the parameters of a call's function.
func (cs *calls) arguments(c *call) (values []reflect.Value) {
	for k, t := range c.handler.params {
		var v reflect.Value
		var err error
		switch arg := c.args[k].(type) {
		case nil:
			v = reflect.Zero(t)
		case *node:
			v, err = cs.model.state(arg.state, t, nil)
		default:
			v, err = cs.model.argument(cs.model.clone(arg), t)
		}
		if err != nil {
			abort("argument %d of the driver's %s: %w", k+1, c.handler.name, err)
		}
		values = append(values, v)
	}
	return values
}

// identity returns a text that two values of a type share if and only if they are deeply equal, where nil equals empty.
// Within lists the pointers and maps that lead to v.
func identity(v reflect.Value, within []uintptr) string {
	if v.Kind() == reflect.Pointer || v.Kind() == reflect.Map {
		if k := slices.Index(within, v.Pointer()); k >= 0 {
			return fmt.Sprint("^", k)
		}
		within = append(within, v.Pointer())
	}
	var parts []string
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			parts = []string{v.Elem().Type().String(), identity(v.Elem(), within)}
		}
	case reflect.Struct:
		for k := range v.NumField() {
			parts = append(parts, identity(v.Field(k), within))
		}
	case reflect.Slice, reflect.Array:
		for k := range v.Len() {
			parts = append(parts, identity(v.Index(k), within))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, identity(key, within)+":"+identity(value, within))
		}
		slices.Sort(parts)
	default:
		return fmt.Sprintf("%#v", v)
	}
	return "{" + strings.Join(parts, ",") + "}"
}
