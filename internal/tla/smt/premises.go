package smt

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/tla/ir"
	tla "github.com/mcheck/mcheck/internal/tla/value"
)

// Premises is all that a translation has assumed about the constants, other than the module's ASSUME statements.
type Premises struct {
	list []premise
	// unlike holds the pairs of heads whose values were taken to be unequal.
	unlike map[[2]head]bool
}

// premise says that a constant has a fixed value, or else that it is a set of atoms, or a value with another head.
type premise struct {
	def   *ir.Def // nil for a model value, which head names
	fixed ir.Expr
	head  head
}

func (p *Premises) add(x premise) {
	if !slices.Contains(p.list, x) {
		p.list = append(p.list, x)
	}
}

func (x premise) name() string {
	if x.def == nil {
		return "the model value " + x.head.name
	}
	return x.def.Prefix + x.def.Name
}

// Instance gives the constants their values.
type Instance interface {
	// Constant returns the value of a definition of Problem.Spec.
	Constant(*ir.Def) (tla.Value, error)
	// Literal returns the value of an expression that refers to no definition.
	Literal(ir.Expr) (tla.Value, error)
}

// Fit is the outcome of testing premises on an instance. The proof covers the instance if Broken is empty.
type Fit struct {
	// Broken has a clause for each premise that is false, or cannot be evaluated.
	Broken []string
	// Renamed names the constants that have numbers or strings in place of model values. The translation tells atoms
	// from other values only through differ, so these serve as well unless it was asked about one that they equal.
	Renamed []string
}

// Test evaluates the premises on an instance.
func (p *Premises) Test(in Instance) Fit {
	f := &fitting{Premises: p, in: in, owners: map[uint64]premise{}, lone: map[head]tla.Value{}}
	for _, x := range p.list {
		var fault string
		if err := tla.Try(func() { fault = f.test(x) }); err != nil {
			fault = fmt.Sprintf("%s cannot be evaluated (%v)", x.name(), err)
		}
		if fault != "" {
			f.Broken = append(f.Broken, fault)
		}
	}
	return f.Fit
}

type fitting struct {
	*Premises
	Fit
	in     Instance
	owners map[uint64]premise // by the hash of an atom or of a value outside the sets
	lone   map[head]tla.Value
}

// test returns what is wrong with a premise, or "".
func (f *fitting) test(x premise) string {
	v, err := f.value(x)
	if err != nil && x.def != nil && x.def.Body != nil && x.fixed == nil {
		return fmt.Sprintf("%s has no value (add CONSTANT %[1]s = %s)", x.name(), x.def.Name)
	} else if err != nil {
		return fmt.Sprintf("%s cannot be evaluated (%v)", x.name(), err)
	}
	isNot := func(what string) string { return fmt.Sprintf("%s = %s is not %s", x.name(), v.Brief(), what) }
	switch k := x.head.kind; {
	case x.fixed != nil:
		if fixed, err := f.in.Literal(x.fixed); err != nil || !tla.Same(v.Norm(), fixed.Norm()) {
			return isNot(x.fixed.Pos().Text())
		}
	case k == booleanKind && v.Kind() != tla.KindBool:
		return isNot("a Boolean")
	case k == integerKind && v.Kind() != tla.KindInt:
		return isNot("an integer")
	case k == loneKind:
		if other, seen := f.lone[x.head]; seen && !tla.Same(v, other) {
			return isNot(other.Brief() + ", which has the same name")
		}
		f.lone[x.head] = v
		return f.atom(x, v, x.name()+" is")
	case k == atomKind:
		if v.Kind() != tla.KindSet || !v.IsFinite() {
			return isNot("a finite set")
		}
		if v.IsEmpty() {
			return x.name() + " is empty"
		}
		for _, e := range v.Elems() {
			if fault := f.atom(x, e, x.name()+" contains"); fault != "" {
				return fault
			}
		}
	}
	return ""
}

func (f *fitting) value(x premise) (tla.Value, error) {
	if x.def == nil {
		return f.in.Literal(&ir.Literal{Value: ir.ModelValue(x.head.name)})
	}
	return f.in.Constant(x.def)
}

// atom tests a value that the translation took for a model value that belongs to x alone.
func (f *fitting) atom(x premise, v tla.Value, subject string) string {
	var like head
	switch v.Kind() {
	case tla.KindModel:
	case tla.KindInt:
		like = head{kind: integerKind}
	case tla.KindString:
		like = head{stringKind, v.Text()}
	default:
		return fmt.Sprintf("%s %s, which is not a model value", subject, v.Brief())
	}
	if other, taken := f.owners[v.Hash()]; taken && other.head != x.head {
		return overlap(other, x, v)
	}
	f.owners[v.Hash()] = x
	switch {
	case v.Kind() == tla.KindModel:
	case f.unlike[[2]head{x.head, like}]:
		return fmt.Sprintf("%s %s, which the proof takes for a model value and compares with %v",
			subject, v.Brief(), like.kind)
	case !slices.Contains(f.Renamed, x.name()):
		f.Renamed = append(f.Renamed, x.name())
	}
	return ""
}

func overlap(a, b premise, v tla.Value) string {
	if a.head.kind == atomKind && b.head.kind == atomKind {
		return fmt.Sprintf("%s and %s both contain %s", a.name(), b.name(), v.Brief())
	}
	if a.head.kind == atomKind {
		a, b = b, a
	}
	if b.head.kind == atomKind {
		return fmt.Sprintf("%s is an element of %s", a.name(), b.name())
	}
	return fmt.Sprintf("%s and %s are equal", a.name(), b.name())
}
