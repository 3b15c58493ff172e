package play_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/spec"
)

type hop struct {
	From, To string
	Number   int
}

func (h hop) Ends() (from, to any) { return h.From, h.To }
func (h hop) String() string       { return fmt.Sprint("hop", h.Number) }

type relaying struct {
	Sent int
	Net  spec.FIFO[hop]
}

// relay passes numbered messages from a sender through a proxy to a store, which no first step mentions.
func relay(sender string) *catalog.Entry {
	send := func(s *relaying) bool { s.Sent++; s.Net.Send(hop{sender, "proxy", s.Sent}); return true }
	pass := func(s *relaying, h hop) bool {
		if h.To == "proxy" {
			s.Net.Send(hop{"proxy", "store", h.Number})
		}
		return true
	}
	return &catalog.Entry{Name: "relay", New: func(catalog.Constants) (spec.Checkable, error) {
		return spec.Model[relaying]{Name: "relay", Init: spec.Only(relaying{}), Actions: []spec.Action[relaying]{
			spec.Do("Send", send).Bound("sent < 2", func(s *relaying) bool { return s.Sent < 2 }),
			spec.Receive("Pass", func(s *relaying) spec.Channel[hop] { return &s.Net }, pass),
		}}, nil
	}}
}

func TestStoriesOfReceive(t *testing.T) {
	for _, c := range []struct{ sender, story, want string }{
		{"client", "Send\nSend\nclient -> proxy\nclient -> proxy\nproxy -> store\nproxy -> store", "possible"},
		{"client", "Send\nSend\nclient -> proxy: hop2", "impossible: line 3: hop2 cannot overtake hop1"},
		{"client", "Send\npartition store | others\nclient -> proxy\nheal\nproxy -> store", "possible"},
		{"client", "Send\npartition store | others\nclient -> proxy\nproxy -> store", "proxy cannot reach store"},
		{"", "Send\nproxy -> store", "error: the message hop1 has no sender"},
		{"", "Send\npartition store | proxy", "error: the message hop1 has no sender"},
		{"", "Send\nSend", "possible"},
	} {
		got := "possible"
		if a, err := replay(relay(c.sender), asking.Question{Story: c.story}); err != nil {
			got = "error: " + err.Error()
		} else if a.Outcome.Impossible != "" {
			got = "impossible: " + a.Outcome.Impossible
		}
		if !strings.Contains(got, c.want) || c.want == "possible" && got != c.want {
			t.Errorf("%q: got %s; want %s", c.story, got, c.want)
		}
	}
}
