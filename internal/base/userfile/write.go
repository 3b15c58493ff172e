package userfile

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Writable returns an error if a file could not be written. It leaves an existing file as it is.
func Writable(path string) error {
	if err := Create(path, nil); err == nil {
		return os.Remove(path)
	} else if !errors.Is(err, fs.ErrExist) {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // it is a link, whose target writing creates
	}
	if err != nil {
		return err
	}
	return f.Close()
}

// Create writes a new file, or leaves nothing behind. If the name is taken, the error is [fs.ErrExist].
func Create(path string, content []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = cmp.Or(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

// Update replaces the contents of a writable file, completely or not at all. It is for the commands whose
// purpose is to edit an input.
func Update(path string, text []byte) error {
	path, err := filepath.EvalSymlinks(path)
	if err != nil {
		return err
	}
	old, err := os.OpenFile(path, os.O_WRONLY, 0) // a rename would ignore that it is read-only
	if err != nil {
		return err
	}
	info, err := old.Stat()
	if err = cmp.Or(err, old.Close()); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err = cmp.Or(err, f.Sync(), f.Close(), os.Chmod(f.Name(), info.Mode().Perm())); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}
