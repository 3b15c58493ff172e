package sim

import (
	"bytes"
	"cmp"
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
func (u *fileUse) readJournal(name string) (s snapshot, again []string) {
	content, _ := os.ReadFile(name) // most runs save nothing
	for line := range bytes.Lines(content) {
		var saved simnet.SavedFile
		if json.Unmarshal(line, &saved) != nil {
			continue
		}
		if saved.Again {
			again = append(again, saved.Path)
		} else {
			s = append(s, saved)
			u.changed.Store(saved.Path, true)
		}
	}
	return s, again
}

// cleanUp restores the files of a run that began at some time. A wrapped test may write results, so only the cleanup
// that its failure has cut short is made up for. Among its siblings it keeps what it has also written alone.
func (u *fileUse) cleanUp(task simnet.Task, r *Run, finished bool, begin time.Time) error {
	s, again := u.readJournal(task.Journal)
	for _, saved := range s {
		if finished && slices.Contains(again, saved.Path) && unchanged(saved) {
			u.borrowed.Store(saved.Path, true)
		}
	}
	switch {
	case task.Together:
		return slices.DeleteFunc(s, func(saved simnet.SavedFile) bool {
			_, spared := u.spared.Load(saved.Path)
			return finished && spared
		}).restore()
	case finished && s.removedOwn(r, begin):
		for _, saved := range s {
			u.spared.Store(saved.Path, true)
		}
		return nil
	case task.Ordinary || task.List:
		return s.restore()
	}
	return slices.DeleteFunc(slices.Clone(s), func(saved simnet.SavedFile) bool {
		if !task.Siblings {
			u.results.Store(saved.Path, true)
		}
		_, own := u.results.Load(saved.Path)
		return finished && own || !finished && !u.wouldPutBack(s, saved)
	}).restore()
}

// wouldPutBack reports whether a wrapped test that has failed seems to have changed a file only for the time being.
func (u *fileUse) wouldPutBack(all snapshot, saved simnet.SavedFile) bool {
	if _, borrowed := u.borrowed.Load(saved.Path); borrowed || saved.Input {
		return true
	}
	now, err := simnet.SaveFile(saved.Path)
	if err != nil || !saved.Absent {
		return err == nil && (now.Absent || now.Mode != saved.Mode)
	}
	entries, _ := os.ReadDir(saved.Path)
	copied := func(other simnet.SavedFile) bool { return other.Input && bytes.Equal(other.Data, now.Data) }
	return len(entries) == 0 && (len(now.Data) == 0 || slices.ContainsFunc(all, copied))
}

func unchanged(saved simnet.SavedFile) bool {
	now, err := simnet.SaveFile(saved.Path)
	return err == nil && now.Absent == saved.Absent && now.Mode == saved.Mode && bytes.Equal(now.Data, saved.Data)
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
	if err := s.clearPaths(); err != nil {
		return fmt.Errorf("the files that a test has changed could not be restored: %w", err)
	}
	s.renameBack()
	for _, saved := range slices.Backward(s) {
		if err := restoreFile(saved); err != nil && first == nil {
			first = fmt.Errorf("a test has changed %s, which could not be restored: %w", saved.Path, err)
		}
	}
	return first
}

// clearPaths removes the links and files that have taken the place of directories with saved files. Restoring those
// through a link would change other files. What it removes is saved too, and is restored after them.
func (s snapshot) clearPaths() error {
	parents := map[string]bool{}
	for _, saved := range s {
		for dir := filepath.Dir(saved.Path); !parents[dir]; dir = filepath.Dir(dir) {
			parents[dir] = true
		}
	}
	outerFirst := func(a, b simnet.SavedFile) int { return strings.Compare(a.Path, b.Path) }
	for _, saved := range slices.SortedFunc(slices.Values(s), outerFirst) {
		now, err := os.Lstat(saved.Path)
		if !parents[saved.Path] || err != nil || now.IsDir() {
			continue
		}
		if now.Mode().Type() == fs.ModeSymlink || saved.Mode.IsDir() {
			if err := os.Remove(saved.Path); err != nil {
				return err
			}
		}
	}
	return nil
}

// renameBack gives renamed files their old names, so that they keep their hard links and owners.
func (s snapshot) renameBack() {
	added := map[int64][]string{} // the new files, by the time of their last change
	for _, saved := range s {
		if info, err := os.Lstat(saved.Path); saved.Absent && err == nil {
			added[info.ModTime().UnixNano()] = append(added[info.ModTime().UnixNano()], saved.Path)
		}
	}
	for _, old := range s {
		if old.Absent || !old.Mode.IsRegular() {
			continue
		}
		vacant := unchanged(simnet.SavedFile{Path: old.Path, Absent: true})
		for _, name := range added[old.Modified.UnixNano()] {
			moved, _ := simnet.SaveFile(name)
			original := old.Inode != 0 && moved.Inode == old.Inode // which may replace a file that has taken its place
			if (vacant || original) && moved.Mode == old.Mode && bytes.Equal(moved.Data, old.Data) {
				_ = os.Rename(name, old.Path) // or else it is written again
				break
			}
		}
	}
}

// restoreOr is restore for a defer statement. It keeps an earlier error.
func (s snapshot) restoreOr(err *error) { *err = cmp.Or(*err, s.restore()) }

func restoreFile(saved simnet.SavedFile) error {
	path, kind := saved.Path, saved.Mode.Type()
	if unchanged(saved) {
		if now, err := os.Lstat(path); err == nil && kind != fs.ModeSymlink && !now.ModTime().Equal(saved.Modified) {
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
