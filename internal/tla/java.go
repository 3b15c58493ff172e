package tla

// This file finds operators that TLC would replace with Java code. Their TLA+ definitions are often placeholders.

import (
	"encoding/binary"
	"io/fs"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// javaOverride returns an error if the expressions use an operator that a class beside its module names.
func (f files) javaOverride(roots []ir.Expr) (err error) {
	classes := map[string][]*source.File{} // by module
	for _, root := range roots {
		ir.Reach(root, func(e ir.Expr) bool {
			d := definitionOf(e)
			if d == nil || d.Library || d.Nested || d.At.File == nil || !ownBody(d) {
				return err == nil
			}
			if _, known := classes[d.Module]; !known {
				classes[d.Module] = f.classes(f.dir(d.At.File.Name), d.Module)
			}
			for _, class := range classes[d.Module] {
				if err == nil && hasConstant(class, d.Name) {
					refusal := source.Unsupported(d.At, "the Java override of "+d.Name+" in "+class.Name)
					refusal.Message += "; move that file away to check the TLA+ definition"
					err = refusal
				}
			}
			return err == nil
		})
	}
	return err
}

// ownBody reports whether a definition has the body that its module gives it, and not one from the configuration.
func ownBody(d *ir.Def) bool { return d.Body != nil && d.Body.Pos().File == d.At.File }

// classes returns the class with the name of a module, and those in tlc2/overrides whose annotations may name it.
func (f files) classes(dir, module string) (found []*source.File) {
	if class, err := f.open(f.join(dir, module+".class")); err == nil {
		found = append(found, class)
	}
	dir = f.join(dir, "tlc2", "overrides")
	file, err := f.read(dir)
	if err != nil {
		return found
	}
	defer func() { _ = file.Close() }() // it was only read
	var entries []fs.DirEntry
	if list, ok := file.(fs.ReadDirFile); ok {
		entries, _ = list.ReadDir(-1) // TLC could not load what cannot be listed
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".class") {
			continue
		}
		if class, err := f.open(f.join(dir, entry.Name())); err == nil && hasConstant(class, module) {
			found = append(found, class)
		}
	}
	return found
}

// hasConstant reports whether a class file has a name or a string. Each is stored after the tag 1 and its length.
func hasConstant(class *source.File, text string) bool {
	return strings.Contains(class.Text, string(binary.BigEndian.AppendUint16([]byte{1}, uint16(len(text))))+text)
}
