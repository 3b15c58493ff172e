package shard

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

const (
	formatName    = "mcheck shard "
	formatVersion = 1
	maxFileSize   = 1 << 30

	resultExt = ".json"
	markerExt = ".started"
)

// A Job is what all shards of one array have in common.
type Job struct {
	Build     string   `json:"build"`               // hash of the executable
	Command   []string `json:"command"`             // with the flags that affect the result, in canonical form
	Arguments []string `json:"arguments,omitempty"` // the command's positional arguments
	Inputs    string   `json:"inputs,omitempty"`    // hash of the files that every shard reads
}

// A File is the result of one shard.
type File struct {
	Part
	Job
	Found bool            `json:"found"`           // the shard has found a violation or an error
	Error string          `json:"error,omitempty"` // why the shard has no Data
	Data  json.RawMessage `json:"data"`            // defined by the command
}

// envelope is a File as it is stored.
type envelope struct {
	Format  string          `json:"format"`
	SHA256  string          `json:"sha256"` // of the bytes of Content
	Content json.RawMessage `json:"content"`
}

func checksum(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// Name returns the name of the part's file.
func (p Part) Name() string { return p.name(resultExt) }

func (p Part) name(ext string) string {
	return fmt.Sprintf("shard-%0*d-of-%d%s", len(strconv.Itoa(p.Count)), p.Index, p.Count, ext)
}

// partNamed returns the part that a result or a marker belongs to.
func partNamed(name string) (Part, bool) {
	ext := filepath.Ext(name)
	index, count, _ := strings.Cut(strings.TrimSuffix(strings.TrimPrefix(name, "shard-"), ext), "-of-")
	p := Part{natural(index), natural(count)}
	return p, (ext == resultExt || ext == markerExt) && p.valid() && p.name(ext) == name
}

// Start creates dir and leaves a marker in it until the shard is written. If the shard never finishes, the marker
// keeps the result of an earlier job from being taken for that of this one.
func Start(dir string, p Part, job Job) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	return (&File{Part: p, Job: job}).store(filepath.Join(dir, p.name(markerExt)))
}

// Write stores f in dir and returns its path. A reader sees a whole file or none, even if the writer is killed or
// several processes write the same shard. An Error does not replace a result of the same job: then kept is true.
func (f *File) Write(dir string) (path string, kept bool, err error) {
	path = filepath.Join(dir, f.Name())
	if f.Error != "" {
		old, _ := read(path, f.Part)
		kept = old != nil && old.Error == "" && old.sameRun(f.Job) && (f.Inputs == "" || f.Inputs == old.Inputs)
	}
	if !kept {
		if err := f.store(path); err != nil {
			return "", false, err
		}
	}
	if err := os.Remove(filepath.Join(dir, f.name(markerExt))); err != nil && !errors.Is(err, os.ErrNotExist) {
		return "", false, err
	}
	return path, kept, nil
}

// store replaces the file at path atomically.
func (f *File) store(path string) error {
	content, err := json.Marshal(f)
	if err != nil {
		return err
	}
	data, err := json.Marshal(envelope{formatName + strconv.Itoa(formatVersion), checksum(content), content})
	if err != nil {
		return err
	}
	temporary, err := writeTemporary(filepath.Dir(path), append(data, '\n'))
	if err != nil {
		return err
	}
	if err := os.Rename(temporary, path); err != nil {
		return errors.Join(err, os.Remove(temporary))
	}
	return nil
}

// writeTemporary writes a file that Collect ignores. Unlike os.CreateTemp it leaves the permissions to the umask,
// since the merge may run as another user.
func writeTemporary(dir string, data []byte) (string, error) {
	name := filepath.Join(dir, ".tmp-"+rand.Text())
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return "", err
	}
	_, err = file.Write(data)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return "", errors.Join(err, os.Remove(name))
	}
	return name, nil
}

// read returns the file of a part, or why it cannot be used.
func read(path string, p Part) (*File, Cause) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxFileSize {
		return nil, Unreadable
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, Unreadable
	}
	var e envelope
	err = json.Unmarshal(data, &e)
	version, ours := strings.CutPrefix(e.Format, formatName)
	if ours && natural(version) > formatVersion {
		return nil, NewerFormat
	}
	f := new(File)
	if err != nil || !ours || natural(version) != formatVersion || e.SHA256 != checksum(e.Content) ||
		json.Unmarshal(e.Content, f) != nil || f.Part != p || len(f.Command) == 0 {
		return nil, Damaged
	}
	return f, ""
}
