package machine

import (
	"reflect"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/gaps"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Machine is a model compiled for an engine, which sees states as bytes, actions
// and properties as numbers. It is immutable; NewWorker may be called
// concurrently.
type Machine struct {
	Name       string
	Doc        string
	Actions    []ActionInfo
	Properties []PropertyInfo
	// Unchecked names the properties that are checked only on request, and were not
	// asked for.
	Unchecked   []string
	Constraints []string
	// Reductions names the reductions of messages in use, ConfluentSends among them.
	Reductions []string
	// Symmetric names the index types renamed freely, with their sizes.
	Symmetric []string
	// Asymmetric says why a declared symmetry is not used, although the options ask for
	// it; empty otherwise.
	Asymmetric string
	// Sizes names the index types, with their sizes.
	Sizes []string
	// Variables names the variables of the state, as traces print them, and the fields of
	// records in them. f[i].x stands for the field x of all values of the function f.
	Variables []string
	// History names the state's history variables.
	History []string
	// AllowDeadlock says that states without successors are no violations.
	AllowDeadlock bool
	// Fairness is the model's; Atoms are the predicates in its temporal properties.
	Fairness []FairnessInfo
	Finite   []Fairness // the other conjuncts, which say that actions stop
	Atoms    []AtomInfo
	// Ranks names the numbers that are stored as ranks, if any are.
	Ranks string
	// Counters are those that the model declares. CapsGaps says that representatives have their gaps capped.
	Counters []gaps.Counter
	CapsGaps bool
	// Networks is the number of fields of the state that hold a network, plus that of networks
	// other than Model.Network from which handlers receive.
	Networks int
	// StateSize is the length of every encoded state, or 0 if lengths vary.
	StateSize int
	// Interpreted is that of the model, or nil. View is its view, if that is in use.
	Interpreted *Interpretation
	View        string

	model       *Model
	layout      *codec.Layout
	variables   []Variable
	history     []codec.Field
	counters    *codec.Counters
	integers    *codec.Integers
	actions     []*steps.Action
	properties  []*Property
	reduction   reduction.Options
	reduces     bool             // some reduction of the network is in force
	repeats     bool             // see Repeats
	examines    bool             // see Examines
	instances   [][]FairFormulas // by conjunct of fairness
	assumed     *ltl.Formula
	atoms       []*Atom                    // of the temporal properties
	refinements []*refinement              // by property, nil for others
	parameters  map[reflect.Type]parameter // of actions whose instances are fair each
	values      *values
	overlaps    *atomic.Bool // see SawOverlap; nil unless CanOverlap
}

// ActionInfo describes an action.
type ActionInfo struct {
	Name    string
	Rule    string
	Handler bool
	Bounds  []string
	// Environment is the kind of environment step that it is; empty for the protocol's
	// own.
	Environment EventKind
}

// PropertyInfo describes a property.
type PropertyInfo struct {
	Name    string
	Doc     string
	Kind    Kind
	History bool
	// Needs states the constants under which a witness is required; Required
	// says whether the model at hand meets them.
	Needs    string
	Required bool
	// Formula is the claim of a temporal property, over the atoms of Machine.Atoms.
	Formula *ltl.Formula
	// Never says that the property is the claim that nothing shows a witness: CompileOptions.Show.
	Never bool
	// OnRequest says that the property is checked only where it is named.
	OnRequest bool
	// Initial says that the invariant is about initial states only.
	Initial bool
	// PartOf, if set, is a name that selects this property together with others.
	PartOf string
	// Abstract is the abstract model of a refinement.
	Abstract *Machine
}

// CompileOptions selects what a Machine checks and which reductions it uses.
type CompileOptions struct {
	// Properties names those to check; nil means all, but those on request. Every
	// means all.
	Properties []string
	Every      bool
	// Show names a witness to look for. It is compiled as the invariant that no state shows it, so
	// that its shortest counterexample is the shortest behaviour that does.
	Show string
	// Symmetry turns on the model's declared symmetry.
	Symmetry bool
	// Reduce turns on the reductions of messages, except those named in Without, which
	// may also name Causality.
	Reduce  bool
	Without []string
	// View turns on the view of a TLA+ module.
	View bool
	// CapGaps turns on the renaming of the model's counters, and turns off the reductions of messages if it has any.
	CapGaps bool
}

// AssumptionError says that the constants fail Model.Assume.
type AssumptionError struct{ Err error }

func (e *AssumptionError) Error() string { return "assumption fails: " + e.Err.Error() }

// Unwrap returns what Model.Assume said.
func (e *AssumptionError) Unwrap() error { return e.Err }

// ProcessNames lists the elements of those index types whose elements take steps: all that are not in Model.Data.
func (m *Machine) ProcessNames() (names []string) {
	if m.Interpreted != nil && m.Interpreted.Nodes != nil {
		return m.Interpreted.Nodes()
	}
	for _, d := range m.model.Domains {
		if !slices.ContainsFunc(m.model.Data, func(data codec.Domain) bool { return data.Type == d.Type }) {
			names = append(names, elementsOf(d)...)
		}
	}
	return names
}

// Named names the elements in a text that the model has formatted with %v. Since all index types without a String
// method print alike, it does so only if there is just one.
func (m *Machine) Named(text string) string {
	if !strings.Contains(text, "{{") {
		return text
	}
	if unnamed := m.model.Unnamed(); len(unnamed) == 1 {
		return codec.WithNames(text, unnamed[0])
	}
	return text
}

// Unnamed returns the index types that have no String method.
func (m *Model) Unnamed() (types []reflect.Type) {
	for _, d := range m.Domains {
		if codec.IsUnnamed(d.Type) {
			types = append(types, d.Type)
		}
	}
	return types
}

func elementsOf(d codec.Domain) (names []string) {
	for k := range d.Size {
		names = append(names, codec.Name(codec.IndexOf(d.Type, k+1).Interface()))
	}
	return names
}

// NewWorker returns an interpreter of the machine for one goroutine.
func (m *Machine) NewWorker() Worker {
	if m.Interpreted != nil {
		return newInterpreted(m)
	}
	return newWorker(m)
}

// NewCertificate returns an empty certificate for the reductions in force.
func (m *Machine) NewCertificate() *reduction.Certificate {
	return reduction.NewCertificate(&m.reduction, func(v reflect.Value) any { return m.model.View(v) })
}
