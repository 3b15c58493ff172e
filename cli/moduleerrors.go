package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/show/display"
)

// minimalConfig is shown if a module has no configuration.
const minimalConfig = `A configuration names what to check and gives each constant a value. For example:

    INIT Init
    NEXT Next
    CONSTANTS N = 3  Nodes = {n1, n2, n3}
    INVARIANT TypeOK

Instead of INIT and NEXT, it can have SPECIFICATION Spec.
`

// advisedError is an error that is followed by lines of advice.
type advisedError struct {
	error
	advice string
}

func (e *advisedError) Unwrap() error { return e.error }

// findFiles returns an error that helps the user if the module, its configuration or a library does not exist.
func (a *app) findFiles() error {
	m := a.module
	missing := func(path string) bool {
		_, err := os.Stat(path)
		return errors.Is(err, fs.ErrNotExist)
	}
	namesConfig, config := strings.HasSuffix(m.word, tlafiles.ConfigExt), m.configPath()
	switch {
	case namesConfig && m.config.given:
		return fmt.Errorf("%s is a configuration, and so is --config; expected a module and at most one configuration",
			m.word)
	case missing(m.word) && missing(m.path), namesConfig && missing(m.word):
		return fmt.Errorf("%s: no such file%s", m.word, similarFiles(m.word))
	case missing(m.path):
		return fmt.Errorf("there is no module %s for this configuration; name the module, as in: %s MODULE.tla --config %s%s",
			m.path, a.program, fileArgument(m.word), listFiles("modules", beside(m.path, tlafiles.ModuleExt)))
	case missing(config) && m.config.given:
		return fmt.Errorf("--config %s: no such file%s", config, similarFiles(config))
	}
	for _, dir := range m.libraries {
		if info, err := os.Stat(dir); err != nil || !info.IsDir() {
			return fmt.Errorf("--library %s: no such directory", dir)
		}
	}
	return nil
}

// configAdvice lists a command for each configuration beside the module, and shows what a configuration contains.
func (a *app) configAdvice() string {
	path := a.module.path
	configs := beside(path, tlafiles.ConfigExt)
	if len(configs) == 0 {
		return minimalConfig
	}
	advice := "Its directory has other configurations:\n\n"
	for _, config := range configs[:min(len(configs), mostNamed)] {
		if own := strings.TrimSuffix(config, tlafiles.ConfigExt) + tlafiles.ModuleExt; isFile(own) {
			advice += fmt.Sprintf("    %s %s\n", a.program, fileArgument(own))
		} else {
			advice += fmt.Sprintf("    %s %s --config %s\n", a.program, fileArgument(path), fileArgument(config))
		}
	}
	if more := len(configs) - mostNamed; more > 0 {
		advice += fmt.Sprintf("    and %d more\n", more)
	}
	return advice + "\n" + minimalConfig
}

// beside returns the paths of the files with an extension in the directory of path.
func beside(path, ext string) (paths []string) {
	dir, _ := filepath.Split(path)
	entries, _ := os.ReadDir(dir + ".") // the list is only a hint
	for _, e := range entries {
		if !e.IsDir() && filepath.Ext(e.Name()) == ext {
			paths = append(paths, dir+e.Name())
		}
	}
	return paths
}

// similarFiles returns a hint at the files that a missing path may have meant, or "".
func similarFiles(path string) string {
	ext := filepath.Ext(path)
	if ext != tlafiles.ModuleExt {
		ext = tlafiles.ConfigExt
	}
	paths := beside(path, ext)
	if best := nearest(path, paths); best != "" {
		return "; did you mean " + best + "?"
	}
	return listFiles(ext+" files", paths)
}

func listFiles(what string, paths []string) string {
	if len(paths) == 0 || len(paths) > mostNamed {
		return ""
	}
	return "; the " + what + " in its directory are " + strings.Join(paths, ", ")
}

// details returns the lines that follow an error's own line: the source line with a caret, or advice.
func details(err error) string {
	if advised, ok := errors.AsType[*advisedError](err); ok {
		return advised.advice
	}
	if located := tlafiles.Located(err); located != nil && located.MissingModule {
		return tlafiles.Excerpt(err) + "If the module is in another directory, add --library DIR.\n"
	}
	return tlafiles.Excerpt(err)
}

// moduleError describes in JSON why a command on a module has no verdict.
type moduleError struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
	File    string `json:"file,omitempty"`
	Line    int    `json:"line,omitempty"`
	Column  int    `json:"column,omitempty"`
	Excerpt string `json:"excerpt,omitempty"`
	Trace   any    `json:"trace,omitempty"` // to the state in which an evaluation failed
}

func writeModuleError(w io.Writer, model string, err error) error {
	e := moduleError{Kind: "other", Message: oneLine(err), Excerpt: tlafiles.Excerpt(err)}
	if located := tlafiles.Located(err); located != nil {
		e.Kind, e.Message, e.File = "input", located.Message, located.Pos.File.Name
		e.Line, e.Column = located.Pos.LineColumn()
	}
	if failed, ok := errors.AsType[*explorer.ModelError](err); ok {
		e.Kind, e.Trace = "evaluation", display.TraceObjects(failed.Trace)
	} else if _, ok := errors.AsType[*machine.EvaluationError](err); ok {
		e.Kind = "evaluation"
	} else if _, ok := errors.AsType[*machine.AssumptionError](err); ok {
		e.Kind = "assumption"
	}
	if located := tlafiles.Located(err); located != nil && located.Unsupported {
		e.Kind = "unsupported"
	}
	return display.WriteJSON(w, struct {
		Format string      `json:"format"`
		Model  string      `json:"model"`
		Error  moduleError `json:"error"`
	}{input.ErrorFormat, model, e})
}
