// Package consistency answers exercises that give a short history or a schedule of transactions as text.
//
// Package history decides long recorded histories, and its searches keep no order. The search here is limited to a few
// operations on registers, and returns the orders that explain them.
package consistency

import (
	"iter"
	"math"
	"math/bits"
	"strconv"
)

// Limits of the input.
const (
	maxClients    = 8
	maxOperations = 64 // the bits of a set
	maxBlanks     = 8
	maxText       = 40 // bytes of a key or a value
)

// kind is what an operation does.
type kind int

const (
	reads kind = iota
	writes
	appends
	swaps // compare-and-set
)

// never is the end of an operation without a response.
const never = math.MaxInt

// operation is one access to a register. The empty string is the value nil.
type operation struct {
	text     string // as the user wrote it
	client   int
	kind     kind
	key      int
	value    string // that an update stores
	expected string // by a compare-and-set
	response string // of a read or a compare-and-set
	blank    bool   // the response is asked for
	from, to int    // the columns of its bars
}

// apply returns the register's value after the operation, and the response.
func (o *operation) apply(value string) (after, response string) {
	switch o.kind {
	case writes:
		return o.value, ""
	case appends:
		return value + o.value, ""
	case swaps:
		if value == o.expected {
			return o.value, strconv.FormatBool(true)
		}
		return value, strconv.FormatBool(false)
	}
	return value, value
}

// history is the operations of some clients. Those of one client are listed in its order.
type history struct {
	clients    []string
	keys       []string
	initial    []string // of each key
	assumed    []int    // the keys whose initial value is not given
	operations []operation
	timed      bool
}

// set is a set of operations, by index.
type set uint64

func only(k int) set { return 1 << k }

func (s set) has(k int) bool { return s&only(k) != 0 }

func (s set) size() int { return bits.OnesCount64(uint64(s)) }

func (s set) each() iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := s; rest != 0; rest &= rest - 1 {
			if !yield(bits.TrailingZeros64(uint64(rest))) {
				return
			}
		}
	}
}

func (h *history) where(is func(*operation) bool) (s set) {
	for k := range h.operations {
		if is(&h.operations[k]) {
			s |= only(k)
		}
	}
	return s
}

func (h *history) all() set { return only(len(h.operations)) - 1 }

func (h *history) blanks() set { return h.where(func(o *operation) bool { return o.blank }) }

func (h *history) ofKind(k kind) set { return h.where(func(o *operation) bool { return o.kind == k }) }

func (h *history) ofClient(c int) set {
	return h.where(func(o *operation) bool { return o.client == c })
}

func (h *history) updatesOf(key int) set {
	return h.where(func(o *operation) bool { return o.key == key && o.kind != reads })
}

// observed returns the operations whose responses are given.
func (h *history) observed() set { return (h.ofKind(reads) | h.ofKind(swaps)) &^ h.blanks() }

// model is a consistency model.
type model struct {
	name, adjective, definition string

	realTime  bool // an operation precedes those that start after its end
	perClient bool // each client has its own order
	causal    bool // an update precedes the reads that return it, in the orders of all clients
}

// models lists the models. Each implies the next.
var models = []model{
	{
		name: "linearizable", adjective: "linearizable", realTime: true,
		definition: "one order of all operations explains every response, and an operation that ends before another " +
			"starts comes first. Bars of different clients that share a column overlap.",
	},
	{
		name: "sequential", adjective: "sequentially consistent",
		definition: "one order of all operations explains every response, and keeps the order of each client.",
	},
	{
		name: "causal", adjective: "causally consistent", perClient: true, causal: true,
		definition: "each client has an order of all writes and its own reads that explains those reads and keeps " +
			"the causal order (causal memory). Clients need not agree on concurrent writes, as they must in causal+.",
	},
	{
		name: FIFO, adjective: "FIFO consistent", perClient: true,
		definition: "each client has an order of all writes and its own reads that explains those reads and keeps " +
			"the order of each client (PRAM).",
	},
}

var linearizable, sequential = models[0], models[1]

// FIFO is the name of the model that only histories in text are checked for.
const FIFO = "fifo"

// obstacle returns why the model does not apply to a history, or "".
func (m model) obstacle(h *history) string {
	switch {
	case m.realTime && !h.timed:
		return "it needs real time, written as bars: |--W(x)1--|"
	case m.perClient && h.ofKind(swaps) != 0:
		return "it is not defined for compare-and-set"
	}
	return ""
}
