package spec

// This file turns a process into one ordinary action for each label.

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// process stands in Model.Actions until expand replaces it.
type process[S any, I comparable] struct {
	Action[S]
	prefix   string
	ids      []I
	isSingle bool
	pc       func(*S, I) *PC
	body     func(*S, I, Flow) string
	source   any // the body as the user wrote it
}

// Name returns the name or the prefix.
func (p *process[S, I]) Name() string { return p.prefix }

// anyProcess is a process of a model whose type of states does not matter.
type anyProcess interface {
	addTo(m *Model[some]) error
	isDone(s *some) bool
}

// expand replaces the processes of a copy of a model by their actions.
func expand(m *Model[some]) {
	var processes []anyProcess
	var failed error
	actions := m.Actions
	m.Actions = make([]Action[some], 0, len(actions))
	for _, a := range actions {
		if p, isProcess := a.(anyProcess); !isProcess {
			m.Actions = append(m.Actions, a)
		} else if m.Init != nil {
			processes, failed = append(processes, p), errors.Join(failed, p.addTo(m))
		}
	}
	if failed != nil {
		m.flaw = failed
	}
	terminal := m.Terminal
	if processes == nil || terminal == nil && m.AllowDeadlock {
		return
	}
	m.mayRunForever = terminal == nil
	m.Terminal = func(s *some) bool {
		runs := func(p anyProcess) bool { return !p.isDone(s) }
		return !slices.ContainsFunc(processes, runs) || terminal != nil && terminal(s)
	}
}

func (p *process[S, I]) isDone(s *some) bool {
	return !slices.ContainsFunc(p.ids, func(i I) bool { return *p.pc((*S)(unsafe.Pointer(s)), i) != done })
}

// routine is a process whose labels have been read.
type routine[S any, I comparable] struct {
	*process[S, I]
	labels   []label  // with "Done"
	names    []string // of the labels
	named    map[I]string
	counters [64]PC    // those of most labels, by their last bits
	offsets  []uintptr // of the counters in a state, by id; nil if they are elsewhere, as in a slice
}

// read runs the body on a copy of the first initial state, where no case matches.
func (p *process[S, I]) read(m *Model[S]) (r *routine[S, I], err error) {
	r = &routine[S, I]{process: p, named: map[I]string{}}
	defer func() {
		if cause := recover(); r.labels == nil && cause != nil { // a default clause may panic after the last case
			err = fmt.Errorf("process %s panics in the initial state: %v", p.prefix, cause)
		} else if r.labels == nil {
			err = fmt.Errorf("process %s reaches no case with a label in the initial state; "+
				"move a return above the switch into its cases", p.prefix)
		}
	}()
	for first := range m.Init {
		s := codec.Clone(first)
		for _, i := range p.ids {
			r.offsets = append(r.offsets, uintptr(unsafe.Pointer(p.pc(&s, i)))-uintptr(unsafe.Pointer(&s)))
		}
		if slices.Max(r.offsets) >= unsafe.Sizeof(s) {
			r.offsets = nil
		}
		for k := 0; k < len(p.ids) && r.labels == nil; k++ {
			p.body(&s, p.ids[k], Flow{at: &label{found: &r.labels}})
		}
		break
	}
	return r, nil
}

func (p *process[S, I]) addTo(model *Model[some]) error {
	if len(p.ids) == 0 {
		return nil
	}
	m := (*Model[S])(unsafe.Pointer(model))
	r, err := p.read(m)
	if err != nil {
		return err
	}
	r.labels = append(r.labels, label{name: doneLabel})
	for k := range r.labels {
		name := r.labels[k].name
		if slices.Contains(r.names, name) {
			return fmt.Errorf("process %s has the label %q twice", p.prefix, name)
		}
		r.labels[k].pc, r.names = pcOf(name), append(r.names, name)
		r.counters[r.labels[k].pc.sum%uint32(len(r.counters))] = r.labels[k].pc
	}
	prefix := p.prefix
	if codec.IsIndex(reflect.TypeFor[I]()) && prefix != "" {
		prefix += " "
	}
	for _, i := range p.ids {
		if r.named[i] = prefix; !p.isSingle {
			r.named[i] += codec.Name(i)
		}
	}
	initial, sentences := m.Init, Sentences{}
	m.Init = func(yield func(S) bool) {
		initial(func(s S) bool { r.start(&s); return yield(s) })
	}
	for k, l := range r.labels[:len(r.labels)-1] {
		m.Actions = append(m.Actions, r.action(k))
		if l.receives == nil {
			sentences[l.name] = l.sentence(prefix, p.isSingle)
		}
	}
	maps.Copy(sentences, m.Sentences)
	m.Sentences = sentences
	return declare(r.names)
}

// sentence describes the steps at a label, as in "client0: leading (renew)".
func (l *label) sentence(prefix string, isSingle bool) string {
	who, choice := prefix+"{0}", "{1}"
	if isSingle {
		who, choice = prefix, "{0}"
	}
	if l.choices == 0 {
		return who + ": " + l.name
	}
	return who + ": " + l.name + " (" + choice + ")"
}

