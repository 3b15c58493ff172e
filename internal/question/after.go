package question

import (
	"fmt"
	"unsafe"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// advance makes the states after some steps the initial ones. So neither a goal nor a restriction applies to the steps.
func advance(m *machine.Model, labels []string) error {
	layout, err := layoutOf(m)
	if err != nil {
		return err
	}
	// A machine shows its states as Go values only to the model's own functions, such as an invariant.
	var last unsafe.Pointer
	watched := untyped{m}.Untyped()
	watched.Properties = []*machine.Property{{Name: "copy", State: func(s unsafe.Pointer) error {
		last = layout.New()
		layout.NewScratch().Copy(last, s)
		return nil
	}}}
	compiled, err := watched.Compile(machine.CompileOptions{})
	if err != nil {
		return err
	}
	followed, err := explorer.NewNavigator(compiled).Find(labels, nil)
	if err != nil {
		return fmt.Errorf("--from: %v", err) // not wrapped, since it is not about the steps of the search
	}
	var states []unsafe.Pointer
	w := compiled.NewWorker()
	for _, end := range followed.Ends {
		w.Restore([]byte(end.Key()))
		w.CheckState(false, func(int, error) {}, func(int) {})
		states = append(states, last)
	}
	startIn(m, states)
	return nil
}
