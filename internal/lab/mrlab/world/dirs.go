package world

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

var errSeparator = errors.New("pattern contains path separator")

func (p *process) absolute(name string) string {
	if name = filepath.ToSlash(name); path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join(p.dir, name)
}

// lookUp returns the absolute path of a name, and its file or nil. It fails if no file could be created there.
func (p *process) lookUp(name string) (at string, f *file, err error) {
	at = p.absolute(name)
	switch parent := p.w.files[path.Dir(at)]; {
	case name == "" || parent == nil:
		return at, nil, syscall.ENOENT
	case !parent.mode.IsDir():
		return at, nil, syscall.ENOTDIR
	}
	return at, p.w.files[at], nil
}

// find is lookUp for a file that must exist.
func (p *process) find(op, name string) (string, *file, error) {
	at, f, err := p.lookUp(name)
	if f == nil {
		return at, nil, &fs.PathError{Op: op, Path: name, Err: cmp.Or(err, error(syscall.ENOENT))}
	}
	return at, f, nil
}

// below returns the paths in a directory and in its subdirectories, in order.
func (w *world) below(dir string) (paths []string) {
	prefix := strings.TrimSuffix(dir, "/") + "/"
	for at := range w.files {
		if at != dir && strings.HasPrefix(at, prefix) {
			paths = append(paths, at)
		}
	}
	slices.Sort(paths)
	return paths
}

func (w *world) makeDirs(at string) {
	for ; w.files[at] == nil; at = path.Dir(at) {
		w.files[at] = &file{mode: fs.ModeDir | 0o755}
	}
}

// inspect precedes an operation that does not begin an attempt, because an idle worker may use it to poll.
func inspect() *process {
	p := current()
	p.await()
	if p.attempt != nil {
		return operate("", "")
	}
	p.spend(200 * time.Microsecond)
	return p
}

func OsStat(name string) (fs.FileInfo, error) {
	_, f, err := inspect().find("stat", name)
	if err != nil {
		return nil, err
	}
	return f.info(name), nil
}

func OsChmod(name string, _ fs.FileMode) error {
	_, _, err := inspect().find("chmod", name)
	return err
}

func OsChdir(name string) error {
	p := inspect()
	at, f, err := p.find("chdir", name)
	switch {
	case err != nil:
		p.noteMissing(name, at, err)
		return err
	case !f.mode.IsDir():
		return &fs.PathError{Op: "chdir", Path: name, Err: syscall.ENOTDIR}
	}
	p.dir = at
	return nil
}

func OsMkdir(name string, _ fs.FileMode) error {
	p := inspect()
	at, f, err := p.lookUp(name)
	if f != nil {
		err = syscall.EEXIST
	}
	if err != nil {
		return &fs.PathError{Op: "mkdir", Path: name, Err: err}
	}
	p.w.makeDirs(at)
	return nil
}

func OsMkdirAll(name string, _ fs.FileMode) error {
	p := inspect()
	for at := p.absolute(name); at != "/"; at = path.Dir(at) {
		if f := p.w.files[at]; f != nil && !f.mode.IsDir() {
			return &fs.PathError{Op: "mkdir", Path: name, Err: syscall.ENOTDIR}
		}
	}
	p.w.makeDirs(p.absolute(name))
	return nil
}

func OsMkdirTemp(dir, pattern string) (string, error) {
	name, err := tempName("mkdirtemp", dir, pattern)
	if err != nil {
		return "", err
	}
	return name, OsMkdir(name, 0o700)
}

func OsRemove(name string) error {
	p := operate(opRemove, "removes "+name)
	at, f, err := p.find("remove", name)
	if err != nil {
		return err
	}
	if f.mode.IsDir() && len(p.w.below(at)) > 0 {
		return &fs.PathError{Op: "remove", Path: name, Err: syscall.ENOTEMPTY}
	}
	p.remove(name, at)
	return nil
}

func OsRemoveAll(name string) error {
	p := operate(opRemove, "removes "+name)
	if at, f, _ := p.lookUp(name); f != nil && path.Base(name) != "." {
		p.remove(name, append(p.w.below(at), at)...)
	}
	return nil
}

