package sim

import "testing"

func TestFatalPanic(t *testing.T) {
	const traceback = "deferred()\npanic(1)\njob()"
	for _, c := range []struct{ message, want, calls string }{
		{"panic: job", "panic: job", "\npanic(1)\njob()"},
		{"panic: job\n\tpanic: cleanup", "panic: job\n\tpanic: cleanup", "\npanic(1)\njob()"},
		{"panic: job [recovered]\n\tpanic: in job", "panic: job [recovered]\n\tpanic: in job", "\npanic(1)\njob()"},
		{"panic: job [recovered]\n\tpanic: closed", "panic: closed (after recovering from: job)", traceback},
		{"panic: job [recovered]\n\tfatal error: unlock", "fatal error: unlock (after recovering from: job)", traceback},
	} {
		if got, calls := fatalPanic(c.message, traceback); got != c.want || calls != c.calls {
			t.Errorf("%q: got %q and %q, want %q and %q", c.message, got, calls, c.want, c.calls)
		}
	}
}
