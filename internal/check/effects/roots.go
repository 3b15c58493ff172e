package effects

import (
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/spec"
)

const (
	module   = "github.com/mcheck/mcheck"
	specPath = module + "/spec"
)

// subject is what the running program knows of a model's code.
type subject struct {
	State string   // the name of the state's type
	Names []string // of the model, its actions, its properties and its lemmas
	Roots []root

	HasProcesses bool
}

// A root is a function that the model holds.
type root struct {
	Role       string // such as "action Send"
	Name, File string // as in a stack trace
	Line       int
	Params     int // a method value has one fewer than its method expression
}

// shown lists the fields whose functions only describe states and steps, or run before the search.
var shown = []string{"Narration", "Describe", "Picture", "InFlight", "Mail", "Received", "Assume"}

// roles names what the functions in a field of a model are.
var roles = map[string]string{
	"Init": "Init", "Terminal": "Terminal", "Network": "the network", "Ranks": "Ranks", "History": "the history",
	"Actions": "action", "Properties": "property", "Constraints": "constraint", "Lemmas": "lemma",
}

func subjectOf(model spec.Checkable, m *machine.Model) subject {
	var s subject
	if m.State != nil {
		s.State, _, _ = strings.Cut(m.State.Name(), "[")
	}
	s.HasProcesses = slices.ContainsFunc(m.Actions, func(a *steps.Action) bool { return a != nil && a.Body != nil })
	seen := map[uintptr]bool{}
	s.collect(reflect.ValueOf(m), "the model", seen)
	s.collect(reflect.ValueOf(model), "the model", seen) // m has wrappers in place of some functions
	return s
}

// collect adds the functions and names in v, as far as it consists of mcheck's types.
func (s *subject) collect(v reflect.Value, role string, seen map[uintptr]bool) {
	switch v.Kind() {
	case reflect.Func:
		if pc := v.Pointer(); pc != 0 && !seen[pc] {
			seen[pc] = true
			s.Roots = append(s.Roots, rootAt(pc, role, v.Type().NumIn()))
		}
	case reflect.Interface:
		s.collect(v.Elem(), role, seen)
	case reflect.Pointer:
		if !seen[v.Pointer()] {
			seen[v.Pointer()] = true
			s.collect(v.Elem(), role, seen)
		}
	case reflect.Slice:
		for k := range v.Len() {
			s.collect(v.Index(k), role, seen)
		}
	case reflect.Struct:
		if from := v.Type().PkgPath(); from != specPath && !strings.HasPrefix(from, module+"/internal/engine/") {
			return
		}
		if name := v.FieldByName("Name"); name.Kind() == reflect.String {
			s.Names = append(s.Names, name.String())
			if slices.Contains([]string{"action", "property", "constraint", "lemma"}, role) {
				role += " " + name.String()
			}
		}
		for field, value := range v.Fields() {
			if inner, ok := roles[field.Name]; ok {
				s.collect(value, inner, seen)
			} else if !slices.Contains(shown, field.Name) {
				s.collect(value, role, seen)
			}
		}
	}
}

func rootAt(pc uintptr, role string, params int) root {
	r := root{Role: role, Params: params}
	// The first instruction may be that of an inlined call. The frames around it are reported only if a caller follows.
	for frames, more := runtime.CallersFrames([]uintptr{pc + 1, 0}), true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); f.Function != "" {
			r.Name, r.File, r.Line = f.Function, f.File, f.Line
		}
	}
	return r
}

// builtIn reports whether the function is mcheck's. An inlined closure has the name of its caller, but its own file.
func (r root) builtIn() bool {
	_, here, _, _ := runtime.Caller(0)
	within, ok := strings.CutPrefix(r.File, strings.TrimSuffix(here, "internal/check/effects/roots.go"))
	top, _, _ := strings.Cut(within, "/")
	return strings.HasPrefix(r.Name, module+"/") || strings.HasPrefix(r.Name, "reflect.") ||
		ok && slices.Contains([]string{"spec", "internal", "models", "invariants", "quorum"}, top)
}

// generated reports whether the function is a wrapper that the compiler has made for a method.
func (r root) generated() bool { return !strings.HasSuffix(r.File, ".go") }

var (
	decoration = regexp.MustCompile(`\[.*\]|[(*)]|-fm$`)
	closure    = regexp.MustCompile(`\.func\d+(\.\d+)*$`)
	version    = regexp.MustCompile(`@[^/]*`)
)

// symbol returns the function's package, and its name after that of its receiver's type, if any.
func (r root) symbol() (pkg string, names []string) {
	dir, base := path.Split(decoration.ReplaceAllString(r.Name, ""))
	names = strings.Split(base, ".")
	return dir + strings.ReplaceAll(names[0], "%2e", "."), names[1:]
}
