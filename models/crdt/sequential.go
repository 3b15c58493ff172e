package crdt

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// Object is a state of a type that is not replicated: a value, and which operations the
// processes have called, in the order of each.
type Object struct {
	Value Value
	Calls PerReplica[spec.Vec[Op, [room]Op]]
}

// object is the type without replication, as a model. It begins with the given value.
func (m *machine) object(begin Value) spec.Model[Object] {
	// call: process i calls an operation.
	call := func(s *Object, i Replica, op Op) bool {
		calls := s.Calls.At(i)
		if calls.Len() == calls.Cap() {
			return false
		}
		v := s.Value
		if !m.meaning.Sequential(&v, op, Dot{By: i, N: uint8(calls.Len() + 1)}) {
			return false
		}
		s.Value = v
		calls.Append(op)
		return true
	}
	return spec.Model[Object]{
		Name: "object", Doc: "a single copy of the object that all processes update",
		Domains: []spec.AnyDomain{m.Replicas, m.Elements}, Symmetry: m.symmetry(),
		Init:        spec.Only(Object{Value: begin}),
		Environment: spec.Environment{"Call": spec.Request},
		Actions: []spec.Action[Object]{
			spec.ForAll2("Call", spec.Product(m.Replicas.All(), slices.Values(m.operations())), call).
				Cites("an operation takes effect atomically").
				Bound(fmt.Sprintf("updates < %d", m.MaxUpdates), func(s *Object, _ Replica, _ Op) bool {
					return s.updates() < m.MaxUpdates
				}),
		},
		AllowDeadlock: true, // all updates are made

		Sentences: spec.Sentences{"Call": "{0} executes {1}"},
	}
}

func (s *Object) updates() (n int) {
	for i := range everyReplica.All() {
		n += s.Calls.At(i).Len()
	}
	return n
}

// operations lists the operations of all types.
func (m *machine) operations() []Op {
	all := []Op{{Kind: Inc}, {Kind: Dec}, {Kind: Write}, {Kind: Insert}}
	for e := range m.Elements.All() {
		all = append(all, Op{Kind: Add, Elem: e}, Op{Kind: Remove, Elem: e})
	}
	for i := range m.Replicas.All() {
		for n := range spec.Range(1, m.MaxUpdates) {
			ref := Dot{By: i, N: uint8(n)}
			all = append(all, Op{Kind: Insert, Ref: ref}, Op{Kind: Delete, Ref: ref})
		}
	}
	return all
}

// implements: what a newcomer reads that has received everything is the value of an
// object that is not replicated, and every update takes effect there when it is made.
func (m *machine) implements(newcomer func(*State) Value) spec.Property[State] {
	begin := m.data.Initial()
	return spec.Refines("Sequential", m.object(m.data.Query(&begin)), func(s *State) Object {
		payload := newcomer(s)
		o := Object{Value: m.data.Query(&payload)}
		for i := range m.Replicas.All() {
			for _, event := range s.History.events.At(i).All() {
				o.Calls.At(i).Append(event.Op)
			}
		}
		return o
	}).Doc("a replica that has received every update behaves like an unreplicated object").ReadsHistory().OnRequest()
}
