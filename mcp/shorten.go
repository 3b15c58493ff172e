package mcp

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
)

// most is how many bytes a reply may have: agents refuse replies that take too much of their context.
const most = 50_000

// shorten bounds the reply of any tool. A JSON object stays one, without white space. If it is too large, it first
// loses the states within its traces, and then the middle of its long lists.
func shorten(reply string) string {
	var compact bytes.Buffer
	if json.Compact(&compact, []byte(reply)) == nil {
		reply = compact.String()
	}
	if len(reply) <= most {
		return reply
	}
	var object map[string]any
	d := json.NewDecoder(strings.NewReader(reply))
	if d.UseNumber(); d.Decode(&object) != nil {
		return endsOfText(reply, most)
	}
	object["left_out"] = "the reply was too large; each place that lacks something says so"
	for _, name := range []string{"violation", "witness"} {
		behaviour, _ := object[name].(map[string]any)
		trace, _ := behaviour["trace"].([]any)
		for k := 1; k < len(trace)-1; k++ {
			delete(trace[k].(map[string]any), "state")
			object["left_out"] = "intermediate states are omitted; call explain to see the changes of each step"
		}
	}
	for keep := most / 2; keep > 0; keep /= 2 {
		if text, err := encode(ends(object, keep)); err == nil && len(text) <= most {
			return text
		}
	}
	return endsOfText(reply, most)
}

// ends returns a copy of a JSON value in which each list has at most so many elements from either end.
func ends(v any, keep int) any {
	switch v := v.(type) {
	case string:
		return endsOfText(v, most/4)
	case map[string]any:
		object := map[string]any{}
		for name, part := range v {
			object[name] = ends(part, keep)
		}
		return object
	case []any:
		if missing := len(v) - 2*keep; missing > 1 {
			v = slices.Concat(v[:keep], []any{map[string]any{"left_out": missing}}, v[len(v)-keep:])
		}
		list := make([]any, len(v))
		for k := range v {
			list[k] = ends(v[k], keep)
		}
		return list
	}
	return v
}

// endsOfText returns the beginning and the end of a text, in at most so many bytes.
func endsOfText(text string, room int) string {
	if len(text) <= room {
		return text
	}
	const gap = "\n[the middle is left out, because the reply is too large]\n"
	half := (room - len(gap)) / 2
	return strings.ToValidUTF8(text[:half]+gap+text[len(text)-half:], "")
}

// encode returns JSON in which <<a, b>> stays legible.
func encode(object any) (string, error) {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	err := e.Encode(object)
	return strings.TrimSpace(text.String()), err
}
