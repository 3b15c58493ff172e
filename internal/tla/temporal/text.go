package temporal

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// maxText is the length, in characters, to which the text of a formula is abbreviated.
const maxText = 100

// text returns the source of a term on one line, with values in place of the bound identifiers.
func (t term) text() string {
	if l, ok := t.e.(*ir.Literal); ok {
		if v, ok := l.Value.(value.Value); ok {
			return v.Brief()
		}
	}
	if a, ok := t.e.(*ir.Apply); ok && len(a.Args) == 0 && (a.At == a.Def.At || a.At.File == nil) {
		return a.Def.Prefix + a.Def.Name
	}
	return abbreviate(rewrite(t.e.Pos().Text(), t.names))
}

// operand is text, in parentheses if the term may have an infix operator.
func (t term) operand() string {
	text := t.text()
	if _, literal := t.e.(*ir.Literal); literal || !strings.Contains(text, " ") || simple.MatchString(text) {
		return text
	}
	return "(" + text + ")"
}

// located is text, followed by the definition of an instance that the term comes from.
func (t term) located() string { return t.locate(t.text()) }

func (t term) locate(text string) string {
	if t.in == "" {
		return text
	}
	return fmt.Sprintf("%s in %s", text, t.in)
}

var (
	simple = regexp.MustCompile(`^([\w!]*\([^()]*\)|\{[^{}]*\}|<<[^<>]*>>)$`)
	// A token is a string, a comment, a field name, an operator such as \in, or an identifier.
	token = regexp.MustCompile(`"(\\.|[^"\\])*"|\\\*.*|\(\*(?s:.*?)\*\)|\.\.|/\\|\.\w+|\w+\s*\|->|\\[a-zA-Z]+|\w+`)
)

// rewrite removes comments, line breaks and a leading bullet from source text, and replaces identifiers.
func rewrite(text string, names map[string]string) string {
	text = token.ReplaceAllStringFunc(text, func(word string) string {
		if strings.HasPrefix(word, `\*`) || strings.HasPrefix(word, "(*") {
			return " "
		}
		if replaced, ok := names[word]; ok {
			return replaced
		}
		return word
	})
	words := strings.Fields(text)
	if len(words) > 1 && (words[0] == `/\` || words[0] == `\/`) {
		words = words[1:]
	}
	return strings.Join(words, " ")
}

func abbreviate(text string) string {
	if runes := []rune(text); len(runes) > maxText {
		return string(runes[:maxText-3]) + "..."
	}
	return text
}

// summary is the text of a conjunction.
func summary(conjuncts []*ltl.Formula) string {
	if len(conjuncts) == 2 {
		return fmt.Sprintf(`(%s) /\ (%s)`, conjuncts[0].Text, conjuncts[1].Text)
	}
	return fmt.Sprintf("%s and %d more conjuncts", conjuncts[0].Text, len(conjuncts)-1)
}
