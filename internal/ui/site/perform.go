package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/ui/explore"
)

// scenario is a run of a model that the site offers. Its steps are computed from its acts when the site is built.
type scenario struct {
	Name      string            `json:"name"` // in links, so it must not change
	Title     string            `json:"title"`
	About     string            `json:"about"`
	Model     string            `json:"model"`
	Bug       string            `json:"bug,omitempty"`
	Constants map[string]string `json:"constants"`
	Acts      []act             `json:"acts"`
	// outcome is the property that the last step violates or the witness that it shows; empty for neither.
	outcome string
	// free says that the page runs the model by itself. The acts then only provide the picture.
	free bool

	Path    string `json:"path"`
	Picture string `json:"picture,omitempty"` // of the last state, as SVG
}

// act is a part of a scenario in which the same nodes are cut off or down.
type act struct {
	Say  string   `json:"say"`
	Cut  []string `json:"cut,omitempty"`
	Down []string `json:"down,omitempty"`
	From int      `json:"from"` // the number of the state in which it begins
	// moves are the beginnings of step labels, or else settle, until(label) or shortest.
	moves []string
}

const (
	settle      = "settle"   // the protocol runs until it has nothing to do
	untilPrefix = "until "   // the protocol runs until it has taken the step that follows
	shortest    = "shortest" // the shortest trace from the initial state to the scenario's outcome
)

func until(label string) string { return untilPrefix + label }

// performance is a scenario that is being computed.
type performance struct {
	*scenario
	service *explore.Service
	view    *explore.View
}

// perform computes the steps of a scenario. It fails unless the model takes them and they have the stated outcome.
func (s *scenario) perform(ctx context.Context, service *explore.Service) error {
	p := &performance{scenario: s, service: service}
	if err := p.ask(ctx, explore.Request{}); err != nil {
		return err
	}
	for k := range s.Acts {
		a := &s.Acts[k]
		a.From = max(0, len(p.view.Steps)-1)
		for _, move := range a.moves {
			if err := p.play(ctx, a, move); err != nil {
				return fmt.Errorf("act %d, %s: %w", k+1, move, err)
			}
		}
	}
	p.view.Stage.Picture.Key = nil // too small to read in a thumbnail
	var svg strings.Builder
	if err := figure.State([]explorer.Step{{Picture: p.view.Stage.Picture}}, 190).SVG(&svg); err != nil {
		return err
	}
	s.Picture = svg.String()
	if !s.free {
		s.Path = p.view.Path
	}
	return p.verify()
}

// verify checks the outcome of the last step.
func (p *performance) verify() error {
	last := p.view.Steps[len(p.view.Steps)-1]
	violates := slices.ContainsFunc(last.Violated, func(v explore.Violation) bool { return v.Property == p.outcome })
	if violates || len(last.Violated) == 0 && (p.outcome == "" || slices.Contains(last.Shown, p.outcome)) {
		return nil
	}
	return fmt.Errorf("the last step violates %v and shows %v; expected %q", last.Violated, last.Shown, p.outcome)
}

func (p *performance) ask(ctx context.Context, r explore.Request) (err error) {
	r.Model, r.Bug, r.Constants, r.Stage = p.Model, p.Bug, p.Constants, true
	p.view, err = p.service.Answer(ctx, r)
	return err
}

func (p *performance) play(ctx context.Context, a *act, move string) error {
	if move == shortest {
		return p.ask(ctx, explore.Request{Find: p.outcome})
	}
	goal, runs := strings.CutPrefix(move, untilPrefix)
	for {
		steps := slices.DeleteFunc(slices.Clone(p.view.Next), a.withholds)
		if k := slices.IndexFunc(steps, func(s explore.Step) bool { return strings.HasPrefix(s.Label, goal) }); k >= 0 {
			return p.ask(ctx, explore.Request{Path: steps[k].Path})
		}
		next := p.due(slices.DeleteFunc(steps, a.futile))
		if next == nil && move == settle {
			return nil
		}
		if next == nil || !runs && move != settle {
			return errors.New("the model cannot take the step")
		}
		if err := p.ask(ctx, explore.Request{Path: next.Path}); err != nil {
			return err
		}
	}
}

// withholds reports whether a step needs a node that is down, or a message from across the partition.
func (a *act) withholds(s explore.Step) bool {
	return slices.Contains(a.Down, s.Process) || slices.ContainsFunc(s.Traffic.Received, a.crosses)
}

// futile reports whether a step only sends a message across the partition.
func (a *act) futile(s explore.Step) bool {
	return s.Traffic.Bookkeeping && len(s.Traffic.Sent) == 1 && a.crosses(s.Traffic.Sent[0])
}

func (a *act) crosses(m explore.Message) bool {
	return slices.Contains(a.Cut, m.From) != slices.Contains(a.Cut, m.To)
}

// due returns the protocol's next step among those given, or nil. Deliveries come first, but not of duplicates. Of
// the other steps it is the last, which among several ways to send usually carries the most.
func (p *performance) due(steps []explore.Step) (own *explore.Step) {
	for k := range steps {
		switch s := &steps[k]; {
		case s.Traffic.Event != "":
		case len(s.Traffic.Received) == 0:
			own = s
		case !slices.ContainsFunc(p.view.Steps, func(taken explore.Step) bool { return taken.Label == s.Label }):
			return s
		}
	}
	return own
}
