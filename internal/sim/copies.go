package sim

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/simnet"
)

// copies keeps the versions of files that would be lost if a change were the user's and not the test's, or the reverse.
type copies struct {
	mu    sync.Mutex
	dir   string
	kept  map[string][][sha256.Size]byte // the versions of each path
	idle  sync.Map                       // has each opening after which a run has left the file as it was
	first sync.Map                       // has the SavedFile that was first undone for any other opening
}

// An opening is that of a file by a test. Without a test, it stands for any.
type opening struct{ test, path string }

// keep copies a regular file into a temporary directory, once for each of its first versions.
func (c *copies) keep(f simnet.SavedFile) (name string, err error) {
	const most = 100
	c.mu.Lock()
	defer c.mu.Unlock()
	id, versions := sha256.Sum256(f.Data), c.kept[f.Path]
	if f.Absent || !f.Mode.IsRegular() || slices.Contains(versions, id) || len(versions) >= most {
		return "", nil
	}
	if c.dir == "" {
		c.kept = map[string][][sha256.Size]byte{}
		if c.dir, err = os.MkdirTemp("", "mcheck-saved-"); err != nil {
			return "", err
		}
	}
	c.kept[f.Path] = append(versions, id)
	name = filepath.Join(c.dir, strconv.Itoa(len(versions)+1), strings.TrimPrefix(f.Path, filepath.VolumeName(f.Path)))
	return name, cmp.Or(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, f.Data, f.Mode))
}

// noteIdle follows a run, and notes the files that it has opened for writing without changing them.
func (c *copies) noteIdle(test string, s snapshot) (err error) {
	for _, saved := range s {
		info, gone := os.Lstat(saved.Path)
		if gone != nil || !info.Mode().IsRegular() || !info.ModTime().Equal(saved.Modified) || !unchanged(saved) {
			continue
		}
		c.idle.Store(opening{test, saved.Path}, true)
		c.idle.Store(opening{"", saved.Path}, true)
		if first, ok := c.first.LoadAndDelete(opening{test, saved.Path}); ok {
			_, failed := c.keep(first.(simnet.SavedFile))
			err = cmp.Or(err, failed)
		}
	}
	return err
}

// restore restores a snapshot. A change to a file that the test need not change may be the user's, so it is kept.
func (c *copies) restore(test string, s snapshot) (err error) {
	const small = 1 << 20
	for _, saved := range s {
		if saved.Absent || !saved.Mode.IsRegular() || unchanged(saved) {
			continue
		}
		now, _ := simnet.SaveFile(saved.Path)
		if _, idle := c.idle.Load(opening{test, saved.Path}); idle {
			_, failed := c.keep(now)
			err = cmp.Or(err, failed)
		} else if test != "" && len(now.Data) <= small {
			c.first.LoadOrStore(opening{test, saved.Path}, now)
		}
	}
	return cmp.Or(s.restore(), err)
}

// restoreOr is restore for a defer statement. It keeps an earlier error.
func (c *copies) restoreOr(s snapshot, err *error) { *err = cmp.Or(*err, c.restore("", s)) }

// CopiesNote says where versions of files have been kept, or returns "".
func (p *Program) CopiesNote() string {
	c := &p.files.copies
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.kept) == 0 {
		return ""
	}
	return fmt.Sprintf("changed in only some runs, perhaps not by a test: %s; the other versions are below %s",
		someFiles(slices.Sorted(maps.Keys(c.kept))), c.dir)
}
