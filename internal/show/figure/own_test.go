package figure

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

type packet struct {
	Kind     string
	From, To int
}

func (p packet) Ends() (from, to any) { return p.From, p.To }
func (p packet) String() string       { return p.Kind }

func TestOwnModelWithNumberedNodes(t *testing.T) {
	type state struct {
		Heard  [2]bool
		Slots  [2]int
		Events map[int]string
		Net    spec.FIFO[packet]
	}
	dial := func(s *state) bool { s.Net.Send(packet{"Hello", 0, 1}); return true }
	answer := func(s *state, p packet) bool {
		s.Heard[p.To], s.Slots[0] = true, 5
		s.Net.Send(packet{"Ack", 1, 0})
		s.Net.Send(packet{"Close", 1, 0})
		return true
	}
	poll := func(s *state) bool {
		if s.Heard[1] {
			s.Events[7] = "seen"
		}
		return s.Heard[1]
	}
	result, err := explorer.Check(t.Context(), spec.Model[state]{
		Name: "dial", Init: spec.Only(state{Events: map[int]string{}}),
		Actions: []spec.Action[state]{
			spec.Do("Dial", dial).By("0"), spec.Do("Poll", poll),
			spec.Receive("Answer", func(s *state) spec.Channel[packet] { return &s.Net }, answer),
		},
		Properties: []spec.Property[state]{spec.Invariant("Quiet", func(s *state) error {
			if len(s.Events) > 0 {
				return errors.New("there is an event")
			}
			return nil
		})},
	}, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	v, o := result.Violations[0], Options{own: true}
	d := newDiagram(newStory(v, o))
	if expected := []string{"0", "1", "environment"}; !slices.Equal(d.lanes, expected) {
		t.Errorf("lanes: %v, expected %v", d.lanes, expected)
	}
	if badges := d.node(3, "1").Badges; !slices.Equal(badges, []string{"heard = true"}) {
		t.Errorf("node 1 has %q, expected only heard", badges)
	}
	if badges := d.node(3, "").Badges; !slices.Contains(badges, "events[7] = seen") {
		t.Errorf("the shared variables %q lack the event", badges)
	}
	d.pictures[3].Rows[0].Badges = []string{"inbound = Established"}
	if p := newStrip(d.story, []int{0, 1, 2, 3, 3}); p.across != 3 {
		t.Errorf("%d of 5 panels are on a line; expected 3, so that no variable wraps", p.across)
	}
	text := words(SpaceTime(v, o)...) + Clause(v.Trace, 1)
	for _, expected := range []string{"Ack, Close", "node 0 sends Hello to node 1"} {
		if !strings.Contains(text, expected) {
			t.Errorf("%q lacks %q", text, expected)
		}
	}
}

func TestSharedAndConstantVariablesAreDrawn(t *testing.T) {
	state := func(got int64) machine.Value {
		return machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{
			{Name: "drift", Value: machine.Value{Atom: int64(47)}}, {Name: "got", Value: machine.Value{Atom: got}},
		}}
	}
	trace := []explorer.Step{{State: state(0)}, {Action: "Read", Args: []string{"bob"}, Node: "bob", State: state(1)}}
	got := newStory(&explorer.Behaviour{Trace: trace}, Options{own: true}).node(1, "").Badges
	if want := []string{"drift = 47", "got = 1"}; !slices.Equal(got, want) {
		t.Errorf("the shared variables are %q, expected %q", got, want)
	}
}

func TestNestedFieldsKeepTheirPaths(t *testing.T) {
	type fields = map[string]machine.Value
	compose := func(kind machine.ValueKind, parts fields) machine.Value {
		v := machine.Value{Kind: kind}
		for _, name := range slices.Sorted(maps.Keys(parts)) {
			v.Fields = append(v.Fields, machine.Field{Name: name, Value: parts[name]})
		}
		return v
	}
	record := func(parts fields) machine.Value { return compose(machine.RecordValue, parts) }
	table := func(node string, v machine.Value) machine.Value {
		return compose(machine.FunctionValue, fields{node: v})
	}
	one, yes := machine.Value{Atom: int64(1)}, machine.Value{Atom: true}
	state := record(fields{
		"disk": table("n1", record(fields{"term": one})),
		"ops": table("n1", record(fields{
			"peers": table("n2", record(fields{"down": yes})), "renewed": one, "seen": record(fields{"renewed": one}),
			"term": one,
		})),
	})
	trace := []explorer.Step{{State: state}, {Action: "Read", Node: "n1", State: state}}
	row := newStory(&explorer.Behaviour{Trace: trace}, Options{own: true}).node(1, "n1")
	want := []string{"disk.term = 1", "peers[n2].down = true", "renewed = 1", "seen.renewed = 1", "ops.term = 1"}
	if !slices.Equal(row.Badges, want) || row.Down {
		t.Errorf("n1 has %q and is down: %t; expected %q, and that it is up", row.Badges, row.Down, want)
	}
}

func TestStepsOfTheProtocolAreNotDrawnAsTheEnvironments(t *testing.T) {
	ask, other := spec.Envelope{From: "a", To: "b", Text: "Ask"}, spec.Envelope{From: "b", To: "a", Text: "Ask"}
	for _, c := range []struct {
		step explorer.Step
		want string
	}{
		{explorer.Step{Action: "Ask", InFlight: []spec.Envelope{ask, ask}}, "a"},
		{explorer.Step{Action: "Ask", Node: "b", InFlight: []spec.Envelope{ask}}, "b"},
		{explorer.Step{Action: "Start", InFlight: []spec.Envelope{ask, other}}, "system"},
		{explorer.Step{Action: "Duplicate", InFlight: []spec.Envelope{ask}}, "system"},
		{explorer.Step{Action: "Sweep"}, "system"},
		{explorer.Step{Action: "Forge", Event: spec.Fault, InFlight: []spec.Envelope{ask}}, "environment"},
	} {
		last := explorer.Step{Action: "Tell", Node: "b", InFlight: append(slices.Clone(c.step.InFlight), other)}
		v, o := &explorer.Behaviour{Trace: []explorer.Step{{}, c.step, last}}, Options{own: true, Faulty: 1}
		d := newDiagram(newStory(v, o))
		if got := d.heading(d.lanes[laneOf(d.lanes, d.steps[1].Node)]); got != c.want {
			t.Errorf("%s is drawn on the line %q, expected %q", c.step.Action, got, c.want)
		}
		if text := words(SpaceTime(v, o)...); strings.Contains(text, "environment") != (c.want == "environment") {
			t.Errorf("%s: the figure has the words %q", c.step.Action, text)
		}
	}
}
