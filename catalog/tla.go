package catalog

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// TLAModule is the TLA+ module that specifies the same protocol as an entry's model, so that
// TLC can check the same properties.
type TLAModule struct {
	// Module is the root module. Its configuration has the same name.
	Module string
	// Files holds the modules and the configuration.
	Files fs.FS
	// Constants tells which CONSTANT each of the entry's parameters is.
	Constants map[string]TLAConstant
	// Bug is the CONSTANT that names the bug, if there is one.
	Bug string
	// Live is the module with fairness, if there is one.
	Live *LiveModule
	// Variant, if not nil, returns the module that replaces this one at the constants, or nil to keep it.
	Variant func(Constants) *TLAModule
	// Actions maps an action of the model to the operators that stand for it, if it is not the operator of the same
	// name. Several actions may share an operator. Only mcheck mirror uses it.
	Actions map[string][]string
	// ByName lists the actions whose arguments mcheck mirror must not compare, because they look like those of the
	// operator but mean something else.
	ByName []string
	// IgnoreValues lists the variables whose values mcheck mirror must not compare, because the model stores them in
	// another form on purpose.
	IgnoreValues []string
	// Instances holds, by the name of a module that states a proof, the instance on which its lemmas are compared with
	// those of the model.
	Instances map[string]TLAInstance

	// The remaining fields tie the proofs of an edited copy to its Go model.

	// Fields gives the value of a field of the Go state, by its name, as a TLA+ expression over the module's variables.
	// A field that is a variable of the same name needs none. A field within a function is a function of the same keys.
	Fields map[string]string
	// Definitions are TLA+ definitions that Fields may use.
	Definitions string
	// Rules lists, for an action, further operators that state its rule.
	Rules map[string][]string
	// Form, if not nil, returns the module in which a copy edits the rules at the constants, or nil if it is this one.
	Form func(Constants) *TLAModule
	// Proofs describes the modules that state a proof, by their names.
	Proofs map[string]TLAProof
	// Edited gives the CONSTANTS, with their values, by which the module follows a model whose constants are Edited.
	Edited map[string]string
}

// TLAProof says how a proof for all sizes is tied to the Go model of an edited copy.
type TLAProof struct {
	// About reports whether the constants select the form of the model that is proved. If it is nil, any form is.
	About func(Constants) bool
	// Walks lists larger sizes, at which random walks compare the model with its module.
	Walks []map[string]int
	// Restated names the module in which the proof restates the protocol's actions, if it does.
	Restated string
	// Link is needed with Restated. It is the body of a module that defines LinkSpec, Refines and SameTheorem.
	Link string
	// Meanings translates the names in questions. Only those of a built-in model are used.
	Meanings *Meanings
}

// Meanings gives the names in questions a meaning in the module of a proof, so that a solver can prove an answer. They
// are trusted, so only those of an unedited built-in model are used.
type Meanings struct {
	// Names has variables, sets of nodes or values, and definitions. Each Body is an expression of the proof's module. It
	// has strings in place of words such as nil, and the indexes 0..Last in place of those of an array.
	Names []Definition
	// Fits states that Last is at least the last index of the arrays, and no less than any index that a state uses.
	Fits string
	// Scope continues "for all sizes" if the proof leaves out a part of the protocol, as in "without crashes".
	Scope string
	// Premise, if set, holds in all states of the part of the protocol that Scope names. Claims are only about these.
	Premise string
	// Lemma, if set, is an inductive invariant that the module lacks. It is proved before a claim may assume it.
	Lemma string
	// Narrower, if set, returns the meanings to try next at some constants, or nil. They have another Scope.
	Narrower func(Constants) *Meanings
}

// TLAInstance is a finite instance on which mcheck prove --all-sizes compares the lemmas of a model with the TLA+
// definitions of the same names, in random states of the model's Induction.
type TLAInstance struct {
	// Params holds the constants of the model. The others keep their defaults.
	Params map[string]int
	// Constants gives the same instance as the CONSTANTS of a configuration, as in RM = {"r1", "r2"}.
	Constants string
	// Definitions are TLA+ definitions that Constants and State may use.
	Definitions string
	// State formats a pointer to a state as a conjunction with x = value for each variable of the module.
	State func(state any) string
}

