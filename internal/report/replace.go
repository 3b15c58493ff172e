package report

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// stagingPrefix begins the name of a replacement's staging directory.
const stagingPrefix = ".mcheck-staging-"

// A replacement puts a set of files into a directory that may hold others: all of them, or none.
type replacement struct {
	root    *os.Root
	staging string         // holds the new files until they are complete, and then the old ones
	undo    []func() error // in the order of the changes
}

// replaceFiles writes files into root and removes the obsolete ones. If it fails or ctx has ended, root is left as it
// was. The evidence is the first file to go and the last to arrive, so that a report cannot be verified if the process
// is killed between two renames.
//
// kept names those of the files that are copies of the user's edits. They arrive before any file goes, so the staging
// directory that a killed process leaves never holds the only copy of an edit, and the next replacement can remove it.
func replaceFiles(ctx context.Context, root *os.Root, files map[string][]byte, kept, obsolete []string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	r := &replacement{root: root, staging: stagingPrefix + rand.Text()}
	if err := root.Mkdir(r.staging, 0o777); err != nil {
		return err
	}
	err := r.apply(ctx, files, kept, obsolete)
	if err != nil {
		for _, undo := range slices.Backward(r.undo) {
			if failed := undo(); failed != nil {
				return fmt.Errorf("%w; files of the earlier report remain in %s: %w", err, r.staging, failed)
			}
		}
	}
	// The report is whole either way. On Windows, a viewer that has an old file open prevents its removal.
	_ = root.RemoveAll(r.staging)
	if err == nil {
		removeLeftovers(root)
	}
	return err
}

// removeLeftovers removes the staging directories of earlier replacements, as far as it can.
func removeLeftovers(root *os.Root) {
	entries, _ := fs.ReadDir(root.FS(), ".")
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), stagingPrefix) {
			_ = root.RemoveAll(e.Name())
		}
	}
}

func (r *replacement) apply(ctx context.Context, files map[string][]byte, kept, obsolete []string) error {
	names := slices.Sorted(maps.Keys(files))
	staged := map[string]string{}
	for k, name := range names {
		staged[name] = filepath.Join(r.staging, fmt.Sprint("new-", k))
		if err := r.root.WriteFile(staged[name], files[name], 0o666); err != nil {
			return err
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := r.swap(kept, staged, nil); err != nil {
		return err
	}
	names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(kept, name) })
	if k := slices.Index(names, EvidenceFile); k >= 0 {
		names = append(slices.Delete(names, k, k+1), EvidenceFile)
	}
	return r.swap(names, staged, obsolete)
}

// swap moves the obsolete files and the old versions of names into the staging directory, and then the staged files to
// their names.
func (r *replacement) swap(names []string, staged map[string]string, obsolete []string) error {
	for _, name := range slices.Backward(slices.Concat(obsolete, names)) {
		info, err := r.root.Lstat(name)
		if err == nil && !info.Mode().IsRegular() {
			err = fmt.Errorf("%s is not a regular file", name)
		} else if err == nil {
			err = r.move(name, filepath.Join(r.staging, fmt.Sprint("old-", len(r.undo))))
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	for _, name := range names {
		if dir := filepath.Dir(name); r.root.Mkdir(dir, 0o777) == nil { // or else it exists, or the move fails
			r.undo = append(r.undo, func() error { return r.root.Remove(dir) })
		}
		if err := r.move(staged[name], name); err != nil {
			return err
		}
	}
	return nil
}

func (r *replacement) move(from, to string) error {
	if err := r.root.Rename(from, to); err != nil {
		return err
	}
	r.undo = append(r.undo, func() error { return r.root.Rename(to, from) })
	return nil
}
