package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// A tree is a type-checked module.
type tree struct {
	module   string
	packages map[string]*types.Package // by import path, dependencies included
	own      []*types.Package          // the packages of the module
	objects  []jsonObject
}

// listed is a package in the output of go list.
type listed struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	Module          struct {
		Path string
		Main bool
	}
}

type importerFunc func(path string) (*types.Package, error)

func (f importerFunc) Import(path string) (*types.Package, error) { return f(path) }

// load type-checks the module in dir from source, so it depends on no compiler's export format.
func load(dir string) (*tree, error) {
	cmd := exec.Command("go", "list", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap,Module", "./...")
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), "CGO_ENABLED=0"), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list in %s: %w", dir, err)
	}
	t := &tree{packages: map[string]*types.Package{"unsafe": types.Unsafe}}
	fset := token.NewFileSet()
	for dec := json.NewDecoder(bytes.NewReader(out)); dec.More(); {
		var p listed
		if err := dec.Decode(&p); err != nil {
			return nil, err
		}
		if p.ImportPath == "unsafe" {
			continue
		}
		if err := t.add(fset, p); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// add type-checks a package whose imports have been added.
func (t *tree) add(fset *token.FileSet, p listed) error {
	var files []*ast.File
	for _, name := range p.GoFiles {
		f, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files = append(files, f)
	}
	config := types.Config{
		IgnoreFuncBodies: !p.Module.Main, // our own functions declare JSON objects
		Sizes:            types.SizesFor("gc", runtime.GOARCH),
		Importer: importerFunc(func(path string) (*types.Package, error) {
			if vendored, ok := p.ImportMap[path]; ok {
				path = vendored
			}
			return t.lookup(path)
		}),
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	pkg, err := config.Check(p.ImportPath, fset, files, info)
	if err != nil {
		return err
	}
	t.packages[p.ImportPath] = pkg
	if p.Module.Main {
		t.module, t.own = p.Module.Path, append(t.own, pkg)
		t.objects = append(t.objects, jsonObjects(t.relative(pkg), files, info)...)
	}
	return nil
}

func (t *tree) lookup(path string) (*types.Package, error) {
	if pkg, ok := t.packages[path]; ok {
		return pkg, nil
	}
	return nil, fmt.Errorf("package %s is no longer a dependency", path)
}

// relative returns the path of a package within the module.
func (t *tree) relative(pkg *types.Package) string {
	return strings.TrimPrefix(pkg.Path(), t.module+"/")
}

func (t *tree) owns(pkg *types.Package) bool { return slices.Contains(t.own, pkg) }

// importable reports whether another module can import the package.
func importable(path string, pkg *types.Package) bool {
	return pkg.Name() != "main" && !slices.Contains(strings.Split(path, "/"), "internal")
}
