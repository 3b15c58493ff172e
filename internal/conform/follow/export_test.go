package follow

import (
	"context"
	"io"
)

// Read reads a log. A line is an event if it is a JSON object whose "event" is one of the actions, or if it matches
// one of the patterns, which may be nil.
func Read(r io.Reader, actions []string, patterns *Patterns) (*Log, error) {
	return readLog(context.Background(), r, actions, patterns, nil, &vocabulary{})
}
