package testproc

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// This file keeps test binaries, which Go's build cache does not. The go command links nothing if its output is
// already there with the right build ID. So it alone decides whether a binary is up to date, and the name of an entry
// only has to be a good guess. Each build works on a copy, and entries are replaced atomically, so there is no lock.
// Errors are ignored, since they only cost a link.

// maxCached bounds the bytes of all entries.
const maxCached = 512 << 20

// A cacheEntry is the path of a file with a binary and its checksum. It is empty if there is no cache.
type cacheEntry string

func (b Build) cacheEntry() cacheEntry {
	caches, err := os.UserCacheDir()
	if err != nil || b.Relink {
		return ""
	}
	self, _ := os.Executable() // which is in -toolexec, and temporary under go run
	lasting := strings.NewReplacer(b.TempDir, "", self, "").Replace(strings.Join(b.Flags, " "))
	key := sha256.Sum256(fmt.Appendf(nil, "%q", []any{b.Dir, filepath.Base(b.Output), lasting, b.Env}))
	return cacheEntry(filepath.Join(caches, "mcheck", "binaries", fmt.Sprintf("%.16x", key)))
}

func checksum(program []byte) []byte {
	return binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE(program))
}

// fetch copies the binary to output and returns it, unless it is missing or damaged.
func (e cacheEntry) fetch(output string) []byte {
	content, err := os.ReadFile(string(e))
	end := len(content) - crc32.Size
	if err != nil || end <= 0 || !slices.Equal(checksum(content[:end]), content[end:]) {
		return nil
	}
	if errors.Join(os.MkdirAll(filepath.Dir(output), 0o777), os.WriteFile(output, content[:end], 0o777)) != nil {
		_ = os.Remove(output)
		return nil
	}
	_ = os.Chtimes(string(e), time.Time{}, time.Now()) // see trim
	return content[:end]
}

// store keeps the binary at output, unless that is the one that was fetched.
func (e cacheEntry) store(output string, fetched []byte) {
	if e == "" {
		return
	}
	dir := filepath.Dir(string(e))
	program, err := os.ReadFile(output)
	if err != nil || string(program) == string(fetched) || os.MkdirAll(dir, 0o777) != nil {
		return
	}
	f, err := os.CreateTemp(dir, "partial-")
	if err != nil {
		return
	}
	_, err = f.Write(append(program, checksum(program)...))
	if errors.Join(err, f.Close()) != nil || os.Rename(f.Name(), string(e)) != nil {
		_ = os.Remove(f.Name())
	}
	trim(dir, maxCached)
}

// trim removes the least recently used files of dir until the others fit into room.
func trim(dir string, room int64) {
	entries, _ := os.ReadDir(dir)
	var files []fs.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil {
			files = append(files, info)
		}
	}
	sorting.Func(files, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, info := range files {
		if room -= info.Size(); room < 0 {
			_ = os.Remove(filepath.Join(dir, info.Name()))
		}
	}
}
