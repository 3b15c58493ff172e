// Package library holds the built-in TLA+ modules and the native implementations of their operators.
package library

import (
	"embed"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

//go:embed standard all:community
var files embed.FS

// Module returns the text of a built-in module. A user's file takes precedence over a module that is not standard.
func Module(name string) (text string, standard, ok bool) {
	if b, err := files.ReadFile("standard/" + name + ".tla"); err == nil {
		return string(b), true, true
	}
	b, err := files.ReadFile("community/" + name + ".tla")
	return string(b), false, err == nil
}

// Env is what a native operator needs from its caller.
type Env struct {
	Names      *value.Names
	Print      func(line string) // receives the output of Print and PrintT; may be nil
	Comparison value.Comparison
	Run        *Run // may be nil

	// For a Stateful operator: the level of the current state, if it is tracked, and whether there is no such state.
	Level     value.Value
	Stateless bool
	Random    *rand.Rand // for a Random operator
}

// Op is an argument that is an operator. It must not retain args.
type Op func(args ...value.Value) value.Value

// Operator is a native operator. Exactly one of F1, F2, F and Refused is set. Errors are panics with a *value.Error.
type Operator struct {
	F1 func(a value.Value) value.Value
	F2 func(a, b value.Value) value.Value
	// F takes any other signature, including no arguments. The arguments that are values are in args, and those that
	// are operators in ops, each in their order. F retains neither.
	F func(env *Env, args []value.Value, ops []Op) value.Value
	// Refused names an operator that mcheck does not implement, for source.Unsupported.
	Refused string
	// Effect reports that the operator prints, so a call must not be evaluated ahead of time.
	Effect bool
	// Stateful operators use the state of the run, Random ones draw numbers, and those that set Reads read a file.
	Stateful, Random, Reads bool
}

// Analysis returns an analysis that knows which native operators have effects, or use the state of the run.
func Analysis() ir.Analysis {
	is := func(test func(*Operator) bool) func(*ir.Def) bool {
		return func(d *ir.Def) bool {
			op := Native(d.Module, d.Name)
			return op != nil && test(op)
		}
	}
	return ir.Analysis{
		Volatile: is(func(op *Operator) bool { return op.Effect }),
		Stateful: is(func(op *Operator) bool { return op.Stateful }),
	}
}

// Native returns the native implementation of an operator of a built-in module, or nil if its body is to be used.
func Native(module, name string) *Operator {
	if op := natives[module][name]; op != nil {
		return op
	}
	if slices.Contains(strings.Fields(refused[module]), name) {
		return &Operator{Refused: "the operator " + name + " of module " + module}
	}
	return nil
}

var natives = map[string]map[string]*Operator{
	"Naturals":         naturals,
	"Integers":         integers,
	"Sequences":        sequences,
	"FiniteSets":       finiteSets,
	"Bags":             bags,
	"TLC":              tlc,
	"TLCExt":           tlcExt,
	"Json":             jsonOperators,
	"Randomization":    randomization,
	"IOUtils":          ioUtils,
	"Folds":            folds,
	"Functions":        functions,
	"FiniteSetsExt":    finiteSetsExt,
	"SequencesExt":     sequencesExt,
	"Apalache":         apalache,
	"Bitwise":          bitwise,
	"Combinatorics":    combinatorics,
	"DyadicRationals":  dyadicRationals,
	"Relation":         relation,
	"Graphs":           graphs,
	"UndirectedGraphs": graphs,
}

// refused lists the operators that need real numbers, other programs, output files, pictures or the internals of TLC.
var refused = map[string]string{
	"Reals":         "Real / Infinity",
	"TLC":           "JavaTime Any",
	"TLCExt":        "AssertError Trace TLCDefer PickSuccessor TLCEvalDefinition",
	"Toolbox":       "_TETrace _TEPosition",
	"Randomization": "TestRandomSetOfSubsets",
	"Json":          "JsonSerialize ndJsonSerialize",
	"IOUtils":       "IOSerialize IODeserialize Serialize Deserialize IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate",
	"CSV":           "CSVWrite CSVWriteRecord CSVRead CSVRecords",
	"SVG": "SVGElem Line Circle Rect Text Image Group Svg SVGDoc SVGElemToString NodeOfRingNetwork " +
		"NodesOfDirectedMultiGraph PointOnLine SVGSerialize",
	"GraphViz":   "DotDiGraph",
	"Statistics": "ChiSquare",
	"Apalache":   "Gen",
}

// val abbreviates the signatures of the implementations.
type val = value.Value

func constant(v val) *Operator {
	return &Operator{F: func(*Env, []val, []Op) val { return v }}
}
