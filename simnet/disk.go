package simnet

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"
)

// A Disk is the simulated disk of a node. It implements [github.com/mcheck/mcheck/simnet/disk.FS]. Its contents
// outlive the node; the Disk and its open files do not, and a goroutine that uses them after the crash blocks forever.
//
// A crash is a power failure. What was synced survives it, and the seed decides about the rest:
//
//   - Writes since the last Sync of a file survive, are lost or are torn. Appended data may end at any byte. Sectors
//     of 512 bytes are written atomically, but in any order, so that a file may have holes that read as zeros.
//   - Creations, renames and removals since the last SyncDir of their directory survive or are lost, each as a whole.
//     Those that involve the same name keep their order. Syncing a file does not make its name durable.
//
// Each loss is recorded as a [DiskLost] event. Permissions are not enforced, and there are no links.
type Disk struct {
	node *Node
	*volume
}

// A volume is the state of a disk, shared by all lives of a node.
type volume struct {
	mu      mutex
	root    *inode
	changes []*dirChange // not synced yet, oldest first
	clock   int          // numbers the writes and directory changes
}

// An inode is a file or a directory, as programs see it and as it is on the medium.
type inode struct {
	mode     fs.FileMode
	modified time.Time

	data, durableData []byte
	writes            []fileWrite // not synced yet, oldest first

	entries, durableEntries map[string]*inode
}

func newInode(mode fs.FileMode) *inode {
	n := &inode{mode: mode, modified: time.Now()}
	if mode.IsDir() {
		n.entries, n.durableEntries = map[string]*inode{}, map[string]*inode{}
	}
	return n
}

// A dirSlot is a name in a directory.
type dirSlot struct {
	dir  *inode
	name string
}

func (s dirSlot) inode() *inode { return s.dir.entries[s.name] }

// Disk returns the disk of the node. It is empty in the node's first life.
func (p *Node) Disk() *Disk {
	n := p.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.volumes[p.id] == nil {
		n.volumes[p.id] = &volume{root: newInode(fs.ModeDir | 0o755)}
	}
	return &Disk{p, n.volumes[p.id]}
}

// lock locks the volume, or blocks forever if the node has crashed.
func (d *Disk) lock() {
	diskPoint()
	d.strike()
	d.mu.Lock()
	if !d.node.Up() {
		d.mu.Unlock()
		d.node.stop()
	}
}

// cleanPath returns a name relative to the root, or "." for the root.
func cleanPath(name string) string { return path.Clean("./" + path.Clean("/"+name)) }

// slot finds the directory of a name, which need not exist itself. The root has a slot that belongs to no directory.
func (v *volume) slot(name string) (dirSlot, error) {
	s := dirSlot{&inode{entries: map[string]*inode{".": v.root}}, "."}
	if name = cleanPath(name); name == "." {
		return s, nil
	}
	for part := range strings.SplitSeq(name, "/") {
		switch dir := s.inode(); {
		case dir == nil:
			return s, syscall.ENOENT
		case !dir.mode.IsDir():
			return s, syscall.ENOTDIR
		default:
			s = dirSlot{dir, part}
		}
	}
	return s, nil
}

// existing is like slot for a name that must exist.
func (v *volume) existing(name string) (dirSlot, error) {
	s, err := v.slot(name)
	if err == nil && s.inode() == nil {
		err = syscall.ENOENT
	}
	return s, err
}

func (v *volume) directory(name string) (*inode, error) {
	s, err := v.existing(name)
	if err != nil {
		return nil, err
	}
	if !s.inode().mode.IsDir() {
		return nil, syscall.ENOTDIR
	}
	return s.inode(), nil
}

func pathError(op, name string, err error) error {
	if err == nil {
		return nil
	}
	return &fs.PathError{Op: op, Path: name, Err: err}
}

func (v *volume) create(s dirSlot, name string, mode fs.FileMode) {
	v.change(&dirChange{text: "the creation of " + cleanPath(name), to: s, inode: newInode(mode)})
}

// OpenFile is like [os.OpenFile]. With [os.O_SYNC], each write is followed by a Sync.
func (d *Disk) OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	d.lock()
	defer d.mu.Unlock()
	s, err := d.slot(name)
	if err != nil {
		return nil, pathError("open", name, err)
	}
	f := &diskFile{disk: d, name: name, flag: flag}
	switch n := s.inode(); {
	case n == nil && flag&os.O_CREATE == 0:
		return nil, pathError("open", name, syscall.ENOENT)
	case n == nil:
		d.create(s, name, perm.Perm())
	case flag&os.O_CREATE != 0 && flag&os.O_EXCL != 0:
		return nil, pathError("open", name, syscall.EEXIST)
	case n.mode.IsDir() && (f.writable() || flag&(os.O_CREATE|os.O_TRUNC) != 0):
		return nil, pathError("open", name, syscall.EISDIR)
	case flag&os.O_TRUNC != 0:
		d.truncate(n, 0)
	}
	if f.inode = s.inode(); f.writable() && f.inode.mode&0o200 == 0 {
		reportLack("the permissions of a file")
	}
	return f, nil
}

