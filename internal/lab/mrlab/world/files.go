package world

import (
	"cmp"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

// A file is a regular file, a directory or a socket. Permissions are not enforced. A crash of a process loses no
// write, and tears none.
type file struct {
	mode     fs.FileMode
	data     []byte
	modified time.Time
	socket   *listener

	writers []*OsFile // that have created it or written to it since it was last truncated
	changed int       // the event of the last write or rename
}

// An OsFile is an open file.
type OsFile struct {
	file   *file // nil for a standard stream, which discards
	name   string
	flags  int
	offset int
	closed bool
	listed int // entries of a directory that have been read

	attempt   *attempt // that has last changed the file through it
	changed   int      // the event of that
	created   int      // the event of its first change
	truncated bool     // the file existed, and was emptied when it was opened
	resumed   bool     // the attempt had stalled before that
}

var (
	OsStdout = &OsFile{name: "/dev/stdout", flags: os.O_WRONLY}
	OsStderr = &OsFile{name: "/dev/stderr", flags: os.O_WRONLY}
)

func OsOpen(name string) (*OsFile, error) { return OsOpenFile(name, os.O_RDONLY, 0) }

func OsCreate(name string) (*OsFile, error) {
	return OsOpenFile(name, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o666)
}

func OsOpenFile(name string, flags int, perm fs.FileMode) (*OsFile, error) {
	if slices.Contains([]string{os.DevNull, "/dev/null", OsStdout.name, OsStderr.name}, name) {
		return &OsFile{name: name, flags: flags}, nil
	}
	op, verb := opOpen, "opens "
	if flags&(os.O_CREATE|os.O_TRUNC) != 0 {
		op, verb = opCreate, "creates "
	}
	p := operate(op, verb+name)
	at, f, err := p.lookUp(name)
	h := &OsFile{file: f, name: name, flags: flags}
	switch {
	case err != nil:
	case f == nil && flags&os.O_CREATE == 0:
		err = syscall.ENOENT
	case f == nil:
		h.file = &file{mode: perm.Perm()}
		p.w.files[at] = h.file
		h.change(p, "creates")
	case flags&os.O_CREATE != 0 && flags&os.O_EXCL != 0:
		err = syscall.EEXIST
	case f.mode.IsDir() && h.writable():
		err = syscall.EISDIR
	case flags&os.O_TRUNC != 0:
		f.data, f.writers, h.truncated = nil, nil, true
		h.change(p, "truncates")
	case !h.writable():
		p.noteRead(name, f)
	}
	if err != nil {
		p.noteMissing(name, at, err)
		return nil, &fs.PathError{Op: "open", Path: name, Err: err}
	}
	return h, nil
}

func (h *OsFile) writable() bool { return h.flags&(os.O_WRONLY|os.O_RDWR) != 0 }

// late reports whether the last change came after a long stall, or after another worker had finished the task.
// A worker that is given a task which is already finished is not late.
func (h *OsFile) late() bool {
	a := h.attempt
	finished := func(u use) bool {
		return u.attempt != a && a.assigned < u.attempt.reported && u.attempt.reported < h.changed
	}
	return h.resumed && a.late() || slices.ContainsFunc(a.by.w.uses[a.task], finished)
}

// change records that p has changed the file.
func (h *OsFile) change(p *process, verb string) {
	h.attempt, h.resumed, h.changed = p.attempt, p.attempt.stalled > 0, p.record("%s %s", verb, h.name)
	h.file.changed, h.file.modified = h.changed, time.Now()
	h.created = cmp.Or(h.created, h.changed)
	if !slices.Contains(h.file.writers, h) {
		h.file.writers = append(h.file.writers, h)
	}
}

// check returns the error of an operation on the file, if it is closed or does not allow it.
func (h *OsFile) check(op string) error {
	switch {
	case h == nil:
		return fs.ErrInvalid
	case h.closed:
		return &fs.PathError{Op: op, Path: h.name, Err: fs.ErrClosed}
	case (op == "write" || op == "truncate") && !h.writable(), op == "read" && h.flags&os.O_WRONLY != 0:
		return &fs.PathError{Op: op, Path: h.name, Err: syscall.EBADF}
	case op == "read" && h.file != nil && h.file.mode.IsDir():
		return &fs.PathError{Op: op, Path: h.name, Err: syscall.EISDIR}
	}
	return nil
}

func (h *OsFile) Read(b []byte) (int, error) {
	if err := h.check("read"); err != nil || len(b) == 0 {
		return 0, err
	}
	operate("", "reads "+h.name)
	if h.file == nil || h.offset >= len(h.file.data) {
		return 0, io.EOF
	}
	n := copy(b, h.file.data[h.offset:])
	h.offset += n
	return n, nil
}

func (h *OsFile) Write(b []byte) (int, error) {
	if err := h.check("write"); err != nil {
		return 0, err
	}
	if h.file == nil || len(b) == 0 {
		return len(b), nil
	}
	p := operate(opWrite, "writes to "+h.name)
	if h.flags&os.O_APPEND != 0 {
		h.offset = len(h.file.data)
	}
	h.file.resize(max(len(h.file.data), h.offset+len(b)))
	h.offset += copy(h.file.data[h.offset:], b)
	h.change(p, "writes to")
	return len(b), nil
}

func (f *file) resize(size int) {
	f.data = append(f.data, make([]byte, max(0, size-len(f.data)))...)[:size]
}

func (h *OsFile) Truncate(size int64) error {
	if err := h.check("truncate"); err != nil || h.file == nil {
		return err
	}
	p := operate(opWrite, "truncates "+h.name)
	if h.file.resize(int(size)); size == 0 {
		h.file.writers = nil
	}
	h.change(p, "truncates")
	return nil
}

func (h *OsFile) Seek(offset int64, whence int) (int64, error) {
	if err := h.check("seek"); err != nil || h.file == nil {
		return 0, err
	}
	if offset += int64([]int{0, h.offset, len(h.file.data)}[whence]); offset < 0 {
		return 0, &fs.PathError{Op: "seek", Path: h.name, Err: syscall.EINVAL}
	}
	h.offset = int(offset)
	return offset, nil
}

func (h *OsFile) Close() error {
	if err := h.check("close"); err != nil || h.file == nil {
		return err
	}
	if h.attempt != nil && h.attempt == current().attempt { // a deferred Close may follow the report
		operate(opClose, "closes "+h.name)
	}
	h.closed = true
	return nil
}

func (h *OsFile) Stat() (fs.FileInfo, error) {
	if err := h.check("stat"); err != nil {
		return nil, err
	}
	if h.file == nil {
		return (&file{mode: fs.ModeCharDevice}).info(h.name), nil
	}
	return h.file.info(h.name), nil
}

func (h *OsFile) Name() string                      { return h.name }
func (h *OsFile) Sync() error                       { return h.check("sync") }
func (h *OsFile) Chmod(fs.FileMode) error           { return h.check("chmod") }
func (h *OsFile) WriteString(s string) (int, error) { return h.Write([]byte(s)) }

func OsReadFile(name string) ([]byte, error) {
	h, err := OsOpen(name)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(h)
}

func OsWriteFile(name string, data []byte, perm fs.FileMode) error {
	h, err := OsOpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, perm)
	if err != nil {
		return err
	}
	if _, err := h.Write(data); err != nil {
		return err
	}
	return h.Close()
}

