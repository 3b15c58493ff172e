package audit_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

type note struct {
	Text     string
	From, To string
}

func (m note) Ends() (from, to any) { return m.From, m.To }
func (m note) String() string       { return m.Text }

type state struct {
	Net    spec.FIFO[note]
	Down   bool
	Now    int
	Losses int
	Got    int
	Noise  [8]int8
}

type (
	model   = spec.Model[state]
	action  = spec.Action[state]
	handler = func(*state, note) bool
)

func network(s *state) spec.Channel[note] { return &s.Net }

// serving has a server with some messages from a client in flight.
func serving(sent string, serve handler, env spec.Environment, others ...action) model {
	var first state
	for text := range strings.FieldsSeq(sent) {
		first.Net.Send(note{text, "client", "server"})
	}
	return model{
		Name: "serving", Init: spec.Only(first), Environment: env,
		Actions: append([]action{spec.Receive("Serve", network, serve)}, others...),
	}
}

func compile(t *testing.T, m spec.Checkable) *machine.Machine {
	t.Helper()
	compiled, err := m.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return compiled
}

func run(t *testing.T, m spec.Checkable) audit.Findings {
	t.Helper()
	return audit.Run(t.Context(), compile(t, m), 0)
}

func length(end *audit.State) (steps int) {
	for ; end.Before != nil; end = end.Before {
		steps++
	}
	return steps
}

func accept(s *state, _ note) bool { s.Got++; return true }

// refusing refuses the message "old" while a condition holds.
func refusing(while func(*state) bool) handler {
	return func(s *state, m note) bool { return (m.Text != "old" || !while(s)) && accept(s, m) }
}

func always(*state) bool { return true }

// noise multiplies the states of a model by 3^8, which is more than an audit visits, and comes to rest.
var noise = spec.ForAll("Noise", spec.Range(0, 7), func(s *state, k int) bool {
	if s.Noise[k] == 2 {
		return false
	}
	s.Noise[k]++
	return true
})

func TestBlockedLinks(t *testing.T) {
	tick := func(limit int) action {
		return spec.Do("Tick", func(s *state) bool { s.Now++; return true }).
			Bound("time", func(s *state) bool { return s.Now < limit })
	}
	lose := func(limit int) action {
		return spec.Receive("Lose", network, func(s *state, _ note) bool { s.Losses++; return true }).
			Bound("losses", func(s *state, _ note) bool { return s.Losses < limit })
	}
	dropOld := func(s *state) bool { return s.Net.Drop(note{"old", "client", "server"}) }
	discardsOld := func(s *state, m note) bool { return m.Text == "old" || accept(s, m) }
	early := refusing(func(s *state) bool { return s.Now < 2 })
	lossy, restarts := spec.Environment{"Lose": spec.Loss}, spec.Environment{"Restart": spec.Restart}
	for name, c := range map[string]struct {
		model model
		steps int // to the blocked state, or -1
	}{
		"refused":              {serving("a old b", refusing(always), nil), 1},
		"several refused":      {serving("old old b", refusing(always), nil), 0},
		"with a bounded clock": {serving("old b", refusing(always), nil, tick(2)), 0},
		"no loss is left":      {serving("old old b", refusing(always), lossy, lose(1)), 1},
		"until a restart":      {serving("old b", refusing(always), restarts, spec.Do("Restart", dropOld)), 0},
		"too late":             {serving("old b", refusing(func(s *state) bool { return s.Now == 1 }), nil, stop), 1},
		"nothing behind it":    {serving("a old", refusing(always), nil), -1},
		"discarded":            {serving("old b", discardsOld, nil), -1},
		"all are refused":      {serving("old b", func(*state, note) bool { return false }, nil), -1},
		"the rest is ignored":  {serving("old b", func(_ *state, m note) bool { return m.Text != "old" }, nil), -1},
		"deferred":             {serving("old b", early, nil, tick(2)), -1},
		"deferred past bounds": {serving("old b", early, nil, tick(1)), -1},
		"can be lost":          {serving("old b", refusing(always), lossy, lose(9)), -1},
		"dropped by a step":    {serving("old b", refusing(always), nil, spec.Do("Purge", dropOld)), -1},
	} {
		switch b := run(t, c.model).Blocked; {
		case b == nil && c.steps >= 0, b != nil && c.steps < 0:
			t.Errorf("%s: got %+v", name, b)
		case b != nil:
			got, want := fmt.Sprint(b.From, b.To, b.Refused, b.Behind, length(b.At)), fmt.Sprint("clientserveroldb", c.steps)
			if got != want {
				t.Errorf("%s: got %s; want %s", name, got, want)
			}
		}
	}
}

