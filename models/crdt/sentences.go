package crdt

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// describe says what a replica does, and what it reads afterwards.
func (m *machine) describe(_, new *State, step spec.Step) string {
	i := step.Args()[0].(Replica)
	var text string
	switch arg := step.Args()[1].(type) {
	case Op:
		text = fmt.Sprintf("%v executes %v", i, arg)
	case Message:
		if arg.ID == (Dot{}) {
			text = fmt.Sprintf("%v merges a payload with the updates %v", i, arg.Seen)
		} else {
			text = fmt.Sprintf("%v applies update %v (%v)", i, arg.ID, new.History.At(arg.ID).Op)
		}
	}
	return fmt.Sprintf("%s and reads %v", text, m.value(new, i))
}

// picture shows the value that each replica reads, and the updates that it has seen. Equal values have the same colour.
func (m *machine) picture(s *State) picture.State {
	p := picture.State{Columns: []string{"value"}}
	var values []Value
	for i := range m.Replicas.All() {
		v := m.value(s, i)
		values = append(values, v)
		p.Rows = append(p.Rows, picture.Row{
			Name: i.String(), Role: "replica", Badges: []string{fmt.Sprint("seen ", s.Replica.At(i).Seen)},
			Cells: []picture.Cell{{Text: v.String(), Color: 1 + slices.Index(values, v)}},
		})
	}
	return p
}
