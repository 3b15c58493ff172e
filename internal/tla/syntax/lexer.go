package syntax

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/base/source"
)

type tokenKind uint8

const (
	end     tokenKind = iota // the end of the text
	invalid                  // text is the message
	outside                  // a token that is not indented enough to belong to the current item of a list
	identifier
	number
	quoted
	keyword // or punctuation; any line of dashes is "----", and any line of equals signs "===="
	symbol  // an operator
	step    // the name of a proof step
)

type token struct {
	lexeme
	start, end int
	column     int
	doc        int // where the comments directly above the token start, or 0
}

type lexer struct {
	text      string
	at        int
	column    int // the width of the line before at
	algorithm int // the offset of a PlusCal algorithm, or 0
}

var (
	header      = regexp.MustCompile(`----[ \t]*MODULE\b`)
	algorithm   = regexp.MustCompile(`--(fair\s+)?algorithm\s+\w`)
	stepName    = regexp.MustCompile(`^<(\d+|[*+])>(\w*|[*-]\.)\.*`)
	basedNumber = regexp.MustCompile(`^\\([bB][01]+|[oO][0-7]+|[hH][0-9a-fA-F]+)`)
)

// scan returns the tokens of the module whose header starts at an offset. The last token is of kind end or invalid.
func (l *lexer) scan(from int) []token {
	l.at = strings.LastIndexAny(l.text[:from], "\r\n") + 1
	l.advance(from - l.at)
	var tokens []token
	for depth := 0; ; {
		t := l.next()
		tokens = append(tokens, t)
		switch {
		case t.kind == end || t.kind == invalid:
			return tokens
		case t.is("MODULE") && tokens[len(tokens)-2].is("----"):
			depth++
		case t.is("===="):
			if depth--; depth <= 0 {
				return append(tokens, token{start: t.end, end: t.end})
			}
		}
	}
}

func (t *token) is(text string) bool {
	return (t.kind == keyword || t.kind == symbol) && t.text == text
}

// advance skips n bytes. As in SANY, tab stops are eight columns apart.
func (l *lexer) advance(n int) {
	for _, r := range l.text[l.at : l.at+n] {
		switch r {
		case '\n', '\r':
			l.column = 0
		case '\t':
			l.column += 8 - l.column%8
		default:
			l.column++
		}
	}
	l.at += n
}

func (l *lexer) next() token {
	doc, breaks := 0, 0
	trailing := true // still on the line of the previous token
	for {
		rest := l.text[l.at:]
		r, n := utf8.DecodeRuneInString(rest)
		switch {
		case r == '\n':
			trailing = false
			if breaks++; breaks > 1 {
				doc = 0
			}
		case unicode.IsSpace(r):
		case strings.HasPrefix(rest, `\*`), strings.HasPrefix(rest, "(*"):
			if n = commentLength(rest); n < 0 {
				return token{lexeme: fault("this comment is not closed; expected *)"), start: l.at, end: l.at + 2}
			}
			if l.algorithm == 0 && r == '(' && strings.Contains(rest[:n], "algorithm") {
				if m := algorithm.FindStringIndex(rest[:n]); m != nil {
					l.algorithm = l.at + m[0]
				}
			}
			if breaks = 0; doc == 0 && !trailing {
				doc = l.at
			}
		default:
			x, n := lex(rest)
			t := token{lexeme: x, start: l.at, end: l.at + n, column: l.column + 1, doc: doc}
			l.advance(n)
			return t
		}
		l.advance(n)
	}
}

// commentLength returns the length of the comment with which s starts, or -1 if it is not closed.
func commentLength(s string) int {
	if s[0] == '\\' {
		if n := strings.IndexAny(s, "\r\n"); n >= 0 {
			return n
		}
		return len(s)
	}
	for i, depth := 0, 0; i+1 < len(s); i++ {
		switch s[i : i+2] {
		case "(*":
			depth++
			i++
		case "*)":
			if depth--; depth == 0 {
				return i + 2
			}
			i++
		}
	}
	return -1
}

