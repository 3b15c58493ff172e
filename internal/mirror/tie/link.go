package tie

import (
	"cmp"
	"context"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/tlc"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// linkModule names the module whose body a model declares as the Link of a proof.
const linkModule = "ProofLink"

// link checks that the protocol refines the actions of a proof: by a search where the edit first takes effect, and by
// random walks at a larger size.
func (c *checker) link(ctx context.Context, d allsizes.Declaration, small, larger *variant.Effect) error {
	declared := c.entry.Module().Proofs[d.Module]
	if declared.Link == "" || declared.Restated == "" && !c.editsRoot() {
		return nil
	}
	rules := "the rules of " + cmp.Or(declared.Restated, d.Module)
	const states, walks, length = 60_000, 300, 60
	for k, opts := range []explorer.Options{
		{MaxStates: states}, {Order: explorer.Simulate, Walks: walks, MaxDepth: length, Seed: 1},
	} {
		f := []*variant.Effect{small, larger}[k]
		if variant.Unedited(c.entry) {
			opts.MaxStates = min(opts.MaxStates, largerStates)
		}
		model, err := c.loadLink(declared.Link, f.Constants)
		if err != nil {
			return err
		}
		r, err := explorer.Check(ctx, model, explorer.CheckOptions{Options: opts})
		if err != nil {
			return err
		}
		if v := r.Violation(); v != nil {
			var detail strings.Builder
			_ = display.Trace(&detail, v.Trace) // a Builder does not fail
			c.result.Detail, c.result.Operators = detail.String(), nil
			if declared.Restated == "" {
				return c.end(mirror.Differ, "%s changes a rule, but the proof does not read that module; move the edit to the "+
					"module that it extends", c.root())
			}
			return c.end(mirror.Differ, "the proof is about the rules as %s/%s.tla restates them, and the variant does not "+
				"obey those in `%s`; the edit belongs there too", variant.ModuleDir, declared.Restated, c.title(f.Constants))
		}
		deeper := func(x variant.Example) bool { return len(x.After)+2 >= r.Depth }
		partial := k == 0 && !r.Ledger.Exhausted
		if partial && declared.Restated != "" &&
			slices.ContainsFunc(variant.Compare(ctx, c.entry, f.Constants, variant.Careful).Examples, deeper) {
			return c.end(mirror.Incomplete, "the edit takes effect too late to compare it with %s", rules)
		}
	}
	c.note("`%s`, where the module also obeys %s", c.title(small.Constants), rules)
	return nil
}

// root returns the file of the module that is compared with the model. If a proof restates nothing, its link says that
// this module only bounds the rules, which needs no check until the file is edited.
func (c *checker) root() string {
	return path.Join(variant.ModuleDir, c.entry.Module().Module+tlafiles.ModuleExt)
}

func (c *checker) editsRoot() bool {
	return slices.ContainsFunc(variant.Of(c.entry).Changes, func(x variant.Change) bool { return x.File == c.root() })
}

func (c *checker) loadLink(body string, at catalog.Constants) (spec.Checkable, error) {
	bindings, err := (&tlc.Job{Entry: c.entry, Constants: at}).Bindings()
	if err != nil {
		return nil, err
	}
	config := "SPECIFICATION LinkSpec PROPERTY Refines INVARIANT SameTheorem CHECK_DEADLOCK FALSE\n" + bindings
	files := modules(c.entry)
	files[linkModule+tlafiles.ModuleExt] = "---- MODULE " + linkModule + " ----\n" + body + "\n====\n"
	files[linkModule+tlafiles.ConfigExt] = config
	dir, err := tlafiles.InMemory(files)
	if err != nil {
		return nil, err
	}
	loaded, err := c.load(linkModule+tlafiles.ModuleExt, tlafiles.Options{FS: dir})
	if err != nil {
		return nil, err
	}
	return loaded.New(catalog.Constants{})
}

// modules returns the texts of a copy's modules, by file name.
func modules(e *catalog.Entry) map[string]string {
	texts := map[string]string{}
	names, _ := fs.Glob(variant.Of(e), "*"+tlafiles.ModuleExt) // the pattern is well-formed
	for _, name := range names {
		text, _ := fs.ReadFile(variant.Of(e), name) // it is in memory
		texts[name] = string(text)
	}
	return texts
}

// sameProperties compares the invariants of both sides in random states, if the edit has changed what they mean. In
// reachable states both are true, whatever they say.
func (c *checker) sameProperties(ctx context.Context, d allsizes.Declaration, f *variant.Effect) error {
	if f.Redefined == nil {
		return nil
	}
	loaded, _, err := d.Load(c.load, "")
	if err != nil {
		return err
	}
	stated, asLemmas := &allsizes.Result{Lemmas: []string{"TypeOK"}}, *c.entry
	for name := range tlafiles.Of(loaded).Invariants {
		stated.Properties = append(stated.Properties, name)
	}
	asLemmas.New = func(at catalog.Constants) (spec.Checkable, error) {
		m := variant.Build(c.entry, at) // Compare reports a panic, as for a model without an Induction
		m.Induction = &machine.Induction{States: m.Induction.States}
		for _, p := range m.Properties {
			if p.State != nil {
				lemma := &machine.Lemma{Name: p.Name, Cases: []machine.LemmaCase{{Check: p.State}}}
				m.Induction.Lemmas = append(m.Induction.Lemmas, lemma)
			}
		}
		return m, nil
	}
	proofs := allsizes.Declared(&asLemmas)
	found := proofs[slices.Index(allsizes.Modules(proofs), d.Module)].Compare(ctx, c.load, stated)
	switch {
	case found.Differences != nil:
		return c.end(mirror.Differ, "%s has another meaning in the Go model than in its TLA+ module",
			found.Differences[0].Lemma)
	case found.Skipped != "":
		return c.end(mirror.Incomplete, "the edit changes the meaning of %s, which cannot be compared with module %s",
			strings.Join(f.Redefined, ", "), d.Module)
	}
	return c.editedAlike(ctx, d, f, stated.Properties)
}