// Stat is like [os.Stat].
func (d *Disk) Stat(name string) (fs.FileInfo, error) {
	d.lock()
	defer d.mu.Unlock()
	s, err := d.existing(name)
	if err != nil {
		return nil, pathError("stat", name, err)
	}
	return s.inode().info(s.name), nil
}

// ReadDir is like [os.ReadDir].
func (d *Disk) ReadDir(name string) ([]fs.DirEntry, error) {
	d.lock()
	defer d.mu.Unlock()
	dir, err := d.directory(name)
	if err != nil {
		return nil, pathError("open", name, err)
	}
	var entries []fs.DirEntry
	for _, name := range slices.Sorted(maps.Keys(dir.entries)) {
		entries = append(entries, fs.FileInfoToDirEntry(dir.entries[name].info(name)))
	}
	return entries, nil
}

// MkdirAll is like [os.MkdirAll].
func (d *Disk) MkdirAll(name string, perm fs.FileMode) error {
	d.lock()
	defer d.mu.Unlock()
	if cleanPath(name) == "." {
		return nil
	}
	dir, prefix := d.root, ""
	for part := range strings.SplitSeq(cleanPath(name), "/") {
		s := dirSlot{dir, part}
		if prefix = path.Join(prefix, part); s.inode() == nil {
			d.create(s, prefix, fs.ModeDir|perm.Perm())
		}
		if dir = s.inode(); !dir.mode.IsDir() {
			return pathError("mkdir", prefix, syscall.ENOTDIR)
		}
	}
	return nil
}

// Rename is like [os.Rename].
func (d *Disk) Rename(oldName, newName string) error {
	d.lock()
	defer d.mu.Unlock()
	if err := d.rename(cleanPath(oldName), cleanPath(newName)); err != nil {
		return &os.LinkError{Op: "rename", Old: oldName, New: newName, Err: err}
	}
	return nil
}

func (v *volume) rename(oldName, newName string) error {
	from, err := v.existing(oldName)
	if err != nil {
		return err
	}
	to, err := v.slot(newName)
	switch {
	case err != nil:
		return err
	case to.inode() != nil && to.inode().mode.IsDir():
		return syscall.EEXIST
	case from == to:
		return nil
	case oldName == "." || strings.HasPrefix(newName, oldName+"/"):
		return syscall.EINVAL
	case to.inode() != nil && from.inode().mode.IsDir():
		return syscall.ENOTDIR
	}
	v.change(&dirChange{
		text: "the rename of " + oldName + " to " + newName,
		from: from, to: to, inode: from.inode(), barrier: from.dir != to.dir,
	})
	return nil
}

// Remove is like [os.Remove].
func (d *Disk) Remove(name string) error {
	d.lock()
	defer d.mu.Unlock()
	s, err := d.existing(name)
	switch {
	case err != nil:
	case len(s.inode().entries) > 0:
		err = syscall.ENOTEMPTY
	case s.inode() == d.root:
		err = syscall.EBUSY
	default:
		d.change(&dirChange{text: "the removal of " + cleanPath(name), from: s, barrier: s.inode().mode.IsDir()})
	}
	return pathError("remove", name, err)
}

// SyncDir makes the creations, renames and removals in a directory durable.
func (d *Disk) SyncDir(name string) error {
	d.lock()
	s, err := d.existing(name)
	if err != nil {
		d.mu.Unlock()
		return pathError("open", name, err)
	}
	n := s.inode()
	d.mu.Unlock()
	d.sync(n)
	return nil
}

func (n *inode) info(name string) fs.FileInfo {
	return fileInfo{name, int64(len(n.data)), n.mode, n.modified, n}
}

type fileInfo struct {
	name     string
	size     int64
	mode     fs.FileMode
	modified time.Time
	inode    *inode
}

// SimnetSameFile is os.SameFile under mcheck sim.
func (i fileInfo) SimnetSameFile(other fs.FileInfo) bool {
	o, ok := other.(fileInfo)
	return ok && o.inode == i.inode
}

func (i fileInfo) Name() string       { return i.name }
func (i fileInfo) Size() int64        { return i.size }
func (i fileInfo) Mode() fs.FileMode  { return i.mode }
func (i fileInfo) ModTime() time.Time { return i.modified }
func (i fileInfo) IsDir() bool        { return i.mode.IsDir() }
func (i fileInfo) Sys() any           { return nil }
