package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/show/display"
)

// exitError ends a command whose result has already been written, with the status of its class.
type exitError outcome.Class

func (e exitError) Error() string { return outcome.Class(e).String() }

var errIncomplete error = exitError(outcome.Incomplete)

// stopReport writes the result of a command that was stopped before it had one.
type stopReport func(w io.Writer, reason string) error

// keep sets the result to deliver if the command is stopped from now on. The function may run concurrently with the
// abandoned command.
func (a *app) keep(result func(reason string) outcome.Result) { a.kept.Store(&result) }

// whenStopped replaces the generic INCOMPLETE line or JSON object with the command's own format.
func (a *app) whenStopped(report stopReport) {
	a.keep(func(reason string) outcome.Result { return stoppedResult(reason, report, report) })
}

func stoppedResult(reason string, text, json stopReport) outcome.Result {
	return assembled{
		outcome: outcome.Outcome{Class: outcome.Incomplete, Reason: "incomplete: " + reason},
		text:    func(w io.Writer) error { return text(w, reason) },
		json:    func(w io.Writer) error { return json(w, reason) },
	}
}

// timedPerArgument marks a command that applies --timeout to each of several arguments by itself.
const timedPerArgument = "timed per argument"

// guardCommand makes cmd honour interrupts, and its flags --mem and --timeout, from its start. With perRun the flags
// limit parts of the command, which enforces them itself.
func (a *app) guardCommand(cmd *cobra.Command, perRun bool) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		f := cmd.Flags() // a model's constant with the name of such a flag has another type, and is ignored
		if err := a.protectInputs(f, args); err != nil {
			return err
		}
		g := &limit.Guard{Grace: limit.WhileSearching, MayAbandon: a.out.abandon, Memory: flagValue[uint64](f, "mem")}
		if !perRun {
			g.Time = max(flagValue[time.Duration](f, "timeout"), flagValue[time.Duration](f, "time"))
			g.Grace = limit.WhileWorking
			if cmd.Annotations[timedPerArgument] != "" && len(args) > 1 {
				g.Time = 0
			}
		} else if usual, _ := limit.Default(); g.Memory <= usual || usual == 0 {
			g.Memory = 0
		}
		output := outputFlagsOf(f)
		a.output = output
		ctx, cancel := context.WithCancel(cmd.Context())
		defer cancel()
		a.cancel = cancel
		err := g.Run(ctx, func(ctx context.Context) error {
			cmd.SetContext(ctx)
			err := run(cmd, args)
			if ctx.Err() != nil && (errors.Is(err, ctx.Err()) || errors.Is(err, context.Cause(ctx))) {
				return limit.Cause(ctx)
			}
			return err
		})
		if stop, ok := errors.AsType[*limit.Error](err); ok {
			_, unwatch := limit.Start(context.Background(), 0, g.Memory) // abandoned work is still running
			defer unwatch()
			clearAllProgress()
			err = a.rank.stopped(stop)
		}
		if stop, ok := errors.AsType[*limit.Error](err); ok {
			err = a.reportStop(stop, output)
			if errors.Is(stop, limit.ErrMemory) && flagValue[uint64](f, "mem") == 0 {
				_, _ = fmt.Fprintln(a.err, "make the input smaller, bound what grows in the model, or provide more memory")
			}
		}
		return err
	}
}

// flagValue returns the value of the named flag, or zero if there is no such flag of type T.
func flagValue[T any](flags *pflag.FlagSet, name string) (value T) {
	if f := flags.Lookup(name); f != nil {
		if o, ok := f.Value.(*option[T]); ok {
			return o.value
		}
	}
	return value
}

// outputFlags are the flags that specify where and how a command writes its result.
type outputFlags struct {
	json  bool
	files []resultFile
}

func outputFlagsOf(flags *pflag.FlagSet) outputFlags {
	o := outputFlags{json: flagValue[bool](flags, "json")}
	flags.VisitAll(func(f *pflag.Flag) {
		if file, ok := f.Value.(resultFile); ok {
			o.files = append(o.files, file)
		}
	})
	return o
}

