// Package workdir makes the temporary copy of a module in which lab and sim run a user's tests. The tests find the
// files that they would find under go test, and what they write does not reach the checkout. The package only reads
// the original.
package workdir

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/userfile"
)

// Options limit a copy, since a checkout may contain binaries and logs of any size.
type Options struct {
	FileBytes, Bytes int64
	Files            int

	// Links adds symbolic links to what is not copied: .git, what exceeds a limit, and what is around the project.
	// Without it nothing leads out of the copy, and a link to a file becomes that file.
	Links bool
}

// A Copy has each file of a module at its absolute path below a root.
type Copy struct {
	root, module string
	left         Options
	entries      []*entry          // each directory precedes what is in it
	byPath       map[string]*entry // in the copy
}

type entry struct {
	source string
	link   string      // the target, if it is a symbolic link in the copy
	info   fs.FileInfo // of the source, unless link is set
	made   fs.FileInfo // nil if it is not in the copy
	filled bool        // the entries of this directory have been added
}

// New copies a module below the directory root. The directories of the packages come first, in case of a limit.
func New(root, module string, packages []string, o Options) (*Copy, error) {
	if err := os.MkdirAll(root, 0o777); err != nil {
		return nil, err
	}
	c := &Copy{root: resolved(root), module: resolved(module), left: o, byPath: map[string]*entry{}}
	for _, dir := range packages {
		if err := c.addParents(resolved(dir)); err != nil {
			return nil, err
		}
	}
	parents := c.entries
	for _, dir := range packages {
		c.addTree(resolved(dir))
	}
	c.addTree(c.module)
	if o.Links { // links would not do for fixtures beside the module, since filepath.Walk does not follow them
		c.addTree(project(c.module))
	}
	for _, parent := range parents {
		if o.Links && !parent.filled {
			c.addNeighbours(parent.source)
		}
	}
	return c, c.complete()
}

// project returns the nearest repository or workspace that has the module, or else the module.
func project(module string) string {
	home, _ := os.UserHomeDir() // which may be a repository of settings
	for dir := module; dir != home && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		for _, mark := range []string{".git", "go.work"} {
			if _, err := os.Stat(filepath.Join(dir, mark)); err == nil {
				return dir
			}
		}
	}
	return module
}

// Root returns the directory that holds the copy. Its path has no symbolic link.
func (c *Copy) Root() string { return c.root }

// Path returns where a directory of the module is in the copy.
func (c *Copy) Path(dir string) string { return c.path(resolved(dir)) }

func (c *Copy) path(source string) string {
	return filepath.Join(c.root, strings.TrimPrefix(source, filepath.VolumeName(source)))
}

func resolved(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

func (c *Copy) add(e *entry) {
	if path := c.path(e.source); c.byPath[path] == nil {
		c.byPath[path] = e
		c.entries = append(c.entries, e)
	}
}

// omit adds at most a link to the original.
func (c *Copy) omit(source string) {
	if c.left.Links {
		c.add(&entry{source: source, link: source})
	}
}

// addParents adds a directory and those above it, without their entries.
func (c *Copy) addParents(dir string) error {
	if parent := filepath.Dir(dir); parent != dir {
		if err := c.addParents(parent); err != nil {
			return err
		}
	}
	info, err := os.Stat(dir)
	c.add(&entry{source: dir, info: info})
	return err
}

// addNeighbours links to the entries of a directory above the module, where a repository may have its fixtures.
func (c *Copy) addNeighbours(dir string) {
	const most = 500 // a larger one is hardly a part of the project
	if names, _ := os.ReadDir(dir); len(names) <= most {
		for _, name := range names {
			c.omit(filepath.Join(dir, name.Name()))
		}
	}
}

// addTree adds what is below a directory, nearest first.
func (c *Copy) addTree(top string) {
	for queue := []string{top}; len(queue) > 0; queue = queue[1:] {
		for _, name := range c.addDirectory(queue[0]) {
			if source := filepath.Join(queue[0], name.Name()); name.IsDir() {
				queue = append(queue, source)
			} else {
				c.addFile(source)
			}
		}
	}
}

// addDirectory returns the entries that are still to be added.
func (c *Copy) addDirectory(dir string) []fs.DirEntry {
	e := c.byPath[c.path(dir)]
	if e != nil && (e.filled || e.link != "") {
		return nil
	}
	names, unreadable := os.ReadDir(dir)
	if e == nil { // so no package needs it
		info, gone := os.Stat(dir)
		unwanted := filepath.Base(dir) == ".git" || userfile.Within(dir, c.root)
		if gone != nil || unreadable != nil || unwanted || len(names) > c.left.Files {
			c.omit(dir)
			return nil
		}
		e = &entry{source: dir, info: info}
		c.add(e)
	}
	e.filled = true
	c.left.Files -= len(names)
	return names
}

func (c *Copy) addFile(source string) {
	if target, err := os.Readlink(source); err == nil && c.left.Links {
		if filepath.IsAbs(target) && userfile.Within(c.module, resolved(target)) {
			target = c.Path(target)
		}
		c.add(&entry{source: source, link: target})
		return
	}
	info, err := os.Stat(source)
	if err != nil || !info.Mode().IsRegular() || info.Size() > min(c.left.FileBytes, c.left.Bytes) {
		c.omit(source)
		return
	}
	c.left.Bytes -= info.Size()
	c.add(&entry{source: source, info: info})
}

func (e *entry) isDir() bool { return e.link == "" && e.info.IsDir() }

// complete creates the entries that are missing. They get the times of their sources, so that a write changes the time
// however coarse the clock is.
func (c *Copy) complete() error {
	stale := map[string]bool{}
	for _, e := range c.entries {
		if e.made != nil {
			continue
		}
		path := c.path(e.source)
		if err := e.create(path); err != nil {
			return err
		}
		stale[path] = true
		stale[filepath.Dir(path)] = true
	}
	for path := range stale {
		if e := c.byPath[path]; e != nil {
			if e.link == "" {
				_ = os.Chtimes(path, time.Time{}, e.info.ModTime()) // create may have left it out
			}
			e.made, _ = os.Lstat(path)
		}
	}
	return nil
}

// create leaves out a file that cannot be read, and a link that the system refuses, as Windows may.
func (e *entry) create(path string) error {
	if e.link != "" {
		_ = os.Symlink(e.link, path)
		return nil
	}
	if e.isDir() {
		return errors.Join(os.MkdirAll(path, 0o700), os.Chmod(path, e.info.Mode().Perm()|0o700))
	}
	from, err := os.Open(e.source)
	if err != nil {
		return nil //nolint:nilerr // a test could not read it either
	}
	defer func() { _ = from.Close() }()
	to, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Chmod(e.info.Mode().Perm()|0o400), to.Close())
}
