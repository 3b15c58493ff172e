package lockstep

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/spec"
)

// maxViews bounds the memory of a viewer. It is far more than the messages of one walk.
const maxViews = 2048

// viewer views each message of a growing set once, and not again in each later state.
type viewer struct {
	model *machine.Model
	known map[string]machine.Value // by the memory of a message
}

// viewingOnce returns a model that has the same views as m, from a viewer if that is possible.
func viewingOnce(m *machine.Model) *machine.Model {
	net := m.Network
	if net == nil || net.Err != nil || !net.Inside || net.Kind != steps.GrowingSet || !net.Messages.Flat() {
		return m
	}
	switch reflect.New(m.State).Interface().(type) {
	case spec.Displayed, fmt.Stringer: // the state's own methods may read the messages
		return m
	}
	faster := *m
	faster.View = (&viewer{model: m, known: map[string]machine.Value{}}).view
	return &faster
}

// view views a state without its messages, and then puts them in. It leaves other values to the model.
func (v *viewer) view(state reflect.Value) machine.Value {
	if state.Type() != v.model.State {
		return v.model.View(state)
	}
	net, rest := v.model.Network, reflect.New(v.model.State)
	rest.Elem().Set(state)
	sent := *net.Sent(rest.UnsafePointer())
	*net.Sent(rest.UnsafePointer()) = codec.Slice{}
	out := v.model.View(rest.Elem())
	set := emptiedSet(out.Fields)
	if set == nil {
		return v.model.View(state)
	}
	set.Elems = slices.Grow(set.Elems, sent.Len())
	for k := range sent.Len() {
		set.Elems = append(set.Elems, v.message(net.Messages.At(&sent, k)))
	}
	return out
}

// emptiedSet returns the field whose messages were taken out, or nil if it cannot be told.
func emptiedSet(fields []machine.Field) *machine.Value {
	hasMessages := func(f machine.Field) bool { return f.Value.Messages }
	k := slices.IndexFunc(fields, hasMessages)
	if k < 0 || slices.ContainsFunc(fields[k+1:], hasMessages) || len(fields[k].Value.Elems) > 0 {
		return nil
	}
	return &fields[k].Value
}

// message views a flat message, which its memory determines.
func (v *viewer) message(at unsafe.Pointer) machine.Value {
	t := v.model.Network.Message
	memory := unsafe.Slice((*byte)(at), t.Size())
	if view, found := v.known[string(memory)]; found {
		return view
	}
	if len(v.known) == maxViews {
		clear(v.known)
	}
	view := v.model.View(reflect.NewAt(t, at).Elem())
	v.known[string(memory)] = view
	return view
}
