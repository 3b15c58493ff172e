// Package starter writes the TLA+ files from which the author of a Go model starts its module.
package starter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/unnamed"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
)

// todo stands for what the author must write. It is not defined, so an unfinished module does not even load.
const todo = "TODO"

// mostInitial limits the initial states that Init lists.
const mostInitial = 16

// File is a file to write.
type File struct{ Name, Text string }

type writer struct {
	*sample
	name        string
	sets        []*nodeSet
	constants   map[string]string // with their values in the configuration
	assumptions []string
	extends     map[string]bool
	named       map[string]bool // the nodes that the text names
	depth       int             // of the functions around the value that is being written
}

// Files returns the module of a model, the module of its proof, and their configurations. It also returns the field of
// the entry that names them, as Go code. The constants must be valid.
func Files(ctx context.Context, e *catalog.Entry, at catalog.Constants) (files []File, field string, err error) {
	failure := limit.Call(func() {
		w := &writer{
			name:    capital(e.Name),
			extends: map[string]bool{"Integers": true, "Sequences": true, "FiniteSets": true}, named: map[string]bool{},
		}
		if e.Module() != nil {
			w.name = e.Module().Module
		}
		if err = w.survey(ctx, e, at); err != nil {
			return
		}
		if field, err = w.declare(e, at); err == nil {
			files = w.files()
		}
	})
	if failure != nil {
		return nil, "", failure
	}
	return files, field, err
}

// survey samples the model, and also its bugs, since a property may name a value that only a bug reaches.
func (w *writer) survey(ctx context.Context, e *catalog.Entry, at catalog.Constants) (err error) {
	model := variant.Build(e, at)
	unnamed.Learn(model, e.Sources, unnamed.DirectoryOf(e.New))
	if w.sample, err = search(ctx, model); err != nil {
		return err
	}
	if len(w.initial) == 0 || w.initial[0].Kind != machine.RecordValue {
		return errors.New("--init needs a model whose state is a struct, and that has an initial state")
	}
	for _, bug := range e.Bugs {
		_ = limit.Call(func() { // a bug may panic, or not exist at these constants
			if s, err := search(ctx, variant.Build(e, at.WithBug(bug.Name))); err == nil {
				w.states = slices.Concat(w.states, s.states)
			}
		})
	}
	return context.Cause(ctx)
}

func (w *writer) files() []File {
	properties, checked, invariants := w.properties()
	body := strings.Join([]string{w.values(), w.init(), w.actions(), properties}, "\n")
	for _, node := range slices.Sorted(maps.Keys(w.named)) {
		w.constants[node], w.assumptions = node, append(w.assumptions, node+` \in `+w.setOf(node).name)
	}
	constants := slices.Sorted(maps.Keys(w.constants))
	head := fmt.Sprintf("---- MODULE %s ----\nEXTENDS %s\nCONSTANTS %s\n", w.name,
		strings.Join(slices.Sorted(maps.Keys(w.extends)), ", "), strings.Join(constants, ", "))
	for _, assumption := range w.assumptions {
		head += "ASSUME " + assumption + "\n"
	}
	variables := strings.Join(display.Convert(w.initial[0].Fields, func(f machine.Field) string { return f.Name }), ", ")
	head += fmt.Sprintf("VARIABLES %s\nvars == <<%[1]s>>\n", variables)
	config := "INIT Init\nNEXT Next\nCONSTANTS\n"
	for _, name := range constants {
		config += "  " + name + " = " + w.constants[name] + "\n"
	}
	if config += checked; w.model.AllowDeadlock || w.model.Terminal != nil {
		config += "CHECK_DEADLOCK FALSE\n"
	}
	proof := w.name + allsizes.Suffix
	const frame = "---- MODULE %s ----\nEXTENDS %s\n\\* Add lemmas to Inv until it is inductive.\nInv == %s\n====\n"
	lemmas := fmt.Sprintf(frame, proof, w.name, cmp.Or(strings.Join(invariants, ` /\ `), "TRUE"))
	return []File{
		{w.name + tlafiles.ModuleExt, head + body + "====\n"}, {w.name + tlafiles.ConfigExt, config},
		{proof + tlafiles.ModuleExt, lemmas}, {proof + tlafiles.ConfigExt, config},
	}
}

