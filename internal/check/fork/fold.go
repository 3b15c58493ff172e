package fork

import (
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// isBug reports whether n reads the name of the injected bug.
func isBug(n ast.Node) bool {
	s, ok := n.(*ast.SelectorExpr)
	return ok && s.Sel.Name == "Bug" && !is(s.X, "catalog")
}

// foldBug evaluates the tests for an injected bug, given that there is none.
func foldBug(f *file, n, _ ast.Node) {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if isBug(n.X) && (n.Op == token.EQL || n.Op == token.NEQ) {
			f.replace(n, strconv.FormatBool((n.Op == token.EQL) == (f.of(n.Y) == `""`)))
		}
	case *ast.CallExpr:
		_, local := n.Fun.(*ast.Ident) // a predicate on bugs
		if f.of(n.Fun) == "slices.Contains" && isBug(n.Args[1]) || local && len(n.Args) == 1 && isBug(n.Args[0]) {
			f.replace(n, "false")
		}
	case *ast.SwitchStmt:
		if !isBug(n.Tag) {
			return
		}
		var taken *ast.CaseClause
		for _, s := range n.Body.List {
			c := s.(*ast.CaseClause)
			if c.List == nil && taken == nil || slices.ContainsFunc(c.List, func(x ast.Expr) bool { return f.of(x) == `""` }) {
				taken = c
			}
		}
		if taken == nil {
			f.remove(n)
		} else {
			f.inline(n, taken.Body, f.between(taken.Colon+1, taken.End()))
		}
	}
}

// dropBug removes the fields Bug and Bugs and what sets them. It runs after foldBug.
func dropBug(f *file, n, _ ast.Node) {
	switch n := n.(type) {
	case *ast.KeyValueExpr:
		if is(n.Key, "Bug") || is(n.Key, "Bugs") {
			f.remove(n)
		}
	case *ast.Field:
		if len(n.Names) == 1 && (is(n.Names[0], "Bug") || is(n.Names[0], "Bugs")) {
			f.remove(n)
		}
	case *ast.AssignStmt:
		if k := slices.IndexFunc(n.Lhs, func(x ast.Expr) bool { return isBug(x) }); k >= 0 {
			f.removePair(n, k)
		}
	case *ast.SelectorExpr:
		if isBug(n) {
			f.replace(n, `""`)
		}
	}
}

// foldExpression simplifies logical expressions with a constant operand.
func foldExpression(f *file, n, parent ast.Node) {
	switch n := n.(type) {
	case *ast.UnaryExpr:
		if n.Op == token.NOT && isLiteral(n.X) {
			f.replace(n, strconv.FormatBool(is(n.X, "false")))
		}
	case *ast.ParenExpr:
		outer, ok := parent.(*ast.BinaryExpr)
		inner, binary := n.X.(*ast.BinaryExpr)
		logical := ok && (outer.Op == token.LAND || outer.Op == token.LOR)
		if isLiteral(n.X) || logical && (!binary || inner.Op.Precedence() >= outer.Op.Precedence()) {
			f.replace(n, f.of(n.X))
		}
	case *ast.BinaryExpr:
		if n.Op == token.EQL || n.Op == token.NEQ {
			foldComparison(f, n)
		}
		if n.Op != token.LAND && n.Op != token.LOR {
			return
		}
		decisive := strconv.FormatBool(n.Op == token.LOR)
		switch {
		case is(n.X, decisive) || is(n.Y, decisive):
			f.replace(n, decisive)
		case isLiteral(n.X):
			f.replace(n, f.of(n.Y))
		case isLiteral(n.Y):
			f.replace(n, f.of(n.X))
		}
	}
}

// foldComparison simplifies the comparison of a condition with true or false.
func foldComparison(f *file, n *ast.BinaryExpr) {
	condition, literal := n.X, n.Y
	if isLiteral(condition) {
		condition, literal = literal, condition
	}
	if !isLiteral(literal) {
		return
	}
	inner, isBinary := ast.Unparen(condition).(*ast.BinaryExpr)
	isEquality := isBinary && (inner.Op == token.EQL || inner.Op == token.NEQ)
	negated := is(literal, "true") != (n.Op == token.EQL)
	switch {
	case isEquality: // it binds as tightly as n, so it needs no parentheses
		op := token.NEQ
		if (inner.Op == token.EQL) != negated {
			op = token.EQL
		}
		f.replace(n, f.of(inner.X)+" "+op.String()+" "+f.of(inner.Y))
	case !negated:
		f.replace(n, f.of(condition))
	case isBinary:
		f.replace(n, "!("+f.of(inner)+")")
	default:
		f.replace(n, "!"+f.of(condition))
	}
}

