package machine

// This file numbers the arguments and the processes that tell the conditions of one fairness apart.

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// parameter is the type of an action's parameter.
type parameter struct {
	layout *codec.Layout
	number byte
}

// values numbers the values of parameters, for all workers of a machine.
type values struct {
	mu    sync.Mutex
	ids   map[string]uint32
	texts []string          // as in a label: (p1, p2)
	shown map[uint32]string // the texts for people; a checkpoint does not have them
	// sources says what was numbered, so that it can be renamed. A checkpoint does not have them.
	sources map[uint32]valueSource
}

// valueSource is the name of a process, or the arguments of an instance.
type valueSource struct {
	process string
	args    []any
}

func (v *values) source(id uint32) valueSource {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.sources[id]
}

func (v *values) number(key string, source valueSource, texts func() (text, shown string)) uint32 {
	v.mu.Lock()
	defer v.mu.Unlock()
	text, shown := texts()
	id, known := v.ids[key]
	if !known {
		id = uint32(len(v.texts))
		v.ids[key] = id
		v.texts = append(v.texts, text)
	}
	v.shown[id] = shown
	if v.sources == nil {
		v.sources = map[uint32]valueSource{}
	}
	source.args = slices.Clone(source.args)
	v.sources[id] = source
	return id
}

// Numbering is what Worker.Value has numbered so far: the keys of the values, by number,
// and their texts.
type Numbering struct{ Keys, Texts []string }

// Numbering returns the numbers given so far, for SetNumbering.
func (m *Machine) Numbering() Numbering {
	m.values.mu.Lock()
	defer m.values.mu.Unlock()
	n := Numbering{Keys: make([]string, len(m.values.texts)), Texts: slices.Clone(m.values.texts)}
	for key, id := range m.values.ids {
		n.Keys[id] = key
	}
	return n
}

// SetNumbering makes the machine, whose workers have not numbered any value yet, give
// the same numbers as another one of the same model.
func (m *Machine) SetNumbering(n Numbering) {
	m.values.mu.Lock()
	defer m.values.mu.Unlock()
	m.values.texts = n.Texts
	for id, key := range n.Keys {
		m.values.ids[key] = uint32(id)
	}
}

// valuer finds the numbers of values for one worker.
type valuer struct {
	fixed     [][]uint32 // by action, and then by instance
	processes map[Instance]uint32
	known     map[string]uint32
	boxes     map[reflect.Type]reflect.Value
	key       []byte
}

func (w *worker) Value(f *FairnessInfo, step Instance) uint32 {
	v, a := &w.valuer, step.Action()
	action := w.actions[a]
	dependsOnState := !action.Fixed || action.Node != nil && action.Body == nil || action.Received != nil
	switch {
	case f.Process && dependsOnState:
		return w.process(step)
	case f.Process: // it depends on the arguments alone
		process, known := v.processes[step]
		if !known {
			if v.processes == nil {
				v.processes = map[Instance]uint32{}
			}
			process = w.process(step)
			v.processes[step] = process
		}
		return process
	case !f.Each:
		return 0
	case !w.actions[a].Fixed:
		return w.number(w.steps.StepOf(step).Args())
	}
	if v.fixed == nil {
		v.fixed = make([][]uint32, len(w.actions))
	}
	if v.fixed[a] == nil {
		params := w.actions[a].Params()
		for k := range params.Load(nil) {
			v.fixed[a] = append(v.fixed[a], w.number(params.Args(k)))
		}
	}
	return v.fixed[a][step.Value()]
}

// process returns the number of the process that takes a step. Processes are told from each other by
// their names; see Processes.
func (w *worker) process(step Instance) uint32 {
	a, params := w.actions[step.Action()], w.steps.Params(step.Action())
	name, argument := w.owner(params, step)
	if a.Mailbox != nil {
		from, to := params.Args(step.Value())[0].(interface{ Ends() (from, to any) }).Ends()
		w.named(inMessage, from, "")
		w.named(inMessage, to, "")
	}
	if argument != nil {
		w.named(byArgument, argument, a.Name)
	}
	return w.numberProcess(name)
}

func (w *worker) numberProcess(name string) uint32 {
	texts := func() (string, string) { return cmp.Or(name, "all"), "" }
	return w.numbered([]byte(ofProcess+name), valueSource{process: name}, texts)
}

// ofProcess begins the key of a process, and its name follows.
const ofProcess = "\xff"

// How a process was named: keys of values begin with it, and no encoding of a parameter does.
const (
	inMessage  = "\xfe"
	byArgument = "\xfd"
)

