package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"

	"github.com/mcheck/mcheck/simnet/disk"
)

// A Bug is a sync that the store leaves out.
type Bug string

// The bugs that can be injected.
const (
	NoBug     Bug = ""
	NoSync    Bug = "no-sync"     // Put returns before its record is durable
	NoSyncDir Bug = "no-sync-dir" // the log is synced, but its name is not
)

// A Store is a map that is kept in a write-ahead log, with one checksummed record per line.
type Store struct {
	bug Bug

	mu     sync.Mutex
	log    disk.File
	values map[string]string
	failed error // after a failed write or sync, the state of the log is unknown
}

type record struct{ Key, Value []byte }

func checksummed(payload []byte) []byte {
	return fmt.Appendf(nil, "%08x %s\n", crc32.ChecksumIEEE(payload), payload)
}

// Open recovers the store from its log, or creates an empty one.
func Open(fsys disk.FS, bug Bug) (*Store, error) {
	log, err := fsys.OpenFile("wal", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	s := &Store{bug: bug, log: log, values: map[string]string{}}
	if err = s.replay(); err == nil && bug != NoSyncDir {
		err = fsys.SyncDir(".")
	}
	if err != nil {
		return nil, errors.Join(err, log.Close())
	}
	return s, nil
}

// replay applies the records up to the first one that a crash has torn, and removes the rest.
func (s *Store) replay() error {
	data, err := io.ReadAll(s.log)
	if err != nil {
		return err
	}
	valid := 0
	for line := range bytes.Lines(data) {
		_, payload, _ := bytes.Cut(bytes.TrimSuffix(line, []byte("\n")), []byte(" "))
		var r record
		if !bytes.Equal(line, checksummed(payload)) || json.Unmarshal(payload, &r) != nil {
			break
		}
		s.values[string(r.Key)] = string(r.Value)
		valid += len(line)
	}
	if err := s.log.Truncate(int64(valid)); err != nil {
		return err
	}
	return s.log.Sync()
}

// Put sets the value of a key. If it returns nil, the value survives a crash.
func (s *Store) Put(key, value string) error {
	payload, err := json.Marshal(record{[]byte(key), []byte(value)})
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed != nil {
		return s.failed
	}
	if _, s.failed = s.log.Write(checksummed(payload)); s.failed == nil && s.bug != NoSync {
		s.failed = s.log.Sync()
	}
	if s.failed == nil {
		s.values[key] = value
	}
	return s.failed
}

// Get returns the value of a key.
func (s *Store) Get(key string) (value string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	value, ok = s.values[key]
	return value, ok
}

// Close closes the log.
func (s *Store) Close() error { return s.log.Close() }
