// Package disk is a small file system interface for code whose crash recovery is tested in simulation.
//
// Production code uses [Dir]. A simulation test passes the disk of a simulated node instead, on which a crash loses
// or tears whatever was not synced: see [github.com/mcheck/mcheck/simnet.Disk]. This package does not import the
// simulator.
package disk

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
)

// FS is a file system. Names are separated by slashes and are relative to its root. The methods other than SyncDir
// behave like the functions of package os.
type FS interface {
	OpenFile(name string, flag int, perm fs.FileMode) (File, error)
	Stat(name string) (fs.FileInfo, error)
	ReadDir(name string) ([]fs.DirEntry, error)
	MkdirAll(name string, perm fs.FileMode) error
	Rename(oldName, newName string) error
	Remove(name string) error

	// SyncDir makes the creations, renames and removals in a directory durable. Syncing a file does not.
	SyncDir(name string) error
}

// File is an open file; [os.File] implements it. It is an alias, so that an implementation of [FS] does not have to
// import this package.
type File = interface {
	io.ReadWriteSeeker
	io.ReaderAt
	io.WriterAt
	io.Closer
	Stat() (fs.FileInfo, error)
	Truncate(size int64) error
	Sync() error
}

// ReadFile returns the contents of a file.
func ReadFile(fsys FS, name string) ([]byte, error) {
	f, err := fsys.OpenFile(name, os.O_RDONLY, 0)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(f)
	return data, errors.Join(err, f.Close())
}

// Dir is the real file system below a directory, which must exist. It follows symbolic links, so it is not a sandbox.
type Dir string

func (d Dir) join(name string) string {
	return filepath.Join(filepath.Clean(string(d)), filepath.FromSlash(path.Clean("/"+name)))
}

// OpenFile calls [os.OpenFile].
func (d Dir) OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	f, err := os.OpenFile(d.join(name), flag, perm)
	if err != nil {
		return nil, err
	}
	return f, nil
}

// Stat calls [os.Stat].
func (d Dir) Stat(name string) (fs.FileInfo, error) { return os.Stat(d.join(name)) }

// ReadDir calls [os.ReadDir].
func (d Dir) ReadDir(name string) ([]fs.DirEntry, error) { return os.ReadDir(d.join(name)) }

// MkdirAll calls [os.MkdirAll].
func (d Dir) MkdirAll(name string, perm fs.FileMode) error { return os.MkdirAll(d.join(name), perm) }

// Rename calls [os.Rename].
func (d Dir) Rename(oldName, newName string) error {
	return os.Rename(d.join(oldName), d.join(newName))
}

// Remove calls [os.Remove].
func (d Dir) Remove(name string) error { return os.Remove(d.join(name)) }

// SyncDir opens a directory and syncs it. Windows cannot sync a directory, so there it is only opened.
func (d Dir) SyncDir(name string) error {
	f, err := os.Open(d.join(name))
	if err != nil {
		return err
	}
	if runtime.GOOS != "windows" {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}
