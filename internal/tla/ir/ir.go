// Package ir defines resolved TLA+: every name points to its declaration, instances are expanded, and proofs,
// labels and parentheses are gone.
package ir

import "github.com/mcheck/mcheck/internal/base/source"

// Spec is a root module with everything that it extends and instantiates.
type Spec struct {
	Name      string
	Files     []*source.File  // the user's files that were read, the root first
	Variables []*Var          // in the order of declaration
	Constants []*Def          // declared by CONSTANT; the configuration gives them bodies
	Names     map[string]*Def // the operators and constants in the root module's scope, including I!Op
	Defs      []*Def          // all module-level definitions, including LOCAL ones and those of instances
	Assumes   []Assume        // of the root module and the modules that it extends
	// Unchecked has the axioms, and the assumptions of instances, which TLC ignores. One that may depend on the
	// parameters of an instance is Refused.
	Unchecked []Expr
	// Strings lists the identifiers, field names and string literals in the order in which TLC first reads them,
	// which decides its order of strings. The strings and model values of the configuration come before them.
	Strings []string
	// Warnings lists doubtful input that SANY accepts too, such as two extended modules that define the same name.
	Warnings []*source.Error
}

// Assume is an ASSUME statement. Name may be empty.
type Assume struct {
	Name string
	Body Expr
}

// Var is a variable. Index is its position in Spec.Variables, or -1 for a variable of an instantiated module.
type Var struct {
	Name  string
	Index int
	At    source.Pos
}

// Param is a formal parameter or a bound identifier. An operator parameter has a positive Arity.
type Param struct {
	Name  string
	Arity int
	At    source.Pos
}

// Def is an operator: a definition, a declared constant or a LAMBDA.
//
// A function definition f[x \in S] == e has no parameters and a Function as its body. Each instance of a module has
// its own copy of the module's definitions; the parameters of the instance come first in Params.
type Def struct {
	Name   string // without the prefix of an instance; infix operators have their canonical ASCII spelling
	Prefix string // such as "I!", for a definition of an instance
	Module string // in which it is written
	At     source.Pos
	Doc    string // the comment that precedes it
	Params []*Param
	Body   Expr // nil for a constant that has no value yet
	// InstanceParams is the number of leading Params that belong to instances.
	InstanceParams int
	// Via is the INSTANCE statement that provides this definition to the module around it, if any. The definitions of
	// the instantiated module refer to a twin that has the same Params and Body, but not this Via. TLC overrides them
	// separately.
	Via source.Pos
	// Library marks a definition of a built-in module. It may have a native implementation, which then replaces Body.
	Library bool
	// Nested marks a definition in a LET, or a LAMBDA. Its body may use the parameters of enclosing expressions.
	Nested bool
	// Recursive marks a definition that may refer to itself, directly or through others.
	Recursive bool
}

// Lambda is the name of an anonymous operator. Such a definition belongs to the Operator or the Let that holds it.
const Lambda = "LAMBDA"

// Expr is an expression: a pointer to one of the types below.
type Expr interface{ Pos() source.Pos }

// Node is embedded in every expression.
type Node struct{ At source.Pos }

// Pos returns the source range of the expression.
func (n *Node) Pos() source.Pos { return n.At }

// Bound is x \in S or <<x, y>> \in S. In x, y \in S, each identifier has its own Bound. Set is nil if the identifier
// is unbounded.
type Bound struct {
	Params []*Param
	Tuple  bool
	Set    Expr
}

// Literals and names.
type (
	// Literal holds a bool, an int64, a string, a ModelValue, or a value that the evaluator has computed.
	Literal struct {
		Node
		Value any
	}
	// ModelValue is the name of a model value.
	ModelValue string
	// VarRef is a variable of the root module.
	VarRef struct {
		Node
		Var *Var
	}
	// Mapped is a variable of an instantiated module, for which Expr is substituted.
	Mapped struct {
		Node
		Var  *Var
		Expr Expr
	}
	// ParamRef is a parameter or bound identifier, applied to Args if it is an operator.
	ParamRef struct {
		Node
		Param *Param
		Args  []Expr
	}
	// Apply applies an operator to all of its arguments, if it has any.
	Apply struct {
		Node
		Def  *Def
		Args []Expr
	}
	// Operator is an argument that is an operator. An operator parameter or a built-in operator that is passed on is
	// wrapped in a nested definition.
	Operator struct {
		Node
		Def *Def
	}
)

