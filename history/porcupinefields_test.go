package history_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/history"
)

// An empty value is not silently taken for a missing key, nor an Output that may mean a failure for a response.
func TestPorcupineEmptyAndNull(t *testing.T) {
	const (
		get, remove    = `{"Op":"get","Key":"x"}`, `{"Op":"delete","Key":"x"}`
		put, putEmpty  = `{"Op":"put","Key":"x","Value":"a"}`, `{"Op":"put","Key":"x","Value":""}`
		found, missing = `{"Value":"a","Found":true}`, `{"Value":"","Found":false}`
		dequeue        = `{"Op":"dequeue"}`
		finds, misses  = "the get finds its key with an empty value", "the get misses a key"
	)
	for _, c := range []struct {
		name       string
		operations []string // Input and Output, in turn
		err, note  string
	}{
		{"tombstone", []string{put, `{}`, remove, `{}`, get, `{"Value":"","Found":true}`}, "line 3: " + finds, ""},
		{"tombstone with omitempty", []string{remove, `{}`, get, `{"Found":true}`}, finds, ""},
		{"lost empty write", []string{putEmpty, `{}`, get, missing}, "line 2: " + misses, ""},
		{"pointer", []string{putEmpty, `{}`, get, `{"Value":null}`}, misses, ""},
		{"error", []string{putEmpty, `{}`, get, `{"Err":"ErrNoKey"}`}, misses, ""},
		{"omitted Found", []string{put, `{}`, get, found, putEmpty, `{}`, get, `{}`}, misses, ""},
		{"no mark", []string{putEmpty, `{}`, get, `{"Value":""}`}, "", ""},
		{"deleted", []string{put, `{}`, get, found, remove, `{}`, get, missing}, "", ""},
		{"null read", []string{put, `true`, get, `null`}, "", "counts as finding no value"},
		{"null update", []string{put, `null`, get, missing}, "", "counts as successful"},
		{"plain null update", []string{put, `null`, get, `""`}, "", "counts as successful"},
		{"null among acknowledgements", []string{put, `"OK"`, put, `null`}, "", "having no response: 1"},
		{"empty among acknowledgements", []string{put, `"OK"`, put, `""`}, "", `returns "" counts as successful`},
		{"echo", []string{put, `"a"`, putEmpty, `""`}, "", ""},
		{"value not found", []string{put, `{}`, get, `{"Value":"a","Found":false}`}, "Found is not true", ""},
		{"value without Found", []string{put, `{}`, get, found, get, `{"Value":"a"}`}, "line 3: the get returns", ""},
		{"tombstone without error", []string{get, `{"Err":"ErrNoKey"}`, get, `{"Value":""}`}, "line 2: " + finds, ""},
		{"tombstone among nulls", []string{get, `{"Value":null}`, get, `{"Value":""}`}, "line 2: " + finds, ""},
		{"found but never written", []string{get, `{"Found":true}`}, finds, ""},
		{"empty queue as 0", []string{dequeue, `0`}, "returns 0, which nothing writes", ""},
		{"empty queue as -1", []string{dequeue, `-1`}, "returns -1, which nothing writes", ""},
		{"enqueued 0", []string{`{"Op":"enqueue","Value":0}`, `{}`, dequeue, `0`}, "", ""},
		{"deleted as -1", []string{remove, `{}`, get, `-1`}, "returns -1, which nothing writes", ""},
		{"Go error", []string{put, `{}`, get, `"a"`, get, `{}`}, "line 3: the Output of the get is ambiguous", ""},
		{"struct", []string{`{"Op":"put","Value":{"Value":1}}`, `{}`, get, `{"Value":1}`}, "is ambiguous", ""},
		{"delete returns true", []string{remove, `true`}, "", "found its key is not checked"},
	} {
		var text strings.Builder
		for k := 0; k < len(c.operations); k += 2 {
			fmt.Fprintf(&text, `{"Input":%s,"Output":%s,"Call":%d,"Return":%d}`+"\n", c.operations[k], c.operations[k+1], k, k+1)
		}
		_, notes, err := history.Read(strings.NewReader(text.String()))
		if (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) {
			t.Errorf("%s: got the error %v, want %q", c.name, err, c.err)
		}
		if got := strings.Join(notes, "\n"); err == nil && ((got == "") != (c.note == "") || !strings.Contains(got, c.note)) {
			t.Errorf("%s: got the notes %q, want %q", c.name, got, c.note)
		}
	}
}
