// Package trace logs the events of a running system for trace validation with mcheck follow:
//
//	trace.Event("HandleRequestVoteRequest", "node", rf.me, "from", args.CandidateId, "term", args.Term)
//
// Nothing is written unless the environment variable MCHECK_TRACE names a file, or To was called. The package
// depends on the standard library only.
package trace

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
)

// Variable is the environment variable that names the file to write to.
const Variable = "MCHECK_TRACE"

// formatVersion is the version of the log format. Package follow rejects versions that it does not know.
const formatVersion = 1

var (
	on   atomic.Bool
	lock sync.Mutex // of out
	out  io.Writer
)

func init() {
	if name := os.Getenv(Variable); name != "" {
		f, err := os.Create(name)
		if err != nil {
			panic(fmt.Sprintf("trace: %s = %s: %v", Variable, name, err))
		}
		To(f)
	}
}

// To writes all further events to w, one at a time, or discards them if w is nil. The first line holds the format
// version and marks the log as written by one program, so mcheck assumes that all nodes log the same kinds of event.
// To panics if writing to w fails.
func To(w io.Writer) {
	lock.Lock()
	defer lock.Unlock()
	out = w
	on.Store(w != nil)
	header := encode(nil, "program", filepath.Base(os.Args[0]))
	write(append(encode(header, "mcheck_format", formatVersion), "}\n"...))
}

// write writes a line. The caller has locked out.
func write(line []byte) {
	if out == nil {
		return
	}
	if _, err := out.Write(line); err != nil {
		panic(fmt.Sprintf("trace: %v", err))
	}
}

// Event logs an action of the model, with values given as alternating names and values. Call it while the node's
// state is locked, so that the node's lines are in order. It panics if a name is not a string or has no value, or
// if writing fails.
func Event(action string, values ...any) {
	if !on.Load() {
		return
	}
	line := encode(nil, "event", action)
	for k := 0; k < len(values); k += 2 {
		name, ok := values[k].(string)
		if !ok || k+1 == len(values) {
			panic(fmt.Sprintf("trace: %s: invalid argument %v; expected pairs of a name and a value", action, values[k]))
		}
		line = encode(line, name, values[k+1])
	}
	line = append(line, "}\n"...)
	lock.Lock()
	defer lock.Unlock()
	write(line)
}

// encode appends a field to the object that begins in line. A value that is no JSON is written as text.
func encode(line []byte, name string, value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		text, _ = json.Marshal(fmt.Sprint(value))
	}
	begin := byte(',')
	if line == nil {
		begin = '{'
	}
	key, _ := json.Marshal(name)
	return append(append(append(append(line, begin), key...), ':'), text...)
}
