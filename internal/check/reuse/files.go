package reuse

// This file stores each result in a file of its own. Several processes may share the directory.

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"
)

const (
	maxBytes = 32 << 20
	suffix   = ".result"
)

func fileOf(dir, key string) string {
	return filepath.Join(dir, fmt.Sprintf("%x%s", sha256.Sum256([]byte(key)), suffix))
}

// checksum covers the key, so that a file under another's name is damaged too.
func checksum(key string, data []byte) []byte {
	sum := sha256.Sum256(append([]byte(key), data...))
	return sum[:]
}

// private reports whether only its owner can put results into a directory. Windows has no such modes.
func private(dir string) bool {
	info, err := os.Stat(dir)
	return err == nil && (runtime.GOOS == "windows" || info.Mode().Perm()&0o022 == 0)
}

func load(dir, key string) (data []byte, ok bool) {
	if !private(dir) {
		return nil, false
	}
	name := fileOf(dir, key)
	content, err := os.ReadFile(name)
	if err != nil || len(content) < sha256.Size {
		return nil, false
	}
	_ = os.Chtimes(name, time.Time{}, time.Now()) // for userfile.Trim
	data = content[sha256.Size:]
	return data, bytes.Equal(content[:sha256.Size], checksum(key, data))
}

func save(dir, key string, data []byte) {
	if os.MkdirAll(dir, 0o700) != nil || !private(dir) {
		return
	}
	file, err := os.CreateTemp(dir, "*"+suffix)
	if err != nil {
		return
	}
	_, err = file.Write(append(checksum(key, data), data...))
	if errors.Join(err, file.Close()) != nil || os.Rename(file.Name(), fileOf(dir, key)) != nil {
		_ = os.Remove(file.Name())
	}
}
