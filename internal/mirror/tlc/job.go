package tlc

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/config"
)

// Job is what TLC is to check.
type Job struct {
	Entry     *catalog.Entry
	Constants catalog.Constants
	// Properties names those to check, as the model does; nil means all that the
	// module's configuration has, and are not temporal. An action property is named after
	// its action: P for PProp.
	Properties []string
	// Symmetry lets TLC take states for the same that are renamings of each other.
	Symmetry bool
}

// root is the module that TLC is run on; it extends the model's.
const root = "Run"

// prepare writes the model's modules into dir, and the root with its configuration.
func (j *Job) prepare(dir string) error {
	module, _, err := j.module()
	if err != nil {
		return err
	}
	modules, err := fs.Glob(module.Files, "*.tla")
	if err != nil {
		return err
	}
	for _, name := range modules {
		if err := copyFile(filepath.Join(dir, name), module.Files, name); err != nil {
			return err
		}
	}
	cfg, err := j.Config()
	if err != nil {
		return err
	}
	text := fmt.Sprintf("---- MODULE %s ----\nEXTENDS %s, TLC\n", root, module.Module)
	if j.Symmetry {
		sets := module.Sets()
		if len(sets) == 0 {
			return fmt.Errorf("cannot use symmetry: %s has no set of model values", module.Module)
		}
		var renamings []string
		for _, set := range sets {
			renamings = append(renamings, "Permutations("+set+")")
		}
		slices.Sort(renamings)
		text += "Renamings == " + strings.Join(renamings, ` \cup `) + "\n"
		cfg += "SYMMETRY Renamings\n"
	}
	if err := os.WriteFile(filepath.Join(dir, root+".tla"), []byte(text+"====\n"), 0o666); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, root+".cfg"), []byte(cfg), 0o666)
}

func copyFile(to string, files fs.FS, name string) error {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return err
	}
	return os.WriteFile(to, text, 0o666)
}

func (j *Job) module() (module *catalog.TLAModule, temporal bool, err error) {
	if j.Entry.Module() == nil {
		return nil, false, fmt.Errorf("model %s has no TLA+ module", j.Entry.Name)
	}
	module, temporal = j.Entry.Module().For(j.Constants, j.Properties)
	if temporal && j.Symmetry {
		return nil, false, fmt.Errorf("cannot use symmetry to check a temporal property (%s)",
			strings.Join(j.Properties, ", "))
	}
	return module, temporal, nil
}

// Module returns the name of the module that TLC is asked about.
func (j *Job) Module() string {
	module, _, err := j.module()
	if err != nil {
		return ""
	}
	return module.Module
}

// Config returns the module's own configuration with the constants of the job, and
// with those properties that it checks.
func (j *Job) Config() (string, error) {
	own, err := j.parse()
	if err != nil {
		return "", err
	}
	bindings, err := j.Bindings()
	if err != nil {
		return "", err
	}
	for _, wanted := range j.Properties {
		named := func(n config.Name) bool { return strings.TrimSuffix(n.Text, propertySuffix) == wanted }
		if !slices.ContainsFunc(slices.Concat(own.Invariants, own.Properties), named) {
			return "", fmt.Errorf("%s has no property %s", own.File.Name, wanted)
		}
	}
	text := statements("SPECIFICATION", own.Specification) + statements("INIT", own.Init) + statements("NEXT", own.Next)
	text += bindings
	text += statements("INVARIANT", slices.DeleteFunc(own.Invariants, j.omits)...)
	text += statements("PROPERTY", slices.DeleteFunc(own.Properties, j.omits)...)
	text += statements("CONSTRAINT", own.Constraints...) + statements("ACTION_CONSTRAINT", own.ActionConstraints...)
	text += statements("VIEW", own.View)
	if !own.CheckDeadlock {
		text += "CHECK_DEADLOCK FALSE\n"
	}
	return text, nil
}

// Bindings returns the CONSTANT statements of Config.
func (j *Job) Bindings() (text string, err error) {
	own, err := j.parse()
	if err != nil {
		return "", err
	}
	module, _, _ := j.module() // parse has succeeded
	values, err := module.Values(j.Entry, j.Constants)
	if err != nil {
		return "", err
	}
	missing := maps.Clone(values)
	for _, b := range own.Constants {
		binding := b.At.Text()
		if value, given := values[b.Name.Text]; given {
			binding = b.Name.Text + " = " + value
		}
		delete(missing, b.Name.Text)
		text += "CONSTANT " + binding + "\n"
	}
	if len(missing) > 0 {
		return "", fmt.Errorf("%s has no line for the constants %v", own.File.Name, missing)
	}
	return text, nil
}

func (j *Job) parse() (*config.Config, error) {
	module, _, err := j.module()
	if err != nil {
		return nil, err
	}
	name := module.Module + ".cfg"
	text, err := fs.ReadFile(module.Files, name)
	if err != nil {
		return nil, err
	}
	return config.Parse(&source.File{Name: name, Text: string(text)})
}

// omits reports whether the job leaves a property of the configuration unchecked.
func (j *Job) omits(property config.Name) bool {
	name := strings.TrimSuffix(property.Text, propertySuffix)
	if j.Properties != nil {
		return !slices.Contains(j.Properties, name)
	}
	live := j.Entry.Module().At(j.Constants).Live
	return live != nil && slices.Contains(live.Temporal, name)
}

func statements(keyword string, names ...config.Name) (text string) {
	for _, n := range names {
		if n.Text != "" {
			text += keyword + " " + n.Text + "\n"
		}
	}
	return text
}

// propertySuffix ends the name of an action property that is named after an action.
const propertySuffix = "Prop"
