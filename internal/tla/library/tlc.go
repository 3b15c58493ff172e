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
	"TLCGet":        {Effect: true, Stateful: true, F: tlcGet},
	"TLCSet":        {Effect: true, Stateful: true, F: tlcSet},
	"RandomElement": {Effect: true, Random: true, F: randomElement},
	":>":            {F2: singleton},
	"@@":            {F2: value.Merge},
	"Permutations":  {F1: func(s val) val { return arrangements(s.Norm(), s.Elems()) }},
	"SortSeq":       {F: sortSeq},
	"ToString":      {F: func(env *Env, args []val, _ []Op) val { return env.Names.String(args[0].String()) }},
}

var randomization = map[string]*Operator{
	"RandomSubset":       {Effect: true, Random: true, F: randomSubset},
	"RandomSetOfSubsets": {Effect: true, Random: true, F: randomSetOfSubsets},
}

var tlcExt = map[string]*Operator{
	"TLCGetOrDefault": {Effect: true, Stateful: true, F: tlcGetOrDefault},
	"CounterExample":  {F: counterExample},
	"ToTrace":         {F: toTrace},
	"TLCFP":           {F1: func(v val) val { return value.Int(int64(v.Norm().Hash() * 0x9e3779b97f4a7c15 >> 33)) }},
	"TLCModelValue":   {F: func(env *Env, args []val, _ []Op) val { return env.Names.Model(text(args[0])) }},
}

var ioUtils = map[string]*Operator{
	"IOEnv": {F: ioEnv},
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
