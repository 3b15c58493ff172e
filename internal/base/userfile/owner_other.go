//go:build !unix

package userfile

import "io/fs"

// renameLoses is false, since the description of a file has neither its owner nor its hard links here.
func renameLoses(fs.FileInfo) bool { return false }
