package toolchain

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// This file gives the runtime the addresses of package-level variables, which simnet can then compare and reset.

// variablesFile has the arguments package, suffix and calls.
const variablesFile = `package %s

import _ "unsafe"

//go:linkname mcheckShare%[2]s runtime.simShare
func mcheckShare%[2]s(name string, address interface{})

func init() {
%s}
`

// VariablesFile returns a further file for some files of one package, or no text if they declare no variable. The name
// of each variable begins with prefix. The function omit, if set, returns names to leave out.
func VariablesFile(
	prefix string, files []string, omit func(name string, file *ast.File, source []byte) map[string]bool,
) (name string, text []byte) {
	var pkg, suffix, calls string
	var declared []string
	omitted := map[string]bool{"_": true}
	for _, name := range files {
		source, _ := os.ReadFile(name) // the compiler reports any error
		file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
		if err != nil {
			return "", nil
		}
		if pkg = file.Name.Name; strings.HasSuffix(name, "_test.go") {
			suffix = "_test"
		}
		if declared = append(declared, variablesOf(file)...); omit != nil {
			maps.Copy(omitted, omit(name, file, source))
		}
	}
	for _, v := range declared {
		if !omitted[v] {
			calls += fmt.Sprintf("\tmcheckShare%s(%q, &%s)\n", suffix, prefix+pkg+"."+v, v)
		}
	}
	if calls == "" {
		return "", nil
	}
	return "mcheck_" + pkg + "_variables" + suffix + ".go", fmt.Appendf(nil, variablesFile, pkg, suffix, calls)
}

func variablesOf(file *ast.File) (names []string) {
	for _, decl := range file.Decls {
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.VAR {
			for _, spec := range d.Specs {
				for _, id := range spec.(*ast.ValueSpec).Names {
					names = append(names, id.Name)
				}
			}
		}
	}
	return names
}

// moduleMark is a flag for the compiler that runTool takes away. As a flag, it is part of the key in the build cache.
const moduleMark = "-mcheck-module="

// VariableFlags returns the flags of a build that add a VariablesFile to packages in the module cache, which an overlay
// cannot reach. The map has their modules by import path. The prefix is "MODULE:".
func (s *Setup) VariableFlags(modules map[string]string) (flags []string) {
	if s.toolexec == "" {
		return nil
	}
	for _, pkg := range slices.Sorted(maps.Keys(modules)) {
		flags = append(flags, fmt.Sprintf("-gcflags=%s=%s %s%s", pkg, s.gcflags, moduleMark, modules[pkg]))
	}
	return flags
}

// addVariables replaces the moduleMark in a command line of the compiler by a further file.
func addVariables(args []string) ([]string, error) {
	mark := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, moduleMark) })
	if mark < 0 {
		return args, nil
	}
	module := strings.TrimPrefix(args[mark], moduleMark)
	args = slices.Delete(args, mark, mark+1)
	sources := slices.DeleteFunc(slices.Clone(args), func(arg string) bool {
		return !strings.HasSuffix(arg, ".go") || strings.HasPrefix(filepath.Base(arg), "_cgo_") || !isFile(arg)
	})
	name, text := VariablesFile(module+":", sources, nil)
	if text == nil {
		return args, nil
	}
	name = filepath.Join(filepath.Dir(args[slices.Index(args, "-o")+1]), name)
	return append(args, name), os.WriteFile(name, text, 0o666)
}

// isFile tells a source from an import path such as github.com/nats-io/nats.go.
func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}
