package play_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/models/mutex"
	"github.com/mcheck/mcheck/spec"
)

type writer struct{ spec.Index }

func (w writer) String() string { return spec.Name("w", w) }

type card struct {
	From, To writer
	Number   uint8
}

func (c card) String() string { return fmt.Sprint("card", c.Number) }

type post struct {
	Sent, Read spec.Fn[writer, uint8, [2]uint8]
	Cards      spec.FIFO[card]
}

// postal sends numbered cards through a spec.FIFO.
var postal = catalog.Entry{Name: "post", New: func(catalog.Constants) (spec.Checkable, error) {
	writers := spec.NewDomain[writer](2)
	net := &spec.Network[post, writer, uint8, card]{
		Channel: func(s *post) spec.Channel[card] { return &s.Cards },
		Node:    func(s *post, w writer) *uint8 { return s.Read.At(w) },
		From:    func(c *card) writer { return c.From },
		To:      func(c *card) writer { return c.To },
	}
	write := func(s *post, from, to writer) bool {
		*s.Sent.At(from)++
		net.Send(s, card{from, to, s.Sent.Get(from)})
		return true
	}
	read := func(last *uint8, c card, _ *spec.Outbox[card]) bool {
		*last = c.Number
		return true
	}
	return spec.Model[post]{
		Name: "post", Domains: []spec.AnyDomain{writers}, Init: spec.Only(post{}), Network: net,
		Actions: []spec.Action[post]{spec.ForAll2("Write", writers.Pairs(), write), spec.Handle("Read", net, read)},
	}, nil
}}

func TestNoOvertaking(t *testing.T) {
	const written = "Write(w1, w2)\nWrite(w1, w2)\n"
	const requested = "Request(p1)\nRequest(p2)\np2 -> p1\n" // p1's acknowledgement is behind its request
	for _, c := range []struct {
		model       *catalog.Entry
		story, want string
	}{
		{&postal, written + "w1 -> w2\nw1 -> w2", "possible"},
		{&postal, written + "w1 -> w2: card2", "impossible: line 3: card2 cannot overtake card1"},
		{&mutex.Protocol, requested + "p1 -> p2\np1 -> p2", "possible"},
		{&mutex.Protocol, requested + "p1 -> p2: last", "error: line 4: p2 cannot receive Acknowledge now"},
	} {
		got := "possible"
		if a, err := replay(c.model, asking.Question{Story: c.story}); err != nil {
			got = "error: " + err.Error()
		} else if a.Outcome.Impossible != "" {
			got = "impossible: " + a.Outcome.Impossible
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%q: got %s, expected %s", c.story, got, c.want)
		}
	}
}