// Compound expressions.
type (
	// Builtin applies an operator of the language itself.
	Builtin struct {
		Node
		Op   Op
		Args []Expr
	}
	// Binder is an expression that binds identifiers.
	Binder struct {
		Node
		Kind   BinderKind
		Bounds []Bound
		Body   Expr
	}
	// Record is [a |-> x, b |-> y], or [a : S, b : T] if Set is true.
	Record struct {
		Node
		Set    bool
		Fields []string
		Values []Expr
	}
	// Except is [Base EXCEPT ![a].b = v, ...].
	Except struct {
		Node
		Base    Expr
		Updates []Update
	}
	// Update is one clause of an EXCEPT. In Path, .b is the literal "b" and [x, y] is a tuple. Old stands for @ in
	// Value.
	Update struct {
		Path  []Expr
		Old   *Param
		Value Expr
	}
	// Case is CASE Guards[0] -> Values[0] [] ... [] OTHER -> Other. Other may be nil.
	Case struct {
		Node
		Guards, Values []Expr
		Other          Expr
	}
	// Let is LET Defs IN Body.
	Let struct {
		Node
		Defs []*Def
		Body Expr
	}
	// Enabled is ENABLED Action. In an instantiated module, Over lists that module's variables: their next values are
	// the unknowns, instead of those of the root module's variables.
	Enabled struct {
		Node
		Action Expr
		Over   []*Var
	}
	// Fair is WF_Sub(Action), or SF_Sub(Action) if Strong is true. Over is as in Enabled.
	Fair struct {
		Node
		Strong      bool
		Sub, Action Expr
		Over        []*Var
	}
	// Refused stands for a construct that mcheck parses but does not implement. Err is reported if the
	// configuration depends on it.
	Refused struct {
		Node
		Err   *source.Error
		Level Level
	}
)

// BinderKind tells what a Binder denotes.
type BinderKind uint8

// The kinds of binders.
const (
	ForAll   BinderKind = iota + 1 // \A x \in S : Body
	Exists                         // \E x \in S : Body
	Choose                         // CHOOSE x \in S : Body
	Filter                         // {x \in S : Body}
	Map                            // {Body : x \in S}
	Function                       // [x \in S |-> Body]
)

// Op is an operator of the language. Arithmetic and the other operators of standard modules are definitions.
type Op uint8

// The operators, with their arguments a, b and c.
const (
	And        Op = iota + 1 // any number of arguments
	Or                       // any number of arguments
	Not                      // ~a
	Implies                  // a => b
	Equiv                    // a <=> b
	Eq                       // a = b
	Ne                       // a # b
	In                       // a \in b
	NotIn                    // a \notin b
	SubsetEq                 // a \subseteq b
	Cup                      // a \cup b
	Cap                      // a \cap b
	Minus                    // a \ b
	PowerSet                 // SUBSET a
	Union                    // UNION a
	Domain                   // DOMAIN a
	Booleans                 // BOOLEAN
	Strings                  // STRING
	Set                      // {a, b, ...}
	Tuple                    // <<a, b, ...>>
	Product                  // a \X b \X ...
	Functions                // [a -> b]
	Index                    // a[b]; r.f has the literal "f" as b, and f[x, y] a tuple
	If                       // IF a THEN b ELSE c
	Prime                    // a'
	Unchanged                // UNCHANGED a
	Square                   // [a]_b
	Angle                    // <<a>>_b
	Compose                  // a \cdot b
	Always                   // []a
	Eventually               // <>a
	LeadsTo                  // a ~> b
)
