package workdir

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Changes are what tests have done to a copy.
type Changes struct {
	Any   bool     // also if they have only created a file and removed it
	Paths []string // that were written, created or removed, as they are called in the original
}

// Refresh discards the changes to the copy, and returns them. No test may be running in it.
func (c *Copy) Refresh() (Changes, error) {
	var changes Changes
	var wrong []string
	found := map[*entry]bool{}
	err := filepath.WalkDir(c.root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		e := c.byPath[path]
		switch {
		case e != nil && e.unchanged(path):
			found[e] = true
			return nil
		case e != nil && e.isDir() && d.IsDir():
			changes.Any = true
			e.made = nil // its entries may stay, but it needs its mode and time again
		default:
			wrong = append(wrong, path)
		}
		if d.IsDir() {
			return os.Chmod(path, 0o700) // a test may have locked it
		}
		return nil
	})
	if err != nil {
		return changes, err
	}
	for _, path := range wrong {
		changes.Paths = append(changes.Paths, filepath.VolumeName(c.module)+strings.TrimPrefix(path, c.root))
		if err := os.RemoveAll(path); err != nil {
			return changes, err
		}
	}
	for _, e := range c.entries {
		if e.made != nil && !found[e] {
			changes.Paths = append(changes.Paths, e.source)
			e.made = nil
		}
	}
	slices.Sort(changes.Paths)
	changes.Paths = slices.Compact(changes.Paths)
	changes.Any = changes.Any || len(changes.Paths) > 0
	return changes, c.complete()
}

func (e *entry) unchanged(path string) bool {
	now, err := os.Lstat(path)
	if err != nil || e.made == nil {
		return false
	}
	if e.link != "" {
		target, _ := os.Readlink(path)
		return target == e.link
	}
	return os.SameFile(e.made, now) && e.made.Mode() == now.Mode() && e.made.Size() == now.Size() &&
		e.made.ModTime().Equal(now.ModTime())
}
