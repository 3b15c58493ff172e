package toolchain

import (
	"fmt"
	"slices"
	"strings"
)

const (
	readsDate      = "if simDates != nil { simDates(sys.GetCallerPC()) }"
	readsFile      = "if simReads != nil { simReads(name) }"
	readsStatistic = "if simMeasures != nil { simMeasures(0) }"
)

// fileChanges calls a hook before package os changes a file or the tree below it, or moves that to another name.
func fileChanges() (edits []edit) {
	const opens = "if flag&(O_WRONLY|O_RDWR|O_CREATE|O_TRUNC) != 0 { simChanges(name, false) }"
	for _, in := range []struct{ files, function, calls string }{
		{"file.go", "File.Write", "f.simUses()"},
		{"file.go", "File.WriteAt", "f.simUses()"},
		{"file.go", "File.ReadFrom", "f.simUses()"},
		{"file.go", "File.Fd", "f.simUses()"},
		{"file.go", "File.SyscallConn", "f.simUses()"},
		{"file_posix.go", "File.Truncate", "f.simUses()"},
		{"file.go", "Chdir", "simLeaves()"},
		{"file_posix.go", "File.Chdir", "simLeaves()"},
		{"file.go", "Mkdir", "simChanges(name, false)"},
		{"file.go", "Chmod", "simChanges(name, false)"},
		{"file.go", "Rename", "simReads(oldpath); simChanges(oldpath, true, newpath)"},
		{"file.go", "File.Chmod", "if f != nil { simChangesIn(f.name, ``, false) }"},
		{"file_posix.go", "File.Truncate", "if f != nil { simChangesIn(f.name, ``, false) }"},
		{"file_posix.go", "Chtimes", "simChanges(name, false)"},
		{"file_posix.go", "Chown", "simChanges(name, false)"},
		{"file_posix.go", "Lchown", "simChanges(name, false)"},
		{"file_posix.go", "File.Chown", "if f != nil { simChangesIn(f.name, ``, false) }"},
		{"path.go", "RemoveAll", "simChanges(path, true)"},
		{"file_unix.go file_windows.go", "Remove", "simChanges(name, false)"},
		{"file_unix.go file_windows.go", "Truncate", "simChanges(name, false)"},
		{"file_unix.go file_windows.go", "Link",
			"simReads(oldname); simChanges(oldname, false); simChanges(newname, false)"},
		{"file_unix.go file_windows.go", "Symlink", "simChanges(newname, false)"},
		{"root.go", "Root.OpenFile", opens},
		{"root.go", "Root.Mkdir", "simChanges(name, false)"},
		{"root.go", "Root.MkdirAll", "simChanges(name, false)"},
		{"root.go", "Root.Chmod", "simChanges(name, false)"},
		{"root.go", "Root.Chtimes", "simChanges(name, false)"},
		{"root.go", "Root.Chown", "simChanges(name, false)"},
		{"root.go", "Root.Lchown", "simChanges(name, false)"},
		{"root.go", "Root.Rename", "simChanges(oldname, true, newname)"},
		{"root.go", "Root.RemoveAll", "simChanges(name, true)"},
		{"root.go", "Root.Remove", "simChanges(name, false)"},
		{"root.go", "Root.Link", "simChanges(oldname, false); simChanges(newname, false)"},
		{"root.go", "Root.Symlink", "simChanges(newname, false)"},
	} {
		text := "if simChanges != nil { " + in.calls + " }"
		if in.files == "root.go" {
			text = strings.ReplaceAll(text, "simChanges(", `simChangesIn(r.Name()+"/", `)
		}
		for file := range strings.FieldsSeq(in.files) {
			edits = append(edits, edit{"os/" + file, in.function, "", text})
		}
	}
	return append(edits,
		edit{"os/file_unix.go", "file", "", "simUnused bool"}, edit{"os/file_windows.go", "file", "", "simUnused bool"},
		edit{"os/file.go", "OpenFile", "",
			"simLater := simChanges != nil && simMayOnlyRead(name, flag); " +
				"if simChanges != nil && !simLater { " + opens + " }"},
		edit{"os/file.go", "OpenFile", "f.appendMode =", "f.simUnused = simLater; $0"})
}

// changeHook is the type of the hook of directChanges.
const changeHook = "func(caller uintptr, name string, tree bool, to ...string)\n"

