// Package tla turns a TLA+ module and its configuration into a model for the engine.
package tla

import (
	"errors"
	"io/fs"

	"github.com/mcheck/mcheck/internal/catalog"
	"github.com/mcheck/mcheck/internal/machine"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/source"
)

// Options says where to find the configuration and the modules that are not beside the root module.
type Options struct {
	// Config is the path of the configuration. The default is that of the root module with the extension .cfg.
	Config string
	// ConfigText, if it is not empty, is the configuration. Config is then only its name in messages.
	ConfigText string
	// Path lists further directories in which to look for modules.
	Path []string
}

// Module is a TLA+ module whose constants a configuration has bound. It is a catalog.Checkable.
type Module struct {
	Spec   *ir.Spec
	Config *config.Config
	// Files lists the user's files that were read: the root module, the modules that it depends on, and last the
	// configuration. Their names are the paths from which they were read.
	Files []*source.File
	// Assumptions is the number of ASSUME statements, all of which are true.
	Assumptions int

	model *machine.Model
}

// Load reads a module, such as "specs/TwoPhase.tla", from a file system; the extension is optional. It binds the
// configuration, evaluates the assumptions and compiles what the configuration names.
//
// A fault in the input is a *source.Error. For a false assumption it is wrapped in a *machine.AssumptionError.
func Load(fsys fs.FS, module string, opts Options) (*Module, error) {
	return nil, errors.ErrUnsupported
}

// LoadFile is Load for paths of the operating system.
func LoadFile(module string, opts Options) (*Module, error) { return nil, errors.ErrUnsupported }

// HasBehaviours reports whether the configuration has SPECIFICATION, or INIT and NEXT. If it does not, Load has
// checked all that there is to check, and the model does not compile.
func (m *Module) HasBehaviours() bool { return m.model.Init != nil }

// Untyped returns the model. Temporal properties are checked as for any model: only with CheckOptions.Liveness.
func (m *Module) Untyped() *machine.Model { return m.model }

// Sources returns Files under their base names, in one directory. Load reads the same model from it.
func (m *Module) Sources() fs.FS { return nil }

// Entry returns the model as an entry without constants or bugs. Its name is that of the module.
func (m *Module) Entry() catalog.Entry {
	return catalog.Entry{
		Name: m.model.Name, Doc: m.model.Doc, Sources: m.Sources(),
		New: func(catalog.Constants) (catalog.Checkable, error) { return m, nil },
	}
}
