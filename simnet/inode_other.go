//go:build !unix

package simnet

import "io/fs"

func inodeOf(fs.FileInfo) (inode uint64, linked bool) { return 0, false }

func ownerOf(fs.FileInfo) [2]int { return [2]int{} }
