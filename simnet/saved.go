package simnet

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// A SavedFile is the state of a real file before a test changes it.
//
// Deprecated: mcheck sim runs tests in a copy of their module, and saves no files.
type SavedFile struct {
	Path     string      `json:"path"` // absolute
	Absent   bool        `json:"absent,omitempty"`
	Mode     fs.FileMode `json:"mode,omitempty"`
	Modified time.Time   `json:"modified,omitzero"`
	Data     []byte      `json:"data,omitempty"`  // the content of a regular file, or the target of a symbolic link
	Inode    uint64      `json:"inode,omitempty"` // identifies the file and its device; 0 if the system has none
	Born     int64       `json:"born,omitempty"`  // always 0
	Links    int         `json:"links,omitempty"` // the number of its names
	Owner    [2]int      `json:"owner,omitzero"`  // the user and the group

	// These help to tell the output of a wrapped test from the files that it would have put back.
	Input bool `json:"input,omitempty"` // it has read or renamed the file
	Again bool `json:"again,omitempty"` // it changes the file once more; only Path is set
	Moved bool `json:"moved,omitempty"` // it renames a directory from or to this name; only Path is set
}

// maxSaved limits the bytes of a file.
const maxSaved = 64 << 20

var errTooLarge = errors.New("more than 64 MiB would have to be saved")

// SaveFile returns the state of a file, without the entries of a directory or the content of a pipe or device.
// Whatever is below a file or a symbolic link is absent.
//
// Deprecated: mcheck sim runs tests in a copy of their module, and saves no files.
func SaveFile(path string) (SavedFile, error) {
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) || belowFile(path) {
		return SavedFile{Path: path, Absent: true}, nil
	} else if err != nil {
		return SavedFile{}, err
	}
	saved := SavedFile{Path: path, Mode: info.Mode(), Modified: info.ModTime()}
	saved.Inode, saved.Links = inodeOf(info)
	saved.Owner = ownerOf(info)
	switch kind := info.Mode().Type(); {
	case kind == fs.ModeSymlink:
		var target string
		target, err = os.Readlink(path)
		saved.Data = []byte(target)
	case kind != 0:
	case info.Size() > maxSaved:
		err = errTooLarge
	default:
		saved.Data, err = os.ReadFile(path)
	}
	return saved, err
}

// SameFile reports whether info describes the saved file.
func (s SavedFile) SameFile(_ string, info fs.FileInfo) bool {
	inode, _ := inodeOf(info)
	return inode != 0 && inode == s.Inode
}

// belowFile reports whether a regular file or a symbolic link is where path has a directory.
func belowFile(path string) bool {
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if info, err := os.Lstat(dir); err == nil && info.Mode()&(fs.ModeDir|fs.ModeIrregular) == 0 {
			return true
		}
	}
	return false
}
