package explorer

import (
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// chooseProperties decides which properties are checked. Temporal properties are checked on request, or if there
// is nothing else to check. They turn reductions off, since reductions do not preserve them.
func (k *checker) chooseProperties() error {
	m, err := k.model.Untyped().Compile(machine.CompileOptions{Every: true})
	if err != nil {
		return err
	}
	if err := k.opts.Conflict(m); err != nil {
		return fmt.Errorf("explorer: %w", err)
	}
	if k.opts.Show != "" {
		k.opts.Properties = []string{k.opts.Show}
		return nil
	}
	k.opts.Liveness = k.opts.Liveness || k.opts.impliesLiveness(m)
	var names []string
	for i := range m.Properties {
		p := &m.Properties[i]
		named := slices.Contains(k.opts.Properties, p.Name) || p.PartOf != "" && slices.Contains(k.opts.Properties, p.PartOf)
		switch {
		case p.Kind.Temporal() && !named && !k.opts.Liveness:
			status := statusOf(m, p)
			status.Why = k.opts.whyUnchecked(m)
			k.unasked = append(k.unasked, status)
			continue
		case p.Kind.Temporal():
			k.unreduced = "temporal properties are checked on the unreduced state graph"
		case k.opts.Properties != nil && !named, p.OnRequest && !named:
			continue
		}
		names = append(names, p.Name)
	}
	for _, name := range k.opts.Properties {
		if !slices.Contains(names, name) {
			names = append(names, name) // unknown: Compile returns an error that lists the known ones
		}
	}
	k.opts.Properties = names
	if k.opts.Properties == nil {
		k.opts.Properties = []string{}
	}
	if k.unreduced == "" {
		return nil
	}
	k.opts.NoReduction = true
	return nil
}

// impliesLiveness reports whether the model's temporal properties are the only ones that could be violated, or are
// those of a TLA+ configuration, and the other options allow checking them.
func (o CheckOptions) impliesLiveness(m *machine.Machine) bool {
	safety := func(p machine.PropertyInfo) bool {
		return !p.Kind.Temporal() && p.Kind != machine.KindReachable && !p.OnRequest
	}
	o.Liveness = true
	return o.Properties == nil && (m.Interpreted != nil || !slices.ContainsFunc(m.Properties, safety)) &&
		o.Conflict(m) == nil
}

// whyUnchecked says why a temporal property is not checked. A TLA+ configuration asks for all that it lists.
func (o CheckOptions) whyUnchecked(m *machine.Machine) string {
	o.Liveness = true
	c, ok := errors.AsType[*Conflict](o.Conflict(m))
	if ok && c.Options[1] == Distributed {
		if o.Cluster, o.Liveness = nil, false; o.impliesLiveness(m) { // one machine would check it
			return "it cannot be checked in a distributed search: " + c.Why
		}
		return NotAsked
	}
	if !ok || m.Interpreted == nil || o.Properties != nil || o.From != nil || o.States != nil {
		return NotAsked
	}
	return fmt.Sprintf("it cannot be checked with --%s: %s", c.Options[1], c.Why)
}

// addUnchecked lists the temporal properties that were not checked. If one of them was asked for, the result is
// incomplete.
func (k *checker) addUnchecked(r *Result) {
	r.Ledger.Temporal = append(r.Ledger.Temporal, k.unasked...)
	for _, t := range k.unasked {
		if t.Why != NotAsked && r.Verdict == Holds {
			r.Verdict, r.Reason = Incomplete, t.Name+": "+t.Why+"; the other properties hold"
		}
	}
}

func statusOf(m *machine.Machine, p *machine.PropertyInfo) TemporalStatus {
	return TemporalStatus{Name: p.Name, Kind: p.Kind, Formula: m.FormulaOf(*p)}
}
