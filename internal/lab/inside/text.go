package inside

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"strconv"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
)

// maxText is how much of a command is shown.
const maxText = 40

// Text returns a command as a text, which is the same on the server that a command was given to and on those that it
// was sent to.
func Text(command any) string {
	var s string
	switch c := command.(type) {
	case nil:
		return "nil"
	case int:
		return strconv.Itoa(c)
	case string:
		s = c
	default:
		b, err := json.Marshal(labrpc.Received(c))
		if err != nil {
			return fmt.Sprintf("%T", c) // equal for unequal commands: no accusation rests on it
		}
		s = string(b)
	}
	if len(s) > maxText {
		return s[:maxText-19] + "..." + Digest([]byte(s))
	}
	return s
}

// Digest returns a short text that is, but for a chance of 2^-64, the same for equal
// bytes only.
func Digest(b []byte) string {
	h := fnv.New64a()
	_, _ = h.Write(b) // never fails
	return fmt.Sprintf("%016x", h.Sum64())
}