// mustStay panics unless the counters are where the gates expect them.
func (r *routine[S, I]) mustStay(s *S) {
	for k, offset := range r.offsets {
		if unsafe.Pointer(r.pc(s, r.ids[k])) != unsafe.Add(unsafe.Pointer(s), offset) {
			panic(fmt.Sprintf("spec: the PC of process %s must be the same field in every state", r.named[r.ids[k]]))
		}
	}
}

func (r *routine[S, I]) start(s *S) {
	for _, i := range r.ids {
		if pc := r.pc(s, i); *pc == (PC{}) {
			*pc = r.labels[0].pc
		}
	}
}

// take takes the step at the k-th label, if the process is there.
func (r *routine[S, I]) take(k int, s *S, i I, choice int, message unsafe.Pointer) bool {
	l := &r.labels[k]
	if at := *r.pc(s, i); at != l.pc {
		if k == 0 && (at == PC{} || r.counters[at.sum%uint32(len(r.counters))] != at) {
			r.mustHave(at, i)
		}
		return false
	}
	name := r.body(s, i, Flow{choice, l, message})
	if name == Wait {
		return false
	}
	if k == 0 && i == r.ids[0] { // often enough to notice, at little cost
		r.mustStay(s)
	}
	pc := r.pc(s, i)
	switch {
	case name != Next:
		to := slices.Index(r.names, name)
		if to < 0 {
			panic(r.astray(i, fmt.Sprintf("returned %q; expected spec.Next, spec.Wait or", name)))
		}
		*pc = r.labels[to].pc
	case *pc == l.pc || *pc == PC{}: // otherwise the step has called Goto
		*pc = r.labels[k+1].pc
	}
	return true
}

func (r *routine[S, I]) mustHave(at PC, i I) {
	if !slices.ContainsFunc(r.labels, func(l label) bool { return l.pc == at }) {
		panic(r.astray(i, "was cleared, or moved to a label that it does not have; call Goto with"))
	}
}

func (r *routine[S, I]) astray(i I, what string) string {
	return fmt.Sprintf("spec: process %s %s one of %q", r.named[i], what, r.names)
}

// action returns the action of the k-th label.
func (r *routine[S, I]) action(k int) (a Action[S]) {
	switch l := &r.labels[k]; {
	case l.receives != nil:
		a = l.receives.action(l.name, func(s unsafe.Pointer, to any, m unsafe.Pointer) bool {
			i, isMine := r.receiver(to)
			return isMine && r.take(k, (*S)(s), i, 0, m)
		}).(Action[S])
	case l.names != nil:
		a = choosing(r, k, l.names, func(name string) int { return slices.Index(l.names, name) })
	case l.choices > 0:
		a = choosing(r, k, slices.Collect(Range(0, l.choices-1)), func(choice int) int { return choice })
	case r.isSingle:
		a = Do(l.name, func(s *S) bool { return r.take(k, s, r.ids[0], 0, nil) }).By(r.prefix)
	default:
		each := ForAll(l.name, Only(r.ids...), func(s *S, i I) bool { return r.take(k, s, i, 0, nil) })
		if a = each; r.prefix != "" {
			each.By(func(_ *S, i I) string { return r.named[i] })
		}
	}
	is := a.base(nil)
	is.Body = r.source
	// The first label is tried wherever the process is, because it notices a counter that has gone astray.
	if l := &r.labels[k]; k > 0 && l.receives == nil {
		for _, offset := range r.offsets {
			is.Gates = append(is.Gates, slices.Repeat([]steps.Gate{{Offset: offset, Value: l.pc.sum}}, max(1, l.choices))...)
		}
	}
	return a
}

// choosing returns the action of a label with a choice.
func choosing[S any, I comparable, C any](r *routine[S, I], k int, choices []C, number func(C) int) Action[S] {
	name := r.names[k]
	if r.isSingle {
		return ForAll(name, Only(choices...), func(s *S, c C) bool { return r.take(k, s, r.ids[0], number(c), nil) }).
			By(func(*S, C) string { return r.prefix })
	}
	a := ForAll2(name, Product(Only(r.ids...), Only(choices...)), func(s *S, i I, c C) bool {
		return r.take(k, s, i, number(c), nil)
	})
	if r.prefix != "" {
		a.By(func(_ *S, i I, _ C) string { return r.named[i] })
	}
	return a
}

// receiver returns the process that the receiver of a message stands for.
func (r *routine[S, I]) receiver(to any) (_ I, isMine bool) {
	if i, isID := to.(I); isID && !r.isSingle && (r.prefix == "" || codec.IsIndex(reflect.TypeFor[I]())) {
		return i, slices.Contains(r.ids, i)
	}
	name, isText := to.(string)
	if !isText && !codec.IsIndex(reflect.TypeOf(to)) { // to print an element would single it out
		name = codec.Name(to)
	}
	k := slices.IndexFunc(r.ids, func(i I) bool { return r.named[i] == name })
	return r.ids[max(k, 0)], k >= 0
}
