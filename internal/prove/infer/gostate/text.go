package gostate

import (
	"cmp"
	"fmt"
	"go/format"
	"go/token"
	"maps"
	"math/big"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// tla returns a lemma in TLA+. Variables are named as in traces, and each sort is a constant with its type's name.
func (g *Model) tla(l infer.Lemma) string {
	names := found.Variables(g.Problem, l)
	bound := func(v int) string { return names[v] + ` \in ` + g.sorts[l.Vars[v]].name() }
	var text func(x infer.Literal) string
	text = func(x infer.Literal) string {
		args, not := found.Arguments(x, names), found.Either(x, "", "~")
		switch x.Kind {
		case infer.Atom:
			return g.atoms[x.Pred].tla.with(args, x.Not)
		case infer.Equal:
			return args[0] + found.Either(x, " = ", " # ") + args[1]
		case infer.Less:
			return args[0] + found.Either(x, " < ", " >= ") + args[1]
		case infer.Exists:
			return not + `(\E ` + bound(x.Var) + " : " + found.Join(x.Body, ` /\ `, text) + ")"
		case infer.Forall:
			return not + `(\A ` + bound(x.Var) + " : " + found.Join(x.Body, ` \/ `, text) + ")"
		}
		return fmt.Sprintf("2 * Cardinality({%s : %s}) %s Cardinality(%s)", bound(x.Var),
			found.Join(x.Body, ` /\ `, text), found.Either(x, ">", "<="), g.sorts[l.Vars[x.Var]].name())
	}
	premises, conclusions := found.Implication(l)
	out := cmp.Or(found.Join(conclusions, ` \/ `, text), "FALSE")
	if len(premises) > 0 {
		out = found.Join(premises, ` /\ `, text) + " => " + out
	}
	var all []string
	for v := range l.Universal {
		all = append(all, bound(v))
	}
	if len(all) > 0 {
		out = `\A ` + strings.Join(all, ", ") + " : " + out
	}
	return out
}

// The functions that generated code declares.
const (
	mainFunc  = "lemmas"
	countFunc = "lemmaCount"
	rangeFunc = "lemmaRange"
)

const countCode = `
// lemmaCount returns how many of the values satisfy the condition.
func lemmaCount[T any](values iter.Seq[T], condition func(T) bool) (n int) {
for v := range values {
if condition(v) {
n++
}
}
return n
}
`

const rangeCode = `
// lemmaRange iterates over the integers from low to high, inclusive.
func lemmaRange[T ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64](
low, high T,
) iter.Seq[T] {
return func(yield func(T) bool) {
for v := low; v <= high; v++ {
if !yield(v) || v == high {
return
}
}
}
}
`

// parameter returns the name of the parameter that gives generated code the sort: a domain, or the largest integer.
func (s *sort) parameter() string {
	name := s.name()
	switch {
	case s.ordered:
		return "max" + name
	case name == strings.ToUpper(name):
		name = strings.ToLower(name)
	}
	return functionParameter(name + "s")
}

func (s *sort) all() string {
	if s.ordered {
		return fmt.Sprintf("%s(%d, %s)", rangeFunc, s.low, s.parameter())
	}
	return s.parameter() + ".All()"
}

// functionParameter returns an unexported identifier that hides nothing that generated code uses.
func functionParameter(name string) string {
	name = camel(name) + "X"[:1-min(1, len(camel(name)))]
	name = strings.ToLower(name[:1]) + name[1:]
	taken := []string{"spec", "iter", "slices", "invariants", "peer", "len", "int", "bool", "error", "nil", "true"}
	if len(name) == 1 || !token.IsIdentifier(name) || slices.Contains(taken, name) {
		return "the" + camel(name)
	}
	return name
}

// typeHole stands for a type in generated code, until it is known which package the code belongs to.
func typeHole(t reflect.Type) string {
	qualifier, _, _ := strings.Cut(t.String(), ".")
	switch {
	case t.Name() != "" && t.PkgPath() != "":
		name, arguments, generic := strings.Cut(t.Name(), "[")
		if generic { // reflect qualifies type arguments by their import paths
			arguments = "[" + qualifiedType.ReplaceAllString(arguments, "‹$1$2|$2|$3›")
		}
		return "‹" + t.PkgPath() + "|" + qualifier + "|" + name + "›" + arguments
	case t.Kind() == reflect.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), typeHole(t.Elem()))
	case t.Kind() == reflect.Slice:
		return "[]" + typeHole(t.Elem())
	case t.Kind() == reflect.Struct:
		var fields []string
		for f := range t.Fields() {
			name := f.Name
			if f.Anonymous {
				name = ""
			}
			fields = append(fields, name+" "+typeHole(f.Type))
		}
		return "struct{" + strings.Join(fields, "; ") + "}"
	}
	return t.String()
}

