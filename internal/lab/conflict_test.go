package lab

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/task"
)

// inTurn gives the operations times at which each follows the previous one.
func inTurn(operations ...task.Operation) []task.Operation {
	for i := range operations {
		operations[i].Key, operations[i].Call, operations[i].Return = "k", int64(10*i), int64(10*i+5)
	}
	return operations
}

func TestConflict(t *testing.T) {
	get := func(version uint64) task.Operation {
		return task.Operation{Kind: task.Get, Versioned: true, Output: fmt.Sprint("v", version), Version: version, Err: "OK"}
	}
	put := func(version uint64, err string) task.Operation {
		return task.Operation{Kind: task.Put, Versioned: true, Input: fmt.Sprint("v", version+1), Version: version, Err: err}
	}
	after := func(rounds uint64, more ...task.Operation) (all []task.Operation) {
		for version := range rounds {
			all = append(all, put(version, "OK"), get(version+1))
		}
		return inTurn(append(all, more...)...)
	}
	for name, c := range map[string]struct {
		history []task.Operation
		want    []string
	}{
		"linearizable": {after(3, put(3, "ErrMaybe"), get(4), put(1, "ErrMaybe"), put(1, "ErrVersion"), get(4)), nil},
		// The put that explains the value of the get must not be taken for missing.
		"stale read": {
			after(20, put(20, "OK"), get(20)),
			[]string{"Put('k', 'v21', 20) -> OK", "Get('k') -> 'v20', version 20"},
		},
		"stale read in a long history": {
			after(1500, put(1500, "OK"), get(1500)),
			[]string{"Put('k', 'v1501', 1500) -> OK", "Get('k') -> 'v1500', version 1500"},
		},
		"a rejected put takes effect": {after(3, put(3, "ErrVersion"), get(4)), []string{
			"Get('k') -> 'v3', version 3", "Put('k', 'v4', 3) -> ErrVersion",
		}},
		"an append returns its own value": {inTurn(
			task.Operation{Kind: task.Put, Input: "a"}, task.Operation{Kind: task.AppendAndGet, Input: "b", Output: "ab"},
		), []string{"Append('k', 'b') -> 'ab'"}},
		"another service": {inTurn(task.Operation{Kind: 9}), nil},
	} {
		var got []string
		if r := Conflict(t.Context(), c.history); r != nil {
			for _, o := range r.Conflict.Operations {
				got = append(got, o.String())
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %d operations, %.200q; expected %q", name, len(got), got[:min(len(got), 10)], c.want)
		}
	}
}

// The responses are those of a correct server, so no window may find a conflict, wherever it cuts an operation.
func TestNoConflictInCorrectHistories(t *testing.T) {
	for seed := range uint64(4) {
		random, versioned := rand.New(rand.NewPCG(seed, 0)), seed%2 == 0
		var all []task.Operation
		value, version := "", uint64(0)
		for i := range int64(100) { // operation i takes effect at time 10*i
			o := task.Operation{Call: 10*i - random.Int64N(25), Return: 10*i + random.Int64N(25), Versioned: versioned}
			o.Kind, o.Input = random.IntN(4), fmt.Sprintf("%q", fmt.Sprint(i))
			switch {
			case o.Kind == task.Get:
				o.Output, o.Version, o.Err = value, version, "OK"
			case versioned:
				o.Kind, o.Version, o.Err = task.Put, version+random.Uint64N(2), "ErrVersion"
				if o.Version == version {
					value, version, o.Err = o.Input, version+1, "OK"
				}
				if random.IntN(3) == 0 {
					o.Err = "ErrMaybe"
				}
			case o.Kind == task.Put:
				value = o.Input
			default:
				o.Output, value = value, value+o.Input
			}
			all = append(all, o)
		}
		if r := Conflict(t.Context(), all); r != nil {
			t.Errorf("seed %d: %v", seed, r.Conflict.Operations)
		}
	}
}
