package history_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/history"
)

// An empty value is not silently taken for a missing key, nor a null Output for a response.
func TestPorcupineEmptyAndNull(t *testing.T) {
	const (
		get, remove    = `{"Op":"get","Key":"x"}`, `{"Op":"delete","Key":"x"}`
		put, putEmpty  = `{"Op":"put","Key":"x","Value":"a"}`, `{"Op":"put","Key":"x","Value":""}`
		found, missing = `{"Value":"a","Found":true}`, `{"Value":"","Found":false}`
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
