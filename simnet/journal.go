//go:build simnet_net

package simnet

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
)

// This file saves each real file before a test first changes it, so that mcheck sim can restore it.

// scratch returns the directory that mcheck sim has made for the temporary files of this process.
var scratch = sync.OnceValue(func() string {
	dir, _ := filepath.EvalSymlinks(tempDir)
	return cmp.Or(dir, tempDir) + string(os.PathSeparator)
})

var tempDir = os.TempDir() // before a test changes it

var (
	journalled  sync.Map // has the paths that were saved
	revisited   sync.Map // has those with an entry of SavedFile.Again
	inputs      sync.Map // has the paths that a wrapped test has read or renamed
	journalSize atomic.Int64
)

// reportWrites tells mcheck sim that the run may disturb others, and reports whether that is news.
func reportWrites() bool {
	if reportedWrite.Swap(true) {
		return false
	}
	Report{Kind: ReportWrites}.send()
	return true
}

// watchRead precedes a wrapped test's reading of a file.
func watchRead(name string) {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	for _, path := range resolve(name, true) {
		inputs.Store(path, true)
	}
}

// watchFile precedes a change of a file. If tree is set, the change affects all that is below it too. A rename
// also passes the new name.
func watchFile(name string, tree bool, to ...string) {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if name = withoutDescriptor(name); special(name) && len(to) == 0 {
		return
	}
	paths := resolve(name, !tree)
	if len(to) > 0 {
		paths = append(paths, resolve(to[0], false)...)
	}
	for _, path := range paths {
		if special(path) || strings.HasPrefix(path+string(os.PathSeparator), scratch()) {
			continue
		}
		if readOnly.Load() {
			Report{Kind: ReportUnsupported, Text: "it would change " + name}.exit()
		}
		if reportWrites() && assigned().Shared {
			Report{Kind: ReportNotAlone}.exit()
		}
		var err error
		if tree {
			err = journalTree(path, paths[0], len(to) > 0)
		} else {
			err = journal(path)
		}
		if err != nil && ordinaryProcess() {
			Report{Kind: ReportUnsupported, Text: "it changes " + name + ", which cannot be restored: " + err.Error()}.exit()
		}
	}
}

// journalTree saves path, and below it the names that are below source. So the destination of a rename has an entry for
// each file that arrives there.
func journalTree(path, source string, moved bool) error {
	if info, err := os.Lstat(source); moved && err == nil && info.IsDir() {
		if err := appendEntry(SavedFile{Path: path, Moved: true}); err != nil {
			return err
		}
	}
	return filepath.WalkDir(source, func(below string, _ fs.DirEntry, _ error) error {
		return journal(path + below[len(source):])
	})
}

// resolve returns the absolute path of a name, with no symbolic link among its directories. With follow set, it adds
// the file that the name leads to.
func resolve(name string, follow bool) []string {
	full, err := absolute(withoutDescriptor(name))
	if err != nil || name == "" {
		return nil
	}
	path := filepath.Clean(full)
	for dir := full; dir != ""; { // the last ones may not exist
		dir, _ = filepath.Split(strings.TrimRight(dir, string(os.PathSeparator)))
		if resolved, err := filepath.EvalSymlinks(dir); err == nil && filepath.IsAbs(resolved) {
			path = filepath.Join(resolved, full[len(dir):])
			break
		} else if dir == filepath.VolumeName(dir) {
			break
		}
	}
	if follow {
		return followLinks(path)
	}
	return []string{path}
}

// withoutDescriptor replaces a descriptor at the beginning of a name with the path of its file, if it has one.
func withoutDescriptor(name string) string {
	const descriptors = "/proc/self/fd/"
	if rest, ok := strings.CutPrefix(name, descriptors); ok {
		number, below, _ := strings.Cut(rest, "/")
		if path, _ := os.Readlink(descriptors + number); filepath.IsAbs(path) {
			return strings.TrimSuffix(path+"/"+below, "/")
		}
	}
	return name
}

// absolute is filepath.Abs, but keeps each "..", which outside Windows leaves the target of a symbolic link.
func absolute(name string) (string, error) {
	if runtime.GOOS == "windows" {
		return filepath.Abs(name)
	} else if filepath.IsAbs(name) {
		return name, nil
	}
	dir, err := os.Getwd()
	return dir + "/" + name, err
}

// followLinks returns a path and, if it is a symbolic link, the file that it leads to, which need not exist.
func followLinks(path string) []string {
	const most = 40 // as in Linux
	target := path
	for range most {
		link, err := os.Readlink(target)
		if err != nil {
			break
		} else if !filepath.IsAbs(link) {
			link = filepath.Dir(target) + string(os.PathSeparator) + link
		}
		target = resolve(link, false)[0]
	}
	return slices.Compact([]string{path, target})
}

// special reports whether a path names a device or a setting of the kernel.
func special(path string) bool {
	under := func(dir string) bool { return strings.HasPrefix(path, dir) }
	return path == os.DevNull || under("/proc/") || under("/sys/") || under("/dev/") && !under("/dev/shm/")
}

// journal saves a file, unless it has been saved or cannot be read. Tests use paths of that kind to provoke errors.
func journal(path string) error {
	if _, again := journalled.LoadOrStore(path, true); again {
		return journalAgain(path)
	}
	_, read := inputs.Load(path)
	saved, err := SaveFile(path)
	if err != nil && !errors.Is(err, errTooLarge) {
		return nil
	}
	const perFile = 256
	if err != nil || journalSize.Add(perFile+int64(len(saved.Data))) > maxSaved {
		return errTooLarge
	}
	saved.Input = !saved.Absent && read
	return appendEntry(saved)
}

// journalAgain records, once, that a wrapped test changes a file that it has written.
func journalAgain(path string) error {
	if _, done := revisited.Load(path); done || ordinaryProcess() {
		return nil
	}
	if _, err := os.Lstat(path); err != nil {
		return nil
	}
	revisited.Store(path, true)
	return appendEntry(SavedFile{Path: path, Again: true})
}

func appendEntry(saved SavedFile) error {
	file, err := os.OpenFile(assigned().Journal, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	saved.Path = strconv.Quote(saved.Path)
	return errors.Join(json.NewEncoder(file).Encode(saved), file.Close())
}
