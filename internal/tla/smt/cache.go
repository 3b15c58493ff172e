package smt

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// maxCache is the size in bytes beyond which the cache of a module starts again.
const maxCache = 8 << 20

// A cache keeps what solvers said about one module, in a file to which each entry is appended at once. An answer is
// found by the text of its query, so no edit makes it wrong. A nil cache keeps nothing, and failures are ignored.
type cache struct {
	path    string
	entries map[string]entry
}

// entry is a line of the file: an answer, or the way in which a query was last proved.
type entry struct {
	Key         string        `json:"key"`
	Verdict     string        `json:"verdict,omitempty"`
	Values      []term        `json:"values,omitempty"`
	Core        []string      `json:"core,omitempty"`
	Limit       time.Duration `json:"limit,omitempty"`
	Uses        []string      `json:"uses,omitempty"`
	Tactic      int           `json:"tactic,omitempty"`
	Counts      bool          `json:"counts,omitempty"`
	Differences bool          `json:"differences,omitempty"`
}

func openCache(dir, module string) *cache {
	if dir == "" || os.MkdirAll(dir, 0o700) != nil {
		return nil
	}
	c := &cache{path: filepath.Join(dir, plain(module)+".jsonl"), entries: map[string]entry{}}
	if info, err := os.Stat(c.path); err == nil && info.Size() > maxCache {
		_ = os.Remove(c.path)
	}
	text, _ := os.ReadFile(c.path)
	for line := range bytes.Lines(text) {
		var e entry
		if json.Unmarshal(line, &e) == nil {
			c.entries[e.Key] = e
		}
	}
	return c
}

func (c *cache) get(key string) (entry, bool) {
	if c == nil {
		return entry{}, false
	}
	e, found := c.entries[key]
	return e, found
}

func (c *cache) put(e entry) {
	if c == nil {
		return
	}
	c.entries[e.Key] = e
	line, _ := json.Marshal(e) // it has only strings and numbers
	if file, err := os.OpenFile(c.path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600); err == nil {
		_, _ = fmt.Fprintf(file, "\n%s", line) // a line that was cut short spoils no other
		_ = file.Close()
	}
}

// answer returns the answer to a query, unless the solver ran out of less time than it has now.
func (c *cache) answer(key string, limit time.Duration) (answer, bool) {
	e, found := c.get(key)
	return answer{verdict: e.Verdict, values: e.Values, core: e.Core}, found && (e.Verdict != timedOut || limit <= e.Limit)
}

// keepAnswer keeps an answer that another run would repeat. A crash may not recur, nor a timeout on a busy machine.
func (c *cache) keepAnswer(key string, limit time.Duration, a answer) {
	if a.verdict == sat || a.verdict == unsat || a.verdict == gaveUp || a.verdict == timedOut && a.cpu >= limit*9/10 {
		c.put(entry{Key: key, Verdict: a.verdict, Values: a.values, Core: a.core, Limit: limit})
	}
}

func digest(parts []string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:])
}

// renumbered numbers the symbols of a script in their order there, so that it does not depend on what else has been
// translated. Different symbols stay different.
func renumbered(script string) string {
	var b strings.Builder
	b.Grow(len(script))
	numbers := map[string]string{}
	for {
		before, rest, found := strings.Cut(script, "u")
		b.WriteString(before)
		if !found {
			return b.String()
		}
		b.WriteByte('u')
		script = strings.TrimLeft(rest, "0123456789")
		number := rest[:len(rest)-len(script)]
		if number != "" && strings.HasPrefix(script, "_") {
			if numbers[number] == "" {
				numbers[number] = strconv.Itoa(len(numbers) + 1)
			}
			number = numbers[number]
		}
		b.WriteString(number)
	}
}
