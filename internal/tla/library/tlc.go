package library

import (
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var tlc = map[string]*Operator{
	"Print": {Effect: true, F: func(env *Env, args []val, _ []Op) val {
		if env.Print != nil {
			env.Print(args[0].String() + "  " + args[1].String())
		}
		return args[1]
	}},
	"PrintT": {Effect: true, F: func(env *Env, args []val, _ []Op) val {
		if env.Print != nil {
			env.Print(args[0].String())
		}
		return value.Bool(true)
	}},
	"Assert": {F2: func(condition, message val) val {
		if !condition.Bool() {
			panic(&value.Error{Message: "assertion failed: " + message.String(), Assertion: true})
		}
		return condition
	}},
	"TLCGet": {F: func(env *Env, args []val, _ []Op) val {
		// Specifications that compose actions assume that this option of TLC is set. mcheck needs no option for that.
		if isString(args[0]) && args[0].Text() == "-Dtlc2.tool.impl.Tool.cdot" {
			return env.Names.String("true")
		}
		message := "TLCGet(" + args[0].Brief() + ") is not supported"
		if isString(args[0]) && args[0].Text() == "level" {
			message += "; to limit the depth of the search, use --max-depth"
		}
		panic(&value.Error{Message: message, Unsupported: true})
	}},
	":>":           {F2: singleton},
	"@@":           {F2: value.Merge},
	"Permutations": {F1: func(s val) val { return arrangements(s.Norm(), s.Elems()) }},
	"SortSeq":      {F: sortSeq},
	"ToString":     {F: func(env *Env, args []val, _ []Op) val { return env.Names.String(args[0].String()) }},
}

var tlcExt = map[string]*Operator{
	"TLCModelValue": {F: func(env *Env, args []val, _ []Op) val { return env.Names.Model(text(args[0])) }},
}

var ioUtils = map[string]*Operator{
	"atoi": {F1: func(s val) val {
		n, err := strconv.ParseInt(text(s), 10, 64)
		if err != nil {
			value.Fail("atoi expects the digits of an integer, found %v", s)
		}
		return value.Int(n)
	}},
	"zeroPadN": {F: func(env *Env, args []val, _ []Op) val {
		digits, width := args[0].String(), args[1].Int()
		if width > value.MaxSize {
			value.Fail("the width %d of zeroPadN exceeds the limit of %d", width, value.MaxSize)
		}
		return env.Names.String(strings.Repeat("0", max(0, int(max(0, width))-len(digits))) + digits)
	}},
}

// singleton returns key :> x.
func singleton(key, x val) val { return value.Func(value.Set(key), x) }
