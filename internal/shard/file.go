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
	Found bool            `json:"found"` // the shard has found a violation or an error
	Data  json.RawMessage `json:"data"`  // defined by the command
}

// envelope is a File as it is stored.
type envelope struct {
	Format  string          `json:"format"`
	SHA256  string          `json:"sha256"` // of the bytes of Content
	Content json.RawMessage `json:"content"`
}

func checksum(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// Name returns the name of the part's file.
func (p Part) Name() string {
	return fmt.Sprintf("shard-%0*d-of-%d.json", len(strconv.Itoa(p.Count)), p.Index, p.Count)
}

// partNamed is the inverse of Name.
func partNamed(name string) (Part, bool) {
	index, count, _ := strings.Cut(strings.TrimSuffix(strings.TrimPrefix(name, "shard-"), ".json"), "-of-")
	p := Part{natural(index), natural(count)}
	return p, p.valid() && p.Name() == name
}

// Prepare creates dir and checks that it is writable, so that a shard fails before its work and not after it.
func Prepare(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	name, err := writeTemporary(dir, nil)
	if err != nil {
		return err
	}
	return os.Remove(name)
}

// Write stores f in dir and returns its path. A reader sees a whole file or none, even if the writer is killed or
// several processes write the same shard.
func (f *File) Write(dir string) (string, error) {
	content, err := json.Marshal(f)
	if err != nil {
		return "", err
	}
	data, err := json.Marshal(envelope{formatName + strconv.Itoa(formatVersion), checksum(content), content})
	if err != nil {
		return "", err
	}
	temporary, err := writeTemporary(dir, append(data, '\n'))
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, f.Name())
	if err := os.Rename(temporary, path); err != nil {
		return "", errors.Join(err, os.Remove(temporary))
	}
	return path, nil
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
func read(dir string, p Part) (*File, Cause) {
	path := filepath.Join(dir, p.Name())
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
