package sim

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// A snapshot has the files that a process has changed, as they were before.
type snapshot []simnet.SavedFile

// restore restores as many files as it can, and returns the first error. Directories come before their entries, so
// nothing is written through a symbolic link, and a file is written only if it is the one that was saved.
func (s snapshot) restore() error {
	s = s.byPath()
	parked, first := s.park()
	for _, saved := range s {
		if err := restoreFile(saved, parked); err != nil && first == nil {
			first = fmt.Errorf("a test has changed %s, which could not be restored: %w", saved.Path, err)
		}
	}
	for _, name := range parked.temporary {
		_ = os.Remove(name)
	}
	for _, saved := range slices.Backward(s) {
		restoreMetadata(saved)
	}
	return first
}

// byPath sorts a copy of s. The names of one file all get its earliest state, since a write to one changes the others.
func (s snapshot) byPath() snapshot {
	s = slices.Clone(s)
	earliest := map[uint64]simnet.SavedFile{}
	for i, saved := range s {
		if same, ok := earliest[saved.Inode]; ok {
			s[i], s[i].Path = same, saved.Path
		} else if saved.Links > 1 && saved.Mode.IsRegular() {
			earliest[saved.Inode] = saved
		}
	}
	slices.SortFunc(s, func(a, b simnet.SavedFile) int { return strings.Compare(a.Path, b.Path) })
	return s
}

// originals has names of the saved files that have lost one, so that they keep their hard links and owners.
type originals struct {
	byInode   map[uint64]string
	temporary []string
}

// park gives a temporary name to each saved file that has lost its name and is found under another. The error is for
// one that has a name that cannot be found.
func (s snapshot) park() (o originals, err error) {
	found, names := map[uint64]string{}, map[uint64]int{}
	var lost snapshot
	for _, saved := range s {
		names[saved.Inode]++
		now, _ := simnet.SaveFile(saved.Path)
		if linkable(now) {
			found[now.Inode] = saved.Path
		}
		if linkable(saved) && (saved.Inode != now.Inode || saved.Mode.Type() != now.Mode.Type()) {
			lost = append(lost, saved)
		}
	}
	o.byInode = map[uint64]string{}
	for _, saved := range lost {
		if found[saved.Inode] == "" && names[saved.Inode] < saved.Links {
			if found[saved.Inode] = otherName(saved); found[saved.Inode] == "" {
				err = fmt.Errorf("a test has removed %s; it is back as a copy, since its other hard links were not found",
					saved.Path)
			}
		}
		if found[saved.Inode] == "" || o.byInode[saved.Inode] != "" {
			continue
		}
		name := filepath.Join(lastingDirectory(saved.Path), ".mcheck-"+rand.Text())
		if os.Link(found[saved.Inode], name) == nil { // or else it is written again
			o.byInode[saved.Inode] = name
			o.temporary = append(o.temporary, name)
		}
	}
	return o, err
}

// linkable reports whether a file can be found by its inode and given another name.
func linkable(f simnet.SavedFile) bool {
	return f.Inode != 0 && f.Mode&(fs.ModeDir|fs.ModeSymlink) == 0
}

// otherName looks for a hard link of a file in ever larger directories around it, and returns "" if it gives up.
func otherName(saved simnet.SavedFile) (name string) {
	left := 100_000
	for inner, dir := "", lastingDirectory(saved.Path); name == "" && left > 0 && dir != inner; {
		_ = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
			if left--; name != "" || left <= 0 {
				return fs.SkipAll
			} else if err != nil || path == inner {
				return fs.SkipDir
			}
			if info, err := entry.Info(); err == nil && saved.SameFile(path, info) {
				name = path
			}
			return nil
		})
		inner, dir = dir, filepath.Dir(dir)
	}
	return name
}

// lastingDirectory returns the innermost directory of a saved file that still exists.
func lastingDirectory(path string) string {
	dir := filepath.Dir(path)
	if now, _ := simnet.SaveFile(dir); now.Mode.IsDir() || dir == path {
		return dir
	}
	return lastingDirectory(dir)
}

// restoreFile restores all but the owner, permissions and time. The owner can write to what it has changed.
func restoreFile(saved simnet.SavedFile, o originals) error {
	path, kind := saved.Path, saved.Mode.Type()
	now, _ := simnet.SaveFile(path) // which has the mode and inode of a file that it cannot read
	same := saved.Absent == now.Absent && kind == now.Mode.Type() && (kind != 0 || saved.Inode == now.Inode) &&
		(kind != fs.ModeSymlink || bytes.Equal(saved.Data, now.Data))
	if !same && !now.Absent {
		if err := os.RemoveAll(path); err != nil {
			return err
		}
	}
	if !same && !saved.Absent {
		if err := o.create(saved); err != nil {
			return err
		}
		now, _ = simnet.SaveFile(path)
	}
	switch {
	case saved.Absent:
	case kind == fs.ModeDir && now.Mode&0o700 != 0o700:
		_ = os.Chmod(path, now.Mode|0o700) // it may belong to someone else
	case kind == 0 && (now.Data == nil || !bytes.Equal(saved.Data, now.Data)):
		_ = os.Chmod(path, 0o600)
		return os.WriteFile(path, saved.Data, 0o600)
	}
	return nil
}

// create makes a file of the saved kind. A regular one need not have its content yet.
func (o originals) create(saved simnet.SavedFile) error {
	if err := os.MkdirAll(filepath.Dir(saved.Path), 0o777); err != nil {
		return err
	}
	switch original := o.byInode[saved.Inode]; {
	case saved.Mode.Type() == fs.ModeSymlink:
		return os.Symlink(string(saved.Data), saved.Path)
	case saved.Mode.IsDir():
		return os.Mkdir(saved.Path, 0o700)
	case original != "" && os.Link(original, saved.Path) == nil:
		return nil
	case !saved.Mode.IsRegular(): // a pipe or a socket that the test has removed
		return nil
	}
	file, err := os.OpenFile(saved.Path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if saved.Links > 1 {
		o.byInode[saved.Inode] = saved.Path
	}
	return file.Close()
}

// restoreMetadata ignores errors, since only the owner of a file may do this.
func restoreMetadata(saved simnet.SavedFile) {
	now, _ := simnet.SaveFile(saved.Path)
	if saved.Absent || now.Absent {
		return
	}
	if now.Owner != saved.Owner {
		_ = os.Lchown(saved.Path, saved.Owner[0], saved.Owner[1])
	}
	if now.Mode.Type() == fs.ModeSymlink {
		return
	}
	if now.Mode != saved.Mode || now.Owner != saved.Owner { // a new owner clears the setuid bit
		_ = os.Chmod(saved.Path, saved.Mode)
	}
	if !now.Modified.Equal(saved.Modified) {
		_ = os.Chtimes(saved.Path, time.Time{}, saved.Modified)
	}
}
