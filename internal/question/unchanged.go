package question

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// constancy finds the variables and fields of an expression that have one value in all states. A model may not write
// them at its constants, and a "no" about them then says nothing about the protocol.
type constancy struct {
	allChanged atomic.Bool
	lock       sync.Mutex
	hashes     map[string]uint64 // by path, of those that have not changed; nil before the first state
}

// observe takes note of a state, as x.values returns it.
func (c *constancy) observe(x *expression, state eval.State) {
	if state == nil || c.allChanged.Load() {
		return
	}
	now := map[string]uint64{}
	for k, f := range x.variables {
		hashParts(now, f.Name, f.Type, state[k])
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.hashes == nil {
		c.hashes = now
	}
	maps.DeleteFunc(c.hashes, func(path string, first uint64) bool { return now[path] != first })
	c.allChanged.Store(len(c.hashes) == 0)
}

// hashParts hashes each used field. The fields of all nodes share a path, such as server.role.
func hashParts(hashes map[string]uint64, path string, t *govalue.Type, v value.Value) {
	switch {
	case !t.Used():
	case t.Fixed() && t.Kind == machine.RecordValue:
		for k, part := range v.Vals() {
			name := v.KeyAt(k).Text()
			hashParts(hashes, path+"."+name, t.Field(name), part)
		}
	case t.Fixed():
		for _, part := range v.Vals() {
			hashParts(hashes, path, t.Elem, part)
		}
	default:
		const prime = 1099511628211
		hashes[path] = hashes[path]*prime + v.Norm().Hash()
	}
}

func (c *constancy) unchanged() []string {
	c.lock.Lock()
	defer c.lock.Unlock()
	return slices.Sorted(maps.Keys(c.hashes))
}
