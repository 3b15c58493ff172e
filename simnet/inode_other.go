//go:build !unix

package simnet

import "io/fs"

func inodeOf(fs.FileInfo) uint64 { return 0 }
