// Package tla turns a TLA+ module and its configuration into a model for the engine.
package tla

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/pluscal"
	"github.com/mcheck/mcheck/internal/tla/resolve"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Options says where to find the configuration and the modules that are not beside the root module.
type Options struct {
	// Config is the path of the configuration. The default is that of the root module with the extension .cfg.
	Config string
	// ConfigText, if it is not empty, is the configuration. Config is then only its name in messages.
	ConfigText string
	// Path lists further directories in which to look for modules.
	Path []string
	// Print, unless it is nil, receives the output of Print and PrintT. It must be safe for concurrent use.
	Print func(line string)
	// Opening, unless it is nil, receives the path of each file that LoadFile tries to read.
	Opening func(path string)
	// Lenient, Legacy and AsTLC are as in the public package tla.
	Lenient, Legacy, AsTLC bool
	// Questions add to the configuration. Seed, Walks and Depth describe the run, as in the public package tla.
	Questions   tlafiles.Questions
	Seed, Walks uint64
	Depth       int

	unconfigured bool                                    // the module has no configuration
	stored       *source.File                            // the inputs of an earlier run, which replace all others
	open         func(path string) (*source.File, error) // reads an input
	overridden   func(roots []ir.Expr) error             // refuses operators that Java classes replace
	environment  bool                                    // the environment of the process is an input
	unsure       bool                                    // see pluscal.Reader.Unsure
	repair       bool                                    // see pluscal.Reader.Repair
}

// trusting reports whether a verdict that may be wrong gets only a warning.
func (o Options) trusting() bool { return o.AsTLC || o.Legacy }

// Module is a TLA+ module whose constants a configuration has bound. It is a catalog.Checkable, and may be checked
// many times, also concurrently. The values of all states that were generated stay in memory as long as it does,
// except those of simulations.
type Module struct {
	picks *sync.Map // has the position of each CHOOSE that has picked by the order of model values

	Spec   *ir.Spec
	Config *config.Config
	// Program evaluates expressions of Spec, and Names makes its strings and model values.
	Program *eval.Program
	Names   *value.Names
	// Files lists the user's files that were read: the root module, the modules that it depends on, and last the
	// configuration. Their names are the paths from which they were read.
	Files []*source.File
	// Assumptions is the number of ASSUME statements, all of which are true.
	Assumptions int
	// Warnings lists doubtful input that TLC accepts too. The ledger repeats them as notes.
	Warnings []*source.Error
	// Doubts are warnings to show under the verdict. They state its scope. Only with Options.AsTLC or Options.Legacy
	// can one mean that the verdict may be wrong.
	Doubts []string
	// Dropped, unless it is empty, says why a reduction was taken out of the configuration.
	Dropped string
	// Rival, unless it is nil, must get the same verdict. If it differs in more than fairness, TwoTexts is the error of
	// whatever cannot check both.
	Rival    *Rival
	TwoTexts error
	// Unjustified, unless it is nil, is the error of a search that finds nothing: it has left out random choices, or
	// checked an invariant only in the initial states.
	Unjustified error
	// Unconfigured reports that the module has no configuration, apart from flags.
	Unconfigured bool
	// Trivial, unless it is nil, names a part of the specification or a constraint that is constantly false.
	Trivial error

	// Inputs, unless it is nil, has the files, environment variables and settings that the specification has read.
	Inputs *source.File
	// Places has the positions of the actions and of the definitions in the scope of the root module.
	Places map[string]tlafiles.Place

	// PlusCal reports that an algorithm was translated in memory, or that defaultInitValue was given its value.
	PlusCal bool

	legacy       bool
	algorithms   []pluscal.Algorithm
	features     *features
	run          *library.Run
	order        *order // nil unless results depend on the order of the search
	evaluatePost func() []tlafiles.Conclusion

	model  *machine.Model
	init   ir.Expr
	next   ir.Expr // nil if there are no behaviours
	values *value.Table
}

// Load reads a module, such as "specs/TwoPhase.tla", from a file system; the extension is optional. It binds the
// configuration, evaluates the assumptions and compiles what the configuration names.
//
// A fault in the input is a *source.Error, or wraps one. For a false assumption it is a *machine.AssumptionError.
func Load(fsys fs.FS, module string, opts Options) (*Module, error) {
	return load(filesOf(fsys), module, opts)
}

// LoadFile is Load for paths of the operating system.
func LoadFile(module string, opts Options) (*Module, error) {
	open := func(name string) (fs.File, error) {
		if opts.Opening != nil {
			opts.Opening(name)
		}
		return os.Open(name)
	}
	opts.environment = true
	return load(files{open, filepath.Dir, filepath.Join}, module, opts)
}

