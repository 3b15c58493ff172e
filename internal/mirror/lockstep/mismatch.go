package lockstep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Mismatch is a behaviour of the model whose last step the module lacks.
type Mismatch struct {
	Behaviour   []string     // the names of the steps; empty if the module lacks the initial state
	Differences []Difference // from the most similar state that the module can reach instead
	Omitted     *Field       // a differing field for which the module has never had a value, or nil

	// The module may only store a value in another form. Each of these speaks against that.
	Disabled  bool // the action has no step at all in the module
	Familiar  bool // the sides have agreed on other steps of the action, and on other changes of the differing fields
	Converted bool // a definition gives the form in Go of a differing field
	Alike     bool // wherever the sides differ, they have values of the same kind

	paths  []string // of the differing fields, or of the sets and bags around them
	advice string   // in the place of Advice; it may be empty
}

// Encoding says in a clause what the module must define if it stores a value in another form.
func (x *Mismatch) Encoding() string {
	switch {
	case x.Omitted != nil:
		return fmt.Sprintf("the module has no value for the field `%s`; %s", x.Omitted.Path, x.Omitted.Remedy())
	case x.Differences == nil:
		return "a step changes only a field that a Display method hides"
	}
	when, d := "initially", x.Differences[0]
	if x.Behaviour != nil {
		when = "after " + x.Behaviour[len(x.Behaviour)-1]
	}
	return fmt.Sprintf("%s differs %s (Go: %s; TLA+: %s); %s", d.Place, when, d.Model, d.Module,
		cmp.Or(x.advice, Advice))
}

// Difference is a part of the state with its two values.
type Difference struct{ Place, Model, Module string }

// String returns the behaviour and the differences, as lines.
func (x *Mismatch) String() string {
	var b strings.Builder
	if x.Behaviour == nil {
		b.WriteString("The module lacks an initial state of the Go model.")
	} else {
		b.WriteString("A behaviour of the Go model:\n")
		for k, label := range x.Behaviour {
			fmt.Fprintf(&b, "%4d  %s\n", k+1, label)
		}
		b.WriteString("The module cannot take the last step.")
	}
	if x.Differences == nil {
		return b.String() + " It changes only a field that a Display method hides.\n"
	}
	b.WriteString(" The nearest state that it allows differs in:\n")
	for _, d := range x.Differences {
		fmt.Fprintf(&b, "  %s\n    Go:   %s\n    TLA+: %s\n", d.Place, d.Model, d.Module)
	}
	return b.String()
}

// explanation lists how one state of the module differs from the model's.
type explanation struct {
	differences []Difference
	places      []*place // one for each unit of distance
	unlike      bool     // see Mismatch.Alike
	advice      string
}

// distance counts the variables that differ, and then their parts. If the module stores one variable in another form,
// many of its parts differ, and the state after another step could seem nearer, with a difference that is none.
func (e *explanation) distance() []int {
	variables := map[string]bool{}
	for _, p := range e.places {
		name, _, _ := strings.Cut(p.Path, ".")
		variables[name] = true
	}
	return []int{len(variables), len(e.places)}
}

// nearest describes the first of the candidates that differ least from the model's state.
func (m *matcher) nearest(ours machine.Value, candidates []eval.State) *Mismatch {
	best := new(explanation)
	for k, theirs := range candidates {
		m.explanation = new(explanation)
		m.fits(ours, theirs)
		if k == 0 || slices.Compare(m.explanation.distance(), best.distance()) < 0 {
			best = m.explanation
		}
	}
	m.explanation = nil
	x := &Mismatch{Differences: best.differences, Alike: best.differences != nil && !best.unlike, advice: best.advice}
	if k := slices.IndexFunc(best.places, func(p *place) bool { return p.omitted() != nil }); k >= 0 {
		x.Omitted = best.places[k].omitted()
	}
	for _, p := range best.places {
		for p.member {
			p = p.parent
		}
		x.paths = append(x.paths, p.Path)
	}
	x.Converted = x.Omitted == nil && slices.ContainsFunc(best.places, m.converts)
	return x
}

// converts reports whether the module has a definition for a field, or for one around it.
func (m *matcher) converts(p *place) bool {
	return p.parent != nil && (definition(m.module.spec, prefix+p.name) != nil || m.converts(p.parent))
}

// differ lists a difference if that is wanted, and reports whether the comparison goes on.
func (m *matcher) differ(at *place, ours *machine.Value, theirs value.Value) bool {
	switch {
	case m.explanation == nil:
		return false
	case theirs.IsZero():
		m.list(at, ours.String(), "no value")
	default:
		m.list(at, ours.String(), theirs.String())
	}
	m.explanation.unlike = m.explanation.unlike || !alike(ours, theirs)
	return true
}

// alike reports whether two values that differ are both numbers, Booleans, words or sequences.
func alike(ours *machine.Value, theirs value.Value) bool {
	switch ours.Atom.(type) {
	case bool:
		return theirs.Kind() == value.KindBool
	case int64, uint64:
		return theirs.IsInt() || ours.Constant != "" && isWord(theirs)
	case string:
		return isWord(theirs)
	}
	return (ours.Kind == machine.SequenceValue || ours.Resizable) && isSequence(theirs)
}

// differInMembers is differ for the members of collections that have no partner.
func (m *matcher) differInMembers(at *place, ours []*machine.Value, theirs []value.Value) bool {
	if m.explanation == nil {
		return false
	}
	if len(ours) == len(theirs) && ours[0].Kind == machine.RecordValue { // the same messages with other contents
		m.explainMember(at, ours[0], theirs)
		return true
	}
	m.explanation.unlike = m.explanation.unlike || len(ours) == len(theirs) // they may only be spelled differently
	for _, member := range ours {
		m.list(at, "has "+member.String(), "lacks it")
		m.explanation.places = append(m.explanation.places, at) // that is further off than a different field
	}
	for _, member := range theirs {
		m.list(at, "lacks it", "has "+member.String())
	}
	return true
}

// explainMember lists how a record differs from the most similar one.
func (m *matcher) explainMember(at *place, ours *machine.Value, theirs []value.Value) {
	whole := m.explanation
	var best *explanation
	for _, member := range theirs {
		m.explanation = new(explanation)
		m.match(at, ours, member)
		if best == nil || len(m.explanation.places) < len(best.places) {
			best = m.explanation
		}
	}
	whole.differences = append(whole.differences, best.differences...)
	whole.places = append(whole.places, best.places...)
	whole.unlike = whole.unlike || best.unlike
	m.explanation = whole
}

func (m *matcher) list(at *place, ours, theirs string) {
	name, keys := "", m.keys
	for p := at; p.parent != nil; p = p.parent {
		part := "." + p.name
		for _, key := range keys[p.keys:] {
			part += "[" + key.String() + "]"
		}
		name, keys = part+name, keys[:p.keys]
	}
	e := m.explanation
	e.differences = append(e.differences, Difference{strings.TrimPrefix(name, "."), ours, theirs})
	e.places = append(e.places, at)
}

// telling reports whether the mismatch is hard to explain by another form of the same value.
func (x *Mismatch) telling() bool { return x.Familiar || x.Alike }
