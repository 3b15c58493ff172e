package pluscal

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// generator writes the translation of an algorithm, with marks for its layout.
type generator struct {
	*algorithm
	hasPC     bool
	variables []string        // in the order of their declaration
	indexed   map[string]bool // the variables that are functions of the process
	self      string          // the current process; empty where variables have no index
	step      *step           // the current one
	doubtful  bool            // an operand needs parentheses that the translator may leave out
}

// changes is the set of the variables that a step has assigned so far.
type changes map[string]bool

func newGenerator(a *algorithm, keepPC bool) *generator {
	g := &generator{algorithm: a, indexed: map[string]bool{}}
	g.hasPC = keepPC || a.procedures != nil || a.gotos != nil ||
		slices.ContainsFunc(a.threads(), func(u *unit) bool {
			return !u.endless() || len(u.steps) > 1 || u.plus != nil || u.minus != nil
		})
	if g.hasPC {
		g.variables = []string{"pc"}
	}
	g.variables = append(g.variables, names(a.vars)...)
	if a.procedures != nil {
		g.variables = append(g.variables, "stack")
	}
	for _, u := range slices.Concat(a.procedures, a.processes) {
		for _, name := range names(u.params, u.vars) {
			g.variables = append(g.variables, name)
			g.indexed[name] = !u.single()
		}
	}
	return g
}

// threads returns the processes, or the main body.
func (a *algorithm) threads() []*unit {
	if a.processes == nil {
		return []*unit{&a.unit}
	}
	return a.processes
}

// single reports whether a unit is one process, as opposed to a set of them or a procedure.
func (u *unit) single() bool { return u.id.name != "" && !u.id.in }

func (u *unit) endless() bool {
	return len(u.body) == 1 && u.body[0].kind == "while" && joined(u.body[0].exprs[0]) == "TRUE"
}

// align makes the later lines of a text begin in the column in which it begins.
func align(lines ...string) string { return aligned + strings.Join(lines, newline) + outdent }

func bullets(op string, items []string) string {
	if items == nil {
		return "TRUE"
	}
	return align(op + " " + strings.Join(items, newline+op+" "))
}

