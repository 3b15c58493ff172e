package question

// This file names the cause of an error, where it is a habit from another language or an effect of the shell.

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/govalue"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

var (
	quotedText    = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	capitalisedOp = regexp.MustCompile(`\b(?:AND|And|OR|Or|NOT|Not)\b`)
	numeral       = regexp.MustCompile(`\d+`)
)

// syntaxHint explains why a text cannot be read, given the token at which that failed. It returns "" if it cannot tell.
func syntaxHint(text, token string) string {
	text = quotedText.ReplaceAllString(strings.TrimSpace(text), `""`)
	switch operator := capitalisedOp.FindString(text); {
	case strings.ContainsAny(text, "‘’“”"):
		return `these are typographic quotes; type plain ones, ' or "`
	case strings.HasPrefix(text, "'"):
		return "the shell has kept the single quotes; in cmd.exe, use double quotes"
	case operator != "":
		lower := strings.ToLower(operator)
		return fmt.Sprintf(`%s is not an operator; write "%s" or %s`, operator, lower, inTLA[lower])
	case token == "," || token == ";":
		return `a comma or semicolon does not join conditions; write "and" or /\`
	}
	return ""
}

// lacksOperator reports whether the parser, which failed at an offset in the text, had read a whole expression by then.
func lacksOperator(text string, offset int) bool {
	if offset <= 0 || offset >= len(text) {
		return false
	}
	_, err := syntax.Parse(&source.File{Text: "---- MODULE Start ----\nStart == (\n" + text[:offset] + "\n)\n====\n"})
	return err == nil
}

// conditionHint says what to type in place of a text that is not one expression, such as words or logs.
func (v *vocabulary) conditionHint(text string) string {
	hint := "an operator; a condition is a formula about " + strings.Join(v.state.FieldNames(), ", ")
	for _, sample := range v.help.Samples {
		if k := slices.Index(sample.Args, "--reach"); k >= 0 && k+1 < len(sample.Args) {
			hint = fmt.Sprintf("an operator; a condition is a formula such as '%s'", sample.Args[k+1])
			break
		}
	}
	if n := v.help.Notation; n != nil {
		if _, err := n.Read(text, nil, false); err == nil {
			hint += "; this text suits --" + n.Flag
		}
	}
	return hint
}

// ownerHint suggests server[s1].role or role[s1] for s1.role, where of is the type of s1.
func (v *vocabulary) ownerHint(node string, of *govalue.Type, field string) string {
	for _, f := range v.state.Fields {
		switch {
		case f.Type.Key == nil || !overlap(f.Type.Key, of):
		case f.Name == field:
			return fmt.Sprintf("; did you mean %s[%s]?", f.Name, node)
		case f.Type.Elem.Field(field) != nil:
			return fmt.Sprintf("; did you mean %s[%s].%s?", f.Name, node, field)
		}
	}
	return "; a node is an index of a variable, and the variables are " + strings.Join(v.state.FieldNames(), ", ")
}

// labelHint says what to type in place of a step's sentence. A sentence depends on the state, so it does not select the
// same steps as any label, and mcheck cannot substitute one.
func (v *vocabulary) labelHint(sentence string, actions []string) string {
	labels := v.walked().labelOf
	if label, ok := labels[sentence]; ok {
		return fmt.Sprintf("type its label, such as '%s', where * may stand for any text", label)
	}
	form := func(text string) string { return numeral.ReplaceAllString(text, "0") }
	for _, other := range slices.Sorted(maps.Keys(labels)) {
		if form(other) == form(sentence) {
			return fmt.Sprintf("type its label, as in '%s' for %q", labels[other], other)
		}
	}
	return fmt.Sprintf("name its action, %s; the actions are %s", byMessage, strings.Join(actions, ", "))
}
