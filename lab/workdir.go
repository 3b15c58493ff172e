package lab

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Limits on the copy of a module. A checkout may contain binaries and logs of any size.
const (
	maxCopiedFile  = 4 << 20
	maxCopiedBytes = 64 << 20
	maxCopiedFiles = 5000
)

// copyModule copies the target's module below dir and returns the path of the package in the copy. Tests
// find the files that they would find under go test, and what they write does not reach the checkout.
func (t *Target) copyModule(dir string) (string, error) {
	parent := filepath.Dir(t.Package.Module.Dir)
	copied := func(name string) string { return filepath.Join(dir, moduleCopy, name[len(parent):]) }
	size, files := int64(0), 0
	visit := func(name string, d fs.DirEntry, err error) error {
		if files++; files > maxCopiedFiles {
			return fs.SkipAll
		}
		switch {
		case err != nil:
			return nil
		case d.IsDir() && (d.Name() == ".git" || name == dir || exists(copied(name)) && name == t.Package.Dir):
			return fs.SkipDir
		case d.IsDir():
			return os.MkdirAll(copied(name), 0o777)
		}
		info, err := os.Stat(name)
		if err != nil || !info.Mode().IsRegular() || info.Size() > min(maxCopiedFile, maxCopiedBytes-size) {
			return nil
		}
		content, err := os.ReadFile(name)
		if err != nil {
			return nil
		}
		size += info.Size()
		return os.WriteFile(copied(name), content, info.Mode().Perm()|0o600)
	}
	for _, root := range []string{t.Package.Dir, t.Package.Module.Dir} { // the package first, in case of a limit
		if err := filepath.WalkDir(root, visit); err != nil {
			return "", err
		}
	}
	return filepath.Rel(parent, t.Package.Dir)
}

// moduleCopy is the subdirectory of a Program's directory that holds the copy.
const moduleCopy = "copy"

// workDir creates the working directory of one process below root. It has its own copy of the package's directory,
// since code may create a log file exclusively, and links to the rest of the module's copy.
func (p *Program) workDir(root string) (string, error) {
	from, to := filepath.Join(p.dir, moduleCopy), root
	for name := range strings.SplitSeq(p.work, string(filepath.Separator)) {
		entries, err := os.ReadDir(from)
		if err := errors.Join(err, os.MkdirAll(to, 0o777)); err != nil {
			return "", err
		}
		for _, e := range entries {
			if e.Name() != name {
				_ = os.Symlink(filepath.Join(from, e.Name()), filepath.Join(to, e.Name())) // Windows may refuse
			}
		}
		from, to = filepath.Join(from, name), filepath.Join(to, name)
	}
	return to, os.CopyFS(to, os.DirFS(from))
}
