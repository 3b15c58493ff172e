package play

// This file says how the network of a model delivers, whether spec.Handle or spec.Receive takes its messages.

import (
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// channel returns the kind of the model's network. It returns 0 if the model keeps its own queues, or has networks of
// several kinds.
func (s *stage) channel() (kind steps.ChannelKind) {
	if net := s.model.Network; net != nil {
		return net.Kind
	}
	for action := range s.machine.Actions {
		switch own := machine.ChannelOf(s.machine, action); {
		case kind == 0:
			kind = own
		case own != 0 && own != kind:
			return 0
		}
	}
	return kind
}
