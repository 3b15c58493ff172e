package allsizes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// samples is the number of states in which lemmas are compared. Reachable states would show nothing, since every lemma
// is true in them.
const samples = 400

// Comparison is the outcome of evaluating the lemmas of a Go model, and their namesakes in a module, in the same
// states.
type Comparison struct {
	// Skipped says why nothing was compared.
	Skipped  string         `json:"skipped,omitempty"`
	Params   map[string]int `json:"params,omitempty"`
	States   int            `json:"states"`
	Agree    []string       `json:"agree,omitempty"`
	OneSided []string       `json:"one_sided,omitempty"` // those of Agree that were always true, or always false
	// Missing lists the lemmas of the model that the proof does not include.
	Missing     []string     `json:"missing,omitempty"`
	Differences []Difference `json:"differences,omitempty"`
}

// Difference is a lemma of the model that has another truth value than its namesake.
type Difference struct {
	Lemma   string `json:"lemma"`
	InModel bool   `json:"in_model"` // its value in State
	States  int    `json:"states"`   // the number of states in which it differs in the same way
	State   string `json:"state"`    // the shortest of them, in TLA+
}

// Differs reports whether a lemma of the model differs from the one that is proved.
func (r *Result) Differs() bool { return r.Comparison != nil && len(r.Comparison.Differences) > 0 }

func (c *Comparison) differs(name string) bool {
	return slices.ContainsFunc(c.Differences, func(d Difference) bool { return d.Lemma == name })
}

// Sentences returns the outcome for a ledger. The comparison may be nil.
func (c *Comparison) Sentences() (all []string) {
	if c == nil {
		return nil
	} else if c.Skipped != "" {
		return []string{"Not compared with the module: " + c.Skipped + "."}
	}
	var params, different []string
	for _, name := range slices.Sorted(maps.Keys(c.Params)) {
		params = append(params, fmt.Sprintf(" %s=%d", name, c.Params[name]))
	}
	for _, d := range c.Differences {
		different = append(different, d.Lemma)
	}
	all = append(all, fmt.Sprintf("%d of %d agree with the module in %d random type-correct states",
		len(c.Agree), len(c.Agree)+len(different)+len(c.Missing), c.States))
	if params != nil {
		all[0] += " at" + strings.Join(params, "")
	}
	all[0] += "."
	add := func(label string, names []string) {
		if names != nil {
			all = append(all, label+": "+strings.Join(names, ", ")+".")
		}
	}
	add("Different, and so not proved", different)
	add("Not part of the proof", c.Missing)
	add("Always true or always false in these states", c.OneSided)
	return all
}

// Compare compares the lemmas of the model with those of a proof, on the instance that the model declares.
func (d Declaration) Compare(ctx context.Context, load tlafiles.Loader, r *Result) *Comparison {
	in := d.owner.Instances[d.Module]
	if in.State == nil && Own(d.entry) != nil {
		return nil // its lemmas need to be written only in TLA+
	}
	if in.State == nil {
		return &Comparison{Skipped: "the model declares no instance in which to compare them"}
	}
	c := &Comparison{Params: in.Params}
	var err error
	if failure := limit.Call(func() { err = d.compare(ctx, load, in, r, c) }); failure != nil {
		err = failure
	}
	if err != nil {
		return &Comparison{Skipped: err.Error()}
	}
	return c
}

func (d Declaration) compare(
	ctx context.Context, load tlafiles.Loader, in catalog.TLAInstance, r *Result, c *Comparison,
) error {
	constants, err := d.entry.Constants(in.Params, "")
	if err != nil {
		return err
	}
	built, err := d.entry.New(constants)
	if err != nil {
		return err
	}
	model := built.Untyped()
	if model.Induction == nil || len(model.Induction.States) == 0 || len(model.Induction.Lemmas) == 0 {
		return errors.New("the model has no Induction with States and Lemmas at these parameters")
	}
	proved := slices.Concat(r.Properties, r.Lemmas, r.Steps, r.Conjunctions)
	var lemmas []*machine.Lemma
	for _, l := range model.Induction.Lemmas {
		if slices.Contains(proved, l.Name) {
			lemmas = append(lemmas, l)
		} else {
			c.Missing = append(c.Missing, l.Name)
		}
	}
	var states []string
	truth := make([][]bool, len(lemmas)) // in each state
	random := rand.New(rand.NewPCG(1, 2))
	for try := 0; try < 10*samples && len(states) < samples && ctx.Err() == nil; try++ {
		s := reflect.New(model.State)
		if !sample(model.Induction.States, s.UnsafePointer(), random) {
			continue
		}
		states = append(states, in.State(s.Interface()))
		for k, l := range lemmas {
			truth[k] = append(truth[k], !slices.ContainsFunc(l.Cases, func(part machine.LemmaCase) bool {
				return part.Check(s.UnsafePointer()) != nil
			}))
		}
	}
	if c.States = len(states); states == nil {
		return errors.New("the model's Induction generates no state")
	}
	inModule, err := d.evaluate(load, in, states, r.Lemmas[0], lemmas)
	if err != nil {
		return err
	}
	for k, l := range lemmas {
		c.record(l.Name, states, truth[k], inModule[k])
	}
	return nil
}

