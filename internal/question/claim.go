package question

// This file restates a question in the terms of a proof's module. It writes out the expression that a search evaluates,
// after checkTypes has adapted it, so that both read the question alike.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Claim states that no state or step reaches the goal of a question, or that all satisfy its invariants.
type Claim struct {
	// Text defines ClaimName for a module that extends that of the proof.
	Text    string
	OfSteps bool
	// Named has, for each set, the elements that the question names. The claim is about any distinct elements.
	Named map[string][]string
}

// The names that the text of a claim declares.
const (
	ClaimName     = "Claim"
	MeaningPrefix = "Go_"
	LastIndex     = "Last"
)

// maxClaim bounds the length of a formula, which nested definitions can multiply.
const maxClaim = 1 << 16

// Restate returns the claim of an entry that [Ask] has returned. An error says why the module cannot state it.
func Restate(e *catalog.Entry, c catalog.Constants, meanings *catalog.Meanings) (*Claim, error) {
	a, err := answeringAt(e, c)
	if err != nil {
		return nil, err
	}
	r := &restatement{meanings: meanings, bound: map[*ir.Param]string{}, claim: Claim{Named: map[string][]string{}}}
	var conjuncts []string
	for _, name := range a.asked.Question.Properties() {
		p := a.parts[name]
		r.x = p.predicate.x
		formula := r.write(r.x.body)
		if p.goal {
			formula = "(~" + formula + ")"
		}
		conjuncts = append(conjuncts, formula)
		r.claim.OfSteps = r.claim.OfSteps || p.predicate.ofSteps
	}
	if r.claim.OfSteps && slices.ContainsFunc(slices.Collect(maps.Values(a.parts)), part.ofStates) {
		return nil, errors.New("one claim cannot be about both states and steps; ask one question at a time")
	}
	r.define(r.closed(strings.Join(conjuncts, ` /\ `)))
	if r.err != nil {
		return nil, r.err
	}
	return &r.claim, nil
}

func (p part) ofStates() bool { return !p.predicate.ofSteps }

// restatement writes expressions with the meanings of their names. It keeps the first error.
type restatement struct {
	x        *expression
	meanings *catalog.Meanings
	used     []catalog.Definition
	bound    map[*ir.Param]string // the text of each parameter
	fresh    int                  // counts the bound identifiers
	claim    Claim
	err      error
}

func (r *restatement) fail(format string, args ...any) string {
	if r.err == nil {
		r.err = fmt.Errorf(format, args...)
	}
	return ""
}

// closed quantifies a formula over the elements that it names.
func (r *restatement) closed(formula string) string {
	for _, set := range slices.Sorted(maps.Keys(r.claim.Named)) {
		names := r.claim.Named[set]
		slices.Sort(names)
		distinct := []string{"TRUE"}
		for k, name := range names {
			for _, earlier := range names[:k] {
				distinct = append(distinct, earlier+" # "+name)
			}
		}
		formula = fmt.Sprintf(`(\A %s \in %s : (%s) => %s)`,
			strings.Join(names, ", "), r.meaning(set), strings.Join(distinct, ` /\ `), formula)
	}
	return formula
}

// define sets the text of the claim: the meanings that it uses, and the formula.
func (r *restatement) define(formula string) {
	var text strings.Builder
	for _, d := range r.used {
		text.WriteString(MeaningPrefix + d.Head + " == " + d.Body + "\n")
	}
	if slices.Contains(identifier.FindAllString(text.String(), -1), LastIndex) {
		r.claim.Text = "CONSTANT " + LastIndex + "\n"
		text.WriteString("Fits == " + r.meanings.Fits + "\n")
		formula = r.assuming("Fits", formula)
	}
	formula = r.assuming(r.meanings.Premise, r.assuming(r.meanings.Lemma, formula))
	r.claim.Text += text.String() + ClaimName + " == " + formula + "\n"
}

// assuming limits a formula to the states that satisfy a premise, if there is one, or to the steps between them.
func (r *restatement) assuming(premise, formula string) string {
	switch {
	case premise == "":
		return formula
	case r.claim.OfSteps:
		return fmt.Sprintf(`((%s) /\ (%[1]s)') => (%s)`, premise, formula)
	}
	return fmt.Sprintf("(%s) => (%s)", premise, formula)
}

// meaning returns the name of the definition that gives a name of the model its meaning.
func (r *restatement) meaning(name string) string {
	defines := func(d catalog.Definition) bool { return identifier.FindString(d.Head) == name }
	k := slices.IndexFunc(r.meanings.Names, defines)
	if k < 0 {
		return r.fail("%s has no definition in the module of the proof", name)
	}
	if !slices.ContainsFunc(r.used, defines) {
		r.used = append(r.used, r.meanings.Names[k])
	}
	return MeaningPrefix + name
}

// write returns an expression that needs no parentheses as an operand.
func (r *restatement) write(e ir.Expr) string {
	if r.err != nil {
		return ""
	}
	text := r.spell(e)
	if len(text) > maxClaim {
		return r.fail("the question is too long for a solver")
	}
	return text
}

func (r *restatement) all(list []ir.Expr) (texts []string) {
	for _, e := range list {
		texts = append(texts, r.write(e))
	}
	return texts
}

func (r *restatement) spell(e ir.Expr) string {
	switch e := e.(type) {
	case *ir.Literal:
		return r.literal(e)
	case *ir.VarRef:
		return r.meaning(e.Var.Name)
	case *ir.ParamRef:
		if len(e.Args) == 0 {
			return r.bound[e.Param]
		}
	case *ir.Apply:
		return r.apply(e)
	case *ir.Builtin:
		return r.builtin(e)
	case *ir.Binder:
		return r.binder(e)
	case *ir.Let:
		return r.write(e.Body)
	case *ir.Record:
		if !e.Set {
			return "[" + strings.Join(paired(e.Fields, " |-> ", r.all(e.Values)), ", ") + "]"
		}
	case *ir.Case:
		arms := paired(r.all(e.Guards), " -> ", r.all(e.Values))
		if e.Other != nil {
			arms = append(arms, "OTHER -> "+r.write(e.Other))
		}
		return "(CASE " + strings.Join(arms, " [] ") + ")"
	}
	return r.unsupported(e)
}

