// Package syntax parses TLA+ modules. Proofs are parsed and dropped.
package syntax

import "github.com/mcheck/mcheck/internal/base/source"

const (
	// MaxDepth is the deepest nesting of expressions that is accepted.
	MaxDepth = 2000
	// MaxChain is the most operators in a chain such as a + b + c, which counts as one level of nesting.
	MaxChain = 10_000
)

// Ident is a name, or the canonical spelling of an operator symbol.
type Ident struct {
	Name string
	At   source.Pos
}

// Module is a parsed module.
type Module struct {
	Ident
	Extends []Ident
	Units   []*Unit

	// The remaining fields cover the module together with its inner modules, and are set for the outermost one only.

	Instances []Ident    // the modules named after INSTANCE
	Words     []string   // the distinct names, keywords and numbers, in order of appearance
	Strings   []string   // the string literals in order of appearance, but in {e : x \in S} those of S first
	Algorithm source.Pos // the start of a PlusCal algorithm in a comment, if there is one
	End       int        // the offset at which the module ends
}

// Decl declares a name that takes Arity arguments.
type Decl struct {
	Ident
	Arity int
}

// UnitKind tells what a Unit is.
type UnitKind uint8

// The kinds of units, with the fields that they use.
const (
	Constants   UnitKind = iota + 1 // Decls
	Variables                       // Decls
	Recursive                       // Decls
	OperatorDef                     // Name(Decls) == Body
	FunctionDef                     // Name[...] == ..., with a Function as Body
	Instance                        // Name(Decls) == INSTANCE Target WITH With; Name may be empty
	Assume                          // ASSUME Name == Body; Name may be empty
	Axiom                           // like Assume
	Theorem                         // like Assume
	Inner                           // Module
)

// Unit is a statement of a module or a definition in a LET.
type Unit struct {
	Kind UnitKind
	Ident
	Local  bool
	Doc    string
	Decls  []Decl
	Body   *Expr
	Target Ident
	With   []Substitution
	Module *Module
}

// Substitution is Name <- Value.
type Substitution struct {
	Ident
	Value *Expr
}

// Kind tells what an Expr is.
type Kind uint8

// The kinds of expressions, with the fields that they use.
const (
	Name        Kind = iota + 1 // Path: a name or an operator symbol, with arguments and selectors
	Number                      // Text
	String                      // Text, without quotes and escapes
	Paren                       // (Args[0])
	Junction                    // a bulleted list of Args; Text is the operator
	Product                     // Args[0] \X Args[1] \X ...
	Set                         // {Args}
	Tuple                       // <<Args>>
	Functions                   // [Args[0] -> Args[1]]
	Index                       // Args[0][Args[1]]; a field is a String, and several indexes are a Tuple
	If                          // IF Args[0] THEN Args[1] ELSE Args[2]
	Square                      // [Args[0]]_Args[1]
	Angle                       // <<Args[0]>>_Args[1]
	Fair                        // WF_Args[0](Args[1]); Text is WF_ or SF_
	Record                      // [Names |-> Args]
	Records                     // [Names : Args]
	Except                      // [Args[0] EXCEPT ...]; the other Args are of kind Update
	Update                      // the indexes of a path, then the new value, in Args
	Case                        // pairs of guard and value in Args, then the value of OTHER if there is one
	Let                         // LET Units IN Args[0]
	Lambda                      // LAMBDA Names : Args[0]
	Label                       // Text(Names) :: Args[0]
	ForAll                      // \A Bounds : Args[0]
	Exists                      // \E Bounds : Args[0]
	Choose                      // CHOOSE Bounds : Args[0]
	Filter                      // {Bounds : Args[0]}
	Map                         // {Args[0] : Bounds}
	Function                    // [Bounds |-> Args[0]]
	Hiding                      // \EE Bounds : Args[0]; Text is \EE or \AA
	AssumeProve                 // ASSUME ... PROVE ..., whose parts are dropped
)

// Expr is an expression.
type Expr struct {
	Kind   Kind
	At     source.Pos
	Text   string
	Args   []*Expr
	Path   []Step
	Names  []Ident
	Bounds []Bound
	Units  []*Unit
}

// Step is one part of a name such as I(x)!Op!2. A selector is named by its text, which is empty for !(x).
type Step struct {
	Ident
	Selector bool
	Args     []*Expr
}

// Bound is x, y \in Set, or <<x, y>> \in Set if Tuple is true. Set is nil if the identifiers are unbounded.
type Bound struct {
	Names []Ident
	Tuple bool
	Set   *Expr
}

// Bare returns the name of which e consists, if it has neither arguments nor selectors.
func (e *Expr) Bare() (Ident, bool) {
	if e.Kind != Name || len(e.Path) != 1 || len(e.Path[0].Args) > 0 {
		return Ident{}, false
	}
	return e.Path[0].Ident, true
}
