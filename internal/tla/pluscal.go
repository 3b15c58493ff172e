package tla

// This file has what loading does for PlusCal algorithms, beyond translating them.

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/pluscal"
)

// judgePlusCal refuses an algorithm that is translated wrongly, and says which text a verdict is about. The function
// reload loads the module again with other options.
func (m *Module) judgePlusCal(opts Options, reload func(Options) (*Module, error)) error {
	properties := len(m.Config.Properties) > 0
	for _, a := range m.algorithms {
		warning := a.Warning(properties)
		if a.Unsure(properties) && !opts.trusting() && !opts.unsure && !opts.repair {
			warning = m.addRival(a, opts, reload)
		}
		if warning != "" {
			m.Doubts = append(m.Doubts, warning)
		}
		if a.Repairable(properties) && m.Rival == nil && !opts.trusting() && !opts.unsure {
			m.Doubts = append(m.Doubts, m.addRepaired(a.Pitfalls(properties)[0], opts, reload))
			continue
		}
		for _, pitfall := range a.Pitfalls(properties) {
			if !opts.trusting() {
				return &tlafiles.DoubtError{Err: pitfall}
			}
			m.Doubts = append(m.Doubts, pitfall.Error())
		}
	}
	return nil
}

// Rival is a module with its PlusCal algorithms in place of their translations. Nothing shows which of the two texts is
// newer, so a verdict must be true of both.
type Rival struct {
	Load               func() (*Module, error)
	Difference, Remedy string
}

// addRival sets Rival, and returns the warning that goes with a verdict about both texts.
func (m *Module) addRival(a pluscal.Algorithm, opts Options, reload func(Options) (*Module, error)) string {
	opts.unsure, opts.Print = true, nil
	m.Rival = &Rival{
		Load:       sync.OnceValues(func() (*Module, error) { return reload(opts) }),
		Difference: "the PlusCal algorithm in " + filepath.Base(a.File.Name) + " differs from its translation",
		Remedy:     "delete the text that you did not edit: the translation, or else the algorithm",
	}
	if a.Status == pluscal.OtherFairness {
		m.Rival.Difference += " in its fairness"
		m.Rival.Remedy = "delete the translation, or record the translator's option in a comment such as " +
			"PlusCal options (wf)"
	} else {
		m.TwoTexts = &tlafiles.DoubtError{Err: fmt.Errorf("%s; %s", m.Rival.Difference, m.Rival.Remedy)}
	}
	return m.Rival.Difference + ", so a check searches both; the states and steps are those of the translation"
}

// addRepaired makes a correct translation the Rival of one that has a pitfall, and returns the warning for a verdict.
func (m *Module) addRepaired(pitfall *source.Error, opts Options, reload func(Options) (*Module, error)) string {
	opts.repair, opts.Print = true, nil
	m.Rival = &Rival{
		Load: sync.OnceValues(func() (*Module, error) { return reload(opts) }),
		Difference: fmt.Sprintf("%s: like pcal.trans, the translation does not restore the parameters of a recursive "+
			"procedure after this call and return", pitfall.Pos),
		Remedy: "give the return a label",
	}
	m.TwoTexts = &tlafiles.DoubtError{Err: pitfall}
	return m.Rival.Difference + ", so a check searches a correct translation too"
}

// configurePlusCal makes defaultInitValue a model value, as does the configuration that the translator writes, unless
// the configuration sets it.
func (m *Module) configurePlusCal() (err error) {
	m.PlusCal = slices.ContainsFunc(m.algorithms, func(a pluscal.Algorithm) bool { return a.Translation != "" })
	const name = pluscal.DefaultValue
	if m.algorithms == nil || !slices.ContainsFunc(m.Spec.Constants, func(d *ir.Def) bool { return d.Name == name }) ||
		slices.ContainsFunc(m.Config.Constants, func(b config.Binding) bool { return b.Name.Text == name }) {
		return nil
	}
	file := m.Config.File
	m.PlusCal = true
	m.Config, err = config.Parse(&source.File{Name: file.Name, Text: file.Text + "\nCONSTANT " + name + " = " + name})
	return err
}

// ownerOf returns the process or procedure of an action, if it is a label of an algorithm translated in memory.
func (m *Module) ownerOf(action *eval.Action) string {
	for _, a := range m.algorithms {
		if action.Def != nil && action.Def.At.File == a.File {
			return a.Owners[action.Def.Name]
		}
	}
	return ""
}

// Translated returns the text of a module's file with the translation of its PlusCal algorithm. A nil file system is
// that of the operating system. Unless options is nil, it works as pluscal.Overwrite.
func Translated(fsys fs.FS, module string, options []string) (text, statements string, err error) {
	file, err := filesOf(fsys).open(strings.TrimSuffix(module, ".tla") + ".tla")
	if err != nil {
		return "", "", err
	}
	if options != nil {
		return pluscal.Overwrite(file, options)
	}
	text, err = pluscal.Write(file)
	return text, "", err
}
