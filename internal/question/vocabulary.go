package question

import (
	"cmp"
	"io/fs"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// vocabulary holds the names that a question about a model may use.
type vocabulary struct {
	model   *machine.Model // without the question
	machine *machine.Machine
	help    catalog.Questions
	method  asking.Method
	names   *value.Names
	state   *govalue.Type
	words   map[string]bool // the values that have names
	walked  func() *sample
}

var (
	identifier    = regexp.MustCompile(`\w*[A-Za-z]\w*`)
	stringLiteral = regexp.MustCompile(`"[\w -]{0,40}"`)
)

func newVocabulary(e *catalog.Entry, model catalog.Checkable) (*vocabulary, error) {
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	v := &vocabulary{model: model.Untyped(), machine: m, names: value.NewNames(nil)}
	v.words = map[string]bool{govalue.Nil: true, "": true}
	v.state = govalue.StateOf(v.model, v.names)
	v.walked = sync.OnceValue(func() *sample { return walk(m) })
	if e.Questions != nil {
		v.help = *e.Questions
	}
	open := false
	collect := func(t *govalue.Type) {
		open = open || t.Opaque || t.AnyWord
		for _, word := range t.Words {
			v.words[word] = true
		}
	}
	v.state.Walk(collect)
	for _, d := range v.model.Domains {
		collect(v.state.Beside(d.Type))
	}
	if open { // the type does not tell which strings there are
		maps.Copy(v.words, v.walked().words)
		v.addLiterals(e.Sources)
	}
	return v, nil
}

// learnShapes describes the opaque parts of a state's type by sampled values, if one of the variables has such a part.
func (v *vocabulary) learnShapes(state *govalue.Type, variables []govalue.Field) {
	opaque := false
	for _, f := range variables {
		f.Type.Walk(func(t *govalue.Type) { opaque = opaque || t.Opaque })
	}
	if opaque {
		state.Learn(v.walked().states, v.related)
	}
}

// related returns the words that may occur where some were seen: all but the elements of other domains.
func (v *vocabulary) related(seen []string) []string {
	if len(seen) == 0 {
		return nil
	}
	words := slices.Sorted(maps.Keys(v.words))
	for _, d := range v.model.Domains {
		if elements := v.state.Beside(d.Type).Words; !intersect(elements, seen) {
			words = slices.DeleteFunc(words, func(word string) bool {
				return word != govalue.Nil && slices.Contains(elements, word)
			})
		}
	}
	return words
}

// addLiterals adds the short strings in a model's source files, which may be nil.
func (v *vocabulary) addLiterals(sources fs.FS) {
	if sources == nil {
		return
	}
	files, _ := fs.Glob(sources, "*.go") // the pattern is valid
	for _, name := range files {
		text, _ := fs.ReadFile(sources, name) // without it, fewer words are known
		for _, literal := range stringLiteral.FindAllString(string(text), -1) {
			v.words[strings.Trim(literal, `"`)] = true
		}
	}
}

func (v *vocabulary) readsHistory(x *expression) bool {
	return slices.ContainsFunc(v.machine.History, func(path string) bool {
		variable, _, _ := strings.Cut(machine.VariableName(path), ".")
		t := x.state.Field(variable)
		return t != nil && t.Used()
	})
}

// sample is what some random walks of a model have met.
type sample struct {
	states []machine.Value
	words  map[string]bool
	labels map[string]bool

	labelOf map[string]string // by sentence, the label of one step that has it
}

// walk takes the same walks every time. It ignores failures of the model, which the search reports.
func walk(m *machine.Machine) *sample {
	const walks, length = 40, 50
	s := &sample{words: map[string]bool{}, labels: map[string]bool{}, labelOf: map[string]string{}}
	n, random := explorer.NewNavigator(m), rand.New(rand.NewPCG(1, 1))
	initial, _ := n.Initial()
	for range walks {
		for k, places := 0, initial; k < length && len(places) > 0; k++ {
			at := places[random.IntN(len(places))]
			if step, err := n.Show(at, nil); err == nil {
				s.add(step.State)
				s.states = append(s.states, step.State)
				s.labelOf[step.Sentence] = m.WithoutChoice(at.Label)
			}
			ahead, err := n.Ahead(at)
			if err != nil {
				break
			}
			for _, p := range ahead.Places {
				s.labels[p.Label] = true
			}
			places = slices.DeleteFunc(ahead.Places, func(p *explorer.Place) bool { return p.Key() == at.Key() })
		}
	}
	return s
}

func (s *sample) add(v machine.Value) {
	if word, ok := v.Atom.(string); ok {
		s.words[word] = true
	}
	for _, part := range slices.Concat(v.Elems, v.Keys) {
		s.add(part)
	}
	for _, f := range v.Fields {
		s.add(f.Value)
	}
}

// Name is something that a question can mention, with a description of its values.
type Name struct {
	Name   string `json:"name"`
	Values string `json:"values"`
}

// Names lists what a new question can name: the [Variables] of an entry's model, and its definitions.
func Names(e *catalog.Entry, c catalog.Constants, model catalog.Checkable) []Name {
	all := Variables(model)
	for _, d := range catalog.Definitions(e, c, asking.Latest) {
		all = slices.DeleteFunc(all, func(variable Name) bool { return variable.Name == d.Head }) // d describes it better
		all = append(all, Name{Name: d.Head, Values: d.Doc})
	}
	return all
}

// Variables lists the sets of a model's nodes and values, and its variables down to their atoms.
func Variables(model catalog.Checkable) (all []Name) {
	m := model.Untyped()
	state := govalue.StateOf(m, value.NewNames(nil))
	for _, d := range m.Domains {
		all = append(all, Name{d.Type.Name(), "the set " + value.Set(state.Beside(d.Type).Elements()...).String()})
	}
	for _, f := range state.Fields {
		all = append(all, paths(f.Name, f.Type)...)
	}
	return all
}

// paths describes a part of the state. An index stands for all others.
func paths(path string, t *govalue.Type) (all []Name) {
	switch {
	case t.Kind == machine.RecordValue:
		for _, f := range t.Fields {
			all = append(all, paths(path+"."+f.Name, f.Type)...)
		}
		return all
	case t.Kind == machine.FunctionValue && t.Fixed():
		return paths(path+"["+t.Key.Elements()[0].String()+"]", t.Elem)
	case t.Kind == machine.FunctionValue:
		return paths(path+"[KEY]", t.Elem)
	case t.Kind == machine.ArrayValue:
		return paths(path+"[0]", t.Elem)
	case t.Kind == machine.SequenceValue:
		return paths(path+"[1]", t.Elem)
	}
	all = []Name{{path, t.String()}}
	if t.Elem != nil && t.Elem.Field("type") != nil { // the kinds of messages
		all = append(all, Name{"  their type", t.Elem.Field("type").String()})
	}
	return all
}

// Actions lists a model's actions with the types of their arguments.
func Actions(model catalog.Checkable) (all []string) {
	for _, a := range model.Untyped().Actions {
		var types []any
		for _, t := range a.Types() {
			name, _, _ := strings.Cut(t.Name(), "[")
			types = append(types, cmp.Or(name, t.Kind().String()))
		}
		all = append(all, strings.ReplaceAll(steps.Label(a.Name, types), " ", ""))
	}
	return all
}
