package config

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// definitionMark starts a comment that holds a definition, for an expression that was given as a flag.
const definitionMark = `\*! `

var (
	embedded   = regexp.MustCompile(`(?ms)^-{4,}[ \t]*CONFIG\b[^\n]*\n(.*?)(?:^={4,}|\z)`)
	identifier = regexp.MustCompile(`^[\w!]+$`)
	bullet     = regexp.MustCompile(`(^|[:(]|=>|==|\b(IN|THEN|ELSE))\s*(/\\|\\/|∧|∨)`)
	amended    = regexp.MustCompile(`(?ms)^` + regexp.QuoteMeta(definitionMark) + `_\w+ ==.*`)
	lineBreak  = regexp.MustCompile(`\r\n?|\n`)
)

// blank replaces a part of a text with spaces, and keeps its lines.
func blank(text string, start, end int) string {
	b := []byte(text)
	for k := start; k < end; k++ {
		if b[k] != '\n' {
			b[k] = ' '
		}
	}
	return string(b)
}

// Embedded returns the section "---- CONFIG Name ----" of a module's file, in the lines in which it is written.
func Embedded(text string) (config string, found bool) {
	at := embedded.FindStringSubmatchIndex(text)
	if at == nil {
		return "", false
	}
	return strings.Repeat("\n", strings.Count(text[:at[2]], "\n")) + text[at[2]:at[3]], true
}

// Definitions returns the definitions that Amend has put into a configuration.
func Definitions(text string) (all string) {
	for line := range strings.Lines(amended.FindString(text)) { // earlier comments are the user's
		if definition, ok := strings.CutPrefix(line, definitionMark); ok {
			all += strings.TrimRight(definition, " \r\n") + "\n"
		}
	}
	return all
}

// FlagExpression returns the expression, on one line, that a flag has given to a constant.
func (c *Config) FlagExpression(b Binding) (expression string, ok bool) {
	_, expression, ok = strings.Cut("\n"+Definitions(c.File.Text), "\n"+b.By.Text+" ==")
	expression, _, _ = strings.Cut(expression, "\n_")
	return strings.TrimSpace(strings.ReplaceAll(expression, "\n", " ")), ok && b.By.Text != ""
}

// defining returns the comment that defines a name. It keeps the lines and columns of the expression, which give
// meaning to bulleted lists and comments.
func defining(name, expression string) (string, error) {
	lines := lineBreak.Split(strings.TrimRight(expression, " \t\r\n"), -1)
	if len(lines) == 1 {
		return definitionMark + name + " == " + strings.TrimSpace(expression) + "\n", nil
	}
	// In a script, the first line follows the flag, so its bullets are not in the columns in which they appear to be.
	atMargin := func(line string) bool { return line != "" && line[0] != ' ' && line[0] != '\t' }
	if bullet.MatchString(lines[0]) && !slices.ContainsFunc(lines[1:], atMargin) {
		return "", fmt.Errorf("the columns of the list that begins with %q are ambiguous; "+
			"start the expression with a line break", strings.TrimSpace(lines[0]))
	}
	return definitionMark + name + " ==\n" + definitionMark + strings.Join(lines, "\n"+definitionMark) + "\n", nil
}

// assignments returns the values that flags give to constants, and the constants in the order of the flags.
// The last value of each counts.
func assignments(spec *ir.Spec, flags []string) (names []string, values map[string]string, err error) {
	values = map[string]string{}
	for _, given := range flags {
		constant, value, ok := strings.Cut(given, "=")
		if constant = strings.TrimSpace(constant); !ok || !identifier.MatchString(constant) || value == "" {
			return nil, nil, fmt.Errorf("invalid constant %q: expected NAME=VALUE, such as N=3 or 'Nodes={a, b}'", given)
		}
		if spec.Names[constant] == nil {
			return nil, nil, fmt.Errorf("invalid constant %q: the module has no constant %s", given, constant)
		}
		if values[constant] == "" {
			names = append(names, constant)
		}
		values[constant] = value
	}
	return names, values, nil
}

