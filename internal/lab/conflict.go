package lab

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/spec"
)

const (
	// conflictTime limits the search for a conflict, and windowTime the check of one window.
	conflictTime, windowTime = time.Minute, 15 * time.Second

	// firstWindow is the number of operations in the smallest windows.
	firstWindow = 32
)

// Conflict reduces a history that a course test has rejected to a few operations that contradict each other. It
// returns nil if it finds none in time, or if the history is not one of the course's key-value service.
//
// Package history finds small conflicts only among a few hundred operations, and a test makes thousands. So it is
// given windows of one key's history, each larger than the last, which assume nothing about what came before them.
func Conflict(ctx context.Context, recorded []task.Operation) *history.Result {
	if slices.ContainsFunc(recorded, func(o task.Operation) bool { return o.Kind < 0 || o.Kind > task.AppendAndGet }) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, conflictTime)
	defer cancel()
	all, keys := numbered(recorded), map[string][]history.Operation{}
	for i, o := range all {
		keys[recorded[i].Key] = append(keys[recorded[i].Key], o)
	}
	for size := firstWindow; len(keys) > 0; size *= 4 {
		for _, key := range slices.Sorted(maps.Keys(keys)) {
			operations := keys[key]
			slices.SortFunc(operations, func(a, b history.Operation) int { return a.Call - b.Call })
			for from := 0; from == 0 || from+size/2 < len(operations); from += size / 2 {
				part := window(operations, from, min(from+size, len(operations)))
				r, err := history.Check(ctx, keyModel(recorded, from > 0), part, history.Options{Timeout: windowTime})
				if err == nil && r.Conflict != nil {
					return described(r, all, recorded)
				} else if err != nil || ctx.Err() != nil {
					return nil
				}
			}
			if size >= len(operations) {
				delete(keys, key)
			}
		}
	}
	return nil
}

// window returns operations[from:to], which are sorted by invocation, and the earlier ones that overlap them. Those
// that cross either end lose their responses, since they may have taken effect outside the window.
func window(operations []history.Operation, from, to int) (part []history.Operation) {
	for i, o := range operations[:to] {
		if o.Return < operations[from].Call {
			continue
		}
		if i < from || to < len(operations) && o.Return > operations[to].Call {
			o.Return = history.Never
		}
		part = append(part, o)
	}
	return part
}

// numbered converts operations to steps of keyModel, and times to positions. At the same time, invocations come first.
func numbered(recorded []task.Operation) []history.Operation {
	type event struct {
		at       int64
		position *int
	}
	operations := make([]history.Operation, len(recorded))
	var calls, returns []event
	for i, r := range recorded {
		o := &operations[i]
		o.Client = strconv.Itoa(r.Client)
		if r.Client < 0 {
			o.Client = "?"
		}
		o.Steps = []history.Step{{Name: "do", Input: asJSON(i), Answer: asJSON(stored(r.Output))}}
		calls, returns = append(calls, event{r.Call, &o.Call}), append(returns, event{r.Return, &o.Return})
	}
	events := slices.Concat(calls, returns)
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	for position, e := range events {
		*e.position = position
	}
	return operations
}

func asJSON(v any) json.RawMessage {
	b, _ := json.Marshal(v) // strings and numbers only
	return b
}

// stored marks a value, so that package history never reads it as JSON.
func stored(value string) history.Value { return history.Value("=" + value) }

// keyState is the state of one key. Holder lets the search merge the values that no client has read.
type keyState struct {
	history.Holder
	Version uint64
	Unknown bool // no operation of the window has shown the value yet
}

// keyModel is the course's model of one key. Its only action takes the index of an operation.
func keyModel(recorded []task.Operation, unknown bool) history.Specification {
	type index = history.Called[int, history.Value] // apply takes the answer from the recorded operation
	do := func(k *keyState, i index) bool { return k.apply(recorded[i.With]) }
	return history.Of(spec.Model[keyState]{
		Name: "kv", Doc: "one key of the course's key-value service",
		Init:    spec.Only(keyState{Holder: history.Holder{Value: stored("")}, Unknown: unknown}),
		Actions: []spec.Action[keyState]{spec.ForAll("do", spec.Only(index{}), do)},
	})
}