// values lists the strings of each field, the links of each FIFO, and an example of the records in each collection.
func (w *writer) values() (text string) {
	sets, examples := map[string][]machine.Value{}, map[string]machine.Value{}
	for _, state := range w.states {
		walk("", state, func(field string, v machine.Value) {
			name, members := capital(field)+"Values", []machine.Value{v}
			if len(v.Elems) > 0 && v.Elems[0].Kind == machine.RecordValue {
				examples[field] = v.Elems[0]
			}
			if word, isWord := v.Atom.(string); mirror.IsFIFO(v) {
				name, members = linksOf(field), v.Keys
			} else if (!isWord || w.setOf(word) != nil) && v.Constant == "" {
				return
			}
			sets[name] = slices.Clip(sets[name])
			for _, member := range members {
				if !slices.ContainsFunc(sets[name], member.Equal) {
					sets[name] = append(sets[name], member)
				}
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(sets)) {
		text += name + " == " + w.listed(sets[name]) + "\n"
	}
	named := maps.Clone(w.named) // a comment needs no constant
	for _, field := range slices.Sorted(maps.Keys(examples)) {
		text += `\* An element of ` + field + " looks like " + w.text(field, examples[field]) + "\n"
	}
	w.named = named
	return text
}

// listed is set for links too. If they join whole sets of nodes, it returns all pairs of those, for any size.
func (w *writer) listed(values []machine.Value) string {
	var products []string
	for _, v := range values {
		if v.Kind != machine.SequenceValue {
			return w.set(values)
		}
		products = append(products, "("+w.set(v.Elems[:1])+` \X `+w.set(v.Elems[1:])+")")
	}
	slices.Sort(products)
	return cmp.Or(strings.Join(slices.Compact(products), ` \cup `), todo)
}

func (w *writer) init() string {
	if len(w.initial) > mostInitial {
		return fmt.Sprintf("Init == %s \\* the model has %d initial states\n", todo, len(w.initial))
	}
	text, bullet := "Init ==\n", `  \/ `
	if len(w.initial) == 1 {
		bullet = "  "
	}
	for _, state := range w.initial {
		indent := bullet
		for _, f := range state.Fields {
			text += indent + `/\ ` + f.Name + " = " + w.text(f.Name, f.Value) + "\n"
			indent = strings.Repeat(" ", len(bullet))
		}
	}
	return text
}

func (w *writer) actions() (text string) {
	next := "Next ==\n"
	for k, a := range w.model.Actions {
		var names, bounds []string
		for n, t := range a.Types() {
			name, set := fmt.Sprint("arg", n+1), ""
			switch domain := slices.IndexFunc(w.model.Domains, func(d codec.Domain) bool { return d.Type == t }); {
			case a.Receives != nil || a.Mailbox != nil:
				name, set = "m", w.deliverable()
			case domain >= 0:
				set = w.sets[domain].name
			default:
				set = w.set(w.arguments[argument{k, n}])
			}
			names, bounds = append(names, name), append(bounds, `\E `+name+` \in `+set+" : ")
		}
		call := a.Name
		if names != nil {
			call += "(" + strings.Join(names, ", ") + ")"
		}
		text, next = text+call+" == "+todo+"\n\n", next+`  \/ `+strings.Join(bounds, "")+call+"\n"
	}
	return text + next
}

// deliverable returns the set of the messages that can be received next, if the state has exactly one network.
func (w *writer) deliverable() string {
	isOther := func(f machine.Field) bool { return !f.Value.Messages }
	networks := slices.DeleteFunc(slices.Clone(w.initial[0].Fields), isOther)
	if len(networks) != 1 {
		return todo
	}
	switch net := networks[0]; net.Value.Kind {
	case machine.SetValue:
		return net.Name
	case machine.BagValue:
		return "BagToSet(" + net.Name + ")"
	default:
		return fmt.Sprintf(`{Head(%s[link]) : link \in {busy \in %s : %[1]s[busy] # <<>>}}`, net.Name, linksOf(net.Name))
	}
}

// properties returns the definitions of the properties that mirror compares, the lines that name them in a
// configuration, and the names of the invariants.
func (w *writer) properties() (text, config string, invariants []string) {
	for _, p := range w.model.Properties {
		switch {
		case p == nil:
		case p.Kind == machine.KindInvariant && !p.Initial:
			text, config = text+p.Name+" == "+todo+"\n", config+"INVARIANT "+p.Name+"\n"
			invariants = append(invariants, p.Name)
		case p.Kind == machine.KindStepInvariant:
			text, config = text+p.Name+" == []["+todo+"]_vars\n", config+"PROPERTY "+p.Name+"\n"
		}
	}
	return text, config, invariants
}
