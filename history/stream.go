package history

import (
	"context"
	"encoding/json"
	"math/big"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/input"
)

// stream reads the usual form of a long history: nothing but events of single operations, in order. It pairs each
// event at once and keeps none. At anything else it gives up, and the general reader starts again.
type stream struct {
	edn
	json  bool           // the notation of the current event
	words map[string]any // processes, types and functions; a copy does not keep the whole text alive

	event       event
	index, time int64 // of the event, or -1
	extra       bool  // it has a field that might tell its order: see fieldHints
	unknown     bool  // it has a field that is not read
}

// maxStreamed is the size in bytes of the largest event that a stream reads.
const maxStreamed = 1 << 20

func readStream(ctx context.Context, text string) ([]Operation, bool) {
	s := &stream{words: map[string]any{}}
	p := &pairing{open: map[string]int{}}
	most := min(strings.Count(text, "invoke"), len(text)/32)
	p.operations, p.names = make([]Operation, 0, most), make([]string, 0, most)
	var index, time int64
	var recorder string
	for place := 0; ctx.Err() == nil; place++ {
		if text = strings.TrimLeft(text, between); text == "" {
			return p.finish(), len(p.operations) > 0
		}
		s.text = text[:min(len(text), maxStreamed)]
		size := len(s.text)
		if !s.next() {
			break
		}
		text = text[size-len(s.text):]
		e := &s.event
		if place == 0 {
			index, time, recorder = min(s.index, 0)-1, min(s.time, 0)-1, e.Recorder
		}
		// The first event decides what gives the order. A mark that it lacks stays at -2.
		switch {
		case e.Recorder != recorder:
			return nil, false
		case index > -2 && s.index > index:
			index = s.index
		case index > -2 || s.index >= 0:
			return nil, false
		case time > -2 && (s.time > time || s.time == time && recorder != "" && time >= 0):
			time = s.time
		case time > -2 || s.time >= 0 || s.extra:
			return nil, false
		}
		if e.ignored != nil { // only the other readings of such an event need its index and its time
			e.index, e.stamp = s.marks()
		}
		if s.index >= 0 {
			e.nanos = s.time
		}
		if e.at = place; e.F == "txn" || isTransaction(e.Value) || p.add(e, place) != nil {
			break
		}
	}
	return nil, false
}

// marks returns the index and the time of the event, each of which may be nil.
func (s *stream) marks() (index *big.Float, stamp any) {
	if s.index >= 0 {
		index = new(big.Float).SetInt64(s.index)
	}
	if s.time >= 0 {
		stamp = s.time
	}
	return index, stamp
}

// next reads an event.
func (s *stream) next() bool {
	s.text = strings.TrimPrefix(s.text, "#jepsen.history.Op")
	s.json = strings.HasPrefix(s.text, `{"`)
	if !s.json && !strings.HasPrefix(s.text, "{:") {
		return false
	}
	s.text, s.event, s.index, s.time, s.extra, s.unknown = s.text[1:], event{}, -1, -1, false, false
	for first := true; ; first = false {
		if s.skip('}') {
			e := &s.event
			mayBeRenamed := s.unknown && !e.hasValue // see rejectRenamedValues
			return e.Process != nil && e.Type != "" && e.F != "" && !mayBeRenamed
		}
		if !first && !s.skip(',') && s.json {
			return false
		}
		name, ok := s.name()
		if !ok || s.json && !s.skip(':') || !s.field(name) {
			return false
		}
	}
}

func (s *stream) skipBlanks() {
	for s.text != "" && s.text[0] == ' ' {
		s.text = s.text[1:]
	}
}

// skip passes blanks, and then the mark if it is next.
func (s *stream) skip(mark byte) (found bool) {
	s.skipBlanks()
	if found = s.text != "" && s.text[0] == mark; found {
		s.text = s.text[1:]
	}
	return found
}

// token returns the next number, word or string as it is written, if it consists of ordinary characters.
func (s *stream) token() string {
	s.skipBlanks()
	quoted := strings.HasPrefix(s.text, `"`)
	for k := range len(s.text) {
		switch c := s.text[k]; {
		case quoted && c == '"' && k > 0:
			return s.text[:k+1]
		case quoted && c >= ' ' && c <= '~' && c != '\\':
		case !quoted && (c == ' ' || c == ',' || c == '}'):
			return s.text[:k]
		case !quoted && (c >= 'a' && c <= 'z' || c >= '0' && c <= ':' || c == '-' || c == '?'):
		default:
			return ""
		}
	}
	return ""
}

// name reads the key of a field.
func (s *stream) name() (string, bool) {
	token := s.token()
	s.text = s.text[len(token):]
	if s.json && len(token) > 1 && token[0] == '"' {
		return token[1 : len(token)-1], true
	}
	name, isKeyword := strings.CutPrefix(token, ":")
	return name, isKeyword && !s.json
}

// field reads the value of a field into the event.
func (s *stream) field(name string) (ok bool) {
	e := &s.event
	var v any
	switch name {
	case "index":
		s.index, ok = s.integer()
	case "time":
		s.time, ok = s.integer()
	case input.FormatKey:
		version, _ := s.integer()
		ok = version == formatVersion
	case "process":
		e.Process, ok = s.shared()
	case "type":
		v, _ = s.shared()
		e.Type, ok = v.(string)
	case "f":
		v, _ = s.shared()
		e.F, ok = v.(string)
	case "recorder":
		v, _ = s.shared()
		e.Recorder, ok = v.(string)
	case "key":
		e.Key, ok = s.any()
	case "value":
		e.Value, ok = s.any()
		e.hasValue = true
	case "call":
		e.Call, ok = s.any()
	case "final?":
		v, ok = s.any()
		e.final = v == true
	default:
		v, ok = s.any()
		s.unknown, ok = true, ok && misspelt(name) == ""
		e.ignored = e.ignored.with(name, v)
		s.extra = s.extra || s.index < 0 && s.time < 0 && fieldHints(map[string]any{name: v}) != nil
	}
	return ok
}

func (s *stream) integer() (int64, bool) {
	token := s.token()
	s.text = s.text[len(token):]
	n, err := strconv.ParseInt(token, 10, 64)
	return n, err == nil && isInteger(token)
}

// shared reads a value that many events have.
func (s *stream) shared() (any, bool) {
	token := s.token()
	if v, known := s.words[token]; known && (!s.json || token[0] != ':') {
		s.text = s.text[len(token):]
		return v, true
	}
	if token == "" || !isInteger(token) && token[0] != '"' && (s.json || token[0] != ':') {
		return s.any()
	}
	s.text = s.text[len(token):]
	token = strings.Clone(token)
	v, _ := (&edn{text: token}).value()
	s.words[token] = v
	return v, true
}

// any reads any value.
func (s *stream) any() (v any, ok bool) {
	switch token := s.token(); {
	case isInteger(token):
		s.text = s.text[len(token):]
		return json.Number(token), true
	case strings.HasPrefix(token, `"`):
		s.text = s.text[len(token):]
		return token[1 : len(token)-1], true
	case s.json && token == "null" || !s.json && token == "nil":
		s.text = s.text[len(token):]
		return nil, true
	case !s.json:
		s.deep = 1
		v, err := s.value()
		return v, err == nil
	}
	d := json.NewDecoder(strings.NewReader(s.text))
	d.UseNumber()
	if d.Decode(&v) != nil || input.CheckDepth(s.text[:d.InputOffset()], input.MaxDepth-1) != nil {
		return nil, false
	}
	s.text = s.text[d.InputOffset():]
	return v, true
}
