package checktest

// This file runs a search within the limits of a test, and logs what it says meanwhile.

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/spec"
)

const (
	// reserve is the part of a test's time that is left for its report.
	reserve = 2 * time.Second
	// progressInterval is the time between two lines of progress.
	progressInterval = 5 * time.Second
)

// attend checks the model as the command does. Reaching the test's deadline or the memory limit is INCOMPLETE.
func attend(t testing.TB, model spec.Checkable, opts explorer.CheckOptions) (*explorer.Result, error) {
	if inBubble(t) { // a guard polls the real process, and would outlive the bubble
		return explorer.Check(t.Context(), model, opts)
	}
	if left := timeLeft(t); left > 0 && (opts.Timeout == 0 || left < opts.Timeout) {
		opts.Timeout = left
	}
	log := &liveLog{t: t}
	defer log.close()
	began := time.Now()
	var r *explorer.Result
	guard := search.Guard(opts.Timeout, opts.Memory)
	guard.Default = defaultMemory
	err := guard.Run(t.Context(), func(ctx context.Context) (err error) {
		search.Attend(ctx, &opts.Options, log.audience())
		r, err = explorer.Check(ctx, model, opts)
		return err
	})
	if stop, ok := errors.AsType[*limit.Error](err); ok {
		return search.Abandoned(model.Untyped().Name, stop.Reason, began), nil
	}
	if err != nil {
		return nil, err
	}
	for k := range r.Ledger.Reductions {
		basis := &r.Ledger.Reductions[k].Basis
		*basis = flagsAsOptions.Replace(*basis)
	}
	return r, nil
}

// flagsAsOptions rewrites the explorer's advice for a test, which has options in place of flags.
var flagsAsOptions = strings.NewReplacer("--certify", "the option Certify", "--no-reduction", "the option NoReduction")

// defaultMemory is measured once. It limits the whole process, and a test that starts while another holds much memory
// would otherwise get less than is already in use.
var defaultMemory = sync.OnceValues(limit.Default)

type deadliner interface{ Deadline() (time.Time, bool) }

// timeLeft returns the time that a test may still take, or 0 if it is not limited.
func timeLeft(t testing.TB) time.Duration {
	if d, ok := t.(deadliner); ok && !inBubble(t) {
		if deadline, limited := d.Deadline(); limited {
			return max(time.Until(deadline)-reserve, time.Millisecond)
		}
	}
	return 0
}

// inBubble reports whether the test runs in a synctest bubble, whose clock is simulated. Deadline panics there.
func inBubble(t testing.TB) (in bool) {
	defer func() { in = recover() != nil }()
	if d, ok := t.(deadliner); ok {
		d.Deadline()
	}
	return false
}

// liveLog writes to the log of a test until it is closed. An abandoned search may outlive its test, in which logging
// then panics.
type liveLog struct {
	mu sync.Mutex
	t  testing.TB // nil once closed
}

func (l *liveLog) audience() search.Audience {
	to := search.Audience{Warn: func(line string) { l.print("warning: " + safe.Line(line)) }}
	if verbose() { // otherwise the log is shown only after a failure, when progress is of no use
		to.Progress, to.Interval = l.progress, progressInterval
	}
	return to
}

// verbose reports whether go test has -v. testing.Verbose panics in another program, which may have its own TB.
func verbose() bool {
	defer func() { _ = recover() }()
	return testing.Verbose()
}

func (l *liveLog) progress(now explorer.Progress) {
	l.print(fmt.Sprintf("level %d, %s distinct, %s queued, %s, %v", now.Depth, humanize.Comma(int64(now.Distinct)),
		humanize.Comma(int64(now.Queue)), humanize.IBytes(now.Memory), now.Elapsed.Round(time.Second)))
}

func (l *liveLog) print(line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.t != nil {
		l.t.Logf("%s", line)
	}
}

func (l *liveLog) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.t = nil
}