func (p *process) remove(name string, paths ...string) {
	gone := removal{p.record("removes %s", name), p.attempt.late()}
	for _, at := range paths {
		delete(p.w.files, at)
		p.w.removed[at] = gone
	}
}

func OsRename(old, new string) error { return link("rename", old, new) }
func OsLink(old, new string) error   { return link("link", old, new) }

func link(op, old, new string) error {
	what := op + "s " + old + " to " + new
	p := operate(opRename, what)
	from, f, _ := p.lookUp(old)
	to, replaced, err := p.lookUp(new)
	switch {
	case f == nil:
		err = syscall.ENOENT
	case err != nil:
		p.noteMissing(new, to, err)
	case replaced != nil && (op == "link" || replaced.mode.IsDir()):
		err = syscall.EEXIST
	case replaced != nil && f.mode.IsDir():
		err = syscall.ENOTDIR
	}
	if err != nil {
		return &os.LinkError{Op: op, Old: old, New: new, Err: err}
	}
	if replaced == f {
		return nil
	}
	moved := []string{from}
	if f.mode.IsDir() {
		moved = append(moved, p.w.below(from)...)
	}
	for _, at := range moved {
		if p.w.files[to+at[len(from):]] = p.w.files[at]; op == "rename" {
			delete(p.w.files, at)
		}
	}
	f.changed = p.record("%s", what)
	return nil
}

func IoutilReadDir(name string) (infos []fs.FileInfo, err error) {
	p := inspect()
	dir, f, err := p.find("open", name)
	if err != nil {
		p.noteMissing(name, dir, err)
		return nil, err
	}
	if !f.mode.IsDir() {
		return nil, &fs.PathError{Op: "open", Path: name, Err: syscall.ENOTDIR}
	}
	for _, at := range p.w.below(dir) {
		if path.Dir(at) == dir {
			infos = append(infos, p.w.files[at].info(at))
		}
	}
	return infos, nil
}

func (h *OsFile) Readdir(n int) ([]fs.FileInfo, error) {
	if err := h.check("readdir"); err != nil {
		return nil, err
	}
	infos, err := IoutilReadDir(h.name)
	if infos = infos[min(h.listed, len(infos)):]; n > 0 {
		if infos = infos[:min(n, len(infos))]; len(infos) == 0 {
			err = cmp.Or(err, io.EOF)
		}
	}
	h.listed += len(infos)
	return infos, err
}

func convert[T any](infos []fs.FileInfo, f func(fs.FileInfo) T) (list []T) {
	for _, i := range infos {
		list = append(list, f(i))
	}
	return list
}

func (h *OsFile) Readdirnames(n int) ([]string, error) {
	infos, err := h.Readdir(n)
	return convert(infos, fs.FileInfo.Name), err
}

func (h *OsFile) ReadDir(n int) ([]fs.DirEntry, error) {
	infos, err := h.Readdir(n)
	return convert(infos, fs.FileInfoToDirEntry), err
}

func OsReadDir(name string) ([]fs.DirEntry, error) {
	infos, err := IoutilReadDir(name)
	return convert(infos, fs.FileInfoToDirEntry), err
}

// tree lets package fs walk the files. It accepts any path.
type tree struct{}

func (tree) Open(name string) (fs.File, error)          { return OsOpen(name) }
func (tree) Stat(name string) (fs.FileInfo, error)      { return OsStat(name) }
func (tree) ReadDir(name string) ([]fs.DirEntry, error) { return OsReadDir(name) }

func FilepathWalk(root string, visit filepath.WalkFunc) error {
	return FilepathWalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return visit(name, nil, err)
		}
		i, err := d.Info()
		return visit(name, i, err)
	})
}

func FilepathWalkDir(root string, visit fs.WalkDirFunc) error { return fs.WalkDir(tree{}, root, visit) }
func FilepathGlob(pattern string) ([]string, error) {
	return fs.Glob(tree{}, filepath.ToSlash(pattern))
}
func FilepathAbs(name string) (string, error)           { return current().absolute(name), nil }
func IoutilTempDir(dir, pattern string) (string, error) { return OsMkdirTemp(dir, pattern) }
func OsLstat(name string) (fs.FileInfo, error)          { return OsStat(name) }
func OsGetwd() (string, error)                          { return current().dir, nil }
func OsTempDir() string                                 { return "/tmp" }