// sample gives the variables random values, unless one has none. It prefers the first values, which are the empty sets,
// since a lemma is rarely true of a state that is full of messages.
func sample(variables []machine.Choice, s unsafe.Pointer, random *rand.Rand) bool {
	sparseness := map[string]float64{}
	for _, v := range variables {
		choices := v.Values()
		n := choices.Load(s)
		if n <= 0 {
			return false
		}
		if sparseness[v.Name] == 0 {
			sparseness[v.Name] = []float64{0.1, 0.7, 0.9}[random.IntN(3)]
		}
		if random.Float64() < sparseness[v.Name] {
			n = 1
		} else if random.IntN(2) == 0 {
			n = min(n, 4)
		}
		choices.Set(s, random.IntN(n))
	}
	return true
}

// evaluate returns the value of each lemma's namesake in each state. It makes them the initial states of a module.
func (d Declaration) evaluate(
	load tlafiles.Loader, in catalog.TLAInstance, states []string, typeOK string, lemmas []*machine.Lemma,
) ([][]bool, error) {
	const name = "McheckSamples"
	var text strings.Builder
	fmt.Fprintf(&text, "---- MODULE %s ----\nEXTENDS %s, Integers, TLC\nVARIABLE mcheckSample\n%s\n%[1]sNext == FALSE\n"+
		"%[1]sInit ==\n", name, d.Module, in.Definitions)
	for k, s := range states {
		text.WriteString(`  \/ mcheckSample = ` + strconv.Itoa(k) + ` /\ ` + strings.ReplaceAll(s, "\n", " ") + "\n")
	}
	// A constraint is evaluated without the explanation that a false invariant gets.
	config := fmt.Sprintf("INIT %sInit NEXT %[1]sNext CONSTANTS %s\nCONSTRAINTS %s", name, in.Constants, typeOK)
	for _, l := range lemmas {
		config += " " + l.Name
	}
	files, err := d.files()
	if err != nil {
		return nil, err
	}
	files[name+tlafiles.ModuleExt], files[name+tlafiles.ConfigExt] = text.String()+"====\n", config
	dir, err := tlafiles.InMemory(files)
	if err != nil {
		return nil, err
	}
	loaded, err := load(name+tlafiles.ModuleExt, tlafiles.Options{FS: dir})
	if err != nil {
		return nil, err
	}
	built, err := loaded.New(catalog.Constants{})
	if err != nil {
		return nil, err
	}
	module, holds := built.Untyped(), map[string]func(unsafe.Pointer) bool{}
	for _, c := range module.Constraints {
		holds[c.Name] = c.Holds
	}
	truth, n := make([][]bool, len(lemmas)), 0
	for s := range module.Init {
		if n++; !holds[typeOK](s) {
			return nil, fmt.Errorf("the instance's State returned a state that violates %s", typeOK)
		}
		for k, l := range lemmas {
			truth[k] = append(truth[k], holds[l.Name](s))
		}
	}
	if n != len(states) {
		return nil, errors.New("the instance's State must describe exactly one state")
	}
	return truth, nil
}

func (c *Comparison) record(lemma string, states []string, inModel, inModule []bool) {
	d := Difference{Lemma: lemma}
	for k, s := range states {
		if inModel[k] != inModule[k] && (d.State == "" || len(s) < len(d.State)) {
			d.State, d.InModel = s, inModel[k]
		}
	}
	for k := range states {
		if inModel[k] != inModule[k] && inModel[k] == d.InModel {
			d.States++
		}
	}
	if d.States > 0 {
		c.Differences = append(c.Differences, d)
		return
	}
	if c.Agree = append(c.Agree, lemma); !slices.Contains(inModel, !inModel[0]) {
		c.OneSided = append(c.OneSided, lemma)
	}
}
