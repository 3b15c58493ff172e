package effects

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
	"testing/fstest"
)

// processSource has a body with code above the switch, in two cases, and below it.
func processSource(above, first, second, below string) string {
	return `package p
import "github.com/mcheck/mcheck/spec"
type node struct{ X, Y int; Log []int }
func (n *node) start() bool { return n.bump() }
func (n *node) bump() bool { n.X++; return true }
func (n *node) ready() bool { return n.X > 0 }
type table struct{ all [2]node }
func (t *table) At(i int) *node { return &t.all[i] }
func (t *table) Get(i int) node { return t.all[i] }
func (t *table) Set(i int, n node) { t.all[i] = n }
type state struct{ X, Y int; Nodes [2]node; Log []int; Fn table }
type config struct{ n, tmp int }
var global int
func (c *config) run(s *state, i int, p spec.Flow) string {
	` + above + `
	switch p {
	case p.At("one"):
		` + first + `
	case p.At("two"):
		` + second + `
	}
	` + below + `
	return spec.Next
}`
}

func TestCarriedVariables(t *testing.T) {
	for _, c := range []struct{ want, above, first, second, below string }{
		{"tmp", "var tmp int", "tmp = 99", "s.X = tmp", ""},
		{"tmp", "var tmp int", "if s.X > 0 { tmp = 1 }", "if s.X > 1 { tmp = 2 }; s.X = tmp", ""},
		{"tmp", "var tmp int", "tmp = 1", "s.Log[tmp] = 0", ""},
		{"tmp", "var tmp int", "tmp = 1", "s.Log[tmp]++", ""},
		{"tries", "tries := 0", "tries++; if tries > 3 { return `Done` }", "", ""},
		{"tmp[0]", "var tmp [2]int", "tmp[0] = 1", "s.X = tmp[0]", ""},
		{"seen", "var seen spec.Set[int]", "seen.Add(1)", "s.X = seen.Len()", ""},
		{"x", "x := s.X", "x = 5", "s.X = x", ""},
		{"me.X", "me := s.Nodes[i]", "me.X = s.X", "s.X = me.X + 1", ""},
		{"me.X", "me := s.Fn.Get(i)", "me.X = s.X", "s.X = me.X + 1", ""},
		{"me", "me := &s.Nodes[i]", "me = &s.Nodes[0]", "me.X++", ""},
		{"global", "", "global = s.X", "s.X = global", ""},
		{"c.tmp", "", "c.tmp = s.X", "s.X = c.tmp", ""},
		{"i", "", "i = 1 - i", "s.Nodes[i].X++", ""},
		{"tmp", "var tmp int; keep := func() { tmp = s.X }", "keep()", "s.X = tmp", ""},
		{"tmp", "var tmp int", "load(&tmp)", "s.X = tmp", ""},
		{"tmp.X", "var tmp node", "load(&tmp.X)", "s.X = tmp.X", ""},
		{"tmp", "var tmp node", "if tmp.start() { s.X = 1 }", "if tmp.ready() { s.X = 2 }", ""},
		{"seen", "var seen spec.Set[int]", "if seen.Add(1) { s.X++ }", "s.X = seen.Len()", ""},
		{"box", "var box spec.FIFO[int]", "box.Send(1)", "s.X = box.Len()", ""},
		{"tmp", "var tmp [2]int", "copy(tmp[:], s.Log)", "s.X = tmp[0]", ""},
		{"tmp", "var tmp int", "for tmp = range 3 {}", "s.X = tmp", ""},
		{"all[i].X", "all := s.Nodes", "all[i].X = 1", "s.X = all[i].X", ""},
		{"l.X", "me := s.Fn.At(i); l := *me", "l.X = s.X", "s.X = l.X", ""},
		{"x", "x := s.X", "x++; s.Y = x", "s.Log[0] = x", ""},
		{"m", "var m node", `case spec.On(p, "await", net, &m):`, "s.X = m.X", ""},
		{"tmp", "var tmp int; if c.n > 0 { switch p { case p.At(`other`): } }", "tmp = 1", "s.X = tmp", ""},
		{"v", "v := s.X", "if v > 1 { return spec.Wait }", "s.X = v + 1", ""},
		{"mine", "mine := s.X == i", "", "if mine { s.X = 0 }", ""},
		{"first", "first := s.Nodes[0]", "", "s.X = first.X", ""},
		{"p.Choice", "", `case p.Any("two", 2): s.Y = p.Choice`, "s.X = p.Choice", ""},

		{"", "var m node", `case spec.On(p, "await", net, &m): s.X = m.X`, "s.X = 0", ""},
		{"", "me := s.Nodes[i]", "if me.ready() { s.X++ }", "if me.ready() { s.X-- }", ""},
		{"", "me := &s.Nodes[i]", "me.start()", "s.X = me.X", ""},
		{"", "me := s.Nodes[i]; defer func() { s.Nodes[i] = me }()", "me.start()", "s.X = me.X", ""},
		{"", "var tmp int", "if s.X > 0 { tmp = 1 } else { tmp = 2 }; s.X = tmp", "", ""},
		{"", "var tmp int", "switch s.X { case 0: tmp = 1; s.X = tmp }", "", ""},
		{"", "", "s.X = 1", "s.Nodes[i].X = s.X", ""},
		{"", "me := &s.Nodes[i]", "me.X = s.X", "s.X = me.X", ""},
		{"", "me := s.Fn.At(i)", "*me = node{X: 1}; me.Y++", "s.X = me.X + me.Y", ""},
		{"", "log := s.Log", "log[0] = 1", "s.X = log[0]", ""},
		{"", "me := s.Fn.Get(i)", "me.X++", "me.Y = me.X", "s.Fn.Set(i, me)"},
		{"", "x := s.X", "x++; s.X = x", "", ""},
		{"", "isDown, n := s.X > 0, len(s.Nodes); if isDown { return spec.Wait }", "s.X = n", "s.Y = n", ""},
		{"", "ref := s.Fn.At(i); me := *ref", "s.X = me.X", "s.Y = me.Y", ""},
		{"", "var err error", "if err = try(s); err != nil { s.X = 1 }", "if err = try(s); err == nil { s.X = 2 }", ""},
		{"", "var tmp int", "tmp = 1; s.X = tmp", "tmp = 2; s.X = tmp", ""},
		{"", "var tmp int", "if s.X > 0 { tmp = 1; s.X = tmp }", "", ""},
		{"", "next := spec.Next", "next = `two`", "if s.X > 0 { next = `one` }", "return next"},
		{"", "", "tmp := 1; tmp++; s.X = tmp", "tmp := 2; s.X = tmp", ""},
		{"", "", "global++", "c.tmp = c.n", ""},
		{"", "", "touch(&s.Nodes[i], &c.n)", "s.X = s.Nodes[i].X + c.n", ""},
	} {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, "p.go", processSource(c.above, c.first, c.second, c.below), 0)
		if err != nil {
			t.Fatal(err)
		}
		files, info := []*ast.File{file}, &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{},
			Defs:  map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		}
		_, _ = (&types.Config{Error: func(error) {}}).Check("p", fset, files, info)
		found, _ := carriedVariables(fset, files, info, []string{"one", "two"})
		isNamed := len(found) == 1 && strings.Contains(found[0].Text, "s "+c.want+",")
		if c.want == "" && found != nil || c.want != "" && !isNamed {
			t.Errorf("%+v: got %v", c, found)
		}
		if other, _ := carriedVariables(fset, files, info, []string{"one"}); other != nil {
			t.Errorf("%+v: a model without the label two gets %v", c, other)
		}
	}
}

// Without the go command, the embedded sources decide.
func TestCarriedVariablesInEmbeddedSources(t *testing.T) {
	unseen := unreadProcesses(Report{Unseen: []string{"no go command"}}, []string{"one", "two"})
	if len(unseen.WithImports(nil).Doubts) != 1 {
		t.Error("a process without sources is not in doubt")
	}
	if other := (fstest.MapFS{"p.go": {Data: []byte("package p")}}); len(unseen.WithImports(other).Doubts) != 1 {
		t.Error("sources without the process lift the doubt")
	}
	for second, want := range map[string]int{"s.X = tmp": 1, "s.X = 1": 0} {
		sources := fstest.MapFS{"p.go": {Data: []byte(processSource("var tmp int", "tmp = 1", second, ""))}}
		if got := unseen.WithImports(sources).Doubts; len(got) != want {
			t.Errorf("%s: got %v", second, got)
		}
	}
}