// stop takes one step.
var stop = spec.Do("Stop", func(s *state) bool {
	if s.Now == 1 {
		return false
	}
	s.Now = 1
	return true
})

// In the first model, the successors of the initial state are too many to decide the link there. In the second, no
// message is sent before the end.
func TestBlockedLinkOfLargeModel(t *testing.T) {
	late := spec.Do("Send", func(s *state) bool {
		if slices.Min(s.Noise[:]) < 2 || s.Net.Len() > 0 {
			return false
		}
		s.Net.Send(note{"old", "client", "server"})
		s.Net.Send(note{"b", "client", "server"})
		return true
	})
	refuses := refusing(always)
	for _, m := range []model{serving("old b", refuses, nil, noise), serving("", refuses, nil, noise, late)} {
		if f := run(t, m); f.Blocked == nil || f.Complete {
			t.Errorf("got %+v", f)
		}
	}
	waits := refusing(func(s *state) bool { return slices.Min(s.Noise[:]) < 2 })
	if b := run(t, serving("old b", waits, nil, noise)).Blocked; b != nil {
		t.Errorf("a message that waits long blocks its link: %+v", b)
	}
}

func down(s *state) bool {
	if s.Down || s.Now > 0 {
		return false
	}
	s.Down, s.Now = true, 1
	return true
}

func up(s *state) bool {
	if !s.Down {
		return false
	}
	s.Down = false
	return true
}

func TestCrashedNodes(t *testing.T) {
	crash, unnamed := spec.Do("Crash", down).By("server"), spec.Do("Crash", down)
	closes := spec.Do("Crash", func(s *state) bool {
		enabled := down(s)
		if enabled {
			s.Net.DropFunc(func(note) bool { return true })
		}
		return enabled
	}).By("server")
	retry := spec.Do("Retry", func(s *state) bool {
		if s.Net.Len() > 0 || s.Got > 1 {
			return false
		}
		s.Net.Send(note{"again", "client", "server"})
		return true
	}).By("client")
	guarded := func(s *state, m note) bool { return !s.Down && accept(s, m) }
	discards := func(s *state, m note) bool { return s.Down || accept(s, m) }
	replying := func(serve handler) handler {
		return func(s *state, m note) bool {
			if m.To == "client" {
				return accept(s, m)
			}
			served := serve(s, m)
			if served {
				s.Net.Send(note{"reply", "server", "client"})
			}
			return served
		}
	}
	env := spec.Environment{"Crash": spec.Crash}
	recovers := spec.Environment{"Crash": spec.Crash, "Up": spec.Recover}
	lossy := spec.Environment{"Crash": spec.Crash, "Lose": spec.Loss}
	revive := spec.ForAll("Replace", spec.Only("server"), func(s *state, _ string) bool { return up(s) }).
		By(func(*state, string) string { return "admin" })
	for name, c := range map[string]struct {
		model model
		node  string
		steps int // of the run, or 0 if there is none
	}{
		"no guard":            {serving("a", accept, env, crash), "server", 2},
		"a later message":     {serving("a", accept, env, closes, retry), "server", 3},
		"stops nobody":        {serving("a b", replying(accept), env, unnamed), "", 3},
		"guarded":             {serving("a", guarded, env, crash, retry), "", 0},
		"discards":            {serving("a", discards, env, crash, retry), "", 0},
		"another receives":    {serving("a b", replying(guarded), env, crash), "", 0},
		"stops one of two":    {serving("a b", replying(guarded), env, unnamed), "", 0},
		"may be the sender's": {serving("a", accept, env, unnamed), "", 0},
		"recovers":            {serving("a", guarded, recovers, crash, spec.Do("Up", up).By("admin")), "", 0},
		"recovers undeclared": {serving("a", guarded, env, crash, spec.Do("Up", up).By("server")), "", 0},
		"nameless recovery":   {serving("a", guarded, env, crash, spec.Do("Up", up)), "", 0},
		"revived by another":  {serving("a", guarded, env, crash, revive), "", 0},
		"loses":               {serving("a", guarded, lossy, crash, spec.Receive("Lose", network, accept)), "", 0},
		"a restart":           {serving("a", accept, spec.Environment{"Crash": spec.Restart}, crash), "", 0},
	} {
		got := run(t, c.model).Crashed
		if (got == nil) != (c.steps == 0) || got != nil && (got.Node != c.node || length(got.At) != c.steps) {
			t.Errorf("%s: got %+v; want %q after %d steps", name, got, c.node, c.steps)
		}
	}
}

