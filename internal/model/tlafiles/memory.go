package tlafiles

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"testing/fstest"
)

var fileName = regexp.MustCompile(`^[^/\\:\x00-\x1f]{1,200}$`)

// InMemory returns a directory with the given files. Their names may be untrusted.
func InMemory(files map[string]string) (fs.FS, error) {
	dir := fstest.MapFS{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !fileName.MatchString(name) || !fs.ValidPath(name) || name == "." {
			return nil, fmt.Errorf("invalid file name %.40q: expected a name without a directory", name)
		}
		dir[name] = &fstest.MapFile{Data: []byte(files[name])}
	}
	return dir, nil
}