// files is a file system and the syntax of its paths.
type files struct {
	read func(name string) (fs.File, error)
	dir  func(name string) string
	join func(parts ...string) string
}

// filesOf returns those of the operating system if fsys is nil.
func filesOf(fsys fs.FS) files {
	if fsys == nil {
		return files{func(name string) (fs.File, error) { return os.Open(name) }, filepath.Dir, filepath.Join}
	}
	return files{fsys.Open, path.Dir, path.Join}
}

// maxFile is the size limit of a module or a configuration, in bytes.
const maxFile = 16 << 20

func (f files) open(name string) (*source.File, error) {
	file, err := f.read(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(input.UTF8(file), maxFile+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxFile {
		return nil, source.Errorf(source.Pos{File: &source.File{Name: name}}, "%v", input.TooLarge("the file", maxFile))
	}
	return &source.File{Name: name, Text: string(text)}, nil
}

func load(from files, module string, opts Options) (*Module, error) {
	base := strings.TrimSuffix(module, ".tla")
	root, err := from.open(base + ".tla")
	if err != nil {
		return nil, err
	}
	cfg, absent, err := from.configuration(root, opts)
	if err != nil {
		return nil, err
	}
	if opts.stored, err = from.open(inputsOf(cfg.Name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	opts.unconfigured, opts.open, opts.overridden = absent, from.open, from.javaOverride
	return Read(root, cfg, from.locator(root, opts.Path), opts)
}

// locator returns the user's file of a module, or nil if there is none.
type locator = func(module string) (*source.File, error)

func (f files) locator(root *source.File, libraries []string) locator {
	return func(module string) (*source.File, error) {
		for _, dir := range append([]string{f.dir(root.Name)}, libraries...) {
			if file, err := f.open(f.join(dir, module+".tla")); !errors.Is(err, fs.ErrNotExist) {
				return file, err
			}
		}
		return nil, nil
	}
}

// Parse checks the syntax, names and levels of a module and of those that it needs. It reads no configuration. A nil
// file system is that of the operating system.
func Parse(fsys fs.FS, module string, libraries []string) error {
	from := filesOf(fsys)
	root, err := from.open(strings.TrimSuffix(module, ".tla") + ".tla")
	if err == nil {
		_, _, err = resolveModules(new(pluscal.Reader), root, from.locator(root, libraries))
	}
	return err
}

// resolveModules also returns the files, other than the root, that may use Assert.
func resolveModules(reader *pluscal.Reader, root *source.File, find locator) (*ir.Spec, []*source.File, error) {
	var read []*source.File
	spec, err := resolve.LoadWith(reader, root, func(module string) (*source.File, bool, error) {
		text, standard, builtIn := library.Module(module)
		if !standard {
			if file, err := find(module); file != nil || err != nil || !builtIn {
				if file != nil {
					read = append(read, file)
				}
				return file, false, err
			}
		}
		file := &source.File{Name: module + ".tla", Text: text}
		if module != "TLC" { // which defines Assert
			read = append(read, file)
		}
		return file, true, nil
	})
	return spec, read, err
}

var usesAssert = regexp.MustCompile(`\bAssert\b`)

// Read is Load for files that the caller reads. The function find returns the user's file of a module, or nil if there
// is none. The options that locate files are not used.
func Read(root, cfg *source.File, find func(module string) (*source.File, error), opts Options) (*Module, error) {
	reader := &pluscal.Reader{Legacy: opts.Legacy, Unsure: opts.unsure, Repair: opts.repair}
	spec, read, err := resolveModules(reader, withDefinitions(root, cfg), find)
	read = append(read, root)
	if err != nil {
		return nil, err
	}
	if opts.unconfigured || opts.Questions.Any() {
		if cfg, err = amend(spec, cfg, opts); err != nil {
			return nil, configError{err}
		}
		amended := opts
		amended.unconfigured, amended.Questions = false, tlafiles.Questions{}
		m, err := Read(root, cfg, find, amended)
		if err == nil && m.trustsReductions() && !onlyResizes(opts.Questions) {
			if m, err = Read(root, m.Config.Without("SYMMETRY", "VIEW"), find, amended); err == nil {
				m.Dropped = untestable
			}
		}
		if err == nil {
			m.Unconfigured = opts.unconfigured
		}
		return m, err
	}
	m := &Module{Spec: spec, Files: append(slices.Clone(spec.Files), cfg), Assumptions: len(spec.Assumes)}
	if config.Definitions(cfg.Text) != "" {
		m.Files[0] = root // as it was written
	}
	m.legacy, m.algorithms = opts.Legacy, reader.Algorithms
	if m.Config, err = config.Parse(cfg); err != nil {
		return nil, configError{err}
	}
	if opts.Walks > 0 && m.Config.Symmetry.Text != "" {
		if m, err = Read(root, m.Config.Without("SYMMETRY"), find, opts); err == nil {
			m.Dropped = unsimulated
		}
		return m, err
	}
	if err := m.judgePlusCal(opts, func(o Options) (*Module, error) { return Read(root, cfg, find, o) }); err != nil {
		return nil, err
	}
	if err := m.configurePlusCal(); err != nil {
		return nil, configError{err}
	}
	asserts := slices.ContainsFunc(read, func(f *source.File) bool { return usesAssert.MatchString(f.Text) }) ||
		slices.ContainsFunc(m.algorithms, func(a pluscal.Algorithm) bool { return usesAssert.MatchString(a.Translation) })
	warnings, err := m.Config.Bind(spec)
	if err != nil {
		return nil, configError{err}
	}
	m.Warnings = slices.Concat(spec.Warnings, warnings)
	if err := m.compile(opts, asserts); err != nil {
		return nil, configError{err}
	}
	return m, nil
}

// compile makes the program and the model of a module whose configuration is bound.
func (m *Module) compile(opts Options, asserts bool) (err error) {
	spec := m.Spec
	m.Names = value.NewNames(slices.Concat(m.Config.Strings, spec.Strings))
	table := value.NewTable()
	m.values, m.features, m.Places = table, featuresOf(spec, m.Config), map[string]tlafiles.Place{}
	for name, d := range spec.Names {
		m.Places[name] = placeOf(d)
	}
	inputs, err := m.features.inputs(opts)
	if err != nil {
		return err
	}
	if opts.stored != nil && opts.environment {
		m.Doubts = append(m.Doubts, "files, environment variables and the seed were taken from "+opts.stored.Name)
	}
	if e := m.features.sampled; e != nil && !opts.trusting() {
		m.Unjustified = &tlafiles.DoubtError{Err: source.Errorf(e.Pos(), "the search has found nothing, but it has tried "+
			`only some outcomes of this random choice; to try all, use \E or \in instead, or else use mcheck simulate`)}
	}
	m.run = library.NewRun(inputs)
	m.run.Deadlock = m.Config.CheckDeadlock
	if m.features.describe {
		m.run.Spec = declarations(spec, m.Config)
	}
	if opts.overridden != nil {
		if err := opts.overridden(m.features.roots); err != nil {
			return err
		}
	}
	var picked func(source.Pos)
	if m.Config.Symmetry.Text != "" {
		m.picks = new(sync.Map)
		picked = func(at source.Pos) { m.picks.Store(at, true) }
	}
	m.Program = eval.New(spec, eval.Options{
		Names: m.Names, Table: table, Print: opts.Print, Lenient: opts.Lenient || opts.Legacy,
		Run: m.run, Random: m.features.random, Picked: picked,
	})
	b := &builder{Module: m, evaluator: newEvaluator(m.Program, table, len(spec.Variables)), asserts: asserts}
	b.trusting = opts.trusting()
	if m.features.random && inputs.Walks > 0 {
		b.samples = randomSamples
	}
	if b.levelled = m.features.level || b.samples > 1; b.levelled {
		b.variables++
	}
	if opts.Lenient {
		b.notes.Add(reservation.Method,
			"--lenient: values of different types inside sets, tuples and records were taken to be unequal")
	}
	m.model, err = b.build()
	return err
}

// HasBehaviours reports whether the configuration has SPECIFICATION, or INIT and NEXT. If it does not, Load has
// checked all that there is to check, and the model does not compile.
func (m *Module) HasBehaviours() bool { return m.model.Init != nil }

// Untyped returns the model.
func (m *Module) Untyped() *machine.Model { return m.model }

// Sources returns Files under their base names, in one directory. Load reads the same model from it.
func (m *Module) Sources() fs.FS {
	all := fstest.MapFS{}
	for _, f := range m.Stored() {
		all[filepath.Base(f.Name)] = &fstest.MapFile{Data: []byte(f.Text)}
	}
	return all
}

// Entry returns the model as an entry without constants or bugs. Its name is that of the module.
func (m *Module) Entry() catalog.Entry {
	return catalog.Entry{
		Name: m.model.Name, Doc: m.model.Doc, Sources: m.Sources(),
		New: func(catalog.Constants) (catalog.Checkable, error) { return m, nil },
	}
}
