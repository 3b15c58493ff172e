package drive

import "github.com/mcheck/mcheck/internal/engine/codec"

// clone returns a deep copy of an argument, so that neither the model nor the system sees what the other does to it.
// The values of a module are immutable, and their pointers must not be followed.
func (m *model) clone(arg any) any {
	if m.Interpreted == nil {
		return codec.Clone(arg)
	}
	return arg
}
