package spec_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

func TestWhyNot(t *testing.T) {
	m, net := office(func(s *post[spec.Messages[letter]]) spec.Channel[letter] { return &s.Net }, letter{ns[0], ns[1], "junk"}, letter{ns[0], ns[1], "ping"})
	m.Actions = []spec.Action[post[spec.Messages[letter]]]{
		spec.Handle("Read", net, func(b *mailbox, l letter, _ *spec.Outbox[letter]) bool {
			return l.Text != "junk" && b.Got.Len() > 0
		}).Guards(func(b *mailbox, l letter, g *spec.Guards) {
			g.Need(l.Text != "junk", "%v gets %s", l.To, l.Text)
			g.Need(b.Got.Len() > 0, "nothing has come so far")
		}),
		spec.ForAll("Post", three.All(), func(*post[spec.Messages[letter]], node) bool { return true }).
			Bound("enough", func(*post[spec.Messages[letter]], node) bool { return false }),
	}
	compiled, err := m.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	w := compiled.NewWorker()
	var state []byte
	w.Initial(func() { state = w.EncodeRaw(nil) })
	w.LoadRaw(state)
	post := machine.Instance(1 << 22)
	for label, want := range map[string]machine.WhyNot{
		"Read(junk)": {Guard: "n2 gets junk"},
		"Read(ping)": {Step: 1, Guard: "nothing has come so far"},
		"Read(pong)": {Absent: true},
		"Post(n2)":   {Step: post + 1, Bound: "enough"},
		"Post(n4)":   {Step: post, Absent: true},
		"Burn(ping)": {Unknown: true},
	} {
		if diff := cmp.Diff(want, w.WhyNot(label)); diff != "" {
			t.Errorf("%s (-want +got)\n%s", label, diff)
		}
	}
}
