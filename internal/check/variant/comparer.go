package variant

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/reuse"
)

// comparer remembers the comparisons of one command. It travels in the context, because the calls that share it pass
// through exported functions of report, whose signatures are fixed.
type comparer struct {
	effects  sync.Map     // from request to *Effect
	goals    sync.Map     // from request to what was found; see Remember
	locks    sync.Map     // from request to *sync.Mutex
	searched sync.Map     // from request to true, for the sizes at which the copy holds
	workers  atomic.Int64 // 0 means one per CPU
}

type comparerKey struct{}

// request identifies a comparison. Entries are copied freely, so their addresses would not do.
type request struct {
	model, constants string
	files            *catalog.Copy
	asked            *catalog.Asked
	effort           Effort
}

// WithComparer returns a context in which no comparison is made twice.
func WithComparer(ctx context.Context) context.Context {
	return context.WithValue(ctx, comparerKey{}, comparerOf(ctx))
}

func comparerOf(ctx context.Context) *comparer {
	if c, ok := ctx.Value(comparerKey{}).(*comparer); ok {
		return c
	}
	return &comparer{}
}

// Compare compares the steps of a copy with those that its original has from the same states.
func Compare(ctx context.Context, e *catalog.Entry, c catalog.Constants, effort Effort) *Effect {
	key := request{e.Name, fmt.Sprint(c), Of(e), catalog.AskedOf(e), effort} // fmt sorts the keys of a map
	defer comparerOf(ctx).lock(key)()
	if known, ok := comparerOf(ctx).effects.Load(key); ok {
		return known.(*Effect)
	}
	f, _ := reuse.Do(ctx, reuse.Key{Kind: reuse.Comparisons, Entry: e, Inputs: []any{c, effort}},
		func() (*Effect, error) { return measure(ctx, e, c, effort), nil },
		func(f *Effect) bool { return f.Kind != Incomparable })
	if ctx.Err() == nil {
		comparerOf(ctx).effects.Store(key, f)
	}
	return f
}

// lock waits until no other goroutine works on a request.
func (c *comparer) lock(key request) (unlock func()) {
	stored, _ := c.locks.LoadOrStore(key, new(sync.Mutex))
	mutex := stored.(*sync.Mutex)
	mutex.Lock()
	return mutex.Unlock
}

// Remember returns what a search for a goal finds. The search runs only once, unless it is stopped before its end.
func Remember[T any](
	ctx context.Context, e *catalog.Entry, c catalog.Constants, goal string, search func() (found T, ended bool),
) T {
	key := request{model: e.Name, constants: fmt.Sprint(c, goal), files: Of(e), asked: catalog.AskedOf(e)}
	if known, ok := comparerOf(ctx).goals.Load(key); ok {
		return known.(T)
	}
	found, ended := search()
	if ended {
		comparerOf(ctx).goals.Store(key, found)
	}
	return found
}

// Searched records that a copy holds at a further size, which [Next] then does not suggest.
func Searched(ctx context.Context, e *catalog.Entry, c catalog.Constants) {
	comparerOf(ctx).searched.Store(sizeKey(e, c), true)
}

func sizeKey(e *catalog.Entry, c catalog.Constants) request {
	return request{model: e.Name, constants: fmt.Sprint(c), files: Of(e)}
}

// maxWorkers bounds the memory of simultaneous comparisons.
const maxWorkers = 8

// inParallel calls task with 0 to n-1.
func inParallel(ctx context.Context, n int, task func(int)) {
	workers := cmp.Or(int(comparerOf(ctx).workers.Load()), runtime.GOMAXPROCS(0))
	var taken atomic.Int64
	var wg sync.WaitGroup
	for range min(n, workers, maxWorkers) {
		wg.Go(func() {
			for k := int(taken.Add(1)); k <= n; k = int(taken.Add(1)) {
				task(k - 1)
			}
		})
	}
	wg.Wait()
}
