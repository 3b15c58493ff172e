package syntax

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
)

// Parse parses the first module of a file, and ignores the text around it. Its errors are of type *source.Error.
func Parse(file *source.File) (*Module, error) { return parse(file, nil) }

func parse(file *source.File, origin Origin) (*Module, error) {
	m := header.FindStringIndex(file.Text)
	if m != nil {
		return parseAt(file, m[0], origin)
	}
	at := source.Pos{File: file}
	if strings.Contains(file.Text, "M\x00O\x00D\x00U\x00L\x00E") {
		return nil, source.Errorf(at, "the file is encoded in UTF-16; save it as UTF-8")
	}
	return nil, source.Errorf(at, "no module found; expected a line such as ---- MODULE Name ----")
}

// ParseAppended parses the module with the given name that follows offset from in a file of several modules. It
// returns nil if there is none.
func ParseAppended(file *source.File, from int, name string) (*Module, error) {
	named := regexp.MustCompile(header.String() + `\s*` + regexp.QuoteMeta(name) + `\s*----`)
	m := named.FindStringIndex(file.Text[from:])
	if m == nil {
		return nil, nil
	}
	return parseAt(file, from+m[0], nil)
}

type parser struct {
	file      *source.File
	origin    Origin // or nil
	tokens    []token
	next      int    // the index of the next token
	bullet    *token // of the innermost open item of a list, or nil
	depth     int
	instances []Ident
	strings   []string
}

func parseAt(file *source.File, from int, origin Origin) (m *Module, err error) {
	defer source.Catch(&err)
	l := lexer{text: file.Text}
	p := parser{file: file, origin: origin, tokens: l.scan(from)}
	m = p.module()
	m.Instances, m.Strings, m.End = p.instances, p.strings, p.tokens[p.next-1].end
	if l.algorithm > 0 {
		m.Algorithm = source.Pos{File: file, Start: l.algorithm, End: l.algorithm + 2}
	}
	seen := map[string]bool{}
	for _, t := range p.tokens {
		if word := p.pos(&t).Text(); word != "" && isWord(word[0]) && !seen[word] {
			seen[word] = true
			m.Words = append(m.Words, word)
		}
	}
	return m, nil
}

// ahead returns the token n places after the next one, wherever it stands.
func (p *parser) ahead(n int) *token { return &p.tokens[min(p.next+n, len(p.tokens)-1)] }

// peek returns the next token, which is of kind outside if it ends the current item of a list.
func (p *parser) peek() *token {
	t := p.ahead(0)
	if p.bullet != nil && t.column <= p.bullet.column && t.kind > outside {
		return &token{lexeme: lexeme{kind: outside}, start: t.start, end: t.end}
	}
	return t
}

func (p *parser) take() *token {
	t := p.ahead(0)
	p.next = min(p.next+1, len(p.tokens)-1)
	return t
}

func (p *parser) is(text string) bool { return p.peek().is(text) }

// accept skips the next token if it is one of the given keywords or symbols.
func (p *parser) accept(texts ...string) bool {
	for _, text := range texts {
		if p.is(text) {
			p.take()
			return true
		}
	}
	return false
}

func (p *parser) expect(text string) {
	if !p.accept(text) {
		p.unexpected(text)
	}
}

// match expects the token that continues or closes what open began.
func (p *parser) match(text string, open *token) {
	if !p.accept(text) {
		line, column := p.lineColumn(p.pos(open))
		p.unexpected(fmt.Sprintf("%s for the %s at %d:%d", text, p.pos(open).Text(), line, column))
	}
}

func (p *parser) pos(t *token) source.Pos {
	return source.Pos{File: p.file, Start: t.start, End: t.end}
}

// since returns the range from an offset to the end of the last token taken.
func (p *parser) since(start int) source.Pos {
	return source.Pos{File: p.file, Start: start, End: p.tokens[p.next-1].end}
}

func fail(at source.Pos, format string, args ...any) { panic(source.Errorf(at, format, args...)) }

// unexpected reports that the next token is not what the grammar expects.
func (p *parser) unexpected(expected string) {
	t := p.ahead(0)
	found := p.pos(t).Text()
	switch {
	case t.kind == invalid:
		fail(p.pos(t), "%s", t.text)
	case t.kind == end:
		found = "the end of the file"
	case t.is("===="):
		found = "the end of the module"
	case t.kind == quoted:
		found = "a string"
	case t.kind == keyword && isLetter(found[0]):
		found = "the keyword " + found
	case len(found) > 40:
		found = found[:40] + "..."
	}
	fail(p.pos(t), "expected %s, found %s%s", expected, found, p.hint(expected))
}

// hint explains the usual causes of an unexpected token.
func (p *parser) hint(expected string) string {
	t, last := p.ahead(0), p.tokens[max(p.next-1, 0)]
	switch {
	case t.kind == end || t.is("===="):
	case p.atDefinition() && t.column == 1:
		return ", which starts the next definition"
	case p.peek().kind == outside:
		line, column := p.lineColumn(p.pos(p.bullet))
		hint := fmt.Sprintf(", which is not to the right of the %s at %d:%d and so ends that item",
			p.pos(p.bullet).Text(), line, column)
		if strings.Contains(p.file.Text[p.bullet.start:t.start], "\t") {
			hint += " (tab stops are 8 columns apart)"
		}
		return hint
	case t.is("=") && last.is("!"), t.is("!") && p.ahead(1).is("="):
		return "; use # or /= for inequality"
	case t.is("=") && expected == "==":
		return "; use == to define a name"
	case t.is("=="):
		return "; use = to compare values, or complete the preceding definition"
	case t.is("<-"):
		return "; to compare with a negative number, write < -"
	case t.is("IN") && expected != "an expression":
		return `; use \in for membership`
	}
	return ""
}

// enter counts a level of nesting; the caller decrements depth when it leaves.
func (p *parser) enter() {
	if p.depth++; p.depth > MaxDepth {
		panic(TooDeep(p.pos(p.ahead(0))))
	}
}

// TooDeep returns the error for an expression that exceeds MaxDepth.
func TooDeep(at source.Pos) *source.Error {
	return source.Unsupported(at, fmt.Sprintf("nesting more than %d levels deep", MaxDepth))
}

func (p *parser) identOf(t *token) Ident { return Ident{t.text, p.pos(t)} }

func (p *parser) ident() Ident {
	if t := p.peek(); t.kind != identifier || t.text == "@" {
		p.unexpected("a name")
	}
	return p.identOf(p.take())
}

// commas parses one or more items that are separated by commas.
func commas[T any](p *parser, item func() T) []T {
	list := []T{item()}
	for p.accept(",") {
		list = append(list, item())
	}
	return list
}
