package lockstep

import "github.com/mcheck/mcheck/internal/engine/machine"

// ViewsOnce reports whether the walks of a model share the views of its messages.
func ViewsOnce(m *machine.Model) bool { return viewingOnce(m) != m }

// BothViews returns the states of a walk as the comparison views them, and as the model does.
func BothViews(m *machine.Model) (compared, own []machine.Value, err error) {
	w, err := newWalker(m, Options{})
	if err != nil {
		return nil, nil, err
	}
	compiled, err := m.Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, nil, err
	}
	plain := &walker{model: m, worker: compiled.NewWorker()}
	for _, s := range w.next().steps {
		compared = append(compared, w.view(s.to))
		own = append(own, plain.view(s.to))
	}
	return compared, own, nil
}
