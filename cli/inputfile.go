package cli

import (
	"io"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/safe"
)

// inputFile is a history or a log that is read from a file or from standard input.
type inputFile struct {
	source io.Reader
	close  func()
	size   uint64 // 0 if unknown
	read   atomic.Uint64
	atEnd  atomic.Bool
}

// openInput opens the named file, or standard input if name is "-". It rejects a file of more than maxSize bytes.
func (a *app) openInput(name string, maxSize int) (*inputFile, error) {
	if name == "-" {
		return &inputFile{source: a.in, close: func() {}}, nil
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	in := &inputFile{source: f, close: func() { _ = f.Close() }}
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		in.size = uint64(info.Size())
	}
	if in.size > uint64(maxSize) {
		in.close()
		return nil, usagef("%s: %w", name, input.TooLarge("file", maxSize))
	}
	return in, nil
}

// Read implements io.Reader.
func (in *inputFile) Read(b []byte) (int, error) {
	n, err := in.source.Read(b)
	in.read.Add(uint64(n))
	in.atEnd.Store(err != nil)
	return n, err
}

// progress describes the reading of the file until its end, and then the phase that follows.
func (in *inputFile) progress(reading, next string) work {
	switch {
	case in.atEnd.Load():
		return work{label: next}
	case in.size == 0:
		return work{label: reading, done: in.read.Load(), unit: "bytes"}
	}
	return work{label: reading, done: in.read.Load(), total: in.size, steady: true}
}

// pollProgress shows the snapshots of a running task. The function that it returns stops and erases the display.
func (a *app) pollProgress(quiet bool, snapshot func() work) (stop func()) {
	p, done := newProgress(a.err, quiet), make(chan struct{})
	var polling sync.WaitGroup
	polling.Go(func() {
		ticker := time.NewTicker(terminalInterval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				p.update(snapshot())
			}
		}
	})
	return func() {
		close(done)
		polling.Wait()
		p.clear()
	}
}

// fileArgument returns a file name as a shell word that cannot be mistaken for a flag.
func fileArgument(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return safe.ShellWord(name)
}
