package toolchain

const splitsOn = "linux && (amd64 || arm64)"

// pages adds a point inside a write to a real file, where it crosses a page. As on Linux, a reader can then see a part
// of the write, but anything else that changes a file or uses the same position comes after all of it.
var pages = patch{
	edits: []edit{
		{"os/file.go", "File.Write", "f.write(b)", "f.simWrite(b, -1)"},
		{"os/file.go", "File.WriteAt", "f.pwrite(b, off)", "f.simWrite(b, off)"},
		{"os/file.go", "OpenFile", "", "if flag&(O_WRONLY|O_RDWR) != 0 { simSettle(nil) }"},
		{"os/root.go", "Root.OpenFile", "", "if flag&(O_WRONLY|O_RDWR) != 0 { simSettle(nil) }"},
		{"os/file.go", "File.ReadFrom", "", "if f != nil && simSplits() { return genericReadFrom(f, r) }"},
		{"os/file.go", "File.Seek", "", "simSettle(f)"},
		{"os/file.go", "File.Read", "", "simSettle(f)"},
		{"os/file.go", "File.WriteTo", "", "simSettle(f)"},
		{"os/file_posix.go", "File.Close", "", "simSettle(f)"},
		{"os/file_posix.go", "File.Sync", "", "simSettle(nil)"},
		{"os/file_posix.go", "File.Truncate", "", "simSettle(nil)"},
		{"os/file_unix.go", "Truncate", "", "simSettle(nil)"},
	},
	files: map[string]string{
		"runtime/mcheck_pages.go": `package runtime

import _ "unsafe"

//go:linkname simSplits
func simSplits() bool { return simCPUs != 0 && simMayCall(getg()) && getg().sim.quiet <= 0 }
`,
		"os/mcheck_splits.go": linked("os", "simSplits() bool") + `
// simWriteAll writes at an offset, or at the position of the file if that is negative.
func (f *File) simWriteAll(b []byte, off int64) (int, error) {
	if off < 0 {
		return f.write(b)
	}
	return f.pwrite(b, off)
}
`,
		"os/mcheck_whole.go": "//go:build !(" + splitsOn + `)

package os

func simSettle(*File) {}

func (f *File) simWrite(b []byte, off int64) (int, error) { return f.simWriteAll(b, off) }
`,
		"os/mcheck_pages.go": "//go:build " + splitsOn + `

package os

import (
	"syscall"
	"unsafe"
)

// A simRest is the second part of a write.
type simRest struct {
	file    *File
	fd      int
	data    []byte
	off     int64
	written int
}

var simPending *simRest

// simSettle ends the write that is under way, if it is to f or f is nil. The writer repeats it after an error.
//
//go:norace
func simSettle(f *File) {
	if !simSplits() || simPending == nil || f != nil && f != simPending.file {
		return
	}
	r, call := simPending, uintptr(syscall.SYS_PWRITE64)
	simPending = nil
	if r.off < 0 {
		call = syscall.SYS_WRITE
	}
	n, _, errno := syscall.RawSyscall6(call, uintptr(r.fd), uintptr(unsafe.Pointer(&r.data[0])), uintptr(len(r.data)),
		uintptr(r.off), 0, 0)
	if errno == 0 {
		r.written = int(n)
	}
}

//go:norace
func (f *File) simWrite(b []byte, off int64) (int, error) {
	simSettle(nil)
	cut := f.simToPage(off)
	if cut == 0 || cut >= len(b) {
		return f.simWriteAll(b, off)
	}
	n, err := f.simWriteAll(b[:cut], off)
	if n < cut || err != nil {
		return n, err
	}
	if off >= 0 {
		off += int64(cut)
	}
	rest := &simRest{file: f, fd: f.pfd.Sysfd, data: b[cut:], off: off}
	simPending = rest
	simPoint(` + atPage + `, 0)
	if simPending == rest {
		simPending = nil
	}
	if n += rest.written; n == len(b) {
		return n, nil
	}
	if off >= 0 {
		off += int64(rest.written)
	}
	more, err := f.simWriteAll(b[n:], off)
	return n + more, err
}

// simToPage returns the bytes from where a write begins to the next page, or 0 if it is not to be split.
func (f *File) simToPage(off int64) int {
	const page = 4096
	var stat syscall.Stat_t
	if !simSplits() || f.stdoutOrErr || syscall.Fstat(f.pfd.Sysfd, &stat) != nil ||
		stat.Mode&syscall.S_IFMT != syscall.S_IFREG {
		return 0
	}
	if f.appendMode {
		off = stat.Size
	} else if off < 0 {
		off, _ = syscall.Seek(f.pfd.Sysfd, 0, 1)
	}
	return page - int(max(off, 0)%page)
}
`,
	},
}
