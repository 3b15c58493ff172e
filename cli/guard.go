package cli

import (
	"context"
	"errors"
	"fmt"
	"math"
	"runtime/debug"
	"sync"
	"time"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// limits are the values of --timeout and --mem. Zero means no limit.
type limits struct {
	timeout time.Duration
	memory  uint64
}

// tolerance is how far work may overrun a limit or an interrupt before it is abandoned. Work that stops by itself
// reports more than the guard can, so it gets the chance to.
type tolerance struct {
	grace    time.Duration
	headroom float64 // multiple of the memory limit at which the grace period ends early
}

var (
	// whileBuilding applies to a model's constructor, which has no context to look at.
	whileBuilding = tolerance{grace: time.Second / 2, headroom: 1}
	// whileWorking is the default.
	whileWorking = tolerance{grace: 2 * time.Second, headroom: 1.5}
	// whileSearching exceeds the time that the explorer itself waits for a blocked action.
	whileSearching = tolerance{grace: 10 * time.Second, headroom: 2}
	// whileSaving applies to a search with --checkpoint or --dir, whose files may take any time to write.
	whileSaving = tolerance{grace: math.MaxInt64, headroom: 3}
)

const (
	guardInterval = 20 * time.Millisecond
	// guardSlack is added to the headroom: the executable's own pages count as resident memory.
	guardSlack = minMemory / 2
)

// stopError reports that work was ended by a limit or an interrupt before it had a result.
type stopError struct{ reason string }

func (e *stopError) Error() string { return e.reason }

// guard enforces limits on work that may never look at its context.
type guard struct {
	limits
	// mayAbandon, if set, can veto abandoning the work. Once it has returned true, the work is abandoned.
	mayAbandon func() bool

	mu        sync.Mutex
	tolerance tolerance
	nested    int       // guards within the work that are active; they take precedence
	overrun   time.Time // since when the work should have stopped; zero if it need not
}

type guardKey struct{}

// guardOf returns the innermost guard of ctx. Outside of guarded work it returns one that has no effect.
func guardOf(ctx context.Context) *guard {
	if g, ok := ctx.Value(guardKey{}).(*guard); ok {
		return g
	}
	return &guard{}
}

// allow sets the tolerance for the next phase of the work.
func (g *guard) allow(p tolerance) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.tolerance, g.overrun = p, time.Time{}
}

func (g *guard) nest(delta int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.nested += delta
	g.overrun = time.Time{}
}

// run calls work with a context that ends at the time limit, and returns its error. If work overruns a limit or the
// end of ctx, run cancels its context and returns a *stopError without waiting for it. A goroutine cannot be killed,
// so abandoned work may still be running, and the caller must not use anything that it writes to.
func (g *guard) run(ctx context.Context, work func(context.Context) error) error {
	outer := guardOf(ctx)
	outer.nest(1)
	defer outer.nest(-1)

	ctx, cancel := context.WithCancel(context.WithValue(ctx, guardKey{}, g))
	defer cancel()
	if g.timeout > 0 {
		var release context.CancelFunc
		ctx, release = context.WithTimeoutCause(ctx, g.timeout, g.timedOut())
		defer release()
	}
	var threshold uint64
	if g.memory > 0 {
		// A host of Run, such as the MCP server, may hold much memory before the work starts.
		threshold = max(g.memory, memory.Resident()+g.memory/2)
		defer debug.SetMemoryLimit(debug.SetMemoryLimit(min(int64(g.memory), debug.SetMemoryLimit(-1))))
	}

	done := start(ctx, work)
	ticker := time.NewTicker(guardInterval)
	defer ticker.Stop()
	for {
		select {
		case result := <-done:
			return result()
		case <-ticker.C:
			if stop := g.check(ctx, threshold); stop != nil && len(done) == 0 && (g.mayAbandon == nil || g.mayAbandon()) {
				clearAllProgress()
				return stop
			}
		}
	}
}

// start calls work in a new goroutine. The function that it then sends returns the error of work or repeats its panic.
func start(ctx context.Context, work func(context.Context) error) <-chan func() error {
	done := make(chan func() error, 1)
	go func() {
		err := errors.New("the model's code called runtime.Goexit")
		defer func() {
			cause := recover()
			if cause == nil {
				done <- func() error { return err }
				return
			}
			text := fmt.Sprintf("%v\n\n%s", cause, debug.Stack())
			done <- func() error { panic(text) }
		}()
		err = work(ctx)
	}()
	return done
}

// check returns why the work must be abandoned now, or nil.
func (g *guard) check(ctx context.Context, threshold uint64) *stopError {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.nested > 0 {
		return nil
	}
	var resident uint64
	if threshold > 0 {
		resident = memory.Resident()
	}
	switch {
	case ctx.Err() == nil && resident <= threshold:
		g.overrun = time.Time{}
		return nil
	case float64(resident) > float64(threshold)*g.tolerance.headroom+guardSlack:
		return g.outOfMemory()
	case g.overrun.IsZero():
		g.overrun = time.Now()
		return nil
	case time.Since(g.overrun) < g.tolerance.grace:
		return nil
	case ctx.Err() != nil:
		return stopOf(ctx)
	}
	debug.FreeOSMemory() // garbage does not count
	if memory.Resident() <= threshold {
		return nil
	}
	return g.outOfMemory()
}

func (l limits) timedOut() *stopError {
	return &stopError{fmt.Sprintf("the time limit of %v was reached", l.timeout)}
}

func (l limits) outOfMemory() *stopError {
	return &stopError{fmt.Sprintf("the memory limit of %d MiB was reached", l.memory>>20)}
}

// stopOf returns why ctx has ended.
func stopOf(ctx context.Context) *stopError {
	if stop, ok := errors.AsType[*stopError](context.Cause(ctx)); ok {
		return stop
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return &stopError{"the time limit was reached"}
	}
	return &stopError{"interrupted"}
}
