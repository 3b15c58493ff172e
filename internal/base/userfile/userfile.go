// Package userfile implements the rule for files in a user's directories. mcheck
//
//   - never replaces one of its inputs: [Guard];
//   - never discards an edit to a file that it generated: [Manifest];
//   - deletes only what it made, so no function here removes a file that existed before the call.
package userfile

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// ConflictError reports that an output of a command is one of its inputs.
type ConflictError struct{ Flag, Output, Input string }

func (e *ConflictError) Error() string {
	return fmt.Sprintf("%s: writing %s would replace the input %s; use another name", e.Flag, e.Output, e.Input)
}

// A Guard keeps the outputs of a command apart from its inputs, which may be declared in any order. It compares files
// rather than paths, so it sees through links. The zero value is ready, and safe for concurrent use.
type Guard struct {
	mu              sync.Mutex
	inputs, outputs []declared
}

type declared struct {
	flag, path string
	info       fs.FileInfo
}

// Reads declares inputs. It returns a *ConflictError if one is an output.
func (g *Guard) Reads(paths ...string) error { return g.declare(&g.inputs, "", paths) }

// ReadsIn declares the files in dir that match a pattern of [fs.Glob] as inputs.
func (g *Guard) ReadsIn(dir string, patterns ...string) error {
	var paths []string
	for _, pattern := range patterns {
		names, err := fs.Glob(os.DirFS(dir), pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	return g.Reads(paths...)
}

// ReadsOpen declares an input whose path is unknown, such as a redirected standard input.
func (g *Guard) ReadsOpen(f *os.File) error {
	if info, err := f.Stat(); err == nil {
		return g.add(&g.inputs, declared{path: f.Name(), info: info})
	}
	return nil
}

// Writes declares the outputs of a flag. It returns a *ConflictError if one is an input.
func (g *Guard) Writes(flag string, paths ...string) error { return g.declare(&g.outputs, flag, paths) }

func (g *Guard) declare(list *[]declared, flag string, paths []string) error {
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil { // there is nothing to lose; reading or writing reports the error
			continue
		}
		if err := g.add(list, declared{flag, path, info}); err != nil {
			return err
		}
	}
	return nil
}

func (g *Guard) add(list *[]declared, file declared) error {
	if !file.info.Mode().IsRegular() { // a terminal or /dev/null may be both read and written
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if !slices.ContainsFunc(*list, file.is) {
		*list = append(*list, file)
	}
	in, out := slices.IndexFunc(g.inputs, file.is), slices.IndexFunc(g.outputs, file.is)
	if in < 0 || out < 0 {
		return nil
	}
	return &ConflictError{g.outputs[out].flag, g.outputs[out].path, g.inputs[in].path}
}

func (d declared) is(other declared) bool { return os.SameFile(d.info, other.info) }

// IsGoSource reports whether path leads to an existing file of a kind that the go command reads.
func IsGoSource(path string) bool {
	path, err := filepath.EvalSymlinks(path)
	ofModule := slices.Contains([]string{"go.mod", "go.sum", "go.work"}, filepath.Base(path))
	return err == nil && (ofModule || filepath.Ext(path) == ".go")
}

// Foreign reports whether path is a regular file whose content lacks mark in its first kilobytes.
func Foreign(path, mark string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return true
	}
	defer func() { _ = f.Close() }()
	head, _ := io.ReadAll(io.LimitReader(f, 4<<10)) // what cannot be read has no mark
	return !bytes.Contains(head, []byte(mark))
}
