package inside

import (
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// present is the network of the present run.
var present atomic.Pointer[simnet.Network]

// Output takes what the lab's code prints, and makes events of it.
var Output io.Writer = output{}

type output struct{}

func (output) Write(b []byte) (int, error) {
	n := present.Load()
	if n == nil {
		return len(b), nil
	}
	record, e := n.Record, simnet.Event{Kind: simnet.Logged, Node: simnet.NoNode}
	if node := n.Running(); node != nil {
		record = node.Record
	}
	for line := range strings.Lines(string(b)) {
		if e.Text = strings.TrimSpace(line); e.Text != "" {
			record(e)
		}
	}
	return len(b), nil
}

// logged is the output of package log, whose Fatal ends the process right after it has
// written.
type logged struct{ output }

// fatal is called when the process is about to end during a run.
var fatal = func(text string) {}

func (l logged) Write(b []byte) (int, error) {
	n, err := l.output.Write(b)
	callers := make([]uintptr, 8)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	for f, more := frames.Next(); more; f, more = frames.Next() {
		if strings.HasPrefix(f.Function, "log.Fatal") || strings.HasPrefix(f.Function, "log.(*Logger).Fatal") {
			text := strings.TrimSpace(string(b))
			if catching.Load() {
				haltLogger(task.ExitMark + fatalText(text))
			}
			fatalMessage.Store(&text)
			fatal(text)
		}
	}
	return n, err
}

// capture lets everything that the lab's code writes go to Output, and returns the
// standard output that the process has had.
func capture() (*os.File, error) {
	out := os.Stdout
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}
	os.Stdout = null // for code that uses it without package fmt
	log.SetFlags(0)
	log.SetOutput(logged{})
	return out, nil
}

// tellProgress writes an empty line every few seconds as long as simulated time goes on, so that mcheck can tell a
// slow machine from a loop that never ends.
func tellProgress(out io.Writer) {
	var last time.Duration
	var sent int64
	for range time.Tick(5 * time.Second) {
		if b := spending.Load(); b != nil && b.storms && b.requests.Load() != sent { // the budget will end it
			sent = b.requests.Load()
			_, _ = fmt.Fprintln(out)
		}
		if n := present.Load(); n != nil {
			if run := n.Events(); len(run) > 0 && run[len(run)-1].At != last {
				last = run[len(run)-1].At
				_, _ = fmt.Fprintln(out)
			}
		}
	}
}
