package mirror

// This file lets a spec.FIFO mirror a function from links, which are pairs <<from, to>>, to sequences of messages.

import (
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// WithLinks returns a model in whose views the Keys of a FIFO have the link of each message.
func WithLinks(m *machine.Model) *machine.Model {
	if m.Interpreted != nil || m.State.Kind() != reflect.Struct {
		return m
	}
	fifos := slices.DeleteFunc(reflect.VisibleFields(m.State), func(f reflect.StructField) bool {
		return f.Type.PkgPath() != reflect.TypeFor[spec.Bits]().PkgPath() || !strings.HasPrefix(f.Type.Name(), "FIFO[")
	})
	if len(fifos) == 0 {
		return m
	}
	linked := *m
	linked.View = func(state reflect.Value) machine.Value {
		view := m.View(state)
		for _, f := range fifos {
			k := slices.IndexFunc(view.Fields, func(g machine.Field) bool { return g.Name == machine.VariableName(f.Name) })
			if k >= 0 && state.Type() == m.State {
				view.Fields[k].Value.Keys = links(m, state.FieldByIndex(f.Index))
			}
		}
		return view
	}
	return &linked
}

// links returns the link of each message of a FIFO. The result is empty, but not nil, if there is no message.
func links(m *machine.Model, fifo reflect.Value) []machine.Value {
	for fifo.Kind() == reflect.Struct { // the messages are in its last field
		fifo = fifo.Field(fifo.NumField() - 1)
	}
	all := []machine.Value{}
	for k := range fifo.Len() {
		message := reflect.NewAt(fifo.Type().Elem(), fifo.Index(k).Addr().UnsafePointer())
		link := machine.Value{Kind: machine.SequenceValue}
		for _, end := range ends(m, message) {
			link.Elems = append(link.Elems, View(m, end))
		}
		all = append(all, link)
	}
	return all
}

// View returns the view of any value of a model, such as a node or an argument.
func View(m *machine.Model, x any) machine.Value {
	if x == nil {
		return machine.Value{}
	}
	addressable := reflect.New(reflect.TypeOf(x)).Elem()
	addressable.Set(reflect.ValueOf(x))
	return m.View(addressable)
}

// ends returns the sender and the receiver of the message to which a pointer points.
func ends(m *machine.Model, message reflect.Value) []any {
	if net := m.Network; net != nil && net.Message == message.Type().Elem() {
		node := func(n int) any { return codec.IndexOf(net.Name, n).Interface() }
		return []any{node(net.From(message.UnsafePointer())), node(net.To(message.UnsafePointer()))}
	}
	for _, v := range []reflect.Value{message, message.Elem()} {
		if addressed, ok := v.Interface().(interface{ Ends() (from, to any) }); ok {
			from, to := addressed.Ends()
			return []any{from, to}
		}
	}
	return nil
}

// IsFIFO reports whether a value is a FIFO in a view of WithLinks.
func IsFIFO(v machine.Value) bool { return v.Kind == machine.SequenceValue && v.Keys != nil }

// LinksAdvice says what to write if a FIFO HasLinks, and its mirror is a single sequence.
const LinksAdvice = "a FIFO with several links mirrors a function from links <<from, to>> to sequences"

// HasLinks reports whether a value is a FIFO with messages on several links.
func HasLinks(v machine.Value) bool { return IsFIFO(v) && len(ByLink(v).Keys) > 1 }

// ByLink returns a FIFO as a Go map from its links to their messages, so that a mirror may have further, empty links.
func ByLink(fifo machine.Value) machine.Value {
	f := machine.Value{Kind: machine.FunctionValue, GoMap: true}
	for k, link := range fifo.Keys {
		if k == 0 || !link.Equal(fifo.Keys[k-1]) { // the messages of a link are adjacent
			f.Keys = append(f.Keys, link)
			f.Fields = append(f.Fields, machine.Field{Name: link.String(), Value: machine.Value{Kind: fifo.Kind}})
		}
		queue := &f.Fields[len(f.Fields)-1].Value
		queue.Elems = append(queue.Elems, fifo.Elems[k])
	}
	return f
}
