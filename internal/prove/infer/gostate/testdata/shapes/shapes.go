// Package shapes is a model whose state has every kind of field from which predicates are derived.
package shapes

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// Node is a process.
type Node struct{ spec.Index }

func (n Node) String() string { return spec.Name("n", n) }

// Round is an integer that indexes an array.
type Round int8

type color uint8

func (c color) String() string { return [...]string{"red", "*/ \"green\""}[c] }

type message struct {
	Type     string
	From, To Node
	Round    Round
	Body     struct {
		OK    bool
		Count uint16
	}
}

type local struct {
	color
	Round Round
	Peer  Node
	Heard [4]spec.Subset[Node]
	Log   spec.Vec[Round, [2]Round]
}

// State is the state.
type State struct {
	Nodes  spec.Fn[Node, local, [4]local]
	flag   bool
	Count  uint32
	Bits   spec.Bits
	Lists  spec.Fn[Node, []bool, [4][]bool]
	Queue  spec.Seq[Node]
	Set    spec.Set[struct{ N int }]
	Sent   spec.Messages[message]
	Flight spec.MessageBag[message]
}

// Nodes is the domain.
var Nodes = spec.NewDomain[Node](3)

// States returns random states.
func States() (all []State) {
	r, nodes := rand.New(rand.NewPCG(1, 1)), slices.Collect(Nodes.All())
	node := func() Node { return nodes[r.IntN(3)] }
	for range 60 {
		var s State
		for range r.IntN(40) {
			n, m := s.Nodes.At(node()), message{Type: "ask", From: node(), To: node(), Round: Round(r.IntN(2))}
			if r.IntN(2) == 0 {
				m.Type, m.Body.OK, m.Body.Count = "tell", r.IntN(2) == 0, uint16(r.IntN(2))
			}
			switch r.IntN(8) {
			case 0:
				n.color, n.Round, n.Peer = color(r.IntN(2)), Round(r.IntN(3)-1), node()
			case 1:
				n.Heard[r.IntN(2)] = spec.SubsetOf(node(), node())
			case 2:
				if n.Log.Len() < 2 {
					n.Log.Append(m.Round)
				}
			case 3:
				s.flag, s.Count = !s.flag, uint32(r.IntN(3))
				s.Bits.Add(r.IntN(3))
				s.Set.Add(struct{ N int }{r.IntN(3)})
			case 4:
				if list := s.Lists.At(node()); len(*list) < 2 && s.Queue.Len() < 2 {
					*list = append(*list, m.Body.OK)
					s.Queue.Append(node())
				}
			case 5:
				for range 1 + r.IntN(2) {
					s.Flight.Send(m)
				}
			default:
				s.Sent.Send(m)
			}
		}
		all = append(all, s)
	}
	return all
}

// Quiet is a named predicate that is defined for rounds 0 and 1 only.
func Quiet(s *State, n Node, r Round) bool { return s.Nodes.At(n).Heard[r].Empty() }

// Model has those states as initial states.
func Model() spec.Model[State] {
	return spec.Model[State]{
		Name: "shapes", Domains: []spec.AnyDomain{Nodes}, Init: slices.Values(States()),
		Actions:    []spec.Action[State]{spec.Do("Stay", func(*State) bool { return true })},
		Properties: []spec.Property[State]{spec.Invariant("Fine", func(*State) error { return nil })},
		Induction: &spec.Induction[State]{Predicates: []spec.Predicate[State]{
			spec.NewPredicate2("Quiet", Nodes.All(), spec.Only[Round](0, 1), Quiet),
		}},
	}
}

// Print writes what each lemma says about each state.
func Print(w io.Writer, lemmas *spec.Induction[State]) {
	m := Model()
	m.Induction = lemmas
	untyped := m.Untyped()
	for _, l := range untyped.Induction.Lemmas {
		for s := range untyped.Init {
			_, _ = fmt.Fprintln(w, l.Name, l.Cases[0].Check(s))
		}
	}
}
