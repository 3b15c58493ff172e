//go:build !unix

package simnet

import (
	"errors"
	"io/fs"
)

func inodeOf(fs.FileInfo) (inode uint64, linked bool) { return 0, false }

func ownerOf(fs.FileInfo) [2]int { return [2]int{} }

func hardLink(_, _ string) error { return errors.ErrUnsupported }
