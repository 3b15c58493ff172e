// Package value implements the values of TLA+.
package value

import (
	"io"
	"unsafe"
)

// Kind is the type of a value. Tuples and records are functions.
type Kind uint8

// The kinds. KindNone is that of the zero Value.
const (
	KindNone Kind = iota
	KindModel
	KindBool
	KindInt
	KindString
	KindSet
	KindFunc
)

// Value is an immutable value of two words. The zero Value is "no value". a == b implies Equal(a, b), not the reverse.
type Value struct {
	p unsafe.Pointer
	n uint64
}

// Error is the argument of the panic with which every operation reports a wrong operand. It has no position.
type Error struct {
	Message            string
	Limit, Unsupported bool
}

// Error:
func (e *Error) Error() string { panic("unwritten") }

// Fail: panics with an *Error; %v of a Value is abbreviated
func Fail(format string, args ...any) { panic("unwritten") }

// Try: recovers an *Error
func Try(f func()) error { panic("unwritten") }

// MaxSize is the largest number of elements that a set or function may have in memory.
const MaxSize = 10_000_000

// Bool: a Boolean
func Bool(b bool) Value { panic("unwritten") }

// Int: an integer
func Int(i int64) Value { panic("unwritten") }

// Names makes strings and model values. It is immutable.
type Names struct{}

// NewNames: order: TLC's interning order; other names sort after these
func NewNames(order []string) *Names { panic("unwritten") }

// String: a string
func (*Names) String(text string) Value { panic("unwritten") }

// Model: a model value
func (*Names) Model(name string) Value { panic("unwritten") }

// Kind: the kind
func (v Value) Kind() Kind { panic("unwritten") }

// IsZero: no value
func (v Value) IsZero() bool { panic("unwritten") }

// IsInt: cheaper than Kind
func (v Value) IsInt() bool { panic("unwritten") }

// IsLazy: a set or function that is not enumerated
func (v Value) IsLazy() bool { panic("unwritten") }

// IsSeq: a function on 1..n
func (v Value) IsSeq() bool { panic("unwritten") }

// IsRecord: a function on a non-empty set of strings
func (v Value) IsRecord() bool { panic("unwritten") }

// Bool: fails for other kinds
func (v Value) Bool() bool { panic("unwritten") }

// Int: fails for other kinds
func (v Value) Int() int64 { panic("unwritten") }

// Text: of a string or model value
func (v Value) Text() string { panic("unwritten") }

// String: TLA+ text
func (v Value) String() string { panic("unwritten") }

// Brief: TLA+ text, abbreviated for messages
func (v Value) Brief() string { panic("unwritten") }

// Hash: content hash, free of cost; small integers are their own hash, so mix it before use as an index
func (v Value) Hash() uint64 { panic("unwritten") }

// Norm: enumerates a lazy value, fails if infinite; constructors do this to their elements
func (v Value) Norm() Value { panic("unwritten") }

// Settle: for constants: enumerates a lazy value if it is small, never fails
func (v Value) Settle() Value { panic("unwritten") }

// Equal: a = b; fails if TLC rejects the kinds
func Equal(a, b Value) bool { panic("unwritten") }

// Same: equality of normalised values that never fails
func Same(a, b Value) bool { panic("unwritten") }

// Compare: TLC's order
func Compare(a, b Value) int { panic("unwritten") }

// Add: a + b
func Add(a, b Value) Value { panic("unwritten") }

// Sub: a - b
func Sub(a, b Value) Value { panic("unwritten") }

// Mul: a * b
func Mul(a, b Value) Value { panic("unwritten") }

// Div: a \div b
func Div(a, b Value) Value { panic("unwritten") }

// Mod: a % b
func Mod(a, b Value) Value { panic("unwritten") }

// Pow: a ^ b
func Pow(a, b Value) Value { panic("unwritten") }

// Neg: -a
func Neg(a Value) Value { panic("unwritten") }

// Set: copies, sorts, removes duplicates; no constructor retains its slice
func Set(elems ...Value) Value { panic("unwritten") }

// SortedSet: for a subsequence of some set's Elems (filters)
func SortedSet(elems []Value) Value { panic("unwritten") }

// Range: lo..hi
func Range(lo, hi int64) Value { panic("unwritten") }

// Booleans: BOOLEAN
func Booleans() Value { panic("unwritten") }

// Naturals: Nat
func Naturals() Value { panic("unwritten") }

// Integers: Int
func Integers() Value { panic("unwritten") }

// Strings: STRING
func Strings() Value { panic("unwritten") }

// PowerSet: lazy SUBSET s
func PowerSet(s Value) Value { panic("unwritten") }

// FuncSet: lazy [dom -> rng]
func FuncSet(dom, rng Value) Value { panic("unwritten") }

// RecordSet: lazy; fields is a set of strings, sets in the order of its Elems
func RecordSet(fields Value, sets ...Value) Value { panic("unwritten") }