// apply reports whether an operation can have had its response in this state, and lets it take effect.
func (k *keyState) apply(o task.Operation) bool {
	set := func(value string, version uint64) {
		*k = keyState{Holder: history.Holder{Value: stored(value)}, Version: version}
	}
	if o.Kind == task.Get || o.Kind == task.AppendAndGet {
		if o.Err != "OK" && o.Output == "" { // the version of a missing key means nothing
			o.Version = 0
		}
		if !k.Unknown && (k.Value != stored(o.Output) || k.Version != o.Version) {
			return false
		}
		set(o.Output, o.Version)
	}
	switch {
	case o.Kind == task.Get:
	case o.Kind != task.Put:
		if !k.Unknown {
			k.Value += history.Value(o.Input)
		}
	case !o.Versioned:
		set(o.Input, 0)
	case k.Unknown && o.Err != "OK":
		return o.Err == "ErrVersion" || o.Err == "ErrMaybe"
	case k.Unknown || k.Version == o.Version:
		set(o.Input, o.Version+1)
		return o.Err == "OK" || o.Err == "ErrMaybe"
	default:
		return o.Err == "ErrVersion" || o.Err == "ErrMaybe"
	}
	return true
}

// described turns the result for a window into one for the whole history, with operations in the words of the clerk.
func described(r *history.Result, all []history.Operation, recorded []task.Operation) *history.Result {
	c := &history.Conflict{Impossible: r.Conflict.Impossible, Longer: r.Conflict.Longer}
	shown := func(i int) *history.Operation {
		o := all[i]
		o.Steps = inWords(recorded[i])
		return &o
	}
	var indexes []int
	for _, found := range r.Conflict.Operations {
		i := slices.IndexFunc(all, func(o history.Operation) bool { return o.Call == found.Call })
		indexes, c.Operations = append(indexes, i), append(c.Operations, *shown(i))
	}
	if c.Impossible >= 0 {
		if i := lastWrite(recorded, recorded[indexes[c.Impossible]]); i >= 0 && !slices.Contains(indexes, i) {
			c.Source = shown(i)
		}
	}
	r.Operations, r.Conflict = len(all), c
	return r
}

// lastWrite returns the index of the only write whose value ends the result of a read, or -1.
func lastWrite(recorded []task.Operation, read task.Operation) int {
	found := -1
	for i, o := range recorded {
		ends := o.Input == read.Output || o.Kind != task.Put && strings.HasSuffix(read.Output, o.Input)
		if o.Kind != task.Get && o.Key == read.Key && o.Call <= read.Return && o.Input != "" && ends {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}

// inWords returns an operation as a step that prints like the call of the clerk.
func inWords(o task.Operation) []history.Step {
	call, result := fmt.Sprintf("Append('%s', '%s')", o.Key, o.Input), "OK"
	if o.Return == math.MaxInt64 {
		result = "no reply"
	}
	switch o.Kind {
	case task.Get:
		call, result = fmt.Sprintf("Get('%s')", o.Key), "'"+o.Output+"'"
		if o.Versioned && o.Err != "OK" && o.Output == "" {
			result = o.Err
		} else if o.Versioned {
			result += fmt.Sprintf(", version %d", o.Version)
		}
	case task.Put:
		call = fmt.Sprintf("Put('%s', '%s')", o.Key, o.Input)
		if o.Versioned {
			call, result = fmt.Sprintf("Put('%s', '%s', %d)", o.Key, o.Input, o.Version), o.Err
		}
	case task.AppendAndGet:
		result = "'" + o.Output + "'"
	}
	return []history.Step{{Name: call, Answer: asJSON(result)}}
}