// directChanges is fileChanges for package syscall.
func directChanges() (edits []edit) {
	const call = "if simChanges != nil { simChanges(sys.GetCallerPC(), %s) }"
	change := func(name string) string { return fmt.Sprintf(call, name+", false") }
	for _, in := range []struct{ file, truncate, from, to, linked, link string }{
		{"syscall_linux.go", "zsyscall_linux_amd64.go", "oldpath", "newpath", "oldpath", "newpath"},
		{"zsyscall_darwin_arm64.go", "zsyscall_darwin_arm64.go", "from", "to", "path", "link"},
		{"zsyscall_darwin_amd64.go", "zsyscall_darwin_amd64.go", "from", "to", "path", "link"},
	} {
		file := "syscall/" + in.file
		for function := range strings.FieldsSeq("Chmod Chown Mkdir Mkfifo Rmdir Unlink") {
			edits = append(edits, edit{file, function, "", change("path")})
		}
		edits = append(edits, edit{file, "Rename", "", fmt.Sprintf(call, in.from+", true, "+in.to)},
			edit{file, "Link", "", change(in.linked) + "; " + change(in.link)},
			edit{file, "Symlink", "", change(in.link)},
			edit{file, "Open", "", "if mode&(O_WRONLY|O_RDWR|O_CREAT|O_TRUNC) != 0 { " + change("path") + "}"},
			edit{"syscall/" + in.truncate, "Truncate", "", change("path")})
	}
	for _, in := range []struct{ files, function string }{
		{"syscall_linux.go syscall_bsd.go", "Utimes"},
		{"syscall_linux.go syscall_bsd.go", "UtimesNano"},
		{"syscall_linux_amd64.go syscall_linux_arm64.go zsyscall_darwin_amd64.go zsyscall_darwin_arm64.go", "Lchown"},
	} {
		for file := range strings.FieldsSeq(in.files) {
			edits = append(edits, edit{"syscall/" + file, in.function, "", change("path")})
		}
	}
	const generated = "zsyscall_linux_amd64.go zsyscall_linux_arm64.go"
	inDirectory := change("simAt(dirfd, path)")
	for _, in := range []struct{ files, functions, text string }{
		{"syscall_linux.go", "Creat Mknod", change("path")},
		{"syscall_linux.go", "Fchmodat Futimesat Unlinkat", inDirectory},
		{"syscall_linux.go", "Futimes", change("simAt(fd, ``)")},
		{"syscall_linux.go", "Openat", "if flags&(O_WRONLY|O_RDWR|O_CREAT|O_TRUNC) != 0 { " + inDirectory + "}"},
		{generated, "Fchownat Mkdirat Mknodat", inDirectory},
		{generated, "Fchmod Fchown", change("simAt(fd, ``)")},
		{generated, "Renameat", fmt.Sprintf(call, "simAt(olddirfd, oldpath), true, simAt(newdirfd, newpath)")},
		{"zsyscall_linux_amd64.go syscall_linux_arm64.go", "Utime", change("path")},
		{"zsyscall_linux_arm64.go", "Truncate", change("path")},
	} {
		for file := range strings.FieldsSeq(in.files) {
			for function := range strings.FieldsSeq(in.functions) {
				edits = append(edits, edit{"syscall/" + file, function, "", in.text})
			}
		}
	}
	return edits
}

