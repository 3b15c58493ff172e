package simnet_test

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/mcheck/mcheck/simnet"
	"github.com/mcheck/mcheck/simnet/disk"
)

var _ disk.FS = (*simnet.Disk)(nil)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// diskTree returns the contents of all files below dir. A directory has the contents "/".
func diskTree(t *testing.T, fsys disk.FS, dir string) map[string]string {
	t.Helper()
	entries, err := fsys.ReadDir(dir)
	noError(t, err)
	tree := map[string]string{}
	for _, e := range entries {
		name := path.Join(dir, e.Name())
		if e.IsDir() {
			tree[name] = "/"
			maps.Copy(tree, diskTree(t, fsys, name))
			continue
		}
		data, err := disk.ReadFile(fsys, name)
		noError(t, err)
		tree[name] = string(data)
	}
	return tree
}

// randomOperation performs the operation that seed selects, and describes it and its results.
func randomOperation(fsys disk.FS, open *[]disk.File, seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	names := []string{"a", "b", "/a", "d", "d/a", "d/e", "d/e/b", "a/b"}
	name, other := names[r.IntN(len(names))], names[r.IntN(len(names))]
	b, offset := bytes.Repeat([]byte{'a' + byte(r.IntN(26))}, 1+r.IntN(9)), int64(r.IntN(20)-1)
	result := func(op string, value any, err error) string {
		cause := err
		for errors.Unwrap(cause) != nil {
			cause = errors.Unwrap(cause)
		}
		if op == "WriteAt" || op == "ReadAt" && offset < 0 { // package os has its own texts for these
			return fmt.Sprintln(op, offset, value, err == nil)
		}
		return fmt.Sprintln(op, name, other, offset, value, cause)
	}
	op := r.IntN(14)
	if len(*open) == 0 {
		op %= 6
	}
	switch op {
	case 0, 1:
		flag := []int{os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR}[r.IntN(4)]
		for _, more := range []int{os.O_CREATE, os.O_CREATE, os.O_CREATE, os.O_EXCL, os.O_TRUNC, os.O_APPEND} {
			if r.IntN(4) == 0 && (more != os.O_TRUNC || flag&(os.O_WRONLY|os.O_RDWR) != 0) {
				flag |= more
			}
		}
		f, err := fsys.OpenFile(name, flag, 0o600)
		if err == nil {
			if info, _ := f.Stat(); info.IsDir() { // offsets in directories depend on the file system
				return result("open directory", flag, f.Close())
			}
			*open = append(*open, f)
		}
		return result("OpenFile", flag, err)
	case 2:
		return result("MkdirAll", nil, fsys.MkdirAll(path.Dir(name), 0o700))
	case 3:
		return fmt.Sprintln("Rename", name, other, fsys.Rename(name, other) == nil) // errors differ in priority
	case 4:
		return result("Remove", nil, fsys.Remove(name))
	case 5:
		info, err := fsys.Stat(name)
		if err != nil || info.IsDir() {
			return result("Stat", nil, err)
		}
		return result("Stat", []any{info.Name(), info.Size()}, err)
	}
	switch f := (*open)[r.IntN(len(*open))]; op {
	case 6, 7:
		n, err := f.Write(b)
		return result("Write", n, err)
	case 8:
		n, err := f.WriteAt(b, offset)
		return result("WriteAt", n, err)
	case 9:
		n, err := f.Read(b)
		return result("Read", b[:n], err)
	case 10:
		n, err := f.ReadAt(b, offset)
		return result("ReadAt", b[:n], err)
	case 11:
		n, err := f.Seek(offset-5, r.IntN(3))
		return result("Seek", n, err)
	case 12:
		return result("Truncate", nil, f.Truncate(offset))
	default:
		return result("Close", nil, f.Close())
	}
}

