package reduction_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

type page struct {
	From, To author
	Text     spec.Seq[uint8]
}

type author struct{ spec.Index }

type library struct {
	Texts spec.Fn[author, spec.Seq[uint8], [2]spec.Seq[uint8]]
	Pages spec.Messages[page]
}

// TestCertificateKeepsMessages: what a certificate has seen of a message that holds a slice
// stays what it was, though the state that it was seen in is overwritten.
func TestCertificateKeepsMessages(t *testing.T) {
	authors := spec.NewDomain[author](2)
	net := &spec.Network[library, author, spec.Seq[uint8], page]{
		Channel:    func(s *library) spec.Channel[page] { return &s.Pages },
		Node:       func(s *library, p author) *spec.Seq[uint8] { return s.Texts.At(p) },
		From:       func(m *page) author { return m.From },
		To:         func(m *page) author { return m.To },
		Reductions: []spec.Reduction[spec.Seq[uint8], page]{{Name: "none", Drop: func(*page, *spec.Seq[uint8], *spec.Seq[uint8]) bool { return false }}},
	}
	model := spec.Model[library]{
		Name: "library", Domains: []spec.AnyDomain{authors}, Init: spec.Only(library{}), Network: net, AllowDeadlock: true,
		Actions: []spec.Action[library]{
			spec.ForAll2("Publish", authors.Pairs(), func(s *library, p, q author) bool {
				s.Pages.Send(page{p, q, *s.Texts.At(p)})
				return true
			}),
		},
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Reduce: true, Without: []string{reduction.ConfluentSends}})
	if err != nil {
		t.Fatal(err)
	}
	in, err := spectest.Interpret(model)
	if err != nil {
		t.Fatal(err)
	}
	w, cert := m.NewWorker(), m.NewCertificate()
	w.Observe(cert)
	for text := range uint8(3) {
		var s library
		for p := range authors.All() {
			s.Texts.At(p).Append(text)
		}
		w.Load(in.Encode(&s))
		w.Expand(machine.Ignore{}, false)
	}
	kept, sent := cert.Seen()
	if len(sent) != 3*2 {
		t.Errorf("%d messages, want one for each pair and text", len(sent))
	}
	if !slices.Equal(kept, sent) {
		t.Errorf("the messages were %q, and have become %q", sent, kept)
	}
}
