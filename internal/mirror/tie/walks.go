package tie

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// The steps of the walks at a size that the model declares for them, and at any other.
const (
	deepSteps  = 3_000
	briefSteps = 500
)

// deepSizes returns the sizes that the model declares for the walks of a proof.
func (c *checker) deepSizes(d allsizes.Declaration) (all []catalog.Constants) {
	for _, given := range c.entry.Module().Proofs[d.Module].Walks {
		at := variant.Defaults(c.entry)
		for name, v := range given {
			at = at.With(name, v)
		}
		if variant.Build(c.entry, at) != nil {
			all = append(all, at)
		}
	}
	return all
}

// walks ends the check if the Go model takes a step that the module lacks, or has a field that the module lacks.
func (c *checker) walks(ctx context.Context, d allsizes.Declaration, effects []*variant.Effect) error {
	var favoured []string
	for _, f := range effects {
		for _, x := range f.Examples {
			favoured = append(favoured, x.Action)
		}
	}
	deep := c.deepSizes(d)
	sizes := slices.Clone(deep)
	for _, f := range effects {
		// A quorum may be the same on both sides for only some numbers of nodes.
		nodes := variant.Nodes(c.entry)
		sameNodes := func(at catalog.Constants) bool { return at.Values[nodes] == f.Constants.Values[nodes] }
		if isNovel(f, effects) || !slices.ContainsFunc(sizes, sameNodes) {
			sizes = append(sizes, f.Constants)
		}
	}
	var converted, omitted []lockstep.Field
	for k, at := range sizes {
		opts := lockstep.Options{Steps: briefSteps, Seed: uint64(k), Favoured: favoured, Scripts: scripts(effects, at)}
		if k < len(deep) && !variant.Unedited(c.entry) {
			opts.Steps = deepSteps
		}
		r, err := c.walk(ctx, at, opts)
		if err != nil {
			return err
		}
		converted = append(converted, r.Converted...)
		omitted = append(omitted, r.Omitted...)
	}
	for _, f := range omitted { // a field of a message shows only at the sizes at which that is sent
		if !slices.ContainsFunc(converted, func(g lockstep.Field) bool { return g.Path == f.Path }) {
			return c.omits(f)
		}
	}
	return nil
}

// scripts returns the behaviours that lead to the changed steps at a size.
func scripts(effects []*variant.Effect, at catalog.Constants) (all [][]string) {
	for _, f := range effects {
		for _, x := range f.Examples {
			if labels := x.Labels(); labels != nil && maps.Equal(f.Constants.Values, at.Values) {
				all = append(all, labels)
			}
		}
	}
	return all
}

func (c *checker) walk(ctx context.Context, at catalog.Constants, opts lockstep.Options) (*lockstep.Result, error) {
	r := c.walked[c.title(at)]
	if r != nil {
		return r, nil
	}
	opts.Original = c.original(at)
	module, err := lockstep.Load(c.load, variant.Specified(c.entry, at), at)
	if err == nil {
		r, err = lockstep.Run(ctx, variant.Build(c.entry, at), module, opts)
	}
	switch _, unconverted := errors.AsType[*lockstep.ConversionError](err); {
	case unconverted:
		return nil, c.end(mirror.Incomplete, "%v", err)
	case err != nil:
		return nil, err
	case r.Mismatch != nil && r.Mismatch.Omitted != nil:
		return nil, c.omits(*r.Mismatch.Omitted)
	case r.Mismatch != nil:
		return nil, c.lacks(at, r.Mismatch)
	}
	c.walked[c.title(at)] = r
	c.recordWalks(at, r)
	return r, nil
}

// lacks ends the check with a step that the module cannot take.
func (c *checker) lacks(at catalog.Constants, x *lockstep.Mismatch) error {
	c.result.Detail = x.String() + "Note: " + strings.ReplaceAll(lockstep.Advice, "`", "") + ".\n"
	c.result.How = lacking(x)
	return c.differs(at)
}

func (c *checker) omits(f lockstep.Field) error {
	return c.end(mirror.Incomplete, "the TLA+ module has no value for the field `%s` of the Go model, so their steps "+
		"cannot be compared; %s", f.Path, f.Remedy())
}

// original returns the model that was copied, or nil if it does not have the size.
func (c *checker) original(at catalog.Constants) *machine.Model {
	model, err := original.At(c.entry, at)
	if err != nil {
		return nil
	}
	return model.Untyped()
}

// Fields takes the walks for a strict comparison, in which only another shape of the state excuses a different value.
// Some walks begin with the scripts.
func Fields(
	ctx context.Context, model *machine.Model, load func() (*lockstep.Module, error), scripts ...[]string,
) mirror.Walks {
	var r *lockstep.Result
	module, err := load()
	if err == nil {
		r, err = lockstep.Run(ctx, model, module, lockstep.Options{Steps: deepSteps, Scripts: scripts, Persistent: true})
	}
	if err != nil {
		first, _, _ := strings.Cut(err.Error(), "\n")
		return mirror.Walks{Uncompared: first}
	}
	w := mirror.Walks{Steps: r.Steps}
	if x := r.Mismatch; x != nil && (x.Disabled || x.Familiar || x.Converted || x.Alike) {
		w.Difference = x.String()
	} else if x != nil {
		w.Uncompared = strings.ReplaceAll(x.Encoding(), "`", "")
	}
	return w
}