// Without crashes, the simulated disk behaves like the real one. Once all is synced, a crash changes nothing.
func TestDiskAgainstOS(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the simulated disk returns the errors of Linux")
	}
	for seed := range uint64(40) {
		n := simnet.New(seed, simnet.Conditions{})
		simulated, actual := n.Start(0).Disk(), disk.Dir(t.TempDir())
		var simulatedFiles, actualFiles []disk.File
		for i := range uint64(150) {
			got := randomOperation(simulated, &simulatedFiles, seed<<32+i)
			if want := randomOperation(actual, &actualFiles, seed<<32+i); got != want {
				t.Fatalf("seed %d, operation %d: got %swant %s", seed, i, got, want)
			}
		}
		for _, f := range actualFiles {
			_ = f.Close() // some are closed already
		}
		want := diskTree(t, actual, ".")
		noError(t, simulated.SyncDir("."))
		for name := range want {
			f, err := simulated.OpenFile(name, os.O_RDONLY, 0)
			noError(t, err)
			noError(t, f.Sync())
		}
		n.Crash(0)
		if got := diskTree(t, n.Start(0).Disk(), "."); !maps.Equal(got, want) {
			t.Fatalf("seed %d: got %q, want %q", seed, got, want)
		}
	}
}

// The reference keeps every version of a file since its last sync. After a crash, each sector is that of one of them.
func TestCrashOfWrites(t *testing.T) {
	for seed := range uint64(300) {
		r, n := rand.New(rand.NewPCG(seed, 1)), simnet.New(seed, simnet.Conditions{})
		d, content := n.Start(0).Disk(), []byte{}
		for range 3 {
			f, err := d.OpenFile("f", os.O_RDWR|os.O_CREATE, 0o600)
			noError(t, err, d.SyncDir("."))
			versions := [][]byte{content}
			for i := range r.IntN(8) {
				next := make([]byte, 8192)
				size, offset := copy(next, content), r.IntN(min(len(content), 2000)+100)
				switch r.IntN(6) {
				case 0:
					noError(t, f.Sync())
					versions = nil
				case 1:
					noError(t, f.Truncate(int64(offset)))
					size = offset
				default:
					data := bytes.Repeat([]byte{byte(1 + i)}, 1+r.IntN(1200))
					_, err := f.WriteAt(data, int64(offset))
					noError(t, err)
					size = max(size, offset+copy(next[offset:], data))
				}
				content = next[:size]
				versions = append(versions, content)
			}
			before := len(n.Events())
			n.Crash(0)
			reported := len(n.Events()) > before+1
			d = n.Start(0).Disk()
			got, err := disk.ReadFile(d, "f")
			noError(t, err)
			if reported == bytes.Equal(got, content) {
				t.Fatalf("seed %d: a loss is reported: %v; the file is unchanged: %[2]v", seed, reported)
			}
			if !slices.ContainsFunc(versions, func(v []byte) bool { return len(v) <= len(got) }) ||
				!slices.ContainsFunc(versions, func(v []byte) bool { return len(v) >= len(got) }) {
				t.Fatalf("seed %d: size %d is outside the sizes since the last sync", seed, len(got))
			}
			for at := 0; at < len(got); at += 512 {
				sector := got[at:min(at+512, len(got))]
				if !slices.ContainsFunc(versions, func(v []byte) bool {
					padded := make([]byte, 8192)
					copy(padded, v)
					return bytes.HasPrefix(padded[at:], sector)
				}) {
					t.Fatalf("seed %d: the sector at %d was never written", seed, at)
				}
			}
			content = got
		}
	}
}

// The reference keeps what each name has referred to since the last sync of its directory. After a crash, each name
// refers to one of these, no file has two names, and a file that was durable and never unlinked still has one.
func TestCrashOfNames(t *testing.T) {
	names := []string{"a", "b", "c", "d/a", "d/b"}
	for seed := range uint64(1000) {
		r, n := rand.New(rand.NewPCG(seed, 2)), simnet.New(seed, simnet.Conditions{})
		d := n.Start(0).Disk()
		noError(t, d.MkdirAll("d", 0o700), d.SyncDir("."))
		now, allowed, safe := map[string]string{}, map[string][]string{}, map[string]bool{}
		for _, name := range names {
			allowed[name] = []string{""}
		}
		set := func(name, file string) { now[name], allowed[name] = file, append(allowed[name], file) }
		for i := range 20 {
			name, other := names[r.IntN(len(names))], names[r.IntN(len(names))]
			switch file, op := now[name], r.IntN(6); {
			case op == 0:
				noError(t, d.SyncDir(path.Dir(name)))
				for _, synced := range names {
					if path.Dir(synced) == path.Dir(name) {
						allowed[synced], safe[now[synced]] = []string{now[synced]}, true
					}
				}
			case file == "":
				writeFile(t, d, name, fmt.Sprint(i), os.O_SYNC)
				set(name, fmt.Sprint(i))
			case op == 1:
				noError(t, d.Remove(name))
				delete(safe, file)
				set(name, "")
			case name != other:
				noError(t, d.Rename(name, other))
				delete(safe, now[other])
				set(name, "")
				set(other, file)
			}
		}
		n.Crash(0)
		got, links := diskTree(t, n.Start(0).Disk(), "."), map[string]int{}
		for _, name := range names {
			if links[got[name]]++; !slices.Contains(allowed[name], got[name]) {
				t.Fatalf("seed %d: %s is file %q, want one of %q", seed, name, got[name], allowed[name])
			}
		}
		for i := range 20 {
			if file := fmt.Sprint(i); links[file] > 1 || safe[file] && links[file] == 0 {
				t.Fatalf("seed %d: file %s has %d names", seed, file, links[file])
			}
		}
	}
}