// At returns the module that specifies the model at the constants: a variant, or t.
func (t *TLAModule) At(c Constants) *TLAModule {
	if t.Variant != nil {
		if v := t.Variant(c); v != nil {
			return v
		}
	}
	return t
}

// LiveModule is a module with fairness conditions and temporal properties, and a configuration
// of its own.
type LiveModule struct {
	Module string
	// Constants are those of the module without fairness if they are nil.
	Constants map[string]TLAConstant
	// Temporal names the properties that hold under fairness.
	Temporal []string
	// Alone, if not nil, reports whether this module specifies the model at the constants, also
	// for its other properties: a form of the protocol that exists for liveness.
	Alone func(Constants) bool
	// Actions and ByName are as in TLAModule. They apply where Alone is true.
	Actions map[string][]string
	ByName  []string
}

// For returns the module to ask about the properties at the constants, and whether one of
// them is temporal.
func (t *TLAModule) For(c Constants, properties []string) (module *TLAModule, temporal bool) {
	t = t.At(c)
	live := t.Live
	if live == nil {
		return t, false
	}
	temporal = slices.ContainsFunc(properties, func(p string) bool { return slices.Contains(live.Temporal, p) })
	if !temporal && (live.Alone == nil || !live.Alone(c)) {
		return t, false
	}
	module = &TLAModule{
		Module: live.Module, Files: t.Files, Constants: live.Constants, Bug: t.Bug,
		Actions: live.Actions, ByName: live.ByName, IgnoreValues: t.IgnoreValues,
	}
	if module.Constants == nil {
		module.Constants = t.Constants
	}
	return module, temporal
}

// TLAConstant is the CONSTANT of a module that a parameter stands for. Create one with [AsSet], [AsValue] or
// [Unread].
type TLAConstant struct {
	name   string
	letter string // that the names of model values begin with
}

// NameOf returns the name that a constant has in the module.
func NameOf(c TLAConstant) string { return c.name }

// AsSet says that the parameter is the size of a set of model values, whose names
// are the letter and a number.
func AsSet(constant, letter string) TLAConstant { return TLAConstant{constant, letter} }

// AsValue says that the constant has the parameter's value: a number, a string or a
// boolean.
func AsValue(constant string) TLAConstant { return TLAConstant{name: constant} }

// Unread says that the module does not depend on the parameter.
func Unread() TLAConstant { return TLAConstant{} }

// Values returns the value, in TLA+, of each CONSTANT of the module that the entry's
// constants decide.
func (t *TLAModule) Values(e *Entry, c Constants) (map[string]string, error) {
	values := map[string]string{}
	if e.copied != nil && e.copied.NoShortcuts {
		maps.Copy(values, t.Edited)
	}
	for _, p := range e.Params {
		k, ok := t.Constants[p.Name]
		if unused := p.Optional && c.Int(p.Name) == p.Default; !ok && !unused {
			return nil, fmt.Errorf("TLA+ module %s has no CONSTANT for parameter %s", t.Module, p.Name)
		}
		if k != Unread() {
			values[k.name] = k.value(p.Value(c.Int(p.Name)))
		}
	}
	switch {
	case t.Bug != "" && c.Bug == "":
		values[t.Bug] = strconv.Quote("none")
	case t.Bug != "":
		values[t.Bug] = strconv.Quote(c.Bug)
	case c.Bug != "":
		return nil, fmt.Errorf("TLA+ module %s does not support injected bugs", t.Module)
	}
	return values, nil
}

func (t TLAConstant) value(v any) string {
	switch v := v.(type) {
	case bool:
		return strings.ToUpper(strconv.FormatBool(v))
	case string:
		return strconv.Quote(v)
	case int:
		if t.letter == "" {
			return strconv.Itoa(v)
		}
		var elems []string
		for k := range v {
			elems = append(elems, t.letter+strconv.Itoa(k+1))
		}
		return "{" + strings.Join(elems, ", ") + "}"
	}
	panic(fmt.Sprintf("catalog: constant of type %T", v))
}

// Sets returns the CONSTANTS that are sets of model values: TLC's symmetry sets.
func (t *TLAModule) Sets() (names []string) {
	for _, c := range t.Constants {
		if c.letter != "" {
			names = append(names, c.name)
		}
	}
	return names
}
