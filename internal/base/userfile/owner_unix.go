//go:build unix

package userfile

import (
	"io/fs"
	"os"
	"syscall"
)

// renameLoses reports whether a new file in place of this one would have another owner, or lack its hard links.
func renameLoses(info fs.FileInfo) bool {
	s, ok := info.Sys().(*syscall.Stat_t)
	return ok && (s.Nlink > 1 || int(s.Uid) != os.Geteuid())
}
