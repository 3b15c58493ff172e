// Package plan decides how a proof is attempted: at which size an invariant is checked by induction, in which steps
// lemmas are searched for, and what a proof for all sizes amounts to. It prints nothing.
package plan

import (
	"context"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// Subject is a model and the lemmas to check.
type Subject struct {
	Entry     *catalog.Entry
	Constants catalog.Constants
	Model     *machine.Model // made for Constants
	Given     []string       // the constants that the user chose; if one is a size, none is changed
	Selection statespace.Options
	Without   []string     // lemmas to omit
	Phase     func(string) // receives the name of each phase; may be nil
}

// RequestError says that a request does not fit the model.
type RequestError = allsizes.RequestError

func refuse(format string, args ...any) error {
	return &RequestError{Message: fmt.Sprintf(format, args...)}
}

func (s *Subject) begin(phase string) {
	if s.Phase != nil {
		s.Phase(phase)
	}
}

// fitting returns the model at other constants, or nil if it cannot be made or its assumptions fail.
func (s *Subject) fitting(constants catalog.Constants) *machine.Model {
	model, err := search.Make(s.Entry, constants)
	if err != nil || search.Assumes(s.Entry, model) != nil {
		return nil
	}
	return model.Untyped()
}

// compile compiles the selected lemmas for the declared or derived states of a model.
func (s *Subject) compile(ctx context.Context, m *machine.Model) (proof *machine.Inductive, err error) {
	defer search.Caught(s.Entry, "compiling its inductive invariant", &err)
	if files := tlafiles.Of(s.Entry); files != nil && !files.Behaviours {
		return nil, refuse("nothing to check: %s has no SPECIFICATION, or INIT and NEXT", files.Config)
	}
	return statespace.Compile(ctx, m, s.Selection, s.Without...)
}