var (
	qualifiedType = regexp.MustCompile(`([\w./~-]*/)?(\w+)\.(\w+)`)
	typeHoles     = regexp.MustCompile(`‹(.*?)\|(.*?)\|(.*?)›`)
	literals      = regexp.MustCompile(`"(\\.|[^"\\])*"|//.*|/\*.*?\*/`)
)

// Source is the lemmas as Go code.
type Source struct {
	// Text is a file for the package of the state's type.
	Text string
	// Call is a call of its function, with placeholders or values as arguments.
	Call string
}

// Go returns the lemmas as Go code. The conjuncts are properties that belong to the invariant; their functions become
// parameters. The file begins with the header, which is a comment.
func (g *Model) Go(lemmas []infer.Lemma, conjuncts []string, header string) (Source, error) {
	stateType := typeHole(g.model.State)
	var b strings.Builder
	for _, name := range conjuncts {
		fmt.Fprintf(&b, "spec.NewLemma(%q, %s),\n", name, functionParameter(name))
	}
	for k, name := range g.Names(lemmas) {
		b.WriteString(g.lemmaCode(name, lemmas[k], stateType))
	}
	var quoted, params, args, docs []string
	for _, name := range g.Properties {
		quoted = append(quoted, strconv.Quote(name))
	}
	body := fmt.Sprintf("return &spec.Induction[%s]{\nLemmas: []spec.Lemma[%[1]s]{\n%s},\nImplies: []string{%s},\n}\n",
		stateType, &b, strings.Join(quoted, ", "))
	uses := func(code, pattern string) bool {
		return regexp.MustCompile(`(^|[^\w.])` + pattern).MatchString(literals.ReplaceAllString(code, ""))
	}
	param := func(name, typ, arg, doc string) {
		params, args, docs = append(params, name+" "+typ), append(args, arg), append(docs, "//   - "+name+": "+doc+"\n")
	}
	for _, s := range g.sorts {
		switch name := s.parameter(); {
		case !s.ordered:
			param(name, "spec.Domain["+typeHole(s.typ)+"]", name, "the model's domain of "+s.name())
		case uses(body, name+`\b`):
			param(name, typeHole(s.typ), fmt.Sprint(s.high),
				fmt.Sprintf("the largest value to quantify over; it was %d in the search", s.high))
		}
	}
	for _, a := range g.atoms {
		if a.named != nil && uses(body, functionParameter(a.named.Name)+`\(`) {
			types := []string{"*" + stateType}
			for _, p := range a.named.Params {
				types = append(types, typeHole(p.Type))
			}
			name := functionParameter(a.named.Name)
			param(name, "func("+strings.Join(types, ", ")+") bool", name, "the predicate "+a.named.Name)
		}
	}
	for _, name := range conjuncts {
		param(functionParameter(name), "func(*"+stateType+") error", functionParameter(name), "the invariant "+name)
	}
	list := strings.Join(params, ", ")
	if len(params) > 2 {
		list = "\n" + strings.Join(params, ",\n") + ",\n"
	}
	code := fmt.Sprintf("// %s returns an inductive invariant, for the field Induction of the model.\n//\n%s"+
		"func %[1]s(%[3]s) *spec.Induction[%s] {\n%s}\n", mainFunc, strings.Join(docs, ""), list, stateType, body)
	if uses(body, countFunc) {
		code += countCode
	}
	if uses(body, rangeFunc) {
		code += rangeCode
	}
	var standard []string
	imports, home := map[string]bool{specPath: true}, "main"
	for _, name := range []string{"iter", "slices"} {
		if uses(code, name+`\.`) {
			standard = append(standard, strconv.Quote(name))
		}
	}
	if len(lemmas) > 0 {
		imports["github.com/mcheck/mcheck/invariants"] = true
	}
	code = typeHoles.ReplaceAllStringFunc(code, func(hole string) string {
		parts := typeHoles.FindStringSubmatch(hole)
		if parts[1] == g.model.State.PkgPath() && !strings.HasPrefix(parts[1], specPath) || parts[1] == "main" {
			home = parts[2]
			return parts[3]
		}
		imports[parts[1]] = true
		return parts[2] + "." + parts[3]
	})
	text, err := format.Source(fmt.Appendf(nil, "%s\n\npackage %s\n\nimport (\n%s\n\n\"%s\"\n)\n\n%s", header, home,
		strings.Join(standard, "\n"), strings.Join(slices.Sorted(maps.Keys(imports)), "\"\n\""), code))
	if err != nil {
		return Source{}, fmt.Errorf("cannot write the lemmas as Go: %w", err)
	}
	return Source{string(text), mainFunc + "(" + strings.Join(args, ", ") + ")"}, nil
}

