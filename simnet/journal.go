//go:build simnet_net

package simnet

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
)

// This file saves each real file before an ordinary test first changes it, so that mcheck sim can restore it.

// scratch is the directory that mcheck sim has made for the temporary files of this process.
var scratch = os.TempDir() + string(os.PathSeparator)

var (
	journalled    sync.Map // has the paths that were saved
	journalSize   atomic.Int64
	reportedWrite atomic.Bool
)

// reportWrites tells mcheck sim that the run may disturb others, and reports whether that is news.
func reportWrites() bool {
	if reportedWrite.Swap(true) {
		return false
	}
	Report{Kind: ReportWrites}.send()
	return true
}

// watchFile precedes a change of a file. If tree is set, the change affects all that is below it too.
func watchFile(name string, tree bool) {
	if !ordinaryProcess() || name == "" || !lasting(name) {
		return
	}
	quiet(1)
	defer quiet(-1)
	path, err := filepath.Abs(name)
	if dir, err := filepath.EvalSymlinks(filepath.Dir(path)); err == nil {
		path = filepath.Join(dir, filepath.Base(path))
	}
	if err != nil || !lasting(path) {
		return
	}
	if reportWrites() && assigned().Shared {
		Report{Kind: ReportNotAlone}.exit()
	}
	if tree {
		err = filepath.WalkDir(path, func(path string, _ fs.DirEntry, _ error) error { return journal(path) })
	} else if err = journal(path); err == nil {
		if target, broken := filepath.EvalSymlinks(path); broken == nil && lasting(target) {
			err = journal(target)
		}
	}
	if err != nil {
		Report{Kind: ReportUnsupported, Text: "it changes " + name + ", which could not be restored: " + err.Error()}.exit()
	}
}

// lasting reports whether a path may name a file that outlives the process.
func lasting(path string) bool {
	under := func(dir string) bool { return strings.HasPrefix(path+string(os.PathSeparator), dir) }
	special := path == os.DevNull || under("/proc/") || under("/sys/") || under("/dev/") && !under("/dev/shm/")
	return !special && !under(scratch)
}

// journal saves a file, unless it has been saved or cannot be read. Tests use paths of that kind to provoke errors.
func journal(path string) error {
	if _, again := journalled.LoadOrStore(path, true); again {
		return nil
	}
	saved, err := SaveFile(path)
	if err != nil && !errors.Is(err, errTooLarge) {
		return nil
	}
	const perFile = 256
	if err != nil || journalSize.Add(perFile+int64(len(saved.Data))) > maxSaved {
		return errTooLarge
	}
	file, err := os.OpenFile(assigned().Journal, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(file).Encode(saved), file.Close())
}
