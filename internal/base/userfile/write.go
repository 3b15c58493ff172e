package userfile

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Writable returns an error if a file could not be written. It leaves an existing file as it is.
func Writable(path string) error {
	if err := Create(path, nil); err == nil {
		return os.Remove(path)
	} else if !errors.Is(err, fs.ErrExist) {
		return err
	}
	if info, err := os.Stat(path); err == nil && info.Mode()&fs.ModeNamedPipe != 0 {
		return nil // closing it would end the program that reads it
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
func Update(path string, text []byte) error { return update(path, filling(text)) }

func filling(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

// Write is like os.WriteFile, but a failure leaves the earlier file as it was.
func Write(path string, content []byte) error { return WriteWith(path, filling(content)) }

// WriteWith is like Write, with what fill writes. It may call fill twice.
func WriteWith(path string, fill func(io.Writer) error) error {
	info, absent := os.Stat(path)
	if own := standardStream(info); own != nil {
		return fill(own) // a second descriptor would have its own position, and write over what is printed
	}
	mode := os.O_TRUNC
	if IsStream(path) {
		mode = os.O_APPEND
	} else if absent == nil && info.Mode().IsRegular() {
		err := update(path, fill)
		// The directory may be read-only, or the file may be mounted into a container.
		irreplaceable := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) ||
			errors.Is(err, syscall.EBUSY)
		if !irreplaceable {
			return err
		}
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|mode, 0o666)
	if err != nil {
		return err
	}
	if err = cmp.Or(fill(f), f.Close()); err != nil && absent != nil {
		created, _ := filepath.EvalSymlinks(path)
		return errors.Join(err, os.Remove(created))
	}
	return err
}

// IsStream reports whether a path leads to a pipe, a device or an open file, such as /dev/stdout. What is written there
// cannot be replaced.
func IsStream(path string) bool {
	info, err := os.Stat(path)
	if err != nil || info.IsDir() {
		return false
	}
	isDescriptor := strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/")
	return !info.Mode().IsRegular() || isDescriptor || standardStream(info) != nil
}

// standardStream returns standard output or standard error if that is the described file, and otherwise nil.
func standardStream(info fs.FileInfo) *os.File {
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if own, _ := stream.Stat(); os.SameFile(info, own) {
			return stream
		}
	}
	return nil
}

// overwrite copies a finished file into another, which keeps its owner and its other names.
func overwrite(path, finished string) error {
	content, err := os.ReadFile(finished)
	if err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o666)
}

func update(path string, fill func(io.Writer) error) error {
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
	f, err := os.CreateTemp(filepath.Dir(path), ".mcheck-*") // the file's own name may leave no room for more
	if err != nil {
		return err
	}
	err = cmp.Or(fill(f), f.Sync(), f.Close(), os.Chmod(f.Name(), info.Mode().Perm()))
	if err == nil && renameLoses(info) {
		return errors.Join(overwrite(path, f.Name()), os.Remove(f.Name()))
	} else if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}
