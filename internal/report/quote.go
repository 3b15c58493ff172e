package report

// This file quotes the definitions of a TLA+ module that a counterexample is about.

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// maxQuotedLines limits the quotation of one definition.
const maxQuotedLines = 80

// quotation is the lines of a definition.
type quotation struct {
	file  string
	first int // the number of the first line
	lines []string
}

var lineBreak = regexp.MustCompile(`\r\n?|\n`)

func quotationOf(p tlafiles.Place) (q quotation) {
	if p.Name.File == nil {
		return q
	}
	q.file = filepath.Base(p.Name.File.Name)
	q.first, _ = p.Name.LineColumn()
	last := q.first
	if p.Body.File == p.Name.File && p.Body.Start > p.Name.Start { // the body of A == B!1 is elsewhere
		last, _ = source.Pos{File: p.Body.File, Start: p.Body.End}.LineColumn()
	}
	q.lines = lineBreak.Split(p.Name.File.Text, last+1)[q.first-1 : last]
	return q
}

func (q quotation) covers(file string, line int) bool {
	return file == q.file && q.first <= line && line < q.first+len(q.lines)
}

// code returns the lines with their numbers. It marks one of them, unless that is 0.
func (q quotation) code(marked int) doc.Block {
	var b strings.Builder
	for k, line := range q.lines[:min(len(q.lines), maxQuotedLines)] {
		mark := ' '
		if q.first+k == marked && len(q.lines) > 1 {
			mark = '>'
		}
		fmt.Fprintf(&b, "%4d%c %s\n", q.first+k, mark, strings.TrimRight(line, " \t"))
	}
	if more := len(q.lines) - maxQuotedLines; more > 0 {
		fmt.Fprintf(&b, "      (the definition continues to line %d)\n", q.first+len(q.lines)-1)
	}
	return doc.Code(b.String())
}

// enclosing returns the definition that has a line of a file. It has no lines if there is none.
func enclosing(files *tlafiles.Files, file string, line int) quotation {
	for _, name := range slices.Sorted(maps.Keys(files.Places)) {
		p := files.Places[name]
		if p.Name.File == nil || filepath.Base(p.Name.File.Name) != file {
			continue
		}
		if first, _ := p.Name.LineColumn(); first > line {
			continue
		}
		if q := quotationOf(p); q.covers(file, line) {
			return q
		}
	}
	return quotation{}
}

// falsePart matches the position in the message of a violation.
var falsePart = regexp.MustCompile(`([^\s:]+\.tla):(\d+):\d+: `)

// violatedDefinition quotes the property of a behaviour, and the definition that has its false part.
func (d *document) violatedDefinition(v *explorer.Behaviour) (blocks []doc.Block) {
	files := tlafiles.Of(d.subject.Entry)
	if files == nil {
		return nil
	}
	file, line := "", 0
	if m := falsePart.FindStringSubmatch(v.Message); m != nil {
		file = m[1]
		line, _ = strconv.Atoi(m[2]) // the pattern admits only digits
	}
	q := quotationOf(files.Places[v.Property])
	if q.covers(file, line) {
		return []doc.Block{sentence("%s is defined in %s:", v.Property, q.file), q.code(line)}
	}
	if q.lines != nil {
		blocks = append(blocks, sentence("%s is defined in %s:", v.Property, q.file), q.code(0))
	}
	if part := enclosing(files, file, line); part.lines != nil {
		blocks = append(blocks, sentence("The part that is false begins in line %d of %s:", line, file), part.code(line))
	}
	return blocks
}

// actionsTaken quotes the definitions of the steps of a behaviour, in the order of their first use.
func (d *document) actionsTaken(v *explorer.Behaviour) (blocks []doc.Block) {
	files, steps := tlafiles.Of(d.subject.Entry), v.Trace
	if v.Lasso != nil && v.Lasso.Back != nil {
		steps = append(slices.Clip(steps), *v.Lasso.Back)
	}
	if files == nil {
		return nil
	}
	seen := map[string]bool{}
	once := func(key ...any) bool {
		text := fmt.Sprintln(key...)
		first := !seen[text]
		seen[text] = true
		return first
	}
	quote := func(name string, q quotation) {
		if q.lines != nil && once(q.file, q.first) {
			blocks = append(blocks, sentence("%s, in %s:", name, q.file), q.code(0))
		}
	}
	for _, s := range steps {
		if o := s.Origin; o != nil && once(s.Action, o.File, o.Line) {
			quote(s.Action, quotationOf(files.Places[s.Action]))
			quote(o.Definition, enclosing(files, o.File, o.Line))
		}
	}
	return blocks
}
