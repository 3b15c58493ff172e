package history

import (
	"bytes"
	"encoding/json"
	"fmt"
	"iter"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/spec"
)

// Called is the parameter of an operation that has an answer: what it was called with, and the answer, if a
// client had one.
type Called[In, Out any] struct {
	With   In
	answer Out
	known  bool
}

// String returns what the operation was called with, for traces of the model.
func (c Called[In, Out]) String() string {
	if reflect.TypeFor[In]().Size() == 0 {
		return "" // nothing
	}
	return fmt.Sprint(c.With)
}

func (*Called[In, Out]) inputless() bool { return reflect.TypeFor[In]().Size() == 0 }

// observe reads what a client saw.
func (c *Called[In, Out]) observe(input, answer json.RawMessage, known bool) error {
	c.known = known
	if err := unmarshal(input, &c.With); err != nil || !known {
		return err
	}
	return unmarshal(answer, &c.answer)
}

// unmarshal is json.Unmarshal, but a list of another length than that of an array is an error.
func unmarshal(b json.RawMessage, into any) error {
	var all []json.RawMessage
	if t := reflect.TypeOf(into).Elem(); t.Kind() == reflect.Array && json.Unmarshal(b, &all) == nil && len(all) != t.Len() {
		return fmt.Errorf("expected a list of %d elements", t.Len())
	}
	return json.Unmarshal(b, into)
}

// Call is an operation with an answer: run changes the state, where there is something to change, and returns
// it. The inputs are those that a search of the model tries; nil means the zero value only.
func Call[S, In, Out any](name string, inputs iter.Seq[In], run func(*S, In) Out) *spec.Action1[S, Called[In, Out]] {
	if inputs == nil {
		inputs = spec.Only(*new(In))
	}
	domain := func(yield func(Called[In, Out]) bool) {
		inputs(func(in In) bool { return yield(Called[In, Out]{With: in}) })
	}
	same := sync.OnceValue(func() func(a, b unsafe.Pointer) bool { return equality(reflect.TypeFor[Out]()) })
	return spec.ForAll(name, domain, func(s *S, c Called[In, Out]) bool {
		answer := run(s, c.With)
		return !c.known || same()(unsafe.Pointer(&answer), unsafe.Pointer(&c.answer))
	})
}

// equality returns what reports whether two values of a type are one and the same to a model.
func equality(t reflect.Type) func(a, b unsafe.Pointer) bool {
	layout, err := codec.Of(t, nil)
	if err != nil || layout.Graph() {
		return func(a, b unsafe.Pointer) bool {
			return reflect.DeepEqual(reflect.NewAt(t, a).Elem().Interface(), reflect.NewAt(t, b).Elem().Interface())
		}
	}
	return func(a, b unsafe.Pointer) bool { return bytes.Equal(layout.Append(nil, a), layout.Append(nil, b)) }
}

// Value is what an object holds, whatever its type is in a history: the characters of a string, or else JSON.
// Nothing, JSON's null, is the empty string.
type Value string

// UnmarshalJSON implements json.Unmarshaler.
func (v *Value) UnmarshalJSON(b []byte) error {
	var s string
	if json.Unmarshal(b, &s) == nil {
		*v = Value(s)
		return nil
	}
	decoded, err := decode(b)
	*v = Value(encode(unquoted(decoded)))
	return err
}

// element is a value of a list: JSON, so that the list is the JSON of its elements. What is equal is written alike.
type element string

// UnmarshalJSON implements json.Unmarshaler.
func (e *element) UnmarshalJSON(b []byte) error {
	v, err := decode(b)
	*e = element(encode(v))
	return err
}

func decode(b []byte) (v any, err error) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	err = d.Decode(&v)
	return v, err
}

// unquoted returns a value in which strings that say the same as a number or a truth value are one. Not all clients write down
// what they read in the type in which it was written.
func unquoted(v any) any {
	switch v := v.(type) {
	case string:
		if number := json.Number(v); v != "null" && string(encode(number)) == v {
			return number
		}
		if v == "true" || v == "false" {
			return v == "true"
		}
	case []any:
		for k := range v {
			v[k] = unquoted(v[k])
		}
	case map[string]any:
		for k := range v {
			v[k] = unquoted(v[k])
		}
	}
	return v
}

// sorted are values that a history may have in any order.
type sorted []Value

// UnmarshalJSON implements json.Unmarshaler.
func (s *sorted) UnmarshalJSON(b []byte) error {
	var all []literal
	err := json.Unmarshal(b, &all)
	for _, l := range all {
		*s = append(*s, Value(l))
	}
	slices.Sort(*s)
	return err
}
