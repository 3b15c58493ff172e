package codec_test

import (
	"log"
	"log/slog"
	"net/netip"
	"reflect"
	"strings"
	"testing"
	"unique"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// A copy of netip.MustParseAddr("10.0.0.1") would not even be an IPv4 address.
func TestInternedValuesAreRefused(t *testing.T) {
	for _, v := range []any{netip.Addr{}, &netip.AddrPort{}, []netip.Prefix{}, unique.Make("a")} {
		if _, err := codec.Of(reflect.TypeOf(v), nil); err == nil || !strings.Contains(err.Error(), "would not equal") {
			t.Errorf("%T: error %v", v, err)
		}
	}
}

func TestLoggersNeedNoTag(t *testing.T) {
	type state struct {
		Plain      *log.Logger
		Structured *slog.Logger
	}
	s := &state{log.Default(), slog.Default()}
	if c, ignored := copyOf(t, s), layout[state](t, nil).Ignored(); *c != *s || len(ignored) != 2 {
		t.Errorf("copy %v of %v, ignored %q", c, s, ignored)
	}
}

func TestSprintNamesTypesInInterfaces(t *testing.T) {
	type commit struct{ N int }
	type abort struct{ N int }
	got := codec.Sprint([]any{commit{1}, abort{1}, &abort{1}, (*abort)(nil), nil, "{a}", 2})
	if want := "[commit{1} abort{1} &abort{1} <nil> <nil> {a} 2]"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