// Product: lazy \X
func Product(sets ...Value) Value { panic("unwritten") }

// SeqSet: lazy Seq(s)
func SeqSet(s Value) Value { panic("unwritten") }

// Filter: lazy {x \in s : keep(x)}; keep is retained
func Filter(s Value, keep func(Value) bool) Value { panic("unwritten") }

// Union: \cup; lazy if an operand is
func Union(a, b Value) Value { panic("unwritten") }

// Intersect: \cap
func Intersect(a, b Value) Value { panic("unwritten") }

// Minus: set difference
func Minus(a, b Value) Value { panic("unwritten") }

// UnionOf: UNION {sets...} without enumerating lazy operands
func UnionOf(sets ...Value) Value { panic("unwritten") }

// Flatten: UNION s
func Flatten(s Value) Value { panic("unwritten") }

// SubsetEq: \subseteq
func SubsetEq(a, b Value) bool { panic("unwritten") }

// With: v \cup {x}
func (v Value) With(x Value) Value { panic("unwritten") }

// Without: v \ {x}
func (v Value) Without(x Value) Value { panic("unwritten") }

// Has: x \in v
func (v Value) Has(x Value) bool { panic("unwritten") }

// Elems: of a set, sorted (CHOOSE order), read-only; enumerates and caches a lazy set
func (v Value) Elems() []Value { panic("unwritten") }

// Each: the same order, but streams a lazy set: for x := range v.Each
func (v Value) Each(yield func(Value) bool) { panic("unwritten") }

// Card: Cardinality
func (v Value) Card() int64 { panic("unwritten") }

// IsFinite: whether a set can be enumerated
func (v Value) IsFinite() bool { panic("unwritten") }

// Tuple: <<elems...>>
func Tuple(elems ...Value) Value { panic("unwritten") }

// Func: vals in the order of dom.Elems(); a record has a set of strings as dom
func Func(dom Value, vals ...Value) Value { panic("unwritten") }

// FromPairs: any order; the first of equal keys wins
func FromPairs(keys, vals []Value) Value { panic("unwritten") }

// LazyFunc: for infinite domains; at is retained
func LazyFunc(dom Value, at func(Value) Value) Value { panic("unwritten") }

// Apply: v[key]; fails outside the domain
func (v Value) Apply(key Value) Value { panic("unwritten") }

// Lookup: v[key] and key \in DOMAIN v
func (v Value) Lookup(key Value) (Value, bool) { panic("unwritten") }

// Find: the position of key in Vals, or -1; enumerates a lazy function
func (v Value) Find(key Value) int { panic("unwritten") }

// At: Vals()[i]
func (v Value) At(i int) Value { panic("unwritten") }

// KeyAt: the key at a position
func (v Value) KeyAt(i int) Value { panic("unwritten") }

// Replace: EXCEPT at a position from Find; returns v itself if nothing changes
func (v Value) Replace(i int, x Value) Value { panic("unwritten") }

// Except: [v EXCEPT ![key] = x]; v if key is outside the domain
func (v Value) Except(key, x Value) Value { panic("unwritten") }

// Domain: DOMAIN v
func (v Value) Domain() Value { panic("unwritten") }

// Vals: of a function, in the order of its domain, read-only
func (v Value) Vals() []Value { panic("unwritten") }

// Seq: Vals, but fails unless v is a sequence
func (v Value) Seq() []Value { panic("unwritten") }

// Table maps hashes to values. It is safe for concurrent use.
type Table struct{}

// NewTable: an empty table
func NewTable() *Table { panic("unwritten") }

// Put: normalises, stores, returns the stored copy (use its Hash); fails on a collision
func (*Table) Put(v Value) Value { panic("unwritten") }

// Get: lock-free; the zero Value if absent
func (*Table) Get(hash uint64) Value { panic("unwritten") }

// Len: the number of values
func (*Table) Len() int { panic("unwritten") }

// Bytes: approximate memory
func (*Table) Bytes() int64 { panic("unwritten") }

// Save: for checkpoints
func (*Table) Save(w io.Writer) error { panic("unwritten") }

// Load: adds what Save wrote
func (*Table) Load(r io.Reader, names *Names) error { panic("unwritten") }

// Encode: appends a self-contained encoding
func Encode(buf []byte, v Value) []byte { panic("unwritten") }

// Decode: reverses Encode
func Decode(buf []byte, names *Names) (v Value, rest []byte, err error) { panic("unwritten") }

// Perm is a permutation of model values.
type Perm struct{}

// Group: the group that a SYMMETRY set generates, without the identity
func Group(perms Value) ([]*Perm, error) { panic("unwritten") }

// Apply: the permuted value
func (*Perm) Apply(v Value) Value { panic("unwritten") }

// Hash: Apply(v).Hash(), without allocating or sorting
func (*Perm) Hash(v Value) uint64 { panic("unwritten") }

// HasModel: false if no permutation can change v
func (v Value) HasModel() bool { panic("unwritten") }
