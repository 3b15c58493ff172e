//go:build linux || darwin

package userfile

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestFailedWriteLeavesWhatWasThere(t *testing.T) {
	t.Chdir(t.TempDir())
	noError(t, os.WriteFile("old", []byte("earlier"), 0o600), os.Symlink("old", "link"), os.Symlink("none", "dangling"))
	for _, name := range []string{"old", "link", "new", "dangling"} {
		err := WriteWith(name, func(w io.Writer) error {
			_, _ = io.WriteString(w, "half")
			return syscall.ENOSPC
		})
		text, _ := os.ReadFile("old")
		if left, _ := os.ReadDir("."); !errors.Is(err, syscall.ENOSPC) || string(text) != "earlier" || len(left) != 3 {
			t.Errorf("%s: got %v, %q and the files %v", name, err, text, left)
		}
	}
	for link, target := range map[string]string{"link": "old", "dangling": "none"} {
		noError(t, Write(link, []byte("new")))
		text, _ := os.ReadFile(target)
		if _, err := os.Readlink(link); err != nil || string(text) != "new" {
			t.Errorf("%s: got %v and %q; want a link to the new text", link, err, text)
		}
	}
}

func TestWriteReachesAnOpenFile(t *testing.T) {
	t.Chdir(t.TempDir())
	f, err := os.Create("redirected")
	noError(t, err)
	all := ""
	reaches := func(path string) {
		_, err := f.Seek(0, io.SeekEnd)
		noError(t, err, Write(path, []byte(path)))
		all += path
		if text, _ := io.ReadAll(io.NewSectionReader(f, 0, 100)); string(text) != all {
			t.Errorf("%s: the open file has %q", path, text)
		}
	}
	reaches(fmt.Sprint("/dev/fd/", f.Fd()))
	defer func(stdout *os.File) { os.Stdout = stdout }(os.Stdout)
	os.Stdout = f
	reaches("redirected")
}

func TestWriteKeepsHardLinksAndLongNames(t *testing.T) {
	t.Chdir(t.TempDir())
	long := strings.Repeat("n", 250)
	noError(t, os.WriteFile(long, []byte("earlier"), 0o600), os.Link(long, "link"), Write(long, []byte("new")))
	text, _ := os.ReadFile("link")
	if left, _ := os.ReadDir("."); string(text) != "new" || len(left) != 2 {
		t.Errorf("the link has %q, among the files %v", text, left)
	}
}

func TestAHugeManifestIsNotRead(t *testing.T) {
	t.Chdir(t.TempDir())
	root, err := os.OpenRoot(".")
	noError(t, err, os.WriteFile(ManifestFile, []byte("00  a\n"), 0o600), os.Truncate(ManifestFile, 20<<20))
	if m := ReadManifest(root); len(m) > 0 {
		t.Errorf("got %d names", len(m))
	}
}

func TestWriteToAPipe(t *testing.T) {
	t.Chdir(t.TempDir())
	noError(t, syscall.Mkfifo("pipe", 0o600), Writable("pipe")) // which must not wait for a reader
	read := make(chan []byte)
	go func() {
		text, _ := os.ReadFile("pipe")
		read <- text
	}()
	noError(t, Write("pipe", []byte("text")))
	if got := <-read; string(got) != "text" {
		t.Errorf("got %q", got)
	}
}
