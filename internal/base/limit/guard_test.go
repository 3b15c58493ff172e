package limit

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func TestGuardLeavesWorkAlone(t *testing.T) {
	linger := func(ctx context.Context) error {
		<-ctx.Done()
		time.Sleep(10 * longestPause)
		return io.EOF
	}
	for name, tt := range map[string]struct {
		guard *Guard
		work  func(context.Context) error
	}{
		"within its grace period": {&Guard{Time: time.Millisecond, Grace: WhileSaving}, linger},
		"with a veto":             {&Guard{Time: time.Millisecond, MayAbandon: func(*Error) bool { return false }}, linger},
		"under an inner guard": {
			&Guard{Time: time.Second, Grace: 5 * longestPause},
			func(ctx context.Context) error { return (&Guard{Grace: WhileSaving}).Run(ctx, linger) },
		},
	} {
		if err := tt.guard.Run(t.Context(), tt.work); !errors.Is(err, io.EOF) {
			t.Errorf("work %s ended with %v, want its own error", name, err)
		}
	}
}

func TestDefaultIsTheTightestLimit(t *testing.T) {
	root := fstest.MapFS{}
	if got, _ := defaultIn(root, 0); got != 0 {
		t.Errorf("on an unknown system: got %d bytes, want no limit", got)
	}
	for _, step := range []struct {
		file, text, source string
		want               uint64
	}{
		{"proc/self/status", "VmSize:\t 2 kB\nVmRSS:\t 1 kB\nVmData:\t 1 kB\n", "machine", 30_000},
		{"proc/meminfo", "MemTotal: 16 kB\nMemAvailable:   8 kB\n", "available", 6144},
		{"proc/self/cgroup", "4:memory:/old\n3:cpu:/\n0::/job/step\n", "available", 6144},
		{"sys/fs/cgroup/job/step/memory.max", "max\n", "available", 6144},
		{"sys/fs/cgroup/job/memory.max", "5000\n", "available", 3750},
		{"sys/fs/cgroup/memory/old/memory.limit_in_bytes", "4000\n", "available", 3000},
		{"proc/self/limits", "Max data size unlimited 9 bytes\nMax address space 90000 90000 bytes\n", "available", 3000},
		{"proc/self/limits", "Max data size unlimited 9 bytes\nMax address space 4048 9000 bytes\n", "ulimit -v", 1190},
		{"proc/self/limits", "Max data size 2024 9000 bytes\nMax address space 4048 9000 bytes\n", "ulimit -d", 1107},
	} {
		root[step.file] = &fstest.MapFile{Data: []byte(step.text)}
		got, full := defaultIn(root, 40_000)
		if got != step.want || !strings.Contains(full.Reason, step.source) || !errors.Is(full, ErrMemory) {
			t.Errorf("with %s: got %d bytes (%v), want %d from %s", step.file, got, full, step.want, step.source)
		}
	}
}
