package machine

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/picture"
)

// Narration holds a model's sentences and pictures; see spec.Model. The search never evaluates them. They run on
// private copies of states, and a panic in one only loses that sentence or picture.
type Narration struct {
	Sentences   map[string]string
	Describe    func(old, new unsafe.Pointer, step Step) string
	Learns      func(old, new unsafe.Pointer, step Step) []Envelope
	Bookkeeping []string
	Picture     func(s unsafe.Pointer) picture.State
}

// IsBookkeeping reports whether the model marks the named action as bookkeeping.
func (m *Machine) IsBookkeeping(action string) bool {
	return slices.Contains(m.model.Bookkeeping, action)
}

// Sentence describes a step from the parent to the state with the raw encoding after. It returns "" if there is
// no sentence for the step, or if the model's code panics.
func (w *worker) Sentence(id Instance, after []byte) string {
	defer func() { _ = recover() }()
	action, args := w.actions[id.Action()].Name, w.Args(id)
	if describe := w.model.Describe; describe != nil {
		before := w.layout.Append(nil, w.parent)
		if text := describe(w.Decode(before), w.Decode(after), steps.StepWith(action, args)); text != "" {
			return w.Named(text)
		}
	}
	text, _ := fillTemplate(w.model.Sentences[action], args) // a bad placeholder stays visible in the text
	if text == "" {
		return w.deliverySentence(id, codec.SprintMessage)
	}
	return text
}

// Learned returns what a step from the worker's parent to the state with the raw encoding after carries between nodes
// without a message. It returns nil if the model does not say, or if its code panics.
func Learned(from Worker, id Instance, after []byte) []Envelope {
	w, ok := from.(*worker)
	if !ok || w.model.Learns == nil {
		return nil
	}
	defer func() { _ = recover() }()
	before := w.layout.Append(nil, w.parent)
	return w.model.Learns(w.Decode(before), w.Decode(after), steps.StepWith(w.actions[id.Action()].Name, w.Args(id)))
}

// Picture draws the state with the given raw encoding. It returns nil if the model has no pictures, or if its code
// panics.
func (m *Machine) Picture(raw []byte) *picture.State {
	if m.model.Picture == nil {
		return nil
	}
	defer func() { _ = recover() }()
	return new(m.model.Picture(m.Decode(raw)))
}

// Decode returns a new state that has the given encoding.
func (m *Machine) Decode(raw []byte) unsafe.Pointer {
	s := m.layout.New()
	m.layout.NewScratch().Decode(s, raw)
	return s
}

// CheckSentences reports the placeholders in the model's templates that do not fit their actions' parameters.
func (m *Model) CheckSentences() error {
	var errs []error
	for _, a := range m.Actions {
		var args []any
		for _, t := range a.Types() {
			args = append(args, reflect.Zero(t).Interface())
		}
		if _, err := fillTemplate(m.Sentences[a.Name], args); err != nil {
			errs = append(errs, fmt.Errorf("sentence of %s: %w", a.Name, err))
		}
	}
	return errors.Join(errs...)
}

// placeholder matches {0}, {0.Field.Field} and {0.Field?text|text}.
var placeholder = regexp.MustCompile(`\{(\d+)((?:\.\w+)*)(\?[^{}|]*\|[^{}|]*)?\}`)

// fillTemplate replaces the placeholders of a template. It leaves and reports those that do not fit.
func fillTemplate(template string, args []any) (text string, err error) {
	text = placeholder.ReplaceAllStringFunc(template, func(match string) string {
		parts := placeholder.FindStringSubmatch(match)
		v, ok := argumentField(args, parts[1], parts[2])
		if !ok {
			err = errors.Join(err, fmt.Errorf("%s is not an argument or an exported field of one", match))
			return match
		}
		if parts[3] == "" {
			return codec.Shown(v.Interface())
		}
		set, zero, _ := strings.Cut(parts[3][1:], "|")
		if v.IsZero() {
			return zero
		}
		return set
	})
	return text, err
}

// argumentField returns the field of an argument that a path such as ".Entry.Term" selects.
func argumentField(args []any, position, path string) (v reflect.Value, ok bool) {
	k, err := strconv.Atoi(position)
	if err != nil || k >= len(args) {
		return v, false
	}
	v = reflect.ValueOf(args[k])
	for _, name := range strings.Split(path, ".")[1:] {
		if v.Kind() != reflect.Struct {
			return v, false
		}
		v = v.FieldByName(name)
	}
	return v, v.IsValid() && v.CanInterface()
}
