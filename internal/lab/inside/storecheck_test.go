package inside

import (
	"testing"

	"github.com/mcheck/mcheck/internal/lab/task"
)

func TestAnomalies(t *testing.T) {
	op := func(client, kind int, call, end int64, in, out string) *request {
		return &request{task.Operation{Client: client, Kind: kind, Call: call, Return: end, Input: in, Output: out}}
	}
	versioned := func(r *request, version uint64, err string) *request {
		r.Versioned, r.Version, r.Err = true, version, err
		return r
	}
	first := op(0, task.Append, 1, 2, "[1]", "")
	get := func(call int64, out string) *request { return op(1, task.Get, call, call+1, "", out) }
	put := func(err string) *request { return versioned(op(0, task.Put, 1, 2, "[1]", ""), 0, err) }
	missing, written := versioned(get(3, ""), 0, "ErrNoKey"), versioned(get(5, "[1]"), 1, "OK")
	for name, c := range map[string]struct {
		history []*request
		want    string
	}{
		"in order":    {[]*request{first, get(3, "[1]")}, ""},
		"no response": {[]*request{op(0, task.Append, 1, never, "[1]", ""), get(3, ""), get(5, "[1]")}, ""},
		"undone":      {[]*request{op(0, task.Append, 1, 9, "[1]", ""), get(3, "[1]"), get(5, "")}, "no order"},
		"twice":       {[]*request{first, get(3, "[1][1]")}, "applied twice"},
		"put twice":   {[]*request{op(0, task.Put, 1, 2, "[1]", ""), get(3, "[1][1]")}, "put appends"},
		"put behind":  {[]*request{first, op(0, task.Put, 3, 4, "[2]", ""), get(5, "[1][2]")}, "put appends"},
		"stale":       {[]*request{first, get(3, "")}, "stale read"},
		"own value":   {[]*request{op(0, task.AppendAndGet, 1, 2, "[1]", "[1]")}, "own value"},
		"maybe not":   {[]*request{put("ErrMaybe"), missing}, ""},
		"maybe later": {[]*request{put("ErrMaybe"), missing, written}, ""},
		"refused":     {[]*request{put("ErrVersion"), written}, "refused but applied"},
		"two winners": {[]*request{put("OK"), versioned(op(1, task.Put, 3, 4, "[2]", ""), 0, "OK")}, "two winners"},
	} {
		got := ""
		a, decided := findAnomaly(c.history)
		if a != nil {
			got = a.kind
		}
		if got != c.want || !decided {
			t.Errorf("%s: got %q, decided %v; want %q", name, got, decided, c.want)
		}
	}
}
