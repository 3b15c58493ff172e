package question_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type signal struct{ From, To string }

func (m signal) Ends() (from, to any) { return m.From, m.To }

type signals struct {
	Net   spec.Messages[signal]
	Count int
	Got   bool
}

// signalling declares no nodes. A client greets the server and a store; last also does, after many steps.
func signalling(last string) *catalog.Entry {
	const late = 1500 // beyond the sample in which nodes are looked for
	step := func(s *signals) bool {
		switch s.Count++; s.Count {
		case 1:
			s.Net.Send(signal{"client", "server"})
			s.Net.Send(signal{"client", "store"})
		case late:
			s.Net.Send(signal{last, "server"})
		}
		return true
	}
	get := func(s *signals, m signal) bool { s.Got = s.Got || m.To == "server"; return true }
	return &catalog.Entry{Name: "signals", New: func(catalog.Constants) (catalog.Checkable, error) {
		return spec.Model[signals]{Name: "signals", Init: spec.Only(signals{}), Actions: []spec.Action[signals]{
			spec.Do("Step", step).Bound("count", func(s *signals) bool { return s.Count < late }),
			spec.Receive("Get", func(s *signals) spec.Channel[signal] { return &s.Net }, get),
		}}, nil
	}}
}

func TestPartitionFindsTheNodesOfReceive(t *testing.T) {
	expectReach(t, signalling("client"), nil, during("client | others", "got"), false)
	expectReach(t, signalling("client"), nil, during("store | others", "got"), true)
	for last, want := range map[string]string{"": "has no sender", "admin": "list all nodes in catalog.Links"} {
		p := poseAt(t, signalling(last), nil, during("client | others", "got"))
		if r, err := explorer.Check(t.Context(), p.model, explorer.CheckOptions{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("a late message from %q: got %+v, %v", last, r, err)
		}
	}
}
