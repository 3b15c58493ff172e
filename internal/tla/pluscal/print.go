package pluscal

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"
)

// The text of a tree is built with marks for its layout. A line break is followed by the sum of the open indentations.
const (
	indent  = "\x01" // opens an indentation by one column; wider ones are repetitions that one outdent closes
	opened  = "\x02" // precedes them
	outdent = "\x03"
	newline = "\x04"
	aligned = "\x05" // opens an indentation to the current column
	located = "\x06" // encloses the position in the file of the text that follows
)

func (s span) mark() string {
	if s == (span{}) {
		return ""
	}
	return fmt.Sprint(located, s.start, s.end, located)
}

// origin says from where in the file the translation comes, from an offset up to that of the next origin.
type origin struct {
	offset int
	span
}

// hang returns a prefix and a text whose later lines are indented by the width of the prefix.
func hang(prefix, text string) string {
	return opened + strings.Repeat(indent, len(prefix)) + prefix + text + outdent
}

func layOut(marked string) string {
	text, _ := layOutWithOrigins(marked)
	return text
}

func layOutWithOrigins(marked string) (text string, origins []origin) {
	var out strings.Builder
	widths, line := []int{0}, 0
	for k := 0; k < len(marked); k++ {
		switch top, b := len(widths)-1, marked[k]; b {
		case located[0]:
			numbers, _, _ := strings.Cut(marked[k+1:], located)
			first, second, _ := strings.Cut(numbers, " ")
			start, _ := strconv.Atoi(first)
			end, _ := strconv.Atoi(second)
			origins = append(origins, origin{out.Len(), span{start, end}})
			k += len(numbers) + 1
		case opened[0]:
			widths = append(widths, widths[top])
		case aligned[0]:
			widths = append(widths, utf8.RuneCountInString(out.String()[line:]))
		case indent[0]:
			widths[top]++
		case outdent[0]:
			widths = widths[:max(1, top)]
		case newline[0]:
			line = out.Len() + 1
			out.WriteString("\n" + strings.Repeat(" ", widths[top]))
		default:
			out.WriteByte(b)
		}
	}
	return out.String(), origins
}

type printer struct {
	fairness string // of a process that states none
	columns  bool   // of /\ and \/, which older translators leave out
	from     string // the current procedure
}

// record fills a layout of the translator, in which each line ends with "\n". The arguments are strings and
// expressions; a list hangs from the text before it in its line.
func (p *printer) record(layout string, args ...any) string {
	lines := strings.Split(layout, "\n")
	for k, line := range lines {
		parts := strings.Split(line, "%")
		line = parts[0]
		for _, after := range parts[1:] {
			switch arg := args[0].(type) {
			case list:
				line = hang(line, string(arg))
			case expr:
				line += p.expr(arg)
			case string:
				line += arg
			}
			line, args = line+after, args[1:]
		}
		lines[k] = line
	}
	return strings.Join(lines, newline)
}

// list is the text of a sequence with one element in each line.
type list string

func listOf[T any](items []T, text func(T) string) list {
	var all []string
	for _, item := range items {
		all = append(all, text(item))
	}
	return list(hang("<<", strings.Join(all, ", "+newline)+">>"))
}

func quoted(words []string) string {
	if len(words) == 0 {
		return "<<>>"
	}
	return `<<"` + strings.Join(words, `", "`) + `">>`
}

func relation(in bool) string {
	if in {
		return `"\\in"`
	}
	return `"="`
}

