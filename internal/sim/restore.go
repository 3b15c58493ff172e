package sim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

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

// removedOwn reports whether a run has removed a file that it may have made itself, with a system call since it began
// or with a child process, which can set any time. If the run has passed, that is its cleanup, and is not undone.
func (s snapshot) removedOwn(r *Run, begin time.Time) bool {
	const coarse = 2 * time.Second // the resolution of file times
	return slices.ContainsFunc(s, func(saved simnet.SavedFile) bool {
		_, err := os.Lstat(saved.Path)
		return !saved.Absent && err != nil && (r.inexact != "" || saved.Modified.After(begin.Add(-coarse)))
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
		if kind != fs.ModeSymlink && !now.Modified.Equal(saved.Modified) {
			_ = os.Chtimes(path, time.Time{}, saved.Modified) // it may belong to someone else
		}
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
	_ = os.Chmod(path, saved.Mode) // only its owner may do these
	_ = os.Chtimes(path, time.Time{}, saved.Modified)
	return err
}
