package events

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestMessages(t *testing.T) {
	for text, want := range map[string]string{
		"P: a\nQ: b\nR: c\nA -> b\na -> C":                          "[{a false 0 [1 2]}]",
		"P: Receive(M)\nQ: SEND( m )\nR: r(m)":                      "[{m false 1 [0 2]}]",
		"P1: a -> b\nP2: --c---d-->\nm1: b -> c":                    "[{m1 true 1 [2]}]",
		"P1 s1 s2\nP2 r2 r1":                                        "[{s1 false 0 [3]} {s2 false 1 [2]}]",
		"P: local event `a`, Send(m1 → Q)\nQ: Receive(m1)":          "[{m1 false 1 [2]}]",
		"The events: P: a; Q: b; P: send m1 (to Q); Q: receive m1.": "[{m1 false 1 [3]}]",
		"Events: P: a (send m4 to Q).\nQ: b, c (receive m4).":       "[{m4 true 0 [2]}]",
		"R: r1\nS: s1":               "[]",
		"P: s(Q) s(Q)\nQ: r(P) r(P)": "[{P.s(Q) false 0 [2]} {P.s(Q)' false 1 [3]}]",
		"HW 3: vector clocks\nAlice: write\nBob: read\nCarol: work rest\nwrite -> read": "[{write false 0 [1]}]",
		"P: a\nQ: b\nMessages:\nm1: a -> b":                                             "[{m1 true 0 [1]}]",
		"P: a d\nQ: b c\nMessages: a->b, c->d\n":                                        "[{a false 0 [2]} {c false 3 [1]}]",
	} {
		if d, err := Read(text); err != nil || fmt.Sprint(d.Messages) != want {
			t.Errorf("%q: got %v, %v; want %s", text, d, err, want)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"P:":                                   "no events",
		"P: a\np: b":                           "line 2: p already has a row",
		"P: a b\nQ: c NULL":                    `line 2: "NULL" may be an event`,
		"P: a (send m1)\nQ: a (recv m1)":       "line 2: two events",
		"P: a (send m1)\nQ: b (recv m1 twice)": `"b (recv m1 twice)"`,
		"P: a (send m1). Add clocks\nQ: b":     "line 1: cannot read",
		"P: a\nQ: a":                           "line 2: two events",
		"P: a\nq b":                            "line 2: cannot read",
		"P: b\nQ: c\nP sends b, and Q receives it at c.": "line 3: cannot read",
		"Three processes run.\nP: b\nQ: c":               "line 1: \"Three processes run.\" speaks of more",
		"P: b\nThe clocks start at 5.":                   "line 2: cannot read",
		"P: b\n    \\\nQ: c":                             "line 2: cannot read",
		"P: a\nQ: b\nm1: x -> y":                         `line 3: unknown event "x"`,
		"P1: a b\nP2: c d\nm1: b-c":                      `write a message as "m1: a -> b"`,
		"P: writes a file, b":                            `line 1: "writes a file" may be one event`,
		"P: send m1 to R\nQ: recv m1\nR: c":              "line 1: R neither sends nor receives m1",
		"P: s1\nQ: r1 r2":                                "line 2: no row has the send of r2",
		"P: s(Q)\nQ: r(P) r(P)":                          "line 2: Q receives more from P",
		"P: a [c]\nFailed: P":                            "line 2: Failed is a setting",
		"P: send m":                                      `cannot read "send"`,
		"P: a\na -> z":                                   `line 2: unknown event "z"`,
		"P: recv(m)":                                     "no row has send(m)",
		"P: send(m) send(m)":                             "sent twice",
		"P: send(m)\nQ: recv(m) recv(m)":                 "Q receives m twice",
		"A:\nB:\nC:\nD:\nE:\nF:\nG:\nH:\nI:":             "line 9: too many processes",
		"P:" + strings.Repeat(" r(m)", 65):               "too many events",
	} {
		if _, err := Read(text, "failed"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestCycle(t *testing.T) {
	d, err := Read("R: z\nP: x a b\nQ: c d\nb -> c z\nd -> a")
	if err != nil {
		t.Fatal(err)
	}
	_, cycle := d.Order()
	if got := strings.Join(d.Names(cycle), ""); len(got) != 4 || !strings.Contains(got+got, "abcd") {
		t.Errorf("got the cycle %q", got)
	}
}

func FuzzRead(f *testing.F) {
	f.Add("Exercise 1\n- P1: a -> s1 [c]\nP2 r1 d\nm1: a -> d\nfailed = P1\nNote: a remark")
	f.Add("P: send(Q) recv(Q)\nQ: recv(P) send(P)")
	f.Fuzz(func(t *testing.T, text string) {
		d, err := Read(text, "failed")
		if err != nil {
			if strings.Contains(err.Error(), "\n") {
				t.Errorf("the error has several lines: %v", err)
			}
			return
		}
		if order, cycle := d.Order(); cycle == nil && len(order) != len(d.Events) {
			t.Errorf("%d of %d events have an order", len(order), len(d.Events))
		}
		for k, m := range d.Messages {
			if !slices.Contains(d.Events[m.From].Sends, k) {
				t.Errorf("%s has no sender", m.Name)
			}
		}
	})
}
