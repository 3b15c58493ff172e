//go:build simnet_net

package simnet

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// This file tells mcheck sim that a test changes real files, so that its runs do not overlap.

// These are read before a test can change them.
var (
	tempDir = os.TempDir()
	copyDir = os.Getenv("MCHECK_SIM_COPY") // holds the copy of the module, if the test runs in one
)

// scratch returns the directory that mcheck sim has made for the temporary files of this process.
var scratch = sync.OnceValue(func() string { return resolve(tempDir, true) })

// reportWrites tells mcheck sim that the run may disturb others, and reports whether that is news.
func reportWrites() bool {
	if reportedWrite.Swap(true) {
		return false
	}
	Report{Kind: ReportWrites}.send()
	return true
}

// watchFile precedes a change of a file. If entry is set, the change affects a symbolic link and not its target.
// A rename also passes the new name.
func watchFile(name string, entry bool, to ...string) {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	for _, name := range append([]string{name}, to...) {
		if name == "" || special(name) {
			continue
		}
		path := resolve(name, !entry)
		if special(path) || inDirectory(path, scratch()) {
			continue
		}
		if readOnly.Load() {
			Report{Kind: ReportUnsupported, Text: "it would change " + name}.exit()
		}
		if reportWrites() && assigned().Shared {
			Report{Kind: ReportNotAlone}.exit()
		}
		if copyDir != "" && !inDirectory(path, copyDir) {
			leavesTraces.Store(true)
			Report{Kind: ReportWrites, Text: path}.send()
		}
	}
}

func inDirectory(path, dir string) bool {
	return path == dir || strings.HasPrefix(path, dir+string(os.PathSeparator))
}

// resolve returns the absolute path of a file that need not exist, with no symbolic link among its directories.
func resolve(name string, follow bool) string {
	path, err := filepath.Abs(name)
	if err != nil || path == filepath.Dir(path) {
		return path
	}
	if follow {
		if target, err := filepath.EvalSymlinks(path); err == nil {
			return target
		}
	}
	return filepath.Join(resolve(filepath.Dir(path), true), filepath.Base(path))
}

// special reports whether a path names a device or a setting of the kernel.
func special(path string) bool {
	under := func(dir string) bool { return strings.HasPrefix(path, dir) }
	return path == os.DevNull || under("/proc/") || under("/sys/") || under("/dev/") && !under("/dev/shm/")
}
