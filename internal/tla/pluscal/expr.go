package pluscal

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// token is a lexeme. That of a string includes its quotation marks.
type token struct {
	text      string
	line, col int
	pos       span
}

// span is a range of bytes in the file. The zero value belongs to text that the translator has made up.
type span struct{ start, end int }

func (t *token) position() string { return fmt.Sprintf("line %d, column %d", t.line, t.col+1) }

func (t *token) end() int { return t.col + utf8.RuneCountInString(t.text) }

const symbols = `-+-> (\X) <=> ::= |-> ... >>_ (+) (-) (.) (/) ⟩_ ]_ << >> <> ^+ ^* ^# => ~> /\ \/ ` +
	`|| && ++ -- ** // ^^ |- |= -| =| <: :> := /= =< <= >= -> <- == [] .. $$ ?? %% ## @@ !! -.`

var lexeme = func() *regexp.Regexp {
	quoted := strings.ReplaceAll(regexp.QuoteMeta(symbols), " ", "|")
	return regexp.MustCompile(`^(?:"(?:\\.|[^"\\\n])*"|[WS]F_|\w+|\\[bBoOhH]\d+|\\[A-Za-z]+|` + quoted + `|(?s:.))`)
}()

// scan returns the tokens from an offset to the end of the comment that contains it, or of the text.
func scan(text string, from int) (tokens []token) {
	line, col, depth := 1+strings.Count(text[:from], "\n"), 0, 0
	for at := strings.LastIndexByte(text[:from], '\n') + 1; at < len(text); {
		rest := text[at:]
		_, n := utf8.DecodeRuneInString(rest)
		switch {
		case at < from:
		case strings.HasPrefix(rest, "(*"):
			depth, n = depth+1, 2
		case strings.HasPrefix(rest, "*)"):
			if depth == 0 {
				return tokens
			}
			depth, n = depth-1, 2
		case depth > 0 || rest[0] <= ' ':
		case strings.HasPrefix(rest, `\*`):
			comment, _, _ := strings.Cut(rest, "\n")
			n = len(comment)
		default:
			n = len(lexeme.FindString(rest))
			tokens = append(tokens, token{rest[:n], line, col, span{at, at + n}})
		}
		for _, r := range rest[:n] {
			switch r {
			case '\n':
				line, col = line+1, 0
			case '\t':
				col += 8 - col%8
			default:
				col++
			}
		}
		at += n
	}
	return tokens
}

// expr is a TLA+ expression as lines of tokens. The checksum has the columns of /\ and \/.
type expr []*row

// row is a line of an expression. It moves with its anchor, the token of an earlier line that it is aligned with.
type row struct {
	tokens    []*token
	anchor    *token
	anchorCol int
}

// newExpr copies tokens into an expression that starts in column 0.
func newExpr(tokens []token) (e expr) {
	left := 0
	for k, t := range tokens {
		if k == 0 || t.line != tokens[k-1].line && t.col < left {
			left = t.col
		}
	}
	for _, t := range tokens {
		for len(e) <= t.line-tokens[0].line {
			e = append(e, new(row))
		}
		t.col -= left
		e[len(e)-1].tokens = append(e[len(e)-1].tokens, &t)
	}
	for i, r := range e {
		for j := i - 1; j >= 0 && r.anchor == nil && r.tokens != nil; j-- {
			for _, t := range e[j].tokens {
				if t.col <= r.tokens[0].col {
					r.anchor, r.anchorCol = t, t.col
				}
			}
		}
	}
	return e
}

// written returns the expression with the given source.
func written(text string) expr { return placed(scan(text, 0), span{}) }

// placed returns an expression whose tokens all have one position. It changes them.
func placed(tokens []token, pos span) expr {
	for k := range tokens {
		tokens[k].pos = pos
	}
	return newExpr(tokens)
}

func (e expr) flat() (tokens []token) {
	for line, r := range e {
		for _, t := range r.tokens {
			tokens = append(tokens, token{t.text, line, t.col, t.pos})
		}
	}
	return tokens
}

func shift(tokens []*token, by int) {
	for _, t := range tokens {
		t.col += by
	}
}

// substitute replaces identifiers, but not the names of fields. It changes e.
func (e expr) substitute(by map[string]expr) expr {
	all := e.flat()
	if len(all) == 1 && by[all[0].text] != nil {
		with := by[all[0].text].flat()
		if with[0].pos == (span{}) {
			return placed(with, all[0].pos)
		}
		return newExpr(with)
	}
	var own []*token
	for _, r := range e {
		own = append(own, r.tokens...)
	}
	for k := 0; k < len(own); k++ {
		switch text := all[k].text; {
		case text == ".":
			k++
		case (text == "[" || text == ",") && k+2 < len(all) && slices.Contains([]string{":", "|->", "↦"}, all[k+2].text):
			k += 2
		case by[text] != nil:
			e = e.replace(own[k], newExpr(by[text].flat()))
		}
	}
	return e
}

// replace puts an expression in place of a token, in parentheses unless it is one token, and keeps lines aligned.
func (e expr) replace(old *token, with expr) expr {
	i := slices.IndexFunc(e, func(r *row) bool { return slices.Contains(r.tokens, old) })
	r, end := e[i], old.end()
	k := slices.Index(r.tokens, old) + 1
	rest := slices.Clone(r.tokens[k:])
	r.tokens = r.tokens[:k]
	if len(with) == 1 && len(with[0].tokens) == 1 {
		old.text = with[0].tokens[0].text
	} else {
		old.text = "("
		shift(with[0].tokens, old.end())
		r.tokens = append(r.tokens, with[0].tokens...)
		e = slices.Insert(e, i+1, with[1:]...)
		r = e[i+len(with)-1]
		r.tokens = append(r.tokens, &token{text: ")", col: r.tokens[len(r.tokens)-1].end(), pos: old.pos})
	}
	shift(rest, r.tokens[len(r.tokens)-1].end()-end)
	r.tokens = append(r.tokens, rest...)
	for _, r := range e {
		if r.anchor != nil {
			shift(r.tokens, r.anchor.col-r.anchorCol)
			r.anchorCol = r.anchor.col
		}
	}
	return e
}

// followedBy returns e with another expression directly after its last token.
func (e expr) followedBy(next expr) expr {
	all := e.flat()
	if all == nil {
		return next
	}
	last := all[len(all)-1]
	for _, t := range next.flat() {
		if t.line == 0 {
			t.col += last.end()
		}
		t.line += last.line
		all = append(all, t)
	}
	return newExpr(all)
}
