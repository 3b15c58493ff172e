package library

import (
	"slices"
	"unicode/utf8"

	"github.com/mcheck/mcheck/internal/tla/value"
)

// As in TLC, Len, \o, Tail and SubSeq also accept strings.
var sequences = map[string]*Operator{
	"Seq":    {F1: value.SeqSet},
	"Len":    {F1: func(s val) val { return value.Int(length(s)) }},
	"Append": {F2: val.Append},
	`\o`: {F: func(env *Env, args []val, _ []Op) val {
		s, t := args[0], args[1]
		if isString(s) {
			value.CheckLength(len(text(s)) + len(text(t)))
			return env.Names.String(text(s) + text(t))
		}
		switch a, b := s.Seq(), t.Seq(); {
		case len(a) == 0:
			return t
		case len(b) == 0:
			return s
		default:
			return value.Concat(a, b)
		}
	}},
	"Head": {F1: func(s val) val {
		if len(s.Seq()) == 0 {
			value.Fail("Head of the empty sequence is undefined")
		}
		return s.At(0)
	}},
	"Tail": {F: func(env *Env, args []val, _ []Op) val {
		n := length(args[0])
		if n == 0 {
			value.Fail("Tail of the empty sequence is undefined")
		}
		return slice(env, args[0], 1, n)
	}},
	"SubSeq": {F: func(env *Env, args []val, _ []Op) val {
		s, from, to := args[0], args[1].Int(), args[2].Int()
		if n := length(s); from > to {
			return slice(env, s, 0, 0)
		} else if from < 1 || to > n {
			value.Fail("SubSeq from %d to %d is out of range for %v, of length %d", from, to, s, n)
		}
		return slice(env, s, from-1, to)
	}},
	"SelectSeq": {F: func(_ *Env, args []val, ops []Op) val {
		var scratch [16]val
		all, kept := args[0].Seq(), scratch[:0]
		for i := range all {
			if ops[0](all[i : i+1 : i+1]...).Bool() {
				kept = append(kept, all[i])
			}
		}
		return value.Tuple(kept...)
	}},
}

var sequencesExt = map[string]*Operator{
	"FoldLeft": {F: foldLeft},
	"FoldRight": {F: func(_ *Env, args []val, ops []Op) val {
		op, result := binary(ops[0]), args[1]
		for _, x := range slices.Backward(args[0].Seq()) {
			result = op(x, result)
		}
		return result
	}},
	"SetToSeq":  {F1: func(s val) val { return value.Tuple(s.Elems()...) }},
	"SetToSeqs": {F1: func(s val) val { return arrangements(value.Range(1, s.Card()), s.Elems()) }},
	"SeqOf": {F2: func(s, longest val) val {
		var sets []val
		for _, n := range value.Range(0, longest.Int()).Elems() {
			sets = append(sets, value.FuncSet(value.Range(1, n.Int()), s))
		}
		return value.UnionOf(sets...)
	}},
	"SelectInSeq": {F: func(_ *Env, args []val, ops []Op) val {
		return value.Int(int64(slices.IndexFunc(args[0].Seq(), func(x val) bool { return ops[0](x).Bool() }) + 1))
	}},
	"SelectLastInSeq": {F: func(_ *Env, args []val, ops []Op) val {
		for i, x := range slices.Backward(args[0].Seq()) {
			if ops[0](x).Bool() {
				return value.Int(int64(i + 1))
			}
		}
		return value.Int(0)
	}},
}

func isString(v val) bool { return v.Kind() == value.KindString }

func text(v val) string {
	if !isString(v) {
		value.Fail("expected a string, found %v", v)
	}
	return v.Text()
}

func length(s val) int64 {
	if isString(s) {
		return int64(utf8.RuneCountInString(s.Text()))
	}
	return int64(len(s.Seq()))
}

// slice returns s[from:to] for a sequence or a string.
func slice(env *Env, s val, from, to int64) val {
	if isString(s) {
		return env.Names.String(string([]rune(s.Text())[from:to]))
	}
	all := s.Seq()
	if to-from == int64(len(all)) {
		return s
	}
	return value.Tuple(all[from:to]...)
}

// sortSeq is an insertion sort, which places equal elements as TLC does.
func sortSeq(_ *Env, args []val, ops []Op) val {
	s, before := slices.Clone(args[0].Seq()), binary(ops[0])
	for i := range s {
		for j := i; j > 0 && before(s[j], s[j-1]).Bool(); j-- {
			s[j], s[j-1] = s[j-1], s[j]
		}
	}
	return value.Tuple(s...)
}
