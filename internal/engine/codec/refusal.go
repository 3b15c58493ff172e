package codec

import (
	"fmt"
	"go/token"
	"reflect"
	"slices"
	"strings"
)

// Refusal lists the parts of a type or a value that cannot be part of a state, each with a remedy.
type Refusal struct{ Problems []string }

func (r *Refusal) Error() string {
	if len(r.Problems) == 1 {
		return r.Problems[0]
	}
	return fmt.Sprintf("the state has %d fields that cannot be used:\n  %s",
		len(r.Problems), strings.Join(r.Problems, "\n  "))
}

// linkedRemedy ends the refusals of a program whose runtime cannot be asked: see linked.
const linkedRemedy = "build with Go 1.26 (see GOTOOLCHAIN) and without the tag purego"

// catch, which must be deferred, turns a panic with a *Refusal into an error.
func catch(err *error) {
	switch cause := recover().(type) {
	case nil:
	case *Refusal:
		*err = cause
	default:
		panic(cause)
	}
}

// fail refuses a value of n.
func fail(n *node, remedy string) { panic(&Refusal{[]string{problem(n.typ, n.at, remedy)}}) }

// place says where a type occurs in a state.
type place struct {
	path string
	home string // the package of the outermost struct that has a name
	// field is the innermost field on the path. owner is the innermost struct that code in home can name, and
	// selector leads from there to the field.
	field    fieldID
	owner    reflect.Type
	selector string
}

func placeOf(t reflect.Type) place { return place{path: t.String()} }

func (p place) inside(step string) place {
	p.path += step
	return p
}

// in returns the place of a field of t.
func (p place) in(t reflect.Type, f reflect.StructField) place {
	p.path += "." + f.Name
	if isCollection(t) {
		return p
	}
	if p.home == "" {
		p.home = t.PkgPath()
	}
	p.field, p.selector = fieldID{t, f.Name}, p.selector+"."+f.Name
	if p.owner == nil || t.PkgPath() == p.home ||
		token.IsExported(t.Name()) && !slices.Contains(strings.Split(t.PkgPath(), "/"), "internal") {
		p.owner, p.selector = t, f.Name
	}
	return p
}

// isCollection reports whether t belongs to package spec.
func isCollection(t reflect.Type) bool {
	return t.PkgPath() == strings.TrimSuffix(reflect.TypeFor[Index]().PkgPath(), "internal/engine/codec")+"spec"
}

func problem(t reflect.Type, at place, remedy string) string {
	switch {
	case at.owner == nil:
	case t.Kind() >= reflect.Float32 && t.Kind() <= reflect.Complex128: // a number is data, which a check must not ignore
	case at.owner.PkgPath() == at.home || at.owner.Name() == "":
		remedy += "; if the field never affects a step, tag it `spec:\"" + NotState + "\"`"
	default:
		remedy += fmt.Sprintf("; if the field never affects a step, call spec.IgnoreFields[%s](%q) in func init",
			at.owner, at.selector)
	}
	return fmt.Sprintf("%s: type %s cannot be part of a state: %s", at.path, t, remedy)
}

// report notes a problem, once for each field and type.
func (b *builder) report(t reflect.Type, at place, text string) {
	if key := (refused{at.field, t}); !slices.Contains(b.refused, key) {
		b.refused, b.problems = append(b.refused, key), append(b.problems, text)
	}
}

type refused struct {
	field fieldID
	typ   reflect.Type
}

func (b *builder) refuse(t reflect.Type, at place, remedy string) {
	b.report(t, at, problem(t, at, remedy))
}

// err returns the problems that the builder has found, or nil.
func (b *builder) err() error {
	if b.problems == nil {
		return nil
	}
	return &Refusal{b.problems}
}

// remedyFor returns what to do about a type that cannot be part of a state, or "" if only its parts can tell.
func remedyFor(t reflect.Type) string {
	switch t.Kind() {
	case reflect.UnsafePointer, reflect.Uintptr:
		return "the target of an address without a type cannot be copied; store the value, or a typed pointer"
	case reflect.Func:
		return "functions cannot be compared or copied; store data and branch on it in the action"
	case reflect.Chan:
		return "channels cannot be compared or copied; store data in a slice or a spec.FIFO"
	case reflect.Float32, reflect.Float64, reflect.Complex64, reflect.Complex128:
		return "floating-point zeros and NaNs have several representations; use integers"
	case reflect.Pointer:
		if t.Elem().Kind() != reflect.Struct {
			return ""
		}
		t = t.Elem()
	}
	name, _, _ := strings.Cut(t.Name(), "[") // without type arguments
	switch t.PkgPath() + "." + name {
	case "net/netip.Addr", "net/netip.AddrPort", "net/netip.Prefix":
		return "it holds an interned pointer, so a copy would not equal the original; store it as a string"
	case "unique.Handle":
		return "handles are compared by address, so a copy would not equal the original; store the value"
	case "log.Logger", "log/slog.Logger", "os.File", "context.Context", "net.Conn", "testing.T", "sync.Pool":
		return "it is a resource of the running program"
	case "time.Timer", "time.Ticker":
		return "a model has no clock; make the timeout an action"
	case "math/rand.Rand", "math/rand/v2.Rand":
		return "a search tries every choice; make the random value a parameter of the action"
	case "sync.Map":
		return "its memory depends on a random seed; use a plain map"
	case "sync.Cond":
		return "an action cannot wait; make the condition a guard"
	case "errors.errorString":
		return "errors are compared by address, so a copy would not match the original; store it as an error"
	}
	return ""
}
