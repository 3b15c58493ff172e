package world

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// handle is what os.File and OsFile have in common.
type handle interface {
	io.ReadWriteSeeker
	io.Closer
	Truncate(int64) error
}

// A system is the real files or the simulated ones.
type system struct {
	open         func(string, int) (handle, error)
	remove       func(string) error
	mkdir        func(string, fs.FileMode) error
	rename, link func(string, string) error
	read         func(string) ([]byte, error)
	glob         func(string) ([]string, error)
}

// exercise does random operations, and returns their results.
func (s system) exercise(seed uint64) (results []string) {
	r := rand.New(rand.NewPCG(seed, 0))
	name := func() string { return []string{"a", "b", "./c", "d/a", "d/b"}[r.IntN(5)] }
	flags := []int{
		os.O_RDONLY, os.O_WRONLY, os.O_RDWR | os.O_CREATE, os.O_RDWR | os.O_CREATE | os.O_TRUNC,
		os.O_WRONLY | os.O_CREATE | os.O_APPEND, os.O_RDWR | os.O_CREATE | os.O_EXCL,
	}
	handles := []handle{}
	for i := range 300 {
		var result any
		var err error
		op := r.IntN(12)
		if op >= 7 && len(handles) == 0 {
			op = 0
		}
		h := func() handle { return handles[len(handles)-1-r.IntN(min(len(handles), 4))] }
		switch op {
		case 0, 1:
			var opened handle
			if opened, err = s.open(name(), flags[r.IntN(len(flags))]); err == nil {
				handles = append(handles, opened)
			}
		case 2:
			err = errors.Join(s.remove(name()), s.link(name(), name()))
		case 3:
			err = s.mkdir("d", 0o777)
		case 4:
			if from, to := name(), name(); from != to {
				err = s.rename(from, to)
			}
		case 5:
			var data []byte
			data, err = s.read(name())
			result = string(data)
		case 6:
			result, err = s.glob([]string{"*", "*/a", "./[ab]"}[r.IntN(3)])
		case 7, 8:
			result, err = fmt.Fprint(h(), i)
		case 9:
			b := make([]byte, 4)
			_, err = h().Read(b)
			result = b
		case 10:
			result, err = h().Seek(int64(r.IntN(9)), r.IntN(3))
		case 11:
			err = h().Close()
		}
		results = append(results, fmt.Sprintf("operation %d: %v, %v", op, result, err))
	}
	for _, h := range handles {
		_ = h.Close()
	}
	return results
}

func TestFilesBehaveAsRealOnes(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the simulated files behave as those of Linux")
	}
	actual := system{
		func(name string, flags int) (handle, error) { return os.OpenFile(name, flags, 0o666) },
		os.Remove, os.Mkdir, os.Rename, os.Link, os.ReadFile, filepath.Glob,
	}
	simulated := system{
		func(name string, flags int) (handle, error) { return OsOpenFile(name, flags, 0o666) },
		OsRemove, OsMkdir, OsRename, OsLink, OsReadFile, FilepathGlob,
	}
	for seed := range uint64(6) {
		t.Chdir(t.TempDir())
		outside = nil
		want, got := actual.exercise(seed), simulated.exercise(seed)
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("seed %d, step %d:\n got %q\nwant %q", seed, i, got[i], want[i])
			}
		}
	}
}

// TestJobOccupiesEachReduceTask: the check of parallelism needs tasks that take equally long.
func TestJobOccupiesEachReduceTask(t *testing.T) {
	var got [ReduceTasks]int
	for key := range expected {
		got[partition(key)]++
	}
	for task, keys := range got {
		if keys != 2 {
			t.Errorf("reduce task %d has %d keys, want 2", task, keys)
		}
	}
}
