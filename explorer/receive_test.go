package explorer_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// parcel goes from one of two depots to the other, three times in all.
type parcel struct {
	From, To node
	Hops     uint8
}

func (p parcel) Ends() (from, to any) { return p.From, p.To }

// depots has a network of each kind, of which one is used.
type depots struct {
	Net  spec.Fn[node, depot, [2]depot]
	Set  spec.Messages[parcel]
	Bag  spec.MessageBag[parcel]
	FIFO spec.FIFO[parcel]
}

type depot struct {
	Sent bool
	Seen spec.Seq[uint8]
}

// Actions that Receive do what handlers do, over each kind of network: written in both ways, a
// model has the same states.
func TestReceiveAsHandlersDo(t *testing.T) {
	nodes := spec.NewDomain[node](2)
	for name, channel := range map[string]func(*depots) spec.Channel[parcel]{
		"Messages":   func(s *depots) spec.Channel[parcel] { return &s.Set },
		"MessageBag": func(s *depots) spec.Channel[parcel] { return &s.Bag },
		"FIFO":       func(s *depots) spec.Channel[parcel] { return &s.FIFO },
	} {
		t.Run(name, func(t *testing.T) {
			net := &spec.Network[depots, node, depot, parcel]{
				Channel: channel, Node: func(s *depots, n node) *depot { return s.Net.At(n) },
				From: func(p *parcel) node { return p.From }, To: func(p *parcel) node { return p.To },
			}
			receive := func(d *depot, p parcel) (next parcel, ok bool) {
				if d.Seen.Len() == 3 {
					return p, false
				}
				d.Seen.Append(p.Hops)
				return parcel{p.To, p.From, p.Hops + 1}, true
			}
			post := spec.ForAll2("Post", nodes.Pairs(), func(s *depots, from, to node) bool {
				if s.Net.At(from).Sent {
					return false
				}
				s.Net.At(from).Sent = true
				net.Send(s, parcel{from, to, 0})
				net.Send(s, parcel{from, to, 0})
				net.Send(s, parcel{from, to, 10})
				return true
			})
			m := spec.Model[depots]{Name: "depots", Domains: []spec.AnyDomain{nodes}, Init: spec.Only(depots{}), AllowDeadlock: true}
			count := func(receive spec.Action[depots]) [3]int {
				m.Actions = []spec.Action[depots]{post, receive}
				r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{NoReduction: true})
				if err != nil {
					t.Fatal(err)
				}
				return [3]int{int(r.Generated), int(r.Distinct), r.Depth}
			}
			got := count(spec.Receive("Receive", channel, func(s *depots, p parcel) bool {
				next, ok := receive(s.Net.At(p.To), p)
				if ok && next.Hops%10 < 3 {
					channel(s).Send(next)
				}
				return ok
			}))
			m.Network = net
			want := count(spec.Handle("Receive", net, func(d *depot, p parcel, out *spec.Outbox[parcel]) bool {
				next, ok := receive(d, p)
				if ok && next.Hops%10 < 3 {
					out.Send(next)
				}
				return ok
			}))
			if got != want || got[1] < 50 {
				t.Errorf("generated, distinct, depth: %v, and %v with handlers", got, want)
			}
		})
	}
}

// What an action that Receives cannot be combined with is refused in a line, and who tells whom
// stands in traces.
func TestReceive(t *testing.T) {
	nodes := spec.NewDomain[node](2)
	receive := func(channel func(*depots) spec.Channel[parcel]) spec.Action[depots] {
		return spec.Receive("Receive", channel, func(s *depots, p parcel) bool { s.Net.At(p.To).Sent = true; return true })
	}
	bag := func(s *depots) spec.Channel[parcel] { return &s.Bag }
	post := spec.ForAll2("Post", nodes.Pairs(), func(s *depots, from, to node) bool { s.Bag.Send(parcel{from, to, 0}); return true })
	base := spec.Model[depots]{Name: "depots", Domains: []spec.AnyDomain{nodes}, Init: spec.Only(depots{})}
	for want, change := range map[string]func(*spec.Model[depots]){
		"cannot be combined with Model.Network": func(m *spec.Model[depots]) {
			m.Network = &spec.Network[depots, node, depot, parcel]{}
			m.Actions = []spec.Action[depots]{receive(bag)}
		},
		"a FIFO orders its links by node": func(m *spec.Model[depots]) {
			m.Symmetry = m.Domains
			m.Actions = []spec.Action[depots]{receive(func(s *depots) spec.Channel[parcel] { return &s.FIFO })}
		},
	} {
		m := base
		change(&m)
		if _, err := m.Untyped().Compile(machine.CompileOptions{}); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("error %v, want a line with %q", err, want)
		}
	}
	m := base
	m.Actions = []spec.Action[depots]{post, receive(bag)}
	m.Properties = []spec.Property[depots]{spec.Invariant("Lost", func(s *depots) error {
		for n := range nodes.All() {
			if s.Net.At(n).Sent {
				return errors.New("received")
			}
		}
		return nil
	})}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	trace := r.Violation().Trace
	sent, last := trace[1].InFlight, trace[len(trace)-1]
	if len(trace) != 3 || len(sent) != 1 || !slices.Equal(last.Received, sent) || last.Node != sent[0].To || len(last.InFlight) != 0 {
		t.Errorf("%d states; %v was sent; %s received %v, and %v are left", len(trace), sent, last.Node, last.Received, last.InFlight)
	}
}
