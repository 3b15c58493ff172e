package cli

import (
	"errors"
	"os"
	"reflect"
	"strings"
	"testing"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

func rewrite(t *testing.T, name string, edit func(string) string) {
	t.Helper()
	text, err := os.ReadFile(name)
	if err = errors.Join(err, os.WriteFile(name, []byte(edit(string(text))), 0o600)); err != nil {
		t.Fatal(err)
	}
}

// fill replaces the TODO of each definition, which is given as in the module.
func fill(t *testing.T, name string, definitions ...string) {
	t.Helper()
	for _, d := range definitions {
		head, _, _ := strings.Cut(d, " == ")
		rewrite(t, name, func(text string) string {
			expectAll(t, text, head+" == TODO")
			return strings.Replace(text, head+" == TODO", d, 1)
		})
	}
}

func TestMirrorInitLeadsToAProof(t *testing.T) {
	t.Chdir(t.TempDir())
	c := &editedCopy{entry: leaseEntry(oneActive)}
	c.expect(t, "mirror --init", 0, "Created Lease.tla, Lease.cfg, LeaseProof.tla, LeaseProof.cfg",
		`Module: "Lease", Files: sources`, `"operators": catalog.AsSet("LeaseOp", "op")`)
	c.entry.TLA = &catalog.TLAModule{Module: "Lease", Files: os.DirFS("."), Constants: map[string]catalog.TLAConstant{
		"operators": catalog.AsSet("LeaseOp", "op"),
	}}
	rewrite(t, "Lease.tla", func(text string) string {
		expectAll(t, text, `PhaseValues == {"Draining", "Leading", "Standby"}`)
		return text
	})
	fill(t, "Lease.tla",
		`Acquire(arg1) == holder = None /\ phase[arg1] = "Standby" /\ holder' = arg1 /\ grants' = 1
		   /\ phase' = [phase EXCEPT ![arg1] = "Leading"]`,
		`GiveUp(arg1) == phase[arg1] = "Leading" /\ holder' = None /\ grants' = 0
		   /\ phase' = [phase EXCEPT ![arg1] = "Standby"]`,
		`Safe == \A i, j \in LeaseOp : phase[i] # "Standby" /\ phase[j] # "Standby" => i = j`)
	c.expect(t, "mirror", 2, "TODO") // although the action that is left never happens
	fill(t, "Lease.tla", `Drained(arg1) == phase[arg1] = "Draining" /\ UNCHANGED <<holder, grants>>
		   /\ phase' = [phase EXCEPT ![arg1] = "Standby"]`)
	c.expect(t, "mirror --operators 3", 0, "AGREE")
	needSolver(t)
	rewrite(t, "LeaseProof.tla", func(text string) string {
		return strings.Replace(text, "Inv == Safe", `Holds == \A i \in LeaseOp : phase[i] # "Standby" => holder = i`+
			"\nInv == Safe /\\ Holds", 1)
	})
	c.expect(t, "prove --all-sizes", 0, "PROVED: Safe")
}

func TestMirrorInitOverwritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("LeaseProof.cfg", []byte("mine"), 0o600); err != nil {
		t.Fatal(err)
	}
	c := &editedCopy{entry: leaseEntry(oneActive)}
	c.expect(t, "mirror --init", 2, "LeaseProof.cfg already exists")
	c.expect(t, "mirror --init --bug graceful", 2, "--init cannot be used with --bug")
	files, _ := os.ReadDir(".")
	if text, _ := os.ReadFile("LeaseProof.cfg"); len(files) != 1 || string(text) != "mine" {
		t.Errorf("the directory has %v, and the file has %q", files, text)
	}
}

// Whatever form Init gives to a Go value, mirror must accept it.
func TestMirrorInitWritesEachGoValue(t *testing.T) {
	for row, values := range mirrorTable() {
		for _, v := range values {
			t.Run(row, func(t *testing.T) {
				t.Chdir(t.TempDir())
				m := *v.model.Untyped()
				set := m.Actions[0].Update
				m.Init = func(yield func(unsafe.Pointer) bool) {
					s := reflect.New(m.State)
					reflect.ValueOf(set).Call([]reflect.Value{s})
					yield(s.UnsafePointer())
				}
				c := &editedCopy{entry: catalog.Entry{
					Name: "holder", New: func(catalog.Constants) (spec.Checkable, error) { return &m, nil },
				}}
				c.expect(t, "mirror --init", 0)
				fill(t, "Holder.tla", "Set == ~done /\\ UNCHANGED vars")
				c.expect(t, "mirror --module Holder.tla --strict", 0, "AGREE", "Every field has the same value")
			})
		}
	}
}

