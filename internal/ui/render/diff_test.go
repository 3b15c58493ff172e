package render_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

func atom(v any) machine.Value { return machine.Value{Atom: v} }

func of(kind machine.ValueKind, elems ...any) machine.Value {
	v := machine.Value{Kind: kind}
	for _, e := range elems {
		v.Elems = append(v.Elems, atom(e))
	}
	return v
}

func fields(kind machine.ValueKind, pairs ...any) machine.Value {
	v := machine.Value{Kind: kind}
	for k := 0; k < len(pairs); k += 2 {
		v.Fields = append(v.Fields, machine.Field{Name: pairs[k].(string), Value: pairs[k+1].(machine.Value)})
	}
	return v
}

func TestChanges(t *testing.T) {
	record := func(v machine.Value) machine.Value { return fields(machine.RecordValue, "z", atom("same"), "x", v) }
	perServer := func(a, b any) machine.Value {
		return fields(machine.FunctionValue, "s1", fields(machine.RecordValue, "term", atom(a)), "s2", fields(machine.RecordValue, "term", atom(b)))
	}
	hidden := func(n int64) machine.Value {
		v := fields(machine.RecordValue, "n", atom(n))
		v.Text = "opaque"
		return v
	}
	queue := func(messages bool, all ...string) machine.Value {
		v := machine.Value{Kind: machine.SequenceValue, Messages: messages}
		for _, m := range all {
			v.Elems = append(v.Elems, fields(machine.RecordValue, "from", atom(m[:1]), "to", atom(m[1:])))
		}
		return v
	}
	for _, test := range []struct {
		reason   string
		from, to machine.Value
		want     []string
	}{
		{"equal", atom(int64(1)), atom(int64(1)), nil},
		{"atom", atom(int64(0)), atom(int64(1)), []string{"x: 0 -> 1"}},
		{"nil becomes an element", atom(nil), atom("s1"), []string{"x: nil -> s1"}},
		{"inside of a function to records", perServer(1, 1), perServer(1, 2), []string{"x[s2].term: 1 -> 2"}},
		{"several, in order", perServer(1, 1), perServer(2, 2), []string{"x[s1].term: 1 -> 2", "x[s2].term: 1 -> 2"}},
		{"set", of(machine.SetValue, "a", "b"), of(machine.SetValue, "b", "c", "d"), []string{"x: - a", "x: + c", "x: + d"}},
		{"bag counts copies", of(machine.BagValue, "a", "a"), of(machine.BagValue, "a", "a", "a"), []string{"x: + a"}},
		{"sequence of equal length", of(machine.SequenceValue, 1, 2), of(machine.SequenceValue, 1, 3), []string{"x[2]: 2 -> 3"}},
		{"sequence that grows", of(machine.SequenceValue), of(machine.SequenceValue, 1), []string{"x: <<>> -> <<1>>"}},
		{"queue of numbers", of(machine.SequenceValue, 1, 2, 3), of(machine.SequenceValue, 2, 3, 4), []string{"x: <<1, 2, 3>> -> <<2, 3, 4>>"}},
		{"a message received, another sent", queue(false, "ab", "cd"), queue(false, "cd", "ef"), []string{"x: - [from: a, to: b]", "x: + [from: e, to: f]"}},
		{"the only message received, another sent", queue(false, "ab"), queue(false, "cd"), []string{"x: - [from: a, to: b]", "x: + [from: c, to: d]"}},
		{"a message like the one before", queue(true, "ab"), queue(true, "ac"), []string{"x: - [from: a, to: b]", "x: + [from: a, to: c]"}},
		{"the same message sent again", queue(true, "ab", "cd"), queue(true, "cd", "ab"), []string{"x: - [from: a, to: b]", "x: + [from: a, to: b]"}},
		{"an element of a sequence changes", queue(false, "ab", "cd"), queue(false, "ab", "ce"), []string{"x[2].to: d -> e"}},
		{"a record is appended", queue(false, "ab"), queue(false, "ab", "cd"), []string{"x: + [from: c, to: d]"}},
		{"array", of(machine.ArrayValue, 1, 2), of(machine.ArrayValue, 1, 3), []string{"x[1]: 2 -> 3"}},
		{"behind a String method", hidden(1), hidden(2), []string{"x.n: 1 -> 2"}},
	} {
		t.Run(test.reason, func(t *testing.T) {
			var got []string
			for _, c := range display.Changes(record(test.from), record(test.to)) {
				got = append(got, fmt.Sprint(c))
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

// More than ten fields stay in their order.
func TestChangesOrder(t *testing.T) {
	var from, to, want []any
	for k := range 12 {
		name := fmt.Sprintf("f%d", k)
		from, to, want = append(from, name, atom(0)), append(to, name, atom(1)), append(want, name+": 0 -> 1")
	}
	for k, c := range display.Changes(fields(machine.RecordValue, from...), fields(machine.RecordValue, to...)) {
		if fmt.Sprint(c) != want[k] {
			t.Errorf("change %d is %v, want %v", k, c, want[k])
		}
	}
}

// letter is a message whose fields change little from one to the next.
type letter struct {
	From, To server
	Number   int8
}

type post struct {
	Got spec.Fn[server, int8, [2]int8]
	Net spec.FIFO[letter]
}

// TestChangesOfLinks: a step that receives a message of a link and sends another does not
// seem to change a message.
func TestChangesOfLinks(t *testing.T) {
	servers := spec.NewDomain[server](2)
	net := &spec.Network[post, server, int8, letter]{
		Channel: func(s *post) spec.Channel[letter] { return &s.Net },
		Node:    func(s *post, i server) *int8 { return s.Got.At(i) },
		From:    func(m *letter) server { return m.From },
		To:      func(m *letter) server { return m.To },
	}
	m := spec.Model[post]{
		Name: "post", Domains: []spec.AnyDomain{servers}, Init: spec.Only(post{}), Network: net,
		Actions: []spec.Action[post]{
			spec.ForAll2("Write", servers.Pairs(), func(s *post, i, j server) bool {
				if s.Net.Len() > 0 || s.Got.Get(j) > 0 {
					return false
				}
				net.Send(s, letter{i, j, 1})
				return true
			}),
			spec.Handle("Answer", net, func(got *int8, m letter, out *spec.Outbox[letter]) bool {
				*got = m.Number
				out.Send(letter{m.To, m.From, m.Number + 1})
				return true
			}),
		},
		Properties: []spec.Property[post]{spec.Invariant("NoAnswer", func(s *post) error {
			for i := range servers.All() {
				if s.Got.Get(i) > 0 {
					return errors.New("answered")
				}
			}
			return nil
		})},
	}
	trace := run(t, m, explorer.Options{}).Result.Violation().Trace
	var got []string
	for _, c := range display.Changes(trace[1].State, trace[2].State) {
		got = append(got, c.String())
	}
	want := []string{"got[s2]: 0 -> 1", "net: - [from: s1, to: s2, number: 1]", "net: + [from: s2, to: s1, number: 2]"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