func paired(left []string, separator string, right []string) (pairs []string) {
	for k := range left {
		pairs = append(pairs, left[k]+separator+right[k])
	}
	return pairs
}

func (r *restatement) unsupported(e ir.Expr) string {
	return r.fail("a solver cannot read %.60s", strings.Join(strings.Fields(e.Pos().Text()), " "))
}

func (r *restatement) literal(e *ir.Literal) string {
	switch v := e.Value.(type) {
	case bool:
		return strings.ToUpper(strconv.FormatBool(v))
	case int64:
		return fmt.Sprintf("(%d)", v)
	case string: // the name of a field
		return strconv.Quote(v)
	case value.Value:
		if v.IsInt() {
			return "(" + v.String() + ")"
		}
		return r.word(v.Text())
	}
	return r.unsupported(e)
}

// word returns the bound identifier for an element such as s1, and a string for any other word.
func (r *restatement) word(word string) string {
	v := r.x.vocabulary
	for _, d := range v.model.Domains {
		first := v.state.Beside(d.Type).Elements()[0].String()
		if strings.TrimRight(word, digits) != strings.TrimRight(first, digits) {
			continue
		}
		if set := d.Type.Name(); !slices.Contains(r.claim.Named[set], word) {
			r.claim.Named[set] = append(r.claim.Named[set], word)
		}
		return word
	}
	return strconv.Quote(word)
}

func (r *restatement) apply(e *ir.Apply) string {
	name, args := e.Def.Name, r.all(e.Args)
	call := func(operator string) string {
		if len(args) == 0 {
			return operator
		}
		return operator + "(" + strings.Join(args, ", ") + ")"
	}
	declares := func(d catalog.Definition) bool { return d.Body != "" && identifier.FindString(d.Head) == name }
	// The body of a model's definition may be right only at the constants of the search.
	ofModel := r.x.sets[e.Def] != nil || !e.Def.Nested && slices.ContainsFunc(r.x.vocabulary.help.Definitions, declares)
	switch {
	case ofModel:
		return call(r.meaning(name))
	case e.Def.Library && name == "-.":
		return "(-" + args[0] + ")"
	case e.Def.Library && identifier.FindString(name) != name:
		return "(" + strings.Join(args, " "+name+" ") + ")"
	case e.Def.Library:
		return call(name)
	}
	for k, p := range e.Def.Params { // checkTypes has rejected recursion
		r.bound[p] = args[k]
	}
	return r.write(e.Def.Body)
}

var (
	infixOperators = map[ir.Op]string{
		ir.And: `/\`, ir.Or: `\/`, ir.Implies: "=>", ir.Equiv: "<=>", ir.Eq: "=", ir.Ne: "#", ir.In: `\in`,
		ir.NotIn: `\notin`, ir.SubsetEq: `\subseteq`, ir.Cup: `\cup`, ir.Cap: `\cap`, ir.Minus: `\`, ir.Product: `\X`,
	}
	// otherOperators has a verb for each argument.
	otherOperators = map[ir.Op]string{
		ir.Not: "(~%s)", ir.PowerSet: "(SUBSET %s)", ir.Union: "(UNION %s)", ir.Domain: "(DOMAIN %s)",
		ir.Booleans: "BOOLEAN", ir.Index: "%s[%s]", ir.If: "(IF %s THEN %s ELSE %s)", ir.Prime: "(%s')",
		ir.Unchanged: "(UNCHANGED %s)",
	}
)

func (r *restatement) builtin(e *ir.Builtin) string {
	args := r.all(e.Args)
	switch {
	case e.Op == ir.Set:
		return "{" + strings.Join(args, ", ") + "}"
	case e.Op == ir.Tuple:
		return "<<" + strings.Join(args, ", ") + ">>"
	case infixOperators[e.Op] != "":
		return "(" + strings.Join(args, " "+infixOperators[e.Op]+" ") + ")"
	case otherOperators[e.Op] != "":
		var operands []any
		for _, arg := range args {
			operands = append(operands, arg)
		}
		return fmt.Sprintf(otherOperators[e.Op], operands...)
	}
	return r.unsupported(e)
}

// binders has the bounds as the first argument, and the body as the second. CHOOSE is missing, since a search and a
// solver need not choose alike.
var binders = map[ir.BinderKind]string{
	ir.ForAll: `(\A %s : %s)`, ir.Exists: `(\E %s : %s)`, ir.Filter: "{%s : %s}", ir.Map: "{%[2]s : %[1]s}",
	ir.Function: "[%s |-> %s]",
}

func (r *restatement) binder(e *ir.Binder) string {
	isTuple := func(b ir.Bound) bool { return b.Tuple }
	if binders[e.Kind] == "" || slices.ContainsFunc(e.Bounds, isTuple) {
		return r.unsupported(e)
	}
	var bounds []string
	for _, b := range e.Bounds {
		set := r.write(b.Set)
		r.fresh++
		r.bound[b.Params[0]] = fmt.Sprintf("%s_%d", b.Params[0].Name, r.fresh)
		bounds = append(bounds, r.bound[b.Params[0]]+` \in `+set)
	}
	return fmt.Sprintf(binders[e.Kind], strings.Join(bounds, ", "), r.write(e.Body))
}