type (
	hubNote  struct{ To int }
	hubState struct {
		Sent int
		Net  spec.FIFO[hubNote]
	}
)

func (n hubNote) Ends() (from, to any) { return "hub", []string{"a", "b"}[n.To] }

func hub() *editedCopy {
	post := func(s *hubState, to int) bool {
		if s.Sent == 2 {
			return false
		}
		s.Sent++
		s.Net.Send(hubNote{to})
		return true
	}
	few := func(s *hubState) error {
		if s.Net.Len() > s.Sent {
			return errors.New("a note was never sent")
		}
		return nil
	}
	net := func(s *hubState) spec.Channel[hubNote] { return &s.Net }
	e := catalog.Single(spec.Model[hubState]{
		Name: "hub", Init: spec.Only(hubState{}), AllowDeadlock: true,
		Actions: []spec.Action[hubState]{
			spec.ForAll("Post", spec.Range(0, 1), post),
			spec.Receive("Read", net, func(*hubState, hubNote) bool { return true }),
		},
		Properties: []spec.Property[hubState]{spec.Invariant("Few", few)},
	})
	e.TLA = &catalog.TLAModule{Module: "Hub", Files: os.DirFS(".")}
	return &editedCopy{entry: e}
}

func TestFIFOMirrorsAFunctionFromLinks(t *testing.T) {
	t.Chdir(t.TempDir())
	c := hub()
	c.expect(t, "mirror --init", 0)
	const few = `Len(net[<<"hub", "a">>]) + Len(net[<<"hub", "b">>]) <= sent`
	fill(t, "Hub.tla", "Few == "+few,
		`Post(arg1) == sent < 2 /\ sent' = sent + 1
			   /\ net' = [net EXCEPT ![<<"hub", IF arg1 = 0 THEN "a" ELSE "b">>] = Append(@, [to |-> arg1])]`,
		`Read(m) == UNCHANGED sent /\ net' = [net EXCEPT ![<<"hub", IF m.to = 0 THEN "a" ELSE "b">>] = Tail(@)]`)
	c.expect(t, "mirror", 0, "AGREE", "Variables with equal values: sent, net")
	rewrite(t, "Hub.tla", func(text string) string { return strings.Replace(text, few, few+" + 1", 1) })
	c.expect(t, "mirror", 3, "Few is true in the module")
	needSolver(t)
	rewrite(t, "Hub.tla", func(text string) string { return strings.Replace(text, few+" + 1", few, 1) })
	rewrite(t, "HubProof.tla", func(text string) string {
		return strings.Replace(text, "Inv == Few", `Sorted == \A l \in NetLinks : \A k \in DOMAIN net[l] :
		  (net[l][k].to = 0) = (l[2] = "a")`+"\nInv == Few /\\ Sorted", 1)
	})
	c.expect(t, "prove --all-sizes", 0, "PROVED: Few")
}

func TestOneSequenceForSeveralLinksIsExplained(t *testing.T) {
	t.Chdir(t.TempDir())
	c := hub()
	c.expect(t, "mirror --init", 0)
	rewrite(t, "Hub.tla", func(string) string {
		return `---- MODULE Hub ----
EXTENDS Naturals, Sequences
VARIABLES sent, net
Init == sent = 0 /\ net = <<>>
Post(to) == sent < 2 /\ sent' = sent + 1 /\ net' = Append(net, [to |-> to])
Read(k) == /\ \A j \in 1..k-1 : net[j].to # net[k].to
           /\ net' = SubSeq(net, 1, k-1) \o SubSeq(net, k+1, Len(net))
           /\ UNCHANGED sent
Next == (\E to \in 0..1 : Post(to)) \/ (\E k \in 1..Len(net) : Read(k))
Few == Len(net) <= sent
====`
	})
	c.expect(t, "mirror", 15, "net differs", "a function from links")
	needSolver(t)
	c.expect(t, "prove --all-sizes", 15, "net differs after Post(0)", "a function from links")
}