func and(items ...string) string { return bullets(`/\`, items) }

func (e expr) source() string {
	lines := make([]string, len(e))
	for k, r := range e {
		var line strings.Builder
		col := 0
		for _, t := range r.tokens {
			line.WriteString(strings.Repeat(" ", max(0, t.col-col)) + t.pos.mark() + t.text)
			col = t.end()
		}
		lines[k] = line.String()
	}
	return align(lines...)
}

// identity returns the identifier of a single process, without its position.
func (u *unit) identity() string { return placed(u.id.val.flat(), span{}).source() }

func (g *generator) index() string {
	if g.self == "" {
		return ""
	}
	return "[" + g.self + "]"
}

// value returns an expression with primes on the changed variables, and indexes on those of the current process.
func (g *generator) value(e expr, changed changes, alsoIndexed ...string) string {
	by, tokens := map[string]expr{}, e.flat()
	for _, t := range tokens {
		text := t.text
		if changed[t.text] {
			text += "'"
		}
		if g.indexed[t.text] || slices.Contains(alsoIndexed, t.text) {
			text += g.index()
		}
		if strings.Contains(text, newline) {
			by[t.text] = written(layOut(text))
		} else if text != t.text {
			by[t.text] = newExpr([]token{{text: layOut(text)}}) // as one token, it gets no parentheses
		}
	}
	return newExpr(tokens).substitute(by).source()
}

// operand is value for the right side of = or \in.
func (g *generator) operand(e expr, changed changes, alsoIndexed ...string) string {
	text := g.value(e, changed, alsoIndexed...)
	if len(e.flat()) == 1 {
		return text
	}
	g.doubtful = g.doubtful || e.misleads()
	return "(" + text + ")"
}

// misleads reports whether the translator may leave out the parentheses that an operand needs. It overlooks logical
// operators that are written in Unicode, or come after the first line or after an escape in a string.
func (e expr) misleads() bool {
	depth, escaped := 0, false
	for _, t := range e.flat() {
		depth += nesting(t.text)
		switch {
		case t.text[0] == '"':
			escaped = escaped || strings.Contains(t.text, `\`)
		case depth > 0:
		case among(t.text, `IF CASE LET CHOOSE \A \E ∀ ∃`): // which extend to the end
			return false
		case among(t.text, `/\ \/ => <=> \land \lor \equiv`):
			return t.line > 0 || escaped
		case among(t.text, "∧ ∨ ⇒ ⟹ ≡ ⇔ ⟺"):
			return true
		}
	}
	return false
}

func (g *generator) relation(b binding) string {
	if b.in {
		return ` \in ` + g.operand(b.val, nil)
	}
	return " = " + g.operand(b.val, nil)
}

// definitions returns the translation up to Next.
func (g *generator) definitions() []string {
	var all, ids, next []string
	if g.needsDefault {
		all = append(all, "CONSTANT "+DefaultValue)
	}
	declared := slices.Clone(g.variables)
	for _, u := range slices.Concat([]*unit{&g.unit}, g.procedures, g.processes) {
		for _, b := range slices.Concat(u.params, u.vars) {
			if k := slices.Index(declared, b.name); k >= 0 {
				declared[k] = b.pos.mark() + b.name + g.pos.mark()
			}
		}
	}
	g.rule(declared != nil, g.pos, "the algorithm has no variables")
	shared := len(g.variables) // the others are declared after the definitions, which may use their names
	for _, u := range slices.Concat(g.procedures, g.processes) {
		shared -= len(u.params) + len(u.vars)
	}
	for k, list := range [][]string{declared[:shared], declared[shared:]} {
		if len(list) > 0 {
			all = append(all, "VARIABLES "+strings.Join(list, ", "))
		}
		if k == 0 && g.defs != nil {
			all = append(all, g.defs.source())
		}
	}
	all = append(all, g.pos.mark()+"vars == <<"+strings.Join(g.variables, ", ")+">>")
	for _, u := range g.processes {
		if u.single() {
			ids = append(ids, "{"+u.id.val.source()+"}")
		} else {
			ids = append(ids, "("+u.id.val.source()+")")
		}
	}
	if ids != nil {
		all = append(all, "ProcSet == "+strings.Join(ids, ` \cup `))
	}
	all = append(all, g.pos.mark()+"Init == "+and(g.initial()...))
	var procedures []string
	for _, u := range slices.Concat(g.procedures, g.threads()) {
		name, actions, body := g.actions(u)
		all = append(all, actions...)
		if u == &g.unit {
			next = append(next, body...)
			continue
		}
		name = u.pos.mark() + name
		all = append(all, name+" == "+bullets(`\/`, body))
		switch {
		case g.processes == nil || u.single():
			next = append(next, name)
		case u.id.in:
			next = append(next, `\E self`+g.relation(u.id)+" : "+name)
		default:
			procedures = append(procedures, name)
		}
	}
	if procedures != nil {
		next = append(next, `\E self \in ProcSet : `+strings.Join(procedures, ` \/ `))
	}
	if g.terminates() && !g.noDoneDisjunct {
		all = append(all, g.pos.mark()+"Terminating == "+and(g.done(), "UNCHANGED vars"))
		next = append(next, g.pos.mark()+"Terminating")
	}
	return append(all, g.pos.mark()+"Next == "+bullets(`\/`, next))
}

func (g *generator) terminates() bool {
	return g.old || slices.Contains(g.gotos, "Done") || !slices.ContainsFunc(g.threads(), (*unit).endless)
}

func (g *generator) done() string {
	if g.processes == nil {
		return `pc = "Done"`
	}
	return `\A self \in ProcSet : pc[self] = "Done"`
}

// initial returns the conjuncts of Init.
func (g *generator) initial() (all []string) {
	each := func(name, set, value string) {
		if g.processes != nil {
			value = `[self \in ` + set + " |-> " + value + "]"
		}
		all = append(all, name+" = "+value)
	}
	for _, u := range slices.Concat([]*unit{&g.unit}, g.procedures, g.processes) {
		set := "ProcSet"
		if u.id.in {
			set = "(" + u.id.val.source() + ")"
		}
		for _, b := range slices.Concat(u.params, u.vars) {
			switch {
			case u == &g.unit || u.single() || g.processes == nil:
				g.self = ""
				all = append(all, b.pos.mark()+b.name+g.relation(b))
			case b.in:
				g.self = `CHOOSE self \in ` + set + " : TRUE"
				all = append(all, b.pos.mark()+b.name+` \in [`+set+" -> "+g.value(b.val, nil)+"]")
			default:
				g.self = "self"
				each(b.pos.mark()+b.name, set, g.value(b.val, nil))
			}
		}
	}
	g.self = ""
	if g.procedures != nil {
		each("stack", "ProcSet", "<<>>")
	}
	var start string
	var cases []string
	for _, u := range g.threads() {
		start = `"` + u.steps[0].label + `"`
		cases = append(cases, "self"+g.relation(u.id)+" -> "+start)
	}
	if len(cases) > 1 {
		start = align("CASE " + strings.Join(cases, newline+"  [] "))
	}
	if g.hasPC {
		each(g.pos.mark()+"pc", "ProcSet", start)
	}
	return all
}

// enter makes a unit the current one, and returns the parameters of its actions.
func (g *generator) enter(u *unit) string {
	switch {
	case g.processes == nil:
		g.self = ""
	case u.single():
		g.self = u.identity()
	default:
		g.self = "self"
		return "(self)"
	}
	return ""
}

// actions returns the name of a unit's action, the definitions of its steps, and the disjuncts of that action.
func (g *generator) actions(u *unit) (name string, definitions, disjuncts []string) {
	params := g.enter(u)
	for _, step := range u.steps {
		g.step = step
		changed, action := changes{}, step.pos.mark()+step.label+params
		body := append(g.conjuncts(step.body, changed), g.unchanged(changed, nil)...)
		if g.hasPC {
			body = slices.Insert(body, 0, "pc"+g.index()+` = "`+step.label+`"`)
			definitions = append(definitions, action+" == "+and(body...))
			disjuncts = append(disjuncts, action)
		} else {
			disjuncts = append(disjuncts, step.pos.mark()+and(body...))
		}
	}
	g.self = ""
	return u.name + params, definitions, disjuncts
}

// unchanged returns the conjunct, if any, for the variables that are not changed: all, or only those in among.
func (g *generator) unchanged(changed, among changes) []string {
	kept := slices.DeleteFunc(slices.Clone(g.variables), func(name string) bool {
		return changed[name] || among != nil && !among[name]
	})
	if len(kept) == 0 {
		return nil
	}
	return []string{"UNCHANGED <<" + strings.Join(kept, ", ") + ">>"}
}

// conjuncts translates statements whose control flow has become assignments, and adds to changed.
func (g *generator) conjuncts(body []*stmt, changed changes) (all []string) {
	for _, s := range body {
		first, operand := len(all), ""
		if s.exprs != nil {
			operand = g.value(s.exprs[0], changed)
		}
		switch s.kind {
		case ":=":
			g.checkTargets(s, changed)
			all = append(all, g.assignment(s.targets, changed)...)
		case "if":
			b := g.branches(s.blocks, changed)
			all = append(all, align("IF "+operand, "  THEN "+b[0], "  ELSE "+b[1]))
		case "either":
			all = append(all, bullets(`\/`, g.branches(s.blocks, changed)))
		case "with":
			head := "LET " + s.name + " == " + operand + " IN"
			if s.in {
				head = `\E ` + s.name + ` \in ` + operand + " :"
			}
			all = append(all, align(head, "  "+and(g.conjuncts(s.blocks[0], changed)...)))
		case "when":
			all = append(all, operand)
		case "print":
			all = append(all, "PrintT("+operand+")")
		case "assert":
			all = append(all, "Assert("+align(operand+",", `"`+assertionFailed+s.at+s.calledAt+`.")`))
		}
		if first < len(all) {
			all[first] = s.pos.mark() + all[first]
		}
	}
	return all
}

const assertionFailed = "Failure of assertion at "

// branches translates alternatives, each of which keeps the variables that only others change.
func (g *generator) branches(blocks [][]*stmt, changed changes) (all []string) {
	own, bodies := make([]changes, len(blocks)), make([][]string, len(blocks))
	for k, b := range blocks {
		own[k] = maps.Clone(changed)
		bodies[k] = g.conjuncts(b, own[k])
	}
	for _, c := range own {
		maps.Copy(changed, c)
	}
	for k, body := range bodies {
		all = append(all, and(append(body, g.unchanged(own[k], changed)...)...))
	}
	return all
}

// assignment returns one conjunct for each variable of the targets, which are sorted.
func (g *generator) assignment(targets []binding, changed changes) (all []string) {
	var updates []string
	for k, t := range targets {
		var stack []string
		if t.ofStack {
			stack = []string{"stack"}
		}
		path := g.value(t.sub, changed)
		if g.self != "" && (g.indexed[t.name] || t.name == "pc" || t.name == "stack") {
			path = g.index() + path
		} else if t.sub == nil {
			path = ""
		}
		switch {
		case t.name == "pc" && !g.hasPC:
		case path == "":
			all = append(all, t.pos.mark()+t.name+"' = "+g.operand(t.val, changed, stack...))
		default:
			updates = append(updates, "!"+path+" = "+g.value(t.val, changed, stack...))
			if k+1 == len(targets) || targets[k+1].name != t.name {
				all = append(all, fmt.Sprintf("%s' = [%[1]s EXCEPT %s]", t.name, align(strings.Join(updates, ","+newline))))
				updates = nil
			}
		}
	}
	for _, t := range targets {
		changed[t.name] = true
	}
	return all
}

// spec returns the definition of Spec under one of the translator's options for fairness, or none.
func (g *generator) spec(option string) string {
	all := []string{"Init", "[][Next]_vars"}
	if option != "nof" && (g.fair || option == "wfNext" || option != "" && g.processes == nil) ||
		g.fair && g.processes == nil {
		all = append(all, "WF_vars(Next)")
	}
	for _, u := range g.processes {
		fairness := u.fairness
		if fairness == "" && among(option, "wf sf") {
			fairness = option
		}
		if fairness == "" || option == "nof" {
			continue
		}
		params, prefix := g.enter(u), ""
		if u.id.in {
			prefix = `\A self \in ` + u.id.val.source() + " : "
		} else if len(u.id.val) > 1 {
			g.self, prefix = "self", "LET self == "+u.id.val.source()+" IN "
		}
		conditions := g.conditions(u, fairness, params)
		for _, name := range u.calls {
			if p := g.procedure(name); p != nil {
				conditions = append(conditions, g.conditions(p, fairness, "("+g.self+")")...)
			}
		}
		all = append(all, prefix+and(conditions...))
	}
	return "Spec == " + and(all...)
}

// conditions returns the fairness of a process or of a procedure that it calls.
func (g *generator) conditions(u *unit, fairness, params string) []string {
	action := u.name + params
	if len(u.minus) == 1 {
		action = fmt.Sprintf(`pc%s # "%s" /\ %s`, g.index(), u.minus[0], action)
	} else if u.minus != nil {
		action = fmt.Sprintf(`pc%s \notin {"%s"} /\ %s`, g.index(), strings.Join(u.minus, `", "`), action)
	}
	all := []string{strings.ToUpper(fairness) + "_vars(" + action + ")"}
	for _, label := range u.plus {
		if fairness == "wf" {
			all = append(all, "SF_vars("+label+params+")")
		}
	}
	return all
}