// joinLines puts a condition that has become short on one line.
func joinLines(f *file, n, parent ast.Node) {
	const short = 60
	_, binary := n.(*ast.BinaryExpr)
	if _, inner := parent.(*ast.BinaryExpr); binary && !inner && !strings.ContainsAny(f.of(n), "/{\"`'") {
		if line := strings.Join(strings.Fields(f.of(n)), " "); len(line) <= short {
			f.replace(n, line)
		}
	}
}

// foldStatement removes branches that are never taken, and statements that are left with nothing to do.
func foldStatement(f *file, n, parent ast.Node) {
	switch n := n.(type) {
	case *ast.IfStmt:
		foldIf(f, n, parent)
	case *ast.SwitchStmt:
		foldSwitch(f, n)
	case *ast.ForStmt:
		if is(n.Cond, "false") && (n.Init == nil || declares(n.Init)) {
			f.remove(n)
		}
	case *ast.RangeStmt:
		if len(n.Body.List) == 0 && n.Tok != token.ASSIGN {
			f.remove(n)
		}
	case *ast.BlockStmt:
		if k := slices.IndexFunc(n.List, leaves); k >= 0 && k+1 < len(n.List) {
			if _, labelled := n.List[k+1].(*ast.LabeledStmt); !labelled {
				f.remove(n.List[k+1])
			}
		}
	}
}

// leaves reports whether control never reaches the statement after s.
func leaves(s ast.Stmt) bool {
	switch s.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	}
	return false
}

func foldIf(f *file, n *ast.IfStmt, parent ast.Node) {
	var taken ast.Stmt
	switch {
	case is(n.Cond, "true"):
		taken = n.Body
	case is(n.Cond, "false"), len(n.Body.List) == 0 && n.Else == nil:
		taken = n.Else
	default:
		return
	}
	outer, isElse := parent.(*ast.IfStmt)
	block, isBlock := taken.(*ast.BlockStmt)
	switch {
	case n.Init != nil && (taken != nil || !declares(n.Init)):
		rest := ""
		if isBlock {
			rest = strings.TrimSpace(f.between(block.Lbrace+1, block.Rbrace))
		} else if taken != nil {
			rest = f.of(taken)
		}
		text := strings.TrimSpace(f.of(n.Init) + "\n" + rest)
		if isElse || declares(n.Init) {
			text = "{\n" + text + "\n}"
		}
		f.replace(n, text)
	case taken == nil && isElse:
		f.splice(outer.Body.End(), n.End(), "")
	case taken == nil:
		f.remove(n)
	case isBlock && !isElse:
		f.inline(n, block.List, f.between(block.Lbrace+1, block.Rbrace))
	default:
		f.replace(n, f.of(taken))
	}
}

func foldSwitch(f *file, n *ast.SwitchStmt) {
	if n.Tag != nil {
		return
	}
	clauses := n.Body.List
	for _, s := range clauses {
		c := s.(*ast.CaseClause)
		k := slices.IndexFunc(c.List, func(x ast.Expr) bool { return is(x, "false") })
		switch {
		case k >= 0 && len(c.List) == 1:
			f.remove(c)
		case k >= 0:
			f.splice(c.List[0].Pos(), c.Colon, f.without(c.List, k))
		case slices.ContainsFunc(c.List, func(x ast.Expr) bool { return is(x, "true") }):
			f.splice(c.Pos(), clauses[len(clauses)-1].End(), "default"+f.between(c.Colon, c.End()))
		case c.List == nil && len(clauses) == 1 && n.Init == nil:
			f.inline(n, c.Body, f.between(c.Colon+1, c.End()))
		}
	}
	if len(clauses) == 0 && n.Init == nil {
		f.remove(n)
	}
}

// inline replaces n by the statements of one of its branches. They keep a block if they declare variables.
func (f *file) inline(n ast.Node, list []ast.Stmt, text string) {
	switch text = strings.TrimSpace(text); {
	case len(list) == 0:
		f.remove(n)
	case slices.ContainsFunc(list, declares) && !leaves(list[len(list)-1]):
		f.replace(n, "{\n"+text+"\n}")
	default:
		f.replace(n, text)
	}
}

func declares(s ast.Stmt) bool {
	assign, ok := s.(*ast.AssignStmt)
	_, declaration := s.(*ast.DeclStmt)
	return declaration || ok && assign.Tok == token.DEFINE
}
