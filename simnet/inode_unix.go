//go:build unix

package simnet

import (
	"io/fs"
	"syscall"
)

func inodeOf(info fs.FileInfo) (inode uint64, linked bool) {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return stat.Ino + uint64(stat.Dev)*0x9e3779b97f4a7c15, stat.Nlink > 1 //nolint:unconvert // Dev varies by system
	}
	return 0, false
}

func ownerOf(info fs.FileInfo) [2]int {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return [2]int{int(stat.Uid), int(stat.Gid)}
	}
	return [2]int{}
}

// hardLink is os.Link, without its entry in the journal.
func hardLink(file, name string) error { return syscall.Link(file, name) }
