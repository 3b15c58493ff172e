package machine

import "github.com/mcheck/mcheck/internal/engine/codec"

// Local describes a value in one of n encoded states that has a meaning only in this process, or returns "".
func (c *Machine) Local(n int, state func(k int) []byte) string {
	if c.Interpreted != nil || !codec.MadeLocal() {
		return ""
	}
	scratch, p := c.layout.NewScratch(), c.layout.New()
	for k := range n {
		scratch.Decode(p, state(k))
		if what := c.layout.Local(p); what != "" {
			return what
		}
	}
	return ""
}

// Confined returns an error if this build cannot pass the states of the model to another process.
func (c *Machine) Confined() error {
	if c.Interpreted != nil {
		return nil
	}
	return c.layout.Confined()
}
