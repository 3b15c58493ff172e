package lab

import (
	"go/ast"

	"github.com/mcheck/mcheck/internal/lab/internal/splice"
)

// throttled is the file that a package gets whose clients throttling has changed.
const throttled = `package %[1]s

import inside %[2]q

var mcheckStartClients, mcheckPauseClient = inside.StartClients, inside.PauseClient
`

// throttling instruments the tester's clients that send requests for a fixed time, as package kvtest has them since
// 2025. They pause between operations, so the lab's clerks see no slower network.
func throttling(file *ast.File) (changes []splice.Change) {
	if file.Name.Name != "kvtest" {
		return nil
	}
	begin := func(body *ast.BlockStmt, statement string) {
		after := splice.At(body.Lbrace) + 1
		changes = append(changes, splice.Replace(after, after, " "+statement+";"))
	}
	for _, d := range file.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}
		switch f.Name.Name {
		case "SpawnClientsAndWait":
			if name := durationParameter(f); name != "" {
				begin(f.Body, "mcheckStartClients("+name+")")
			}
		case "OnePut":
			for _, s := range f.Body.List {
				if loop, ok := s.(*ast.ForStmt); ok {
					begin(loop.Body, "mcheckPauseClient()")
				}
			}
		}
	}
	return changes
}

// durationParameter returns the name of a function's first parameter of type time.Duration, or "".
func durationParameter(f *ast.FuncDecl) string {
	for _, p := range f.Type.Params.List {
		t, ok := p.Type.(*ast.SelectorExpr)
		if ok && splice.LastName(t.X) == "time" && t.Sel.Name == "Duration" && len(p.Names) > 0 && p.Names[0].Name != "_" {
			return p.Names[0].Name
		}
	}
	return ""
}