// hasValue reports whether a word in a flag stands for a value of the module, and so is not a model value.
func (c *Config) hasValue(spec *ir.Spec, flags map[string]string, word Name) bool {
	d := spec.Names[word.Text]
	if d == nil {
		return word.Text == "BOOLEAN" || word.Text == "STRING"
	}
	if value, ok := flags[word.Text]; ok {
		return strings.TrimSpace(value) != word.Text
	}
	itself := func(b Binding) bool { return b.Name.Text == word.Text && b.Text == word.Text }
	return !slices.ContainsFunc(c.Constants, itself) && len(d.Params) == 0 && !isUnboundedChoice(d.Body) &&
		new(ir.Analysis).Def(d).Level == ir.ConstantLevel
}

// replaces reports whether a flag puts one operator in place of another, and neither is a constant value.
func replaces(spec *ir.Spec, name, by string) bool {
	varies := func(d *ir.Def) bool {
		return d != nil && (len(d.Params) > 0 || new(ir.Analysis).Def(d).Level != ir.ConstantLevel)
	}
	return name != by && varies(spec.Names[name]) && varies(spec.Names[by])
}

// isLiteral reports whether a value can be written in a configuration, and means the same there as in the module.
func (c *Config) isLiteral(spec *ir.Spec, flags map[string]string, value string) bool {
	one, err := Parse(&source.File{Text: "CONSTANT c = " + value})
	if err != nil || len(one.Constants) != 1 || len(one.statements) != 1 {
		return false
	}
	words, err := tokens(&source.File{Text: value})
	return err == nil && !slices.ContainsFunc(words, func(word Name) bool { return c.hasValue(spec, flags, word) })
}

// readsVariable reports whether a flag replaces a state function with a value that names a variable.
func readsVariable(spec *ir.Spec, name, value string) bool {
	isVariable := func(word Name) bool {
		return slices.ContainsFunc(spec.Variables, func(v *ir.Var) bool { return v.Name == word.Text })
	}
	words, err := tokens(&source.File{Text: value})
	return err == nil && slices.ContainsFunc(words, isVariable) &&
		new(ir.Analysis).Def(spec.Names[name]).Level != ir.ConstantLevel
}

// Without returns the configuration without the statements that begin with some keywords.
func (c *Config) Without(keywords ...string) *source.File {
	text := c.File.Text
	for _, keyword := range keywords {
		at := c.statements[keyword]
		text = blank(text, at.Start, at.End)
	}
	return &source.File{Name: c.File.Name, Text: text}
}

// splitBy returns the specification of which flags replace only the initial predicate or only the next-state action.
// Its other parts need not be Init or Next, and may include fairness, so the usual names cannot stand for them.
func (c *Config) splitBy(q tlafiles.Questions, spec *ir.Spec) string {
	if q.Spec != "" || (q.Init == "") == (q.Next == "") {
		return ""
	}
	if c.Specification.Text+c.Init.Text+c.Next.Text == "" && spec.Names["Spec"] != nil {
		return "Spec"
	}
	return c.Specification.Text
}

