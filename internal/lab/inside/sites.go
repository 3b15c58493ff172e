package inside

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// locate returns the traceback of the lab's code that causes an event: the call site of a request, or the handler.
func locate(e simnet.Event) string {
	switch e.Kind {
	case simnet.Sent, simnet.ReplyDelivered, simnet.Stalled:
		return callers()
	case simnet.Delivered, simnet.ReplySent:
		return method(e.Node, e.Name[strings.LastIndex(e.Name, ".")+1:])
	case simnet.Effect:
		switch e.Value.(type) {
		case figure2.Persisted:
			return callers()
		case figure2.Proposed:
			return method(e.Node, "Start")
		case figure2.SnapshotTaken:
			return method(e.Node, "Snapshot")
		}
	}
	return ""
}

// method returns the declaration of a server's method in the form of a traceback, or "" if there is none.
func method(node int, name string) string {
	server, ok := servers.Load(node)
	if !ok {
		return ""
	}
	return declaration(reflect.TypeOf(server), name)
}

// declaration is method for a type.
func declaration(t reflect.Type, name string) string {
	m, ok := t.MethodByName(name)
	if !ok {
		return ""
	}
	f := runtime.FuncForPC(m.Func.Pointer())
	file, line := f.FileLine(f.Entry())
	return fmt.Sprintf("%s()\n\t%s:%d\n", f.Name(), file, line)
}

// callers returns the traceback of the running goroutine.
func callers() string {
	var stack [20]uintptr
	return traceback(stack[:runtime.Callers(2, stack[:])])
}

// traceback formats a call stack as the runtime does, without the frames of the runtime and of the harness.
func traceback(stack []uintptr) string {
	var b strings.Builder
	for frames, more := runtime.CallersFrames(stack), len(stack) > 0; more; {
		var f runtime.Frame
		if f, more = frames.Next(); !isHarness(f.Function) {
			fmt.Fprintf(&b, "%s()\n\t%s:%d\n", f.Function, f.File, f.Line)
		}
	}
	return b.String()
}

func isHarness(function string) bool {
	pkg, name, _ := strings.Cut(function[strings.LastIndex(function, "/")+1:], ".")
	switch pkg {
	case "runtime", "reflect", "testing", "inside", "simnet", "labrpc", "locks":
		return true
	}
	return strings.HasPrefix(name, "mcheck") || strings.HasPrefix(name, "(*Persister)")
}

// journal is task.Task.Journal, and journalFile is that file while it is open.
var (
	journal     string
	journalFile *os.File
)

// openJournal empties the journal, if there is one, and returns a function that appends events to it. Errors are
// ignored: without a journal, a panic is reported without a trace.
func openJournal() func([]simnet.Event) {
	if journal == "" {
		return func([]simnet.Event) {}
	}
	_ = journalFile.Close()
	f, _ := os.Create(journal)
	journalFile = f
	return func(events []simnet.Event) { _ = figure2.Write(f, events) }
}
