// Package tla loads TLA+ specifications as models. It needs neither Java nor TLC.
//
// To check a specification in a test:
//
//	func TestSpec(t *testing.T) {
//		model, err := tla.Model("TwoPhase.tla", tla.Options{})
//		if err != nil {
//			t.Fatal(err)
//		}
//		checktest.Run(t, model)
//	}
//
// To let a program accept the path of a module wherever it accepts the name of a model:
//
//	program := cli.Program{Models: models, TLA: tla.Load}
//
// cli.Main and cli.Run set that field themselves. A test that imports only spec and checktest does not link this code.
package tla

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"sync"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/pluscal"
	"github.com/mcheck/mcheck/spec"
)

// Options specifies where the files of a specification are. The zero value reads them from the module's directory.
//
//	Config    string    // path of the configuration; the default is the module's path with the extension .cfg
//	Libraries []string  // further directories that contain modules
//	FS        fs.FS     // holds all these paths; nil means the operating system's files
//	Output    io.Writer // receives the output of Print and PrintT; nil discards it
//	Lenient   bool      // makes <<1>> = <<"a">> false, where TLC reports an error; the ledger says so
//	Legacy    bool      // reads as d332c90d did, to verify its reports: leniently, and translating no PlusCal
//	AsTLC     bool      // gives a verdict that may be wrong with a warning, where mcheck would refuse it
//	Questions Questions // add to the configuration, or take its place
//	Seed      uint64    // of RandomElement and RandomSubset
//	Walks     uint64    // if the model is to be simulated, the number of walks
//	Depth     int       // and their number of steps
//	Translate io.Writer // receives the module's text with the translation of its PlusCal; the entry has no model
//	ParseOnly bool      // checks only syntax, names and levels, and reads no configuration; the entry has no model
//
// Unless Translator, a []string, is nil, Translate works as pcal.trans does with these options, such as "wf": it also
// replaces a translation that was edited, and Statements, an io.Writer, receives the PROPERTY and CONSTANT lines for
// the configuration. An algorithm that is translated wrongly is then no error, and Output receives a
// warning about it.
type Options = tlafiles.Options

// Questions add to a configuration, as the flags of mcheck do. Each is the name of a definition, or an expression.
//
//	Constants                                  []string // such as "N=3"
//	Spec, Init, Next                           string
//	Invariants, Properties, Constraints, Reach []string
//	NoDeadlock                                 bool
type Questions = tlafiles.Questions

// Load reads a module, such as "specs/TwoPhase.tla", with its configuration, and evaluates its assumptions. The entry
// has the name of the module's file, and no parameters: the configuration sets the constants.
//
// An error about the content of a file begins with file:line:column. A PlusCal algorithm is translated in memory
// if it has no translation, or if the checksums show that only the algorithm has changed. If nothing shows which of the
// two is newer, a check searches both, and fails if their verdicts differ.
func Load(module string, opts Options) (*catalog.Entry, error) {
	if opts.Translate != nil {
		return translate(module, opts)
	}
	if opts.ParseOnly {
		if err := tla.Parse(opts.FS, module, opts.Libraries); err != nil {
			return nil, err
		}
		return withoutModel(module, "parsed"), nil
	}
	var opened []string
	loaded, err := load(module, opts, func(path string) { opened = append(opened, path) })
	if err != nil {
		return nil, err
	}
	files := &tlafiles.Files{
		FS: loaded.Sources(), Constants: constants(loaded.Config), Opened: opened, Asked: opts.Questions,
		Assumptions: loaded.Assumptions, Behaviours: loaded.HasBehaviours(), Lenient: opts.Lenient,
		Places: loaded.Places, Conclude: loaded.Conclude, Postconditions: len(loaded.Config.Postconditions) > 0,
	}
	files.Variables = len(loaded.Spec.Variables)
	files.PlusCal, files.Trivial, files.Invariants = loaded.PlusCal, loaded.Trivial, map[string]bool{}
	files.TwoTexts, files.Dropped = loaded.TwoTexts, loaded.Dropped
	for _, n := range loaded.Config.Invariants {
		files.Invariants[n.Text] = true
	}
	for _, f := range loaded.Spec.Files {
		files.Paths = append(files.Paths, f.Name)
	}
	for _, f := range loaded.Stored() {
		files.Names = append(files.Names, filepath.Base(f.Name))
	}
	files.Module, files.Config = files.Names[0], files.Names[len(files.Names)-1]
	model := named{*loaded.Untyped(), loaded}
	model.Name = files.Module
	return &catalog.Entry{
		Name: model.Name, Doc: "a TLA+ module with the configuration " + files.Config, Sources: files,
		New: func(catalog.Constants) (spec.Checkable, error) {
			if !files.Behaviours {
				return nil, fmt.Errorf("%s has no SPECIFICATION, or INIT and NEXT, so there are no states", files.Config)
			}
			return &model, nil
		},
	}, nil
}

