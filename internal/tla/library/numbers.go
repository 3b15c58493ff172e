package library

import (
	"math/big"
	"math/bits"

	"github.com/mcheck/mcheck/internal/tla/value"
)

var naturals = map[string]*Operator{
	"Nat":  constant(value.Naturals()),
	"+":    {F2: value.Add},
	"-":    {F2: value.Sub},
	"*":    {F2: value.Mul},
	"^":    {F2: value.Pow},
	"%":    {F2: value.Mod},
	`\div`: {F2: value.Div},
	"<":    {F2: func(a, b val) val { return value.Bool(a.Int() < b.Int()) }},
	">":    {F2: func(a, b val) val { return value.Bool(a.Int() > b.Int()) }},
	`\leq`: {F2: func(a, b val) val { return value.Bool(a.Int() <= b.Int()) }},
	`\geq`: {F2: func(a, b val) val { return value.Bool(a.Int() >= b.Int()) }},
	"..":   {F2: func(a, b val) val { return value.Range(a.Int(), b.Int()) }},
}

var integers = map[string]*Operator{
	"Int": constant(value.Integers()),
	"-.":  {F1: value.Neg},
}

var bitwise = map[string]*Operator{
	"&":      {F2: func(a, b val) val { return value.Int(natural(a) & natural(b)) }},
	"|":      {F2: func(a, b val) val { return value.Int(natural(a) | natural(b)) }},
	"^^":     {F2: func(a, b val) val { return value.Int(natural(a) ^ natural(b)) }},
	"shiftR": {F2: func(a, b val) val { return value.Int(natural(a) >> natural(b)) }},
	"Not":    {F1: func(a val) val { return value.Int(natural(a) ^ (1<<bits.Len64(uint64(a.Int())) - 1)) }},
}

var combinatorics = map[string]*Operator{"choose": {F2: binomial}}

var dyadicRationals = map[string]*Operator{
	"GCD": {F2: func(a, b val) val {
		return value.Int(new(big.Int).GCD(nil, nil, big.NewInt(a.Int()), big.NewInt(b.Int())).Int64())
	}},
}

func natural(v val) int64 {
	if v.Int() < 0 {
		value.Fail("expected a natural number, found %v", v)
	}
	return v.Int()
}

func binomial(a, b val) val {
	n, k := natural(a), natural(b)
	if min(k, n-k) < 64 { // Beyond that, the result is at least 2^64.
		if z := new(big.Int).Binomial(n, k); z.IsInt64() {
			return value.Int(z.Int64())
		}
	}
	panic(&value.Error{Message: "choose(" + a.String() + ", " + b.String() + ") overflows a 64-bit integer", Limit: true})
}
