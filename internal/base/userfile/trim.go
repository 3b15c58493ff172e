package userfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// blockBytes is what a file occupies at least.
const blockBytes = 4 << 10

// Trim removes the oldest files with a suffix from the directory of a cache, until the others fit into so many bytes.
func Trim(dir, suffix string, room int64) {
	entries, _ := os.ReadDir(dir)
	var files []fs.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && strings.HasSuffix(info.Name(), suffix) {
			files = append(files, info)
		}
	}
	sorting.StableFunc(files, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, file := range files {
		room -= max(file.Size(), blockBytes)
		if room < 0 {
			_ = os.Remove(filepath.Join(dir, file.Name()))
		}
	}
}