func fault(format string, args ...any) lexeme {
	return lexeme{kind: invalid, text: fmt.Sprintf(format, args...)}
}

func isDigit(c byte) bool  { return '0' <= c && c <= '9' }
func isLetter(c byte) bool { return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' }
func isWord(c byte) bool   { return isLetter(c) || isDigit(c) || c == '_' }

func span(s string, in func(byte) bool) int {
	n := 0
	for n < len(s) && in(s[n]) {
		n++
	}
	return n
}

// lex returns the token with which s starts, and its length.
func lex(s string) (lexeme, int) {
	switch {
	case s == "":
		return lexeme{}, 0
	case isWord(s[0]):
		return lexWord(s)
	case s[0] == '"':
		return lexString(s)
	case strings.HasPrefix(s, "----"), strings.HasPrefix(s, "===="):
		return lexeme{kind: keyword, text: s[:4]}, span(s, func(c byte) bool { return c == s[0] })
	case s[0] == '<':
		// In <<x<1>>, the last brackets close a tuple.
		if m := stepName.FindString(s); m != "" && !strings.HasPrefix(s[len(m)-1:], ">>") {
			return lexeme{kind: step, text: m}, len(m)
		}
	case s[0] == '\\':
		if m := basedNumber.FindString(s); m != "" {
			return lexeme{kind: number, text: m}, len(m)
		}
	}
	for n := min(len(s), longestSymbol); n > 0; n-- {
		if x, ok := lexemes[s[:n]]; ok {
			return x, n
		}
	}
	r, n := utf8.DecodeRuneInString(s)
	switch {
	case r == utf8.RuneError && n == 1:
		return fault("unexpected byte 0x%02X; save the file as UTF-8", s[0]), n
	case r == '“' || r == '”':
		return fault(`unexpected character %q; use " around a string`, r), n
	case unicode.IsLetter(r):
		return fault("unexpected character %q; a name consists of ASCII letters, digits and _", r), n
	}
	return fault("unexpected character %q", r), n
}

func lexWord(s string) (lexeme, int) {
	if strings.HasPrefix(s, "WF_") || strings.HasPrefix(s, "SF_") {
		return lexemes[s[:3]], 3
	}
	n := span(s, isWord)
	if x, ok := lexemes[s[:n]]; ok {
		return x, n
	}
	if span(s[:n], func(c byte) bool { return !isLetter(c) }) < n {
		return lexeme{kind: identifier, text: s[:n]}, n
	}
	if s[0] == '_' {
		return lexemes["_"], 1
	}
	n = span(s, isDigit)
	if n+1 < len(s) && s[n] == '.' && isDigit(s[n+1]) {
		n += 1 + span(s[n+1:], isDigit)
	}
	return lexeme{kind: number, text: s[:n]}, n
}

func lexString(s string) (lexeme, int) {
	var b strings.Builder
	for i := 1; i < len(s) && s[i] != '\n' && s[i] != '\r'; i++ {
		c := s[i]
		if c == '"' {
			return lexeme{kind: quoted, text: b.String()}, i + 1
		}
		if c == '\\' && i+1 < len(s) {
			i++
			k := strings.IndexByte(`"\ntrf`, s[i])
			if k < 0 {
				return fault(`unknown escape in a string; use \\ for a backslash, or one of \" \n \t \r \f`), i
			}
			c = "\"\\\n\t\r\f"[k]
		}
		b.WriteByte(c)
	}
	return fault(`this string is not closed; expected " on the same line`), 1
}

// docText returns the prose of the comments that precede t.
func docText(file *source.File, t *token) string {
	if t.doc == 0 {
		return ""
	}
	var lines []string
	for line := range strings.Lines(file.Text[t.doc:t.start]) {
		line = strings.TrimSpace(line)
		for _, opening := range []string{`\*`, "(*"} {
			line = strings.TrimPrefix(line, opening)
		}
		lines = append(lines, strings.Trim(strings.TrimSuffix(line, "*)"), "* \t"))
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}
