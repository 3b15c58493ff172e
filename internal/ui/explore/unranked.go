package explore

// To check endless runs, a model may renumber its terms, so that they seem to go down. Paths are those of that model,
// since links store them, but a view shows the same steps of the model with real numbers.

import (
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// compileUnranked sets s.unranked if the model stores ranks.
func (s *subject) compileUnranked() error {
	e := display.Unranked(s.entry)
	if e == nil || s.machine.Ranks == "" {
		return nil
	}
	model, err := search.Make(e, s.constants)
	if err == nil {
		s.unranked, err = model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	}
	return err
}

// twin returns the place with real numbers that has the same steps as p, or nil unless there is exactly one.
func (w *walks) twin(p *explorer.Place) (twin *explorer.Place) {
	if twin, known := w.twins[p]; known || w.real == nil {
		return twin
	}
	var places []*explorer.Place // an error of the model leaves none
	if path := p.Path(); len(path) == 1 {
		places, _ = w.real.Initial()
	} else if before := w.twin(path[len(path)-2]); before != nil {
		if ahead, err := w.real.Ahead(before); err == nil {
			places = ahead.Places
		}
	}
	for _, q := range places {
		if q.Label == p.Label && twin != nil {
			return nil
		} else if q.Label == p.Label {
			twin = q
		}
	}
	w.twins[p] = twin
	return twin
}

// showReal is show with real numbers.
func (w *walks) showReal(p *explorer.Place) (explorer.Step, error) {
	if twin := w.twin(p); twin != nil {
		return w.real.Show(twin, nil)
	}
	return w.show(p)
}