func OsTruncate(name string, size int64) error {
	h, err := OsOpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { h.closed = true }()
	return h.Truncate(size)
}

// tempName returns an unused name as os.CreateTemp does.
func tempName(op, dir, pattern string) (string, error) {
	if strings.Contains(pattern, "/") {
		return "", &fs.PathError{Op: op, Path: pattern, Err: errSeparator}
	}
	if dir == "" {
		dir = OsTempDir()
	}
	prefix, suffix := pattern, ""
	if star := strings.LastIndex(pattern, "*"); star >= 0 {
		prefix, suffix = pattern[:star], pattern[star+1:]
	}
	for {
		name := strings.TrimSuffix(dir, "/") + "/" + prefix + strconv.FormatUint(uint64(rand.Uint32()), 10) + suffix
		if _, f, _ := current().lookUp(name); f == nil {
			return name, nil
		}
	}
}

func OsCreateTemp(dir, pattern string) (*OsFile, error) {
	name, err := tempName("createtemp", dir, pattern)
	if err != nil {
		return nil, err
	}
	return OsOpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
}

func IoutilTempFile(dir, pattern string) (*OsFile, error) { return OsCreateTemp(dir, pattern) }
func IoutilReadFile(name string) ([]byte, error)          { return OsReadFile(name) }

func IoutilWriteFile(name string, data []byte, perm fs.FileMode) error {
	return OsWriteFile(name, data, perm)
}

// info is a file at one moment.
type info struct {
	name string
	file file
}

func (f *file) info(name string) fs.FileInfo { return &info{path.Base(name), *f} }

func (i *info) Name() string       { return i.name }
func (i *info) Size() int64        { return int64(len(i.file.data)) }
func (i *info) Mode() fs.FileMode  { return i.file.mode }
func (i *info) ModTime() time.Time { return i.file.modified }
func (i *info) IsDir() bool        { return i.file.mode.IsDir() }
func (i *info) Sys() any           { return nil }
