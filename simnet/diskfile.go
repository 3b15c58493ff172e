package simnet

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"
)

// File is an open file of a [Disk]. It is the same type as [github.com/mcheck/mcheck/simnet/disk.File].
type File = interface {
	io.ReadWriteSeeker
	io.ReaderAt
	io.WriterAt
	io.Closer
	Stat() (fs.FileInfo, error)
	Truncate(size int64) error
	Sync() error
}

// maxFileSize keeps a wild offset from exhausting the memory, in which files are held.
const maxFileSize = 1 << 30

func tooLarge() error {
	reportLack("a file of over 1 GiB")
	return syscall.EFBIG
}

type diskFile struct {
	disk  *Disk
	inode *inode
	name  string
	flag  int
	fd    descriptor

	// Guarded by disk.mu.
	offset int64
	closed bool
}

func (f *diskFile) writable() bool { return f.flag&(os.O_WRONLY|os.O_RDWR) != 0 }

// do runs an operation on the open file with the disk locked.
func (f *diskFile) do(op string, run func() error) error {
	f.fd.begin()
	defer f.fd.end()
	f.disk.lock()
	defer f.disk.mu.Unlock()
	if f.closed {
		return pathError(op, f.name, fs.ErrClosed)
	}
	err := run()
	if errors.Is(err, io.EOF) {
		return err
	}
	return pathError(op, f.name, err)
}

func (f *diskFile) readAt(b []byte, offset int64) (int, error) {
	switch {
	case offset < 0:
		return 0, syscall.EINVAL
	case len(b) == 0:
		return 0, nil
	case f.flag&os.O_WRONLY != 0:
		return 0, syscall.EBADF
	case f.inode.mode.IsDir():
		return 0, syscall.EISDIR
	case offset >= int64(len(f.inode.data)):
		return 0, io.EOF
	}
	return copy(b, f.inode.data[offset:]), nil
}

func (f *diskFile) Read(b []byte) (n int, err error) {
	err = f.do("read", func() (err error) {
		n, err = f.readAt(b, f.offset)
		f.offset += int64(n)
		return err
	})
	f.fd.didRead(b[:n], err)
	return n, err
}

func (f *diskFile) ReadAt(b []byte, offset int64) (n int, err error) {
	err = f.do("read", func() (err error) {
		if n, err = f.readAt(b, offset); err == nil && n < len(b) {
			return io.EOF
		}
		return err
	})
	f.fd.didRead(b[:n], err)
	return n, err
}

func (f *diskFile) writeAt(b []byte, offset int64) error {
	switch {
	case offset < 0:
		return syscall.EINVAL
	case !f.writable():
		return syscall.EBADF
	case offset > maxFileSize-int64(len(b)):
		return tooLarge()
	case len(b) > 0:
		f.fd.willWrite(b)
		f.disk.write(f.inode, fileWrite{offset: int(offset), data: append([]byte{}, b...)})
	}
	return nil
}

// wrote completes a write of b.
func (f *diskFile) wrote(b []byte, err error) (int, error) {
	if err != nil {
		return 0, err
	}
	if f.flag&os.O_SYNC != 0 {
		f.disk.sync(f.inode)
	}
	return len(b), nil
}

func (f *diskFile) Write(b []byte) (int, error) {
	return f.wrote(b, f.do("write", func() error {
		offset := f.offset
		if f.flag&os.O_APPEND != 0 && len(b) > 0 {
			offset = int64(len(f.inode.data))
		}
		err := f.writeAt(b, offset)
		if err == nil {
			f.offset = offset + int64(len(b))
		}
		return err
	}))
}

func (f *diskFile) WriteAt(b []byte, offset int64) (int, error) {
	return f.wrote(b, f.do("write", func() error {
		if f.flag&os.O_APPEND != 0 {
			return errors.New("invalid use of WriteAt on a file opened with O_APPEND")
		}
		return f.writeAt(b, offset)
	}))
}

func (f *diskFile) Seek(offset int64, whence int) (int64, error) {
	err := f.do("seek", func() error {
		switch whence {
		case io.SeekStart:
		case io.SeekCurrent:
			offset += f.offset
		case io.SeekEnd:
			offset += int64(len(f.inode.data))
		default:
			return syscall.EINVAL
		}
		if offset < 0 {
			return syscall.EINVAL
		}
		f.offset = offset
		return nil
	})
	if err != nil {
		return 0, err
	}
	return offset, nil
}

func (f *diskFile) Truncate(size int64) error {
	return f.do("truncate", func() error {
		switch {
		case size < 0 || !f.writable():
			return syscall.EINVAL
		case size > maxFileSize:
			return tooLarge()
		}
		f.disk.truncate(f.inode, int(size))
		return nil
	})
}

func (f *diskFile) Stat() (info fs.FileInfo, err error) {
	err = f.do("stat", func() error {
		info = f.inode.info(path.Base(cleanPath(f.name)))
		return nil
	})
	return info, err
}

func (f *diskFile) Sync() error {
	err := f.do("sync", func() error { return nil })
	if err == nil {
		f.disk.sync(f.inode)
	}
	return err
}

func (f *diskFile) Close() error {
	return f.do("close", func() error {
		f.closed = true
		return nil
	})
}
