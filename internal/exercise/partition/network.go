package partition

// This file reads what a model declares about its network.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/spec"
)

// Network is what a partition can cut in a model.
type Network struct {
	Nodes, Roaming []string
	Links          catalog.Links
	Presuming      []string // the result of Links.Presuming
	environment    machine.Environment
	tallies        bool // a step of Links.Tallies can happen
}

// NetworkOf returns the network of a model of e, or says why it allows no partition.
func NetworkOf(e *catalog.Entry, c catalog.Constants, m *machine.Model) (*Network, error) {
	if l := e.Liveness; l.Stops(c.Values) {
		return nil, NotForProgress(e, "--"+l.Down)
	} else if l != nil {
		if k := slices.IndexFunc(l.Form, func(name string) bool { return c.Values[name] > 0 }); k >= 0 {
			return nil, NotForProgress(e, "--"+l.Form[k])
		}
	}
	n := &Network{environment: m.Environment}
	if e.Questions != nil && e.Questions.Links != nil {
		n.Links = *e.Questions.Links
	}
	if n.Links.Presuming != nil {
		n.Presuming = n.Links.Presuming(c)
	}
	isTally := func(a *steps.Action) bool { return slices.Contains(n.Links.Tallies, a.Name) }
	n.tallies = slices.ContainsFunc(m.Actions, isTally) && (n.Links.Tallying == nil || n.Links.Tallying(c))
	bypasses := func(a *steps.Action) bool { return n.Restricts(a) && a.Receives != m.Network }
	if n.Links.Nodes != nil {
		n.Nodes = n.Links.Nodes(c)
	} else if m.Network != nil && !slices.ContainsFunc(m.Actions, bypasses) {
		for _, d := range m.Domains {
			for k := 1; k <= d.Size && d.Type == m.Network.Name; k++ {
				n.Nodes = append(n.Nodes, codec.Name(m.Network.NameOf(k)))
			}
		}
	} else if m.Network == nil {
		var err error
		if n.Nodes, err = Ends(m); err != nil {
			return nil, err
		}
	}
	if len(n.Nodes) == 0 || !slices.ContainsFunc(m.Actions, n.Restricts) {
		return nil, cmp.Or(declaredRefusal(e), errors.New("no partition is possible: the model does not declare its nodes "+
			"and the messages that each step needs (spec.Receive, spec.Network or catalog.Links); "+
			"use --never to forbid steps"))
	}
	if n.Links.Roaming != nil && n.Links.Delivered != nil {
		n.Roaming = n.Links.Roaming(c)
	}
	return n, nil
}

// Admits returns an error if the model cannot have a partition. A tally is never blocked, which is right only if the
// requests are blocked together with the replies.
func (n *Network) Admits(p Partition) error {
	if n.tallies {
		return p.NeedsTwoWays()
	}
	return nil
}

// declaredRefusal returns the error of a model that says what to use in place of a partition, or nil.
func declaredRefusal(e *catalog.Entry) error {
	if e.Questions == nil || e.Questions.Unpartitioned == "" {
		return nil
	}
	return errors.New("no partition is possible in this model: " + e.Questions.Unpartitioned)
}

// Restricts reports whether a partition can block steps of an action. A blocked message can still be lost.
func (n *Network) Restricts(a *steps.Action) bool {
	receives := a.Receives != nil || a.Mailbox != nil || a.Received != nil
	exempt := slices.Contains(n.Links.Tallies, a.Name) || slices.Contains(n.Presuming, a.Name)
	return receives && n.environment[a.Name] != spec.Loss && !exempt
}

// NotForProgress rejects an option that is about progress, or about all runs, and names what answers instead.
func NotForProgress(e *catalog.Entry, option string) error {
	if err := declaredRefusal(e); err != nil { // --reach would be rejected too
		return err
	}
	advice := "ask with --reach what a side can do"
	if l := e.Liveness; l.BreaksLinks() {
		advice += "; for progress, add only --liveness, and give each stopped node a side of its own"
	} else if l != nil && l.Down != "" {
		advice += fmt.Sprintf("; for progress, use --%s without a partition", l.Down)
	}
	return fmt.Errorf("%s cannot be used with a partition: %s", option, advice)
}

// Outdated reports whether a copy is older than the progress of its original under partitions, and than partial ones.
func Outdated(e *catalog.Entry) bool {
	declares := func(e *catalog.Entry) bool { return e.Liveness != nil && e.Liveness.Partition != nil }
	return e.Original != nil && declares(e.Original) && !declares(e)
}
