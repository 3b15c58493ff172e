package figure2

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"

	"github.com/mcheck/mcheck/simnet"
)

// types are those that the Value of an event can have, by their names.
var types = map[string]reflect.Type{}

func init() {
	for _, v := range []any{
		RequestVote{}, RequestVoteReply{}, AppendEntries{}, AppendEntriesReply{}, InstallSnapshot{}, InstallSnapshotReply{},
		Proposed{}, Applied{}, SnapshotTaken{}, SnapshotApplied{}, Persisted{}, Variables{},
		Healed{}, Expired{}, TimerSet{}, simnet.Step{},
	} {
		types[reflect.TypeOf(v).Name()] = reflect.TypeOf(v)
	}
}

// line is an event as JSON, with the name of its value's type.
type line struct {
	simnet.Event
	Type  string          `json:"type,omitempty"`
	Value json.RawMessage `json:"value,omitempty"`

	// AsSent stands for the value of the Sent event of the same call. Entries make up most of a long run.
	AsSent bool `json:"asSent,omitempty"`
}

// Write writes a run as JSON, a line for each event. Values of types other than those
// of this package, and simnet.Step, are left out.
func Write(w io.Writer, run []simnet.Event) error {
	enc := json.NewEncoder(w)
	sent := map[int]AppendEntries{} // by call
	for _, e := range run {
		l := struct {
			line
			Value any `json:"value,omitempty"` // unlike a RawMessage, it is not scanned again
		}{line: line{Event: e}}
		if q, ok := e.Value.(AppendEntries); ok && e.Kind == simnet.Sent {
			sent[e.Call] = q
		} else if ok && len(q.Entries) > 0 {
			l.AsSent = reflect.DeepEqual(q, sent[e.Call])
		}
		if t := reflect.TypeOf(e.Value); t != nil && types[t.Name()] == t && !l.AsSent {
			l.Type, l.Value = t.Name(), e.Value
		}
		if err := enc.Encode(l); err != nil {
			return err
		}
	}
	return nil
}

// Read reads what Write has written.
func Read(r io.Reader) ([]simnet.Event, error) {
	var run []simnet.Event
	sent := map[int]any{} // by call
	for dec := json.NewDecoder(r); ; {
		var l line
		if err := dec.Decode(&l); errors.Is(err, io.EOF) {
			return run, nil
		} else if err != nil {
			return nil, fmt.Errorf("event %d: %w", len(run), err)
		}
		e := l.Event
		if l.Type != "" {
			t, ok := types[l.Type]
			if !ok {
				return nil, fmt.Errorf("event %d has a value of unknown type %q", len(run), l.Type)
			}
			value := reflect.New(t)
			if err := json.Unmarshal(l.Value, value.Interface()); err != nil {
				return nil, fmt.Errorf("event %d: %w", len(run), err)
			}
			e.Value = value.Elem().Interface()
		}
		if _, ok := e.Value.(AppendEntries); ok && e.Kind == simnet.Sent {
			sent[e.Call] = e.Value
		} else if l.AsSent {
			if e.Value = sent[e.Call]; e.Value == nil {
				return nil, fmt.Errorf("event %d refers to call %d, which was not sent", len(run), e.Call)
			}
		}
		run = append(run, e)
	}
}