// artefacts tells simnet when an ordinary test would observe the simulator instead of the program: its clock, which
// does not wait for a child process, its allocations, its goroutines or its bubble. The clock does not wait for
// finalizers either, so runtime.GC does.
var artefacts = patch{
	edits: slices.Concat(fileChanges(), directChanges(), []edit{
		{"os/exec.go", "StartProcess", "startProcess(name, argv, attr)", "simStarted($0)"},
		{"os/exec.go", "Process.Wait", "", "if simChild != nil { defer simChild(p, false) }"},
		{"os/exec.go", "Process.Signal", "", "if simSignals != nil { simSignals() }"},
		{"os/file.go", "OpenFile", "", "if flag&(O_WRONLY|O_TRUNC|O_APPEND) == 0 { " + readsFile + " }"},
		{"os/file.go", "openDir", "", readsFile},
		{"os/types_unix.go", "", "", importSys},
		{"os/types_unix.go", "fileStat.ModTime", "", readsDate},
		{"os/types_windows.go", "", "", importSys},
		{"os/types_windows.go", "fileStat.ModTime", "", readsDate},
		{"runtime/mstats.go", "ReadMemStats", "", "if simMeasures != nil { simMeasures(sys.GetCallerPC()) }"},
		{"runtime/metrics.go", "readMetrics", "", readsStatistic},
		{"runtime/mprof.go", "goroutineProfileWithLabels", "", readsStatistic},
		{"runtime/mstats.go", "", "", importSys},
		{"runtime/sigqueue.go", "sigsend", "Send:", "simSignalled = true; $0"},
		{"time/time.go", "Now", "Local}", "simLocal()}"},
		{"runtime/mfinal.go", "SetFinalizer", "", before(atFinalizer)},
		{"runtime/mcleanup.go", "AddCleanup", "", before(atFinalizer)},
		{"runtime/mgc.go", "GC", "", "if simWhole && simulated(getg()) { defer simFinalize() }"},
		{"runtime/debug.go", "NumGoroutine", "",
			"simPoint(" + atState + ", simsys.GetCallerPC()); if simCounts != nil { return simCounts() }"},
		{"runtime/mprof.go", "Stack", "return n",
			"if n < len(buf) && simDumps != nil && !simCandid { n = simDumps(buf[:n:len(buf)]) }; $0"},
		{"runtime/traceback.go", "goroutineheader", "bubble := gp.bubble; bubble != nil", "$0 && !simHides(gp)"},
		{"runtime/traceback.go", "goroutineheader", `print(" [", status)`, "status = simStatus(gp, status); $0"},
	}),
	files: map[string]string{
		"os/mcheck_handles.go": `package os

import (
	"internal/filepathlite"
	"syscall"
)

// simLeft lists the earlier working directories. The name of an open file or Root may be relative to any of them.
var simLeft *simDirectory

type simDirectory struct {
	path string
	next *simDirectory
}

//go:norace
func simLeaves() {
	path, err := syscall.Getwd()
	for d := simLeft; d != nil; d = d.next {
		if d.path == path+"/" {
			return
		}
	}
	if err == nil {
		simLeft = &simDirectory{path + "/", simLeft}
	}
}

// simMayOnlyRead reports whether simUses can announce the changes to a file that is being opened. If there are none,
// the user's own edits are not undone.
func simMayOnlyRead(name string, flag int) bool {
	if flag&(O_RDWR|O_WRONLY) == 0 || flag&O_TRUNC != 0 {
		return false
	}
	info, err := statNolog(name)
	_, noDescriptors := statNolog("/proc/self/fd")
	return err == nil && noDescriptors == nil && info.Mode().IsRegular()
}

//go:norace
func (f *File) simUses() {
	if f != nil && f.file != nil && f.simUnused && int(f.pfd.Sysfd) >= 0 {
		f.simUnused = false
		simChanges(simAt(int(f.pfd.Sysfd), ""), false)
	}
}

// simChangesIn is simChanges for names that follow that of an open file or Root.
//
//go:norace
func simChangesIn(handle, name string, tree bool, to ...string) {
	for d := (&simDirectory{"", simLeft}); d != nil; d = d.next {
		if prefix := d.path + handle; len(to) > 0 {
			simChanges(prefix+name, tree, prefix+to[0])
		} else {
			simChanges(prefix+name, tree)
		}
		if filepathlite.IsAbs(handle) {
			return
		}
	}
}
`,
		"syscall/mcheck_at.go": "package syscall\n" + addedAt,
		"os/mcheck_at.go":      "package os\n" + addedAt,
		"os/mcheck_child.go": `package os

var simChanges func(name string, tree bool, to ...string)
var simChild func(p *Process, running bool)
var simDates func(pc uintptr)
var simReads func(name string)
var simSignals func()

func simStarted(p *Process, err error) (*Process, error) {
	if simChild != nil && err == nil {
		simChild(p, true)
	}
	return p, err
}
`,
		"time/mcheck_local.go": linked("time", "simIsSimulator() bool") + `
// simLocal keeps the simulator's readings of the clock from racing with a test that sets Local.
func simLocal() *Location {
	if simIsSimulator() {
		return simUnseenLocal()
	}
	return Local
}

//go:norace
func simUnseenLocal() *Location { return Local }
`,
		"runtime/mcheck_artefacts.go": `package runtime

import (
	"internal/stringslite"
	_ "unsafe"
)

var (
	simSignalled bool
	simCandid   bool // the simulator itself calls Stack
	simMeasures func(pc uintptr)
	simDumps    func([]byte) int
	simCounts   func() int
)

// simIsSimulator reports whether the caller is a hook, the supervisor of a run, or the function of a timer.
//
//go:linkname simIsSimulator
func simIsSimulator() bool {
	gp := getg()
	return gp != gp.m.curg || gp.sim.inHook || gp.sim.quiet > 0
}

// simHides reports whether Stack is printing a goroutine that the program does not expect to be in a bubble.
func simHides(gp *g) bool {
	return getg().writebuf != nil && !simCandid && gp.bubble != nil && gp.bubble == sim.world
}

func simStatus(gp *g, status string) string {
	if simHides(gp) && gp.simBody != nil {
		return "runnable"
	} else if simHides(gp) {
		return stringslite.TrimSuffix(status, " (durable)")
	}
	return status
}

// simPanicking returns the value of a panic that has not been recovered, for which the caller runs deferred calls,
// or with anywhere set, any goroutine.
//
//go:linkname simPanicking
func simPanicking(anywhere bool) (value any) {
	mp := acquirem() // so that no stack moves
	forEachGRace(func(gp *g) {
		if p := gp._panic; p != nil && !p.goexit && !p.recovered && (anywhere || gp == mp.curg) {
			value = p.arg
		}
	})
	releasem(mp)
	return value
}

//go:linkname simCollected
func simCollected() bool { return memstats.numgc > memstats.numforcedgc }

func simFinalize() {
	const patience = 1e9 // a finalizer may wait for the caller
	if fing != nil {
		blockUntilEmptyFinalizerQueue(patience)
	}
	gcCleanups.blockUntilEmpty(patience)
}
`,
	},
}

const addedAt = `
// simAt returns the name in Linux of a path that is relative to a descriptor.
func simAt(fd int, path string) string {
	if fd < 0 || path != "" && path[0] == '/' {
		return path
	}
	number := string(rune('0' + fd%10))
	for fd /= 10; fd > 0; fd /= 10 {
		number = string(rune('0'+fd%10)) + number
	}
	return "/proc/self/fd/" + number + "/" + path
}
`
