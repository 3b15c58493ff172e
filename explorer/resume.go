package explorer

// This file decides whether a checkpoint is resumed, refused, or replaced by a new search.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// The names of facts are stored in checkpoints, and must not change.
const (
	sourcesFact = "hash of the model's sources"
	buildFact   = "version" // written by an earlier release; a checkpoint does not belong to a build
)

// runFacts lists what the user has asked for. A checkpoint with other values belongs to another run.
func runFacts(m *machine.Machine, o *Options) []Fact {
	return append(slices.Clone(o.Checkpoints.Facts), []Fact{
		{"model", m.Name},
		{"order", string(o.Order)},
		{"exact", fmt.Sprint(o.Exact)},
		{"size of the bit array", fmt.Sprint(o.Bitstate)},
		{"depth limit", fmt.Sprint(o.MaxDepth)},
		{"continue", fmt.Sprint(o.Continue)},
		{"start", strings.Join(o.From, "; ")},
	}...)
}

// codeFacts lists what the stored states depend on. With other values, the same run has to start again.
func codeFacts(m *machine.Machine, o *Options) (facts []Fact) {
	if sources := o.Checkpoints.Sources; sources != "" {
		facts = append(facts, Fact{sourcesFact, sources})
	}
	if len(m.Counters) > 0 {
		facts = append(facts, Fact{"list of counters", declaredCounters(m)})
	}
	// The graph of an earlier release does not tell which action takes a step, or is cut off.
	if machine.HasTemporal(m) && (machine.IsOwn(m) || m.Interpreted != nil && len(m.Constraints) > 0) {
		facts = append(facts, Fact{"record of steps for temporal properties", "by action"})
	}
	var actions []string
	for _, a := range m.Actions {
		actions = append(actions, a.Name)
	}
	return append(facts, []Fact{
		{"list of actions", strings.Join(actions, ", ")},
		{"size of a state", fmt.Sprint(m.StateSize)},
		{"encoding of states", fmt.Sprintf("%016x", codec.Identity())},
		{"hash of the states up to there", fmt.Sprintf("%016x", codec.Hash(fmt.Appendf(nil, "%s", o.States)))},
	}...)
}

// searchFacts lists the properties and reductions of a search, which are known only once it is compiled.
func searchFacts(m *machine.Machine) []Fact {
	var properties []string
	for _, p := range m.Properties {
		name := p.Name
		if p.Never {
			name = "never " + name
		}
		properties = append(properties, name)
	}
	return []Fact{
		{"list of properties", strings.Join(properties, ", ")},
		{"symmetry", fmt.Sprint(m.Symmetric)},
		{"list of reductions", fmt.Sprint(reductionsOf(m))},
	}
}

func factValue(facts []Fact, name string) (value string, ok bool) {
	for _, f := range facts {
		if f.Name == name {
			return f.Value, true
		}
	}
	return "", false
}

// conflictingFact returns an error that names the first fact for which both lists have different values.
func conflictingFact(saved, now []Fact) error {
	for _, f := range now {
		if value, ok := factValue(saved, f.Name); ok && value != f.Value {
			return fmt.Errorf("%w: its %s is %q, not %q", checkpoint.ErrOtherRun, f.Name, value, f.Value)
		}
	}
	return nil
}

// sameRun returns an error unless both lists have the same facts.
func sameRun(saved, now []Fact) error {
	for _, f := range slices.Concat(saved, now) {
		_, before := factValue(saved, f.Name)
		if _, after := factValue(now, f.Name); before != after && (after || f.Name != buildFact) {
			return fmt.Errorf("%w: only one of the two has a %s", checkpoint.ErrOtherRun, f.Name)
		}
	}
	return conflictingFact(saved, now)
}

// unusable returns why the states of a checkpoint cannot be reused, or "".
func unusable(saved, code []Fact) string {
	for _, f := range code {
		switch value, _ := factValue(saved, f.Name); {
		case value == f.Value:
		case f.Name == sourcesFact:
			return "the model's source code is not known to be the same as when it was written"
		default:
			return "the " + f.Name + " has changed since it was written"
		}
	}
	return ""
}

// prepareCheckpoints creates the directory. If the run is to resume, it loads what the checker knew when the
// checkpoint was written, or decides to start again.
func (k *checker) prepareCheckpoints() error {
	c := k.opts.Checkpoints
	if c == nil {
		return nil
	}
	if c.Resume {
		head, reason, err := k.inspectCheckpoint()
		switch {
		case err != nil:
			return err
		case reason == "":
			k.dropped, k.fallback, k.resumed = head.Dropped, head.Found, head.Elapsed
			k.asymmetric = head.Asymmetric
			k.opts.continueFrom(head)
		case c.Restarted == nil:
			return errors.New("the checkpoint cannot be resumed: " + reason)
		default:
			c.Restarted(reason)
			k.opts.Checkpoints = c.fresh()
		}
	}
	return checkpoint.Dir{Path: c.Dir}.Open(c.Resume)
}

// inspectCheckpoint returns the head of the last checkpoint, or the reason why its states cannot be reused.
func (k *checker) inspectCheckpoint() (head *Checkpoint, reason string, err error) {
	opts := k.opts.Options
	opts.Order = cmp.Or(opts.Order, BFS)
	head, err = readCheckpoint(opts.Checkpoints.dir(nil))
	if format, ok := errors.AsType[*checkpoint.FormatError](err); ok && format.Older() {
		return nil, format.Error(), nil
	}
	if err != nil {
		return nil, "", err
	}
	if p := opts.peers; p == nil && head.Ranks > 0 || p != nil && head.Ranks != p.size {
		return nil, "", otherRanks(head.Ranks)
	}
	m, err := k.model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, "", err
	}
	if err := conflictingFact(head.Facts, runFacts(m, &opts)); err != nil {
		return nil, "", err
	}
	return head, unusable(head.Facts, codeFacts(m, &opts)), nil
}
