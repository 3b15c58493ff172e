package report

// This file chooses the source code that the report of a data type quotes: all that a reader needs to see what was
// checked, as far as there is room.

import (
	"fmt"
	"go/token"
	"io/fs"
	"os"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/model/datatype"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// listing is the source code of a data type.
type listing struct {
	all    []*piece
	quoted []*piece       // the most important first
	depth  map[*piece]int // the number of calls or fields between the description and a quoted piece

	missing []string // what was not found
	omitted []string // what there is no room for
}

// quoteDataType quotes the type, its description and its functions, in about so many rows of the page.
func quoteDataType(t *datatype.Model, sources fs.FS, rows int) (blocks []doc.Block) {
	l := &listing{depth: map[*piece]int{}}
	if sources != nil {
		names, _ := filesOf(sources) // what cannot be read is reported as missing
		l.all = piecesOfFiles(sources, "", slices.DeleteFunc(names, func(name string) bool { return !isGoSource(name) }))
	}
	l.gather(t)
	if text := l.fit(rows); text != "" {
		blocks = append(blocks, doc.Code(text))
	}
	if l.omitted != nil {
		blocks = append(blocks, sentence("Left out for lack of room: %s.", strings.Join(l.omitted, ", ")))
	}
	if l.missing != nil {
		blocks = append(blocks, sentence("Not found among the Sources of the model's entry: %s.",
			strings.Join(slices.Compact(l.missing), ", ")))
	}
	return blocks
}

// gather finds the pieces that the description refers to, directly or not.
func (l *listing) gather(t *datatype.Model) {
	var roots []*piece
	find := func(what string, code uintptr) {
		if code == 0 {
			return
		}
		found := l.functionAt(code, t.Code.Type)
		if roots = append(roots, found...); found == nil {
			l.missing = append(l.missing, what)
		}
	}
	find("the merge", t.Code.Merge)
	find("Read", t.Code.Read)
	find("Want", t.Code.Want)
	for _, op := range t.Code.Ops {
		find("the operations", op)
	}
	find("New", t.Code.New)
	own := l.named(typePiece, t.Code.Type)
	if own == nil && token.IsExported(t.Code.Type) { // a type such as int has no source
		l.missing = append(l.missing, "the type "+t.Code.Type)
	}
	l.add(0, slices.Concat(own, l.description(t), roots)...)
	l.follow(func(p *piece) (found []*piece) { // types come first, since they decide which methods are meant
		for _, name := range p.types {
			found = append(found, l.named(typePiece, name)...)
		}
		return found
	})
	l.follow(l.called)
}

// add quotes those of the pieces that are not part of a quoted one.
func (l *listing) add(depth int, pieces ...*piece) {
	for _, p := range pieces {
		if !slices.ContainsFunc(l.quoted, func(other *piece) bool { return other.contains(p) }) {
			l.quoted = append(slices.DeleteFunc(l.quoted, p.contains), p)
			l.depth[p] = depth
		}
	}
}

// follow adds all that the quoted pieces lead to.
func (l *listing) follow(next func(*piece) []*piece) {
	followed := map[*piece]bool{}
	for {
		k := slices.IndexFunc(l.quoted, func(p *piece) bool { return !followed[p] })
		if k < 0 {
			return
		}
		p := l.quoted[k]
		followed[p] = true
		l.add(l.depth[p]+1, next(p)...)
	}
}

func (l *listing) where(matches func(*piece) bool) (found []*piece) {
	for _, p := range l.all {
		if matches(p) {
			found = append(found, p)
		}
	}
	return found
}

func (l *listing) named(kind pieceKind, name string) []*piece {
	return l.where(func(p *piece) bool { return p.kind == kind && p.name == name })
}

// called returns the functions that a piece may call. Of several methods with one name, those of quoted types count.
func (l *listing) called(p *piece) (found []*piece) {
	isOfOtherType := func(f *piece) bool {
		declares := func(t *piece) bool { return t.kind == typePiece && t.name == f.receiver }
		return f.receiver != "" && !slices.ContainsFunc(l.quoted, declares)
	}
	for _, name := range p.calls {
		functions := l.named(functionPiece, name)
		if len(functions) > 1 {
			functions = slices.DeleteFunc(functions, isOfOtherType)
		}
		found = append(found, functions...)
	}
	return found
}

// description returns the literal that describes the type, or nil if it is not clear which one does.
func (l *listing) description(t *datatype.Model) []*piece {
	found := l.named(descriptionPiece, t.Code.Type)
	if name := strconv.Quote(t.Untyped().Name); len(found) > 1 {
		found = slices.DeleteFunc(found, func(p *piece) bool { return !strings.Contains(strings.Join(p.lines, ""), name) })
	}
	if len(found) != 1 {
		return nil
	}
	return found
}

// functionAt returns the source of a function. If the embedded sources lack it, as they do a library, it reads the
// function's package from where the program was built.
func (l *listing) functionAt(code uintptr, receiver string) []*piece {
	function := runtime.FuncForPC(code)
	file, line := function.FileLine(function.Entry())
	isFile := func(p *piece) bool { return p.file == file || strings.HasSuffix(file, "/"+p.file) }
	startsThere := func(p *piece) bool { return p.first == line && p.kind != typePiece && isFile(p) }
	if !slices.ContainsFunc(l.all, startsThere) && strings.HasSuffix(file, ".go") {
		l.readPackage(file)
	}
	found := l.where(startsThere)
	if found == nil { // the compiler has wrapped a method
		name := strings.TrimPrefix(path.Ext(function.Name()), ".")
		return slices.DeleteFunc(l.named(functionPiece, name), func(p *piece) bool { return p.receiver != receiver })
	}
	// A literal may use the parameters of the function that makes it, as in "add x": operation("x", true).
	const longestMaker = 25
	makers := l.where(func(p *piece) bool { return p.returns && p.contains(found[0]) && len(p.lines) <= longestMaker })
	return append(makers, found...)
}

// readPackage adds the pieces of a file on disk, and unless it is a test those of the files beside it.
func (l *listing) readPackage(file string) {
	dir, names := path.Dir(file), []string{path.Base(file)}
	if isGoSource(file) {
		names, _ = fs.Glob(os.DirFS(dir), "*.go") // the pattern is valid
		names = slices.DeleteFunc(names, func(name string) bool { return !isGoSource(name) })
	}
	known := l.all
	for _, p := range piecesOfFiles(os.DirFS(dir), dir, names) {
		if !slices.ContainsFunc(known, func(other *piece) bool { return slices.Equal(other.lines, p.lines) }) {
			l.all = append(l.all, p)
		}
	}
}

// fit returns the text of the quoted pieces. If they need more rows than there are, it first leaves out remote helpers,
// then shortens the longest pieces, and then leaves out the least important ones.
func (l *listing) fit(rows int) string {
	const shortest = 8 // lines of a shortened piece
	slices.SortStableFunc(l.quoted, func(a, b *piece) int { return l.depth[a] - l.depth[b] })
	for most := rows; len(l.quoted) > 0; {
		last := l.quoted[len(l.quoted)-1]
		switch text := l.text(most); {
		case rowsOnPage(text) <= rows:
			return text
		case l.depth[last] <= 1 && most > shortest:
			most--
		default:
			l.quoted = l.quoted[:len(l.quoted)-1]
			if last.kind == innerPiece {
				l.omitted = slices.Insert(l.omitted, 0, fmt.Sprintf("%s:%d", path.Base(last.file), last.first))
			} else {
				l.omitted = slices.Insert(l.omitted, 0, last.String())
			}
		}
	}
	return ""
}

// text returns the quoted pieces with at most so many lines each: the types, the description, and the functions.
func (l *listing) text(most int) string {
	var types, others []string
	for _, p := range l.quoted {
		lines := p.lines
		if len(lines) > most {
			lines = append(slices.Clone(lines[:most-1]), fmt.Sprintf("    // ... %d more lines", len(lines)-most+1))
		}
		text := strings.Join(lines, "\n")
		if p.kind == typePiece {
			types = append(types, "type "+strings.TrimPrefix(text, "type ")) // one in a group lacks the keyword
		} else {
			others = append(others, text)
		}
	}
	return strings.Join(append(types, others...), "\n\n")
}

// rowsOnPage returns the number of rows that code takes on the page.
func rowsOnPage(text string) (rows int) {
	const columns = 100
	for line := range strings.Lines(text) {
		rows += 1 + len(line)/columns
	}
	return rows
}