// Amend returns a configuration with the statements that flags ask for. They replace those that contradict them.
// If none selects the behaviours, the usual names do so, provided that the module has them.
func Amend(file *source.File, q tlafiles.Questions, spec *ir.Spec) (*source.File, error) {
	c, err := Parse(file)
	if err != nil {
		return nil, err
	}
	constants, values, err := assignments(spec, q.Constants)
	if err != nil {
		return nil, err
	}
	for _, formulas := range []*[]string{&q.Invariants, &q.Properties, &q.Constraints, &q.Reach} {
		*formulas = translated(spec, *formulas)
	}
	text := file.Text
	var more strings.Builder
	var invalid error
	defined := func(name string) bool { return spec.Names[name] != nil }
	define := func(stem string, n int, expression string) string {
		name := fmt.Sprint(stem, n+1)
		comment, err := defining(name, expression)
		invalid = cmp.Or(invalid, err)
		more.WriteString(comment)
		return name
	}
	list := func(keyword, stem string, expressions []string) {
		for k, e := range expressions {
			name := strings.TrimSpace(e)
			variable := slices.ContainsFunc(spec.Variables, func(v *ir.Var) bool { return v.Name == name })
			if !identifier.MatchString(name) || variable || name == "TRUE" || name == "FALSE" {
				name = define(stem, k, e)
			}
			fmt.Fprintf(&more, "%s %s\n", keyword, name)
		}
	}
	drop := func(keywords ...string) {
		for _, keyword := range keywords {
			at := c.statements[keyword]
			text = blank(text, at.Start, at.End)
		}
	}
	for k, constant := range constants {
		sign, value := "=", strings.TrimSpace(values[constant])
		if replaces(spec, constant, value) {
			sign = "<-"
		} else if !c.isLiteral(spec, values, values[constant]) || readsVariable(spec, constant, value) {
			sign, value = "<-", define("_Constant", k, values[constant])
		}
		fmt.Fprintf(&more, "CONSTANT %s %s %s\n", constant, sign, value)
		for _, b := range c.Constants {
			if b.Name.Text != constant {
				continue
			}
			text = blank(text, b.At.Start, b.At.End)
			if b.Module.Text != "" { // or else the name would keep its old value in that module
				fmt.Fprintf(&more, "CONSTANT %s %s [%s] %s\n", constant, sign, b.Module.Text, value)
			}
		}
	}
	if q.Spec != "" && q.Init+q.Next != "" {
		return nil, errors.New("cannot combine --spec with --initial or --next; " +
			"give the whole formula, such as --spec " + safe.ShellWord(`Init /\ [][Next]_vars`))
	}
	if whole := c.splitBy(q, spec); whole != "" {
		return nil, fmt.Errorf("cannot replace only one part of the specification %s; give both --initial and --next, "+
			"or, to have fairness, a formula such as --spec %s", whole,
			safe.ShellWord(`Init /\ [][Next]_vars /\ WF_vars(Next)`))
	}
	unselected := c.Specification.Text+c.Init.Text+c.Next.Text+q.Spec+q.Init+q.Next == ""
	switch {
	case q.Spec != "" || unselected && defined("Spec"):
		drop("SPECIFICATION", "INIT", "NEXT")
		list("SPECIFICATION", "_Spec", []string{cmp.Or(q.Spec, "Spec")})
	case q.Init+q.Next != "" || unselected && defined("Init") && defined("Next"):
		drop("SPECIFICATION", "INIT", "NEXT")
		list("INIT", "_Init", []string{cmp.Or(q.Init, c.Init.Text, "Init")})
		list("NEXT", "_Next", []string{cmp.Or(q.Next, c.Next.Text, "Next")})
	}
	list("INVARIANT", tlafiles.InvariantStem, q.Invariants)
	list("PROPERTY", "_Property", q.Properties)
	list("CONSTRAINT", tlafiles.ConstraintStem, q.Constraints)
	if !c.hasGoal(file.Text, q.Reach) {
		list("_POSSIBLE", tlafiles.GoalStem, q.Reach)
	}
	if invalid != nil {
		return nil, invalid
	}
	if q.NoDeadlock || len(q.Reach) > 0 && file.Text == "" {
		drop("CHECK_DEADLOCK")
		more.WriteString("CHECK_DEADLOCK FALSE\n")
	}
	return &source.File{Name: file.Name, Text: text + "\n" + more.String()}, nil
}

// hasGoal reports whether the same --reach has already amended a configuration, as it has that of a report.
func (c *Config) hasGoal(text string, reach []string) bool {
	if len(reach) != 1 || len(c.Possible) == 0 {
		return false
	}
	name := c.Possible[len(c.Possible)-1].Text
	comment, err := defining(name, reach[0])
	return err == nil && name == tlafiles.GoalStem+"1" && strings.Contains(text, comment)
}
