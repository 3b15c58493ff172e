package lockstep_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

type note struct{ Seq, Double uint8 }

type post struct {
	Count uint8
	Sent  spec.Set[note]
}

// poster has one behaviour, of five steps.
var poster = spec.Model[post]{Name: "post", Init: spec.Only(post{}), Actions: []spec.Action[post]{
	spec.Do("Send", func(s *post) bool {
		if s.Count == 5 {
			return false
		}
		s.Sent.Add(note{s.Count, 2 * s.Count})
		s.Count++
		return true
	}),
}}

// The module guesses at the start, in a variable that the model lacks, how many notes it will send.
const postModule = `---- MODULE Post ----
EXTENDS Integers
VARIABLES next, sent, guess
Init == next = 1 /\ sent = {} /\ guess \in 1 .. 5
Send == /\ next <= guess /\ next' = next + 1 /\ UNCHANGED guess
        /\ sent' = sent \cup {[seq |-> next - 1, double |-> 2 * (next - 1)]}
====`

func walkPoster(t *testing.T, edits ...string) (*lockstep.Result, error) {
	t.Helper()
	e := catalog.Single(poster)
	e.TLA = &catalog.TLAModule{Module: "Post", Fields: map[string]string{"Count": "next - 1"}, Files: fstest.MapFS{
		"Post.tla": {Data: []byte(strings.NewReplacer(edits...).Replace(postModule))},
		"Post.cfg": {Data: []byte("INIT Init\nNEXT Send\n")},
	}}
	module, err := lockstep.Load(tla.Load, &e, catalog.Constants{})
	if err != nil {
		return nil, err
	}
	return lockstep.Run(t.Context(), poster.Untyped(), module, lockstep.Options{Steps: 1})
}

func TestKnownAnswers(t *testing.T) {
	for _, test := range []struct {
		name                string
		edits               []string
		steps               int // that both sides take
		difference, omitted string
	}{
		{"same", nil, 5, "", ""},
		{"more steps", []string{"1 .. 5", "1 .. 9"}, 5, "", ""},
		{"further field", []string{"[seq", "[by |-> guess, seq"}, 5, "", ""},
		{"own conversion", []string{"next", "n", "====", "GoCount == n - 1\n===="}, 5, "", ""},
		{"initial state", []string{"next = 1", "next = 2"}, 0, "{count 0 1}", ""},
		{"guard", []string{"1 .. 5", "1 .. 3"}, 3, "{count 4 3}", ""},
		{"payload", []string{"2 * (next - 1)", "(2 * (next - 1)) % 7"}, 4, "{sent.double 8 1}", ""},
		{"further message", []string{"sent = {}", "sent = {[seq |-> 9]}"}, 0, "{sent lacks it has [seq |-> 9]}", ""},
		{"missing field", []string{"double", "twice"}, 1, "{sent.double 2 no value}", "sent.double"},
	} {
		t.Run(test.name, func(t *testing.T) {
			r, err := walkPoster(t, test.edits...)
			if err != nil {
				t.Fatal(err)
			}
			difference, omitted := "", ""
			if r.Mismatch != nil {
				difference = fmt.Sprint(r.Mismatch.Differences[0])
			}
			if r.Mismatch != nil && r.Mismatch.Omitted != nil {
				omitted = r.Mismatch.Omitted.Path
			}
			if r.Steps != test.steps || difference != test.difference || omitted != test.omitted {
				t.Errorf("%d steps, difference %q, omitted %q; want %+v", r.Steps, difference, omitted, test)
			}
		})
	}
}

func TestRenamedVariable(t *testing.T) {
	_, err := walkPoster(t, "next", "n")
	if _, ok := errors.AsType[*lockstep.ConversionError](err); !ok {
		t.Errorf("error %v, want a ConversionError", err)
	}
}

// A mismatch speaks against an encoding only if the sides have agreed on other changes of the same field.
func TestFamiliarMismatch(t *testing.T) {
	type late struct{ Count, Last uint8 }
	model := spec.Model[late]{Name: "late", Init: spec.Only(late{}), Actions: []spec.Action[late]{
		spec.Do("Tick", func(s *late) bool {
			if s.Count == 5 {
				return false
			}
			s.Count++
			if s.Count > 2 {
				s.Last = s.Count
			}
			return true
		}),
	}}
	for last, want := range map[string]bool{"count' + 10": false, "IF count' = 5 THEN 0 ELSE count'": true} {
		e := catalog.Single(model)
		e.TLA = &catalog.TLAModule{Module: "Late", Files: fstest.MapFS{
			"Late.cfg": {Data: []byte("INIT Init NEXT Tick")},
			"Late.tla": {Data: []byte("---- MODULE Late ----\nEXTENDS Naturals\nVARIABLES count, last\n" +
				"Init == count = 0 /\\ last = 0\n" +
				"Tick == count' = count + 1 /\\ last' = IF count < 2 THEN 0 ELSE " + last + "\n====\n")},
		}}
		module, err := lockstep.Load(tla.Load, &e, catalog.Constants{})
		if err != nil {
			t.Fatal(err)
		}
		r, err := lockstep.Run(t.Context(), model.Untyped(), module, lockstep.Options{Steps: 20, Persistent: true})
		if err != nil {
			t.Fatal(err)
		}
		if x := r.Mismatch; x == nil || x.Familiar != want || x.Disabled {
			t.Errorf("last' = %s: got %+v, want a mismatch with Familiar = %t", last, x, want)
		}
	}
}
