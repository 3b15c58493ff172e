package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/show/display"
)

// errIncomplete ends a command whose INCOMPLETE result has already been written.
var errIncomplete = errors.New("incomplete")

// stopReport writes the result of a command that was stopped before it had one. It may run concurrently with the
// abandoned command.
type stopReport func(w io.Writer, reason string) error

// whenStopped replaces the generic INCOMPLETE line or JSON object with the command's own format.
func (a *app) whenStopped(report stopReport) { a.stopReport.Store(&report) }

// guardCommand makes cmd honour interrupts, and its flags --mem and --timeout, from its start. With perRun the flags
// limit parts of the command, which enforces them itself.
func (a *app) guardCommand(cmd *cobra.Command, perRun bool) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		// Once a command has begun to print its result, it is allowed to finish.
		g := &limit.Guard{Grace: limit.WhileSearching, MayAbandon: func(*limit.Error) bool { return a.out.closeIfUnused() }}
		if !perRun {
			f := cmd.Flags() // a model's constant with the name of such a flag has another type, and is ignored
			g.Time = max(flagValue[time.Duration](f, "timeout"), flagValue[time.Duration](f, "time"))
			g.Memory, g.Grace = flagValue[uint64](f, "mem"), limit.WhileWorking
		}
		flags := outputFlagsOf(cmd.Flags())
		a.output = flags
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
			clearAllProgress()
			err = a.rank.stopped(stop)
		}
		if stop, ok := errors.AsType[*limit.Error](err); ok {
			return a.reportStop(stop, flags)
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

// reportStop writes the INCOMPLETE result of a stopped command in each format that was requested.
func (a *app) reportStop(stop *limit.Error, flags outputFlags) error {
	out := &remembering{w: a.out.w} // a.out gets closed
	var errs []error
	for _, file := range flags.files {
		errs = append(errs, file.fail(fmt.Errorf("incomplete: %w", stop)))
	}
	switch report := a.stopReport.Load(); {
	case !a.out.closeIfUnused():
		_, _ = fmt.Fprintf(a.err, "INCOMPLETE: %s\n", stop.Reason) // standard output already holds a document
	case report != nil:
		errs = append(errs, (*report)(out, stop.Reason))
	case flags.json:
		errs = append(errs, writeJSON(out, struct {
			Verdict explorer.Verdict `json:"verdict"`
			Reason  string           `json:"reason"`
		}{explorer.Incomplete, stop.Reason}))
	default:
		errs = append(errs, writeStop(out, stop.Reason))
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return errIncomplete
}

func writeStop(w io.Writer, reason string) error {
	_, err := fmt.Fprintf(w, "%s\n", display.Verdict(w, "INCOMPLETE: "+reason))
	return err
}

// remembering is a writer that keeps its first error, so that a full disk behind standard output does not pass for
// success. It can be closed, so that abandoned work writes nothing. It is safe for concurrent use.
type remembering struct {
	w io.Writer

	mu           sync.Mutex
	err          error
	used, closed bool
}

func (r *remembering) Write(b []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return 0, io.ErrClosedPipe
	}
	r.used = r.used || len(b) > 0
	n, err := r.w.Write(b)
	if r.err == nil {
		r.err = err
	}
	return n, err
}

// Color implements display.ColorWriter: results are coloured on a terminal, unless NO_COLOR is set.
func (r *remembering) Color() bool {
	return os.Getenv("NO_COLOR") == "" && terminalOf(r.w) >= 0 && interpretsEscapes(r.w)
}

// failure returns the first error of the underlying writer.
func (r *remembering) failure() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// isUsed reports whether anything has been written.
func (r *remembering) isUsed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.used
}

// closeIfUnused closes r unless something has been written, and reports whether it is closed.
func (r *remembering) closeIfUnused() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = r.closed || !r.used
	return r.closed
}

func (r *remembering) close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = true
}

// detachable returns a writer to w, and a function after which it no longer writes. A file is returned as it is: it is
// safe for concurrent use, and may be a terminal.
func detachable(w io.Writer) (_ io.Writer, detach func()) {
	if _, ok := w.(*os.File); ok {
		return w, func() {}
	}
	r := &remembering{w: w}
	return r, r.close
}
