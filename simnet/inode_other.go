//go:build !unix

package simnet

import "io/fs"

func inodeOf(fs.FileInfo) (inode uint64, links int) { return 0, 0 }

func ownerOf(fs.FileInfo) [2]int { return [2]int{} }
