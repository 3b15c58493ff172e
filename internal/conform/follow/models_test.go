package follow_test

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

type order struct {
	ID     string
	Amount int
}

type row struct {
	order
	Sent bool
}

type shop struct {
	Orders   map[string]int
	Outbox   []*row
	InFlight *row // relay: published, not yet marked
	Topic    []order
	Offset   int
	Pending  *order // consumer: applied, not yet recorded
	Seen     map[string]bool
	Balance  int
	Crashes  int
}

func outbox(bug string) spec.Model[shop] {
	return spec.Model[shop]{
		Name: "outbox", AllowDeadlock: true,
		Init: spec.Only(shop{Orders: map[string]int{}, Seen: map[string]bool{}}),
		Actions: []spec.Action[shop]{
			spec.ForAllIn("PlaceOrder", []string{"a", "b"}, func(s *shop, id string) bool {
				if _, ok := s.Orders[id]; ok {
					return false
				}
				s.Orders[id] = 10
				s.Outbox = append(s.Outbox, &row{order: order{id, 10}})
				return true
			}),
			spec.Do("Publish", func(s *shop) bool {
				i := slices.IndexFunc(s.Outbox, func(r *row) bool { return !r.Sent })
				if i < 0 || s.InFlight != nil {
					return false
				}
				s.InFlight = s.Outbox[i]
				s.Topic = append(s.Topic, s.InFlight.order)
				return true
			}),
			spec.Do("MarkSent", func(s *shop) bool {
				if s.InFlight == nil {
					return false
				}
				s.InFlight.Sent, s.InFlight = true, nil
				return true
			}),
			spec.Do("Consume", func(s *shop) bool {
				if s.Pending != nil || s.Offset == len(s.Topic) {
					return false
				}
				e := s.Topic[s.Offset]
				if !s.Seen[e.ID] {
					s.Balance += e.Amount
					if bug != "late-dedup" {
						s.Seen[e.ID] = true
					}
				}
				s.Pending = &e
				return true
			}),
			spec.Do("Ack", func(s *shop) bool {
				if s.Pending == nil {
					return false
				}
				s.Seen[s.Pending.ID] = true
				s.Pending = nil
				s.Offset++
				return true
			}),
			spec.ForAllIn("Crash", []string{"relay", "consumer"}, func(s *shop, who string) bool {
				if s.Crashes == 2 {
					return false
				}
				s.Crashes++
				if who == "relay" {
					s.InFlight = nil
				} else {
					s.Pending = nil
				}
				return true
			}),
		},
	}
}

var outboxEntry = catalog.Entry{
	Name: "outbox",
	Bugs: []catalog.Bug{{Name: "late-dedup", Violates: "NoDoubleCharge"}},
	New:  func(c catalog.Constants) (spec.Checkable, error) { return outbox(c.Bug), nil },
}

type packet struct {
	From, To string
	Kind     string
	Value    int
	Token    int
}

type reader struct {
	Busy  bool
	Token int
}

type site struct {
	DB      int
	Cached  *int
	Lease   int
	Tokens  int
	Readers map[string]*reader
	Net     []packet
}

func (s *site) send(m packet) { s.Net = append(s.Net, m) }

func cache(bug string) spec.Model[site] {
	return spec.Model[site]{
		Name: "cache",
		Init: spec.Only(site{Readers: map[string]*reader{"r1": {}, "r2": {}}}),
		Actions: []spec.Action[site]{
			spec.ForAllIn("Get", []string{"r1", "r2"}, func(s *site, r string) bool {
				if s.Readers[r].Busy {
					return false
				}
				s.Readers[r].Busy = true
				s.send(packet{From: r, To: "cache", Kind: "get"})
				return true
			}),
			spec.Do("Write", func(s *site) bool {
				if s.DB == 2 {
					return false
				}
				s.DB++
				s.send(packet{From: "db", To: "cache", Kind: "invalidate"})
				return true
			}),
			spec.ForEachIn("Deliver", func(s *site) []packet { return s.Net }, func(s *site, m packet) bool {
				for i := range s.Net {
					if s.Net[i] == m {
						s.Net = append(s.Net[:i], s.Net[i+1:]...)
						break
					}
				}
				switch m.Kind {
				case "get":
					if s.Cached != nil || s.Lease != 0 {
						s.Readers[m.From].Busy = false
						break
					}
					s.Tokens++
					s.Lease = s.Tokens
					s.send(packet{From: "cache", To: m.From, Kind: "miss", Token: s.Lease})
				case "miss":
					s.Readers[m.To].Busy = false
					s.send(packet{From: m.To, To: "cache", Kind: "set", Value: s.DB, Token: m.Token})
				case "set":
					if m.Token == s.Lease || bug == "any-lease" && s.Lease != 0 {
						s.Cached, s.Lease = &m.Value, 0
					}
				case "invalidate":
					s.Cached, s.Lease = nil, 0
				}
				return true
			}),
		},
	}
}

var cacheEntry = catalog.Entry{
	Name: "cache",
	Bugs: []catalog.Bug{{Name: "any-lease"}},
	New:  func(c catalog.Constants) (spec.Checkable, error) { return cache(c.Bug), nil },
}

// counter has a bound on Tick, and Alarm needs ten ticks. Set takes its value from a range, and Close needs Open.
var counter = func() catalog.Entry {
	type state struct {
		Ticks, Value int
		Open         bool
	}
	return catalog.Single(spec.Model[state]{
		Name: "counter", Init: spec.Only(state{}),
		Actions: []spec.Action[state]{
			spec.Do("Tick", func(s *state) bool { s.Ticks++; return true }).
				Bound("ticks < 2", func(s *state) bool { return s.Ticks < 2 }),
			spec.Do("Alarm", func(s *state) bool { return s.Ticks >= 10 }),
			spec.ForAllIn("Set", []int{0, 1, 2}, func(s *state, v int) bool { s.Value = v; return true }),
			spec.Do("Open", func(s *state) bool { s.Open = true; return true }),
			spec.Do("Close", func(s *state) bool { was := s.Open; s.Open = false; return was }),
		},
	})
}()
