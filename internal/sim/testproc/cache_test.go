package testproc

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestCacheHasOnlyWholeBinaries(t *testing.T) {
	dir := t.TempDir()
	entry := cacheEntry(filepath.Join(dir, "cache", "entry"))
	const size = 100_000
	var all sync.WaitGroup
	for _, letter := range []string{"a", "b", "c"} {
		all.Go(func() {
			output := filepath.Join(dir, letter)
			if err := os.WriteFile(output, []byte(strings.Repeat(letter, size)), 0o666); err != nil {
				t.Error(err)
			}
			entry.store(output, nil)
			if got := string(entry.fetch(output)); got != "" && got != strings.Repeat(got[:1], size) {
				t.Errorf("fetched a mixture of %d bytes", len(got))
			}
		})
	}
	all.Wait()
	output := filepath.Join(dir, "new", "output")
	if got := entry.fetch(output); len(got) != size {
		t.Errorf("fetched %d bytes, expected %d", len(got), size)
	}
	if err := os.Truncate(string(entry), size/2); err != nil || entry.fetch(output) != nil {
		t.Errorf("fetched half a binary: %v", err)
	}
}

func TestEntryDependsOnLastingFlags(t *testing.T) {
	entry := func(temp, tool string) cacheEntry {
		return Build{TempDir: temp, Flags: []string{"-overlay=" + temp + "/o.json", "-toolexec=" + tool}}.cacheEntry()
	}
	first := entry("/one", "a")
	if first == "" {
		t.Skip("there is no cache directory")
	}
	if first != entry("/two", "a") || first == entry("/one", "b") {
		t.Error("expected one entry for each tool, whatever the temporary directory")
	}
}

func TestTrimKeepsWhatWasUsedLast(t *testing.T) {
	dir := t.TempDir()
	content := append([]byte("binary"), checksum([]byte("binary"))...)
	for i, name := range []string{"a", "b", "c"} {
		file, date := filepath.Join(dir, name), time.Unix(int64(i+1)*1e8, 0)
		if err := errors.Join(os.WriteFile(file, content, 0o666), os.Chtimes(file, date, date)); err != nil {
			t.Fatal(err)
		}
	}
	cacheEntry(filepath.Join(dir, "a")).fetch(filepath.Join(t.TempDir(), "output"))
	trim(dir, 2*int64(len(content)))
	if left, _ := os.ReadDir(dir); len(left) != 2 || left[0].Name() != "a" || left[1].Name() != "c" {
		t.Errorf("%v are left, expected a and c", left)
	}
}