func (p *printer) expr(e expr) string {
	var out strings.Builder
	for i, r := range e {
		if i > 0 {
			out.WriteString("\n")
		}
		for _, t := range r.tokens {
			if out.Len() > 0 {
				out.WriteString(", ")
			}
			text := strings.ReplaceAll(t.text, `\`, `\\`)
			if t.text[0] == '"' {
				text = `\"", ` + t.text + `, "\"`
			} else if p.columns && (t.text == `/\` || t.text == `\/`) {
				text = fmt.Sprintf("(col%d) %s", t.col, text)
			}
			out.WriteString(`"` + text + `"`)
		}
	}
	return "<< " + out.String() + " >>"
}

func (a *algorithm) text(fairness string, columns bool) string {
	p := &printer{fairness: fairness, columns: columns}
	vars, procedures := listOf(a.vars, p.variable), listOf(a.procedures, p.procedure)
	if a.processes == nil {
		return layOut(p.record("[type     |-> \"uniprocess\", \n name  |-> \"%\", \n decls  |-> %,\n defs   |-> %,\n"+
			" prcds  |-> %,\n body  |-> %]", a.name, vars, a.defs, procedures, p.steps(a.body)))
	}
	return layOut(p.record("[type    |-> \"multiprocess\", \n name  |-> \"%\", \n decls |-> %,\n defs  |-> %,\n"+
		" prcds |-> %,\n procs |-> %]", a.name, vars, a.defs, procedures, listOf(a.processes, p.process)))
}

func (p *printer) variable(b binding) string {
	return p.record(`[var |-> "%", eqOrIn |-> %, val |-> %]`, b.name, relation(b.in), b.val)
}

func (p *printer) labels(u *unit) string {
	return p.record("minusLabels |-> %, plusLabels |->%, proceduresCalled |->%,",
		quoted(u.minus), quoted(u.plus), quoted(u.calls))
}

func (p *printer) procedure(u *unit) string {
	p.from = u.name
	return p.record("[name   |-> \"%\", \n%\n params |-> %,\n decls  |-> %,\n body   |-> %]",
		u.name, p.labels(u), listOf(u.params, p.variable), listOf(u.vars, p.variable), p.steps(u.body))
}

func (p *printer) process(u *unit) string {
	return p.record("[name   |-> \"%\",\n fairness |-> \"%\", %\n eqOrIn |-> %,\n id     |-> %,\n decls  |-> %,\n"+
		" body   |-> %]", u.name, cmp.Or(u.fairness, p.fairness), p.labels(u), relation(u.id.in), u.id.val,
		listOf(u.vars, p.variable), p.steps(u.body))
}

// steps prints statements in groups that begin with a label.
func (p *printer) steps(body []*stmt) list {
	var groups [][]*stmt
	for len(body) > 0 {
		n := nextLabel(body, 1)
		groups, body = append(groups, body[:n]), body[n:]
	}
	return listOf(groups, func(g []*stmt) string {
		return p.record("[label |-> \"%\",\n stmts |-> %]", g[0].label, p.block(g))
	})
}

func (p *printer) block(body []*stmt) list { return listOf(body, p.statement) }

func (p *printer) statement(s *stmt) string {
	var first, rest []list // of each block: the statements before its first label, and the others
	for k, b := range s.blocks {
		n := len(b)
		if s.split != nil {
			n = s.split[k]
		}
		first, rest = append(first, p.block(b[:n])), append(rest, p.steps(b[n:]))
	}
	switch args := listOf(s.exprs, p.expr); s.kind {
	case ":=":
		return p.record("[type |-> \"assignment\",\n ass  |-> %]", listOf(s.targets, func(b binding) string {
			return p.record("[lhs |-> [var |-> \"%\", sub |-> %],\n rhs |-> %]", b.name, b.sub, b.val)
		}))
	case "while":
		return p.record("[type    |-> \"while\", \n test    |-> %,\n labDo   |-> %,\n unlabDo |-> %]",
			s.exprs[0], rest[0], first[0])
	case "if":
		if s.split == nil {
			return p.record("[type    |-> \"if\", \n test    |-> %,\n then |-> %,\n else |-> %]",
				s.exprs[0], first[0], first[1])
		}
		return p.record("[type      |-> \"labelIf\",\n test      |-> %,\n unlabThen |-> %,\n labThen   |-> %,\n"+
			" unlabElse |-> %,\n labElse   |-> %]\n", s.exprs[0], first[0], rest[0], first[1], rest[1])
	case "either":
		var clauses []string
		for k := range first {
			clause := string(first[k])
			if s.split != nil {
				clause = p.record("[unlabOr |-> %,\n labOr   |-> %]\n", first[k], rest[k])
			}
			clauses = append(clauses, clause)
		}
		all := strings.Join(clauses, ", "+newline)
		if s.split == nil {
			return p.record("[type |-> \"either\", \n ors  |-> %]", list(hang("<< ", all+" >>")))
		}
		return p.record("[type    |-> \"labelEither\",\n clauses |-> %]\n", list(hang("<<", all+">>")))
	case "with":
		return p.record("[type   |-> \"with\", \n var    |-> \"%\",\n eqOrIn |-> %,\n exp    |-> %,\n do     |-> %]",
			s.name, relation(s.in), s.exprs[0], first[0])
	case "call":
		return p.record("[type     |-> \"call\",\n returnTo |-> \"\",\n to       |-> \"%\",\n args     |-> %]", s.name, args)
	case "callReturn":
		return p.record("[type     |-> \"callReturn\",\n from     |-> \"%\",\n to       |-> \"%\",\nargs     |-> %",
			p.from, s.name, args+"]"+newline)
	case "callGoto":
		return p.record("[type     |-> \"callGoto\",\n after    |-> \"%\",\n to       |-> \"%\",\nargs     |-> %",
			s.after, s.name, args+"]"+newline)
	case "return":
		return p.record(`[type |-> "return", from |-> "%"]`, p.from)
	case "goto":
		return p.record(`[type |-> "goto",  to |-> "%"]`, s.name)
	case "skip":
		return `[type |-> "skip"]`
	}
	return p.record("[type |-> \"%\", \n exp |-> %]", s.kind, s.exprs[0])
}