// numbered goes between a client and a server that are both called 1.
type numbered struct{ Reply bool }

type (
	clientID int
	serverID int
)

func (m numbered) Ends() (from, to any) {
	if m.Reply {
		return serverID(1), clientID(1)
	}
	return clientID(1), serverID(1)
}

func TestNodesThatPrintAlike(t *testing.T) {
	type state struct {
		Net       spec.MessageBag[numbered]
		Down, Got bool
	}
	var first state
	first.Net.Send(numbered{Reply: true})
	m := spec.Model[state]{
		Name: "alike", Init: spec.Only(first), Environment: spec.Environment{"Crash": spec.Crash},
		Actions: []spec.Action[state]{
			spec.ForAll("Crash", spec.Only(serverID(1)), func(s *state, _ serverID) bool { s.Down = true; return true }),
			spec.Receive("Get", func(s *state) spec.Channel[numbered] { return &s.Net },
				func(s *state, _ numbered) bool { s.Got = true; return true }),
		},
	}
	if got := run(t, m).Crashed; got != nil {
		t.Errorf("the client is taken for the server: %+v", got)
	}
	if _, err := audit.Nodes(compile(t, m)); !strings.Contains(fmt.Sprint(err), "both called 1") {
		t.Errorf("got %v", err)
	}
}