// reportStop writes the result of a stopped command in each format that was requested. That is INCOMPLETE, unless the
// command has kept or delivered another.
func (a *app) reportStop(stop *limit.Error, output outputFlags) error {
	a.out.close()
	result := stoppedResult(stop.Reason, writeStop, writeStopJSON)
	if kept := a.kept.Load(); kept != nil {
		result = (*kept)(stop.Reason)
	}
	if long, ok := result.(withTraces); ok {
		result = long.brief()
	}
	var errs []error
	class, out := result.Outcome().Class, &remembering{w: a.out.w}
	if class == outcome.Incomplete {
		for _, file := range output.files {
			errs = append(errs, file.fail(fmt.Errorf("incomplete: %w", stop)))
		}
	}
	if class == outcome.Incomplete && a.out.isUsed() {
		_, _ = fmt.Fprintf(a.err, "INCOMPLETE: %s\n", stop.Reason)
	} else if class != outcome.Incomplete {
		_, _ = fmt.Fprintf(a.err, "%s after the verdict; the rest of the output is missing\n", stop.Reason)
	}
	if a.out.isUsed() { // it already holds a document
		result = silenced(result)
	}
	stopped, cancel := context.WithCancel(context.Background())
	cancel()
	_, err := limit.Await(stopped, limit.WhileWorking, func() (any, error) { return nil, output.write(out, result) })
	out.close()
	if !errors.Is(err, limit.ErrAbandoned) {
		errs = append(errs, err)
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	if class == outcome.Success { // the command has not done all that it was asked to
		return errIncomplete
	}
	return exitError(class)
}

// withTraces is a result whose traces may be what the command was stopped for.
type withTraces interface{ brief() outcome.Result }

// silenced returns a result that has the same outcome and prints nothing.
func silenced(r outcome.Result) outcome.Result {
	nothing := func(io.Writer) error { return nil }
	return assembled{r.Outcome(), nothing, nothing}
}

func writeStop(w io.Writer, reason string) error {
	_, err := fmt.Fprintf(w, "%s\n", display.Verdict(w, "INCOMPLETE: "+reason))
	return err
}

func writeStopJSON(w io.Writer, reason string) error {
	return writeJSON(w, struct {
		Verdict explorer.Verdict `json:"verdict"`
		Reason  string           `json:"reason"`
	}{explorer.Incomplete, reason})
}

// remembering is a writer that keeps its first error, so that a full disk behind standard output does not pass for
// success. It can be closed, so that abandoned work writes nothing. It is safe for concurrent use.
type remembering struct {
	w io.Writer

	mu  sync.Mutex // held during a write, which may block
	err error

	hasFiles atomic.Bool // see outlivesReader

	state atomic.Int32 // isUsed and isClosed
	wrote atomic.Int64 // when the last write ended, in Unix nanoseconds; math.MaxInt64 during one
}

// The bits of remembering.state.
const (
	isUsed = 1 << iota
	isClosed
)

func (r *remembering) Write(b []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(b) > 0 {
		r.state.CompareAndSwap(0, isUsed)
	}
	if r.state.Load()&isClosed != 0 {
		return 0, io.ErrClosedPipe
	}
	r.wrote.Store(math.MaxInt64)
	n, err := r.w.Write(b)
	r.wrote.Store(time.Now().UnixNano())
	if r.hasFiles.Load() && errors.Is(err, syscall.EPIPE) {
		return len(b), nil
	}
	if r.err == nil {
		r.err = err
	}
	return n, err
}

// outlivesReader lets the command go on to write its files if the program that reads its output ends, as head does.
// Without files to write, a command is rather ended by the signal, like any other program.
func (r *remembering) outlivesReader() {
	if r.hasFiles.Store(true); r.w == io.Writer(os.Stdout) {
		catchBrokenPipe()
	}
}

// Color implements display.ColorWriter: results are coloured on a terminal, unless NO_COLOR is set.
func (r *remembering) Color() bool {
	return os.Getenv("NO_COLOR") == "" && terminalOf(r.w) >= 0 && interpretsEscapes(r.w)
}

// Columns implements text.NarrowWriter.
func (r *remembering) Columns() int {
	columns, _, err := term.GetSize(terminalOf(r.w))
	if err != nil {
		return 0
	}
	return columns
}

// failure returns the first error of the underlying writer.
func (r *remembering) failure() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// isUsed reports whether anything has been written.
func (r *remembering) isUsed() bool { return r.state.Load()&isUsed != 0 }

// abandon closes r and returns true, unless a time limit would cut off a result that is being written, as to a pager.
func (r *remembering) abandon(why *limit.Error) bool {
	if errors.Is(why, context.DeadlineExceeded) && r.wrote.Load() > time.Now().Add(-time.Second).UnixNano() {
		return false
	}
	r.close()
	return true
}

// close makes later writes fail. It does not wait for one that has begun.
func (r *remembering) close() { r.state.Or(isClosed) }

// detachable returns a writer to w, and a function after which it no longer writes. A file is returned as it is: it is
// safe for concurrent use, and may be a terminal.
func detachable(w io.Writer) (_ io.Writer, detach func()) {
	if _, ok := w.(*os.File); ok {
		return w, func() {}
	}
	r := &remembering{w: w}
	return r, func() {
		r.mu.Lock() // waits for a write
		defer r.mu.Unlock()
		r.close()
	}
}
