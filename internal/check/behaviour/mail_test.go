package behaviour_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

type (
	order  interface{ Ends() (from, to any) }
	Pause  struct{ Job int }
	Resume struct{ Job int }
	// toggle prints alike, whatever it says.
	toggle struct{ Pause bool }
)

func (Pause) Ends() (from, to any)  { return "boss", "worker" }
func (Resume) Ends() (from, to any) { return "boss", "worker" }
func (toggle) Ends() (from, to any) { return "boss", "worker" }
func (toggle) String() string       { return "toggle" }

type job[M any] struct {
	Sent   int
	Paused bool
	Net    spec.MessageBag[M]
}

// overtaken is violated only if the second message overtakes the first.
func overtaken[M comparable](pause, resume M, deliver spec.Action[job[M]]) spec.Model[job[M]] {
	send := spec.Do("Send", func(s *job[M]) bool {
		if s.Sent == 2 {
			return false
		}
		s.Net.Send([]M{pause, resume}[s.Sent])
		s.Sent++
		return true
	})
	return spec.Model[job[M]]{
		Name: "job", Init: spec.Only(job[M]{}), AllowDeadlock: true, Actions: []spec.Action[job[M]]{send, deliver},
		Properties: []spec.Property[job[M]]{spec.Invariant("Resumed", func(s *job[M]) error {
			if s.Sent == 2 && s.Net.Len() == 0 && s.Paused {
				return errors.New("the job stays paused")
			}
			return nil
		})},
	}
}

func receiving[M interface {
	comparable
	order
}](pause, resume M) spec.Checkable {
	network := func(s *job[M]) spec.Channel[M] { return &s.Net }
	return overtaken(pause, resume, spec.Receive("Deliver", network, func(s *job[M], m M) bool {
		s.Paused = m == pause
		return true
	}))
}

type peer struct{ spec.Index }

func (p peer) String() string { return spec.Name("p", p) }

type addressed struct {
	From, To peer
	Body     any
}

func handling() spec.Checkable {
	peers := spec.NewDomain[peer](1)
	p := slices.Collect(peers.All())[0]
	net := &spec.Network[job[addressed], peer, bool, addressed]{
		Channel: func(s *job[addressed]) spec.Channel[addressed] { return &s.Net },
		Node:    func(s *job[addressed], _ peer) *bool { return &s.Paused },
		From:    func(m *addressed) peer { return m.From },
		To:      func(m *addressed) peer { return m.To },
	}
	handle := spec.Handle("Deliver", net, func(paused *bool, m addressed, _ *spec.Outbox[addressed]) bool {
		_, *paused = m.Body.(Pause)
		return true
	})
	m := overtaken[addressed](addressed{p, p, Pause{7}}, addressed{p, p, Resume{7}}, handle)
	m.Domains, m.Network = []spec.AnyDomain{peers}, net
	return m
}

func TestMessagesArePairedByValue(t *testing.T) {
	for name, c := range map[string]struct {
		model spec.Checkable
		want  []string
	}{
		"types": {receiving[order](Pause{7}, Resume{7}), []string{
			"Pause(Job: 7) 1 [4]", "Resume(Job: 7) 2 [3]", "worker receives Resume(Job: 7) from boss",
		}},
		"one text": {receiving(toggle{true}, toggle{false}), []string{"toggle 1 [4]", "toggle 2 [3]", ""}},
		"Handle": {handling(), []string{
			"Pause(Job: 7) 1 [4]", "Resume(Job: 7) 2 [3]", "p1 receives Resume(Job: 7)",
		}},
	} {
		r, err := explorer.Check(t.Context(), c.model, explorer.CheckOptions{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		trace := r.Violation().Trace
		var got []string
		for _, m := range behaviour.Messages(trace) {
			got = append(got, fmt.Sprint(m.Text, " ", m.Sent, " ", m.Received))
		}
		if diff := cmp.Diff(c.want, append(got, trace[3].Sentence)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
