package mirror

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Load loads the module that an entry declares for the constants. Its configuration gets these constants and the bug,
// as it does for TLC. The loaded entry is named after the module's file.
func Load(load tlafiles.Loader, e *catalog.Entry, c catalog.Constants) (*catalog.Entry, error) {
	return LoadExtension(load, e, c, "", "")
}

// LoadExtension is Load for a further module with the given name and text, which extends the declared one.
func LoadExtension(
	load tlafiles.Loader, e *catalog.Entry, c catalog.Constants, name, text string,
) (*catalog.Entry, error) {
	if e.Module() == nil {
		return nil, fmt.Errorf("model %s has no TLA+ module", e.Name)
	}
	module, _ := e.Module().For(c, nil)
	values, err := module.Values(e, c)
	if err != nil {
		return nil, err
	}
	names, err := fs.Glob(module.Files, "*"+tlafiles.ModuleExt)
	if err != nil {
		return nil, err
	}
	files, config := map[string]string{}, module.Module+tlafiles.ConfigExt
	for _, name := range append(names, config) {
		text, err := fs.ReadFile(module.Files, name)
		if err != nil {
			return nil, err
		}
		files[name] = string(text)
	}
	if name != "" {
		files[name+tlafiles.ModuleExt], files[name+tlafiles.ConfigExt] = text, files[config]
	}
	dir, err := tlafiles.InMemory(files)
	if err != nil {
		return nil, err
	}
	return WithConstants(load, values)(cmp.Or(name, module.Module)+tlafiles.ModuleExt, tlafiles.Options{FS: dir})
}

// WithConstants returns a loader that gives constants other values than the configuration does.
func WithConstants(load tlafiles.Loader, values map[string]string) tlafiles.Loader {
	return func(module string, opts tlafiles.Options) (*catalog.Entry, error) {
		for _, name := range slices.Sorted(maps.Keys(values)) {
			opts.Questions.Constants = append(opts.Questions.Constants, name+"="+values[name])
		}
		return load(module, opts)
	}
}

// Declared returns the options with what the entry declares about its module at the constants. Where both map an
// action, the options win.
func (o Options) Declared(e *catalog.Entry, c catalog.Constants) Options {
	if e.Module() != nil {
		o.declared, _ = e.Module().For(c, nil)
		o.IgnoreValues = slices.Concat(o.IgnoreValues, o.declared.IgnoreValues)
	}
	return o
}

// Converts reports whether the module, or what the entry declares about it, defines the Go value of a field.
func (o Options) Converts(module catalog.Checkable, field string) bool {
	same := func(name string) bool { return strings.EqualFold(name, field) }
	if o.declared != nil && slices.ContainsFunc(slices.Collect(maps.Keys(o.declared.Fields)), same) {
		return true
	}
	converter, ok := module.(Converter)
	return ok && converter.Converts(field)
}

// addDeclared applies the declarations about the given actions. Others may be about actions that the model has only at
// other constants.
func (o *Options) addDeclared(actions []string) {
	if o.declared == nil {
		return
	}
	renamed := map[string][]string{}
	for _, name := range actions {
		if operators := o.declared.Actions[name]; operators != nil {
			renamed[name] = operators
		}
		if slices.Contains(o.declared.ByName, name) {
			o.ByName = append(slices.Clip(o.ByName), name)
		}
	}
	maps.Copy(renamed, o.Actions)
	o.Actions = renamed
}
