//go:build unix

package simnet

import (
	"io/fs"
	"syscall"
)

func inodeOf(info fs.FileInfo) (inode uint64, links int) {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return stat.Ino + uint64(stat.Dev)*0x9e3779b97f4a7c15, int(stat.Nlink) //nolint:unconvert // Dev varies by system
	}
	return 0, 0
}

func ownerOf(info fs.FileInfo) [2]int {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return [2]int{int(stat.Uid), int(stat.Gid)}
	}
	return [2]int{}
}
