package lab

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/mcheck/mcheck/internal/sim/workdir"
)

// copyModule copies the target's module below dir and returns the path of the package in the copy.
func (t *Target) copyModule(dir string) (string, error) {
	o := workdir.Options{FileBytes: 4 << 20, Bytes: 64 << 20, Files: 5000}
	c, err := workdir.New(filepath.Join(dir, moduleCopy), t.Package.Module.Dir, []string{t.Package.Dir}, o)
	if err != nil {
		return "", err
	}
	return filepath.Rel(c.Root(), c.Path(t.Package.Dir))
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