// Model is like [Load], but returns the model itself, as packages checktest and explorer take it.
func Model(module string, opts Options) (spec.Checkable, error) {
	entry, err := Load(module, opts)
	if err != nil {
		return nil, err
	}
	return entry.New(catalog.Constants{})
}

func translate(module string, opts Options) (*catalog.Entry, error) {
	text, statements, err := tla.Translated(opts.FS, module, opts.Translator)
	if err != nil {
		return nil, err
	}
	warnings, err := pluscal.Pitfalls(&source.File{Name: module, Text: text})
	if err != nil {
		return nil, err
	}
	for _, warning := range warnings {
		if opts.Translator == nil {
			return nil, &tlafiles.DoubtError{Err: warning}
		}
		_, _ = fmt.Fprintln(cmp.Or(opts.Output, io.Discard), "warning:", safe.Error(warning))
	}
	_, err = io.WriteString(opts.Translate, text)
	if err == nil && opts.Statements != nil {
		_, err = io.WriteString(opts.Statements, statements)
	}
	return withoutModel(module, "translated"), err
}

func withoutModel(module, done string) *catalog.Entry {
	return &catalog.Entry{Name: filepath.Base(module), New: func(catalog.Constants) (spec.Checkable, error) {
		return nil, fmt.Errorf("%s was only %s", module, done)
	}}
}

func load(module string, opts Options, opening func(path string)) (*tla.Module, error) {
	with := tla.Options{Config: opts.Config, Path: opts.Libraries, Lenient: opts.Lenient, Legacy: opts.Legacy}
	with.Questions, with.Seed, with.Walks, with.Depth = opts.Questions, opts.Seed, opts.Walks, opts.Depth
	with.AsTLC = opts.AsTLC
	if opts.Output != nil {
		var mu sync.Mutex
		with.Print = func(line string) {
			mu.Lock()
			defer mu.Unlock()
			_, _ = io.WriteString(opts.Output, safe.Text(line)+"\n") // debugging output must not end a search
		}
	}
	if opts.FS != nil {
		return tla.Load(opts.FS, module, with)
	}
	with.Opening = opening
	return tla.LoadFile(module, with)
}

// named is a model under the name of its file, which cannot be mistaken for that of a Go model.
type named struct {
	machine.Model
	module *tla.Module
}

// Module gives the search for lemmas the loaded module. Package cli cannot name its type.
func (n *named) Module() any { return n.module }

// Doubts gives package effects the warnings to show under the verdict.
func (n *named) Doubts() []string { return n.module.Doubts }

// Relabelled lets a comparison with a Go model name the steps after that model's actions.
func (n *named) Relabelled(operators []string) (*machine.Model, error) {
	if err := n.module.TwoTexts; err != nil {
		return nil, err
	}
	return n.module.Relabelled(operators)
}

// Sizeless lets package follow find out whether a rejection depends on the constants.
func (n *named) Sizeless(counters bool, more map[string]int) (m *machine.Model, hidden, sets []string, err error) {
	return n.module.Sizeless(counters, more)
}

// Untyped implements spec.Checkable.
func (n *named) Untyped() *machine.Model { return &n.Model }

// constants lists the values that a configuration or a flag gives to constants. It leaves out overrides, and those
// that only stand for themselves, as in None = None.
func constants(c *config.Config) (list []tlafiles.Constant) {
	for k, b := range c.Constants {
		if text, ok := c.FlagExpression(b); ok && b.Module.Text == "" {
			list = append(list, tlafiles.Constant{Name: b.Name.Text, Value: text})
		}
		if b.Value == nil || len(b.Args) > 0 || b.Module.Text != "" || config.Replaced(c.Constants, k) {
			continue
		}
		if b.Text != b.Name.Text {
			list = append(list, tlafiles.Constant{Name: b.Name.Text, Value: b.Text})
		}
	}
	return list
}
