package userfile

import (
	"os"
	"path/filepath"
)

// Within reports whether a path is a directory or lies below it. It does not resolve links.
func Within(dir, path string) bool {
	rel, err := filepath.Rel(dir, path)
	return dir != "" && err == nil && filepath.IsLocal(rel)
}

// ModuleDir returns the directory of the go.mod that governs dir, or "".
func ModuleDir(dir string) string {
	for {
		if info, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil && !info.IsDir() {
			return dir
		}
		if filepath.Dir(dir) == dir {
			return ""
		}
		dir = filepath.Dir(dir)
	}
}
