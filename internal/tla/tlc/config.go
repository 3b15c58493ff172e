package tlc

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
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
	config, err := j.Config()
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
		config += "SYMMETRY Renamings\n"
	}
	if err := os.WriteFile(filepath.Join(dir, root+".tla"), []byte(text+"====\n"), 0o666); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, root+".cfg"), []byte(config), 0o666)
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
	module, temporal, err := j.module()
	if err != nil {
		return "", err
	}
	text, err := fs.ReadFile(module.Files, module.Module+".cfg")
	if err != nil {
		return "", err
	}
	c := config{wanted: j.Properties, missing: slices.Clone(j.Properties)}
	if live := j.Entry.Module().At(j.Constants).Live; live != nil && !temporal {
		c.unwanted = live.Temporal
	}
	if c.values, err = module.Values(j.Entry, j.Constants); err != nil {
		return "", err
	}
	for line := range strings.Lines(string(text)) {
		if err := c.line(line); err != nil {
			return "", fmt.Errorf("%s.cfg: %q: %w", module.Module, strings.TrimSpace(line), err)
		}
	}
	if len(c.values) > 0 {
		return "", fmt.Errorf("%s.cfg has no line for the constants %v", module.Module, c.values)
	}
	if len(c.missing) > 0 {
		return "", fmt.Errorf("%s.cfg has no property %s", module.Module, strings.Join(c.missing, ", "))
	}
	return c.out.String(), nil
}

// config rewrites a configuration line by line.
type config struct {
	wanted   []string          // properties; nil means all but the unwanted
	unwanted []string          // properties
	values   map[string]string // CONSTANTs that were not met yet
	missing  []string          // properties that were not met yet
	section  string
	out      strings.Builder
}

func (c *config) line(line string) error {
	words := strings.Fields(line)
	if len(words) == 0 || strings.HasPrefix(words[0], `\*`) {
		return nil
	}
	switch words[0] {
	case "SPECIFICATION", "INIT", "NEXT", "CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS",
		"CHECK_DEADLOCK":
		c.section = ""
		c.out.WriteString(line)
		return nil
	case "CONSTANT", "CONSTANTS", "INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES":
		if len(words) > 2 && !slices.Contains([]string{"=", "<-", `\*`}, words[2]) {
			return fmt.Errorf("expected one name per line")
		}
		c.section = words[0]
		return c.line(strings.Join(words[1:], " ") + "\n")
	}
	switch c.section {
	case "CONSTANT", "CONSTANTS":
		if v, ok := c.values[words[0]]; ok {
			line = words[0] + " = " + v + "\n"
			delete(c.values, words[0])
		}
	case "INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES":
		name := strings.TrimSuffix(words[0], propertySuffix)
		if c.wanted != nil && !slices.Contains(c.wanted, name) || slices.Contains(c.unwanted, name) {
			return nil
		}
		c.missing = slices.DeleteFunc(c.missing, func(p string) bool { return p == name })
	default:
		return fmt.Errorf("line is outside any known section")
	}
	c.out.WriteString(c.section + " " + line)
	return nil
}

// propertySuffix ends the name of an action property that is named after an action.
const propertySuffix = "Prop"
