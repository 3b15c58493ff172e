package question

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
)

// byMessage shows how to name a step whose arguments a trace abbreviates.
const byMessage = "as in 'Action(n1)' or 'Action(* n1->n2 *)'"

// citedRule matches the end of a label, and the rule that a trace prints after it.
var citedRule = regexp.MustCompile(`([])])  \(.*\)\s*$`)

// restriction holds the patterns of --only and --never for one action.
type restriction struct{ only, never []typedstep.Pattern }

func (r *restriction) allows(label func() string) bool {
	matches := func(p typedstep.Pattern) bool { return p.All() || p.Matches(label()) }
	return (r.only == nil || slices.ContainsFunc(r.only, matches)) && !slices.ContainsFunc(r.never, matches)
}

// restrict applies --only and --never to m, and reports whether that changes a handler.
func (v *vocabulary) restrict(m *machine.Model, q asking.Question) (handlers bool, err error) {
	all := map[string]restriction{}
	for k, text := range slices.Concat(q.Only, q.Never) {
		p, err := v.pattern(text)
		r, flag := all[p.Action], "--never"
		if k < len(q.Only) {
			r.only, flag = append(r.only, p), "--only"
			if err == nil && p.All() {
				err = fmt.Errorf("expected the arguments of %s to allow, %s; --never forbids other actions", p.Action, byMessage)
			}
		} else {
			r.never = append(r.never, p)
		}
		if err != nil {
			return false, fmt.Errorf("%s: %w", flag, err)
		}
		if all[p.Action] = r; !p.All() {
			m.Symmetry = nil
		}
	}
	for k, a := range m.Actions {
		switch r, ok := all[a.Name]; {
		case ok && a.Receives != nil:
			m.Actions[k], handlers = r.handler(*a), true
		case ok:
			m.Actions[k] = r.bounded(*a)
		}
	}
	// A state without steps may be the restriction's doing.
	m.AllowDeadlock = m.AllowDeadlock || len(all) > 0
	return handlers, nil
}

// bounded adds a bound to an action. The steps still count as enabled, so fairness is not satisfied by forbidding them.
func (r *restriction) bounded(a steps.Action) *steps.Action {
	allows := reflect.MakeFunc(reflect.TypeOf(a.Update), func(in []reflect.Value) []reflect.Value {
		label := func() string {
			var args []any
			for _, arg := range in[1:] {
				args = append(args, arg.Interface())
			}
			return steps.Label(a.Name, args)
		}
		return []reflect.Value{reflect.ValueOf(r.allows(label))}
	})
	a.Bounds = append(slices.Clip(a.Bounds), steps.Bound{Name: asking.Restriction, Allows: allows.Interface()})
	return &a
}

// handler makes a handler ignore messages, since it can have no bound.
func (r *restriction) handler(a steps.Action) *steps.Action {
	handle := a.Handler
	a.Handler = func(node, message unsafe.Pointer, out *steps.Outbox) bool {
		label := func() string { return steps.Label(a.Name, []any{a.Receives.Text(message)}) }
		return r.allows(label) && handle(node, message, out)
	}
	return a.Receive(a.Receives)
}

// pattern reads a pattern, and checks it against the model.
func (v *vocabulary) pattern(text string) (typedstep.Pattern, error) {
	p, err := typedstep.Parse(typedstep.Clean(citedRule.ReplaceAllString(text, "$1")))
	var names []string
	for _, a := range v.model.Actions {
		names = append(names, a.Name)
	}
	k := slices.Index(names, p.Action)
	if k < 0 && strings.Contains(p.Action, " ") {
		return p, fmt.Errorf("%q describes a step; %s", p.Text, v.labelHint(p.Text, names))
	}
	if k < 0 {
		hint := cmp.Or(source.Suggest(p.Action, names), "; the actions are "+strings.Join(names, ", "))
		return p, fmt.Errorf("unknown action %q%s", p.Action, hint)
	}
	if err != nil || p.All() {
		return p, err
	}
	return p, v.occurs(p, v.model.Actions[k])
}

// occurs returns an error unless some step of an action may match: a misspelt argument would forbid all or none.
func (v *vocabulary) occurs(p typedstep.Pattern, a *steps.Action) error {
	var labels []string
	if a.Fixed {
		params := a.Params()
		for k := range params.Load(nil) {
			labels = append(labels, steps.Label(a.Name, params.Args(k)))
		}
	} else {
		labels = slices.DeleteFunc(slices.Sorted(maps.Keys(v.walked().labels)), func(label string) bool {
			return !strings.HasPrefix(label, a.Name+"(")
		})
	}
	if slices.ContainsFunc(labels, p.Matches) || !a.Fixed && v.resembles(p, labels) {
		return nil
	}
	if labels == nil {
		return fmt.Errorf("no step is known to match %q at these constants", p.Text)
	}
	return fmt.Errorf("no step matches %q; expected arguments as in %q, where * stands for any text", p.Text, labels[0])
}

// resembles reports whether a pattern has only known words, and differs from one of some sampled labels in its numbers.
func (v *vocabulary) resembles(p typedstep.Pattern, labels []string) bool {
	seen := identifier.FindAllString(p.Action+" "+strings.Join(labels, " "), -1)
	unknown := func(word string) bool { return !v.words[word] && !slices.Contains(seen, word) }
	return !slices.ContainsFunc(identifier.FindAllString(p.Text, -1), unknown) &&
		(labels == nil || slices.ContainsFunc(labels, p.AnyNumbers().Matches))
}