func TestIdleFaults(t *testing.T) {
	m := serving("a", accept,
		spec.Environment{"Idle": spec.Restart, "Late": spec.Restart, "Never": spec.Fault, "Ask": spec.Request},
		spec.Do("Idle", always), spec.Do("Ask", always), spec.Do("Never", func(*state) bool { return false }),
		spec.Do("Late", func(s *state) bool { s.Got = 0; return true }))
	if f := run(t, m); !slices.Equal(f.IdleFaults, []int{1}) || !f.Complete {
		t.Errorf("got %+v; want only Idle", f)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if f := audit.Run(ctx, compile(t, m), 0); f.Complete {
		t.Errorf("after a stop: %+v", f)
	}
}

func TestNodes(t *testing.T) {
	late := func(from string) model {
		return serving("a", accept, nil, noise, spec.Do("Send", func(s *state) bool {
			if slices.Min(s.Noise[:]) < 2 || s.Down {
				return false
			}
			s.Down = true
			s.Net.Send(note{"alarm", from, "server"})
			return true
		}))
	}
	if got, err := audit.Nodes(compile(t, late("admin"))); err != nil || fmt.Sprint(got) != "[admin client server]" {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := audit.Nodes(compile(t, late(""))); !strings.Contains(fmt.Sprint(err), "alarm has no sender") {
		t.Errorf("got %v", err)
	}
}

func TestFaultsThatOnlyCount(t *testing.T) {
	nothing := func(*state) {}
	reads := func(s *state, m note) bool { return (m.Text == "a" || s.Losses == 0) && accept(s, m) }
	copies := func(s *state, _ note) bool { s.Now = s.Losses; return true }
	for name, c := range map[string]struct {
		serve  handler
		effect func(*state)
		early  bool // the fault is possible only at the start
		want   []int
	}{
		"only counts":       {accept, nothing, false, []int{1}},
		"erases":            {accept, func(s *state) { s.Got = 0 }, false, nil},
		"sets a flag":       {accept, func(s *state) { s.Down = true }, false, nil},
		"read by a guard":   {reads, nothing, false, nil},
		"read much later":   {reads, nothing, true, nil},
		"copied by another": {copies, nothing, false, nil},
	} {
		restart := spec.Do("Restart", func(s *state) bool {
			if c.early && s.Got > 0 {
				return false
			}
			s.Losses++
			c.effect(s)
			return true
		}).Bound("restarts", func(s *state) bool { return s.Losses < 1 })
		f := run(t, serving("a a b", c.serve, spec.Environment{"Restart": spec.Restart}, restart))
		if !slices.Equal(f.CountingFaults, c.want) {
			t.Errorf("%s: got %v; want %v", name, f.CountingFaults, c.want)
		}
	}
}

func TestRecoveriesThatLeaveTheNodeDown(t *testing.T) {
	isDown := func(s *state) bool { return s.Down }
	for name, c := range map[string]struct {
		guard func(*state) bool
		stays bool // down
		limit int  // of recoveries
		want  []int
	}{
		"comes back":            {isDown, false, 1, nil},
		"stays down":            {isDown, true, 1, []int{2}},
		"restarts at any time":  {always, true, 1, nil},
		"excluded by its bound": {isDown, true, 0, nil},
	} {
		crash := spec.Do("Crash", func(s *state) bool { s.Down = true; return true })
		recovers := spec.Do("Recover", func(s *state) bool {
			if !c.guard(s) {
				return false
			}
			s.Down, s.Got = c.stays, 0
			s.Losses++
			return true
		}).Bound("recoveries", func(s *state) bool { return s.Losses < c.limit })
		f := run(t, serving("a", accept, spec.Environment{"Recover": spec.Recover}, crash, recovers))
		if !slices.Equal(f.IdleRecoveries, c.want) {
			t.Errorf("%s: got %v; want %v", name, f.IdleRecoveries, c.want)
		}
	}
}

// A fault that the search has never taken cannot be cleared, so examining it would use up the whole budget.
func TestUnusedFaultIsNotExamined(t *testing.T) {
	calls := 0
	m := model{
		Name: "quiet", Init: spec.Only(state{}), Environment: spec.Environment{"Lose": spec.Loss, "Mend": spec.Recover},
		Actions: []action{
			spec.Do("Lose", func(*state) bool { calls++; return false }),
			spec.Do("Mend", func(*state) bool { calls++; return false }),
		},
	}
	if f := audit.Run(t.Context(), compile(t, m), 1, "Lose", "Mend"); !f.Complete || calls > 0 {
		t.Errorf("got %+v after %d calls of the actions; want none", f, calls)
	}
}

// The fault does more than count only where its bound refuses it. A larger bound would show that.
func TestFaultThatMattersBeyondItsBound(t *testing.T) {
	m := model{
		Name: "late", Init: spec.Only(state{}), Environment: spec.Environment{"Lose": spec.Loss},
		Actions: []action{
			spec.Do("Tick", func(s *state) bool { s.Now = 1; return true }),
			spec.Do("Lose", func(s *state) bool { s.Losses, s.Down = s.Losses+1, s.Now == 1; return true }).
				Bound("early", func(s *state) bool { return s.Losses == 0 && s.Now == 0 }),
		},
	}
	if f := audit.Run(t.Context(), compile(t, m), 0); f.CountingFaults != nil {
		t.Errorf("got %+v; want no finding", f)
	}
}