// lemmaCode returns an element of a list of lemmas.
func (g *Model) lemmaCode(name string, l infer.Lemma, stateType string) string {
	names := found.Variables(g.Problem, l)
	var code func(x infer.Literal) string
	code = func(x infer.Literal) string {
		args := found.Arguments(x, names)
		switch x.Kind {
		case infer.Atom:
			return g.atoms[x.Pred].code.with(args, x.Not)
		case infer.Equal:
			return args[0] + found.Either(x, " == ", " != ") + args[1]
		case infer.Less:
			return args[0] + found.Either(x, " < ", " >= ") + args[1]
		}
		of := g.sorts[l.Vars[x.Var]]
		count := func(body []infer.Literal) string {
			return fmt.Sprintf("%s(%s, func(%s %s) bool {\nreturn %s\n})",
				countFunc, of.all(), names[x.Var], typeHole(of.typ), found.Join(body, " && ", code))
		}
		switch x.Kind {
		case infer.Exists:
			return count(x.Body) + found.Either(x, " > 0", " == 0")
		case infer.Forall:
			return count(negated(x.Body)) + found.Either(x, " == 0", " > 0")
		}
		return "2*" + count(x.Body) + found.Either(x, " > ", " <= ") + of.parameter() + ".Len()"
	}
	reads, outer := g.declaredReads(l)
	head := fmt.Sprintf("spec.NewLemma(%q, func(s *%s) error {\n", name, stateType)
	var loops, ends, message, values string
	for v := range l.Universal {
		of := g.sorts[l.Vars[v]]
		if v == outer {
			head = fmt.Sprintf("spec.LemmaForAll(%q, %s, func(s *%s, %s %s) error {\n",
				name, of.all(), stateType, names[v], typeHole(of.typ))
		} else {
			loops, ends = loops+fmt.Sprintf("for %s := range %s {\n", names[v], of.all()), ends+"}\n"
		}
		message, values = message+", "+names[v]+" = %v", values+", "+names[v]
	}
	if message != "" {
		message = " for" + message[1:]
	}
	return fmt.Sprintf("%s%sif %s {\nreturn invariants.Errorf(%q%s)\n}\n%sreturn nil\n})%s.Doc(%q),\n",
		head, loops, cmp.Or(found.Join(slices.Concat(l.If, negated(l.Then)), " &&\n", code), "true"),
		name+" is false"+message, values, ends, reads, g.Sentence(l))
}

func negated(body []infer.Literal) []infer.Literal {
	body = slices.Clone(body)
	for k := range body {
		body[k].Not = !body[k].Not
	}
	return body
}

// declaredReads returns a call of Lemma.Reads, if the space was large enough to be pruned. It also returns a variable
// of the lemma such that each instance reads functions only at its value, or -1.
func (g *Model) declaredReads(l infer.Lemma) (call string, outer int) {
	if slices.ContainsFunc(l.Predicates(), func(pred int) bool { return g.reads[pred] == nil }) {
		return "", -1
	}
	names, all := map[string]bool{}, new(big.Int)
	local := make([]int, l.Universal) // 1 if it restricts what is read, -1 if it cannot
	g.instances(l, func(env []int, _ ground, reads variables) {
		all.Or(all, reads)
		for k, variable := range g.space.States {
			for v := range l.Universal {
				if of := g.sorts[l.Vars[v]]; reads.Bit(k) == 1 && local[v] >= 0 && !of.ordered {
					local[v] = cmp.Or(restricts(variable.At, codec.IndexOf(of.typ, env[v]+1).Interface()), local[v])
				}
			}
		}
	})
	for k, variable := range g.space.States {
		name := variable.Name
		if end := strings.IndexAny(name, "[{"); g.space.Derived() && end >= 0 {
			name = name[:end]
		}
		if all.Bit(k) == 1 {
			names[strconv.Quote(name)] = true
		}
	}
	if len(names) == 0 || g.small() {
		return "", -1
	}
	return ".Reads(" + strings.Join(slices.Sorted(maps.Keys(names)), ", ") + ")", slices.Index(local, 1)
}

// restricts returns 1 if a place has the element, -1 if it has only others of its type, and otherwise 0.
func restricts(at machine.Place, element any) int {
	switch {
	case slices.Contains(at, element):
		return 1
	case slices.ContainsFunc(at, func(x any) bool { return reflect.TypeOf(x) == reflect.TypeOf(element) }):
		return -1
	}
	return 0
}
