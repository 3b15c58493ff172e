package limit_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/base/limit"
)

func TestReason(t *testing.T) {
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, test := range []struct {
		parent  context.Context
		timeout time.Duration
		memory  uint64
		want    string
	}{
		{t.Context(), time.Millisecond, 1 << 50, "the time limit of 1ms was reached"},
		{t.Context(), time.Hour, 1 << 20, "the memory limit of 1 MiB was reached"},
		{cancelled, time.Hour, 1 << 50, "interrupted"},
	} {
		ctx, stop := limit.Start(test.parent, test.timeout, test.memory)
		<-ctx.Done()
		if got := limit.Reason(ctx); got != test.want {
			t.Errorf("Reason = %q; expected %q", got, test.want)
		}
		stop()
	}
}

func TestAwait(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if n, err := limit.Await(ctx, time.Hour, func() (int, error) { return 7, nil }); n != 7 || err != nil {
		t.Errorf("work that returns within the grace period: %d, %v", n, err)
	}
	blocked := func() (int, error) {
		<-t.Context().Done()
		return 7, nil
	}
	if _, err := limit.Await(ctx, 0, blocked); !errors.Is(err, limit.ErrAbandoned) {
		t.Errorf("blocked work: %v", err)
	}
	_, err := limit.Await(t.Context(), 0, func() (int, error) { panic("broken") })
	if err == nil || err.Error() != "panic: broken" {
		t.Errorf("work that panics: %v", err)
	}
}
