package proof

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// A TLA+ module declares no lemmas, and its configuration sets its constants. Its INSTANCE line therefore has the flags
// with which mcheck induct selects the lemmas.

// selection returns the lemmas and the type invariant that the write-up selects. It is empty for a Go model.
func (d *Document) selection(e *catalog.Entry) (s statespace.Options, err error) {
	if tlafiles.Of(e) == nil || !d.SelfContained() {
		return s, nil
	}
	if len(d.instances) > 1 {
		return s, errors.New("expected one " + markInstance + " line, because the configuration sets the constants")
	}
	flags, err := parseFlags(e, d.instances[0])
	for _, f := range flags {
		switch f.name {
		case "lemma":
			s.Lemmas = append(s.Lemmas, f.value)
		case "type":
			s.Type = f.value
		default:
			err = fmt.Errorf("unexpected --%s; expected --lemma or --type, and the constants in the configuration", f.name)
		}
	}
	if err != nil {
		return s, fmt.Errorf("%s `%s`: %w", markInstance, d.instances[0], err)
	}
	return s, nil
}

// Selection returns the lemmas and the type invariant that the written proof of a TLA+ module selects, if it has one.
func Selection(e *catalog.Entry) (lemmas []string, typeOK string) {
	if e.Proof == nil {
		return nil, ""
	}
	d, err := Open(e)
	if err != nil {
		return nil, ""
	}
	s, _ := d.selection(e) // Adopt has refused a malformed line
	return s.Lemmas, s.Type
}

// trivial reports whether an invariant of a module needs no theorem: it is the type invariant, or the list of lemmas.
func (c *checker) trivial(name string) bool {
	if tlafiles.Of(c.entry) == nil {
		return false
	}
	model, _ := c.entry.New(catalog.Constants{}) // nil if there are no behaviours
	module, ok := model.(tlafiles.Outliner)
	s, _ := c.document.selection(c.entry)
	return ok && name == cmp.Or(s.Type, module.TypeInvariant()) || c.conjunction(name)
}

// conjunction reports whether an invariant only lists the lemmas that the write-up selects, to prove another.
func (c *checker) conjunction(name string) bool {
	s, _ := c.document.selection(c.entry)
	if !slices.Contains(s.Lemmas, name) || c.invariant == nil || c.isLemma(name) {
		return false
	}
	for _, p := range c.invariant.Machine.Properties {
		if !slices.Contains(s.Lemmas, p.Name) && p.Name != c.invariant.Space.Type {
			return true
		}
	}
	return name == allsizes.FoundInvariant
}

func (c *checker) isLemma(name string) bool {
	return slices.ContainsFunc(c.invariant.Lemmas, func(l machine.LemmaInfo) bool { return l.Name == name })
}

// moduleLine returns the text of the INSTANCE line of a module.
func moduleLine(e *catalog.Entry, opts Options) string {
	line := e.Name
	if opts.Type != "" {
		line += " --type " + opts.Type
	}
	for _, name := range opts.Lemmas {
		line += " --lemma " + name
	}
	return line
}

// configured returns the constants of a module as they follow its name in a result, or "" for a Go model.
func configured(e *catalog.Entry) string {
	files := tlafiles.Of(e)
	if files == nil || len(files.Constants) == 0 {
		return ""
	}
	var parts []string
	for _, c := range files.Constants {
		if c.Value != c.Name { // a model value
			parts = append(parts, c.Name+" = "+c.Value)
		}
	}
	if parts == nil {
		return ""
	}
	return " with " + strings.ReplaceAll(oneLine(strings.Join(parts, ", ")), "`", "'") // it is shown in a code span
}
