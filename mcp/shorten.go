package mcp

import (
	"bytes"
	"encoding/json"
	"strings"
)

// most is how many bytes an answer has before states are left out: agents refuse answers that take too much of their
// context.
const most = 50_000

// shorten returns the JSON of a check without white space, and a large one without the states within a trace.
func shorten(answer []byte) (string, error) {
	var short bytes.Buffer
	if err := json.Compact(&short, answer); err != nil || short.Len() <= most {
		return short.String(), err
	}
	var object map[string]any
	if err := json.Unmarshal(answer, &object); err != nil {
		return "", err
	}
	for _, name := range []string{"violation", "witness"} {
		behaviour, _ := object[name].(map[string]any)
		trace, _ := behaviour["trace"].([]any)
		for k := 1; k < len(trace)-1; k++ {
			delete(trace[k].(map[string]any), "state")
		}
	}
	object["left_out"] = "intermediate states are omitted; call explain to see the changes of each step"
	return encode(object)
}

// encode returns JSON in which <<a, b>> stays legible.
func encode(object any) (string, error) {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	err := e.Encode(object)
	return strings.TrimSpace(text.String()), err
}