// named notes how a process was named, the type of the value that names it, and the action if the process takes the step.
func (w *worker) named(how string, process any, action string) {
	sprint := codec.Sprint
	if codec.IsUnnamed(reflect.TypeOf(process)) {
		sprint = codec.Name
	}
	name := sprint(process)
	key := how + name + "\x00" + reflect.TypeOf(process).String() + "\x00" + action
	w.numbered([]byte(key), valueSource{}, func() (string, string) { return name, "" })
}

// Processes checks the names of the processes that took the steps numbered so far. It returns an error if processes of two types
// have one name. It returns a question for the model's author if arguments name processes of some type, and messages name
// processes, but none of that type: then one process may have two names.
func (m *Machine) Processes() (question string, err error) {
	m.values.mu.Lock()
	defer m.values.mu.Unlock()
	type step struct{ action, process string }
	types, takers, met, other := map[string]string{}, map[string]step{}, map[string]bool{}, ""
	actions := map[string][]string{} // by the type of the argument that names their process
	for _, key := range slices.Sorted(maps.Keys(m.values.ids)) {
		how := key[:min(1, len(key))]
		if how != inMessage && how != byArgument {
			continue
		}
		name, of, _ := strings.Cut(key[1:], "\x00")
		of, action, _ := strings.Cut(of, "\x00")
		known := types[name]
		if known != "" && known != of && known != "string" && of != "string" && known != "int" && of != "int" {
			return "", fmt.Errorf(
				"a %s and a %s are both named %s, but Fair identifies processes by name; give them distinct String methods",
				known, of, name)
		}
		types[name] = of
		if how == inMessage {
			other = cmp.Or(other, name)
			continue
		}
		takers[of] = cmp.Or(takers[of], step{action, name})
		actions[of] = append(actions[of], action)
		met[of] = met[of] || m.values.has(inMessage+name+"\x00")
	}
	for _, of := range slices.Sorted(maps.Keys(takers)) {
		if s := takers[of]; other != "" && !met[of] {
			remedy := m.naming(s.action, of)
			isNamed := func(action string) bool { return action == s.action }
			if alike := slices.Compact(slices.Sorted(slices.Values(slices.DeleteFunc(actions[of], isNamed)))); alike != nil {
				remedy += "; do the same for " + strings.Join(alike, ", ")
			}
			return fmt.Sprintf(
				"Fair cannot determine whether %s, which takes the step %s, is one of the processes named in messages, such "+
					"as %s: %s",
				s.process, s.action, other, remedy), nil
		}
	}
	return "", nil
}

// naming tells the author how to declare which process takes the steps of an action. So far a parameter of the given type did.
// The code has a placeholder that does not compile, since a name that mcheck guessed might be the wrong process.
func (m *Machine) naming(action, of string) string {
	a, _ := m.actionNamed(action)
	parameters, data := []string{"_ *" + m.model.State.Name()}, ""
	for _, t := range m.actions[a].Types() {
		name := "_ "
		if t.String() == of {
			name, of = "p ", ""
			if codec.IsIndex(t) {
				data = ", or add the domain of " + t.Name() + " to Model.Data if it is not a process"
			}
		}
		parameters = append(parameters, name+cmp.Or(t.Name(), t.String()))
	}
	return fmt.Sprintf(
		"add .By(func(%s) string { return NAME_OF_THE_PROCESS }) to the action, and return the name that messages use%s",
		strings.Join(parameters, ", "), data)
}

// has reports whether a key begins with the prefix.
func (v *values) has(prefix string) bool {
	for key := range v.ids {
		if strings.HasPrefix(key, prefix) {
			return true
		}
	}
	return false
}

// number returns the number of a value, which is told from others by the encoding
// of its parts.
func (w *worker) number(args []any) uint32 {
	v := &w.valuer
	if v.boxes == nil {
		v.boxes = map[reflect.Type]reflect.Value{}
	}
	v.key = v.key[:0]
	for _, arg := range args {
		t := reflect.TypeOf(arg)
		box, made := v.boxes[t]
		if !made {
			box = reflect.New(t)
			v.boxes[t] = box
		}
		box.Elem().Set(reflect.ValueOf(arg))
		p := w.parameters[t]
		v.key = append(v.key, p.number)
		v.key = p.layout.Append(v.key, box.UnsafePointer())
	}
	return w.numbered(v.key, valueSource{args: args}, func() (string, string) {
		label := steps.Label("", args)
		return label, NameLabel(label, args, codec.Naming{})
	})
}

// numbered returns the number of a key. It calls texts if the key is new to the worker.
func (w *worker) numbered(key []byte, source valueSource, texts func() (text, shown string)) uint32 {
	v := &w.valuer
	id, known := v.known[string(key)]
	if !known {
		if v.known == nil {
			v.known = map[string]uint32{}
		}
		id = w.values.number(string(key), source, texts)
		v.known[string(key)] = id
	}
	return id
}
