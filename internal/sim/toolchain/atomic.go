package toolchain

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// variant begins the name of a function of sync/atomic that has a point. The build cache knows nothing of
// withAtomicPoints, so change this name whenever that function's results change.
const variant = "Switch"

// showCaller adds the caller of a function of sync/atomic to the race detector's tracebacks, which otherwise lack it.
const showCaller = "if simRacing { simEnterFrame(sys.GetCallerPC()); defer simLeaveFrame() }"

// callerFiles has what showCaller needs, with and without the race detector.
var callerFiles = patch{files: map[string]string{
	"sync/atomic/mcheck_race.go": "//go:build race\n\n" +
		linked("atomic", "simEnterFrame(pc uintptr)", "simLeaveFrame()") + "\nconst simRacing = true\n",
	"sync/atomic/mcheck_norace.go": "//go:build !race\n\npackage atomic\n\nconst simRacing = false\n\n" +
		"func simEnterFrame(uintptr) {}\n\nfunc simLeaveFrame() {}\n",
	"runtime/mcheck_frames.go": `//go:build race

package runtime

import _ "unsafe"

//go:linkname simEnterFrame
func simEnterFrame(pc uintptr) { racefuncenter(pc) }

//go:linkname simLeaveFrame
func simLeaveFrame() { racefuncexit() }
`,
}}

// atomicFunctions returns a file with a variant of each function of sync/atomic that has a point. The functions
// themselves cannot be edited, because the compiler replaces their calls by instructions.
func atomicFunctions() string {
	text := "package atomic\n\nimport (\n\"internal/runtime/sys\"\n\"unsafe\"\n)\n\n" +
		"//go:linkname simPoint runtime.simPoint\nfunc " + pointSignature + "\n"
	for _, name := range []string{"Int32", "Int64", "Uint32", "Uint64", "Uintptr", "Pointer"} {
		shapes := [][3]string{
			{"Load", "(p *T) T", "return F(p)"}, {"Store", "(p *T, v T)", "F(p, v)"},
			{"Swap", "(p *T, v T) T", "return F(p, v)"}, {"CompareAndSwap", "(p *T, v, w T) bool", "return F(p, v, w)"},
		}
		typ := "unsafe.Pointer"
		if name != "Pointer" {
			typ = strings.ToLower(name)
			for _, op := range []string{"Add", "And", "Or"} {
				shapes = append(shapes, [3]string{op, "(p *T, v T) T", "return F(p, v)"})
			}
		}
		for _, s := range shapes {
			fill := strings.NewReplacer("T", typ, "F", s[0]+name).Replace
			points := before(atAtomic) + "; " + showCaller
			if s[0] == "Store" || s[0] == "CompareAndSwap" {
				points += "; " + after(atSignal)
			}
			text += fmt.Sprintf("\nfunc %s%s { %s; %s }\n", variant+s[0]+name, fill(s[1]), points, fill(s[2]))
		}
	}
	return text
}

var atomicFunction = regexp.MustCompile(
	`^(?:Load|Store|Swap|CompareAndSwap|Add|And|Or)(?:(?:Int|Uint)(?:32|64)|Uintptr|Pointer)$`)

// withAtomicPoints returns the source of a Go file that uses the variants, or nil if it has no use for them.
func withAtomicPoints(source []byte) []byte {
	const pkg = "sync/atomic"
	if !bytes.Contains(source, []byte(pkg)) {
		return nil
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil { // the compiler will report it
		return nil
	}
	imported := map[string]bool{}
	for _, spec := range file.Imports {
		if importPath, _ := strconv.Unquote(spec.Path.Value); importPath == pkg && spec.Name != nil {
			imported[spec.Name.Name] = true
		} else if importPath == pkg {
			imported[path.Base(pkg)] = true
		}
	}
	var changed []byte
	done := 0
	ast.PreorderStack(file, nil, func(n ast.Node, stack []ast.Node) bool {
		id, ok := n.(*ast.Ident)
		if ok && atomicFunction.MatchString(id.Name) && imported[qualifier(id, stack[len(stack)-1])] {
			at := int(id.Pos() - file.FileStart)
			changed = append(changed, string(source[done:at])+variant...)
			done = at
		}
		return true
	})
	if changed == nil {
		return nil
	}
	return append(changed, source[done:]...)
}

// qualifier returns the name of the import to which an identifier may belong: "." if it stands alone, and "" if it
// names a field or a method.
func qualifier(id *ast.Ident, parent ast.Node) string {
	switch p := parent.(type) {
	case *ast.SelectorExpr:
		if x, ok := p.X.(*ast.Ident); ok && p.Sel == id {
			return x.Name
		}
		return ""
	case *ast.KeyValueExpr:
		if p.Key == id {
			return ""
		}
	case *ast.FuncDecl, *ast.Field:
		return ""
	}
	return "."
}
