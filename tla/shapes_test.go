package tla_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/show/export"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/tla"
)

// In this module, values change their shape: a record changes its fields, and a function its domain. The processes are
// numbered from 0, and the second argument of Ack is the one that acts.
const shapes = `---- MODULE Shapes ----
EXTENDS Naturals, TLC
VARIABLES own, sent, acked
Nodes == 0..2
Init == own = [n \in Nodes |-> [idle |-> TRUE]] /\ sent = <<>> /\ acked = {}
Key(n) == [from |-> n, text |-> "a.b"]
Send(n) == /\ own' = [own EXCEPT ![n] = [phase |-> "sent"]]
           /\ sent' = IF Key(n) \in DOMAIN sent THEN [sent EXCEPT ![Key(n)] = 2] ELSE sent @@ Key(n) :> 1
           /\ UNCHANGED acked
Ack(from, n) == Key(from) \in DOMAIN sent /\ n # from /\ acked' = acked \cup {n} /\ UNCHANGED <<own, sent>>
Reset == acked # {} /\ acked' = {} /\ UNCHANGED <<own, sent>>
Next == (\E n \in Nodes : Send(n)) \/ (\E m, n \in Nodes : Ack(m, n)) \/ Reset
Once == \A k \in DOMAIN sent : sent[k] = 1
====
`

func loadShapes(t *testing.T) *catalog.Entry {
	t.Helper()
	entry, err := tla.Load("Shapes.tla", tla.Options{FS: fstest.MapFS{
		"Shapes.tla": {Data: []byte(shapes)}, "Shapes.cfg": {Data: []byte("INIT Init NEXT Next INVARIANT Once")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return entry
}

func TestExploreShowsChangingShapes(t *testing.T) {
	service := explore.NewService([]catalog.Entry{*loadShapes(t)})
	found, err := service.Answer(t.Context(), explore.Request{Model: "Shapes.tla", Find: "Once"})
	if err != nil || len(found.Steps) != 3 {
		t.Fatalf("got %+v, %v; expected two steps", found, err)
	}
	for k, want := range []string{
		`own[0] [idle |-> TRUE] -> [phase |-> "sent"], sent + [from |-> 0, text |-> "a.b"] :> 1`,
		`sent[[from |-> 0, text |-> "a.b"]] 1 -> 2`,
	} {
		if step := found.Steps[k+1]; step.Changes != want || step.Process != "0" {
			t.Errorf("step %d: got %q by %q, expected %q by 0", k+1, step.Changes, step.Process, want)
		}
	}
	first, err := service.Answer(t.Context(), explore.Request{Model: "Shapes.tla", Path: found.Steps[1].Path})
	if err != nil {
		t.Fatal(err)
	}
	var shown []string
	for _, p := range first.Processes {
		for _, v := range p.Variables {
			shown = append(shown, p.Name+": "+v.Name+" = "+v.Value)
		}
	}
	if want := []string{`0: own.phase = "sent"`, "1: own.idle = TRUE", "2: own.idle = TRUE"}; !slices.Equal(shown, want) {
		t.Errorf("got %q, expected %q", shown, want)
	}
}

func TestExportKeepsTheArgumentsOfFunctions(t *testing.T) {
	entry := loadShapes(t)
	model, err := entry.New(catalog.Constants{})
	if err != nil {
		t.Fatal(err)
	}
	result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	err = export.Write(&text, "tla", &export.Counterexample{Name: "Trace", Entry: entry, Behaviour: result.Violation()})
	for _, want := range []string{`(0 :> [phase |-> "sent"] @@ 1 :> `, `([from |-> 0, text |-> "a.b"] :> 2)`} {
		if err != nil || !strings.Contains(text.String(), want) {
			t.Errorf("got %v and\n%s\nexpected %s", err, &text, want)
		}
	}
}

// The processes of a module are a guess, so it must not cause a valid log to be rejected.
func TestFollow(t *testing.T) {
	const send = `{"event": "Send", "node": 1}` + "\n"
	for _, c := range []struct {
		log   string
		valid bool
	}{
		{`{"event": "Send", "node": 1, "own": {"phase": "sent"}}`, true},
		{`{"event": "Send", "node": 1, "own": [{"idle": true}, {"phase": "sent"}, {"idle": true}]}`, true},
		{send + `{"event": "Send", "node": 1, "own": {"idle": true}}`, false},
		{send + `{"event": "Ack", "node": 2, "from": 1, "acked": [2]}`, true},
		{send + `{"event": "Ack", "node": 2}` + "\n" + `{"event": "Ack", "node": 0, "acked": [2, 0]}`, true},
		{send + `{"event": "Ack", "node": 0}` + "\n" + `{"event": "Reset", "node": "admin", "acked": []}`, true},
		{`{"event": "Ack"}` + "\n" + `{"event": "Send"}`, false},
	} {
		answer, err := follow.Explain(loadShapes(t), strings.NewReader(c.log), nil, nil, "")
		if err != nil {
			t.Fatal(err)
		}
		if answer.Undecided != "" || (answer.Refusal == nil) != c.valid {
			t.Errorf("%s\ngot refusal %+v, undecided %q; expected valid = %t", c.log, answer.Refusal, answer.Undecided, c.valid)
		}
	}
	larger := send + `{"event": "Ack", "node": 2, "acked": [7]}` // the module has no process 7
	answer, err := follow.Explain(loadShapes(t), strings.NewReader(larger), nil, nil, "")
	if err != nil || answer.Refusal == nil || !strings.Contains(answer.Undecided, "outside the range of the model") {
		t.Errorf("got %+v and %v; expected a line that the model is too small for", answer, err)
	}
}
