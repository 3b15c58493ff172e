package proof

import (
	"fmt"
	"io/fs"
	"slices"
	"sort"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
)

// Open reads the write-up of the entry's proof.
func Open(e *catalog.Entry) (*Document, error) {
	source, err := fs.ReadFile(e.Proof.Files, e.Proof.File)
	if err != nil {
		return nil, err
	}
	d, err := Parse(input.Decoded(source))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.Proof.File, err)
	}
	return d, nil
}

// Disagreements says where the write-up and the code do not fit: obligations that only
// one of them has, steps that fail with a bug and do not exist, bugs that the write-up
// does not mention.
func (d *Document) Disagreements(e *catalog.Entry) (found []string) {
	declared, cited := map[string]bool{}, map[string]bool{}
	for _, o := range e.Proof.Obligations {
		if declared[o.Name()] {
			found = append(found, fmt.Sprintf("obligation %q is declared twice", o.Name()))
		}
		declared[o.Name()] = true
	}
	for _, c := range d.citations() {
		cited[c.Obligation] = true
		if !declared[c.Obligation] {
			found = append(found, fmt.Sprintf("%s: obligation %q is not declared in the code", c.at, c.Obligation))
		}
	}
	for _, o := range e.Proof.Obligations {
		if !cited[o.Name()] {
			found = append(found, fmt.Sprintf("no step cites the obligation %q", o.Name()))
		}
	}
	return append(found, d.bugDisagreements(e)...)
}

func (d *Document) bugDisagreements(e *catalog.Entry) (found []string) {
	for _, b := range e.Bugs {
		k := slices.IndexFunc(d.Bugs, func(s *BugSection) bool { return s.Bug == b.Name })
		if k >= 0 {
			found = append(found, d.bugDisagreement(e, d.Bugs[k], b)...)
		} else if !d.SelfContained() {
			found = append(found, fmt.Sprintf("missing section on where the proof fails with bug %s "+
				"(optional if the file begins with a line such as %s `%s`)", b.Name, markInstance, e.Name))
		}
	}
	for _, s := range d.Bugs {
		if !slices.ContainsFunc(e.Bugs, func(b catalog.Bug) bool { return b.Name == s.Bug }) {
			found = append(found, fmt.Sprintf("%s: unknown bug", s.Bug))
		}
	}
	return found
}

// bugDisagreement checks that the section cites two violations with the bug: of the property that the model names for
// the bug, and of a property that is checked of the step that fails.
func (d *Document) bugDisagreement(e *catalog.Entry, s *BugSection, b catalog.Bug) (found []string) {
	if !slices.ContainsFunc(s.Checks, func(c Citation) bool { return c.Obligation == b.Violates+" under "+b.Name }) {
		found = append(found, fmt.Sprintf("%s: missing %s `%s under %s`", s.Bug, markChecked, b.Violates, b.Name))
	}
	step := d.find(s.FailsAt, d.Claims)
	if step == nil {
		return append(found, fmt.Sprintf("%s: %s %q does not name a step", s.Bug, markFails, s.FailsAt))
	}
	if len(d.failing(e, s)) == 0 {
		found = append(found, fmt.Sprintf("%s: no property of %s is checked for a violation", s.Bug, s.FailsAt))
	}
	return found
}

// failing returns the section's obligations that a property of the failing step is
// violated.
func (d *Document) failing(e *catalog.Entry, s *BugSection) (all []catalog.Obligation) {
	step := d.find(s.FailsAt, d.Claims)
	if step == nil {
		return nil
	}
	for _, c := range s.Checks {
		o, ok := obligation(e, c.Obligation)
		if ok && o.Claim == catalog.ClaimViolated && slices.Contains(properties(e, step.nearestChecked()), o.Property) {
			all = append(all, o)
		}
	}
	return all
}

// nearestChecked returns the innermost step that cites a check and is or encloses s, or else the claim.
func (s *Step) nearestChecked() *Step {
	for len(s.Checks) == 0 && s.Parent != nil {
		s = s.Parent
	}
	return s
}

// properties are those that are checked of a step.
func properties(e *catalog.Entry, s *Step) (names []string) {
	for _, c := range s.Checks {
		if o, ok := obligation(e, c.Obligation); ok {
			names = append(names, o.Property)
		}
	}
	return names
}

func obligation(e *catalog.Entry, name string) (catalog.Obligation, bool) {
	k := slices.IndexFunc(e.Proof.Obligations, func(o catalog.Obligation) bool { return o.Name() == name })
	if k < 0 {
		return catalog.Obligation{}, false
	}
	return e.Proof.Obligations[k], true
}

// located is a citation, and where it is.
type located struct {
	Citation
	at, statement string
	step          *Step // nil in a section about a bug
}

func (d *Document) citations() (all []located) {
	for _, claim := range d.Claims {
		claim.all(func(s *Step) {
			for _, c := range s.Checks {
				all = append(all, located{Citation: c, at: s.Path(), statement: s.Statement, step: s})
			}
		})
	}
	for _, b := range d.Bugs {
		for _, c := range b.Checks {
			all = append(all, located{Citation: c, at: b.Bug, statement: markFails + " " + b.FailsAt})
		}
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].begin < all[j].begin })
	return all
}

// unchecked returns the steps that only mathematics covers: those without substeps of which nothing is checked, nor
// of a step or claim above them. The given witnesses do not cover the substeps of the step that cites them.
func (d *Document) unchecked(witnesses map[string]bool) (paths []string) {
	for _, claim := range d.Claims {
		claim.all(func(s *Step) {
			if len(s.Steps) == 0 && !s.concludes() && len(s.Checks) == 0 && !s.Parent.covers(witnesses) {
				paths = append(paths, s.Path())
			}
		})
	}
	return paths
}

func (s *Step) covers(witnesses map[string]bool) bool {
	general := func(c Citation) bool { return !witnesses[c.Obligation] }
	return s != nil && (slices.ContainsFunc(s.Checks, general) || s.Parent.covers(witnesses))
}
