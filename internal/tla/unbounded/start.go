package unbounded

// This file shows that a module has an initial state at all, without which its proof would be empty.

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// hasStart reports whether the first initial state of the configured instance is also one of the module as it is
// written. Its Init may range over an infinite set, in which membership can still be tested.
func hasStart(m *tla.Module, r *allsizes.Result) bool {
	state, ok := firstState(m)
	if !ok {
		return false
	}
	var constants, conjuncts []string
	for _, b := range m.Config.Constants {
		isDeclared := slices.ContainsFunc(m.Spec.Constants, func(d *ir.Def) bool { return d.Name == b.Name.Text })
		if isDeclared || slices.Contains(r.Fixed, statement(b)) {
			constants = append(constants, "CONSTANT "+statement(b)+"\n")
		}
	}
	for _, variable := range state.Fields {
		conjuncts = append(conjuncts, variable.Name+" = "+variable.Value.String())
	}
	q := tlafiles.Questions{Init: strings.Join(append(conjuncts, r.Init), ` /\ `), Next: "FALSE"}
	cfg := &source.File{Name: m.Config.File.Name, Text: strings.Join(constants, "")}
	written, err := tla.Read(m.Files[0], cfg, among(m.Files), tla.Options{Questions: q}) // which tests the assumptions
	if err == nil {
		_, ok = firstState(written)
	}
	return err == nil && ok
}

func firstState(module *tla.Module) (state machine.Value, ok bool) {
	m, err := module.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return state, false
	}
	nav := explorer.NewNavigator(m)
	initial, err := nav.Initial()
	if err != nil || len(initial) == 0 {
		return state, false
	}
	step, err := nav.Show(initial[0], nil)
	return step.State, err == nil
}
