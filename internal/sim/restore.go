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
	"strconv"
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// This file decides which of a process's changes to real files are undone, so that each run finds the same ones. A
// process that fails or is stopped skips even its own cleanup.

// readJournal returns what a simulation has saved. A file whose entry is incomplete has not been changed.
func (u *fileUse) readJournal(name string) (s snapshot, again []string) {
	content, _ := os.ReadFile(name) // most runs save nothing
	var moved []string
	for line := range bytes.Lines(content) {
		var saved simnet.SavedFile
		if json.Unmarshal(line, &saved) != nil {
			continue
		}
		saved.Path, _ = strconv.Unquote(saved.Path)
		switch {
		case saved.Again:
			again = append(again, saved.Path)
		case saved.Moved:
			moved = append(moved, saved.Path)
		default:
			s = append(s, saved)
			u.changed.Store(saved.Path, true)
		}
	}
	for i, saved := range s {
		inside := func(dir string) bool { return saved.Path == dir || below(saved.Path, dir) }
		s[i].Input = saved.Input || slices.ContainsFunc(moved, inside)
	}
	return s, again
}

func below(path, dir string) bool { return strings.HasPrefix(path, dir+string(filepath.Separator)) }

// cleanUp restores the files of a run that began at some time. A wrapped test may write results, so only the cleanup
// that its failure has cut short is made up for. Among its siblings it keeps what it has also written alone.
func (u *fileUse) cleanUp(task simnet.Task, r *Run, finished bool, begin time.Time) error {
	s, again := u.readJournal(task.Journal)
	for _, saved := range s {
		if finished && slices.Contains(again, saved.Path) && unchanged(saved) {
			u.borrowed.Store(saved.Path, true)
		}
	}
	err := u.copies.noteIdle(task.Test, s)
	switch {
	case task.Together:
		s = slices.DeleteFunc(s, func(saved simnet.SavedFile) bool {
			_, spared := u.spared.Load(saved.Path)
			return finished && spared
		})
	case finished && s.byPath().removedOwn(r, begin):
		for _, saved := range s {
			u.spared.Store(saved.Path, true)
		}
		return err
	case !task.Ordinary && !task.List:
		failed := r.failed || r.end.Kind == simnet.ReportFailed
		s = slices.DeleteFunc(slices.Clone(s), func(saved simnet.SavedFile) bool {
			if !task.Siblings {
				u.results.Store(saved.Path, true)
			}
			_, own := u.results.Load(saved.Path)
			if !finished {
				return !u.wouldPutBack(s, saved)
			}
			skipped := failed && (!saved.Absent && u.wouldPutBack(s, saved) || s.hasCopyAt(saved))
			return own && !skipped
		})
	}
	return cmp.Or(u.copies.restore(task.Test, s), err)
}

// wouldPutBack reports whether a wrapped test that has failed seems to have changed a file only for the time being.
func (u *fileUse) wouldPutBack(all snapshot, saved simnet.SavedFile) bool {
	if _, borrowed := u.borrowed.Load(saved.Path); borrowed || saved.Input {
		return true
	}
	now, err := simnet.SaveFile(saved.Path)
	if err != nil || !saved.Absent {
		return err == nil && (now.Absent || now.Mode != saved.Mode || now.Owner != saved.Owner)
	}
	entries, _ := os.ReadDir(saved.Path)
	return len(entries) == 0 && len(now.Data) == 0 || all.hasCopyAt(saved)
}

// hasCopyAt reports whether a new file has the content of one that the test has read or renamed, as a backup does.
func (s snapshot) hasCopyAt(saved simnet.SavedFile) bool {
	now, _ := simnet.SaveFile(saved.Path)
	return saved.Absent && len(now.Data) > 0 && slices.ContainsFunc(s, func(other simnet.SavedFile) bool {
		return other.Input && !other.Absent && bytes.Equal(other.Data, now.Data)
	})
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
	return s
}

// saveFixtures saves the files of a module, nearest first, before a run that may start a child process, whose changes
// no journal has. See rescue.
func (u *fileUse) saveFixtures(task simnet.Task, t *Target) (s snapshot) {
	_, known := u.writes.Load(task.Test)
	if _, starts := u.children.Load(task.Test); !task.Ordinary || known && !starts {
		return nil
	}
	left := int64(16 << 20)
	for _, dir := range slices.Compact([]string{t.testdata(), t.Dir, cmp.Or(t.module, &module{Dir: t.Dir}).Dir}) {
		if dir, err := filepath.EvalSymlinks(dir); err == nil && filepath.IsAbs(dir) {
			s = saveTree(s, dir, &left)
		}
	}
	return s
}

// testdata returns the real path of the package's directory of that name, or "".
func (t *Target) testdata() string {
	dir, _ := filepath.EvalSymlinks(filepath.Join(t.Dir, "testdata"))
	return dir
}

// saveTree adds to s the regular files below dir that it lacks, apart from hidden directories, while bytes are left.
func saveTree(s snapshot, dir string, left *int64) snapshot {
	const perFile = 4096
	has := map[string]bool{}
	for _, saved := range s {
		has[saved.Path] = true
	}
	_ = filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		switch {
		case *left < perFile:
			return fs.SkipAll
		case err == nil && info.IsDir() && info.Name()[0] == '.' && path != dir:
			return fs.SkipDir
		case err != nil || has[path] || !info.Mode().IsRegular() || info.Size()+perFile > *left || isOutput(info):
			return nil //nolint:nilerr // it is left out
		}
		if data, err := os.ReadFile(path); err == nil {
			*left -= info.Size() + perFile
			s = append(s, simnet.SavedFile{Path: path, Mode: info.Mode(), Data: data})
		}
		return nil
	})
	return s
}

// rescue follows a run with a child process that has ended before its cleanup. It keeps copies and restores nothing,
// since the user may have made the change. For testdata, its error keeps further runs from overwriting a backup.
func (u *fileUse) rescue(test, testdata string, fixtures snapshot) (err error) {
	for _, saved := range slices.DeleteFunc(fixtures, unchanged) {
		name, failed := u.copies.keep(saved)
		if name != "" && testdata != "" && below(saved.Path, testdata) {
			failed = cmp.Or(failed, fmt.Errorf("a run of %s with a child process has ended before its cleanup, and %s "+
				"has changed; what it had before is in %s", test, saved.Path, name))
		}
		err = cmp.Or(err, failed)
	}
	return err
}

// removedOwn reports whether a run has removed a file that it may have made itself, with a system call since it began
// or with a child process, which can set any time. If the run has passed, that is its cleanup, and is not undone.
// The time of a symbolic link, or of a directory with files, says nothing, since restoring changes it.
func (s snapshot) removedOwn(r *Run, begin time.Time) bool {
	const coarse = 2 * time.Second // the resolution of file times
	return slices.ContainsFunc(s, func(saved simnet.SavedFile) bool {
		_, err := os.Lstat(saved.Path)
		if saved.Absent || err == nil {
			return false
		}
		inside := func(other simnet.SavedFile) bool { return !other.Absent && below(other.Path, saved.Path) }
		return r.child || saved.Modified.After(begin.Add(-coarse)) &&
			(saved.Mode.IsRegular() || saved.Mode.IsDir() && !slices.ContainsFunc(s, inside))
	})
}