func writeFile(t *testing.T, d disk.FS, name, data string, flag int) {
	t.Helper()
	f, err := d.OpenFile(name, os.O_WRONLY|os.O_CREATE|flag, 0o600)
	noError(t, err)
	_, err = f.Write([]byte(data))
	noError(t, err, f.Close())
}

// Each well-known way to update a file has exactly the outcomes that it is known for, and the seed picks one.
func TestCrashOutcomes(t *testing.T) {
	replace := func(flag int, syncDir bool) func(disk.FS) {
		return func(d disk.FS) {
			writeFile(t, d, "tmp", "xy", flag)
			noError(t, d.Rename("tmp", "f"))
			if syncDir {
				noError(t, d.SyncDir("."))
			}
		}
	}
	for _, c := range []struct {
		name, want string // 0 is a zero byte
		update     func(disk.FS)
	}{
		{"append", "old|old0|old00|oldx|oldxy", func(d disk.FS) { writeFile(t, d, "f", "xy", os.O_APPEND) }},
		{"synced append", "oldxy", func(d disk.FS) { writeFile(t, d, "f", "xy", os.O_APPEND|os.O_SYNC) }},
		{"overwrite", "old|xyd", func(d disk.FS) { writeFile(t, d, "f", "xy", 0) }},
		{"truncate", "|0|00|old|x|xy", func(d disk.FS) { writeFile(t, d, "f", "xy", os.O_TRUNC) }},
		{"rename without Sync", "|0|00|x|xy", replace(0, true)},
		{"rename without SyncDir", "old|xy", replace(os.O_SYNC, false)},
		{"rename", "xy", replace(os.O_SYNC, true)},
		{"remove and create", "missing|old|xy", func(d disk.FS) {
			noError(t, d.Remove("f"))
			writeFile(t, d, "f", "xy", os.O_SYNC)
		}},
	} {
		outcome := func(seed uint64) (text string) {
			synctest.Test(t, func(t *testing.T) {
				n := simnet.New(seed, simnet.Conditions{})
				d := n.Start(0).Disk()
				writeFile(t, d, "f", "old", os.O_SYNC)
				noError(t, d.SyncDir("."))
				c.update(d)
				n.Crash(0)
				data, err := disk.ReadFile(n.Start(0).Disk(), "f")
				if text = strings.ReplaceAll(string(data), "\x00", "0"); errors.Is(err, fs.ErrNotExist) {
					text = "missing"
				}
			})
			return text
		}
		seen := map[string]bool{}
		for seed := range uint64(300) {
			got := outcome(seed)
			if seen[got] = true; seed < 20 && outcome(seed) != got {
				t.Errorf("%s: seed %d does not repeat", c.name, seed)
			}
		}
		if got := strings.Join(slices.Sorted(maps.Keys(seen)), "|"); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestCrashedNodeCannotWrite(t *testing.T) {
	simnet.Bubble(t, func(t *testing.T) {
		n := simnet.New(1, simnet.Conditions{})
		old := n.Start(0).Disk()
		n.Crash(0)
		go func() { t.Errorf("MkdirAll returned %v after the crash", old.MkdirAll("d", 0o700)) }()
		synctest.Wait()
		if got := diskTree(t, n.Start(0).Disk(), "."); len(got) > 0 {
			t.Errorf("the disk has %q", got)
		}
	})
}
