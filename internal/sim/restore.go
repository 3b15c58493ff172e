package sim

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file undoes a process's changes to real files, so that each run finds the same ones. A process that fails or
// is stopped skips even its own cleanup.

// A snapshot has files in the order in which they were saved.
type snapshot []simnet.SavedFile

// readJournal returns what a simulation has saved. A file whose entry is incomplete has not been changed.
func (u *fileUse) readJournal(name string) (s snapshot) {
	content, _ := os.ReadFile(name) // most runs save nothing
	for line := range bytes.Lines(content) {
		var saved simnet.SavedFile
		if json.Unmarshal(line, &saved) == nil {
			s = append(s, saved)
			u.changed.Store(saved.Path, true)
		}
	}
	return s
}

// saveChanged saves the files that simulations have changed, for a process that keeps no journal.
func (u *fileUse) saveChanged() (s snapshot) {
	for path := range u.changed.Range {
		if saved, err := simnet.SaveFile(path.(string)); err == nil {
			s = append(s, saved)
		}
	}
	slices.SortFunc(s, func(a, b simnet.SavedFile) int { return strings.Compare(a.Path, b.Path) })
	return s
}

// removed reports whether a saved file is gone. After a run that has passed, that may be the cleanup of a file that a
// child process or a system call has made, so such a run is not undone.
func (s snapshot) removed() bool {
	return slices.ContainsFunc(s, func(saved simnet.SavedFile) bool {
		_, err := os.Lstat(saved.Path)
		return !saved.Absent && err != nil
	})
}

// restore restores as many files as it can, and returns the first error.
func (s snapshot) restore() (first error) {
	for _, saved := range slices.Backward(s) {
		if err := restoreFile(saved); err != nil && first == nil {
			first = fmt.Errorf("a test has changed %s, which could not be restored: %w", saved.Path, err)
		}
	}
	return first
}

func restoreFile(saved simnet.SavedFile) error {
	path, kind := saved.Path, saved.Mode.Type()
	now, err := simnet.SaveFile(path)
	if err == nil && now.Absent == saved.Absent && now.Mode == saved.Mode && bytes.Equal(now.Data, saved.Data) {
		return nil
	}
	info, err := os.Lstat(path)
	if err == nil && (saved.Absent || info.Mode().Type() != kind || kind == fs.ModeSymlink) {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
	}
	if saved.Absent {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	switch kind {
	case fs.ModeSymlink:
		return os.Symlink(string(saved.Data), path)
	case fs.ModeDir:
		err = os.MkdirAll(path, 0o700)
	default:
		_ = os.Chmod(path, 0o600) // it may be read-only, or gone
		err = os.WriteFile(path, saved.Data, 0o600)
	}
	return errors.Join(err, os.Chmod(path, saved.Mode))
}
